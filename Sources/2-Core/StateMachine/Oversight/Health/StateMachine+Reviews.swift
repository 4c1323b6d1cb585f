import Definitions
import Messages
import Units

/// Records the facts from which the leader judges a job's health, and applies its diagnoses.
extension StateMachine {
  /// A job whose runs end faster than the leader answers keeps only this many reviews.
  static let maxReviews = 8

  /// Returns the diagnosis of the review that is being settled.
  typealias Judge = (StateMachine, borrowing ApplyOutput) -> JobDiagnosis

  /// Whether `diagnoseJobs` has work. O(1).
  public var hasUnreviewedJobs: Bool { !notificationState.watches.unreviewed.isEmpty }

  package func healthHistory(of job: Int32) -> HealthHistory {
    let watch = notificationState.watches[jobs[job: job].id]
    guard let since = jobs[job: job].counts.statistics.failingSince else {
      return HealthHistory(misses: watch.misses)
    }
    let statistics = jobs[job: job].counts.statistics
    let failures = FailureStreak(
      since: since, count: statistics.history.failures,
      countOfSchedule: UInt64(watch.failedSchedules.count { $0 == watch.failedSchedules.last }),
      execution: statistics.lastFailure.execution,
      state: statistics.history.runs.last { $0.state.isFailure }?.state ?? .failed,
      last: watch.failure)
    return HealthHistory(failures: failures, misses: watch.misses)
  }

  /// Asks the leader to judge a job's health.
  mutating func review(
    _ job: Int32, _ policy: NotifyPolicy, after end: RunEnd? = nil, _ output: inout ApplyOutput
  ) {
    guard version.follows(.leaderJudgesHealth) else {
      return reviewInVersion12(job, policy, after: end, &output)
    }
    let id = jobs[job: job].id
    var watch = notificationState.watches[id]
    let serial = max(RecordID(index: index, position: 0).rawValue, watch.reviews.last?.serial ?? 0)
    watch.reviews.append(
      HealthReview(serial: serial + 1, history: healthHistory(of: job), end: end))
    let dropped = watch.reviews.count > Self.maxReviews ? watch.reviews.removeLeastTelling() : nil
    notificationState.watches.set(watch, of: id, &output)
    if let end = dropped?.end { sendOutput(after: end, of: job, policy, before: watch, &output) }
  }

  /// A diagnosis describes the state that the leader saw. Whatever has happened since then has a later
  /// review or has set the job's timer, so the diagnosis is never discarded as outdated.
  mutating func recordHealth(_ command: RecordHealthCommand, _ output: inout ApplyOutput)
    -> CommandOutcome
  {
    for (id, serial, diagnosis) in command.items {
      var watch = notificationState.watches[id]
      guard let position = watch.reviews.firstIndex(where: { $0.serial == serial }) else {
        continue
      }
      let (review, timer) = (watch.reviews.remove(at: position), watch.nextCheck)
      notificationState.watches.set(watch, of: id, &output)
      guard let job = jobs.slot(of: id), let policy = notifyPolicy(of: job) else { continue }
      settle(job, policy, after: review.end, by: { _, _ in diagnosis }, &output)
      watch = notificationState.watches[id]
      watch.nextCheck = min(watch.nextCheck, timer)
      notificationState.watches.set(watch, of: id, &output)
    }
    return .success([])
  }

  /// The leader cannot judge a job that no longer exists, so this reports its last failures as they are.
  mutating func settleReviews(ofRemoved job: Int32, _ output: inout ApplyOutput) {
    let reviews = notificationState.watches[jobs[job: job].id].reviews
    guard !reviews.isEmpty, let policy = notifyPolicy(of: job) else { return }
    for review in reviews {
      guard let end = review.end else { continue }
      var diagnosis = JobDiagnosis()
      if end.state.isFailure, let streak = review.history.failures, let last = streak.last,
        !last.isExcused, max(streak.count, 1) >= policy.afterFailures
      {
        var notification = JobNotice(kind: end.state == .expired ? .didNotStart : .failed)
        address(&notification, from: job, end.run)
        last.describe(in: &notification)
        notification.health = JobHealth(
          state: .failing, reason: .lastRunFailed, sinceTime: streak.since,
          execution: end.run.id.text, host: last.host, count: max(streak.count, 1),
          detail: last.reason, step: last.step)
        notification.incident = NoticeIncident(id: IncidentID(.job, jobs[job: job].name).text)
        diagnosis.alerts = [JobDiagnosis.Alert(notification, run: nil)]
        (diagnosis.hasProblems, diagnosis.lasting) = (true, [notification.kind])
      }
      settle(job, policy, after: end, by: { [diagnosis] _, _ in diagnosis }, &output)
    }
  }
}

extension [HealthReview] {
  /// Spares the first review, which the leader may be answering, and the newest failure and success.
  fileprivate mutating func removeLeastTelling() -> HealthReview? {
    let spared = [
      lastIndex { $0.end?.state.isFailure == true }, lastIndex { $0.end?.showsSuccess == true },
    ]
    return indices.dropFirst().first { !spared.contains($0) }.map { remove(at: $0) }
  }
}
