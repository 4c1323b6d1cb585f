import Definitions
import Messages
import Units

/// Begins and ends freezes. `Admission` and `fire` enforce them.
extension StateMachine {
  static let maxFreezes = 16
  package static let maxEndedFreezes = 100
  static let maxFreeze = TimeSpan.hours(24 * 366)
  /// The maximum length of a note in bytes. It is short because every status and every waiting
  /// execution shows the note.
  static let maxFreezeNote = 1_024

  mutating func freeze(
    _ request: FreezeRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    var freeze = FreezeState(note: request.note, author: command.principal, start: time)
    guard let scope = FreezeState.Scope(request.scope)
    else { throw .unknownValue("scope", value: request.scope.rawValue) }
    freeze.scope = scope
    guard let filter = try? scope.filter(request.filter) else { throw .badFilter("filter") }
    if !filter.isEmpty { (freeze.filter, freeze.filterText) = (filter, request.filter) }
    try Bounds.check(text: request.note, "note", StateMachine.maxFreezeNote)
    freeze.until = try checkedEnd(request.untilTime) ?? .distantFuture
    freeze.isPermanent = try checkedPermanence(request.permanent, until: request.untilTime)
    let count = freezes.inForce.count
    guard count < StateMachine.maxFreezes else { throw .quota(.freeze, count: count) }
    freeze.touches = UInt64(countStopped(by: freeze, onProgress: output.onProgress))
    if !request.validateOnly {
      freeze.id = entry.nextID()
      put(freeze, "freeze.started", by: command.principal, &output)
      noteStop(isPermanent: freeze.isPermanent, &output)
    }
    return answer(.freeze(freeze), &output)
  }

  /// Validates the end time of a freeze, a silence or a schedule's pause.
  func checkedEnd(_ until: Instant?, _ field: String = "until_time") throws(Refusal) -> Instant? {
    let latest = time + StateMachine.maxFreeze
    if let until, until <= time || until > latest {
      throw .timeOutOfRange(field, after: time, latest: latest)
    }
    return until
  }

  private func countStopped(by freeze: FreezeState, onProgress: (() -> Void)?) -> Int {
    func count(_ indexes: Range<Int>, _ isStopped: (Int) -> Bool) -> Int {
      indexes.count { index in
        if index % 1_024 == 1_023 { onProgress?() }
        return isStopped(index)
      }
    }
    let due = count(schedules.schedules.indices) {
      schedules[$0].isActive && covers(freeze, schedule: $0)
    }
    guard freeze.isPartial else { return due + (freeze.stopsQueues ? queues.queues.count : 0) }
    return due + count(queues.queues.indices) { covers(freeze, queue: Int32($0)) }
      + count(jobs.order.indices) {
        !jobs[job: jobs.order[$0]].isUnlisted && covers(freeze, job: jobs.order[$0])
      }
  }

  /// Ends a freeze. If it has already ended, it keeps its end time, and its missed runs can still
  /// be requested.
  mutating func unfreeze(
    _ request: UnfreezeRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard var freeze = freezes[try id(request.freeze, "freeze")] else {
      throw .notFound(.freeze, name: request.freeze)
    }
    if freeze.ended == nil { end(&freeze, at: time, by: command.principal, &output) }
    if request.makeUp, freeze.stopsSchedules {
      (freeze.makesUp, freeze.makeUpFrom) = (true, RecordID(1))
      freezes.put(freeze)
      output.put(Keys.key(.freeze, freeze.id), freeze.encoded())
    }
    if request.makeUp && freeze.stopsSchedules || version.follows(.scheduledTimes) {
      advanceMakeUp(&output)
      freeze = freezes[freeze.id] ?? freeze
    }
    return answer(.freeze(freeze), &output)
  }

  mutating func endDueFreezes(_ output: inout ApplyOutput) {
    guard let soonest = freezes.soonestEnd, soonest <= time else { return }
    for var freeze in freezes.inForce where freeze.until <= time {
      end(&freeze, at: freeze.until, by: "", &output)
    }
  }

  private mutating func end(
    _ freeze: inout FreezeState, at end: Instant, by principal: String, _ output: inout ApplyOutput
  ) {
    freeze.ended = end
    freeze.endedBy = principal
    // The one-time runs that it has postponed can start now.
    if version.follows(.scheduledTimes), freeze.stopsSchedules { freeze.makeUpFrom = RecordID(1) }
    put(freeze, "freeze.ended", by: principal, &output)
    let ended = freezes.all.filter { $0.ended != nil }
    // The oldest freeze is chosen by end time rather than by id, because a long freeze may still
    // have scheduled runs to skip.
    if ended.count > StateMachine.maxEndedFreezes, let oldest = ended.min(by: { $0.end < $1.end }) {
      freezes.remove(oldest.id)
      output.delete(Keys.key(.freeze, oldest.id))
    }
  }

  private mutating func put(
    _ freeze: FreezeState, _ event: String, by principal: String, _ output: inout ApplyOutput
  ) {
    freezes.put(freeze)
    output.put(Keys.key(.freeze, freeze.id), freeze.encoded())
    if freeze.isPartial, freeze.stopsQueues { updateAllFrozen(onProgress: output.onProgress) }
    var text = JSONText()
    text.member("freeze", freeze.id)
    text.member("scope", freeze.scope.name)
    if !freeze.filterText.isEmpty { text.member("filter", freeze.filterText) }
    if !freeze.note.isEmpty { text.member("note", freeze.note) }
    if freeze.until != .distantFuture { text.member("until_time", freeze.until) }
    if freeze.ended != nil { text.member("left_out", freeze.leftOut) }
    if !principal.isEmpty { text.member("principal", principal) }
    announce(event, key: freeze.id.text, text, principal: principal, &output)
  }

  func writeTouchedFreezes(_ output: inout ApplyOutput) {
    for id in entry.touchedFreezes {
      if let freeze = freezes[id] { output.put(Keys.key(.freeze, id), freeze.encoded()) }
    }
  }
}

extension FreezeState.Scope {
  /// The scope's name in event payloads.
  fileprivate var name: String {
    switch self {
    case .schedules: "SCHEDULES"
    case .queues: "QUEUES"
    case .modules: "MODULES"
    case .everything: "EVERYTHING"
    }
  }
}
