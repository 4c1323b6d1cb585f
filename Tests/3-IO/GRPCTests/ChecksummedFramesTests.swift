import HTTP2
import NIOCore
import NIOEmbedded
import NIOPosix
import Synchronization
import Testing
import Units

@testable import GRPC

/// Connections between nodes have checksums, so that altered bytes are never accepted.
@Suite struct ChecksummedFramesTests {
  /// The bytes that a client sends for these writes.
  static func framed(_ writes: [Bytes]) throws -> Bytes {
    let channel = EmbeddedChannel(handler: ChecksummedFrames(isServer: false))
    for bytes in writes { try channel.writeOutbound(ByteBuffer(bytes: bytes)) }
    var all: Bytes = []
    while let part = try channel.readOutbound(as: ByteBuffer.self) {
      all += Bytes(part.readableBytesView)
    }
    _ = try channel.finish()
    return all
  }

  /// What a server accepts of `bytes` if they arrive in pieces of `size`, and whether it accepted
  /// all.
  static func accepted(_ bytes: Bytes, size: Int) throws -> (Bytes, isWhole: Bool) {
    let channel = EmbeddedChannel(handler: ChecksummedFrames(isServer: true))
    var all: Bytes = []
    var isWhole = true
    var rest = bytes[...]
    while !rest.isEmpty, isWhole {
      do {
        try channel.writeInbound(ByteBuffer(bytes: rest.prefix(size)))
      } catch {
        #expect(error is AlteredBytes)
        isWhole = false
      }
      rest = rest.dropFirst(size)
      while let part = try channel.readInbound(as: ByteBuffer.self) {
        all += Bytes(part.readableBytesView)
      }
    }
    _ = try? channel.finish()
    return (all, isWhole)
  }

  static let writes: [Bytes] = [
    Bytes("PRI * HTTP/2.0".utf8), [7], Bytes(0...255), Bytes(repeating: 9, count: 3_000),
  ]

  @Test(arguments: [1, 3, 8, 17, 1_000, 100_000])
  func decodesFramesInPiecesOfAnySize(size: Int) throws {
    let bytes = try ChecksummedFramesTests.framed(ChecksummedFramesTests.writes)
    let (accepted, isWhole) = try ChecksummedFramesTests.accepted(bytes, size: size)
    #expect(isWhole && accepted == Bytes(ChecksummedFramesTests.writes.joined()))
  }

  /// Flips every bit of the first 400 bytes, and every 97th of the others.
  @Test func detectsEveryFlippedBit() throws {
    let bytes = try ChecksummedFramesTests.framed(ChecksummedFramesTests.writes)
    let all = Bytes(ChecksummedFramesTests.writes.joined())
    for bit in 0..<bytes.count * 8 where bit < 3_200 || bit % 97 == 0 {
      var altered = bytes
      altered[bit / 8] ^= 1 << UInt8(bit % 8)
      let (accepted, isWhole) = try ChecksummedFramesTests.accepted(altered, size: 100_000)
      // Without a valid `magic` the server takes the peer for one that uses no checksums.
      if bit < ChecksummedFrames.magic.count * 8 {
        #expect(accepted == altered)
        continue
      }
      #expect(!isWhole && accepted.count < all.count && all.starts(with: accepted), "bit \(bit)")
    }
  }

  @Test func detectsMissingAndRepeatedFrames() throws {
    let first = try ChecksummedFramesTests.framed([[1, 2, 3]])
    let both = try ChecksummedFramesTests.framed([[1, 2, 3], [4, 5, 6]])
    let second = both[first.count...]
    let magic = ChecksummedFrames.magic
    for bytes in [magic + second, first + second + second, first + first.dropFirst(8)] {
      let (_, isWhole) = try ChecksummedFramesTests.accepted(Bytes(bytes), size: 1_000)
      #expect(!isWhole)
    }
  }

  @Test func passesBytesOfPeersWithoutChecksums() throws {
    for text in ["PRI * HTTP/2.0\r\n", "GET / HTTP/1.1\r\n", "CARROT", "C"] {
      let (accepted, isWhole) = try ChecksummedFramesTests.accepted(Bytes(text.utf8), size: 2)
      // A single byte may be the start of `magic`, so the server waits for more.
      #expect(isWhole && accepted == (text == "C" ? [] : Bytes(text.utf8)))
    }
  }

