import GRPC
import Messages
import Node
import Testing
import Units

/// Live subscribers get the same events as each of them would read from the history.
@Suite struct SubscriberTests {
  typealias Method = Methods.EventService

  static func filter(_ random: inout SeededGenerator) -> EventFilter? {
    func one(_ texts: [String]) -> String { texts[Int(random.below(UInt64(texts.count)))] }
    if random.below(8) == 0 { return nil }
    var filter = EventFilter()
    for _ in 0..<random.below(3) {
      filter.names.append(one(["a.x", "a.*", "**", "*.y", "job.**"]))
    }
    filter.source = one(["", "", "s1", "s2"])
    filter.key = one(["", "", "k1", "k2"])
    filter.predicate = one(["", "", "payload:xxxxxxxxxxx", "key != k1"])
    filter.includeSystem = random.below(3) == 0
    return filter
  }

  static func events(_ random: inout SeededGenerator, _ count: Int, _ bytes: Int) -> [EventDraft] {
    func one(_ texts: [String]) -> String { texts[Int(random.below(UInt64(texts.count)))] }
    return (0..<count).map { _ in
      var event = EventDraft(name: one(["a.x", "a.y", "b.y", "a.b.c"]))
      event.source = one(["", "s1", "s2"])
      event.key = one(["", "k1", "k2"])
      event.payload = Bytes("\"\(String(repeating: "x", count: bytes))\"".utf8)
      return event
    }
  }

  /// The offsets of the received events, and the number of marks.
  static func received(_ stream: Stream) async throws -> (offsets: [UInt64], marks: Int) {
    var offsets: [UInt64] = []
    var marks = 0
    for message in try await stream.received().messages {
      switch try SubscribeResponse(decoding: message).item {
      case .event(let event): offsets.append(event.offset)
      case .mark: marks += 1
      case .gap(let gap): Issue.record("a gap: \(gap)")
      case nil: Issue.record("an empty message")
      }
    }
    return (offsets, marks)
  }

  @Test(arguments: [nil, EventFilter(predicate: "payload:x")])
  func liveSubscribersGetWhatHistoryHolds(slowFilter: EventFilter?) async throws {
    var random = SeededGenerator(seed: 1)
    // Small buffers, so that a few events make a subscriber fall behind.
    var client = ClientOptions()
    client.streamWindow = .kibibytes(64)
    let cluster = try await ServiceCluster.start(1, client: client) {
      $0.server.highWatermark = .kibibytes(16)
    }
    func publish(_ count: Int, bytes: Int = 10) async throws {
      let request = PublishEventsRequest(
        events: SubscriberTests.events(&random, count, bytes))
      let _: PublishEventsResponse = try await cluster.ask(0, Method.publishEvents, request)
    }
    try await publish(50)
    var subscriptions: [(request: SubscribeRequest, stream: Stream)] = []
    func subscribe(_ filter: EventFilter?) async throws {
      var request = SubscribeRequest()
      request.filter = filter
      request.start = .offset(1 + random.below(60))
      let stream = try await cluster.open(0, Method.subscribe, request.encoded(), closes: true)
      subscriptions.append((request, stream))
    }
    // The first subscriber stops reading for a while, so that the feed continues without it.
    try await subscribe(slowFilter)
    for _ in 0..<15 { try await subscribe(SubscriberTests.filter(&random)) }
    try await cluster.eventually("all met the present") {
      for one in subscriptions where try await SubscriberTests.received(one.stream).marks != 1 {
        return false
      }
      return true
    }
    try await subscriptions[0].stream.setReading(false)
    for _ in 0..<10 {
      try await publish(20, bytes: 700)
      // Some clients subscribe while events are published.
      try await subscribe(SubscriberTests.filter(&random))
    }
    let job = CreateJobRequest(job: Job(name: "told", handler: "a"))
    let _: Job = try await cluster.ask(0, Methods.JobService.createJob, job)
    let slow = try await SubscriberTests.received(subscriptions[0].stream).offsets.count
    try await subscriptions[0].stream.setReading(true)

    for (index, one) in subscriptions.enumerated() {
      var history = one.request
      history.historyOnly = true
      let past = try await cluster.open(0, Method.subscribe, history.encoded(), closes: true)
      #expect(try await past.waitForEnd()?.code == .ok)
      let expected = try await SubscriberTests.received(past).offsets
      try await cluster.eventually("subscription \(index) got everything") {
        try await SubscriberTests.received(one.stream).offsets.count >= expected.count
      }
      let received = try await SubscriberTests.received(one.stream)
      #expect(received.offsets == expected && received.marks == 1, "\(one.request)")
      if index == 0 { #expect(slow < expected.count, "it was never behind") }
    }
    try await cluster.stop()
  }

  /// An event that is published while a client subscribes either precedes the client's mark, or is
  /// delivered without waiting for a later event.
  @Test func nothingIsMissedAtTheBeginning() async throws {
    let cluster = try await ServiceCluster.start(1)
    for round in 0..<100 {
      let draft = EventDraft(name: "a.x")
      async let published: PublishEventsResponse = cluster.ask(
        0, Method.publishEvents, PublishEventsRequest(events: [draft]))
      let stream = try await cluster.open(
        0, Method.subscribe, SubscribeRequest().encoded(), closes: true)
      let offset = try #require(try await published.items.first?.offset)
      try await cluster.eventually("round \(round): the event is in the past, or has arrived") {
        var (mark, last) = (UInt64(0), UInt64(0))
        for message in try await stream.received().messages {
          switch try SubscribeResponse(decoding: message).item {
          case .event(let event): last = max(last, event.offset)
          case .mark(let one): mark = one.offset
          case .gap, nil: break
          }
        }
        return max(mark, last) >= offset
      }
      try await stream.cancel()
    }
    try await cluster.stop()
  }
}
