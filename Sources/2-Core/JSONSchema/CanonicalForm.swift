package import Messages
package import Units

extension JSON {
  /// An encoding that is identical for two values exactly when JSON Schema considers them equal.
  /// Numbers are compared by value, strings by code points, and objects regardless of member order.
  package var canonicalForm: Bytes {
    var bytes = Bytes()
    appendCanonicalForm(to: &bytes)
    return bytes
  }

  private func appendCanonicalForm(to bytes: inout Bytes) {
    // This terminator cannot occur in UTF-8 or as a digit.
    let end: UInt8 = 0xFF
    switch self {
    case .null: bytes.append(0)
    case .bool(let flag): bytes.append(flag ? 1 : 2)
    case .number(let text):
      let number = DecimalNumber(text)
      bytes.append(number.isNegative ? 3 : 4)
      bytes += number.digits
      bytes.append(end)
      bytes += String(number.exponent).utf8
    case .string(let text):
      bytes.append(5)
      bytes += text.utf8
    case .array(let items):
      bytes.append(6)
      for item in items { item.appendCanonicalForm(to: &bytes) }
    case .object(let members):
      bytes.append(7)
      for member in members.sorted(by: { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) }) {
        JSON.string(member.key).appendCanonicalForm(to: &bytes)
        member.value.appendCanonicalForm(to: &bytes)
      }
    }
    bytes.append(end)
  }
}
