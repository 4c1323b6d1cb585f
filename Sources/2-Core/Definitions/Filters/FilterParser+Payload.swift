import Messages
import Units

extension FilterParser {
  /// Parses the rest of a term after the word `payload`.
  mutating func payloadTerm(bit: UInt64) throws(Failure) -> PayloadTerm {
    let path = try steps()
    skipSpace()
    let op = try self.op()
    skipSpace()
    if let text = try quoted() {
      return PayloadTerm(path: path, op: op, value: .string(text[...]), text: text, bit: bit)
    }
    let word = Bytes(bytes[position...].prefix(while: FilterParser.isPlain))
    if let other = reference() {
      return PayloadTerm(
        path: path, op: op, value: .string(word[...]), text: word, bit: bit, other: other)
    }
    let value = try value(ofWord: word, op)
    position += word.count
    let isVariable =
      !referenceFields.isEmpty && word.count > 1 && word[0] == UInt8(ascii: "$")
      && !(UInt8(ascii: "0")...UInt8(ascii: "9")).contains(word[1])
    return PayloadTerm(
      path: path, op: op, value: value, text: word, bit: bit, other: isVariable ? [] : nil)
  }

  mutating func steps() throws(Failure) -> [PayloadTerm.Step] {
    var path: [PayloadTerm.Step] = []
    while let step = try step() {
      path.append(step)
      guard path.count <= PayloadTerm.maxSteps else {
        throw refuse("the path is too long: the limit is \(PayloadTerm.maxSteps) keys and indexes")
      }
    }
    return path
  }

  /// Parses a word such as `params.version`, if the next word is one.
  private mutating func reference() -> [PayloadTerm.Step]? {
    let start = position
    for field in referenceFields where bytes[start...].starts(with: field.utf8) {
      position += field.utf8.count
      if let path = try? steps(), !path.isEmpty,
        bytes[position...].first.map(FilterParser.isPlain) != true
      {
        return [.key(Bytes(field.utf8))] + path
      }
      position = start
    }
    return nil
  }

  private func value(ofWord word: Bytes, _ op: Filter.Operator) throws(Failure)
    -> PayloadTerm.Value?
  {
    guard let first = word.first else { throw refuse("expected a value") }
    if op == .has, word == [UInt8(ascii: "*")] { return nil }
    guard !"[{".utf8.contains(first) else {
      throw refuse(
        """
        cannot compare with an array or an object: test for one of its members instead, as in \
        payload.tags:x
        """)
    }
    var tokens = JSONTokens(word)
    var value = PayloadTerm.Value.string(word[...])
    if let token = tokens.scalar(), tokens.consumeEnd() { value = tokens.value(of: token) }
    let isOrder = op != .equal && op != .notEqual && op != .has
    switch value {
    case .number(let number) where !number.fitsFilter:
      throw refuse(
        "the exponent must be between -\(ExactNumber.maxExponent) and \(ExactNumber.maxExponent)")
    case .keyword where isOrder:
      throw refuse("true, false and null can only be compared with = or !=")
    case .string where isOrder:
      // Otherwise `> 10MB` or `< .5` would be compared as text, and silently match no number.
      throw refuse("expected a number such as 10, -0.5 or 1e6, or a quoted string")
    default: return value
    }
  }

  private mutating func step() throws(Failure) -> PayloadTerm.Step? {
    if take(".") {
      if let key = try quoted() { return .key(key) }
      let key = bytes[position...].prefix { FilterParser.isPlain($0) && !".[]*".utf8.contains($0) }
      guard !key.isEmpty else { throw refuse("expected a key, with or without quotes") }
      position = key.endIndex
      return .key(Bytes(key))
    }
    guard take("[") else { return nil }
    let step: PayloadTerm.Step
    if let key = try quoted() {
      step = .key(key)
    } else {
      let digits = bytes[position...].prefix { $0 &- UInt8(ascii: "0") < 10 }
      guard let index = Int(String(decoding: digits, as: UTF8.self)) else {
        throw refuse("expected an array index (0 or greater) or a quoted key")
      }
      (step, position) = (.index(index), digits.endIndex)
    }
    guard take("]") else { throw refuse("expected a closing bracket") }
    return step
  }

  /// Parses a quoted string with JSON escapes. Returns nil if the next character is not a quote.
  private mutating func quoted() throws(Failure) -> Bytes? {
    guard position < bytes.count, "\"'".utf8.contains(bytes[position]) else { return nil }
    var end = position + 1
    while end < bytes.count, bytes[end] != bytes[position] {
      end += bytes[end] == UInt8(ascii: "\\") ? 2 : 1
    }
    guard end < bytes.count else { throw refuse("missing closing quote") }
    guard let text = JSONTokens.unescaped(bytes[position + 1..<end]) else {
      throw refuse(
        "\\u must be followed by four hexadecimal digits; for a literal backslash, write \\\\")
    }
    position = end + 1
    return text
  }
}