  @Test func refusesInvalidLengths() throws {
    for length: UInt32 in [0, UInt32(ChecksummedFrames.maxBytes) + 1, .max] {
      var bytes = ChecksummedFrames.magic
      bytes.append(littleEndian: length)
      bytes.append(littleEndian: UInt32(0))
      bytes.append(littleEndian: ChecksummedFrames.headerChecksum(length, 0))
      #expect(try ChecksummedFramesTests.accepted(bytes, size: 100).isWhole == false)
    }
  }

  @Test func splitsLargeWritesIntoFrames() throws {
    let large = Bytes(repeating: 3, count: 2 * ChecksummedFrames.frameBytes + 5)
    let bytes = try ChecksummedFramesTests.framed([large])
    #expect(bytes.count == large.count + 8 + 3 * ChecksummedFrames.headerSize)
    #expect(try ChecksummedFramesTests.accepted(bytes, size: 1 << 16) == (large, isWhole: true))
  }

  @Test func serverWritesNothingBeforeItKnowsItsPeer() throws {
    for hasChecksums in [true, false] {
      let channel = EmbeddedChannel(handler: ChecksummedFrames(isServer: true))
      channel.writeAndFlush(ByteBuffer(bytes: [1, 2, 3]), promise: nil)
      #expect(try channel.readOutbound(as: ByteBuffer.self) == nil)
      let first = hasChecksums ? ChecksummedFrames.magic : Bytes("PRI * HT".utf8)
      try channel.writeInbound(ByteBuffer(bytes: first))
      var written: Bytes = []
      while let part = try channel.readOutbound(as: ByteBuffer.self) {
        written += Bytes(part.readableBytesView)
      }
      #expect(written.count == (hasChecksums ? ChecksummedFrames.headerSize : 0) + 3)
      #expect(written.suffix(3) == [1, 2, 3])
      _ = try channel.finish()
    }
  }

  /// A handler learns whether its connection was lost or ended because bytes were altered. In the
  /// second case the peer is still alive.
  @Test(arguments: [true, false]) func handlerLearnsIfBytesWereAltered(isAltered: Bool)
    async throws
  {
    try await LoopbackFixture.run { fixture in
      let opened = Mutex<(any Channel)?>(nil)
      async let answer = RawClient.call(
        fixture,
        [
          (":method", "POST"), (":scheme", "http"), (":path", "/t.T/Hang"), (":authority", "x"),
          ("te", "trailers"), ("content-type", "application/grpc"),
        ], [0, 0, 0, 0, 0],
        prepare: { channel in
          try channel.pipeline.syncOperations.addHandler(ChecksummedFrames(isServer: false))
          opened.withLock { $0 = channel }
        })
      #expect(try await fixture.eventually { $0.hanging.count == 1 })
      let channel = try #require(opened.withLock { $0 })
      try await channel.eventLoop.submit {
        let context = try channel.pipeline.syncOperations.context(
          handlerType: ChecksummedFrames.self)
        // Written below the checksums: the header of this frame has one wrong bit.
        var frame = ByteBuffer(bytes: [1, 0, 0, 0])
        frame.writeRepeatingByte(0, count: 9)
        if isAltered {
          context.writeAndFlush(NIOAny(frame), promise: nil)
        } else {
          channel.close(promise: nil)
        }
      }.get()
      let why: Cancellation = isAltered ? .altered : .connection
      #expect(try await fixture.eventually { $0.cancellations == [why] })
      _ = try await answer
    }
  }

  @Test func callWorksOverAConnectionWithChecksums() async throws {
    var options = ClientOptions()
    options.usesChecksums = true
    try await LoopbackFixture.run(client: options) { fixture in
      let body = Bytes(repeating: 5, count: 900_000)
      let reply = try await fixture.unary("/t.T/Echo", body)
      #expect(reply.status.isOK && reply.message == body)
    }
  }

  /// 16.3 KiB with the fields of the protocol. A node forwards a client's metadata and its own.
  @Test(arguments: [true, false])
  func connectionWithChecksumsTakesMoreMetadata(usesChecksums: Bool) async throws {
    var options = ClientOptions()
    options.usesChecksums = usesChecksums
    var metadata = Metadata()
    for key in ["a", "b"] { metadata.add(key, String(repeating: "v", count: 8_100)) }
    try await LoopbackFixture.run(client: options) { fixture in
      let reply = try await fixture.unary("/t.T/Bins", metadata: metadata)
      #expect(reply.status.code == (usesChecksums ? .ok : .resourceExhausted), "\(reply.status)")
    }
  }
}
