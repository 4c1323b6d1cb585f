import Definitions
package import Messages
import Queries
package import StateMachine
package import Units

/// Everything that the watchdog knows about a job: its definitions, what operators have requested,
/// and the outcomes of its runs.
package struct WatchedJob: Sendable {
  /// One schedule with everything that can excuse its runs.
  package struct Duty: Sendable {
    /// Nil in the single duty of a job without schedules.
    package var schedule: ScheduleState?
    package var stops: [JobStop]
    package var queueWindows: [ExclusionWindow]
    package var skips: SkipRequest?
    /// The scheduled times that ran before the cluster's time was set back.
    package var earlyRuns: [ClosedRange<Instant>] = []
    /// The last change to the schedule, its calendars, its job or its queue.
    package var edited = Instant.epoch
    /// The current definitions say nothing about the scheduled times up to this one.
    package var validSince = Instant.epoch
    /// No run is owed for the scheduled times up to this one.
    package var settled = Instant.epoch
    /// When the schedule last created, buffered or skipped a run.
    package var lastActivity = Instant.epoch
    /// When the schedule last created a run, unless a run has completed or failed since.
    package var unsettledRun: Instant?
  }

  package var verdict: WatchdogVerdict
  package var duties: [Duty] = []
  package var lastSuccess: Instant
  /// When a run last completed or failed. Failures have their own alert, with its own threshold.
  package var settled: Instant
  /// When the recent runs after `settled` were cancelled, oldest first.
  package var cancellations: [Instant]
  /// When the run in progress began, and how long it may take.
  package var liveRun: (start: Instant, limit: TimeSpan)?
  package var startLimit: TimeSpan
  package var stopLimit: TimeSpan
  /// The period of `success_within`, before any extension.
  package var successPeriod: (start: Instant, limit: TimeSpan)?
  package var hasImposedPause: Bool
}

extension StateMachine {
  /// Returns the id of the job that follows `id`.
  package func jobID(after id: RecordID) -> RecordID? {
    let position = jobs.order.lowerBound(where: { jobs[job: $0].id <= id })
    return position < jobs.order.count ? jobs[job: jobs.order[position]].id : nil
  }

  /// The time before which the record of freezes may be incomplete.
  package var freezeHistoryStart: Instant {
    let ends = freezes.all.compactMap(\.ended)
    return ends.count < StateMachine.maxEndedFreezes ? .epoch : ends.min() ?? .epoch
  }

  /// Returns nil if nothing is expected of the job, and it has no verdict to withdraw.
  package func watchedJob(_ id: RecordID, at now: Instant) -> WatchedJob? {
    guard let job = jobs.slot(of: id) else { return nil }
    let (record, policy) = (
      notificationState.watchdog[id], ownNotifyPolicy(of: job) ?? NotifyPolicy()
    )
    let isExpected =
      (jobs[job: job].deletion == .none || jobs[job: job].deletion == .moduleDisabled)
      && (!jobs[job: job].schedules.isEmpty || policy.successWithin != nil
        || jobs[job: job].live > jobs[job: job].running)
    let hasImposedPause = imposedPause(of: job) != nil
    guard isExpected || hasImposedPause || record.verdict != WatchdogVerdict() else { return nil }
    let (statistics, watch) = (jobs[job: job].counts.statistics, notificationState.watches[id])
    let (success, settled) = (statistics.lastSuccess.time, lastSettlement(of: job))
    let released = notificationState.watches.released
    var watched = WatchedJob(
      verdict: record.verdict, lastSuccess: success, settled: settled,
      cancellations: statistics.history.runs.map(\.ended).filter { $0 > settled },
      startLimit: policy.startLimit + (requestRules(of: job)?.deduplication?.window ?? .zero),
      stopLimit: policy.stoppedFor ?? JobStop.usualLimit,
      successPeriod: policy.successWithin.map { (max(success, watch.expectedSince, released), $0) },
      hasImposedPause: hasImposedPause)
    guard isExpected else { return watched }
    let indexes = scheduleIndexes(of: job)
    watched.liveRun = liveRun(of: job, indexes, approvalLimit: watched.stopLimit, at: now)
    watched.duties =
      indexes.isEmpty ? [duty(of: job, schedule: nil)] : indexes.map { duty(of: job, schedule: $0) }
    return watched
  }

  private func duty(of job: Int32, schedule index: Int?) -> WatchedJob.Duty {
    let queue = index.flatMap(ownQueue(ofSchedule:)) ?? jobs[version: jobs[job: job].current].queue
    let success = jobs[job: job].counts.statistics.lastSuccess.time
    let settled = lastSettlement(of: job, schedule: index)
    var duty = WatchedJob.Duty(
      stops: stops(of: job, schedule: index, queue: queue, after: min(success, settled)),
      queueWindows: queues[queue].windows)
    guard let index else { return duty }
    let (schedule, start) = (schedules[index], watchdogStart)
    // A calendar keeps its timestamp when the cluster's time is set back.
    let edits = schedule.calendars.compactMap(\.definition.updateTime).filter { $0 <= time }
    duty.edited = max(
      start, edits.max() ?? .epoch, schedule.updated, jobs[job: job].updated, queues[queue].updated)
    // The scheduler applies a new definition to the overdue times too, so those are still owed.
    duty.validSince =
      schedule.isActive ? max(start, min(duty.edited, schedule.decided)) : duty.edited
    (duty.settled, duty.lastActivity) = (settled, lastActivity(ofSchedule: index))
    if schedule.lastFired > max(start, settled) { duty.unsettledRun = schedule.lastFired }
    duty.schedule = schedule
    duty.skips = notificationState.watchdog[schedule.job].skips.first { $0.schedule == schedule.id }
    duty.earlyRuns = clock.earlyRuns[schedule.id]
    return duty
  }

  /// The limit is generous, because a run that hangs or waits has alerts of its own.
  private func liveRun(of job: Int32, _ indexes: [Int], approvalLimit: TimeSpan, at now: Instant)
    -> (start: Instant, limit: TimeSpan)?
  {
    guard jobs[job: job].live > 0 else { return nil }
    let limit = max(.hours(24), runLimit(of: job) ?? NotifyCheck.maxLimit)
    let scheduled = indexes.compactMap { schedules[$0].live.first }.min()
    guard let slot = scheduled.flatMap({ executions.slot(of: $0) }) ?? executions.first(ofJob: job),
      executions[slot].due <= now
    else { return jobs[job: job].running > 0 ? (jobs[job: job].counts.lastStarted, limit) : nil }
    let live = executions[slot]
    if live.blocks.contains(.approval) || hasPartAwaitingApproval(live.id) {
      return (live.created, approvalLimit)
    }
    let began = live.attempt == 1 ? live.granted : flows[live.id]?.progress.began ?? .epoch
    let enabled = notificationState.watches[jobs[job: job].id].enabled
    return (max(live.created, live.options.approval?.time ?? .epoch, began, enabled), limit)
  }
}
