import Messages
public import Units

/// The schema that the payloads of an event type must satisfy.
public struct EventSchema: Sendable {
  public var type: String
  public var id: RecordID
  public var version: UInt64
  public var source: Bytes
}

/// The effects of event types on publishers, consumers and retention.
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

  public var hasEventTypes: Bool { !eventTypes.isEmpty }

  public func schema(ofEvent name: String) -> EventSchema? {
    guard let index = eventTypes.index(for: name, where: { !$0.definition.schema.isEmpty }) else {
      return nil
    }
    let type = eventTypes.resources[index]
    return EventSchema(
      type: type.name, id: type.id, version: type.version, source: type.definition.schema)
  }

  /// Returns the pairs of this type and another in which the narrower type's retention can delete
  /// events that the wider type protects with `consumers_win`.
  public func unprotectedTypes(beside name: String, consumersWin: Bool) -> [(
    narrow: String, wide: String
  )] {
    let own = TypePattern(name)
    return eventTypes.rules.compactMap { other in
      guard other != own, other.overlaps(own), (other < own) == consumersWin,
        (eventTypes[other.text]?.hardCap == nil) == consumersWin
      else { return nil }
      return consumersWin ? (other.text, name) : (name, other.text)
    }
  }

  /// Returns the lowest age at which retention removes matching events, or nil if `consumers_win`
  /// protects all of them.
  func eventAge(of matcher: EventMatcher) -> TimeSpan? {
    guard !eventTypes.rules.isEmpty else { return settings.eventAge }
    var ages: [TimeSpan] = []
    selecting: for wanted in matcher.typePatterns {
      for rule in eventTypes.rules where rule.overlaps(wanted) {
        guard let type = eventTypes[rule.text],
          !rule.isSystem || matcher.coversAny(ofRuntime: rule.runtimeNames)
        else { continue }
        if type.hardCap == nil { ages.append(type.age(settings)) }
        if rule.includes(wanted) { continue selecting }
      }
      ages.append(settings.eventAge)
    }
    return ages.min()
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

extension EventMatcher {
  var typePatterns: [TypePattern] {
    (filter.names.isEmpty ? ["**"] : filter.names).map { TypePattern($0) }
  }

  func coversAny(ofRuntime names: [String]) -> Bool {
    names.contains { covers(name: $0, isSystem: true) }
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
