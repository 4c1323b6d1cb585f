import NIOCore
import NIOEmbedded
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

  @Test func handshakeBehindAFullTurnWaitsForThePoll() throws {
    let hello = try HandshakeQueueTests.clientHello()
    let accepted = try TransportDetectorTests.Accepted()
    let loop = accepted.channel.embeddedEventLoop
    for number in 0..<HandshakeQueue.maxInATurn {
      accepted.server.handshakes.add(Client(number, isPreferred: false) { _ in })
    }
    try accepted.send(hello.readableBytesView)
    loop.advanceTime(by: .zero)
    #expect(try accepted.answer().isEmpty)
    loop.advanceTime(by: .milliseconds(10))
    #expect(try !accepted.answer().isEmpty)
    // Closing TLS may wait for a timer.
    accepted.channel.close(promise: nil)
    loop.advanceTime(by: .seconds(10))
    accepted.close()
  }

  /// The first message of a client. A server answers it whoever sends it.
  private static func clientHello() throws -> ByteBuffer {
    let pair = try TLSPair(client: .nobody, server: .n1, expects: .host)
    defer { pair.close() }
    return try #require(try pair.client.channel.readOutbound(as: ByteBuffer.self))
  }
}
