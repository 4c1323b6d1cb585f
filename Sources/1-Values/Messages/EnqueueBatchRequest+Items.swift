internal import Units

extension EnqueueBatchRequest {
  /// Splits a batch into its encoded requests, so that they can be decoded one at a time. Decoding
  /// thousands at once would block the event loop. Returns nil if the bytes are not a valid batch.
  public static func items(in bytes: ArraySlice<UInt8>) -> [ArraySlice<UInt8>]? {
    var cursor = FieldCursor(0..<bytes.count)
    var items: [ArraySlice<UInt8>] = []
    let start = bytes.startIndex
    while cursor.next(in: bytes.span) {
      guard cursor.number == 1 else { continue }
      guard cursor.wire == .bytes else { return nil }
      items.append(bytes[start + cursor.contents.lowerBound..<start + cursor.contents.upperBound])
    }
    return cursor.isMalformed ? nil : items
  }
}
