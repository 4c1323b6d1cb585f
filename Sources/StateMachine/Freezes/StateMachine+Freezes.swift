import Messages
import Units

/// Begins and ends freezes. `Admission` and `fire` do what they mean.
extension StateMachine {
  static let mostFreezes = 16
  static let mostEndedFreezes = 100
  static let longestFreeze = Timeout.hours(24 * 366)
  /// In bytes. Every status and every waiting execution shows the note.
  static let longestFreezeNote = 1_024

  mutating func freeze(
    _ request: FreezeRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    var freeze = FreezeState(note: request.note, author: command.principal, start: time)
    switch request.scope {
    case .unspecified, .everything: freeze.scope = .everything
    case .schedules: freeze.scope = .schedules
    case .queues: freeze.scope = .queues
    default: throw .unknownValue("scope", value: request.scope.rawValue)
    }
    try Bounds.check(text: request.note, "note", StateMachine.longestFreezeNote)
    if let until = request.untilTime {
      let latest = time + StateMachine.longestFreeze
      guard time < until, until <= latest else {
        throw .timeOutOfRange("until_time", after: time, latest: latest)
      }
      freeze.until = until
    }
    let count = freezes.inForce.count
    guard count < StateMachine.mostFreezes else { throw .quota(.freeze, count: count) }
    if freeze.stopsQueues { freeze.touches += UInt64(queues.queues.count) }
    if freeze.stopsSchedules {
      freeze.touches += UInt64(schedules.schedules.indices.count { schedules[$0].isActive })
    }
    if !request.validateOnly {
      freeze.id = entry.nextID()
      put(freeze, "freeze.started", by: command.principal, &output)
    }
    return answer(output) { freeze.message.encoded() }
  }

  /// A freeze that has ended stays as it is.
  mutating func unfreeze(
    _ request: UnfreezeRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard var freeze = freezes[try id(request.freeze, "freeze")] else {
      throw .notFound(.freeze, name: request.freeze)
    }
    if freeze.ended == nil { end(&freeze, at: time, by: command.principal, &output) }
    return answer(output) { freeze.message.encoded() }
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
    put(freeze, "freeze.ended", by: principal, &output)
    let ended = freezes.all.filter { $0.ended != nil }
    // By its end and not its id, since a long freeze may still have due times to leave out.
    if ended.count > StateMachine.mostEndedFreezes, let oldest = ended.min(by: { $0.end < $1.end })
    {
      freezes.remove(oldest.id)
      output.delete(Keys.key(.freeze, oldest.id))
    }
  }

  private mutating func put(
    _ freeze: FreezeState, _ event: String, by principal: String, _ output: inout ApplyOutput
  ) {
    freezes.put(freeze)
    output.put(Keys.key(.freeze, freeze.id), freeze.encoded())
    var text = JSONText()
    text.member("freeze", freeze.id)
    text.member("scope", freeze.scope.name)
    if !freeze.note.isEmpty { text.member("note", freeze.note) }
    if freeze.until != .distantFuture { text.member("until_time", freeze.until) }
    if freeze.ended != nil { text.member("left_out", freeze.leftOut) }
    if !principal.isEmpty { text.member("principal", principal) }
    announce(event, key: freeze.id.text, text, principal: principal, &output)
  }

  /// An entry may leave out a thousand due times, so the counts are written at its end.
  mutating func countFrozen(_ count: UInt64, from due: Instant) {
    for id in freezes.count(count, from: due) where !entry.touchedFreezes.contains(id) {
      entry.touchedFreezes.append(id)
    }
  }

  func writeTouchedFreezes(_ output: inout ApplyOutput) {
    for id in entry.touchedFreezes {
      if let freeze = freezes[id] { output.put(Keys.key(.freeze, id), freeze.encoded()) }
    }
  }
}

extension FreezeState.Scope {
  /// As events have it.
  fileprivate var name: String {
    switch self {
    case .schedules: "SCHEDULES"
    case .queues: "QUEUES"
    case .everything: "EVERYTHING"
    }
  }
}
