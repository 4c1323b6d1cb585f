import Definitions
import Messages
import Units

extension StateMachine {
  /// Applies a `FireCommand`, which decides one scheduled time or a range of missed times. The
  /// command has no effect if one of its inputs has changed, or if the entry's timestamp is before
  /// the scheduled time.
  mutating func fire(_ command: FireCommand, _ output: inout ApplyOutput) -> CommandOutcome {
    guard heldSince == nil, let index = schedules.index(of: command.schedule),
      isInForce(command, index)
    else { return .success([]) }
    let oldest = max(time - schedules[index].lateness, restore.missedEnd)
    let isMissed = command.due < oldest
    if isMissed {
      guard
        entry.room >= StateMachine.margin + 2 * command.madeUp.count * StateMachine.recordsPerEvent
      else { return .refused(.entryFull) }
      guard command.through < oldest, isValidRange(command, index) else {
        return .success([])
      }
    } else {
      guard command.through == command.due, command.count == 1 else { return .success([]) }
    }
    if schedules[index].owesPausedTimes {
      guard schedules[index].pausedUntil == .epoch || command.through < schedules[index].pausedUntil
      else { return .success([]) }
      markDecided(command, index)
      recordPausedTimes(of: command, index, &output)
      return .success([])
    }
    // An edit may have given the schedule other values than those of the run that it waited for.
    if version.follows(.overlapSeesOtherRuns), !schedules[index].buffered.isEmpty {
      resumeBuffer(of: index, after: nil, &output)
    }
    let previous = schedules[index].decided
    markDecided(command, index)
    if let excluded = command.excluded {
      let times = DueTimes(
        first: excluded.times.lowerBound, last: excluded.times.upperBound, count: excluded.count,
        previous: excluded.others == nil ? previous : .epoch)
      leaveOut(times, .excluded, on: excluded.calendar, index, &output)
      if excluded.count == command.count { recordTimes(of: command, .excluded, index, &output) }
      if let others = excluded.others, excluded.count < command.count {
        var rest = command
        (rest.due, rest.through) = (others.lowerBound, others.upperBound)
        rest.count -= excluded.count
        rest.excluded = nil
        decide(rest, after: .epoch, isMissed: isMissed, index, &output)
      }
    } else {
      decide(command, after: previous, isMissed: isMissed, index, &output)
    }
    if version.follows(.scheduledTimes) { limitDebts(after: command, of: index, &output) }
    schedules.refresh(index)
    putSchedule(index, &output)
    return .success([])
  }

  /// Decides scheduled times that no calendar or window excludes.
  private mutating func decide(
    _ command: FireCommand, after previous: Instant, isMissed: Bool, _ index: Int,
    _ output: inout ApplyOutput
  ) {
    var times = DueTimes(
      first: command.due, last: command.through, count: command.count, previous: previous)
    if command.count == 1, useSkipRequest(for: command.due, index) {
      recordTimes(of: command, .requested, index, &output)
      skip(index, times, .requested, &output)
    } else if let freeze = freeze(leavingOut: command.due, of: index) {
      recordTimes(of: command, .frozen, index, &output)
      times.count -= skipRequested(in: command, index, &output)
      guard times.count > 0 else { return }
      countFrozen(times.count, of: command, index)
      leaveOut(times, .frozen, on: freeze, index, &output)
      startPostponed(index, &output)
    } else if let job = jobs.slot(of: schedules[index].job), isWatched(job: job) {
      // The policies for overlapping and missed runs do not bind whatever starts the job.
      recordTimes(of: command, isInService(job) ? .alreadyRan : .disabled, index, &output)
      guard isInService(job) else { return skip(index, times, .disabled, &output) }
      guard skipRequested(in: command, index, &output) < times.count else { return }
      expectRun(
        of: job, due: command.requested?.newestOther ?? command.through, schedule: index, &output)
    } else if isMissed, command.through < restore.lossEnd {
      recordTimes(of: command, .alreadyRan, index, &output)
      times.count -= skipRequested(in: command, index, &output)
      guard times.count > 0 else { return }
      // The lost cluster's runs count toward `max_runs`.
      let (fired, limit) = (schedules[index].fired, schedules[index].runs)
      if fired < limit { schedules[index].fired += min(times.count, limit - fired) }
      leaveOut(times, .alreadyRan, on: .none, index, &output)
    } else if isMissed {
      catchUp(times, of: command, index, &output)
    } else {
      let (cause, late) = (causeOfDelay(at: index), isLate(command.due, index))
      // This run would start, and all newer ones that are due would be skipped because of it.
      let yields = command.isOvertaken && cause == nil && version.follows(settled: .newestLateRun)
      if yields, schedules[index].catchUp != .all { return skip(index, times, .overlap, &output) }
      guard decide(index, times, takesTurns: yields, &output) else { return }
      noteScheduledRun(of: index, late: late ? 1 : 0, delayedBy: cause, &output)
    }
  }

  private func isInForce(_ command: FireCommand, _ index: Int) -> Bool {
    matches(command, index) && zones.hash == command.zones
      && command.due <= time && command.due <= command.through && command.through < command.next
      && command.count >= 1
      && command.through < freezeEdge(after: command.due, of: command.schedule)
  }

