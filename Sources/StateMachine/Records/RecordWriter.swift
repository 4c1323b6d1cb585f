import Messages
import Units

/// Writes the fields of a state record or of a leader-made command, one after another.
///
/// Numbers are LEB128 varints, signed ones zigzag; bytes and text are prefixed with their length. A
/// record begins with the machine version that wrote it, and new fields are only added at its end.
struct RecordWriter {
  private(set) var bytes: Bytes

  init(capacity: Int = 128) {
    bytes = []
    bytes.reserveCapacity(capacity)
  }

  @inline(__always)
  mutating func number(_ value: UInt64) {
    var rest = value
    while rest >= 0x80 {
      bytes.append(UInt8(truncatingIfNeeded: rest) | 0x80)
      rest >>= 7
    }
    bytes.append(UInt8(truncatingIfNeeded: rest))
  }

  @inline(__always) mutating func number(_ value: Int) { number(UInt64(bitPattern: Int64(value))) }
  @inline(__always) mutating func byte(_ value: UInt8) { bytes.append(value) }
  @inline(__always) mutating func flag(_ value: Bool) { bytes.append(value ? 1 : 0) }
  @inline(__always) mutating func id(_ value: RecordID) { number(value.rawValue) }

  /// Zigzag, so that small magnitudes stay short.
  @inline(__always)
  mutating func signed(_ value: Int64) {
    number(UInt64(bitPattern: value << 1 ^ value >> 63))
  }

  @inline(__always) mutating func time(_ value: Instant) { signed(value.microseconds) }
  @inline(__always) mutating func span(_ value: Timeout) { signed(value.microseconds) }

  mutating func hash(_ value: Hash128) {
    bytes.append(littleEndian: value.high)
    bytes.append(littleEndian: value.low)
  }

  mutating func content(_ value: ContentHash) { bytes.append(contentsOf: value.bytes) }

  @inline(__always)
  mutating func text(_ value: String) {
    number(UInt64(value.utf8.count))
    // Many fields are empty, and an array spends time even on appending nothing.
    if !value.isEmpty { bytes.append(contentsOf: value.utf8) }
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
  @inline(__always)
  mutating func append(_ written: some Collection<UInt8>) { bytes.append(contentsOf: written) }

  @inline(__always)
  mutating func blob(_ value: Bytes) {
    number(UInt64(value.count))
    bytes.append(contentsOf: value)
  }

  @inline(__always)
  mutating func blob(_ value: ArraySlice<UInt8>) {
    number(UInt64(value.count))
    bytes.append(contentsOf: value)
  }
}
