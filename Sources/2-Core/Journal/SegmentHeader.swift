public import Units

/// The first 8 KiB of a segment. It holds two copies, at bytes 0 and 4096, of the log's state at
/// the start of the segment. Records begin at byte 8192.
///
///       0  magic "CARILSEG"              8
///       8  format version             u32
///      12  flags                      u32   bit 0: has a vote
///      16  segment size               u64
///      24  log id                     u64   the incarnation of the node that owns the log
///      32  salt                       u64
///      40  number                     u64   1, 2, 3 ...
///      48  first record's sequence    u64
///      56  end of previous segment    u64   byte offset at which its records end; 0 for the first
///      64  hard state: term, vote     u64 u64
///      80  base: term, index          u64 u64
///      96  last entry: term, index    u64 u64
///     112  chain of previous record   u32
///     116  CRC32C of bytes 0..<116    u32
///
/// Integers are little-endian. A segment gets its name only after its header is synced, so a named
/// segment without a header is damaged. Anything in the previous segment after its `end` is
/// ignored.
public struct SegmentHeader: Hashable, Sendable {
  public var name: SegmentName
  public var size: UInt64
  public var log: UInt64
  /// The sequence of the first record in this segment. All earlier records were synced when the
  /// header was written.
  public var sequence: UInt64
  public var previousEnd: UInt64
  public var hardState: HardState
  public var base: LogPosition
  public var last: LogPosition
  public var chain: UInt32

  public static let formatVersion: UInt32 = 1
  /// The size of the header, which is also the offset of the first record.
  public static let span = 8_192
  static let secondCopy = 4_096
  static let magic = Array("CARILSEG".utf8)
  static let encodedSize = 120
  /// An upper bound for sequences and indexes. No real log reaches it, and counting on from it
  /// cannot overflow.
  static let maxCounter = UInt64(Int64.max)

  public init(
    name: SegmentName, size: UInt64, log: UInt64, sequence: UInt64 = 1, previousEnd: UInt64 = 0,
    hardState: HardState = HardState(), base: LogPosition = .zero,
    last: LogPosition = .zero, chain: UInt32 = 0
  ) {
    self.name = name
    self.size = size
    self.log = log
    self.sequence = sequence
    self.previousEnd = previousEnd
    self.hardState = hardState
    self.base = base
    self.last = last
    self.chain = chain
  }

  /// Returns all 8,192 bytes of the header.
  public func encoded() -> Bytes {
    var copy = SegmentHeader.magic
    copy.append(littleEndian: SegmentHeader.formatVersion)
    copy.append(littleEndian: UInt32(hardState.vote == nil ? 0 : 1))
    copy.append(littleEndian: size)
    copy.append(littleEndian: log)
    copy.append(littleEndian: name.salt)
    copy.append(littleEndian: name.number)
    copy.append(littleEndian: sequence)
    copy.append(littleEndian: previousEnd)
    copy.append(littleEndian: hardState.term.rawValue)
    copy.append(littleEndian: hardState.vote?.rawValue ?? 0)
    copy.append(littleEndian: base.term.rawValue)
    copy.append(littleEndian: base.index.rawValue)
    copy.append(littleEndian: last.term.rawValue)
    copy.append(littleEndian: last.index.rawValue)
    copy.append(littleEndian: chain)
    copy.append(littleEndian: CRC32C(copy).value)
    copy.append(
      contentsOf: repeatElement(0, count: SegmentHeader.secondCopy - SegmentHeader.encodedSize))
    return copy + copy
  }

  /// Decodes the first 8,192 bytes of a file. Returns nil if both copies are damaged.
  public init?(decoding bytes: Bytes) {
    for start in [0, SegmentHeader.secondCopy] {
      if let header = SegmentHeader(copyIn: bytes, at: start) {
        self = header
        return
      }
    }
    return nil
  }

  private init?(copyIn bytes: Bytes, at start: Int) {
    guard bytes.count >= start + SegmentHeader.encodedSize,
      bytes[start..<start + 8].elementsEqual(SegmentHeader.magic),
      bytes.word32(at: start + 8) == SegmentHeader.formatVersion
    else { return nil }
    var checksum = CRC32C()
    checksum.update(bytes[start..<start + 116])
    guard bytes.word32(at: start + 116) == checksum.value else { return nil }
    func word(_ position: Int) -> UInt64 { bytes.word64(at: start + position) }
    func position(_ position: Int) -> LogPosition {
      LogPosition(term: Term(word(position)), index: LogIndex(word(position + 8)))
    }
    guard word(48) > 0, max(word(48), word(88), word(104)) <= SegmentHeader.maxCounter else {
      return nil
    }
    let hasVote = bytes.word32(at: start + 12) & 1 != 0
    self.init(
      name: SegmentName(number: word(40), salt: word(32)), size: word(16), log: word(24),
      sequence: word(48), previousEnd: word(56),
      hardState: HardState(term: Term(word(64)), vote: hasVote ? NodeID(word(72)) : nil),
      base: position(80), last: position(96), chain: bytes.word32(at: start + 112))
  }
}
