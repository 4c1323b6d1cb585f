import Definitions
import Messages
import Units

/// Sets the cluster's time back after the clocks were ahead (decision 0062). Times that the cluster has
/// derived from its own time are corrected. Dates that a user has chosen stay as they are.
extension StateMachine {
  /// Whether the last applied entry contained a `ConfirmTimeCommand`.
  public var hasJustConfirmedTime: Bool { clock.confirmed == index }

  mutating func confirmTime(_ command: ConfirmTimeCommand, _ output: inout ApplyOutput)
    -> CommandOutcome
  {
    clock.confirmed = index
    if command.time > .epoch, command.time < time {
      let rewind = Rewind(from: time, to: command.time, index: index, nextEvent: events.next)
      keyRecords.write(at: time, &output)
      time = rewind.to
      prefixes.invalidate()
      for source in TimerSource.ordered { correct(source, rewind, &output) }
      correctSchedules(rewind, command, &output)
      correctJobs(rewind, &output)
      notificationState.watchdog.correct(rewind, &output)
      reports.correct(rewind, &output)
      restartWatchdog(&output)
      correctCluster(rewind, &output)
      clock.rewinds.all = clock.rewinds.all.suffix(Rewinds.maxCount - 1) + [rewind]
    }
    output.put(Keys.key(.clock), clock.encoded())
    return .success([])
  }

  private mutating func correct(
    _ source: TimerSource, _ rewind: Rewind, _ output: inout ApplyOutput
  ) {
    switch source {
    case .freezes:
      for var freeze in freezes.all {
        rewind.clamp(&freeze.start)
        rewind.clamp(&freeze.ended)
        freezes.put(freeze)
        output.put(Keys.key(.freeze, freeze.id), freeze.encoded())
      }
    case .delays:
      for (count, slot) in executions.sortedSlots().enumerated() {
        if count % 1_024 == 0 { output.onProgress?() }
        correctExecution(slot, rewind, &output)
      }
    // These timers belong to executions too.
    case .deadlines, .timeLimits, .suspects: break
    // These wait for a user's date, or for the next entry.
    case .delayedEvents, .schedulePauses, .steps, .makeUp: break
    case .keys: idempotency.correct(rewind)
    case .signIns:
      for var token in access.tokens where token.validSince > time {
        rewind.clamp(&token.issued)
        rewind.clamp(&token.renewed)
        rewind.shift(&token.end)
        rewind.shift(&token.previousEnd)
        if var signIn = token.signIn {
          rewind.shift(&signIn.limit)
          token.signIn = signIn
        }
        access.put(token)
        output.put(Keys.key(.token, token.id), token.encoded())
        advanceAccessRevision(&output)
      }
      for index in access.revocations.all.indices where access.revocations[index].time > time {
        rewind.clamp(&access.revocations[index].time)
        access.revocations.write(index, &output)
        advanceAccessRevision(&output)
      }
    case .hookCalls: hookCalls.correct(rewind, &output)
    case .throttles: throttles.correct(rewind, &output)
    case .consumers: consumers.correct(rewind, &output)
    case .notifications:
      withdrawReminders(&output)
      notificationState.silences.correct(rewind, &output)
      notificationState.incidents.correct(rewind, &output)
      notificationState.outboxes.correct(rewind, &output)
      notificationState.watches.correct(rewind, &output)
    case .gates: for gate in gates.buckets.correct(rewind, &output) { refresh(gate: gate) }
    case .queuePauses:
      for slot in queues.sortedSlots() where queues[slot].updated > time {
        rewind.clamp(&queues[slot].updated)
        rewind.clamp(&queues[slot].pausedSince)
        queues[slot].endedPauses = queues[slot].endedPauses.map {
          $0.clamped(to: .epoch..<rewind.to)
        }
        output.put(Keys.key(.queue, queues[slot].name), queues[slot].encoded())
      }
    case .flows: flows.correct(rewind, &output)
    case .hostTests: hosts.added.correct(rewind, &output)
    case .windows: dropWindowPlans(&output)
    case .hosts: hosts.correct(rewind, &output)
    }
  }

  private mutating func correctExecution(
    _ slot: Int32, _ rewind: Rewind, _ output: inout ApplyOutput
  ) {
    let before = executions[slot]
    var live = before
    if clock.rewinds.ordered(live.created, of: live.id) > time { live.correctLimits(rewind) }
    // Any other start time than the requested one comes from a retry, jitter or a cancellation.
    if before.notBefore != before.due || live.due != before.due || live.attempt > 0 {
      rewind.shift(&live.notBefore)
    }
    if live.phase == .running, live.granted > time {
      live.granted = live.granted - (rewind.from - rewind.to)
      rewind.shift(&live.deadline)
    }
    guard live != before || live.isReady && live.notBefore > time else { return }
    if live.phase == .waiting {
      live.isReady = false
      changeWaiting(slot, &output) { $0 = live }
    } else {
      sessions.suspects.remove(before)
      executions[slot] = live
      if live.isSuspect { sessions.suspects.add(live) }
      setEndTimer(slot)
      putLive(slot, &output)
    }
    setLimitTimer(slot)
    setApprovalTimer(slot)
  }

