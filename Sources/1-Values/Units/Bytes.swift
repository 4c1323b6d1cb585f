/// Bytes with value semantics; copies share storage until one of them changes.
public typealias Bytes = [UInt8]

/// A number of bytes.
public struct ByteCount: Hashable, Comparable, Sendable, CustomStringConvertible {
  public var rawValue: UInt64

  public init(_ rawValue: UInt64) { self.rawValue = rawValue }
  public init(_ count: Int) { self.rawValue = UInt64(count) }

  /// Parses a size such as `500`, `500KiB`, `20 MiB` or `1G`. Returns nil for any other text, and
  /// on overflow. Apply uses it to read manifests, so it works on bytes and uses no Unicode tables.
  public init?(text: String) {
    let plain = text.utf8.filter { $0 != UInt8(ascii: " ") }
    let digits = plain.prefix { (48...57).contains($0) }
    let unit = plain.dropFirst(digits.count).map { (65...90).contains($0) ? $0 + 32 : $0 }
    let units = [["", "b"], ["k", "kib"], ["m", "mib"], ["g", "gib"], ["t", "tib"]]
    guard let number = UInt64(String(decoding: digits, as: UTF8.self)),
      let power = units.firstIndex(where: { $0.contains { $0.utf8.elementsEqual(unit) } }),
      number.leadingZeroBitCount >= 10 * power
    else { return nil }
    rawValue = number << (10 * power)
  }

  public static let zero = ByteCount(UInt64(0))

  public static func kibibytes(_ count: UInt64) -> ByteCount { ByteCount(count << 10) }
  public static func mebibytes(_ count: UInt64) -> ByteCount { ByteCount(count << 20) }
  public static func gibibytes(_ count: UInt64) -> ByteCount { ByteCount(count << 30) }

  public static func < (left: ByteCount, right: ByteCount) -> Bool {
    left.rawValue < right.rawValue
  }
  public static func + (left: ByteCount, right: ByteCount) -> ByteCount {
    ByteCount(left.rawValue + right.rawValue)
  }
  public static func - (left: ByteCount, right: ByteCount) -> ByteCount {
    ByteCount(left.rawValue - right.rawValue)
  }

  /// The size rounded to a whole number of units, such as `36 MiB`.
  public var description: String {
    var value = rawValue
    for unit in ["B", "KiB", "MiB", "GiB"] {
      if value < 10_240 { return "\(value) \(unit)" }
      value = (value + 512) / 1_024
    }
    return "\(value) TiB"
  }
}

extension Array where Element == UInt8 {
  /// Appends the little-endian bytes of `value`.
  @inlinable
  public mutating func append<Value: FixedWidthInteger>(littleEndian value: Value) {
    // The bytes are copied within the closure.
    unsafe Swift.withUnsafeBytes(of: value.littleEndian) { unsafe append(contentsOf: $0) }
  }

  /// Appends the big-endian bytes of `value`. They sort like the number, as store keys must.
  @inlinable
  public mutating func append<Value: FixedWidthInteger>(bigEndian value: Value) {
    var shift = Value.bitWidth - 8
    while shift >= 0 {
      append(UInt8(truncatingIfNeeded: value >> Value(shift)))
      shift -= 8
    }
  }
}

/// Reads fixed-width values from bytes; every read returns nil if bytes are missing.
public struct ByteReader: Sendable {
  public let bytes: ArraySlice<UInt8>
  @usableFromInline var offset: Int

  /// The index in `bytes` of the next byte to read.
  @inlinable public var position: Int { offset }

  public init(_ bytes: ArraySlice<UInt8>) {
    self.bytes = bytes
    self.offset = bytes.startIndex
  }

  public init(_ bytes: Bytes) { self.init(bytes[...]) }

  @inlinable public var remaining: Int { bytes.endIndex - position }

  /// Reads a little-endian value. If too few bytes are left, it returns nil and consumes nothing.
  @inlinable @inline(__always)
  public mutating func littleEndian<Value: FixedWidthInteger>(_ type: Value.Type) -> Value? {
    let width = Value.bitWidth / 8
    guard width <= remaining else { return nil }
    let start = offset - bytes.startIndex
    offset += width
    return unsafe bytes.withUnsafeBytes {
      unsafe Value(littleEndian: $0.loadUnaligned(fromByteOffset: start, as: Value.self))
    }
  }

  /// Reads a big-endian value. If too few bytes are left, it returns nil and consumes nothing.
  @inlinable
  public mutating func bigEndian<Value: FixedWidthInteger>(_ type: Value.Type) -> Value? {
    littleEndian(type)?.byteSwapped
  }

  /// Like `take`, but returns the indexes in `bytes`.
  @inlinable @inline(__always)
  public mutating func skip(_ count: Int) -> Range<Int>? {
    guard count >= 0, count <= remaining else { return nil }
    offset += count
    return offset - count..<offset
  }

  /// Reads `count` bytes. If fewer are left, it returns nil and consumes nothing.
  public mutating func take(_ count: Int) -> ArraySlice<UInt8>? {
    skip(count).map { bytes[$0] }
  }
}
