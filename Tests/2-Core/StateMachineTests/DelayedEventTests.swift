import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct DelayedEventTests {
  private func get(_ id: String, _ node: SingleNode, by principal: String = "ann") -> Event? {
    node.query(.getEvent, GetEventRequest(event: id), by: principal).message(Event.self)
  }

  @Test func idFindsItBeforeAndAfterItsTime() throws {
    var node = SingleNode.retaining()
    node.listen()
    let (next, due) = (node.machine.nextEvent, node.clock + .seconds(60))
    let item = try node.changeVM(delay: .seconds(60))
    try node.continueReloaded()
    #expect(node.machine.soonestWakeUp == due)
    node.tick(after: due - node.clock - .microseconds(1))
    #expect(item.offset == 0 && node.machine.nextEvent == next && node.machine.counts.created == 0)
    #expect(get(item.id, node)?.offset == 0 && get(item.id, node)?.notBeforeTime == due)

    node.tick(after: .microseconds(1))
    #expect(get(item.id, node)?.offset == next && get(item.id, node)?.time == due)
    #expect(get("#\(next)", node)?.id == item.id)
    let trace = node.query(.traceEvent, TraceEventRequest(id: item.id))
    #expect(trace.message(TraceEventResponse.self)?.nodes.last?.parent == item.id)
    try node.continueReloaded()

    node.tick(after: .hours(24 * 8))
    node.clean()
    #expect(get(item.id, node) == nil)
    for kind in [Keys.Kind.event, .eventIndex, .eventOffset, .delayedEvent] {
      #expect(node.records(kind).isEmpty, "\(kind)")
    }
  }

  @Test func manyComeInTheOrderOfTheirTimesOverSeveralEntries() throws {
    var node = SingleNode()
    let drafts = (0..<900).map { (number: Int64) in
      EventDraft(name: "a", key: "\(number)", notBeforeTime: node.clock + .seconds(3 - number % 3))
    }
    node.send(.publishEvents, PublishEventsRequest(events: drafts))
    node.tick(after: .seconds(5))
    #expect(node.machine.delayedEventCount == 400 && node.machine.needsTick(at: node.clock))
    try node.continueReloaded()
    node.tick(after: .milliseconds(1))
    let expected = [2, 1, 0].flatMap { stride(from: $0, to: 900, by: 3) }.map { "\($0)" }
    #expect(node.eventRecords(named: "a").map(\.key) == expected)
    #expect(node.machine.soonestWakeUp == nil && node.machine.delayedEvents.bytes == 0)
  }

  @Test func heldClusterPublishesNone() throws {
    var node = try RecoverTests.recovered(holds: true)
    try node.changeVM(delay: .seconds(1))
    node.tick(after: .seconds(5))
    #expect(node.machine.delayedEventCount == 1 && !node.machine.needsTick(at: node.clock))
    node.send(.release, ReleaseRequest(rerunRunning: true))
    #expect(node.machine.needsTick(at: node.clock))
    node.tick(after: .milliseconds(1))
    #expect(node.eventRecords(named: "vm.changed").count == 1)
  }

  @Test func pastTimeIsNowAndAFarOneIsRefused() throws {
    var node = SingleNode()
    #expect(try node.changeVM(delay: .seconds(-1)).offset == 1)
    let far = EventDraft(name: "a", notBeforeTime: node.clock + .hours(24 * 367))
    let outcome = node.send(.publishEvents, PublishEventsRequest(events: [far]))
    #expect(outcome.failure?.violations.first?.field == "events[0].not_before_time")
  }

  /// Each case leaves room for one more.
  @Test(arguments: [(DelayedEvents.maxCount - 1, 0), (255, (256 << 10) - 300)])
  func requestBeyondABoundIsRefusedWhole(count: Int, size: Int) {
    var node = SingleNode()
    var waiting = EventRecord()
    (waiting.payload, waiting.notBefore) = (Bytes(repeating: 49, count: size), .distantFuture)
    for number in 0..<UInt64(count) {
      waiting.id = RecordID(1 << 40 + number)
      node.machine.delayedEvents.insert(waiting)
    }
    let later = EventDraft(
      name: "a", payload: waiting.payload, notBeforeTime: node.clock + .hours(1))
    let drafts = [EventDraft(name: "a"), later]
    let outcome = node.send(.publishEvents, PublishEventsRequest(events: drafts + [later]))
    #expect(outcome.failure?.code == .resourceExhausted && node.output.changes.isEmpty)
    #expect(node.send(.publishEvents, PublishEventsRequest(events: drafts)).isSuccess)
  }

  @Test func waitingOnesAreListedAndCancelledUnderRoles() throws {
    var node = SingleNode.withTwoTeams()
    node.grant("bob", .operator, Binding(names: ["disk.*"]))
    let ids = try (1...5).map { try node.changeVM(#"{"n":\#($0)}"#, delay: .seconds($0)).id }
    func list(_ order: String, by principal: String = "ann") throws -> [String] {
      var request = ListEventsRequest(
        pageSize: 2, filter: "payload.n != 3", orderBy: order, delayed: true)
      var found: [String] = []
      repeat {
        let outcome = node.query(.listEvents, request, by: principal)
        let page = try #require(outcome.message(ListEventsResponse.self))
        found += page.events.map(\.id)
        request.pageToken = page.nextPageToken
      } while !request.pageToken.isEmpty
      return found
    }
    #expect(try list("") == [4, 3, 1, 0].map { ids[$0] })
    #expect(try list("", by: "bob").isEmpty && get(ids[0], node, by: "bob") == nil)
    let cancel = CancelEventRequest(event: ids[0])
    #expect(node.send(.cancelEvent, cancel, principal: "bob").reason == .notFound)
    #expect(node.send(.cancelEvent, cancel).isSuccess)
    #expect(try list("create_time") == [1, 3, 4].map { ids[$0] })
    try node.expectSameAfterRestart()
    node.tick(after: .seconds(9))
    #expect(node.eventRecords(named: "vm.changed").map(\.id.text) == Array(ids[1...]))
    #expect(node.send(.cancelEvent, CancelEventRequest(event: ids[1])).reason == .notFound)
  }
}
