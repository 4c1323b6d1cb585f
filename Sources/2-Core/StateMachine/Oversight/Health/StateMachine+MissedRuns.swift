import Definitions
import Messages
import Units

/// Counts the scheduled runs that were missed unintentionally.
extension StateMachine {
  /// The maximum number of a job's schedules that are tracked separately. Any others are counted
  /// with the last one.
  private static let maxSchedulesWithMisses = 16

  /// - Parameter isMadeUp: whether a single late run replaces the missed ones.
  mutating func noteMissedRuns(
    _ count: UInt64, _ cause: MissedRuns.Cause, isMadeUp: Bool = false, of position: Int,
    _ output: inout ApplyOutput
  ) {
    if mutations.contains(.ignoresSkips), cause == .overlap { return }
    guard version.follows(settled: .jobHealth), count > 0,
      let job = jobs.slot(of: schedules[position].job)
    else { return }
    let other = obstacle(toSchedule: position).flatMap { parentExecution(of: $0.id) }
    let queue = other?.queue ?? jobs[version: jobs[job: job].current].queue
    // A hung run blocks the schedule whether or not its queue is open.
    let isRunning = other?.phase == .running
    guard !isStopped(job, in: queue), isRunning || !queues[queue].isInWindow else { return }
    guard isRunning || !waitsForDrain(job, in: queue) else { return }
    if cause == .overlap || cause == .waiting, let other, isWithinAllowedTime(other) { return }

    var watch = notificationState.watches[schedules[position].job]
    watch.misses.removeAll { $0.cause != .event && schedules.index(of: $0.schedule) == nil }
    let id = schedules[position].id
    if !watch.misses.contains(where: { $0.schedule == id }),
      watch.misses.count < StateMachine.maxSchedulesWithMisses
    {
      watch.misses.append(MissedRuns(schedule: id, since: time))
    }
    let index = watch.misses.firstIndex { $0.schedule == id } ?? watch.misses.count - 1
    let before = watch.misses[index]
    // A run has started since the earlier misses, so the new ones are not consecutive with them.
    if !before.isOverdue, before.recentCount == 0, other.map(hasStarted) == true {
      watch.misses[index] = MissedRuns(schedule: before.schedule, since: time)
    }
    let isDropped = cause == .queueFull || cause == .missed && !isMadeUp
    let gap = other.map { time - blockingSince($0) } ?? .zero
    var cause = cause
    if cause == .overlap, version.follows(settled: .lateRunsEndMisses) {
      if before.cause == .missed, before.recentCount == 0, before.count > count {
        cause = .missed
      } else if schedules[position].overlap == .skip, other.map(hasStarted) == false {
        cause = .waiting
      }
    }
    watch.misses[index].add(count, cause, isSerious: isDropped || gap > MissedRuns.maxGap)
    // An operator has cancelled a hung run and believes that the job is fixed, but the next run
    // hangs too, so the alert must be sent again.
    if before.isOverdue, !before.isRecentlyOverdue, watch.misses[index].isRecentlyOverdue,
      jobs[job: job].counts.lastState == ExecutionState.cancelled.rawValue
    {
      watch.lapse(.didNotStart)
    }
    notificationState.watches.set(watch, of: schedules[position].job, &output)
    guard watch.misses[index].isOverdue, let policy = notifyPolicy(of: job) else { return }
    review(job, policy, &output)
  }

  /// Returns whether a run has started, and is still within its job's `longer_than`.
  private func isWithinAllowedTime(_ live: LiveExecution) -> Bool {
    guard version.follows(settled: .allowedRunsExcuseSkips), executions.slot(of: live.id) != nil,
      hasStarted(live), let limit = ownNotifyPolicy(of: live.job)?.longerThan
    else { return false }
    // Retries do not extend the allowed time.
    let start = flows[live.id]?.progress.began ?? (live.attempt == 1 ? live.granted : live.created)
    return time < start + limit
  }

