import Definitions
import Messages
package import Units

/// Detects the problems that arise as time passes. A job has one timer, however many of its
/// executions are waiting. The timer may fire early but never late: each check computes what is due
/// from the state, and sets the timer again.
extension StateMachine {
  private static let maxChecksPerEntry = 200
  /// The maximum number of a job's schedules that a check or the watchdog visits.
  static let maxWatchedSchedules = 1_000
  /// A freeze or a queue pause excuses a missing success only if it ended less than this long
  /// before the success was due. Otherwise a short daily freeze would hide a weekly job's failure
  /// forever.
  private static let maxExcuseAge = TimeSpan.hours(1)

  var soonestNotificationCheck: Instant? {
    var soonest = notificationState.silences.soonestEnd
    if let overrun = notificationState.watches.overruns.soonest { soonest = min(soonest, overrun) }
    if let check = notificationState.watches.checks.soonest { soonest = min(soonest, check) }
    return soonest == .distantFuture ? nil : soonest
  }

  mutating func advanceWatches(_ output: inout ApplyOutput) {
    guard heldSince == nil else { return }
    liftExpiredSilences(&output)
    for _ in 0..<StateMachine.maxChecksPerEntry {
      removeStaleOverruns()
      if let item = notificationState.watches.overruns.first, item.when <= time {
        reportOverrun(item, &output)
      } else if let item = notificationState.watches.checks.first, item.when <= time {
        checkWatch(of: item.id, &output)
      } else {
        return
      }
    }
  }

  // MARK: Setting timers

  /// Updates a job's watch after its definition or the channels have changed.
  ///
  /// - Parameter isResumed: whether the job was unable to run until this entry.
  mutating func updateWatch(of job: Int32, isResumed: Bool = false, _ output: inout ApplyOutput) {
    let id = jobs[job: job].id
    var watch = notificationState.watches[id]
    guard let policy = notifyPolicy(of: job) else {
      // The job's health is still shown, even though nobody is notified.
      var kept = JobWatch(
        failure: watch.failure, misses: watch.misses, failedPart: watch.failedPart)
      if version.follows(settled: .jobHealth), jobs[job: job].live > 0 {
        kept.enabled = isResumed ? time : watch.enabled
      }
      store(AlertSource(), of: id, &output)
      return notificationState.watches.set(kept, of: id, &output)
    }
    if isResumed { watch.enabled = time }
    if policy.successWithin == nil {
      watch.expectedSince = .epoch
    } else if isResumed && (isInService(job) || !version.follows(settled: .watchdog))
      || watch.expectedSince == .epoch
    {
      watch.expectedSince = time
    }
    if policy.successWithin != nil || jobs[job: job].live > 0 { watch.nextCheck = time }
    // A new recipient is notified of the problems that the job already has.
    if jobs[job: job].counts.statistics.failingSince != nil || !watch.misses.isEmpty
      || notificationState.incidents.sources[id] != nil
      || notificationState.watchdog[id].verdict != WatchdogVerdict()
    {
      watch.nextCheck = time
    }
    notificationState.watches.set(watch, of: id, &output)
  }

  mutating func removeWatch(of job: RecordID, _ output: inout ApplyOutput) {
    // The leader has yet to close the alerts of a job that was just removed.
    if notificationState.incidents.sources[job]?.facts.contains(where: { $0.kind == .removed })
      != true
    {
      store(AlertSource(), of: job, &output)
    }
    notificationState.watches.set(JobWatch(), of: job, &output)
  }

  /// Restarts the period within which a success is expected, after a user has kept the job's
  /// schedule from firing. From machine version 11 on, the period is only extended.
  mutating func expectSuccessAnew(ofJob id: RecordID, _ output: inout ApplyOutput) {
    var watch = notificationState.watches[id]
    guard watch.expectedSince != .epoch, !version.follows(settled: .watchdog) else { return }
    watch.expectedSince = time
    notificationState.watches.set(watch, of: id, &output)
  }

  mutating func watchStarts(of job: Int32, _ output: inout ApplyOutput) {
    guard let policy = notifyPolicy(of: job), jobs[job: job].live > 0 else { return }
    let id = jobs[job: job].id
    var watch = notificationState.watches[id]
    let interval =
      version.follows(settled: .jobHealth) ? checkInterval(of: job, policy) : policy.startLimit
    watch.nextCheck = min(watch.nextCheck, time + interval)
    notificationState.watches.set(watch, of: id, &output)
  }

  // MARK: Did not start, no success

