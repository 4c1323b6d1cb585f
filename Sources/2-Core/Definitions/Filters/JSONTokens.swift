package import Units

/// A tokenizer for JSON (RFC 8259). Apply uses it to evaluate filters, so the input that it accepts
/// must never change.
package struct JSONTokens {
  /// A string, a number, `true`, `false` or `null`.
  package struct Token {
    package enum Kind { case string, escapedString, number, keyword }

    package var kind: Kind
    /// The position of the token, excluding the quotes of a string.
    var range: Range<Int>
  }

  private let bytes: Bytes
  private var position = 0

  private static let keywords = ["true", "false", "null"].map { Bytes($0.utf8) }

  package init(_ bytes: Bytes) { self.bytes = bytes }

  package mutating func consumeEnd() -> Bool {
    skipSpace()
    return position == bytes.count
  }

  package mutating func consume(_ mark: Unicode.Scalar) -> Bool {
    skipSpace()
    return take(mark)
  }

  /// Consumes a scalar value. Returns nil if the next token is not one.
  package mutating func scalar() -> Token? {
    skipSpace()
    if next == UInt8(ascii: "\"") { return string() }
    let start = position
    guard next > UInt8(ascii: "9") else {
      return skipNumber() ? Token(kind: .number, range: start..<position) : nil
    }
    for word in JSONTokens.keywords where word[0] == next && bytes[start...].starts(with: word) {
      position += word.count
      return Token(kind: .keyword, range: start..<position)
    }
    return nil
  }

  package mutating func string() -> Token? {
    guard consume("\"") else { return nil }
    let start = position
    var kind = Token.Kind.string
    while true {
      let byte = next
      guard byte >= 0x20 else { return nil }
      position += 1
      if byte == 0x22 { return Token(kind: kind, range: start..<position - 1) }
      guard byte == 0x5C else { continue }
      kind = .escapedString
      guard "\"\\/bfnrt".utf8.contains(next) || JSONTokens.codeUnit(bytes[position...]) != nil
      else { return nil }
      position += 1
    }
  }

  package func text(of token: Token) -> ArraySlice<UInt8> {
    guard token.kind == .escapedString else { return bytes[token.range] }
    return (JSONTokens.unescaped(bytes[token.range]) ?? [])[...]
  }

  func value(of token: Token) -> PayloadTerm.Value {
    switch token.kind {
    case .string, .escapedString: .string(text(of: token))
    case .number: .number(ExactNumber(bytes[token.range]))
    case .keyword: .keyword(initial: bytes[token.range.lowerBound])
    }
  }

  /// The next byte, or zero at the end of the input.
  private var next: UInt8 { position < bytes.count ? bytes[position] : 0 }

  private mutating func take(_ mark: Unicode.Scalar) -> Bool {
    guard next == UInt8(ascii: mark) else { return false }
    position += 1
    return true
  }

  private mutating func skipSpace() {
    while case let byte = next, byte == 0x20 || byte == 0x0A || byte == 0x0D || byte == 0x09 {
      position += 1
    }
  }

  private mutating func skipNumber() -> Bool {
    _ = take("-")
    guard take("0") || skipDigits(), !take(".") || skipDigits() else { return false }
    guard take("e") || take("E") else { return true }
    _ = take("+") || take("-")
    return skipDigits()
  }

  private mutating func skipDigits() -> Bool {
    let start = position
    while next &- UInt8(ascii: "0") < 10 { position += 1 }
    return position > start
  }

  // MARK: Escapes

  /// Resolves the escapes in a string. An unpaired surrogate becomes U+FFFD, and an unknown escape
  /// becomes the escaped character. Returns nil if a `\u` lacks its four digits.
  static func unescaped(_ text: ArraySlice<UInt8>) -> Bytes? {
    var (rest, plain) = (text, Bytes())
    plain.reserveCapacity(text.count)
    while let byte = rest.popFirst() {
      guard byte == UInt8(ascii: "\\"), let letter = rest.first else {
        plain.append(byte)
        continue
      }
      guard letter == UInt8(ascii: "u") else {
        plain.append(meaning(of: rest.removeFirst()))
        continue
      }
      guard var value = codeUnit(rest) else { return nil }
      rest = rest.dropFirst(5)
      if value & 0xFC00 == 0xD800, rest.first == UInt8(ascii: "\\"),
        let low = codeUnit(rest.dropFirst()), low & 0xFC00 == 0xDC00
      {
        value = (value & 0x3FF) << 10 | low & 0x3FF
        value += 0x10000
        rest = rest.dropFirst(6)
      }
      UTF8.encode(Unicode.Scalar(value) ?? "\u{FFFD}") { plain.append($0) }
    }
    return plain
  }

  private static func meaning(of letter: UInt8) -> UInt8 {
    switch letter {
    case UInt8(ascii: "b"): 0x08
    case UInt8(ascii: "t"): 0x09
    case UInt8(ascii: "n"): 0x0A
    case UInt8(ascii: "f"): 0x0C
    case UInt8(ascii: "r"): 0x0D
    default: letter
    }
  }

  /// Parses the `uXXXX` at the start of `text`.
  private static func codeUnit(_ text: ArraySlice<UInt8>) -> UInt32? {
    guard text.count >= 5, text.first == UInt8(ascii: "u") else { return nil }
    var value: UInt32 = 0
    for byte in text.dropFirst().prefix(4) {
      let (digit, letter) = (byte &- UInt8(ascii: "0"), (byte | 0x20) &- UInt8(ascii: "a"))
      guard digit < 10 || letter < 6 else { return nil }
      value = value << 4 | UInt32(digit < 10 ? digit : letter + 10)
    }
    return value
  }
}
