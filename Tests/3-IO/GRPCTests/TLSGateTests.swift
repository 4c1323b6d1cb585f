import Certificates
import HTTP2
import NIOCore
import NIOEmbedded
import Testing
import Units

@testable import GRPC

/// Between TLS and HTTP/2 nothing passes before each end knows the other.
@Suite struct TLSGateTests {
  static func pair(
    _ client: TestIdentity = .alice, _ server: TestIdentity = .n1,
    expects expected: ExpectedPeer = .host, _ body: (TLSPair) throws -> Void
  ) throws {
    let pair = try TLSPair(client: client, server: server, expects: expected)
    defer { pair.close() }
    try body(pair)
  }

  @Test(arguments: [1, 7, 1_000, 100_000])
  func handshakeWorksInPiecesOfAnySize(size: Int) throws {
    try TLSGateTests.pair { pair in
      // Both write before they know each other.
      pair.client.write([1, 2, 3])
      pair.server.write([4])
      try pair.exchange(size: size)
      #expect(pair.server.received == [1, 2, 3] && pair.client.received == [4])
      #expect(pair.server.certificate?.commonName == "alice")
      #expect(pair.client.certificate?.node == "n1")
      #expect(pair.client.errors.isEmpty && pair.server.errors.isEmpty)
    }
  }

  @Test func clientNeedsNoCertificate() throws {
    try TLSGateTests.pair(.nobody) { pair in
      pair.client.write([1])
      try pair.exchange()
      #expect(pair.server.isSecured && pair.server.certificate == nil)
      #expect(pair.server.received == [1])
    }
  }

  @Test(
    arguments: [
      (.host, nil), (.node(nil), nil), (.node("n1"), nil),
      (.node("n2"), "the certificate of node 'n1' instead of 'n2'"),
    ] as [(ExpectedPeer, String?)])
  func clientSendsNothingToAnotherNode(_ expected: ExpectedPeer, sentence: String?) throws {
    try TLSGateTests.pair(expects: expected) { pair in
      pair.client.write([1, 2, 3])
      try pair.exchange()
      #expect(pair.server.received == (sentence == nil ? [1, 2, 3] : []))
      #expect(pair.client.isSecured == (sentence == nil))
      let problem = pair.client.failure?.problem.sentence
      #expect(problem?.contains(sentence ?? "nothing") == (sentence == nil ? nil : true))
      #expect(pair.client.errors.count == (sentence == nil ? 0 : 1))
    }
  }

  /// A certificate that the authority has given to a client does not make a server.
  @Test func serverNeedsANodesCertificate() throws {
    try TLSGateTests.pair(.nobody, .alice) { pair in
      pair.client.write([1])
      try pair.exchange()
      #expect(pair.server.received.isEmpty && !pair.client.isSecured)
      let sentence = try #require(pair.client.failure?.problem.sentence)
      #expect(sentence.hasSuffix("a client certificate instead of a node certificate"))
    }
  }

  /// Bytes 3 and 4 of a record are its length, which decides how much has to arrive before the rest
  /// can be checked.
  @Test(arguments: [0, 1, 2, 5, 9, -1])
  func alteredRecordIsNotDelivered(place: Int) throws {
    try TLSGateTests.pair { pair in
      try pair.exchange()
      pair.client.write(Bytes(repeating: 7, count: 100))
      var record = try #require(try pair.client.channel.readOutbound(as: ByteBuffer.self))
      let index = record.readerIndex + (place < 0 ? record.readableBytes + place : place)
      let byte = try #require(record.getInteger(at: index, as: UInt8.self))
      record.setInteger(byte ^ 1, at: index)
      try pair.server.channel.writeInbound(record)
      #expect(pair.server.received.isEmpty)
      #expect(pair.server.errors.count == 1 && pair.server.errors.first is AlteredBytes)
      #expect(pair.server.failure == nil)
    }
  }

  /// As after `kill -9`: the connection ends without TLS's own end.
  @Test func vanishedPeerIsNoError() throws {
    try TLSGateTests.pair { pair in
      try pair.exchange()
      pair.client.channel.pipeline.fireUserInboundEventTriggered(ChannelEvent.inputClosed)
      #expect(pair.client.errors.isEmpty && pair.client.isInputClosed)
    }
  }

  /// NIOSSL keeps a buffer as large as the largest flush for each connection.
  @Test func largeWritesAreFlushedInParts() throws {
    try TLSGateTests.pair { pair in
      try pair.exchange()
      let large = Bytes((0..<300_000).map { UInt8(truncatingIfNeeded: $0) })
      pair.client.write(large)
      var largest = 0
      while let part = try pair.client.channel.readOutbound(as: ByteBuffer.self) {
        largest = max(largest, part.readableBytes)
        try pair.server.channel.writeInbound(part)
      }
      #expect(pair.server.received == large)
      #expect(largest > TLSGate.flushSize && largest <= 64 << 10)
    }
  }

  /// There is no half of a connection to close before the handshake is over.
  @Test func connectionClosedDuringTheHandshakeIsClosedAtOnce() throws {
    try TLSGateTests.pair { pair in
      pair.client.write([1])
      pair.client.channel.close(mode: .output, promise: nil)
      #expect(!pair.client.channel.isActive)
      try pair.exchange()
      #expect(pair.server.received.isEmpty && !pair.server.isSecured)
    }
  }
}
