import Definitions
import Messages
package import StateMachine
import Units

/// The problems of a job whose work is left undone or done twice, although no run has failed.
extension StateMachine {
  /// How long a job may skip its work, unless it sets `success_within`.
  private static let maxSkippedTime = TimeSpan.hours(7 * 24)

  func problemsOfOmissions(of job: Int32) -> [JobProblem] {
    let (skipped, leftOut) = (
      jobs[job: job].counts.statistics.skipped, flows.leftOut[jobs[job: job].id]
    )
    guard skipped.count > 0 || !leftOut.isEmpty, isInService(job),
      !hasOnlyInactiveSchedules(job) || runsDespiteRetirement(job)
    else { return [] }
    var found: [JobProblem] = []
    let known = leftOut.filter { knows(host: $0.text) }
    // A silenced host must not hide the others.
    let unsilenced = known.last { silenceEnd(host: $0.text) == nil }
    if let host = unsilenced ?? known.last, expectsAllHosts(job) {
      found.append(
        JobProblem(
          reason: .hostLeftOut, since: host.since, count: UInt64(known.count), host: host.text))
    }
    if skipped.count > 0 {
      let own = jobs[version: jobs[job: job].current].definition.policy.notify?.successWithin
      // With `success_within`, the problem begins together with the alert that it explains.
      let expected = max(
        notificationState.watches[jobs[job: job].id].expectedSince,
        jobs[job: job].counts.statistics.lastSuccess.time)
      let (since, limit) = own.map { (expected, $0) } ?? (skipped.since, Self.maxSkippedTime)
      found.append(
        JobProblem(
          reason: .workSkipped, since: since, begins: since + limit,
          execution: skipped.last.execution, count: skipped.count, limit: limit))
    }
    return found
  }

  /// The watchdog reports such a job, unless it was stopped permanently.
  private func hasOnlyInactiveSchedules(_ job: Int32) -> Bool {
    let ids = jobs[job: job].schedules
    return (1...1_000).contains(ids.count)
      && !ids.contains { schedules.index(of: $0).map { schedules[$0].isActive } ?? false }
  }

  /// The problem lasts until two runs have started without a report in between. The first of them may
  /// have been the twin of the reported run, or have ended before its own twin was reported.
  func problemsOfDuplicates(of job: Int32) -> [JobProblem] {
    let record = reports[jobs[job: job].id]
    guard record.duplicate != .epoch, isInService(job), case let since = record.duplicate,
      jobs[job: job].counts.statistics.history.runs.count(where: { $0.ended - $0.duration > since })
        < 2
    else { return [] }
    return [JobProblem(reason: .runsTwice, since: since, host: record.duplicateHost)]
  }

  /// Adds the job's verdict and its imposed pause to the other problems that the job has.
  func addVerdict(of job: Int32, at now: Instant, to found: inout [JobProblem]) {
    let verdict = notificationState.watchdog[jobs[job: job].id].verdict
    if let pause = imposedPause(of: job) {
      guard pause.kind == .failed,
        let index = found.firstIndex(where: { $0.reason == .lastRunFailed })
      else { return found.append(pause) }
      // No further run will follow, so the failure cannot wait for a threshold.
      found[index].subject = pause.subject
      found[index].grace = .zero
      return
    }
    if let stop = verdict.stop, verdict.isStopOverdue, !verdict.hasImposedPause {
      var problem = JobProblem(
        reason: .stopped, since: stop.since, detail: stop.kind.rawValue, subject: stop.subject)
      if [.jobDisabled, .importDisabled].contains(stop.kind),
        let record = jobs[job: job].disableRecord, !record.author.isEmpty
      {
        problem.cause = record.author + (record.note.isEmpty ? "" : ": \(record.note)")
      }
      found.append(problem)
    }
    // A run may have ended since the leader reached its verdict.
    if let since = verdict.staleSince, since >= jobs[job: job].counts.statistics.lastSuccess.time,
      let limit = ownNotifyPolicy(of: job)?.successWithin
    {
      found.append(JobProblem(reason: .noRecentSuccess, since: since, limit: limit))
    }
    guard let owed = verdict.owed, owed.status != .pending,
      owed.time > lastSettlement(of: job, schedule: scheduleIndex(of: job, owed.schedule)),
      !found.contains(where: { $0.notifyTime <= now && $0.explains(owed.status) })
    else { return }
    found.append(
      JobProblem(
        reason: .successMissing, since: owed.time, detail: owed.status.rawValue,
        subject: owed.schedule))
  }

  /// Returns the pause that a failed run or a repeated import has put on the job.
  package func imposedPause(of job: Int32) -> JobProblem? {
    guard isInService(job) else {
      guard jobs[job: job].deletion == .none, jobs[job: job].disableRecord?.isPermanent != true,
        ownNotifyPolicy(of: job)?.ignoreDisabled != true, let name = jobReplacedByImport(job)
      else { return nil }
      return JobProblem(
        reason: .pauseImposed, since: jobs[job: job].created, detail: "IMPORT", subject: name)
    }
    let index = scheduleIndexes(of: job).first {
      schedules[$0].isPaused && schedules[$0].isEnabled
        && schedules[$0].pausedBy == ScheduleState.authorOfFailurePause
    }
    return index.map {
      JobProblem(
        reason: .pauseImposed, since: schedules[$0].pausedSince, detail: "FAILURE",
        subject: schedules[$0].name)
    }
  }
}

extension JobProblem {
  /// Returns whether this problem already tells the recipients why a success is missing.
  fileprivate func explains(_ status: WatchdogVerdict.Status) -> Bool {
    switch reason {
    case .runningTooLong, .runsSkipped, .workerLost, .stopFailed, .noWorker, .waitingTooLong: true
    // It is news if an unsuccessful job no longer runs at all.
    case .lastRunFailed, .noRecentSuccess, .timesOwed: status != .noRun
    default: false
    }
  }

  /// Identifies a cause that other jobs may have too.
  var sharedCause: String? {
    if reason == .successMissing, detail == "NO_RUN" { return "scheduler" }
    guard reason == .stopped else { return nil }
    switch JobStop.Kind(rawValue: detail) {
    case .frozen: return "freeze/\(subject)"
    case .hostDrained: return "hosts/\(subject)"
    case .importDisabled: return "import/\(subject)"
    case .queuePaused: return "queue/\(subject)"
    case .moduleDisabled: return "module/\(subject)"
    default: return nil
    }
  }
}
