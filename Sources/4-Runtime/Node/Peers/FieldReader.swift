import Units

/// Reads the fields of a message as the types that the caller expects. Reading a field as the wrong
/// type marks the message as damaged. Fields that the caller does not read are skipped.
struct FieldReader {
  private let bytes: ArraySlice<UInt8>
  private var cursor: FieldCursor
  private var isMistyped = false

  init(_ bytes: ArraySlice<UInt8>) {
    self.bytes = bytes
    // A field with a huge number must not hide the fields after it from `TextBound`.
    cursor = FieldCursor(0..<bytes.count, maxNumber: .max)
  }

  /// Whether the message is truncated or malformed, or has a field of an unexpected type.
  var isDamaged: Bool { isMistyped || cursor.isMalformed }

  /// The number of the current field.
  var field: UInt64 { cursor.number }

  /// Whether the current field is length-delimited: bytes, a string, a message or a packed list.
  var isBlob: Bool { cursor.wire == .bytes }

  /// Moves to the next field. Returns false at the end and after an error.
  mutating func next() -> Bool {
    guard !isDamaged else { return false }
    // The span borrows all of `self`, so the cursor advances in a copy.
    var cursor = cursor
    defer { self.cursor = cursor }
    return cursor.next(in: bytes.span)
  }

  mutating func number() -> UInt64 { expect(.varint) ? cursor.value : 0 }

  mutating func flag() -> Bool { number() != 0 }

  mutating func fixed64() -> UInt64 { expect(.fixed64) ? cursor.value : 0 }

  mutating func fixed32() -> UInt32 { expect(.fixed32) ? UInt32(cursor.value) : 0 }

  mutating func blob() -> ArraySlice<UInt8> {
    guard expect(.bytes) else { return [] }
    return bytes[bytes.startIndex + cursor.content..<bytes.startIndex + cursor.position]
  }

  mutating func text() -> String {
    guard let text = String(validating: blob(), as: UTF8.self) else {
      isMistyped = true
      return ""
    }
    return text
  }

  mutating func message() -> FieldReader { FieldReader(blob()) }

  private mutating func expect(_ wire: FieldCursor.Wire) -> Bool {
    if cursor.wire != wire { isMistyped = true }
    return cursor.wire == wire
  }
}
