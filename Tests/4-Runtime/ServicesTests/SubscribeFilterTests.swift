import Definitions
import GRPC
import Messages
import Queries
import StateMachine
import Testing
import Units

@testable import Services

@Suite struct SubscribeFilterTests {
  typealias Method = Methods.EventService

  /// Publishes events whose payloads are their indexes, and returns their offsets.
  @discardableResult
  private func publish(_ names: [String], _ cluster: ServiceCluster, by who: String? = nil)
    async throws -> [UInt64]
  {
    let drafts = names.enumerated().map { EventDraft(name: $1, payload: Bytes("\($0)".utf8)) }
    let answer: PublishEventsResponse = try await cluster.ask(
      0, Method.publishEvents, PublishEventsRequest(events: drafts), by: who)
    return answer.items.map(\.offset)
  }

  private func open(_ request: SubscribeRequest, _ cluster: ServiceCluster, by who: String? = nil)
    async throws -> Stream
  {
    let stream = try await cluster.open(
      0, Method.subscribe, request.encoded(), closes: true, by: who)
    if request.historyOnly {
      #expect(try await stream.waitForEnd()?.code == .ok)
    } else {
      _ = try await stream.next("the first message") { $0 }
    }
    return stream
  }

  private func history(
    _ start: SubscribeRequest.Start, _ filter: EventFilter, _ cluster: ServiceCluster,
    by who: String? = nil
  ) async throws -> [String] {
    let request = SubscribeRequest(start: start, filter: filter, historyOnly: true)
    return try await lines(open(request, cluster, by: who))
  }

  /// - Parameter last: the name of an event to wait for.
  private func lines(_ stream: Stream, until last: String? = nil) async throws -> [String] {
    if let last { _ = try await stream.next(last) { $0.firstRange(of: last.utf8) } }
    return try await stream.received().messages.map {
      switch try SubscribeResponse(decoding: $0).item {
      case .event(let event): event.name
      case .gap(let gap): "\(gap.firstOffset)-\(gap.lastOffset): \(gap.reason)"
      case .mark(let mark): mark.live ? "live" : "progress"
      case nil: ""
      }
    }
  }

  @Test func predicateSeesWhatTheCallerSees() async throws {
    let cluster = try await ServiceCluster.start(1)
    try await cluster.enableAccess()
    try await cluster.grant("vic", .viewer)
    try await cluster.grant("vms", .viewer, names: ["vm.*"])
    let (probe, opposite) = ("payload.session:*", "payload.worker:* AND -payload.session:*")
    var cases: [(String, EventFilter, Stream, [String])] = []
    for (who, term, names) in [
      ("admin", probe, ["worker.connected", "pay"]), ("admin", opposite, ["pay"]),
      ("vic", probe, ["pay"]), ("vic", opposite, ["worker.connected", "pay"]),
      ("vms", opposite, []),
    ] {
      let filter = EventFilter(predicate: "(\(term)) OR payload > 0", includeSystem: true)
      let stream = try await open(SubscribeRequest(filter: filter), cluster, by: who)
      cases.append((who, filter, stream, names + ["vm.last"]))
    }
    _ = try await WorkStreamTests.open(cluster, 0, by: "admin")
    try await publish(["vm.zero", "pay", "vm.last"], cluster, by: "admin")
    for (who, filter, stream, names) in cases {
      #expect(try await lines(stream, until: "vm.last") == ["live"] + names)
      #expect(try await history(.offset(0), filter, cluster, by: who) == names)
    }
    try await cluster.stop()
  }

  @Test func progressMarksComeOnRequest() async throws {
    let cluster = try await ServiceCluster.start(1)
    var request = SubscribeRequest(filter: EventFilter(names: ["wanted", "No pattern!"]))
    let plain = try await open(request, cluster)
    request.progressMarks = true
    let marked = try await open(request, cluster)
    for _ in 0..<2 { try await publish(Array(repeating: "other", count: 750), cluster) }
    try await publish(["wanted"], cluster)
    #expect(try await lines(plain, until: "wanted") == ["live", "wanted"])
    #expect(try await lines(marked, until: "wanted") == ["live", "progress", "wanted"])
    (request.start, request.historyOnly) = (.offset(0), true)
    #expect(try await lines(open(request, cluster)) == ["progress", "wanted"])
    request.filter?.predicate = "payload >"
    let refused = try await cluster.call(0, Method.subscribe, request)
    #expect(refused.code == .invalidArgument && refused.text.contains("filter.predicate"))
    try await cluster.stop()
  }

  @Test func holesAndStartTimes() async throws {
    let cluster = try await ServiceCluster.start(1)
    let type = CreateEventTypeRequest(eventType: EventType(name: "b", retention: .init(count: 1)))
    try await cluster.eventually("types are served") {
      try await cluster.call(0, Method.createEventType, type).code == .ok
    }
    let offsets = try await publish(["a", "b", "a", "b", "a", "b"], cluster)
    let last = try await publish(["c"], cluster)[0]
    try await cluster.eventually("retention has run") {
      try await cluster.call(0, Method.getEvent, GetEventRequest(event: "#\(offsets[3])")).code
        == .outOfRange
    }
    let holes = [offsets[1], offsets[3]].map { "\($0)-\($0): trimmed by retention" }
    let all = try await history(.offset(offsets[0]), EventFilter(includeSystem: true), cluster)
    #expect(all.starts(with: ["a", holes[0], "a", holes[1], "a", "b"]))
    let summary = "\(offsets[1])-\(offsets[3]): 2 of them, trimmed by retention"
    let some = try await history(.startTime(.epoch), EventFilter(names: ["a"]), cluster)
    #expect(some == ["a", "a", summary, "a"])
    let event: Event = try await cluster.ask(0, Method.getEvent, GetEventRequest(event: "#\(last)"))
    let time = try #require(event.time)
    #expect(try await history(.startTime(time), EventFilter(), cluster) == ["c"])
    #expect(try await history(.startTime(time + .hours(1)), EventFilter(), cluster) == [])
    try await cluster.stop()
  }

  @Test func thousandsOfPredicatesAreDecidedInBoundedSteps() throws {
    var filters = EventFilters()
    for id in 0..<3_000 as Range<UInt64> {
      filters.insert(id, try EventMatcher(EventFilter(predicate: "payload > \(id)"), field: ""))
    }
    let items = [2_500, 0, 7].map { number -> StoredEvents.Item in
      var event = EventRecord()
      (event.name, event.payload) = ("a", Bytes("\(number)".utf8))
      return .event(event)
    }
    var round = FeedRound(items, filters)
    var ids: [UInt64] = []
    while !round.isDone {
      let receivers = round.step(maxWork: EventPage.maxWork).flatMap(\.receivers)
      #expect(receivers.count <= 1_000)
      ids += receivers.map(\.id)
    }
    let expected: [UInt64] = Array(0..<2_500) + Array(0..<7)
    #expect(ids == expected)
  }

  @Test func fewReadAtOnceAndCancelledOnesTakeNoTurn() {
    let turns = ReadTurns()
    var started: [Int] = []
    for number in 0..<20 {
      turns.add {
        if number % 2 == 0 { started.append(number) }
        return number % 2 == 0
      }
    }
    #expect(started == [0, 2, 4, 6])
    turns.finish()
    #expect(started == [0, 2, 4, 6, 8])
  }
}
