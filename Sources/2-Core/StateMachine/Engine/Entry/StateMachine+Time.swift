import Definitions
public import Units

/// The sources of timers that run on the cluster's time. An entry processes them in this order,
/// which affects the digest.
enum TimerSource: CaseIterable {
  case freezes, delays, deadlines, steps, keys, signIns, hookCalls, throttles, delayedEvents,
    consumers,
    notifications, gates, queuePauses, timeLimits, flows, windows, schedulePauses, makeUp, hosts,
    suspects,
    hostTests

  static let ordered = allCases
}

/// Timers, and the work at the end of each entry.
extension StateMachine {
  /// The interval between entries that the leader writes only to continue work that is split across
  /// entries.
  static let pauseBetweenSteps = TimeSpan.milliseconds(5)

  /// Whether any work that is split across entries is unfinished.
  var hasUnfinishedSteps: Bool {
    !jobCancellations.isEmpty || !batches.isEmpty || !removals.isEmpty
  }

  /// The earliest time at which a timer expires, or nil if there are no timers. Takes O(1).
  public var soonestWakeUp: Instant? {
    let soonest = min(
      nextTick, (heldSince == nil ? schedules.due.soonest : nil) ?? .distantFuture,
      windows.ends.soonest.map { max($0, time) } ?? .distantFuture)
    return soonest == .distantFuture ? nil : soonest
  }

  /// Whether a `tick` is needed at `now`, because a timer has expired and no other command would
  /// advance the cluster's time.
  public func needsTick(at now: Instant) -> Bool { nextTick <= now }

  private var nextTick: Instant {
    // This runs in every step of the leader, and unoptimized iterators allocate for each element.
    var (next, index) = (Instant.distantFuture, 0)
    while index < TimerSource.ordered.count {
      next = min(next, soonest(TimerSource.ordered[index]) ?? .distantFuture)
      index += 1
    }
    return next
  }

  private func soonest(_ source: TimerSource) -> Instant? {
    switch source {
    case .freezes: freezes.soonestEnd
    case .delays: delays.soonest
    case .deadlines: deadlines.soonest
    case .steps: hasUnfinishedSteps ? time + StateMachine.pauseBetweenSteps : nil
    case .flows: soonestFlowWork
    case .keys: keyCleanupTime
    // These have no effect once they have expired, so their removal can wait for the next entry.
    case .signIns, .hookCalls, .throttles: nil
    case .delayedEvents: heldSince == nil ? delayedEvents.soonest : nil
    case .consumers: heldSince == nil ? consumers.timers.first?.when : nil
    case .notifications: heldSince == nil ? soonestNotificationCheck : nil
    case .gates: gates.buckets.nextOpening
    case .timeLimits: timeLimits.soonest
    case .windows: windows.starts.soonest
    case .schedulePauses: schedules.pauseEnds.soonest
    case .makeUp:
      isMakingUp ? time + StateMachine.pauseBetweenSteps : nil
    case .queuePauses: queues.pauseEnds.first?.time
    case .hosts: min(hosts.soonestExpiry ?? .distantFuture, hosts.maintenance.soonest)
    case .suspects: sessions.suspects.ends.first?.when
    case .hostTests: hosts.added.soonestTest
    }
  }

  /// Processes the timers that have expired by the entry's timestamp.
  mutating func advanceTime(_ output: inout ApplyOutput) {
    for source in TimerSource.ordered {
      switch source {
      case .freezes: endDueFreezes(&output)
      case .delays: endDelays()
      case .deadlines: enforceDeadlines(&output)
      case .steps:
        advanceJobCancellations(&output)
        advanceBatches(&output)
        advanceRemovals(&output)
      // Flows advance after the commands, in `finishEntry`.
      case .flows: break
      case .keys: removeExpiredKeys(&output)
      case .signIns: removeEndedSignIns(&output)
      case .hookCalls: hookCalls.removeEnded(at: time, &output)
      case .throttles: throttles.removeEnded(at: time, &output)
      case .delayedEvents: publishDueEvents(&output)
      case .consumers: advanceConsumers(&output)
      case .notifications: advanceWatches(&output)
      case .gates: advanceGates(&output)
      case .timeLimits: enforceTimeLimits(&output)
      case .windows: beginWindows()
      case .schedulePauses: endSchedulePauses(&output)
      case .makeUp: advanceMakeUp(&output)
      case .queuePauses: endQueuePauses(&output)
      case .hosts:
        hosts.unlistExpired(at: time, &output)
        if hosts.maintenance.soonest <= time { advanceMaintenance(&output) }
      case .suspects: clearSuspects(&output)
      case .hostTests: startDueHostTests(&output)
      }
    }
  }

