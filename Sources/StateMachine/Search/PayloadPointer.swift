import Messages
import Units

/// A JSON pointer (RFC 6901) that reads one value from a payload. It skips all else without decoding
/// it, because it runs in apply and a payload may have megabytes.
struct PayloadPointer: Sendable {
  private let steps: [Bytes]

  init(_ text: String) { steps = JSONCursor.steps(ofPointer: text) }

  /// Stands for a value of any size and type, as it is written. Nil for null and for none.
  func digest(in payload: Bytes) -> String? {
    var cursor = JSONCursor(payload)
    for step in steps where !cursor.enter(step) { return nil }
    let value = Bytes(payload[cursor.skipValue()])
    return value.isEmpty || value.elementsEqual("null".utf8) ? nil : "#\(Hash128(of: value))"
  }

  /// The string at the pointer, or a number or boolean as it is written. Nil for anything else, and
  /// for what is too long for a label. Of equal members the first counts.
  func label(in payload: Bytes) -> String? {
    var cursor = JSONCursor(payload)
    for step in steps where !cursor.enter(step) { return nil }
    let value = payload[cursor.skipValue()]
    // An escape takes up to six bytes for one.
    guard value.count <= 6 * Bounds.labelValue + 2, let json = try? JSON(parsing: Bytes(value))
    else {
      return nil
    }
    switch json {
    case .object, .array, .null: return nil
    default:
      let text = json.text ?? String(decoding: value, as: UTF8.self)
      return text.utf8.count <= Bounds.labelValue && !text.utf8.contains(0) ? text : nil
    }
  }
}
