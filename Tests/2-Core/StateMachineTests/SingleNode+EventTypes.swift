import Messages
import Testing
import Units

@testable import Queries
@testable import StateMachine

extension SingleNode {
  @discardableResult
  mutating func declare(_ type: EventType, by principal: String = "ann") -> CommandOutcome {
    send(.createEventType, CreateEventTypeRequest(eventType: type), principal: principal)
  }

  mutating func declare(_ name: String, keep rule: Retention.Rule? = nil) {
    let outcome = declare(EventType(name: name, retention: rule))
    #expect(outcome.isSuccess, "\(outcome)")
  }

  @discardableResult
  mutating func redeclare(_ type: EventType, _ mask: String...) -> CommandOutcome {
    send(.updateEventType, UpdateEventTypeRequest(eventType: type, updateMask: mask))
  }

  @discardableResult
  mutating func undeclare(_ name: String, by principal: String = "ann") -> CommandOutcome {
    send(.deleteEventType, DeleteEventTypeRequest(eventType: name), principal: principal)
  }

  func shownType(_ name: String) -> EventType? {
    query(.getEventType, GetEventTypeRequest(eventType: name)).message(EventType.self)
  }

  /// Publishes events of these names in one entry.
  @discardableResult
  mutating func emit(_ names: [String], times: Int = 1) -> CommandOutcome {
    let drafts = repeatElement(names, count: times).joined().map { EventDraft(name: $0) }
    return send(.publishEvents, PublishEventsRequest(events: drafts))
  }

  /// Applies a disabled module that emits `vm.created` with these further keys, or nothing for nil.
  @discardableResult
  mutating func emitter(_ module: String, _ keys: [String]? = [], by principal: String = "ann")
    -> CommandOutcome
  {
    let item = keys.map { "{" + ([#""event":"vm.created""#] + $0).joined(separator: ",") + "}" }
    let manifest = #"{"name":"\#(module)","capabilities":{"events":{"emitters":[\#(item ?? "")]}}}"#
    return send(
      .applyModule, ApplyModuleRequest(manifest: Bytes(manifest.utf8)), principal: principal)
  }

  /// After `clean`: sums and indexes agree with the stored events, also after a restart.
  func checkEventLedger(_ index: SourceLocation = #_sourceLocation) throws {
    let events = records(.event).compactMap(EventReads.event)
    #expect(machine.storedEventCount == events.count, sourceLocation: index)
    #expect(
      machine.events.first == events.first?.offset ?? machine.events.next, sourceLocation: index)
    let indexed = records(.eventIndex).compactMap { Keys.number($0.key) }
    #expect(indexed == Set(events.map(\.entry.rawValue)).sorted(), sourceLocation: index)
    var byType: [RecordID: [EventRecord]] = [:]
    for event in events {
      for type in machine.eventTypes.counting(event.name) {
        byType[type, default: []].append(event)
      }
    }
    for type in machine.eventTypes.resources.all {
      let (own, shown) = (byType[type.id] ?? [], try #require(shownType(type.name)))
      let bytes: Int = own.reduce(0) { $0 + $1.encoded().count }
      let wanted = [UInt64(own.count), UInt64(bytes), own.first?.offset ?? 0]
      #expect(
        [shown.count, shown.bytes, shown.firstOffset] == wanted, "\(type.name)",
        sourceLocation: index)
    }
    #expect(records(.eventByType).count == byType.values.joined().count, sourceLocation: index)
    #expect(try reloaded().memoryLines == machine.memoryLines, sourceLocation: index)
  }
}
