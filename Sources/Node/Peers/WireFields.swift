import Units

/// Writes protobuf fields (protobuf, "Encoding"), as far as the messages between nodes need them.
/// These messages carry the payloads of all writes, so they are encoded directly into the bytes
/// that are sent.
struct FieldWriter {
  var bytes: Bytes
  /// What comes before `bytes`.
  private(set) var parts: [Bytes] = []
  /// A value of this size or more is not copied, but becomes a part.
  private let minPart: Int

  init(capacity: Int, minPart: Int = .max) {
    bytes = []
    bytes.reserveCapacity(capacity)
    self.minPart = minPart
  }

  @inline(__always)
  mutating func raw(_ value: UInt64) {
    var rest = value
    while rest >= 0x80 {
      bytes.append(UInt8(truncatingIfNeeded: rest) | 0x80)
      rest >>= 7
    }
    bytes.append(UInt8(truncatingIfNeeded: rest))
  }

  /// Writes nothing if `value` is zero, as in proto3.
  @inline(__always)
  mutating func number(_ field: UInt64, _ value: UInt64) {
    guard value != 0 else { return }
    raw(field << 3)
    raw(value)
  }

  /// Writes the field also if `value` is zero, which a member of a oneof needs.
  mutating func present(_ field: UInt64, _ value: UInt64) {
    raw(field << 3)
    raw(value)
  }

  mutating func flag(_ field: UInt64, _ value: Bool) { number(field, value ? 1 : 0) }

  mutating func fixed64(_ field: UInt64, _ value: UInt64) {
    guard value != 0 else { return }
    raw(field << 3 | 1)
    bytes.append(littleEndian: value)
  }

  mutating func fixed32(_ field: UInt64, _ value: UInt32) {
    guard value != 0 else { return }
    raw(field << 3 | 5)
    bytes.append(littleEndian: value)
  }

  mutating func blob(_ field: UInt64, _ value: Bytes) {
    guard !value.isEmpty else { return }
    raw(field << 3 | 2)
    raw(UInt64(value.count))
    if value.count < minPart { return bytes.append(contentsOf: value) }
    parts.append(bytes)
    parts.append(value)
    bytes = []
  }

  mutating func text(_ field: UInt64, _ value: String) { blob(field, Bytes(value.utf8)) }

  /// A message of at most 127 bytes. Its length fits into one byte, which is filled in afterwards.
  mutating func small(_ field: UInt64, _ body: (inout FieldWriter) -> Void) {
    raw(field << 3 | 2)
    let index = bytes.count
    bytes.append(0)
    body(&self)
    let length = bytes.count - index - 1
    precondition(length < 0x80, "a small message of \(length) bytes")
    bytes[index] = UInt8(length)
  }

  /// The tag and length of a message whose length is known.
  mutating func head(_ field: UInt64, length: Int) {
    raw(field << 3 | 2)
    raw(UInt64(length))
  }

  /// The number of bytes that `raw` writes.
  static func width(_ value: UInt64) -> Int {
    value == 0 ? 1 : (70 - value.leadingZeroBitCount) / 7
  }
}

/// Reads protobuf fields and checks every length. Unknown fields are skipped.
struct FieldReader {
  private var reader: ByteReader
  /// Whether bytes were missing or malformed.
  private(set) var isDamaged = false
  private(set) var field: UInt64 = 0
  private var wire: UInt64 = 0
  private var isUnread = false

  init(_ bytes: ArraySlice<UInt8>) { reader = ByteReader(bytes) }

  /// Moves to the next field. False at the end and after an error.
  mutating func next() -> Bool {
    if isUnread { skip() }
    guard !isDamaged, reader.remaining > 0 else { return false }
    let tag = raw()
    field = tag >> 3
    wire = tag & 7
    isUnread = true
    if field == 0 { isDamaged = true }
    return !isDamaged
  }

  /// Whether the field has a length: bytes, a text, a message or a packed list.
  var isBlob: Bool { wire == 2 }

  mutating func number() -> UInt64 {
    guard wire == 0 else { return mistyped() }
    isUnread = false
    return raw()
  }

  mutating func flag() -> Bool { number() != 0 }

  mutating func fixed64() -> UInt64 {
    guard wire == 1, let value = reader.littleEndian(UInt64.self) else { return mistyped() }
    isUnread = false
    return value
  }

  mutating func fixed32() -> UInt32 {
    guard wire == 5, let value = reader.littleEndian(UInt32.self) else {
      return UInt32(mistyped())
    }
    isUnread = false
    return value
  }

  mutating func blob() -> ArraySlice<UInt8> {
    guard wire == 2 else {
      _ = mistyped()
      return []
    }
    isUnread = false
    let length = raw()
    guard length <= UInt64(reader.remaining), let slice = reader.take(Int(length)) else {
      isDamaged = true
      return []
    }
    return slice
  }

  mutating func text() -> String {
    let slice = blob()
    guard let text = String(validating: slice, as: UTF8.self) else {
      isDamaged = true
      return ""
    }
    return text
  }

  mutating func message() -> FieldReader { FieldReader(blob()) }

  private mutating func mistyped() -> UInt64 {
    isDamaged = true
    isUnread = false
    return 0
  }

  private mutating func raw() -> UInt64 {
    var value: UInt64 = 0
    var shift: UInt64 = 0
    while let byte = reader.littleEndian(UInt8.self) {
      value |= UInt64(byte & 0x7F) << shift
      if byte < 0x80 { return value }
      shift += 7
      if shift > 63 { break }
    }
    isDamaged = true
    return 0
  }

  private mutating func skip() {
    switch wire {
    case 0: _ = raw()
    case 1: if reader.take(8) == nil { isDamaged = true }
    case 2: _ = blob()
    case 5: if reader.take(4) == nil { isDamaged = true }
    default: isDamaged = true
    }
    isUnread = false
  }
}
