public import Units

extension WorkRequest {
  /// Returns the sequence number of a report on an attempt, even if the rest of the report cannot
  /// be decoded. This lets the cluster reject only that report and keep the stream open. Returns
  /// nil for other messages, and for bytes that are not a message.
  public static func sequence(ofReport bytes: Bytes) -> UInt64? {
    var sequence: UInt64?
    var isReport = false
    var cursor = FieldCursor(0..<bytes.count)
    while cursor.next(in: bytes.span) {
      switch cursor.number {
      case 1 where cursor.wire == .varint: sequence = cursor.value
      // If several members of the oneof `message` are present, the last one wins.
      case 3, 4, 7, 8, 9: isReport = true
      case 5, 6, 10, 11: isReport = false
      default: break
      }
    }
    return isReport && !cursor.isMalformed ? sequence : nil
  }
}
