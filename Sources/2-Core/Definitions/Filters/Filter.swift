package import Messages
package import Units

/// A list filter in the style of AIP-160.
///
/// ```
/// state = FAILED OR state = TIMEOUT AND NOT (job = "sync" AND labels.rack:"b")
/// ```
/// The operators are `=`, `!=`, `<`, `<=`, `>`, `>=`, and `:` (contains). OR binds tighter than
/// AND. `NOT` or `-` negates a term or a parenthesized expression. Values are plain words or quoted
/// strings.
package struct Filter: Sendable, Hashable {
  package enum Operator: String, Sendable, Hashable {
    case equal = "="
    case notEqual = "!="
    case less = "<"
    case lessOrEqual = "<="
    case greater = ">"
    case greaterOrEqual = ">="
    case has = ":"

    package func holds<Operand: Comparable>(_ left: Operand, _ right: Operand) -> Bool {
      switch self {
      case .equal, .has: left == right
      case .notEqual: left != right
      case .less: left < right
      case .lessOrEqual: left <= right
      case .greater: left > right
      case .greaterOrEqual: left >= right
      }
    }
  }

  package struct Term: Sendable, Hashable {
    package var field: String
    /// The index of the field in the list of filterable fields.
    package var place: Int
    package var op: Operator
    package var text: String
    package var isNegated: Bool
    /// Set if `text` is a time.
    package var time: Instant?
    /// Set for a case-insensitive substring search in a prose field.
    var search: TextSearch?
    /// Set for a case-sensitive substring search, if `text` is simple (see `TextSearch.isSimple`)
    /// or the filter compares bytes.
    var exactSearch: TextSearch?
    /// The bit of the corresponding `PayloadTerm`, or zero for a term that is not about the
    /// payload.
    package var payloadBit: UInt64 = 0
  }

  indirect enum Expression: Sendable, Hashable {
    case term(Term)
    case not(Expression)
    case all([Expression])
    case any([Expression])
  }

  /// The value of a field in one record.
  package enum Value {
    case text(String)
    /// Text that is compared byte by byte, without Unicode tables.
    case bytes(String)
    /// The result of a term that the caller has already evaluated.
    case decided(Bool)
    /// All the texts that the field equals, and the work that it took to find them.
    case among([String], work: Int)
    case number(UInt64)
    case time(Instant)
    case flag(Bool)
    case none
    /// The record that holds the value has not been read yet.
    case unknown
  }

  private(set) var expression = Expression.all([])
  /// All terms of the expression, at any depth.
  package private(set) var terms: [Term] = []
  package private(set) var payloadPaths = PayloadPaths([])

  static let maxBytes = 4_096
  /// The limit is 64 because a set of payload terms is represented as a `UInt64`.
  package static let maxTerms = 64
  static let maxDepth = 16
  static let maxSearches = 8

  package init() {}

  /// Parses a filter over the given fields. `path` is the path of the filter in its request, for
  /// errors.
  package init(
    parsing text: String, fields: [Field], readsShortNames: Bool = false,
    comparesBytes: Bool = false, referenceFields: [String] = [], at path: String = "filter"
  ) throws(Failure) {
    guard text.utf8.count <= Filter.maxBytes else {
      throw .field(
        path, .filterSyntax,
        "the filter is too long: \(text.utf8.count) bytes, but the limit is \(Filter.maxBytes)")
    }
    var parser = FilterParser(text, fields: fields, readsShortNames: readsShortNames, at: path)
    if comparesBytes { parser.comparesBytes = true }
    parser.referenceFields = referenceFields
    expression = try parser.parse()
    terms = parser.terms
    payloadPaths = PayloadPaths(parser.payloadTerms)
  }

  package var isEmpty: Bool { terms.isEmpty }

  /// Groups of terms such that every match satisfies at least one term of each group. An index that
  /// covers all terms of one group therefore finds all matches.
  package var requiredGroups: [[Term]] { expression.requiredGroups }

  /// The terms that every match satisfies.
  package var requiredTerms: [Term] { requiredGroups.filter { $0.count == 1 }.map { $0[0] } }

  /// Returns whether a record matches, and adds the cost of the comparisons to `work`.
  package func matches(work: inout Int, _ value: (String) -> Value) -> Bool {
    verdict { term in
      let found = value(term.field)
      work += term.work(for: found)
      return found
    } == true
  }

  /// The amount of work after which a list query stops scanning. One unit is one comparison of
  /// short values, which takes about a tenth of a microsecond.
  package static let maxWork = 100_000
  /// The work limit for lists of stored records, which are filtered off the event loop.
  package static let maxWorkElsewhere = 1_000_000

  /// Returns the cost of decoding a record's stored message to read its labels. Anything beyond a
  /// few KiB is a single long field, which only has to be copied.
  package static func work(toDecode bytes: Int) -> Int {
    12 + min(bytes, 8 << 10) / 16 + bytes / 1_024
  }

  /// The estimated number of comparisons per record, for use when the values are not known.
  package var weight: Int { terms.reduce(0) { $0 + ($1.op == .has ? 4 : 1) } }

  /// Returns whether a record matches, or nil if the result depends on unknown values.
  package func verdict(_ value: (Term) -> Value) -> Bool? { expression.verdict(value) }
}

