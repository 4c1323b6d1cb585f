import Units

/// Builds a message between nodes, omitting default values as proto3 does. These messages carry the
/// payloads of all writes, so they are encoded directly into the bytes that are sent.
struct FieldWriter {
  var bytes: Bytes
  /// The parts of the message that come before `bytes`.
  private(set) var parts: [Bytes] = []
  /// A value of at least this size becomes a separate part instead of being copied.
  private let minPart: Int

  init(capacity: Int, minPart: Int = .max) {
    bytes = []
    bytes.reserveCapacity(capacity)
    self.minPart = minPart
  }

  @inline(__always)
  mutating func number(_ field: Int, _ value: UInt64) {
    if value != 0 { bytes.appendField(field, varint: value) }
  }

  mutating func flag(_ field: Int, _ value: Bool) { number(field, value ? 1 : 0) }

  mutating func fixed64(_ field: Int, _ value: UInt64) {
    if value != 0 { bytes.appendField(field, fixed64: value) }
  }

  mutating func fixed32(_ field: Int, _ value: UInt32) {
    if value != 0 { bytes.appendField(field, fixed32: value) }
  }

  mutating func blob(_ field: Int, _ value: Bytes) {
    guard !value.isEmpty else { return }
    bytes.appendFieldHeader(field, length: value.count)
    if value.count < minPart { return bytes.append(contentsOf: value) }
    parts.append(bytes)
    parts.append(value)
    bytes = []
  }

  mutating func text(_ field: Int, _ value: String) { blob(field, Bytes(value.utf8)) }

  /// Writes a nested message of at most 127 bytes without a temporary buffer. Its length fits into
  /// one byte, which is filled in afterwards.
  mutating func small(_ field: Int, _ body: (inout FieldWriter) -> Void) {
    bytes.appendFieldHeader(field, length: 0)
    let start = bytes.count
    body(&self)
    let length = bytes.count - start
    precondition(
      length < 0x80, "a nested message of \(length) bytes does not fit a one-byte length")
    bytes[start - 1] = UInt8(length)
  }
}
