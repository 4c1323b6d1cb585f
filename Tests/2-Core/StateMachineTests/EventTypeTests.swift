import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct EventTypeTests {
  private let schema = Bytes(#"{"type":"object"}"#.utf8)

  @Test func masksVersionsAndDryRuns() throws {
    var node = SingleNode()
    let type = EventType(name: "vm.*", description: "a", retention: .init(age: .hours(1)))
    let dry = node.send(
      .createEventType, CreateEventTypeRequest(eventType: type, validateOnly: true))
    #expect(dry.isSuccess && node.output.changes.isEmpty)
    let id = try #require(node.declare(type).message(EventType.self)?.id)
    #expect(node.declare(type).reason == .alreadyExists)
    node.redeclare(type)
    #expect(node.output.changes.isEmpty)

    let change = EventType(id: id, retention: .init(count: 5))
    node.send(.updateEventType, UpdateEventTypeRequest(eventType: change, validateOnly: true))
    node.send(.deleteEventType, DeleteEventTypeRequest(eventType: id, validateOnly: true))
    node.redeclare(change, "retention.count")
    let shown = try #require(node.shownType("vm.*"))
    #expect(shown.version == 2 && shown.description == "a" && shown.owner == "ann")
    #expect(shown.retention == Retention.Rule(age: .hours(1), count: 5))
    let stale = UpdateEventTypeRequest(eventType: change, expectedVersion: 1)
    #expect(node.send(.updateEventType, stale).reason == .versionMismatch)
    #expect(node.redeclare(change, "count") == .refused(.notUpdatable(.eventType, path: "count")))
    try node.checkEventLedger()
    #expect(node.undeclare(id).isSuccess && node.shownType("vm.*") == nil)
    #expect(node.undeclare("job.created") == .refused(.builtInEventType("job.created")))
  }

  @Test func wrongDefinitionsAreRefusedByTheirField() {
    var node = SingleNode()
    let cases: [(EventType, String)] = [
      (EventType(), "name"), (EventType(name: "vm.**.x"), "name"),
      (EventType(name: "a", retention: .init(age: .seconds(-1))), "retention.age"),
      (EventType(name: "a", schema: Bytes(repeating: 32, count: 1 << 20)), "schema"),
      (EventType(name: "a", hardCapBytes: 4_096), "hard_cap_bytes"),
      (
        EventType(name: "a", retention: .init(bytes: 1 << 30), consumersWin: true), "hard_cap_bytes"
      ),
      (EventType(name: "a", owner: String(repeating: "x", count: 257)), "owner"),
    ]
    for (type, field) in cases {
      #expect(node.declare(type).failure?.violations.first?.field == "event_type.\(field)")
    }
    for number in 0..<EventTypeTable.maxPatterns { node.declare("p\(number).*") }
    #expect(node.declare(EventType(name: "more.*")).reason == .quotaExceeded)
    node.declare("more.exact")
  }

  @Test func mostSpecificSchemaApplies() {
    var node = SingleNode()
    let names = ["vm.created", "vm.*", "vm.**", "*.created", "**"]
    for index in [2, 4, 0, 3, 1] { node.declare(EventType(name: names[index], schema: schema)) }
    for name in names {
      #expect(node.machine.schema(ofEvent: "vm.created")?.type == name)
      node.redeclare(EventType(name: name), "schema")
    }
    #expect(node.machine.schema(ofEvent: "vm.created") == nil)
  }

  @Test func settingsForbidUndeclaredEventsAndMoreConsumers() throws {
    var node = SingleNode.consuming()
    let settings = Settings(consumers: 1, eventsMustBeDeclared: true)
    let shown = node.send(.updateSettings, UpdateSettingsRequest(settings: settings)).message(
      Settings.self)
    #expect(shown?.consumers == 1 && shown?.eventsMustBeDeclared == true)
    node.machine = try node.reloaded()
    node.declare("vm.*")
    #expect(node.emit(["vm.a"]).isSuccess)
    #expect(node.emit(["vm.a", "b"]) == .refused(.undeclaredEvent("events[1].name", name: "b")))
    let second = node.createConsumer { $0.name = "d" }
    #expect(second.reason == .quotaExceeded)
  }

  @Test func modulesShareAType() throws {
    var node = SingleNode()
    let key = #""schema":{"type":"object"}"#
    node.emitter("a", [key, #""retention":{"age":"1h"}"#])
    let field = "manifest/capabilities/events/emitters/0/schema"
    #expect(
      node.emitter("b", [#""schema":true"#]) == .refused(.emitterConflict(field, module: "a")))
    node.emitter("b", [key])
    #expect(node.shownType("vm.created")?.emitters == ["a", "b"])
    #expect(node.shownType("vm.created")?.retention?.age == .hours(1))
    #expect(node.undeclare("vm.created") == .refused(.eventTypeInUse("vm.created", module: "a")))
    node.send(.deleteModule, DeleteModuleRequest(module: "a"))
    let shown = try #require(node.shownType("vm.created"))
    #expect(shown.owner == "b" && shown.schema == schema && shown.retention == nil)
    node.emitter("b", nil)
    #expect(node.shownType("vm.created") == nil)
    try node.checkEventLedger()
  }

  @Test func operatorsChangeStaysUntilTheManifestChangesThatField() {
    var node = SingleNode()
    node.emitter("a", [#""retention":{"count":1}"#])
    let change = EventType(name: "vm.created", retention: .init(count: 2))
    node.redeclare(change, "retention")
    node.emitter("a", [#""retention":{"count":1}"#, #""owner":"team""#])
    #expect(node.shownType("vm.created")?.retention?.count == 2)
    #expect(node.shownType("vm.created")?.owner == "team")
    node.emitter("a", [#""retention":{"count":3}"#])
    #expect(node.shownType("vm.created")?.retention?.count == 3)
    node.redeclare(change, "retention")
    node.emitter("a", nil)
    #expect(node.shownType("vm.created")?.retention?.count == 2)
  }

  @Test func modulesOfEarlierVersionsGetTheirTypes() throws {
    var node = SingleNode(version: 8)
    node.emitter("a", [#""description":"old""#])
    node.emit(["vm.created"], times: 3)
    #expect(node.records(.eventType).isEmpty)
    node.propose(.raiseVersion, RaiseVersionCommand(StateMachine.newestVersion).encoded())
    #expect(node.shownType("vm.created")?.description == "old")
    node.clean()
    #expect(node.shownType("vm.created")?.count == 3)
    try node.checkEventLedger()
  }

  @Test func listHasEachTypeOnceWithItsParties() throws {
    var node = SingleNode.consuming()
    node.listen(routes: #"{"name":"in","event":"vm.created"}"#)
    node.declare("job.created")
    var (all, token) = ([EventType](), "")
    repeat {
      let outcome = node.query(
        .listEventTypes, ListEventTypesRequest(pageSize: 7, pageToken: token))
      let page = try #require(outcome.message(ListEventTypesResponse.self))
      (all, token) = (all + page.eventTypes, page.nextPageToken)
    } while !token.isEmpty
    #expect(all.filter(\.system).map(\.name).sorted() == RuntimeEvents.names)
    #expect(all.filter { $0.schema.isEmpty }.map(\.name) == ["vm.created"])
    let parties = all.flatMap { [$0.emitters, $0.listeners, $0.consumers].joined() }
    #expect(parties == ["m/in", "on", "c"])
  }

  @Test func narrowedOperatorRulesOnlyItsOwnNames() {
    var node = SingleNode.withTwoTeams()
    node.grant("bob", .operator, Binding(names: ["vm.*", "job.*"]))
    node.emitter("a", nil)
    node.grant("mo", .operator, Binding(modules: ["a"]))
    node.declare("bill.sent")
    #expect(node.declare(EventType(name: "vm.**"), by: "bob").isSuccess)
    #expect(node.audited.map(\.subject) == ["vm.**"])
    for name in ["**", "*.sent", "bill.paid", "job.*"] {
      #expect(node.declare(EventType(name: name), by: "bob").reason == .permissionDenied)
    }
    #expect(node.undeclare("bill.sent", by: "bob").reason == .notFound)
    #expect(
      node.query(.getEventType, GetEventTypeRequest(eventType: "bill.sent"), by: "bob").reason
        == .notFound)

    let rule = #""retention":{"count":1}"#
    #expect(node.emitter("a", by: "mo").isSuccess)
    #expect(node.emitter("a", [rule], by: "mo").reason == .permissionDenied)
    node.emitter("a", [rule])
    #expect(node.emitter("a", [rule, #""owner":"mo""#], by: "mo").isSuccess)
    let list = node.query(
      .listEventTypes, ListEventTypesRequest(filter: "system = false"), by: "bob")
    let shown = list.message(ListEventTypesResponse.self)?.eventTypes ?? []
    #expect(shown.map(\.name) == ["vm.created", "vm.**"] && shown.flatMap(\.emitters).isEmpty)
  }
}
