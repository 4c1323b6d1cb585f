public import Units

/// The 64-byte header of every record in a segment. Integers are little-endian. The payload follows
/// the header, padded with zeros to a multiple of 8.
///
///      0  generation       u32   low half of the segment's salt, never 0
///      4  type             u8    `Kind`
///      5  flags            u8    bit 0: last record of its batch; bit 1: has a vote
///      6  entry kind       u8
///      7  zero             u8
///      8  group            u32
///     12  length           u32   payload bytes
///     16  sequence         u64   1, 2, 3 ... across the whole log, without gaps
///     24  syncedUpTo       u64   highest sequence whose sync had returned when this was written
///     32  term             u64
///     40  index            u64   for a hard state: the vote
///     48  payload CRC32C   u32
///     52  chain            u32   CRC32C of bytes 4..<52, continued from the previous record
///     56  position         u32   offset of this header in its segment, in units of 8 bytes
///     60  header CRC32C    u32   of salt, segment number and bytes 0..<60
///
/// A batch is committed by flag bit 0 of its last record, and is ignored without that record. The
/// salt is chosen at random for each use of a segment file, so the check fails for records from an
/// earlier use of the file and for payload bytes that look like a record. `syncedUpTo` counts
/// records, not entries, so that it also covers hard states and truncations.
public struct RecordHeader: Hashable, Sendable {
  public enum Kind: UInt8, Sendable, Hashable {
    /// The hard state: the term in `term`, and the vote in `index` if flag bit 1 is set. Only
    /// `entry` and `repair` records have a payload.
    case hardState = 1
    /// An entry with its payload.
    case entry = 2
    /// Removes every entry from `index` on.
    case truncate = 3
    /// The refetched payload of the entry `index`/`term`.
    case repair = 4
    /// Compacts the log up to and including `index`/`term`.
    case compact = 5
    /// Removes every entry. The log continues after `index`/`term`.
    case reset = 6
  }

  public var kind: Kind
  public var closesBatch = false
  public var hasVote = false
  public var entryKind: UInt8 = 0
  public var group = GroupID.main
  public var length: UInt32 = 0
  public var sequence: UInt64 = 0
  public var syncedUpTo: UInt64 = 0
  public var term: Term
  public var index: LogIndex
  public var payloadChecksum: UInt32 = 0
  public var chain: UInt32 = 0

  public static let size = 64

  public init(kind: Kind, term: Term, index: LogIndex) {
    self.kind = kind
    self.term = term
    self.index = index
  }

  public var position: LogPosition { LogPosition(term: term, index: index) }

  /// The size of the record on disk: header, payload and padding.
  public var span: Int { RecordHeader.size + (Int(length) + 7) & ~7 }

  /// Returns the chain value after this record, given the previous value.
  func chained(after previous: UInt32) -> UInt32 {
    var bytes = Bytes(repeating: 0, count: RecordHeader.size)
    store(in: &bytes, at: 0)
    var checksum = CRC32C(continuing: previous)
    checksum.update(bytes[4..<52])
    return checksum.value
  }

  /// Stores bytes 4..<52 of the header at `start`.
  @inline(__always)
  private func store(in bytes: inout Bytes, at start: Int) {
    var span = bytes.mutableSpan
    span[start + 4] = kind.rawValue
    span[start + 5] = (closesBatch ? 1 : 0) | (hasVote ? 2 : 0)
    span[start + 6] = entryKind
    span.store(group.rawValue, at: start + 8)
    span.store(length, at: start + 12)
    span.store(sequence, at: start + 16)
    span.store(syncedUpTo, at: start + 24)
    span.store(term.rawValue, at: start + 32)
    span.store(index.rawValue, at: start + 40)
    span.store(payloadChecksum, at: start + 48)
  }

  /// Appends the 64-byte encoding for position `offset` of `segment`, with the current `chain`.
  func append(to bytes: inout Bytes, segment: SegmentName, offset: Int) {
    let start = bytes.count
    bytes.append(contentsOf: repeatElement(0, count: RecordHeader.size))
    store(in: &bytes, at: start)
    finish(&bytes, at: start, segment: segment, offset: offset)
  }