  /// Whether the schedule still matches the command. An edit or a pause changes both the version
  /// and the scheduled time, so each deliberate bug has to disable all of the checks that would
  /// catch it.
  @inline(__always)
  private func matches(_ command: FireCommand, _ index: Int) -> Bool {
    let schedule = schedules[index]
    if mutations.contains(.firesWhilePaused), !schedule.isActive { return true }
    if mutations.contains(.firesOldVersions), schedule.isActive, schedule.number != command.number {
      return true
    }
    return schedule.isDeciding && schedule.number == command.number
      && (schedule.next == command.due || mutations.contains(.firesTwice))
  }

  /// Whether the missed times to run are inside the range, in ascending order and within the
  /// limits.
  private func isValidRange(_ command: FireCommand, _ index: Int) -> Bool {
    guard UInt64(command.madeUp.count) <= min(command.count, UInt64(schedules[index].catchUpLimit))
    else { return false }
    guard UInt64(command.requested?.times.count ?? 0) <= command.count else { return false }
    // The leader may have computed the command before the machine version rose.
    if version.follows(.scheduledTimes), command.count > 1, command.pieces.isEmpty { return false }
    var last = command.due - .microseconds(1)
    for due in command.madeUp {
      guard last < due, due <= command.through,
        time - due <= schedules[index].catchUpWindow
      else { return false }
      last = due
    }
    return true
  }

  /// Advances the schedule past the times that the command decides.
  private mutating func markDecided(_ command: FireCommand, _ index: Int) {
    schedules[index].decided = command.through
    let end = schedules[index].end
    let isOver = end != .epoch && command.next > end || schedules[index].expression.isEmpty
    schedules[index].next = isOver ? .distantFuture : command.next
    schedules[index].excludedUntil = command.excludedUntil
    schedules[index].zoneHash = zones.hash
  }

  /// Records times to which the catch-up policy does not apply as skipped, and publishes one event.
  private mutating func leaveOut(
    _ times: DueTimes, _ reason: SkipReason, on cause: RecordID, _ index: Int,
    _ output: inout ApplyOutput
  ) {
    schedules[index].skipped += times.count
    noteSkip(reason, count: times.count, of: index, &output)
    recordSkip(times, reason, on: cause, of: index, &output)
    var text = scheduleText(index, "")
    text.member("due", times.last)
    text.member("reason", reason.name)
    if cause != .none { text.member("on", cause) }
    if times.first != times.last {
      text.member("first", times.first)
      text.member("count", times.count)
    }
    announce("schedule.skipped", key: scheduleKey(index), text, &output)
  }

  private mutating func catchUp(
    _ times: DueTimes, of command: FireCommand, _ index: Int, _ output: inout ApplyOutput
  ) {
    var times = times
    var left = command.count - skipRequested(in: command, index, &output)
    let policy = restore.catchUp(for: command.due)?.policy ?? catchUpPolicy(of: schedules[index])
    let isDisabled = jobs.slot(of: schedules[index].job).map(isInService) == false
    let missed = entry(forUnstarted: isDisabled ? .disabled : .missed, of: index)
    recordTimes(
      of: command, as: policy == .none ? TimeEntry(.skipped, reason: .missed) : missed, index,
      &output)
    switch policy {
    case .latest:
      let newest = command.requested?.newestOther ?? command.through
      if left > 0, time - newest <= schedules[index].catchUpWindow {
        (times.last, times.count) = (newest, left)
        let (before, cause) = (schedules[index].lastExecution, causeOfDelay(at: index))
        if decide(index, times, &output) {
          let late = isLate(left > 1 ? command.due : newest, index) ? left : 0
          if late == 0 { noteMissedRuns(left - 1, .missed, isMadeUp: true, of: index, &output) }
          noteScheduledRun(of: index, late: late, delayedBy: cause, &output)
          let id = schedules[index].lastExecution
          recordSkip(times, .missed, madeUpBy: id == before ? .none : id, of: index, &output)
        }
        left = 0
      }
    case .all:
      let takesTurns =
        version.follows(settled: .missedRunsTakeTurns) && schedules[index].overlap != .allow
      var previous = command.madeUp.first == command.due ? times.previous : .epoch
      for due in command.madeUp where schedules[index].isActive && left > 0 {
        left -= 1
        decide(index, DueTimes(due, after: previous), takesTurns: takesTurns, &output)
        previous = due
      }
      let late = UInt64(command.madeUp.count { isLate($0, index) })
      if late > 0 { noteScheduledRun(of: index, late: late, delayedBy: nil, &output) }
    case .none: break
    }
    guard left > 0 else { return }
    schedules[index].missed += left
    noteSkip(.missed, count: left, of: index, &output)
    times.count = left
    recordSkip(times, .missed, of: index, &output)
    var text = scheduleText(index, "")
    text.member("first", command.due)
    text.member("last", command.through)
    text.member("count", left)
    text.member("reason", SkipReason.missed.name)
    announce("schedule.missed", key: scheduleKey(index), text, &output)
  }

}
