import Definitions

extension StateMachine {
  /// Returns the reason why a client or a handler cannot publish the event, or nil if it can.
  /// `Services` checks the schema.
  func refuseByType(_ new: NewEvent, at path: @autoclosure () -> String) -> Refusal? {
    if settings.eventsMustBeDeclared != 0, eventTypes.index(for: new.name) == nil {
      return .undeclaredEvent("\(path()).name", name: new.name)
    }
    guard let index = eventTypes.ruleIndex(for: new.name),
      let cap = eventTypes.resources[index].hardCap,
      eventLedger[eventTypes.resources[index].id].volume.bytes >= cap
    else { return nil }
    return .eventTypeFull(eventTypes.resources[index].name, cap: cap, isFinal: false)
  }

  /// Creates, changes or deletes a type. Types that gain or lose stored events as a result are
  /// recounted.
  mutating func replaceEventType(
    _ old: EventTypeState?, with new: EventTypeState?, _ output: inout ApplyOutput
  ) {
    guard let type = new ?? old else { return }
    if new == nil { eventTypes.remove(type, &output) } else { eventTypes.put(type, &output) }
    let (hadRule, hasRule) = (old?.hasRule == true, new?.hasRule == true)
    eventLedger.advanceRevision()
    if hadRule, !hasRule { eventLedger.position.swept = 0 }

    let pattern = TypePattern(type.name)
    let stored = events.first..<events.next
    if new == nil {
      eventLedger.drop(type.id)
    } else if old == nil || hadRule != hasRule && pattern.hasWildcard {
      eventLedger.recount(type.id, among: stored)
    }
    for wider in eventTypes.patterns where pattern < wider && pattern.overlaps(wider) {
      guard let other = eventTypes[wider.text] else { continue }
      if other.hasRule ? hadRule != hasRule : old == nil || new == nil {
        eventLedger.recount(other.id, among: stored)
      }
    }
  }
}

extension Refusal {
  /// The refusal to send for a worker's report. A worker retries for as long as a refusal is
  /// temporary, and these limits may be reached for days, so they become final.
  var forReport: Refusal {
    switch self {
    case .eventTypeFull(let name, let cap, _): .eventTypeFull(name, cap: cap, isFinal: true)
    case .delayedEventsFull(let count, let bytes, _):
      .delayedEventsFull(count: count, bytes: bytes, isFinal: true)
    default: self
    }
  }
}
