import Messages
import Testing
import Units

@testable import Queries
@testable import StateMachine

extension SingleNode {
  /// Applies the module `m`, whose job `on` listens to `vm.*` with these further keys.
  @discardableResult
  mutating func listen(_ keys: String = "", routes: String = "") -> CommandOutcome {
    let listener =
      #"{"event":"vm.*","handler":"on.sh","retries":0\#(keys.isEmpty ? "" : ",")\#(keys)}"#
    let more = routes.isEmpty ? "" : #","routes":[\#(routes)]"#
    let manifest = #"{"name":"m","capabilities":{"events":{"listeners":[\#(listener)]}\#(more)}}"#
    return send(.applyModule, ApplyModuleRequest(manifest: Bytes(manifest.utf8), enable: true))
  }

  /// Publishes `vm.changed`.
  @discardableResult
  mutating func changeVM(_ payload: String = "1", key: String = "", delay: TimeSpan? = nil) throws
    -> PublishEventsResponse.Item
  {
    let draft = EventDraft(
      name: "vm.changed", payload: Bytes(payload.utf8), key: key,
      notBeforeTime: delay.map { clock + $0 })
    let outcome = send(.publishEvents, PublishEventsRequest(events: [draft]))
    return try #require(outcome.message(PublishEventsResponse.self)?.items.first)
  }

  /// The stored events of a name, by offset.
  func eventRecords(named name: String) -> [EventRecord] {
    records(.event).compactMap(EventReads.event).filter { $0.name == name }
  }

  var stopReasons: [String] {
    eventRecords(named: "listener.stopped").compactMap {
      (try? JSON(parsing: $0.payload))?["reason"]?.text
    }
  }

  /// Goes on with the machine that a restart loads.
  mutating func continueReloaded(sourceLocation: SourceLocation = #_sourceLocation) throws {
    try expectSameAfterRestart(sourceLocation: sourceLocation)
    machine = try reloaded()
  }
}
