import HTTP2
import Testing
import Units

/// One name or value above 64 KiB, which libnghttp2 cannot read, fails only its own call.
@Suite struct LongHeaderTests {
  /// A string literal (RFC 7541, section 5.2). In Huffman code the byte 0xFC is the letter X.
  static func string(_ count: Int, huffman: Bool = false) -> Bytes {
    let field = Frame.literal([("", String(repeating: "k", count: count))]).dropFirst(2)
    var bytes = Bytes(field.dropLast(count))
    if huffman { bytes[0] |= 0x80 }
    return bytes + Bytes(repeating: huffman ? 0xFC : UInt8(ascii: "k"), count: count)
  }

  /// A request whose first frame has `first` bytes of the block.
  static func frames(
    _ stream: UInt32, _ fields: Bytes, first: Int = 16_000, isPadded: Bool = false
  ) -> [Frame] {
    let block = Frame.request() + fields
    var head = Frame.headers(stream, Bytes(block.prefix(first)), whole: false)
    if isPadded {
      head.flags |= Frame.padded | Frame.prioritized
      head.payload = [3, 0, 0, 0, 0, 15] + head.payload + [0, 0, 0]
    }
    return [head]
      + stride(from: first, to: block.count, by: 16_384).map { start in
        let end = min(start + 16_384, block.count)
        return .continuation(stream, Bytes(block[start..<end]), whole: end == block.count)
      }
  }

  @Test(arguments: [65_536, 65_537, 100_000, 280_000], [false, true])
  func longValueIsTooLargeForItsCallAlone(_ size: Int, _ huffman: Bool) throws {
    let peer = try Peer()
    try peer.send([.headers(1, end: false)])
    let field = [0] + Self.string(1) + Self.string(size, huffman: huffman)
    try peer.send(Self.frames(3, field) + [.data(1, 5, end: true)])
    #expect(peer.goAway == nil)
    #expect(peer.server.tooLarge == [3])
    #expect(peer.isAnswered(1) && peer.server.received == 5)
  }

  /// The long field empties the dynamic table, so index 62 is the field after it, and 63 is none.
  @Test func dynamicTableStaysThatOfThePeer() throws {
    let peer = try Peer()
    let short = [0x40] + Self.string(1) + Self.string(2)
    try peer.send(Self.frames(1, short + [0x40] + Self.string(1) + Self.string(70_000) + short))
    try peer.send([.headers(3, Frame.request() + [0x80 | 62])])
    #expect(peer.isAnswered(3) && peer.server.tooLarge == [1])
    try peer.send([.headers(5, Frame.request() + [0x80 | 63])])
    #expect(peer.goAway?.code == .compressionError)
  }

  @Test(arguments: UInt64(0)..<20) func anyFieldsFramesAndReads(_ seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    let peer = try Peer()
    var bytes: Bytes = []
    var long: [Int32] = []
    for stream in stride(from: UInt32(1), through: 7, by: 2) {
      let isLong = random.below(2) == 0
      func string() -> Bytes {
        let size = isLong ? 65_537 + random.below(9_000) : 200 + random.below(9_000)
        return Self.string(Int(size), huffman: random.below(2) == 0)
      }
      // Never indexed with a new name, indexed with that of `accept`, not indexed with a long name.
      let fields: Bytes =
        switch random.below(3) {
        case 0: [0x10] + Self.string(3) + string()
        case 1: [0x40 | 19] + string()
        default: [0] + Self.string(isLong ? 66_000 : 5) + string()
        }
      if isLong { long.append(Int32(stream)) }
      bytes += Self.frames(
        stream, [0x80 | 16] + fields, first: Int(random.below(200)), isPadded: random.below(2) == 0
      ).flatMap(\.bytes)
    }
    var rest = bytes[...]
    while !rest.isEmpty {
      let count = 1 + Int(random.below([8, 200, 20_000, 300_000][Int(seed % 4)]))
      // Reads of a few bytes matter only around the frames' headers, which come first.
      let size = bytes.count - rest.count < 20_000 ? count : count * 97
      try peer.send(Bytes(rest.prefix(size)))
      rest = rest.dropFirst(size)
    }
    #expect(peer.goAway == nil)
    #expect(peer.server.tooLarge == long)
    #expect([1, 3, 5, 7].allSatisfy(peer.isAnswered))
  }

  @Test(
    arguments: [
      [0, 1, 120, 0x7F, 0xFF, 0xFF, 0x7F], [0, 1, 120, 0x7F, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF],
      [0x40], [0xFF],
    ] as [Bytes])
  func malformedBlockEndsTheConnection(_ end: Bytes) throws {
    let peer = try Peer()
    try peer.send(Self.frames(1, [0] + Self.string(1) + Self.string(70_000) + end))
    #expect(peer.goAway?.code == .compressionError)
  }
}
