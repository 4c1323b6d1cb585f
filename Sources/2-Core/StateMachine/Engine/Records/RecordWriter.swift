import Messages
import Units

/// Writes the fields of a state record, or of a command that the leader creates, one after another.
///
/// Numbers are LEB128 varints, and signed numbers are zigzag-encoded. Bytes and text are prefixed
/// with their length. A record begins with a format byte, and new fields are only added at its end.
struct RecordWriter {
  private(set) var arena: ByteArena

  init(capacity: Int = 128) { arena = ByteArena(capacity: capacity) }

  var count: Int { arena.count }
  /// A copy of the bytes written so far.
  var bytes: Bytes { arena.bytes }

  mutating func removeAll() { arena.removeAll() }

  /// Writes the beginning of a key, in the same format as `Keys.key`.
  mutating func key(_ kind: Keys.Kind, _ number: UInt64) {
    arena.append(kind.rawValue)
    arena.append(bigEndian: number)
  }

  mutating func key(_ kind: Keys.Kind, _ group: UInt64, _ id: RecordID) {
    key(kind, group)
    keyPart(id.rawValue)
  }

  /// Appends another number to a key.
  @inline(__always) mutating func keyPart(_ number: UInt64) { arena.append(bigEndian: number) }

  @inline(__always) mutating func number(_ value: UInt64) { arena.append(varint: value) }
  @inline(__always) mutating func number(_ value: Int) { number(UInt64(bitPattern: Int64(value))) }
  @inline(__always) mutating func byte(_ value: UInt8) { arena.append(value) }
  @inline(__always) mutating func flag(_ value: Bool) { arena.append(value ? 1 : 0) }
  @inline(__always) mutating func id(_ value: RecordID) { number(value.rawValue) }

  /// Writes a zigzag-encoded number, so that small negative values stay short.
  @inline(__always)
  mutating func signed(_ value: Int64) {
    number(UInt64(bitPattern: value << 1 ^ value >> 63))
  }

  @inline(__always) mutating func time(_ value: Instant) { signed(value.microseconds) }
  @inline(__always) mutating func duration(_ value: TimeSpan) { signed(value.microseconds) }

  mutating func hash(_ value: Hash128) {
    arena.append(littleEndian: value.high)
    arena.append(littleEndian: value.low)
  }

  mutating func content(_ value: ContentHash) { arena.append(value.bytes) }

  @inline(__always)
  mutating func text(_ value: String) {
    number(UInt64(value.utf8.count))
    if !value.isEmpty { arena.append(utf8: value) }
  }

  mutating func numbers(_ values: [UInt64]) {
    number(values.count)
    for value in values { number(value) }
  }

  mutating func texts(_ values: [String]) {
    number(values.count)
    for value in values { text(value) }
  }

  mutating func labels(_ labels: [Label]) {
    number(labels.count)
    for label in labels {
      text(label.key)
      text(label.value)
    }
  }

  /// Appends bytes that are already encoded as a record.
  mutating func append(_ written: Bytes) { arena.append(written) }
  mutating func append(_ written: ArraySlice<UInt8>) { arena.append(written) }
  mutating func append(_ written: RecordWriter) { arena.append(written.arena) }

  @inline(__always)
  mutating func blob(_ value: Bytes) {
    number(UInt64(value.count))
    arena.append(value)
  }

  @inline(__always)
  mutating func blob(_ value: ArraySlice<UInt8>) {
    number(UInt64(value.count))
    arena.append(value)
  }
}
