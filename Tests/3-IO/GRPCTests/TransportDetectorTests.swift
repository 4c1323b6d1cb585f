import HTTP2
import NIOCore
import NIOEmbedded
import Testing
import Units

@testable import GRPC

/// A server that takes TLS looks at the first bytes of its clients.
@Suite struct TransportDetectorTests {
  /// One connection of a server, in memory and in virtual time.
  final class Accepted {
    let channel: EmbeddedChannel
    let connection: ServerConnection
    let server: Server
    private(set) var refusals: [String] = []

    init(alsoPlaintext: Bool = false) throws {
      // Making the certificates takes time, which the connection's clock would count.
      let credentials = try TestIdentity.n1.credentials
      let loop = EmbeddedEventLoop()
      server = Server(turn: Turn(eventLoop: loop), router: Router())
      connection = ServerConnection(
        server: server, number: 1, peer: "10.0.0.1:5000", now: server.turn.now)
      channel = EmbeddedChannel(loop: loop)
      try channel.pipeline.syncOperations.addHandler(
        TransportDetector(
          connection, host: "10.0.0.1", credentials, alsoPlaintext: alsoPlaintext))
      try connection.attach(to: channel)
      channel.connect(to: try SocketAddress(ipAddress: "10.0.0.1", port: 5_000), promise: nil)
      server.onRefused = { [unowned self] _, why in refusals.append(why) }
    }

    func send(_ bytes: some Sequence<UInt8>) throws {
      try channel.writeInbound(ByteBuffer(bytes: bytes))
    }

    func answer() throws -> Bytes {
      var all: Bytes = []
      while let part = try channel.readOutbound(as: ByteBuffer.self) {
        all += Bytes(part.readableBytesView)
      }
      return all
    }

    func close() { _ = try? channel.finish(acceptAlreadyClosed: true) }
  }

  static let sentence = "this node only accepts TLS connections: use --tls-authority FILE"

  @Test func webClientReadsTheReason() throws {
    let accepted = try Accepted()
    defer { accepted.close() }
    try accepted.send("G".utf8)
    #expect(try accepted.answer().isEmpty)
    try accepted.send("ET / HTTP/1.1\r\n\r\n".utf8)
    let text = String(decoding: try accepted.answer(), as: UTF8.self)
    #expect(text.hasPrefix("HTTP/1.1 400 Bad Request\r\n"))
    let parts = text.split(separator: "\r\n\r\n")
    #expect(parts.count == 2 && parts[1].hasPrefix(TransportDetectorTests.sentence))
    #expect(text.contains("content-length: \(parts[1].utf8.count)\r\n"))
    #expect(accepted.refusals.count == 1 && !accepted.channel.isActive)
  }

  /// An empty SETTINGS frame and a GOAWAY.
  @Test func clientInPlaintextReadsTheReason() throws {
    let accepted = try Accepted()
    defer { accepted.close() }
    try accepted.send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".utf8)
    let answer = try accepted.answer()
    try #require((27..<256).contains(answer.count))
    #expect(answer.prefix(9) == [0, 0, 0, 4, 0, 0, 0, 0, 0])
    let goAway = answer.dropFirst(9)
    #expect(goAway.prefix(9) == [0, 0, UInt8(answer.count - 18), 7, 0, 0, 0, 0, 0])
    #expect(goAway.dropFirst(9).prefix(8) == [0, 0, 0, 0, 0, 0, 0, 0xC])
    let text = String(decoding: goAway.dropFirst(17), as: UTF8.self)
    #expect(text.hasPrefix(TransportDetectorTests.sentence))
  }

  @Test func nodeInPlaintextIsClosed() throws {
    let accepted = try Accepted()
    defer { accepted.close() }
    try accepted.send(ChecksummedFrames.magic)
    #expect(try accepted.answer().isEmpty)
    #expect(!accepted.channel.isActive)
    #expect(
      accepted.refusals == [
        "another node connected without TLS, but this node only accepts TLS: start the other node "
          + "with --tls-directory"
      ])
  }

  /// The server writes nothing before it knows its client, and then in the client's way.
  @Test func plaintextIsServedWhereItIsAllowed() throws {
    let accepted = try Accepted(alsoPlaintext: true)
    defer { accepted.close() }
    accepted.connection.beginDrain()
    accepted.channel.embeddedEventLoop.run()
    #expect(try accepted.answer().isEmpty)
    let preface = Bytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".utf8)
    try accepted.send(preface + [0, 0, 0, 4, 0, 0, 0, 0, 0])
    accepted.channel.embeddedEventLoop.run()
    // SETTINGS come first.
    #expect(try accepted.answer().dropFirst(3).first == 4)
    #expect(accepted.refusals.isEmpty && accepted.channel.isActive)
  }

  /// The time limit for the first request runs from the start, whatever the client has sent.
  @Test(arguments: [[], [0x16], [0x16, 3, 1], Array("PR".utf8)] as [Bytes])
  func silentClientIsClosedAfterTenSeconds(first: Bytes) throws {
    let accepted = try Accepted()
    defer { accepted.close() }
    if !first.isEmpty { try accepted.send(first) }
    accepted.channel.embeddedEventLoop.run()
    let start = accepted.server.turn.now
    accepted.connection.ticked(start + .seconds(9))
    #expect(accepted.channel.isActive)
    accepted.connection.ticked(start + .seconds(11))
    #expect(!accepted.channel.isActive)
  }

  @Test func clientThatWaitsMaySendOnlyAHandshake() throws {
    let accepted = try Accepted()
    defer { accepted.close() }
    try accepted.send([0x16])
    for _ in 0..<31 { try accepted.send(Bytes(repeating: 0, count: 1 << 10)) }
    #expect(accepted.channel.isActive)
    try accepted.send(Bytes(repeating: 0, count: 1 << 10))
    #expect(!accepted.channel.isActive)
    #expect(accepted.refusals.count == 1)
  }

  @Test func clientThatIsGoneIsNoLongerWaitedFor() throws {
    let accepted = try Accepted()
    defer { accepted.close() }
    try accepted.send([0x16, 3, 1])
    accepted.channel.close(promise: nil)
    accepted.channel.embeddedEventLoop.run()
    #expect(try accepted.answer().isEmpty)
    #expect(accepted.refusals.isEmpty)
  }
}