  /// Returns since when a run has blocked its schedule without being held back by a window or a stop.
  private func blockingSince(_ live: LiveExecution) -> Instant {
    guard version.follows(settled: .heldRunsAreNotOverdue) else { return live.created }
    let resumed = lastResumption(of: live.job, in: live.queue)
    // An attempt that was already running was not held back.
    return max(live.created, live.phase == .running ? min(resumed, live.granted) : resumed)
  }

  /// Returns whether a worker has started the execution or one of its parts. A flow begins without a
  /// worker, so its beginning does not show that the job can run.
  private func hasStarted(_ live: LiveExecution) -> Bool {
    guard live.attempt == 0, let flow = flows[live.id] else { return live.attempt > 0 }
    return flow.members.contains { member in
      if let slot = executions.slot(of: member.execution) { return hasStarted(executions[slot]) }
      return member.status == .ended && member.state != .cancelled && member.state != .expired
    }
  }

  /// Returns why the schedule's previous run counts as missed now that another one is due, or nil
  /// if it does not. Call it before the overlap policy is applied.
  func causeOfDelay(at index: Int) -> MissedRuns.Cause? {
    guard version.follows(settled: .jobHealth) else { return nil }
    switch schedules[index].overlap {
    case .allow:
      guard let slot = executions.slot(of: schedules[index].lastExecution) else { return nil }
      return hasStarted(executions[slot]) || executions[slot].notBefore > time ? nil : .waiting
    case .cancelOther, .terminateOther:
      if occupant(of: index) != nil { return .replaced }
      return otherRun(beside: index) == nil ? nil : .waiting
    case .skip, .bufferOne, .bufferAll:
      return obstacle(toSchedule: index) == nil && schedules[index].buffered.isEmpty
        ? nil : .waiting
    }
  }

  /// Returns whether a run that is created now has already exceeded the start limit that its job sets.
  /// Such a run may start at once, so the check of waiting runs would never see it.
  func isLate(_ due: Instant, _ index: Int) -> Bool {
    guard version.follows(settled: .lateRunsAreReported), due > schedules[index].madeUpThrough,
      let job = jobs.slot(of: schedules[index].job),
      let limit = ownNotifyPolicy(of: job)?.startWithin
    else { return false }
    let queue = ownQueue(ofSchedule: index) ?? jobs[version: jobs[job: job].current].queue
    let allowed = max(schedules[index].created, lastResumption(of: job, in: queue))
    return max(due + schedules[index].jitter, allowed) + limit < time
  }

  /// Records a scheduled run that was not skipped, and how many scheduled times were too `late`.
  mutating func noteScheduledRun(
    of position: Int, late: UInt64, delayedBy cause: MissedRuns.Cause?, _ output: inout ApplyOutput
  ) {
    if late > 0 { noteMissedRuns(late, .missed, of: position, &output) }
    if let cause { return noteMissedRuns(1, cause, of: position, &output) }
    var watch = notificationState.watches[schedules[position].job]
    guard let index = watch.misses.firstIndex(where: { $0.schedule == schedules[position].id })
    else { return }
    (watch.misses[index].recentCount, watch.misses[index].isRecentlyOverdue) = (0, false)
    notificationState.watches.set(watch, of: schedules[position].job, &output)
  }

  /// Clears the missed runs that a completed or failed run has made up for.
  func forgetMissedRuns(after ended: LiveExecution, in watch: inout JobWatch) {
    watch.misses = watch.misses.compactMap { misses in
      if misses.cause == .event { return ended.created > misses.since ? nil : misses }
      guard let index = schedules.index(of: misses.schedule) else { return nil }
      guard misses.schedule == ended.schedule else {
        // A manual run does not help a schedule that another run still holds back.
        return (obstacle(toSchedule: index)?.id ?? ended.id) == ended.id ? nil : misses
      }
      if misses.cause == .waiting, schedules[index].overlap == .skip,
        version.follows(settled: .lateRunsEndMisses)
      {
        return nil
      }
      var misses = misses
      (misses.count, misses.isOverdue) = (misses.recentCount, misses.isRecentlyOverdue)
      return misses.count > 0 ? misses : nil
    }
  }
}
