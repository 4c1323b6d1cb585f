import Units

/// One field as it stands in an encoded message.
struct WireRecord {
  var number: Int
  /// The value of a varint or a fixed number.
  var value: UInt64
  /// The content of a length-delimited field; nil for a number.
  var content: Range<Int>?

  /// The field with its tag, if it is a varint or has a content.
  func encoded(in bytes: Bytes) -> Bytes {
    var encoded = Bytes()
    if let content {
      encoded.appendField(number, content: bytes[content])
    } else {
      encoded.appendField(number, varint: value)
    }
    return encoded
  }
}

/// Iterates over the fields in a range of bytes, and stops at the first malformed one.
struct WireReader {
  private let bytes: Bytes
  private var position: Int
  private let end: Int

  init(_ bytes: Bytes, _ range: Range<Int>) {
    self.bytes = bytes
    position = range.lowerBound
    end = range.upperBound
  }

  mutating func next() -> WireRecord? {
    guard let tag = varint() else { return nil }
    var record = WireRecord(number: Int(tag >> 3), value: 0, content: nil)
    if tag & 7 == 2 {
      guard let length = varint(), length <= UInt64(end - position) else { return nil }
      record.content = position..<position + Int(length)
      position += Int(length)
    } else {
      guard let value = number(ofWireType: tag & 7) else { return nil }
      record.value = value
    }
    return record
  }

  /// Reads a number without a tag, as in a packed list.
  mutating func number(ofWireType type: UInt64) -> UInt64? {
    switch type {
    case 0: varint()
    case 1: fixed(8)
    case 5: fixed(4)
    default: nil
    }
  }

  private mutating func varint() -> UInt64? {
    var value: UInt64 = 0
    var shift: UInt64 = 0
    while position < end, shift < 64 {
      let byte = bytes[position]
      position += 1
      value |= UInt64(byte & 0x7F) << shift
      if byte < 0x80 { return value }
      shift += 7
    }
    return nil
  }

  private mutating func fixed(_ count: Int) -> UInt64? {
    guard end - position >= count else { return nil }
    var value: UInt64 = 0
    for index in 0..<count { value |= UInt64(bytes[position + index]) << UInt64(8 * index) }
    position += count
    return value
  }
}

/// A small encoded message whose fields are looked up by number.
struct WireView {
  let bytes: Bytes
  let range: Range<Int>

  init(_ bytes: Bytes, _ range: Range<Int>? = nil) {
    self.bytes = bytes
    self.range = range ?? 0..<bytes.count
  }

  func last(_ number: Int) -> WireRecord? {
    var reader = WireReader(bytes, range)
    var found: WireRecord?
    while let record = reader.next() { if record.number == number { found = record } }
    return found
  }

  func messages(_ number: Int) -> [WireView] {
    var reader = WireReader(bytes, range)
    var found: [WireView] = []
    while let record = reader.next() {
      if record.number == number, let content = record.content {
        found.append(WireView(bytes, content))
      }
    }
    return found
  }

  func number(_ number: Int) -> UInt64 { last(number)?.value ?? 0 }

  func text(_ number: Int) -> String {
    String(decoding: bytes[last(number)?.content ?? 0..<0], as: UTF8.self)
  }
}

extension [UInt8] {
  mutating func appendVarint(_ value: UInt64) {
    var rest = value
    while rest > 0x7F {
      append(UInt8(rest & 0x7F) | 0x80)
      rest >>= 7
    }
    append(UInt8(rest))
  }

  mutating func appendField(_ number: Int, varint value: UInt64) {
    appendVarint(UInt64(number << 3))
    appendVarint(value)
  }

  mutating func appendField(_ number: Int, content: some Collection<UInt8>) {
    appendVarint(UInt64(number << 3 | 2))
    appendVarint(UInt64(content.count))
    append(contentsOf: content)
  }
}
