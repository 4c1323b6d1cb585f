import Units

/// Reads the first fields of a message, in the order of their numbers, as nodes write them. A load
/// needs three of a lease's forty fields. Each method returns nil if another field is next.
struct LeadingFields {
  private(set) var rest: ArraySlice<UInt8>

  init(_ message: ArraySlice<UInt8>) { rest = message }

  mutating func number(_ field: UInt8) -> UInt64? { skip(tag: field << 3) ? varint() : nil }

  mutating func fixed64(_ field: UInt8) -> ArraySlice<UInt8>? {
    skip(tag: field << 3 | 1) ? take(8) : nil
  }

  mutating func bytes(_ field: UInt8) -> ArraySlice<UInt8>? {
    guard skip(tag: field << 3 | 2), let count = varint() else { return nil }
    return take(Int(clamping: count))
  }

  /// The first field of an `EnqueueResponse` and of a `Lease`.
  mutating func execution() -> RecordID? {
    bytes(1).flatMap { RecordID(text: String(decoding: $0, as: UTF8.self)) }
  }

  private mutating func skip(tag: UInt8) -> Bool { rest.first == tag && rest.popFirst() != nil }

  private mutating func take(_ count: Int) -> ArraySlice<UInt8>? {
    guard count <= rest.count else { return nil }
    defer { rest = rest.dropFirst(count) }
    return rest.prefix(count)
  }

  private mutating func varint() -> UInt64? {
    var (value, shift): (UInt64, UInt64) = (0, 0)
    while let byte = rest.popFirst() {
      value |= UInt64(byte & 127) << shift
      if byte < 128 { return value }
      shift += 7
    }
    return nil
  }
}

extension Bytes {
  /// Appends a protobuf field with a number below 16.
  mutating func append(field: UInt8, number: UInt64) {
    append(field << 3)
    var rest = number
    while rest >= 128 {
      append(UInt8(truncatingIfNeeded: rest) | 128)
      rest >>= 7
    }
    append(UInt8(rest))
  }
}