  /// Reopens the scheduled times after the new time, except for those that have run.
  private mutating func correctSchedules(
    _ rewind: Rewind, _ command: ConfirmTimeCommand, _ output: inout ApplyOutput
  ) {
    var earlyRuns = EarlyRuns()
    for index in schedules.schedules.indices {
      if index % 1_024 == 0 { output.onProgress?() }
      var schedule = schedules[index]
      var ranges = clock.earlyRuns[schedule.id]
      // The states say exactly which times have run, unless some of them are unknown.
      if !version.follows(.scheduledTimes) || schedules.times.seeding != nil
        || schedules.times[schedule.id].unknown.contains(where: { $0.upperBound > time })
      {
        ranges += command.earlyRuns[schedule.id]
        ranges += schedule.buffered.filter { $0.standsFor > 0 }.map { $0.due...$0.due }
        if schedule.lastFired >= command.searchEnd {
          ranges.append(
            min(command.searchEnd - schedule.lateness, schedule.decided)...schedule.decided)
        }
      }
      for range in ranges where range.upperBound > time { earlyRuns.add(range, of: schedule.id) }
      reopenTimes(of: index, &output)
      guard max(schedule.decided, schedule.lastFired, schedule.pausedSince) > time else { continue }
      let hasRunOnce = schedule.expression.isEmpty && schedule.lastFired >= schedule.once
      if schedule.decided > time, !hasRunOnce { (schedule.decided, schedule.next) = (time, nil) }
      // An interval counts from the creation time, and schedulers cache it for each version.
      if schedule.created > time { schedule.number += 1 }
      rewind.clamp(&schedule.created)
      rewind.clamp(&schedule.updated)
      rewind.clamp(&schedule.lastFired)
      rewind.clamp(&schedule.pausedSince)
      rewind.clamp(&schedule.madeUpThrough)
      schedules[index] = schedule
      schedules.refresh(index)
      putSchedule(index, &output)
    }
    clock.earlyRuns = earlyRuns
  }

  /// Removes the states of the future times that have had no run and do not wait for one.
  private mutating func reopenTimes(of index: Int, _ output: inout ApplyOutput) {
    let now = time
    changeTimes(of: index, &output) { history in
      history.change(from: now.justAfter, before: .distantFuture) { $0.isUnstarted ? nil : $0 }
      history.unknown = history.unknown.filter { $0.lowerBound <= now }.map {
        $0.lowerBound...min($0.upperBound, now)
      }
      for position in history.gaps.indices {
        history.gaps[position].schedule.end = min(history.gaps[position].schedule.end, now)
      }
    }
    for waiting in schedules[index].buffered where waiting.standsFor > 0 {
      noteBuffered(waiting.due, of: index, &output)
    }
  }

  /// A job's times decide its turn among other jobs, its health, and whether it runs at a boot.
  private mutating func correctJobs(_ rewind: Rewind, _ output: inout ApplyOutput) {
    for slot in jobs.order {
      if jobs[job: slot].updated > time {
        rewind.clamp(&jobs[job: slot].created)
        rewind.clamp(&jobs[job: slot].updated)
        put(job: slot, &output)
      }
      guard max(jobs[job: slot].counts.lastStarted, jobs[job: slot].counts.lastEnded) > time else {
        continue
      }
      jobs[job: slot].correctCounts(rewind)
      touch(slot)
    }
  }

  private mutating func correctCluster(_ rewind: Rewind, _ output: inout ApplyOutput) {
    for index in sessions.sessions.indices {
      rewind.clamp(&sessions[index].opened)
      rewind.clamp(&sessions[index].silentSince)
      output.put(Keys.key(.session, sessions[index].id), sessions[index].encoded())
    }
    for var operation in operations.all where max(operation.updated, operation.notBefore) > time {
      rewind.clamp(&operation.updated)
      rewind.shift(&operation.notBefore)
      put(operation, &output)
    }
    for series in ledger.series.filter({ $0.oldest > time })
      .sorted(by: { $0.id.key.lexicographicallyPrecedes($1.id.key) })
    {
      ledger.setOldest(of: series.id, to: time)
    }
    // A retention step that is in progress has measured ages against the wrong time.
    if ledger.isOpen { ledger.advanceRevision() }
    if max(restore.missedEnd, restore.doubt?.upperBound ?? .epoch) > time {
      restore.doubt = restore.doubt.map { min($0.lowerBound, time)...min($0.upperBound, time) }
      restore.choiceEnd = min(restore.choiceEnd, time)
      restore.lossEnd = min(restore.lossEnd, time)
      restore.write(&output)
    }
    rewind.clamp(&heldSince)
    rewind.clamp(&lastBackup)
  }
}

extension LiveExecution {
  /// Corrects the times that were set when the execution was created.
  fileprivate mutating func correctLimits(_ rewind: Rewind) {
    // The record does not say whether the request had a duration or a date. A duration has whole
    // milliseconds, so its end shares the microseconds of the entry's timestamp. So does one date in
    // a thousand, but a date usually has whole seconds.
    let (created, isScheduled) = (created, schedule != .none)
    func shiftUnlessDate(_ time: inout Instant) {
      let unit: Int64 = time.microseconds % 1_000_000 == 0 ? 1_000_000 : 1_000
      if isScheduled || (time - created).microseconds % unit == 0 { rewind.shift(&time) }
    }
    // A handler still receives the scheduled time for which its run was created.
    if !isScheduled || due == created { shiftUnlessDate(&due) }
    shiftUnlessDate(&startBy)
    if var limits = options.attempts {
      let wasLate = limits.isLate
      shiftUnlessDate(&limits.finishBy)
      shiftUnlessDate(&limits.endBy)
      rewind.clamp(&limits.handled)
      if wasLate { rewind.clamp(&limits.finishBy) }
      options.attempts = limits
    }
    if var approval = options.approval, var end = approval.expireTime {
      shiftUnlessDate(&end)
      approval.expireTime = end
      options.approval = approval
    }
  }
}
