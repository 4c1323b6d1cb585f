import NIOCore
import NIOEmbedded
import NIOPosix
import Synchronization
import TestKit
import Testing
import Units

@testable import GRPC

/// Clients that reconnect together must not hold up the other work of a loop.
@Suite(.serialized)
struct HandshakeQueueTests {
  final class Client: WaitingClient {
    let number: Int
    let isPreferred: Bool
    var isWaiting = true
    private let onBegin: (Int) -> Void

    init(_ number: Int, isPreferred: Bool, onBegin: @escaping (Int) -> Void) {
      self.number = number
      self.isPreferred = isPreferred
      self.onBegin = onBegin
    }

    func begin() {
      isWaiting = false
      onBegin(number)
    }
  }

  @Test func aTurnBeginsEightAndMembersGoFirst() throws {
    let loop = EmbeddedEventLoop()
    let turn = Turn(eventLoop: loop)
    let queue = HandshakeQueue(turn)
    var begun: [Int] = []
    var perTurn: [Int] = []
    turn.onEnd { _ in
      perTurn.append(begun.count - perTurn.reduce(0, +))
    }
    let clients = (0..<30).map { number in
      Client(number, isPreferred: number >= 20) { begun.append($0) }
    }
    for client in clients { queue.add(client) }
    // These are gone before their turn.
    clients[0].isWaiting = false
    clients[29].isWaiting = false
    #expect(begun.isEmpty)
    // Between the turns the loop has to read its sockets.
    for _ in 0..<10 { loop.advanceTime(by: .milliseconds(1)) }
    #expect(begun == Array(20..<29) + Array(1..<20))
    #expect(perTurn.filter { $0 > 0 } == [8, 8, 8, 4])
  }

  /// Other tests may take the processor at the same time, so one good round of several is enough.
  /// The queue lets the timer run after each eighth handshake. Without it the server answers all
  /// clients before it comes to the timer.
  @Test(.tags(.latency, .timingSensitive))
  func manyHandshakesDelayATimerByLittle() async throws {
    let (server, _) = try TLSTests.options(client: .nobody)
    let hello = try HandshakeQueueTests.clientHello()
    try await LoopbackFixture.run(server) { fixture in
      var delays: [TimeAmount] = []
      while delays.count < 5 {
        let (late, all) = try await HandshakeQueueTests.delay(of: 300, hello, fixture)
        if late < .milliseconds(50) || late * 4 < all { return }
        delays.append(late)
      }
      Issue.record("the timer was late by \(delays.map { $0.nanoseconds / 1_000_000 }) ms")
    }
  }

  /// The first message of a client. A server answers it whoever sends it.
  private static func clientHello() throws -> ByteBuffer {
    let pair = try TLSPair(client: .nobody, server: .n1, expects: .host)
    defer { pair.close() }
    return try #require(try pair.client.channel.readOutbound(as: ByteBuffer.self))
  }

  /// Sends `count` messages at once. Returns how late a timer of the server's loop was until all
  /// were answered, and how long that took.
  private static func delay(
    of count: Int, _ hello: ByteBuffer, _ fixture: LoopbackFixture
  ) async throws -> (late: TimeAmount, all: TimeAmount) {
    let address = try await fixture.on { $0.address }
    let answers = Answers()
    var clients: [any Channel] = []
    for _ in 0..<count {
      clients.append(
        try await ClientBootstrap(group: LoopbackFixture.group)
          .channelInitializer { $0.pipeline.addHandler(answers) }
          .connect(host: address.host, port: address.port).get())
    }
    let lateness = Lateness()
    let interval = TimeAmount.milliseconds(1)
    let timer = fixture.loop.scheduleRepeatedTask(initialDelay: .zero, delay: interval) { _ in
      lateness.fired(after: interval)
    }
    let start = NIODeadline.now()
    for client in clients { client.writeAndFlush(hello, promise: nil) }
    try await eventually("every client is answered") { answers.count == count }
    let all = NIODeadline.now() - start
    timer.cancel()
    for client in clients { try? await client.close() }
    return (lateness.maximum, all)
  }

  /// Counts the clients that have received something.
  private final class Answers: ChannelInboundHandler, Sendable {
    typealias InboundIn = ByteBuffer
    private let answered = Mutex<Set<ObjectIdentifier>>([])

    var count: Int { answered.withLock { $0.count } }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
      let client = ObjectIdentifier(context.channel)
      answered.withLock { _ = $0.insert(client) }
    }
  }

  /// The longest time that a timer was late.
  private final class Lateness: Sendable {
    private let state = Mutex((last: NIODeadline?.none, maximum: TimeAmount.zero))

    var maximum: TimeAmount { state.withLock { $0.maximum } }

    func fired(after interval: TimeAmount) {
      let now = NIODeadline.now()
      state.withLock { state in
        if let last = state.last { state.maximum = max(state.maximum, now - last - interval) }
        state.last = now
      }
    }
  }
}
