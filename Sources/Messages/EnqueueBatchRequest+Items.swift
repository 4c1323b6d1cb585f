internal import Units

extension EnqueueBatchRequest {
  /// The encoded requests of a batch, to be decoded one by one: decoding thousands at once would
  /// block everything else. Nil if the bytes are not such a message.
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
