import Units

/// The text of a search box, which is either a filter or plain words.
struct TypedSearch {
  private struct Term {
    var field: String
    var relation: String
    var value = ""
    var range: Range<Int>
  }

  /// The maximum number of words. The API allows no more substring searches in errors.
  static let maxWords = 8

  private let text: String
  private let bytes: Bytes
  private var place = 0
  private var terms: [Term] = []
  /// The positions of AND and OR, in upper or lower case.
  private var joints: [Range<Int>] = []
  private(set) var isFilter = false

  /// A filter with a syntax error still counts as a filter, so that the node can point out the
  /// error.
  ///
  /// - Parameter fields: the list's filter fields, which distinguish `job:sync` from `db2:5432`.
  ///   Nil accepts any field.
  init(_ text: String, fields: [String]? = nil) {
    self.text = text.trimmed
    bytes = Bytes(self.text.utf8)
    let isWhole = readTerms()
    guard let first = terms.first else { return }
    let isKnown = fields?.contains(String(first.field.prefix { !".[".contains($0) })) ?? true
    isFilter = first.relation == ":" ? isKnown && (isWhole || !joints.isEmpty) : isKnown || isWhole
  }

  /// The search words. Text in double quotes counts as one word, and so does everything from the
  /// last allowed word on.
  var words: [String] {
    if text.count > 2, text.hasPrefix("\""), text.hasSuffix("\"") {
      return [String(text.dropFirst().dropLast())]
    }
    // Tables end a truncated error with an ellipsis, which users copy along with the text.
    return text.dropLast(text.count > 1 && text.hasSuffix("…") ? 1 : 0)
      .split(maxSplits: TypedSearch.maxWords - 1, whereSeparator: \.isWhitespace)
      .map { String($0).trimmed }.filter { !$0.isEmpty }
  }

  /// Returns the filter in the API's syntax.
  ///
  /// - Parameter offset: the UTC offset, in minutes, of times that have no zone.
  func filter(offset: Int16 = 0) -> String {
    var bytes = bytes
    for index in joints.joined() { bytes[index] &= ~0x20 }
    for term in terms.reversed() {
      if let exact = TypedSearch.exact(term, offset: offset) {
        bytes.replaceSubrange(term.range, with: exact.utf8)
      }
    }
    return String(decoding: bytes, as: UTF8.self)
  }

  private static func exact(_ term: Term, offset: Int16) -> String? {
    if ["state", "status", "last_state"].contains(term.field) {
      guard !term.value.isEmpty, term.value.allSatisfy({ $0.isLetter || $0 == "_" }) else {
        return nil
      }
      return "\(term.field) \(term.relation) \(term.value.uppercased())"
    }
    guard term.field == "time" || term.field.hasSuffix("_time"), !term.field.contains(".") else {
      return nil
    }
    func compared(_ relation: String, _ time: Instant) -> String {
      FilterText.term(term.field, time.stamp, relation)
    }
    if let time = Instant(rfc3339: term.value) { return compared(term.relation, time) }
    let shift = TimeSpan.minutes(term.value.hasSuffix("Z") ? 0 : Int64(offset))
    if let time = Instant(stamp: String(term.value.map { $0 == " " ? "T" : $0 })) {
      return compared(term.relation, time - shift)
    }
    guard let midnight = Instant(stamp: term.value + "T00:00") else { return nil }
    let (start, end) = (midnight - shift, midnight - shift + .hours(24))
    switch term.relation {
    case "=", ":": return "(\(compared(">=", start)) AND \(compared("<", end)))"
    case "!=": return "(\(compared("<", start)) OR \(compared(">=", end)))"
    case "<=": return compared("<", end)
    default: return compared(term.relation, start)
    }
  }

  // MARK: Reading

  /// Returns whether the text consists only of filter terms.
  private mutating func readTerms() -> Bool {
    while true {
      repeat { skip { $0 <= 0x20 || "(-".utf8.contains($0) } } while take("NOT ") || take("NOT(")
      let start = place
      repeat { skip { $0 > 0x20 && !"=!<>:\"()".utf8.contains($0) } } while takeQuotedKey()
      let field = String(decoding: bytes[start..<place], as: UTF8.self)
      skip { $0 <= 0x20 }
      guard field.first?.isLetter == true,
        let relation = ["!=", "<=", ">=", "=", "<", ">", ":"].first(where: { take($0) })
      else { return false }
      skip { $0 <= 0x20 }
      let value = readValue()
      terms.append(Term(field: field, relation: relation, value: value ?? "", range: start..<place))
      skip { $0 <= 0x20 || $0 == UInt8(ascii: ")") }
      if value == nil || place == bytes.count { return value != nil }
      let joint = skip { $0 > 0x20 && $0 != UInt8(ascii: "(") }
      guard ["and", "or"].contains(String(decoding: bytes[joint], as: UTF8.self).lowercased())
      else { return false }
      joints.append(joint)
    }
  }

  /// Reads a quoted key, as in `payload["a b"]`.
  private mutating func takeQuotedKey() -> Bool {
    place > 0 && ".[".utf8.contains(bytes[place - 1]) && bytes[place...].first == UInt8(ascii: "\"")
      && readValue() != nil
  }

  /// Reads a value. Escapes are not decoded, because values that contain them are never rewritten.
  private mutating func readValue() -> String? {
    guard let quote = bytes[place...].first, "\"'".utf8.contains(quote) else {
      let word = skip { $0 > 0x20 && !"=!<>\"()".utf8.contains($0) }
      return word.isEmpty ? nil : String(decoding: bytes[word], as: UTF8.self)
    }
    var end = place + 1
    while end < bytes.count, bytes[end] != quote { end += bytes[end] == UInt8(ascii: "\\") ? 2 : 1 }
    guard end < bytes.count else { return nil }
    defer { place = end + 1 }
    return String(decoding: bytes[(place + 1)..<end], as: UTF8.self)
  }

  @discardableResult
  private mutating func skip(while isSkipped: (UInt8) -> Bool) -> Range<Int> {
    let start = place
    while place < bytes.count, isSkipped(bytes[place]) { place += 1 }
    return start..<place
  }

  private mutating func take(_ word: String) -> Bool {
    guard bytes[place...].starts(with: word.utf8) else { return false }
    place += word.utf8.count
    return true
  }
}