  /// Like `append(to:segment:offset:)`, but first computes `chain` from the previous value.
  mutating func append(
    to bytes: inout Bytes, segment: SegmentName, offset: Int, after previous: UInt32
  ) {
    let start = bytes.count
    bytes.append(contentsOf: repeatElement(0, count: RecordHeader.size))
    store(in: &bytes, at: start)
    var checksum = CRC32C(continuing: previous)
    checksum.update(bytes[start + 4..<start + 52])
    chain = checksum.value
    finish(&bytes, at: start, segment: segment, offset: offset)
  }

  private func finish(_ bytes: inout Bytes, at start: Int, segment: SegmentName, offset: Int) {
    bytes.store(segment.generation, at: start)
    bytes.store(chain, at: start + 52)
    bytes.store(UInt32(offset / 8), at: start + 56)
    var checksum = segment.seed
    checksum.update(bytes[start..<start + 60])
    bytes.store(checksum.value, at: start + 60)
  }

  /// Decodes the header at `start` in `bytes`. Returns nil unless it was written for position
  /// `offset` of `segment`.
  init?(in bytes: borrowing Bytes, at start: Int, segment: SegmentName, offset: Int) {
    guard start >= 0, start + RecordHeader.size <= bytes.count,
      bytes.word32(at: start) == segment.generation,
      bytes.word32(at: start + 56) == UInt32(truncatingIfNeeded: offset / 8),
      let kind = Kind(rawValue: bytes[start + 4])
    else { return nil }
    var checksum = segment.seed
    checksum.update(bytes[start..<start + 60])
    guard bytes.word32(at: start + 60) == checksum.value else { return nil }
    self.init(
      kind: kind, term: Term(bytes.word64(at: start + 32)),
      index: LogIndex(bytes.word64(at: start + 40)))
    closesBatch = bytes[start + 5] & 1 != 0
    hasVote = bytes[start + 5] & 2 != 0
    entryKind = bytes[start + 6]
    group = GroupID(bytes.word32(at: start + 8))
    length = bytes.word32(at: start + 12)
    sequence = bytes.word64(at: start + 16)
    syncedUpTo = bytes.word64(at: start + 24)
    payloadChecksum = bytes.word32(at: start + 48)
    chain = bytes.word32(at: start + 52)
  }
}

/// Identifies one use of a segment file.
public struct SegmentName: Hashable, Sendable {
  public let number: UInt64
  /// A random number that is chosen for each use of the file. Its low half is never 0.
  public let salt: UInt64
  /// The checksum of the salt and the number, which seeds every header checksum in the segment.
  let seed: CRC32C

  public init(number: UInt64, salt: UInt64) {
    self.number = number
    self.salt = salt & 0xFFFF_FFFF == 0 ? salt | 1 : salt
    var bytes: Bytes = []
    bytes.append(littleEndian: self.salt)
    bytes.append(littleEndian: number)
    seed = CRC32C(bytes)
  }

  var generation: UInt32 { UInt32(truncatingIfNeeded: salt) }
}

extension MutableSpan where Element == UInt8 {
  /// Stores `value` at `index` in little-endian order.
  @inline(__always)
  mutating func store<Value: FixedWidthInteger>(_ value: Value, at index: Int) {
    for byte in 0..<Value.bitWidth / 8 {
      self[index + byte] = UInt8(truncatingIfNeeded: value >> Value(byte * 8))
    }
  }
}

extension Array where Element == UInt8 {
  @inline(__always)
  mutating func store(_ value: UInt32, at index: Int) {
    var span = mutableSpan
    span.store(value, at: index)
  }

  /// Returns the little-endian word at `index`, which must be within bounds.
  @inline(__always)
  func word32(at index: Int) -> UInt32 {
    UInt32(self[index]) | UInt32(self[index + 1]) << 8 | UInt32(self[index + 2]) << 16
      | UInt32(self[index + 3]) << 24
  }

  @inline(__always)
  func word64(at index: Int) -> UInt64 {
    UInt64(word32(at: index)) | UInt64(word32(at: index + 4)) << 32
  }
}
