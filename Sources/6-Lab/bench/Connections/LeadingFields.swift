import Units

/// Reads only the first fields of a message, which nodes write in the order of their numbers. A load
/// needs just three of a lease's forty fields. Each method returns nil if a different field is next.
struct LeadingFields {
  private let message: ArraySlice<UInt8>
  private var cursor: FieldCursor

  init(_ message: ArraySlice<UInt8>) {
    self.message = message
    cursor = FieldCursor(0..<message.count)
  }

  /// The encoded fields that have been read so far.
  var consumed: ArraySlice<UInt8> { message.prefix(cursor.position) }

  mutating func number(_ field: UInt64, _ wire: FieldCursor.Wire = .varint) -> UInt64? {
    next(field, wire) ? cursor.value : nil
  }

  mutating func bytes(_ field: UInt64) -> ArraySlice<UInt8>? {
    next(field, .bytes) ? consumed.dropFirst(cursor.content) : nil
  }

  /// Reads the execution ID, which is the first field of an `EnqueueResponse` and of a `Lease`.
  mutating func execution() -> RecordID? {
    bytes(1).flatMap { RecordID(text: String(decoding: $0, as: UTF8.self)) }
  }

  private mutating func next(_ field: UInt64, _ wire: FieldCursor.Wire) -> Bool {
    let message = message
    return cursor.next(in: message.span) && cursor.number == field && cursor.wire == wire
  }
}
