import Units

/// Finds `password=…` and similar assignments, bearer tokens, and passwords in URLs. The scanner
/// looks a bounded distance back and ahead from each `=`, `:` and space, but a value may have any
/// length.
struct CredentialScanner: Sendable {
  private typealias Undecided = MarkedText.Undecided

  private enum Value {
    /// An unquoted value, which ends at white space, a double quote, or one of the given
    /// characters.
    case bare(endsAt: String)
    case quoted(UInt8)
    /// A value between `\"` and `\"`, as in JSON that is embedded in a JSON string.
    case nested
  }

  private static let maxAuthorityBytes = 4_096
  private static let minTokenBytes = 8
  /// The maximum number of digits in a fencing token.
  private static let maxDigits = 20
  private static let bearer = Bytes("bearer".utf8)
  private static let basic = Bytes("basic".utf8)
  private static let token = Bytes("token".utf8)
  private static let authorization = Bytes("authorization".utf8)
  private static let flag = Bytes("--password".utf8)
  /// For each byte, whether it is the last letter of a word that introduces a value after a space.
  private static let lastLetters = (UInt8.min...UInt8.max).map { $0.lowercased.isOne(of: "rcnd") }

  var position = 0
  /// The kind of value that contains `position`, or nil outside a value.
  private var value: Value?

  mutating func scan(_ text: inout MarkedText) {
    do throws(Undecided) {
      while position < text.bytes.count {
        if let value { try hide(value, &text) } else { try search(&text) }
      }
    } catch {
      // More input is needed. The next call continues at `position`.
    }
  }

  private mutating func search(_ text: inout MarkedText) throws(Undecided) {
    let (bytes, count, lastLetters) = (text.bytes, text.bytes.count, Self.lastLetters)
    var index = position
    var previous = index > 0 ? bytes[index - 1] : 0
    defer { position = index }
    while index < count {
      let byte = bytes[index]
      if byte == .space ? lastLetters[Int(previous)] : byte == .equals || byte == .colon {
        if byte == .colon, let range = try passwordOfURL(at: index, text) { text.hide(range) }
        let found = try byte == .space ? argument(at: index, text) : assignment(at: index, text)
        if let found {
          (index, value) = (found.start, found.value)
          return
        }
      }
      previous = byte
      index += 1
    }
  }

  // MARK: Beginnings

  private func passwordOfURL(at colon: Int, _ text: MarkedText) throws(Undecided) -> Range<Int>? {
    guard try text.byte(at: colon + 1) == .slash, try text.byte(at: colon + 2) == .slash else {
      return nil
    }
    var start: Int?
    var end: Int?
    for index in colon + 3..<colon + Self.maxAuthorityBytes {
      let byte = try text.byte(at: index)
      if index == text.bytes.count, text.ending == .cut { end = end ?? index }
      if byte.isWhitespace || byte == .slash || byte == .quote { break }
      if byte == .colon, start == nil { start = index + 1 }
      if byte == UInt8(ascii: "@"), start != nil { end = index }
    }
    guard let start, let end else { return nil }
    return start..<end
  }

  /// Recognizes `Bearer VALUE`, `Authorization: Basic VALUE` and `--password VALUE`.
  private func argument(at space: Int, _ text: MarkedText) throws(Undecided) -> (
    start: Int, value: Value
  )? {
    let bytes = text.bytes
    let word: Bytes
    switch Unicode.Scalar(bytes[space - 1].lowercased) {
    case "r": word = Self.bearer
    case "c": word = Self.basic
    case "n": word = Self.token
    case "d": word = Self.flag
    default: return nil
    }
    guard bytes.has(word, before: space) else { return nil }
    let found = try opening(from: space, endsAt: word == Self.flag ? "" : "',", text)
    if try isMessage(found, after: space - word.count..<space, text) { return nil }
    if word == Self.flag { return found }
    let header = bytes.start(before: space - word.count, limit: 8) { !$0.isAlphanumeric }
    if bytes.has(Self.authorization, before: header) { return found }
    guard word == Self.bearer else { return nil }
    return try isToken(at: found.start, text) ? found : nil
  }

