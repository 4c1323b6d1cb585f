import Messages
import Units

/// Parses the text of a `Filter`.
struct FilterParser {
  let bytes: Bytes
  private let fields: [Filter.Field]
  private let readsShortNames: Bool
  private let path: String
  /// Whether text is compared byte by byte. Filters over events and workers must be, because apply
  /// evaluates them.
  var comparesBytes: Bool
  /// The fields that the right side of a term may name.
  var referenceFields: [String] = []
  var position = 0
  private(set) var terms: [Filter.Term] = []
  private(set) var payloadTerms: [PayloadTerm] = []

  /// Maps the alternative field names in REST responses to the filter fields that each may stand
  /// for.
  private static let shortNames = [
    "status": ["state"], "moduleId": ["module"], "jobId": ["job"], "completedAt": ["end_time"],
    "createdAt": ["create_time", "time"],
  ]

  /// - Parameter readsShortNames: true for list queries. It must be false for the filters of
  ///   operations, because apply parses those, and builds that do not know the short names would
  ///   reach a different result.
  init(_ text: String, fields: [Filter.Field], readsShortNames: Bool, at path: String) {
    self.path = path
    comparesBytes = fields.contains { $0.kind == .json || $0 == .anyLabel }
    self.readsShortNames = readsShortNames
    bytes = Bytes(text.utf8)
    self.fields = fields
  }

  mutating func parse() throws(Failure) -> Filter.Expression {
    skipSpace()
    if position == bytes.count { return .all([]) }
    let expression = try conjunction(depth: 0)
    guard position == bytes.count else {
      throw refuse(
        bytes[position] == UInt8(ascii: ")")
          ? "unmatched closing parenthesis" : "expected AND or OR between two terms")
    }
    return expression
  }

  // MARK: Expressions

  private mutating func conjunction(depth: Int) throws(Failure) -> Filter.Expression {
    var parts = [try disjunction(depth: depth)]
    while consume("AND") { parts.append(try disjunction(depth: depth)) }
    return parts.count == 1 ? parts[0] : .all(parts)
  }

  private mutating func disjunction(depth: Int) throws(Failure) -> Filter.Expression {
    var parts = [try operand(depth: depth)]
    while consume("OR") { parts.append(try operand(depth: depth)) }
    return parts.count == 1 ? parts[0] : .any(parts)
  }

  private mutating func operand(depth: Int) throws(Failure) -> Filter.Expression {
    let isNegated = consume("NOT") || consume(mark: "-")
    guard consume(mark: "(") else { return .term(try term(isNegated: isNegated)) }
    guard depth < Filter.maxDepth else {
      throw refuse("parentheses are nested too deeply: the limit is \(Filter.maxDepth) levels")
    }
    let inner = try conjunction(depth: depth + 1)
    guard consume(mark: ")") else { throw refuse("expected AND, OR or a closing parenthesis") }
    return isNegated ? .not(inner) : inner
  }

  private mutating func term(isNegated: Bool) throws(Failure) -> Filter.Term {
    let start = position
    var name = plain()
    if readsShortNames, let meant = FilterParser.shortNames[name] {
      name = fields.first { meant.contains($0.name) }?.name ?? name
    }
    let index = fields.firstIndex { comparesBytes ? $0.coversBytes(of: name) : $0.covers(name) }
    guard let index else {
      position = start
      if fields == [.anyLabel] { throw refuse("expected a label name") }
      let all = fields.map(\.label)
      throw refuse(
        "cannot filter by '\(name)': the available fields are \(all.joined(separator: ", "))")
    }
    let field = fields[index]
    if field.kind == .json {
      position = start + field.name.utf8.count
      let payload = try payloadTerm(bit: 1 << UInt64(payloadTerms.count))
      payloadTerms.append(payload)
      let term = Filter.Term(
        field: field.name, place: index, op: payload.op, text: "", isNegated: isNegated,
        payloadBit: payload.bit)
      try add(term)
      return term
    }
    skipSpace()
    let op = try self.op()
    skipSpace()
    let valueStart = position
    let text = try value()
    if let refusal = field.refusal(of: text, op) {
      position = valueStart
      throw refuse(refusal)
    }
    let term = Filter.Term(
      field: name, place: index, op: op, text: text, isNegated: isNegated,
      time: field.kind == .time ? Instant(rfc3339: text) : nil,
      search: (field.kind == .prose || field.kind == .name) && op == .has && text != "*"
        ? TextSearch(text) : nil,
      exactSearch: op == .has && (comparesBytes || TextSearch.isSimple(text))
        ? TextSearch(text, ignoresCase: false) : nil)
    try add(term)
    guard
      terms.count(where: { $0.search != nil && fields[$0.place].kind == .prose })
        <= Filter.maxSearches
    else {
      position = start
      throw refuse(
        """
        too many searches in '\(name)': a filter can have at most \(Filter.maxSearches) terms that \
        search a text field with ':', as in \(name):word
        """)
    }
    return term
  }

