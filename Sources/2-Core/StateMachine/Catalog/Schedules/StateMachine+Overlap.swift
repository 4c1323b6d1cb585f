import Definitions
import Messages
import Units

/// Starts, buffers or skips the runs of a schedule, according to its overlap policy.
extension StateMachine {
  /// Starts, buffers or skips one run for these scheduled times, according to the overlap policy.
  /// - Parameter takesTurns: whether to buffer the run under any policy. Missed runs arrive together,
  ///   and would otherwise skip or cancel each other.
  /// - Returns: false if the run is skipped.
  @discardableResult
  mutating func decide(
    _ index: Int, _ times: DueTimes, takesTurns: Bool = false, _ output: inout ApplyOutput
  ) -> Bool {
    let waiting = ScheduleState.Buffered(due: times.last, standsFor: times.count)
    let overlap = takesTurns ? .bufferAll : schedules[index].overlap
    let reason = startOrBuffer(index, waiting, overlap, as: takesTurns ? .delayed : .own, &output)
    guard let reason else { return true }
    guard reason == .overlap || reason == .bufferFull,
      let older = replaceWaitingTime(with: times, of: index, &output)
    else {
      skip(index, times, reason, &output)
      return false
    }
    // Times that one run has stood for in turn form one range of skips.
    let newest = schedules[index].skips?.newest
    let previous = newest?.on == obstacle(toSchedule: index)?.id ? newest?.last : nil
    skip(index, DueTimes(older, after: previous ?? .epoch), reason, replacedBy: times, &output)
    if times.count > 1 {
      let run = schedules[index].buffered.isEmpty ? schedules[index].lastExecution : .none
      recordSkip(times, .missed, madeUpBy: run, of: index, &output)
    }
    return false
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
    if version.follows(.scheduledTimes), waiting.standsFor > 0 {
      if isTaken(waiting.due, of: index) { return .alreadyRan }
      guard let job = jobs.slot(of: schedules[index].job), isInService(job) else {
        return .disabled
      }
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
    let otherRole = other?.role ?? .own
    let ofTrigger = overlap == .skip ? overlap : overlap.behind(overlapRole(otherRole, in: index))
    switch waiting.standsFor == 0 ? ofTrigger : policy(overlap, behind: otherRole, in: index) {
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
      if waiting.standsFor > 0 { noteBuffered(waiting.due, of: index, &output) }
      endLive(index, .requested, &output)
      return nil
    }
    if waiting.standsFor > 0 { noteBuffered(waiting.due, of: index, &output) }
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
    let owed = waiting.standsFor == 0 && waiting.payload == nil ? timeForTrigger(of: index) : nil
    var new = scheduledRun(of: index, job: job, due: owed ?? waiting.due)
    new.origin = waiting.standsFor == 0 ? .trigger : .schedule
    if let own = waiting.payload { (new.payload, new.contentType) = (own.bytes, own.contentType) }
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
    // A trigger for an owed time is a backfill of that time.
    (new.standsFor, new.role) = owed == nil ? (waiting.standsFor, role) : (1, .backfill)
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
    if waiting.standsFor > 0 || owed != nil {
      openTime(owed ?? waiting.due, of: index, for: id, &output)
    }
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

  /// Returns what all runs of a schedule have in common.
  @inline(never)
  func scheduledRun(of index: Int, job: Int32, due: Instant) -> NewExecution {
    var new = NewExecution(job: job)
    (new.queue, new.priority) = (ownQueue(ofSchedule: index), ownPriority(ofSchedule: index))
    (new.payload, new.contentType) = (schedules[index].payload, schedules[index].contentType)
    (new.schedule, new.scheduleName, new.due) = (schedules[index].id, schedules[index].name, due)
    if version.follows(.scheduledTimes), schedules[index].zone != "UTC" {
      new.zone = schedules[index].zone
    }
    return new
  }

  /// Records that a scheduled run was skipped.
  /// - Parameter newer: the times that have taken its place.
  mutating func skip(
    _ index: Int, _ times: DueTimes, _ reason: SkipReason, replacedBy newer: DueTimes? = nil,
    _ output: inout ApplyOutput
  ) {
    schedules[index].skipped += 1
    noteSkip(reason, count: newer?.count ?? times.count, of: index, &output)
    let other = obstacle(toSchedule: index)?.id
    if times.count > 0 {
      let cause = reason == .overlap || reason == .bufferFull ? other : nil
      recordSkip(times, reason, on: cause ?? .none, of: index, &output)
      setUnstarted(times.last, to: entry(forUnstarted: reason, of: index), of: index, &output)
    }
    guard entry.room >= StateMachine.recordsPerEvent else { return }
    var text = scheduleText(index, "")
    text.member("due", times.last)
    text.member("reason", reason.name)
    if let other { text.member("on", other) }
    if let newer { text.member("replaced_by", newer.last) }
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
    let dropped = entry(forUnstarted: reason, of: index)
    for due in dues { setUnstarted(due, to: dropped, of: index, &output) }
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
