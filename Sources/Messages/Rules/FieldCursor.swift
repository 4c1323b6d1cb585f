/// Iterates over the fields of one encoded message. It reads nothing outside its range.
struct FieldCursor {
  enum Wire: UInt8 {
    case varint = 0
    case fixed64 = 1
    case bytes = 2
    case fixed32 = 5
  }

  private(set) var position: Int
  let end: Int
  private(set) var isMalformed = false

  // The field that was read last.
  private(set) var start = 0
  private(set) var number: UInt64 = 0
  private(set) var wire = Wire.varint
  /// The value, if the field is a number.
  private(set) var value: UInt64 = 0
  /// The start of the content of a `bytes` field, after its length.
  private(set) var content = 0

  init(_ range: Range<Int>) {
    position = range.lowerBound
    end = range.upperBound
  }

  var contents: Range<Int> { content..<position }

  /// False at the end, and if the bytes are not valid fields.
  @inline(__always)
  mutating func next(in bytes: Span<UInt8>) -> Bool {
    guard position < end else { return false }
    start = position
    guard let tag = varint(in: bytes) else { return fail() }
    number = tag >> 3
    guard number > 0, number < 1 << 29, let wire = Wire(rawValue: UInt8(tag & 7)) else {
      return fail()
    }
    self.wire = wire
    switch wire {
    case .varint:
      guard let value = varint(in: bytes) else { return fail() }
      self.value = value
    case .bytes:
      guard let length = varint(in: bytes), length <= UInt64(end - position) else { return fail() }
      content = position
      position += Int(length)
    case .fixed32: return fixed(4, in: bytes)
    case .fixed64: return fixed(8, in: bytes)
    }
    return true
  }

  /// Reads a number, as in a packed list; nil if there is none.
  @inline(__always)
  mutating func varint(in bytes: Span<UInt8>) -> UInt64? {
    guard position < end else { return nil }
    let first = bytes[position]
    position += 1
    return first < 0x80 ? UInt64(first) : rest(of: UInt64(first & 0x7F), in: bytes)
  }

  private mutating func rest(of first: UInt64, in bytes: Span<UInt8>) -> UInt64? {
    var value = first
    var shift: UInt64 = 7
    while position < end, shift < 64 {
      let byte = bytes[position]
      position += 1
      value |= UInt64(byte & 0x7F) << shift
      if byte < 0x80 { return value }
      shift += 7
    }
    return nil
  }

  private mutating func fixed(_ count: Int, in bytes: Span<UInt8>) -> Bool {
    guard end - position >= count else { return fail() }
    value = 0
    for index in 0..<count { value |= UInt64(bytes[position + index]) << UInt64(8 * index) }
    position += count
    return true
  }

  private mutating func fail() -> Bool {
    isMalformed = true
    return false
  }
}
