import Definitions
import Messages
import Units

extension StateMachine {
  // MARK: Scheduled times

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
      if let others = excluded.others, excluded.count < command.count {
        var rest = command
        (rest.due, rest.through) = (others.lowerBound, others.upperBound)
        rest.count -= excluded.count
        decide(rest, after: .epoch, isMissed: isMissed, index, &output)
      }
    } else {
      decide(command, after: previous, isMissed: isMissed, index, &output)
    }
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
      skip(index, times, .requested, &output)
    } else if let freeze = freeze(leavingOut: command.due, of: index) {
      times.count -= skipRequested(in: command, index, &output)
      guard times.count > 0 else { return }
      countFrozen(times.count, of: command, index)
      leaveOut(times, .frozen, on: freeze, index, &output)
    } else if let job = jobs.slot(of: schedules[index].job), isWatched(job: job) {
      // The policies for overlapping and missed runs do not bind whatever starts the job.
      guard isInService(job) else { return skip(index, times, .disabled, &output) }
      guard skipRequested(in: command, index, &output) < times.count else { return }
      expectRun(
        of: job, due: command.requested?.newestOther ?? command.through, schedule: index, &output)
    } else if isMissed, command.through < restore.lossEnd {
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
    return schedule.isActive && schedule.number == command.number
      && (schedule.next == command.due || mutations.contains(.firesTwice))
  }

  /// Whether the missed times to run are inside the range, in ascending order and within the
  /// limits.
  private func isValidRange(_ command: FireCommand, _ index: Int) -> Bool {
    guard UInt64(command.madeUp.count) <= min(command.count, UInt64(schedules[index].catchUpLimit))
    else { return false }
    guard UInt64(command.requested?.times.count ?? 0) <= command.count else { return false }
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
    switch restore.catchUp(for: command.due)?.policy ?? schedules[index].catchUp {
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

  // MARK: Overlap

  /// Starts, buffers or skips one run for these scheduled times, according to the overlap policy.
  /// - Parameter takesTurns: whether to buffer the run under any policy. Missed runs arrive together,
  ///   and would otherwise skip or cancel each other.
  /// - Returns: false if the run is skipped.
  @discardableResult
  private mutating func decide(
    _ index: Int, _ times: DueTimes, takesTurns: Bool = false, _ output: inout ApplyOutput
  ) -> Bool {
    let waiting = ScheduleState.Buffered(due: times.last, standsFor: times.count)
    let overlap = takesTurns ? .bufferAll : schedules[index].overlap
    let reason = startOrBuffer(index, waiting, overlap, as: takesTurns ? .delayed : .own, &output)
    if let reason { skip(index, times, reason, &output) }
    return reason == nil
  }

  /// Starts a scheduled or triggered run, or adds it to the buffer.
  /// - Returns: the reason if the run is skipped instead.
  mutating func startOrBuffer(
    _ index: Int, _ waiting: ScheduleState.Buffered, _ overlap: OverlapPolicy,
    as role: ScheduleRole = .own, _ output: inout ApplyOutput
  ) -> SkipReason? {
    if !clock.earlyRuns.isEmpty, waiting.standsFor > 0,
      clock.earlyRuns[schedules[index].id].contains(where: { $0.contains(waiting.due) })
    {
      return .alreadyRan
    }
    let foreign = overlap == .allow ? nil : otherRun(beside: index, trigger: waiting.payload)
    let other = overlap == .allow ? nil : occupant(of: index) ?? foreign
    let isBusy = other != nil || !schedules[index].buffered.isEmpty
    guard isBusy, overlap != .allow else { return start(index, waiting, as: role, &output) }
    // Before machine version 10, the buffer does not store who triggered a run, so that person could
    // approve their own run. Skip it instead.
    if !version.follows(settled: .indirectRequesters), waiting.standsFor == 0,
      overlap != .terminateOther, let job = jobs.slot(of: schedules[index].job),
      requestRules(of: job)?.approval?.notSelf == true
    {
      return .overlap
    }
    // A trigger under the SKIP policy is never buffered, so its caller learns at once that it was
    // skipped.
    let isSkippedTrigger = waiting.standsFor == 0 && overlap == .skip
    let otherRole = overlapRole(other?.role ?? .own, in: index)
    switch isSkippedTrigger ? overlap : overlap.behind(otherRole) {
    case .allow: return nil
    case .skip: return .overlap
    case .bufferOne:
      guard schedules[index].buffered.isEmpty, mayWait(waiting, index) else {
        return .bufferFull
      }
      schedules[index].buffered.append(waiting)
    case .bufferAll:
      let limit = min(Int(schedules[index].bufferLimit), ScheduleState.maxBuffered)
      guard schedules[index].buffered.count < limit, mayWait(waiting, index) else {
        return .bufferFull
      }
      schedules[index].buffered.append(waiting)
    // The cleanup steps of an earlier run would undo the work of a run that started at once, and neither
    // a requeue nor a run of another origin is ever ended.
    case .terminateOther
    where foreign == nil && !hasRequeue(index)
      && !schedules[index].live.contains(where: { owesCleanupByRules($0) }):
      endLive(index, .terminatedByOverlap, &output)
      return start(index, waiting, &output)
    case .cancelOther, .terminateOther:
      // The newest run replaces any buffered runs that were waiting for the other executions to
      // end.
      let older = schedules[index].buffered
      schedules[index].buffered = [waiting]
      for other in older { skip(index, other.dueTimes, .overlap, &output) }
      endLive(index, .requested, &output)
    }
    return nil
  }

  /// Whether the run may be buffered. A scheduled run must fit within `max_runs` together with the
  /// runs already in the buffer. The payloads of buffered triggers share one size limit, because
  /// every scheduled time writes them again.
  private func mayWait(_ waiting: ScheduleState.Buffered, _ index: Int) -> Bool {
    if let payload = waiting.payload {
      let held = schedules[index].buffered.reduce(0) { $0 + ($1.payload?.bytes.count ?? 0) }
      return UInt64(held + payload.bytes.count) <= settings.payloadLimit
    }
    guard version.follows(settled: .bufferedRunsAreChecked), schedules[index].runs > 0,
      waiting.standsFor > 0
    else {
      return true
    }
    let promised = UInt64(schedules[index].buffered.count { $0.standsFor > 0 })
    return schedules[index].fired + promised < schedules[index].runs
  }

  /// The maximum number of a schedule's live executions that one scheduled run ends.
  private static let maxEnded = 200

  private mutating func endLive(
    _ index: Int, _ reason: CancelReason, _ output: inout ApplyOutput
  ) {
    var left = StateMachine.maxEnded
    for id in schedules[index].live {
      let slot = executions.slot(of: id)
      if let slot, !executions[slot].role.isRegular { continue }
      guard left > 0, entry.room > 1_024 else { return }
      left -= 1
      if let slot, executions[slot].cancelling == nil { cancel(slot, reason, &output) }
    }
  }

  /// Creates the execution for a run.
  /// - Returns: the reason if the execution cannot be created.
  private mutating func start(
    _ index: Int, _ waiting: ScheduleState.Buffered, as role: ScheduleRole = .own,
    _ output: inout ApplyOutput
  ) -> SkipReason? {
    // Avoid `isDeleting`, which would copy the job and retain its dozen references.
    guard let job = jobs.slot(of: schedules[index].job), jobs[job: job].deletion == .none,
      jobs[version: jobs[job: job].current].definition.isEnabled
    else { return .disabled }
    let queue = ownQueue(ofSchedule: index)
    guard checkCapacity(job, queue: queue) == nil else { return .queueFull }
    var new = NewExecution(job: job)
    (new.queue, new.priority) = (queue, ownPriority(ofSchedule: index))
    new.origin = waiting.standsFor == 0 ? .trigger : .schedule
    new.payload = waiting.payload?.bytes ?? schedules[index].payload
    new.contentType = waiting.payload?.contentType ?? schedules[index].contentType
    new.due = waiting.due
    if schedules[index].jitter > .zero {
      var generator = entry.generator()
      let duration = UInt64(min(schedules[index].jitter, .hours(24)).microseconds)
      new.notBefore = waiting.due + .microseconds(Int64(generator.below(duration + 1)))
    }
    if waiting.due <= schedules[index].madeUpThrough {
      // Count `start_within` from now. Counted from the scheduled time, the run would expire at
      // once.
      let startWithin = jobs[version: jobs[job: job].current].definition.startWithin
      if startWithin > .zero { new.startBy = time + startWithin }
    }
    new.schedule = schedules[index].id
    new.scheduleName = schedules[index].name
    new.standsFor = waiting.standsFor
    new.role = role
    if waiting.standsFor == 0, tracksRequester(of: job) {
      new.principal =
        version.follows(settled: .indirectRequesters) ? waiting.requester : entry.triggeredBy
    }
    let decision = deduplicate(&new)
    guard decision.creates else { return .overlap }
    if waiting.standsFor > 0,
      jobs[version: jobs[job: job].current].definition.policy.needsRunKey
        || !hosts.added.all.isEmpty
          && jobs[version: jobs[job: job].current].requirements?.isCommand == true
    {
      new.options.runKey = runKey(ofSchedule: index, due: waiting.due)
    }
    let id = carryOut(decision, for: new, &output)
    schedules[index].lastExecution = id
    if waiting.standsFor > 0 {
      schedules[index].fired += 1
      schedules[index].lastFired = time
    }
    let key = scheduleKey(index)
    var text = StateMachine.scheduleText(key, schedules[index].id, schedules[index].number, "")
    text.member("execution", id)
    text.member("due", waiting.due)
    text.member("stands_for", waiting.standsFor)
    announce("schedule.fired", key: key, text, &output)
    return nil
  }

  /// Records that a scheduled run was skipped.
  private mutating func skip(
    _ index: Int, _ times: DueTimes, _ reason: SkipReason, _ output: inout ApplyOutput
  ) {
    schedules[index].skipped += 1
    noteSkip(reason, count: times.count, of: index, &output)
    let other = obstacle(toSchedule: index)?.id
    if times.count > 0 {
      let cause = reason == .overlap || reason == .bufferFull ? other : nil
      recordSkip(times, reason, on: cause ?? .none, of: index, &output)
    }
    guard entry.room >= StateMachine.recordsPerEvent else { return }
    var text = scheduleText(index, "")
    text.member("due", times.last)
    text.member("reason", reason.name)
    if let other { text.member("on", other) }
    announce("schedule.skipped", key: scheduleKey(index), text, &output)
  }

  /// Removes an ended execution from its schedule, and starts the next buffered run.
  mutating func finishRun(
    _ ended: LiveExecution, _ state: ExecutionState, _ output: inout ApplyOutput
  ) {
    guard let index = schedules.index(of: ended.schedule) else {
      return finishOrphan(ended.id, of: ended.schedule, &output)
    }
    if let known = schedules[index].live.firstIndex(of: ended.id) {
      schedules[index].live.remove(at: known)
    }
    if !schedules[index].live.isEmpty, let next = occupant(of: index), next.role == .requeue {
      releaseRequeue(next.id, &output)
    }
    if state.isFailure, ended.role.isRegular, schedules[index].options.pausesOnFailure {
      return pauseSchedule(at: index, after: ended.id, state, &output)
    }
    guard !schedules[index].buffered.isEmpty, occupant(of: index) == nil else { return }
    // The caller then lets the job's schedules take turns.
    if version.follows(.overlapSeesOtherRuns) { return schedules.noteBuffer(of: index) }
    startBuffered(index, as: role(following: ended, index), &output)
  }

  /// Returns the role of the first buffered run, which has waited for one of its schedule's own.
  func role(following ended: LiveExecution, _ index: Int) -> ScheduleRole {
    let due = schedules[index].buffered[0].due
    // Runs that take longer than the schedule's period would never catch up, so the schedule's own
    // policy applies again.
    let isCatchingUp = ended.role == .delayed && time - ended.created < due - ended.due
    return overlapRole(ended.role, in: index) == .backfill || isCatchingUp ? .delayed : .own
  }

  mutating func startBuffered(_ index: Int, as role: ScheduleRole, _ output: inout ApplyOutput) {
    let waiting = schedules[index].buffered.removeFirst()
    if let reason = start(index, waiting, as: role, &output) {
      skip(index, waiting.dueTimes, reason, &output)
      if version.follows(settled: .bufferedRunsAreChecked) { skipBuffered(index, reason, &output) }
    } else if let range = schedules[index].skips?.newest, range.reason == .missed,
      range.last == waiting.due, range.count == waiting.standsFor
    {
      // This run replaces missed runs and had to wait in the buffer, so link it to them now.
      let id = schedules[index].lastExecution
      schedules[index].skips?.newest.madeUpBy = id
    }
    schedules.refresh(index)
    putSchedule(index, &output)
  }

  /// Empties the buffer after its first run failed to start. No live execution remains whose end
  /// would start the other runs, so they would block the schedule forever.
  mutating func skipBuffered(
    _ index: Int, _ reason: SkipReason, _ output: inout ApplyOutput
  ) {
    schedules[index].skipped += UInt64(schedules[index].buffered.count)
    let dues = schedules[index].buffered.filter { $0.standsFor > 0 }.map(\.due)
    schedules[index].buffered = []
    guard let first = dues.first, let last = dues.last else { return }
    let times = DueTimes(first: first, last: last, count: UInt64(dues.count))
    recordSkip(times, reason, of: index, &output)
  }

  // MARK: Manual triggers

  /// Starts a schedule's job immediately, without changing or consuming a scheduled time.
  /// - Returns: the new execution (`none` if the run is buffered), or the reason for which the run
  ///   was skipped.
  mutating func trigger(
    _ index: Int, overlap: OverlapPolicy?, payload: Bytes?, contentType: String,
    _ output: inout ApplyOutput
  ) -> (execution: RecordID, reason: SkipReason?) {
    var waiting = ScheduleState.Buffered(due: time, standsFor: 0)
    if version.follows(settled: .indirectRequesters) { waiting.requester = entry.triggeredBy }
    if let payload {
      waiting.payload = ScheduleState.TriggerPayload(bytes: payload, contentType: contentType)
    }
    let before = schedules[index].lastExecution
    let reason = startOrBuffer(index, waiting, overlap ?? schedules[index].overlap, &output)
    putSchedule(index, &output)
    if reason == nil { noteTrigger(of: index, &output) }
    let newest = schedules[index].lastExecution
    return (reason == nil && newest != before ? newest : .none, reason)
  }
}

extension ScheduleState.Buffered {
  /// The scheduled time to record if this run is skipped. A trigger has none. Any further times
  /// that the run represents are already recorded as missed.
  fileprivate var dueTimes: DueTimes { DueTimes(first: due, last: due, count: min(1, standsFor)) }
}
