import GRPC
import Messages
import NIOCore
import Units

/// Makes the calls of `bench events`. Each step checks its count, because a wrong result would
/// invalidate the measurement.
actor EventLoad {
  private typealias Consumers = Methods.ConsumerService

  private let eventLoop: any EventLoop
  private let address: Address
  private let options: ClientOptions
  private lazy var turn = Turn(eventLoop: eventLoop)
  private lazy var connection = ClientConnection(turn: turn, address: address, options: options)
  /// The name of both the events and the consumer.
  private let name = "bench\(UInt32.random(in: 0...UInt32.max))"
  private var firstOffset: UInt64 = 0
  /// The number of events that no consumer member has requested yet.
  private var unclaimed = 0

  nonisolated var unownedExecutor: UnownedSerialExecutor {
    // The actor keeps the loop alive, and with it the executor.
    unsafe eventLoop.executor.asUnownedSerialExecutor()
  }

  init(at address: Address, _ options: ClientOptions, on eventLoop: any EventLoop) {
    self.address = address
    self.options = options
    self.eventLoop = eventLoop
  }

  /// Publishes `count` events. Their payload field `size` cycles from 0 to 99, and they use 10,000
  /// keys.
  func publish(_ count: Int, bytes: Int) async throws {
    var random = SeededGenerator(seed: 1)
    for start in stride(from: 0, to: count, by: 500) {
      let drafts = (start..<min(start + 500, count)).map { number in
        var payload = Bytes("{\"size\":\(number % 100),\"text\":\"".utf8)
        while payload.count < bytes - 2 {
          payload.append(FillCommand.letters[Int(random.next() & 63)])
        }
        var draft = EventDraft(name: name, payload: payload + "\"}".utf8)
        draft.key = "k\(number % 10_000)"
        return draft
      }
      let answer: PublishEventsResponse = try await call(
        Methods.EventService.publishEvents, PublishEventsRequest(events: drafts))
      if start == 0 { firstOffset = answer.items.first?.offset ?? 0 }
    }
  }

  /// Reads the event history. Messages are counted without being decoded, so that the result
  /// measures the node and not this client.
  func readHistory(_ predicate: String, expecting expected: Int) async throws {
    let request = SubscribeRequest(
      start: .offset(firstOffset), filter: EventFilter(names: [name], predicate: predicate),
      historyOnly: true)
    let (reply, count): (Reply, Int) = await withCheckedContinuation { continuation in
      var count = 0
      let stream = connection.stream(
        Methods.EventService.subscribe.path,
        handlers: ClientStreamHandlers(
          onMessage: { _ in count += 1 }, onEnd: { continuation.resume(returning: ($0, count)) }))
      stream.send(request.encoded())
      stream.halfClose()
    }
    guard reply.status.isOK, count == expected else {
      throw BenchFailure(
        "read \(count) events from the history, but expected \(expected): \(reply.status)")
    }
  }

  /// Creates the consumer, and waits until the cluster has computed its lag.
  func createConsumer(lag: Int, maxInFlight: Int) async throws {
    var consumer = Consumer(name: name, filter: EventFilter(names: [name]))
    consumer.maxInFlight = UInt32(maxInFlight)
    consumer.start = .startOffset(firstOffset)
    consumer = try await call(Consumers.createConsumer, CreateConsumerRequest(consumer: consumer))
    for _ in 0..<60 + lag / 1_000 where consumer.lag < lag {
      try await Task.sleep(for: .milliseconds(500))
      consumer = try await call(Consumers.getConsumer, GetConsumerRequest(consumer: name))
    }
    guard consumer.lag == lag else {
      throw BenchFailure("the consumer's lag is \(consumer.lag), but expected \(lag)")
    }
  }

  func consume(_ count: Int, batch: Int, members: Int) async throws {
    unclaimed = count
    try await withThrowingTaskGroup(of: Void.self) { group in
      for _ in 0..<members { group.addTask { try await self.runMember(batch: batch) } }
      try await group.waitForAll()
    }
  }

  private func runMember(batch: Int) async throws {
    while unclaimed > 0 {
      let wanted = min(batch, unclaimed)
      unclaimed -= wanted
      let fetched: FetchResponse = try await call(
        Consumers.fetch, FetchRequest(consumer: name, count: UInt32(wanted), wait: .seconds(20)))
      let marks = fetched.deliveries.map {
        DeliveryMark(offset: $0.event?.offset ?? 0, token: $0.token)
      }
      guard !marks.isEmpty else { throw BenchFailure("no event was delivered for 20 seconds") }
      unclaimed += wanted - marks.count
      let _: AcknowledgeResponse = try await call(
        Consumers.acknowledge, AcknowledgeRequest(consumer: name, marks: marks))
    }
  }

  func finish(acknowledged: Int) async throws {
    let consumer: Consumer = try await call(
      Consumers.getConsumer, GetConsumerRequest(consumer: name))
    let _: Empty = try await call(Consumers.deleteConsumer, DeleteConsumerRequest(consumer: name))
    connection.close()
    guard consumer.acknowledged == acknowledged else {
      throw BenchFailure(
        """
        the cluster counts \(consumer.acknowledged) acknowledged events, but expected \
        \(acknowledged)
        """)
    }
  }

  private func call<Response: WireMessage>(_ method: Messages.Method, _ request: some WireMessage)
    async throws -> Response
  {
    let reply: Reply = await withCheckedContinuation { continuation in
      connection.unary(method.path, request.encoded(), deadline: turn.now + .seconds(60)) {
        continuation.resume(returning: $0)
      }
    }
    guard reply.status.isOK else { throw BenchFailure("\(method.name): \(reply.status)") }
    return try Response(decoding: reply.message)
  }
}
