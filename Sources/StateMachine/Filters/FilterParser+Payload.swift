import Messages
import Units

extension FilterParser {
  /// Reads a term from after the word `payload`.
  mutating func payloadTerm(bit: UInt64) throws(Failure) -> PayloadTerm {
    var path: [PayloadTerm.Step] = []
    while let step = try step() {
      path.append(step)
      guard path.count <= PayloadTerm.maxSteps else {
        throw refuse("a path has at most \(PayloadTerm.maxSteps) keys and indexes")
      }
    }
    skipSpace()
    let op = try self.op()
    skipSpace()
    if let text = try quoted() {
      return PayloadTerm(path: path, op: op, value: .string(text[...]), text: text, bit: bit)
    }
    let word = Bytes(bytes[position...].prefix(while: FilterParser.isPlain))
    let value = try value(ofWord: word, op)
    position += word.count
    return PayloadTerm(path: path, op: op, value: value, text: word, bit: bit)
  }

  private func value(ofWord word: Bytes, _ op: Filter.Operator) throws(Failure)
    -> PayloadTerm.Value?
  {
    guard let first = word.first else { throw refuse("a value is expected") }
    if op == .has, word == [UInt8(ascii: "*")] { return nil }
    guard !"[{".utf8.contains(first) else {
      throw refuse("arrays and objects cannot be compared: ask for a member, as in payload.tags:x")
    }
    var tokens = JSONTokens(word)
    var value = PayloadTerm.Value.string(word[...])
    if let token = tokens.scalar(), tokens.consumeEnd() { value = tokens.value(of: token) }
    let isOrder = op != .equal && op != .notEqual && op != .has
    switch value {
    case .number(let number) where !number.fitsFilter:
      throw refuse("an exponent is at most \(ExactNumber.maxExponent), with either sign")
    case .keyword where isOrder: throw refuse("true, false and null have no order: use = or !=")
    case .string where isOrder:
      // `> 10MB` or `< .5` would silently match no number.
      throw refuse("a number such as 10, -0.5 or 1e6 is expected, or a text in quotes")
    default: return value
    }
  }

  private mutating func step() throws(Failure) -> PayloadTerm.Step? {
    if take(".") {
      if let key = try quoted() { return .key(key) }
      let key = bytes[position...].prefix { FilterParser.isPlain($0) && !".[]*".utf8.contains($0) }
      guard !key.isEmpty else { throw refuse("a key is expected, plain or in quotes") }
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
        throw refuse("an index from 0 is expected, or a key in quotes")
      }
      (step, position) = (.index(index), digits.endIndex)
    }
    guard take("]") else { throw refuse("a closing bracket is expected") }
    return step
  }

  /// Reads a text with the escapes of JSON; nil if no quote comes next.
  private mutating func quoted() throws(Failure) -> Bytes? {
    guard position < bytes.count, "\"'".utf8.contains(bytes[position]) else { return nil }
    var end = position + 1
    while end < bytes.count, bytes[end] != bytes[position] {
      end += bytes[end] == UInt8(ascii: "\\") ? 2 : 1
    }
    guard end < bytes.count else { throw refuse("the quote is not closed") }
    guard let text = JSONTokens.unescaped(bytes[position + 1..<end]) else {
      throw refuse("\\u takes four hexadecimal digits; a backslash is written \\\\")
    }
    position = end + 1
    return text
  }
}
