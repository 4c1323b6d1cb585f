import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Reads of the event log: with filters, and where retention has left holes.
@Suite struct EventReadTests {
  private func list(_ filter: String, _ node: SingleNode, by principal: String = "ann") -> [Event]?
  {
    node.query(.listEvents, ListEventsRequest(filter: filter), by: principal)
      .message(ListEventsResponse.self)?.events
  }

  /// `a` and `b` in turns, of which retention has removed `b`. Returns them as they were.
  private func makeHoles(_ node: inout SingleNode) -> [EventRecord] {
    node.declare("b", keep: .init(age: .hours(1)))
    node.emit(["a", "b"], times: 3)
    let events = node.records(.event).suffix(6).compactMap(EventReads.event)
    node.tick(after: .hours(2))
    node.clean()
    return events
  }

  private func read(from: UInt64, _ node: SingleNode) -> [StoredEvents.Item] {
    var items: [StoredEvents.Item] = []
    for _ in 0..<3 {
      let query = StoredEvents.query(from: items.last?.offsets.upperBound ?? from, limit: 1_000)
      guard case .success(let bytes) = node.query(query) else { break }
      var page = StoredEvents(bytes)
      while let item = page.next() { items.append(item) }
      if !page.hasMore { return items }
    }
    Issue.record("the end was not reached")
    return items
  }

  @Test func holesAreReportedUpToTheEnd() {
    var node = SingleNode.retaining()
    let events = makeHoles(&node)
    let expected = events.enumerated().map { index, event -> StoredEvents.Item in
      event.name == "a"
        ? .event(event) : .missing(event.offset..<event.offset + 1, index == 1 ? .hole : .lastHole)
    }
    #expect(read(from: events[0].offset, node) == expected)
    #expect(read(from: .max, node) == [])
    func get(_ text: String) -> Reason? {
      node.query(.getEvent, GetEventRequest(event: text)).reason
    }
    #expect(get("#\(events[1].offset)") == .offsetTrimmed && get(events[2].id.text) == nil)
    #expect(get("#\(events[5].offset + 1)") == .notFound && get(events[1].id.text) != nil)
    #expect(node.query(.traceEvent, TraceEventRequest(id: events[1].id.text)).reason == .notFound)
    #expect(node.query(.traceEvent, TraceEventRequest(id: events[2].id.text)).isSuccess)
  }

  @Test func recoveryIsToldFromRetention() throws {
    var node = try RecoverTests.recovered(holds: false)
    _ = makeHoles(&node)
    let items = read(from: 1, node)
    let gap = try #require(node.machine.events.gaps.first)
    #expect(items.contains(.missing(Range(gap), .unused)))
    #expect(node.query(.getEvent, GetEventRequest(event: "#\(gap.lowerBound)")).reason == .notFound)
  }

  @Test func offsetsNarrowWhatAListReads() {
    var node = SingleNode()
    for _ in 0..<5 { node.emit(["a"], times: 900) }
    let cases: [(String, [UInt64])] = [
      ("offset > 3 AND offset <= 5", [5, 4]), ("offset = 9", [9]), ("offset < 0", []),
      ("offset < 4 AND offset != 2 AND NOT offset = 1", [3]), ("offset >= \(UInt64.max)", []),
    ]
    for (filter, offsets) in cases { #expect(list(filter, node)?.map(\.offset) == offsets) }
  }

  @Test func filterSeesWhatThePrincipalSees() {
    var node = SingleNode.withTwoTeams()
    node.grant("vic", .viewer)
    node.grant("vms", .viewer, Binding(names: ["vm.*"]))
    let probe = "payload.session = '\(node.session().text)'"
    #expect(["ann", "vic", "vms"].map { list(probe, node, by: $0)?.count } == [1, 0, 0])
    let opposite = "payload.worker = w AND NOT \(probe)"
    #expect(["ann", "vic", "vms"].map { list(opposite, node, by: $0)?.count } == [0, 1, 0])
  }

  @Test func directEncodingEqualsTheMessage() throws {
    var full = EventRecord()
    (full.offset, full.id, full.cause, full.root) = (1 << 40, RecordID(9), RecordID(8), RecordID(7))
    (full.name, full.source, full.key) = ("a.b", StateMachine.systemSource, "ü")
    (full.payload, full.contentType, full.principal) = (Bytes(0...255), "a/b", "ann")
    (full.time, full.notBefore) = (Instant(microseconds: 1 << 50), Instant(microseconds: -1))
    full.headers = [Label("a", ""), Label("b", "c")]
    var root = full
    root.root = root.id
    for event in [EventRecord(), full, root] {
      let decoded = try SubscribeResponse(decoding: event.subscribeResponse())
      #expect(decoded.item == .event(Rendering.event(event)))
    }
  }
}
