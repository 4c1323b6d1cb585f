import NIOCore
import NIOPosix
import Testing
import Units

@testable import GRPC

struct PollGuardTests {
  @Test("a turn ends at once after a poll, and is delayed if the last poll is too long ago")
  func delaysATurnIfTheLastPollIsTooOld() {
    var pollGuard = PollGuard()
    var now = Monotonic(nanoseconds: 1_000_000_000)
    func delay(_ polls: UInt64?, after duration: TimeSpan = .zero) -> Int64? {
      now = now + duration
      return pollGuard.delay(polls: polls, began: now) { now }?.microseconds
    }
    #expect(delay(1) == nil)
    #expect(delay(1, after: PollGuard.interval) == nil)
    #expect(
      (0..<7).map { _ in delay(1, after: .milliseconds(1)) } == [
        100, 200, 400, 800, 1_600, 3_200, 3_200,
      ])
    #expect(delay(2) == nil)
    // Long work requires a poll between its steps.
    pollGuard.requiresPoll = true
    #expect(delay(2) == 100)
    #expect(delay(3) == nil)
    #expect(delay(3) == nil)
    // If nobody counts the polls, a single delay must be enough.
    #expect(delay(nil, after: .seconds(1)) == nil)
    pollGuard.requiresPoll = true
    #expect(delay(nil) == 200)
    #expect(delay(nil) == nil)
  }

  /// Each turn takes longer than the loop may go without a poll, and requests the next one.
  @Test("sockets are read between long turns")
  func readsSocketsBetweenLongTurns() async throws {
    let polls = PollCounter()
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1, metricsDelegate: polls)
    let loop = group.next()
    let (read, ended) = (loop.makePromise(of: Void.self), loop.makePromise(of: Int.self))
    let server = try await ServerBootstrap(group: group)
      .childChannelInitializer { channel in
        channel.eventLoop.makeCompletedFuture {
          try channel.pipeline.syncOperations.addHandler(FirstRead(read))
        }
      }
      .bind(host: "127.0.0.1", port: 0).get()
    let client = try await ClientBootstrap(group: group).connect(
      to: try #require(server.localAddress)
    ).get()
    try await loop.submit {
      let chain = Chain(Turn(eventLoop: loop, polls: polls), ended)
      read.futureResult.assumeIsolated().whenComplete { _ in chain.mustEnd = true }
      // The client writes here, but the server reads only when the loop polls.
      client.writeAndFlush(ByteBuffer(string: "x"), promise: nil)
      chain.next()
    }.get()
    let turns = try await ended.futureResult.get()
    #expect(turns < Chain.maximum, "nothing was read in \(turns) turns")
    try await client.close()
    try await server.close()
    try await group.shutdownGracefully()
  }

  private final class FirstRead: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    private let read: EventLoopPromise<Void>

    init(_ read: EventLoopPromise<Void>) { self.read = read }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) { read.succeed() }
  }

  private final class Chain {
    static let maximum = 100
    private let turn: Turn
    private let ended: EventLoopPromise<Int>
    private var turns = 0
    var mustEnd = false

    init(_ turn: Turn, _ ended: EventLoopPromise<Int>) {
      self.turn = turn
      self.ended = ended
    }

    func next() {
      turn.atEnd { [self] in
        turns += 1
        if mustEnd || turns == Chain.maximum { return ended.succeed(turns) }
        let start = NIODeadline.now()
        while NIODeadline.now() - start < .milliseconds(6) {}
        next()
      }
    }
  }
}