  private func assignment(at sign: Int, _ text: MarkedText) throws(Undecided) -> (
    start: Int, value: Value
  )? {
    guard sign > 0, !text.bytes[sign - 1].isDigit else { return nil }
    let bytes = text.bytes
    let gap = bytes.start(before: sign, limit: 32, while: \.isBlank)
    let end = bytes.start(before: gap, limit: 2) { $0.isQuote || $0 == .backslash }
    guard let name = PasswordName(in: bytes, before: end) else { return nil }
    let start = bytes.start(before: end, limit: 64, while: \.isInName)
    let (before, after) = (start > 0 ? bytes[start - 1] : .newline, try text.byte(at: sign + 1))
    let (isColon, isQuoted) = (bytes[sign] == .colon, end < gap)
    // Ignore `/etc/passwd: Permission denied`, `token::parse`, and the empty value in `password=
    // user=me`.
    if isColon ? before == .slash || after == .colon : gap == sign && after.isBlank { return nil }
    let found = try opening(
      from: sign + (after == UInt8(ascii: ">") ? 2 : 1),
      endsAt: isQuoted ? ",}" : before.isOne(of: "?&") ? "&" : "", text)
    if isQuoted, case .bare = found.value, try text.byte(at: found.start).isOne(of: "{[") {
      return nil
    }
    if isColon, try isMessage(found, after: start..<end, text) { return nil }
    guard name == .token || name == .secret && isColon && !isQuoted else { return found }
    return try isToken(at: found.start, text) ? found : nil
  }

  private func opening(from index: Int, endsAt: String, _ text: MarkedText) throws(Undecided) -> (
    start: Int, value: Value
  ) {
    var start = index
    while start - index < 32, try text.byte(at: start).isBlank { start += 1 }
    let first = try text.byte(at: start)
    if first.isQuote { return (start + 1, .quoted(first)) }
    if first == .backslash, try text.byte(at: start + 1) == .quote { return (start + 2, .nested) }
    return (start, .bare(endsAt: endsAt))
  }

  private func isMessage(
    _ found: (start: Int, value: Value), after name: Range<Int>, _ text: MarkedText
  ) throws(Undecided) -> Bool {
    guard case .bare = found.value else { return false }
    return try MessageWords.beginMessage(at: found.start, after: name, text)
  }

  /// Whether the text at `start` can be a token. Short words and plain numbers are not treated as
  /// credentials.
  private func isToken(at start: Int, _ text: MarkedText) throws(Undecided) -> Bool {
    var isNumber = true
    for length in 1...Self.maxDigits + 1 {
      let byte = try text.byte(at: start + length - 1)
      if byte.isWhitespace || byte.isOne(of: #""'\,;&)]}"#) { return false }
      if !byte.isDigit { isNumber = false }
      if !isNumber, length >= Self.minTokenBytes { break }
    }
    return true
  }

  // MARK: Values

  private mutating func hide(_ value: Value, _ text: inout MarkedText) throws(Undecided) {
    let start = position
    defer { text.hide(start..<position) }
    while let length = try nextLength(in: value, text) { position += length }
    self.value = nil
  }

  /// Returns the length of the character or escape sequence at `position`, or nil at the end of the
  /// value.
  private func nextLength(in value: Value, _ text: MarkedText) throws(Undecided) -> Int? {
    let byte = try text.byte(at: position)
    if byte.isLineEnd { return nil }
    if byte == .backslash {
      let next = try text.byte(at: position + 1)
      if next.isLineEnd { return 1 }
      guard case .nested = value else { return 2 }
      if next == .quote { return nil }
      guard next == .backslash, try text.byte(at: position + 2) == .backslash else { return 2 }
      return try text.byte(at: position + 3).isLineEnd ? 3 : 4
    }
    switch value {
    case .bare(let ends): return byte.isBlank || byte == .quote || byte.isOne(of: ends) ? nil : 1
    case .quoted(let quote): return byte == quote ? nil : 1
    case .nested: return byte == .quote ? nil : 1
    }
  }
}