  /// The maximum number of executions that one entry ends or asks workers to end. The next entry
  /// continues with the rest.
  static let endsPerEntry = 1_000

  private mutating func endDelays() {
    while let item = delays.first, item.when <= time {
      delays.removeFirst()
      guard executions.isDelayed(item) else { continue }
      let execution = executions[item.slot]
      queues[execution.queue].delayed -= 1
      makeReady(execution, at: item.slot)
    }
  }

  /// Times out attempts that have run too long, and expires executions that did not start in time.
  private mutating func enforceDeadlines(_ output: inout ApplyOutput) {
    for _ in 0..<StateMachine.endsPerEntry {
      // Stale timers must not count toward the limit, because a restarted node does not have them.
      while let item = deadlines.first, !executions.isDue(item) { deadlines.removeFirst() }
      guard let item = deadlines.first, item.when <= time, entry.room > 1_024 else { break }
      deadlines.removeFirst()
      guard executions.isDue(item) else { continue }
      let execution = executions[item.slot]
      if execution.phase == .waiting, version.follows(settled: .startDeadlineEndsAtStart),
        hasBegunFlow(execution.id) && hasBegunWork(execution.id)
          || flows[execution.id]?.progress.stop != nil
          || isCleanupPart(execution.options.flow) && execution.approvalEnd != item.when
      {
        // A parent has started in time if one of its children has. A cleanup step expires only if its
        // approval does.
        changeWaiting(item.slot, &output) { $0.startBy = .epoch }
      } else if execution.blocks.contains(.report) {
        endExpectedRun(item.slot, &output)
      } else if execution.phase == .waiting {
        finish(item.slot, .expired, &output)
      } else if execution.awaitsReboot || execution.isCutOffByReboot {
        endRebootWait(item.slot, &output)
      } else if execution.rejection != nil {
        takeBack(item.slot, &output)
      } else if execution.cancelling == nil {
        requestEnd(item.slot, .timeout, &output)
      } else if usesLauncher(item.slot) {
        keepWaitingForStop(item.slot, &output)
      } else {
        output.leaderEffects.append(
          .leaseEnded(
            session: execution.session, execution: execution.id, token: execution.token))
        endCancelled(
          item.slot,
          record(of: item.slot, .timeout, fault: .endNotReported), &output)
      }
    }
  }

  /// Removes stale timers from the front, so that `soonestWakeUp` is exact.
  mutating func removeStaleTimers() {
    while let item = delays.first, !executions.isDelayed(item) { delays.removeFirst() }
    while let item = deadlines.first, !executions.isDue(item) { deadlines.removeFirst() }
    removeStaleLimitTimers()
  }

  /// Writes the data collected during an entry, such as job counts, audit events and the range of
  /// the entry's events.
  mutating func finishEntry(_ output: inout ApplyOutput) {
    keyRecords.write(at: time, &output)
    advanceFlows(&output)
    finishNotifications(&output)
    applyChangedLimits()
    removeStaleTimers()
    removeFinishedJobCancellations()
    if !entry.touchedRoots.isEmpty { writeChangedRoots(&output) }
    for job in entry.touchedJobs where jobs[job: job].isTouched {
      jobs[job: job].isTouched = false
      output.put(.jobCounts, jobs[job: job].id) { jobs[job: job].counts.write(to: &$0) }
    }
    writeTouchedFreezes(&output)
    ledger.writeChanges(&output)
    adoptEmitters(&output)
    eventLedger.writeChanges(&output)
    consumers.writeChanges(&output)
    if !entry.audit.isEmpty { writeAudit(&output) }
    guard events.next > entry.firstEvent else { return }
    var record = RecordWriter(capacity: 16)
    record.number(entry.firstEvent)
    record.number(events.next - entry.firstEvent)
    output.insert(Keys.key(.eventIndex, entry.index.rawValue), record.bytes)
    output.leaderEffects.append(
      .events(first: entry.firstEvent, count: events.next - entry.firstEvent))
  }
}
