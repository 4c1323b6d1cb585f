import Messages
import Units

/// A filter over a list, after AIP-160.
///
/// ```
/// state = FAILED OR state = TIMEOUT AND NOT (job = "sync" AND labels.rack:"b")
/// ```
/// Operators: `=`, `!=`, `<`, `<=`, `>`, `>=`, and `:` (contains). OR binds tighter than AND. `NOT`
/// or `-` negates a term or a parenthesis. Values are plain words or quoted.
struct Filter: Sendable, Hashable {
  enum Operator: String, Sendable, Hashable {
    case equal = "="
    case notEqual = "!="
    case less = "<"
    case lessOrEqual = "<="
    case greater = ">"
    case greaterOrEqual = ">="
    case has = ":"

    func holds<Operand: Comparable>(_ left: Operand, _ right: Operand) -> Bool {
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

  struct Term: Sendable, Hashable {
    var field: String
    /// Of the field among those of the list.
    var place: Int
    var op: Operator
    var text: String
    var isNegated: Bool
    /// Set if `text` is a time.
    var time: Instant?
    /// Set if `text` is searched for in prose.
    var search: TextSearch?
    /// Set if `text` is searched for in other texts, and is simple or is about events.
    var exactSearch: TextSearch?
    /// That of its `PayloadTerm`; zero for other fields.
    var payloadBit: UInt64 = 0
  }

  indirect enum Expression: Sendable, Hashable {
    case term(Term)
    case not(Expression)
    case all([Expression])
    case any([Expression])
  }

  /// A record's value of a field.
  enum Value {
    case text(String)
    /// Text that is compared without Unicode's tables.
    case bytes(String)
    /// Whether the term holds, if the caller has compared.
    case decided(Bool)
    case number(UInt64)
    case time(Instant)
    case flag(Bool)
    case none
    /// The record that holds it has not been read.
    case unknown
  }

  private var expression = Expression.all([])
  /// All terms, wherever they stand.
  private(set) var terms: [Term] = []
  private(set) var payloadPaths = PayloadPaths([])

  static let maxBytes = 4_096
  /// A set of payload terms is a `UInt64`.
  static let maxTerms = 64
  static let maxDepth = 16
  static let maxSearches = 8

  init() {}

  /// Reads a filter over the `fields` of a list. `path` is where it stands in its request.
  init(
    parsing text: String, fields: [Field], readsShortNames: Bool = false,
    comparesBytes: Bool = false, at path: String = "filter"
  ) throws(Failure) {
    guard text.utf8.count <= Filter.maxBytes else {
      throw .field(
        path, .filterSyntax,
        "it has \(text.utf8.count) bytes, at most \(Filter.maxBytes) are read")
    }
    var parser = FilterParser(text, fields: fields, readsShortNames: readsShortNames, at: path)
    if comparesBytes { parser.comparesBytes = true }
    expression = try parser.parse()
    terms = parser.terms
    payloadPaths = PayloadPaths(parser.payloadTerms)
  }

  var isEmpty: Bool { terms.isEmpty }

  /// Groups of terms such that every match satisfies one term of each group. An index that serves
  /// all terms of a group finds all matches.
  var requiredGroups: [[Term]] { expression.requiredGroups }

  /// The terms that every match satisfies.
  var requiredTerms: [Term] { requiredGroups.filter { $0.count == 1 }.map { $0[0] } }

  /// Adds to `work` what the comparisons cost.
  func matches(work: inout Int, _ value: (String) -> Value) -> Bool {
    verdict { term in
      let found = value(term.field)
      work += term.work(for: found)
      return found
    } == true
  }

  /// The work after which a list stops. A unit is a comparison of short values, which takes about a
  /// tenth of a microsecond.
  static let maxWork = 100_000
  /// The same for lists of stored records, which are not filtered on the event loop.
  static let maxWorkElsewhere = 1_000_000

  /// Labels are in a record's stored message, which is decoded for each. What it has beyond a few KiB
  /// is one long field, which is only copied.
  static func work(toDecode bytes: Int) -> Int { 12 + min(bytes, 8 << 10) / 16 + bytes / 1_024 }

  /// About how many comparisons a record costs, if its values are not known.
  var weight: Int { terms.reduce(0) { $0 + ($1.op == .has ? 4 : 1) } }

  /// Whether a record matches; nil if that depends on values that are unknown.
  func verdict(_ value: (Term) -> Value) -> Bool? { expression.verdict(value) }
}

extension Filter.Expression {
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
  /// Without its negation.
  fileprivate func holds(for value: Filter.Value) -> Bool? {
    switch value {
    case .unknown: return nil
    case .none: return false
    case .decided(let holds): return holds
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

  func work(for value: Filter.Value) -> Int {
    if case .bytes(let found) = value { return 1 + found.utf8.count / 16 }
    guard case .text(let found) = value else { return 1 }
    let isByBytes = op != .has || search != nil || exactSearch != nil && TextSearch.isSimple(found)
    return 1 + (isByBytes ? found.utf8.count / 16 : found.utf8.count + text.utf8.count)
  }
}