  private mutating func checkWatch(of id: RecordID, _ output: inout ApplyOutput) {
    if let finding = notificationState.incidents.sources[id]?.finding {
      return check(finding, &output)
    }
    guard let job = jobs.slot(of: id) else { return removeWatch(of: id, &output) }
    guard let policy = notifyPolicy(of: job) else { return updateWatch(of: job, &output) }
    guard version.follows(settled: .jobHealth) else {
      return checkWatchUpToVersion9(of: job, policy, &output)
    }
    if version.follows(.leaderJudgesHealth) {
      var watch = notificationState.watches[id]
      watch.nextCheck = .distantFuture
      notificationState.watches.set(watch, of: id, &output)
    }
    review(job, policy, &output)
  }

  /// Returns the start of the period within which a success is expected, or nil if that period has
  /// run out while a user has the job stopped.
  package func successExpectedSince(of job: Int32, within limit: TimeSpan, at now: Instant)
    -> Instant?
  {
    let (watch, queue) = (
      notificationState.watches[jobs[job: job].id], jobs[version: jobs[job: job].current].queue
    )
    let since = max(watch.expectedSince, jobs[job: job].counts.statistics.lastSuccess.time)
    guard since + limit <= now, !version.follows(settled: .watchdog) else { return since }
    guard !isStopped(job, in: queue), !areSchedulesStopped(of: job) else { return nil }
    // Pausing the job after the alert was raised does not end the alert.
    if watch.alerts.contains(.noSuccess) { return since }
    let resumed = lastResumption(of: queue) { freeze in
      covers(freeze, job: job) || covers(freeze, queue: queue)
        || scheduleIndexes(of: job).contains { covers(freeze, schedule: $0) }
    }
    let isExcused = resumed + limit > now && resumed + StateMachine.maxExcuseAge > since + limit
    return isExcused ? resumed : since
  }

  /// Returns the job's first ready execution in each group and priority.
  package func firstInLines(of job: Int32) -> [Int32] {
    var slots: [Int32] = []
    for group in jobs[job: job].versions.flatMap({ jobs[version: $0].allGroups }) {
      for priority in UInt8(1)...9 {
        var offset = 0
        let first = jobs.ready[group: group].items.next(
          priority: priority, &offset, isReady: { executions.isReady($0) })
        if let first { slots.append(first.slot) }
      }
    }
    return slots
  }

  /// Returns the execution that has waited longest, among those that `firstInLines` returns.
  func maxWait(of job: Int32) -> (slot: Int32, since: Instant)? {
    let waits = firstInLines(of: job).compactMap { slot -> TimerHeap.Item? in
      let queue = executions[slot].queue
      guard !isStopped(job, in: queue), !queues[queue].isInWindow else { return nil }
      let since = max(lastResumption(of: job, in: queue), executions[slot].notBefore)
      return TimerHeap.Item(when: since, id: executions[slot].id, slot: slot)
    }
    return waits.min(by: <).map { ($0.slot, $0.when) }
  }

  /// Returns when the job's executions in a queue were last allowed to start again.
  package func lastResumption(of job: Int32, in queue: Int32) -> Instant {
    let thawed = lastResumption(of: queue) { covers($0, job: job) || covers($0, queue: queue) }
    let window = windows.plans[queues[queue].name]?.computed ?? .epoch
    return max(notificationState.watches[jobs[job: job].id].enabled, thawed, window)
  }

  /// Returns whether a user has deliberately kept the job from starting.
  package func isStopped(_ job: Int32, in queue: Int32) -> Bool {
    heldSince != nil || freezes.stopsQueues || queues[queue].isPaused
      || queues[queue].isFrozen || jobs[job: job].isFrozen
      || jobs[job: job].deletion != .none
      || !jobs[version: jobs[job: job].current].definition.isEnabled
  }

  private func areSchedulesStopped(of job: Int32) -> Bool {
    let ids = jobs[job: job].schedules
    guard !ids.isEmpty else { return false }
    if freezes.inForce.contains(where: { $0.stopsSchedules && !$0.isPartial }) { return true }
    return ids.count <= StateMachine.maxWatchedSchedules
      && !scheduleIndexes(of: job).contains {
        schedules[$0].isActive && freeze(leavingOut: time, of: $0) == nil
      }
  }

  package func scheduleIndexes(of job: Int32) -> [Int] {
    jobs[job: job].schedules.prefix(StateMachine.maxWatchedSchedules).compactMap(
      schedules.index(of:))
  }

  /// A queue does not store when it was resumed, so any change to the queue counts as a resumption.
  private func lastResumption(of queue: Int32, _ applies: (FreezeState) -> Bool) -> Instant {
    freezes.all.reduce(max(queues[queue].updated, notificationState.watches.released)) {
      applies($1) ? max($0, $1.ended ?? .epoch) : $0
    }
  }
}
