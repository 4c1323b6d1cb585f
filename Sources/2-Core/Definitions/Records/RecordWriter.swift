public import Messages
public import Units

/// Writes the fields of a state record, or of a command that the leader creates, one after another.
///
/// Numbers are LEB128 varints, and signed numbers are zigzag-encoded. Bytes and text are prefixed
/// with their length. A record begins with a format byte, and new fields are only added at its end.
@usableFromInline
package struct RecordWriter: Sendable {
  @usableFromInline package var arena: ByteArena

  @inlinable package init(capacity: Int = 128) { arena = ByteArena(capacity: capacity) }

  @inlinable package var count: Int { arena.count }
  /// A copy of the bytes written so far.
  @inlinable package var bytes: Bytes { arena.bytes }

  @inlinable package mutating func removeAll() { arena.removeAll() }

  /// Appends another number to a key.
  @inlinable @inline(__always) package mutating func keyPart(_ number: UInt64) {
    arena.append(bigEndian: number)
  }

  @inlinable @inline(__always) package mutating func number(_ value: UInt64) {
    arena.append(varint: value)
  }
  @inlinable @inline(__always) package mutating func number(_ value: Int) {
    number(UInt64(bitPattern: Int64(value)))
  }
  @inlinable @inline(__always) package mutating func byte(_ value: UInt8) { arena.append(value) }
  @inlinable @inline(__always) package mutating func flag(_ value: Bool) {
    arena.append(value ? 1 : 0)
  }
  @inlinable @inline(__always) package mutating func id(_ value: RecordID) {
    number(value.rawValue)
  }

  /// Writes a zigzag-encoded number, so that small negative values stay short.
  @inlinable @inline(__always)
  package mutating func signed(_ value: Int64) {
    number(UInt64(bitPattern: value << 1 ^ value >> 63))
  }

  @inlinable @inline(__always) package mutating func time(_ value: Instant) {
    signed(value.microseconds)
  }
  @inlinable @inline(__always) package mutating func duration(_ value: TimeSpan) {
    signed(value.microseconds)
  }

  @inlinable package mutating func hash(_ value: Hash128) {
    arena.append(littleEndian: value.high)
    arena.append(littleEndian: value.low)
  }

  @inlinable package mutating func content(_ value: ContentHash) { arena.append(value.bytes) }

  @inlinable @inline(__always)
  package mutating func text(_ value: String) {
    number(UInt64(value.utf8.count))
    if !value.isEmpty { arena.append(utf8: value) }
  }

  @inlinable package mutating func numbers(_ values: [UInt64]) {
    number(values.count)
    for value in values { number(value) }
  }

  package mutating func optional<Value>(
    _ value: Value?, _ write: (Value, inout RecordWriter) -> Void
  ) {
    flag(value != nil)
    if let value { write(value, &self) }
  }

  @inlinable package mutating func texts(_ values: [String]) {
    number(values.count)
    for value in values { text(value) }
  }

  @inlinable package mutating func labels(_ labels: [Label]) {
    number(labels.count)
    for label in labels {
      text(label.key)
      text(label.value)
    }
  }

  /// Appends bytes that are already encoded as a record.
  @inlinable package mutating func append(_ written: Bytes) { arena.append(written) }
  @inlinable package mutating func append(_ written: ArraySlice<UInt8>) { arena.append(written) }
  @inlinable package mutating func append(_ written: RecordWriter) { arena.append(written.arena) }

  @inlinable @inline(__always)
  package mutating func blob(_ value: Bytes) {
    number(UInt64(value.count))
    arena.append(value)
  }

  @inlinable @inline(__always)
  package mutating func blob(_ value: ArraySlice<UInt8>) {
    number(UInt64(value.count))
    arena.append(value)
  }
}