  private mutating func add(_ term: Filter.Term) throws(Failure) {
    terms.append(term)
    guard terms.count <= Filter.maxTerms else {
      throw .field(
        path, .filterSyntax, "the filter has too many terms: the limit is \(Filter.maxTerms)")
    }
  }

  // MARK: Tokens

  mutating func skipSpace() {
    while position < bytes.count, FilterParser.isSpace(bytes[position]) { position += 1 }
  }

  func refuse(_ what: String) -> Failure {
    // UTF-8 continuation bytes do not count as characters.
    let character = bytes[..<position].count { $0 & 0xC0 != 0x80 } + 1
    var failure = Failure.field(
      path, .filterSyntax, "at character \(character): \(what)\(hint.map { "; \($0)" } ?? "")")
    failure.metadata = [Failure.Entry("character", "\(character)")]
    return failure
  }

  /// Returns advice if the text at the current position is a habit from another language.
  private var hint: String? {
    let (before, rest) = (bytes[..<position], bytes[position...])
    let word = String(decoding: rest.prefix(4).prefix(while: FilterParser.isPlain), as: UTF8.self)
    if ["and", "or", "not"].contains(word.lowercased()), word != word.uppercased() {
      return "write \(word.uppercased()) in capitals"
    }
    if rest.starts(with: "&&".utf8) { return "use AND instead of &&" }
    if rest.starts(with: "||".utf8) { return "use OR instead of ||" }
    if before.last == UInt8(ascii: "="), rest.first == UInt8(ascii: "=") {
      return "use = instead of =="
    }
    if rest.first == UInt8(ascii: ":"), before.last.map(FilterParser.isPlain) == true {
      return "put a value that contains a colon in quotes, as in \"vm:created\""
    }
    return nil
  }

  /// Consumes the next token if it is `keyword`, and returns whether it did.
  private mutating func consume(_ keyword: String) -> Bool {
    skipSpace()
    let end = position + keyword.utf8.count
    guard end <= bytes.count, bytes[position..<end].elementsEqual(keyword.utf8),
      end == bytes.count || FilterParser.isSpace(bytes[end]) || bytes[end] == UInt8(ascii: "(")
    else { return false }
    position = end
    return true
  }

  private mutating func consume(mark: Unicode.Scalar) -> Bool {
    skipSpace()
    return take(mark)
  }

  mutating func take(_ mark: Unicode.Scalar) -> Bool {
    guard position < bytes.count, bytes[position] == UInt8(ascii: mark) else { return false }
    position += 1
    return true
  }

  private mutating func plain() -> String {
    let start = position
    while position < bytes.count, FilterParser.isPlain(bytes[position]) { position += 1 }
    return String(decoding: bytes[start..<position], as: UTF8.self)
  }

  static func isPlain(_ byte: UInt8) -> Bool {
    !isSpace(byte) && !"=!<>:\"()".utf8.contains(byte)
  }

  private static func isSpace(_ byte: UInt8) -> Bool {
    byte == 0x20 || byte == 0x09 || byte == 0x0A || byte == 0x0D
  }

  mutating func op() throws(Failure) -> Filter.Operator {
    for text in ["!=", "<=", ">=", "=", "<", ">", ":"] {
      let end = position + text.utf8.count
      if end <= bytes.count, bytes[position..<end].elementsEqual(text.utf8),
        let op = Filter.Operator(rawValue: text)
      {
        position = end
        return op
      }
    }
    throw refuse("expected an operator: =, !=, <, <=, >, >= or :")
  }

  private mutating func value() throws(Failure) -> String {
    guard position < bytes.count else { throw refuse("expected a value") }
    let quote = bytes[position]
    guard quote == UInt8(ascii: "\"") || quote == UInt8(ascii: "'") else {
      let text = plain()
      if text.isEmpty { throw refuse("expected a value") }
      return text
    }
    position += 1
    var text = Bytes()
    while position < bytes.count {
      let byte = bytes[position]
      position += 1
      if byte == quote { return String(decoding: text, as: UTF8.self) }
      if byte == UInt8(ascii: "\\"), position < bytes.count {
        text.append(bytes[position])
        position += 1
      } else {
        text.append(byte)
      }
    }
    throw refuse("missing closing quote")
  }
}
