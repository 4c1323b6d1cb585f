import Definitions
import Messages
package import Units

/// A JSON pointer (RFC 6901) that reads one value from a payload. It skips everything else without
/// decoding it, because it runs in apply and a payload may be several megabytes.
package struct PayloadPointer: Sendable {
  private let steps: [Bytes]

  package init(_ text: String) { steps = JSONCursor.steps(ofPointer: text) }

  /// Returns a hash of the value's exact text, for a value of any size and type. Returns nil if the
  /// value is null or missing.
  func digest(in payload: Bytes) -> String? {
    var cursor = JSONCursor(payload)
    for step in steps where !cursor.enter(step) { return nil }
    let value = Bytes(payload[cursor.skipValue()])
    return value.isEmpty || value.elementsEqual("null".utf8) ? nil : "#\(Hash128(of: value))"
  }

  /// Returns the string at the pointer, or the exact text of a number or boolean. Returns nil for
  /// any other value, and for a value that is too long for a label. If a member name occurs twice,
  /// the first occurrence is used.
  package func label(in payload: Bytes) -> String? {
    var cursor = JSONCursor(payload)
    for step in steps where !cursor.enter(step) { return nil }
    let value = payload[cursor.skipValue()]
    // An escape sequence takes up to six bytes to encode one byte.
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
