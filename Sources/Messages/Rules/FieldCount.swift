internal import CMessages
public import Units

/// Bounds the fields of a request before it is decoded. Decoding, checking and applying take time for
/// each field, and a few megabytes hold millions of them. Each element of a list counts as a field.
public enum FieldCount {
  /// The most in one message, without those of the messages in it. A worker's Hello may name 10,000
  /// leases and 4,096 handlers.
  public static let maxInMessage = 32_768
  /// The most at all depths. A report may have 2,000 events and enqueues with 64 labels each.
  public static let maxInRequest = 500_000
  /// Up to this size a request is not scanned: its fields are few enough.
  static let smallBytes = 64 << 10
}

extension MessageRules {
  /// Refuses a request with too many fields. The scan ends at the bound, so it takes a few
  /// milliseconds at most.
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

  /// - Parameter message: 0 for a message without rules, whose fields are not looked into.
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
        // A field of a mask or of a map's entry is named by the field that has it.
        guard message != 0 || depth == 1 else { throw error }
        let name = FieldNames.field(message, cursor.number)
        throw MessageError(
          path: error.path.isEmpty ? name : "\(name).\(error.path)", what: error.what,
          reason: error.reason)
      }
    }
    // The decoder accepts some invalid tags, and would go on to fields that were not counted.
    guard cursor.isMalformed else { return }
    throw MessageError(
      path: "", what: "at byte \(cursor.start) of \(bytes.count): no valid field",
      reason: .messageMalformed)
  }

  private func check(_ own: Int) throws(MessageError) {
    guard own > FieldCount.maxInMessage || total > FieldCount.maxInRequest else { return }
    let (whole, maximum) =
      own > FieldCount.maxInMessage
      ? ("a message", FieldCount.maxInMessage) : ("a request", FieldCount.maxInRequest)
    throw MessageError(
      path: "", what: "too many are given: \(whole) has at most \(maximum) fields and list elements"
    )
  }

  /// The elements of a packed list, as far as they matter.
  private static func numbers(in bytes: Span<UInt8>, _ range: Range<Int>) -> Int {
    var (cursor, count) = (FieldCursor(range), 0)
    while count <= FieldCount.maxInMessage, cursor.varint(in: bytes) != nil { count += 1 }
    return max(count, 1)
  }
}
