internal import CWireMessages
public import Units

/// Limits on the number of fields in a request, which are checked before it is decoded. Decoding,
/// validating and applying take time for each field, and a few megabytes can hold millions of
/// fields. Each element of a list counts as a field.
public enum FieldCount {
  /// The maximum number of fields in one message, excluding those of nested messages. It allows for
  /// a worker's `Hello` with 10,000 leases and 4,096 handlers.
  public static let maxInMessage = 32_768
  /// The maximum number of fields at all depths. It allows for a report with 2,000 events and
  /// enqueues that have 64 labels each.
  public static let maxInRequest = 500_000
  /// Requests up to this size are not scanned, because they cannot have enough fields to be costly.
  static let smallBytes = 64 << 10
}

extension MessageRules {
  /// Throws if a request has too many fields. The scan stops at the limit, so it takes at most a
  /// few milliseconds.
  public func checkFieldCount(_ bytes: Bytes) throws(Failure) {
    guard bytes.count > FieldCount.smallBytes else { return }
    var scan = FieldScan()
    do throws(MessageError) {
      try scan.count(in: bytes.span, 0..<bytes.count, place, depth: 1)
    } catch {
      throw error.failure(in: "the request")
    }
  }
}

private struct FieldScan {
  private var total = 0

  /// - Parameter message: The index of the message's rules, or 0 for a message without rules, whose
  ///   nested fields are not counted.
  mutating func count(
    in bytes: Span<UInt8>, _ range: Range<Int>, _ message: UInt16, depth: Int
  ) throws(MessageError) {
    guard depth <= Codec.depthLimit else { return }
    let mask = UInt64(carillon_rule_of_message(message).mask)
    var cursor = FieldCursor(range)
    var own = 0
    while cursor.next(in: bytes) {
      let rule = carillon_rule_of_field(message, cursor.number)
      var count = 1
      do throws(MessageError) {
        if cursor.wire == .bytes {
          if rule.kind == CARILLON_FIELD_MESSAGE {
            try self.count(in: bytes, cursor.contents, rule.type, depth: depth + 1)
          } else if rule.has(CARILLON_FIELD_MAP) || cursor.number == mask {
            try self.count(in: bytes, cursor.contents, 0, depth: depth + 1)
          } else if rule.kind == CARILLON_FIELD_NUMBER || rule.kind == CARILLON_FIELD_ENUM {
            count = FieldScan.numbers(in: bytes, cursor.contents)
          }
        }
        own += count
        total += count
        try check(own)
      } catch {
        // An error inside a mask or a map entry is reported under the name of the containing field.
        guard message != 0 || depth == 1 else { throw error }
        let name = FieldNames.field(message, cursor.number)
        throw MessageError(
          path: error.path.isEmpty ? name : "\(name).\(error.path)", what: error.what,
          reason: error.reason)
      }
    }
    // Reject malformed bytes here, because the decoder accepts some invalid tags and would go on to
    // decode fields that were not counted.
    guard cursor.isMalformed else { return }
    throw MessageError(
      path: "", what: "invalid field at byte \(cursor.start) of \(bytes.count)",
      reason: .messageMalformed)
  }

  private func check(_ own: Int) throws(MessageError) {
    guard own > FieldCount.maxInMessage || total > FieldCount.maxInRequest else { return }
    let (whole, maximum) =
      own > FieldCount.maxInMessage
      ? ("a message", FieldCount.maxInMessage) : ("a request", FieldCount.maxInRequest)
    throw MessageError(
      path: "",
      what: "too many values: \(whole) may have at most \(maximum) fields and list elements"
    )
  }

  /// Counts the elements of a packed list, stopping just above the limit.
  private static func numbers(in bytes: Span<UInt8>, _ range: Range<Int>) -> Int {
    var (cursor, count) = (FieldCursor(range), 0)
    while count <= FieldCount.maxInMessage, cursor.varint(in: bytes) != nil { count += 1 }
    return max(count, 1)
  }
}
