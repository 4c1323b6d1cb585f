public import Messages
public import Units

/// Reads what `RecordWriter` wrote. After a missing or malformed field, all further fields read as
/// zero or empty and `isDamaged` is set, so callers check once at the end.
@usableFromInline
package struct RecordReader: Sendable {
  @usableFromInline var bytes: ArraySlice<UInt8>
  @usableFromInline var position: Int
  @usableFromInline package var isDamaged = false

  @inlinable package init(_ bytes: ArraySlice<UInt8>) {
    self.bytes = bytes
    self.position = bytes.startIndex
  }

  @inlinable package init(_ bytes: Bytes) { self.init(bytes[...]) }

  @inlinable package var isAtEnd: Bool { position == bytes.endIndex }

  /// Marks the record as damaged because a value that was read is not valid here.
  @inlinable package mutating func fail() { isDamaged = true }

  @inlinable package mutating func byte() -> UInt8 {
    guard position < bytes.endIndex else {
      isDamaged = true
      return 0
    }
    defer { position += 1 }
    return bytes[position]
  }

  @inlinable package mutating func number() -> UInt64 {
    var value: UInt64 = 0
    var shift: UInt64 = 0
    while true {
      let next = byte()
      if isDamaged { return 0 }
      if shift == 63 && next > 1 {
        isDamaged = true
        return 0
      }
      value |= UInt64(next & 0x7F) << shift
      if next < 0x80 { return value }
      shift += 7
    }
  }

  @inlinable package mutating func count() -> Int { Int(truncatingIfNeeded: number()) }
  @inlinable package mutating func flag() -> Bool { byte() != 0 }
  @inlinable package mutating func id() -> RecordID { RecordID(number()) }

  @inlinable package mutating func signed() -> Int64 {
    let value = number()
    return Int64(bitPattern: value >> 1) ^ -Int64(bitPattern: value & 1)
  }

  @inlinable package mutating func time() -> Instant { Instant(microseconds: signed()) }
  @inlinable package mutating func duration() -> TimeSpan { TimeSpan(microseconds: signed()) }

  @inlinable package mutating func hash() -> Hash128 {
    var reader = ByteReader(slice(16))
    guard let high = reader.littleEndian(UInt64.self), let low = reader.littleEndian(UInt64.self)
    else { return .zero }
    return Hash128(high: high, low: low)
  }

  @inlinable package mutating func content() -> ContentHash {
    ContentHash(bytes: slice(32)) ?? .zero
  }

  @inlinable package mutating func slice(_ count: Int) -> ArraySlice<UInt8> {
    guard count >= 0, count <= bytes.endIndex - position, !isDamaged else {
      isDamaged = true
      return []
    }
    defer { position += count }
    return bytes[position..<position + count]
  }

  @inlinable package mutating func blob() -> Bytes { Bytes(slice(count())) }

  @inlinable package mutating func text() -> String {
    let size = count()
    if size == 0 { return "" }
    let bytes = slice(size)
    // Use a fast path for ASCII. `String(validating:)` looks up types at run time, which costs more
    // than decoding a short text.
    if bytes.allSatisfy({ $0 < 0x80 }) { return String(decoding: bytes, as: UTF8.self) }
    guard let text = String(validating: bytes, as: UTF8.self) else {
      isDamaged = true
      return ""
    }
    return text
  }

  @inlinable package mutating func numbers() -> [UInt64] { (0..<items()).map { _ in number() } }
  @inlinable package mutating func labels() -> [Label] {
    (0..<items()).map { _ in Label(text(), text()) }
  }

  package mutating func optional<Value>(_ read: (inout RecordReader) -> Value) -> Value? {
    flag() ? read(&self) : nil
  }

  @inlinable package mutating func texts() -> [String] { (0..<items()).map { _ in text() } }

  /// Reads a case of an enumeration from its one-byte raw value.
  @inlinable package mutating func value<Value: RawRepresentable & CaseIterable>() -> Value
  where Value.RawValue == UInt8 {
    guard let value = Value(rawValue: byte()) else {
      fail()
      return Value.allCases[Value.allCases.startIndex]
    }
    return value
  }

  /// Reads the number of items that follow. If fewer bytes than items remain, marks the record as
  /// damaged and returns 0.
  @inlinable package mutating func items() -> Int {
    let number = count()
    guard number >= 0, number <= bytes.endIndex - position else {
      isDamaged = true
      return 0
    }
    return number
  }
}

extension RecordReader {
  /// Reads the parts of a store key that follow its kind byte.
  package struct KeyReader {
    private let rest: ArraySlice<UInt8>

    package init(_ key: Bytes) { rest = key.dropFirst() }

    package func number() -> UInt64? {
      var reader = ByteReader(rest)
      guard rest.count == 8 else { return nil }
      return reader.bigEndian(UInt64.self)
    }

    package func numbers() -> (UInt64, UInt64)? {
      var reader = ByteReader(rest)
      guard rest.count == 16, let first = reader.bigEndian(UInt64.self),
        let second = reader.bigEndian(UInt64.self)
      else { return nil }
      return (first, second)
    }

    package func content() -> ContentHash? { ContentHash(bytes: rest) }

    package func text() -> String? { String(validating: rest, as: UTF8.self) }
  }
}
