import Definitions
import Messages
package import Units

/// Stores the watchdog's verdicts (decision 0063).
extension StateMachine {
  /// Whether a scheduled time has created no run for no known reason, and no schedule has created
  /// or skipped a run since. Takes O(1).
  public var hasUnexplainedMisses: Bool { notificationState.watchdog.blameCount > 0 }

  mutating func recordVerdicts(_ command: VerdictsCommand, _ output: inout ApplyOutput)
    -> CommandOutcome
  {
    for item in command.items {
      guard let job = jobs.slot(of: item.job) else { continue }
      var record = notificationState.watchdog[item.job]
      record.verdict = item.verdict
      notificationState.watchdog.set(record, of: item.job, &output)
      checkSoon(job, &output)
    }
    return .success([])
  }

  /// Makes the watchdog ignore the scheduled times up to now, because their excuses are unknown.
  mutating func restartWatchdog(_ output: inout ApplyOutput) {
    guard !schedules.schedules.isEmpty else { return }
    notificationState.watchdog.restart(at: time, &output)
    for index in schedules.schedules.indices {
      if index % 1_024 == 1_023 { output.onProgress?() }
      noteSkipRequest(of: index, &output)
    }
  }

  /// Copies a schedule's pending skips. Call it whenever they or the scheduled times change.
  mutating func noteSkipRequest(of index: Int, _ output: inout ApplyOutput) {
    let (id, job) = (schedules[index].id, schedules[index].job)
    let (count, times) = (Int(schedules[index].skipNext), schedules[index].skipTimes)
    var record = notificationState.watchdog[job]
    record.skips.removeAll { $0.schedule == id || schedules.index(of: $0.schedule) == nil }
    if count > 0 || !times.isEmpty, let slot = jobs.slot(of: job),
      jobs[job: slot].schedules.prefix(StateMachine.maxWatchedSchedules).contains(id)
    {
      record.skips.append(SkipRequest(schedule: id, since: time, count: count, times: times))
    }
    notificationState.watchdog.set(record, of: job, &output)
  }

  /// Extends the period of `success_within` by the length of a pause that has ended.
  mutating func extendSuccessPeriod(
    ofJob id: RecordID, from since: Instant, to until: Instant, _ output: inout ApplyOutput
  ) {
    var watch = notificationState.watches[id]
    guard version.follows(settled: .watchdog), watch.expectedSince != .epoch,
      let job = jobs.slot(of: id)
    else { return }
    let start = max(watch.expectedSince, jobs[job: job].counts.statistics.lastSuccess.time)
    watch.expectedSince = start + max(.zero, until - max(start, since))
    notificationState.watches.set(watch, of: id, &output)
  }

  /// Stores an overdue scheduled time as owed. Call it before a change that discards that time.
  mutating func keepOverdueRun(of index: Int, _ output: inout ApplyOutput) {
    guard heldSince == nil else { return }
    let schedule = schedules[index]
    var record = notificationState.watchdog[schedule.job]
    guard record.verdict.owed == nil, schedule.isActive, !schedule.skipsNextRun,
      let due = schedule.nextRun, due > watchdogStart, due < time - schedule.lateness,
      let job = jobs.slot(of: schedule.job)
    else { return }
    let queue = ownQueue(ofSchedule: index) ?? jobs[version: jobs[job: job].current].queue
    guard stops(of: job, schedule: index, queue: queue, after: due).isEmpty else { return }
    record.verdict.owed = WatchdogVerdict.OwedRun(time: due, schedule: schedule.name)
    notificationState.watchdog.set(record, of: schedule.job, &output)
  }

  /// Lets a manual trigger replace the run that one of a job's several schedules owes.
  mutating func noteTrigger(of index: Int, _ output: inout ApplyOutput) {
    var record = notificationState.watchdog[schedules[index].job]
    guard record.verdict.owed?.schedule == schedules[index].name else { return }
    record.triggered = time
    notificationState.watchdog.set(record, of: schedules[index].job, &output)
  }

  /// The scheduled times up to this one cannot be judged.
  package var watchdogStart: Instant {
    max(notificationState.watchdog.since, notificationState.watches.released)
  }

  /// Returns the time up to which the job's runs have settled the scheduled times. The runs of one
  /// schedule do not settle the times that another one has silently passed over.
  package func lastSettlement(of job: Int32, schedule index: Int? = nil) -> Instant {
    let ended = max(
      jobs[job: job].counts.statistics.lastCompletion,
      jobs[job: job].counts.statistics.lastFailure.time, reports[jobs[job: job].id].settled)
    guard let index, jobs[job: job].schedules.count > 1 else { return ended }
    let triggered = notificationState.watchdog[jobs[job: job].id].triggered
    return min(ended, max(lastActivity(ofSchedule: index), triggered))
  }

  package func lastActivity(ofSchedule index: Int) -> Instant {
    // Later times date from before the cluster's time was set back.
    [schedules[index].skips?.newest.last, schedules[index].buffered.last?.due]
      .compactMap { $0 }.filter { $0 <= time }.reduce(schedules[index].lastFired, max)
  }

  // MARK: Problems
}