extension Filter.Expression {
  /// Returns the condition that is left when the results of some comparisons are known.
  func remainder(_ holds: (Filter.Term) -> Bool?) -> Self {
    if let known = verdict({ holds($0).map(Filter.Value.decided) ?? .unknown }) {
      return known ? .all([]) : .any([])
    }
    switch self {
    case .term: return self
    case .not(let inner): return .not(inner.remainder(holds))
    case .all(let parts): return .all(parts.map { $0.remainder(holds) }.filter { $0 != .all([]) })
    case .any(let parts): return .any(parts.map { $0.remainder(holds) }.filter { $0 != .any([]) })
    }
  }

  fileprivate func verdict(_ value: (Filter.Term) -> Filter.Value) -> Bool? {
    switch self {
    case .term(let term): return term.holds(for: value(term)).map { $0 != term.isNegated }
    case .not(let inner): return inner.verdict(value).map { !$0 }
    case .all(let parts): return Self.verdict(of: parts, decidedBy: false, value)
    case .any(let parts): return Self.verdict(of: parts, decidedBy: true, value)
    }
  }

  private static func verdict(
    of parts: [Self], decidedBy decisive: Bool, _ value: (Filter.Term) -> Filter.Value
  ) -> Bool? {
    var isOpen = false
    for part in parts {
      guard let verdict = part.verdict(value) else {
        isOpen = true
        continue
      }
      if verdict == decisive { return decisive }
    }
    return isOpen ? nil : !decisive
  }

  fileprivate var requiredGroups: [[Filter.Term]] {
    switch self {
    case .term(let term): return [[term]]
    case .not: return []
    case .all(let parts): return parts.flatMap(\.requiredGroups)
    case .any(let parts):
      let firsts = parts.compactMap(\.requiredGroups.first)
      return firsts.count == parts.count ? [firsts.flatMap(\.self)] : []
    }
  }
}

extension Filter.Term {
  /// Evaluates the term, ignoring its negation.
  fileprivate func holds(for value: Filter.Value) -> Bool? {
    switch value {
    case .unknown: return nil
    case .none: return false
    case .decided(let holds): return holds
    case .among(let texts, _): return texts.contains(text) == (op == .equal)
    case .bytes(let found):
      if let exactSearch { return text == "*" ? !found.isEmpty : exactSearch.isFound(in: found) }
      if found.utf8.elementsEqual(text.utf8) { return op.holds(0, 0) }
      return op.holds(found.utf8.lexicographicallyPrecedes(text.utf8) ? -1 : 1, 0)
    case .flag(let flag): return op.holds(flag ? "true" : "false", text)
    case .text(let found):
      if let search { return search.isFound(in: found) }
      guard op == .has else { return op.holds(found, text) }
      if text == "*" { return !found.isEmpty }
      if let exactSearch, TextSearch.isSimple(found) { return exactSearch.isFound(in: found) }
      return found.contains(text)
    case .number(let number): return UInt64(text).map { op.holds(number, $0) } ?? false
    case .time(let found): return time.map { op.holds(found, $0) } ?? false
    }
  }

  package func work(for value: Filter.Value) -> Int {
    if case .among(_, let work) = value { return work }
    if case .bytes(let found) = value { return 1 + found.utf8.count / 16 }
    guard case .text(let found) = value else { return 1 }
    let isByBytes = op != .has || search != nil || exactSearch != nil && TextSearch.isSimple(found)
    return 1 + (isByBytes ? found.utf8.count / 16 : found.utf8.count + text.utf8.count)
  }
}
