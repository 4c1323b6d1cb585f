import Messages
import Units

/// The state of one validation of a value. Each check function returns whether the value satisfies
/// its keywords.
struct Validator {
  typealias Exceeded = WorkBudget.Exceeded

  enum Token {
    case member(String)
    case item(Int)
  }

  let rules: [Rules]
  let maximum: Int
  var budget: WorkBudget
  var mismatches: [Mismatch] = []
  var path: [Token] = []
  /// True while only the result matters and mismatches are not recorded, as for the schema of
  /// `not`.
  var isQuiet = false
  var depth = 0

  /// The maximum nesting of schemas, which allows four for each level of the deepest JSON value.
  static let maxDepth = 4 * JSON.depthLimit

  /// Whether validation can stop after a mismatch, because no further mismatches would be recorded.
  var isDone: Bool { isQuiet || mismatches.count >= maximum }

  /// Records a mismatch at the current location, or at its property `name`. Always returns false.
  mutating func refuse(_ message: @autoclosure () -> String, member name: String? = nil) -> Bool {
    guard !isDone else { return false }
    let pointer = (path + (name.map { [.member($0)] } ?? [])).map { token in
      switch token {
      case .member(let name): "/" + name.shortened().pointerToken
      case .item(let index): "/\(index)"
      }
    }
    mismatches.append(Mismatch(pointer: pointer.joined(), message: message()))
    return false
  }

  mutating func check(_ value: JSON, _ schema: Int) throws(Exceeded) -> Bool {
    try budget.spend(WorkBudget.step)
    guard depth < Validator.maxDepth else { throw .depth }
    depth += 1
    defer { depth -= 1 }
    if rules[schema].allowsNothing { return refuse("is not allowed") }
    guard try hasType(value, schema) else {
      let (wanted, found) = (rules[schema].types, Types.of(value))
      let isFraction = found == .number && wanted.contains(.integer)
      return refuse("must be \(wanted.words), not \(isFraction ? "a fraction" : found.words)")
    }
    var isValid =
      switch value {
      case .null, .bool: true
      case .number(let text): try check(number: text, schema)
      case .string(let text): try check(text: text, schema)
      case .array(let items): try check(items: items, schema)
      case .object(let members): try check(members: members, schema)
      }
    if !isValid && isDone { return false }
    for choice in rules[schema].choices {
      if try !choice.canonicalForms.contains(canonicalForm(of: value)) {
        isValid = refuse(choice.message)
      }
    }
    if !isValid && isDone { return false }
    return try checkInPlace(value, schema) && isValid
  }

  mutating func check(_ value: JSON, _ schema: Int, at token: Token) throws(Exceeded) -> Bool {
    if isQuiet { return try check(value, schema) }
    path.append(token)
    defer { path.removeLast() }
    return try check(value, schema)
  }

  /// Checks without recording mismatches.
  mutating func satisfies(_ value: JSON, _ schema: Int) throws(Exceeded) -> Bool {
    let wasQuiet = isQuiet
    isQuiet = true
    defer { isQuiet = wasQuiet }
    return try check(value, schema)
  }

  mutating func canonicalForm(of value: JSON) throws(Exceeded) -> Bytes {
    let form = value.canonicalForm
    let isPlain = Types.of(value).isDisjoint(with: [.array, .object])
    try budget.spend(WorkBudget.step + form.count * (isPlain ? 1 : 4))
    return form
  }

  mutating func check(count: Int, _ size: Rules.Size, _ noun: String, _ plural: String) -> Bool {
    func words(_ count: Int) -> String { "\(count) \(count == 1 ? noun : plural)" }
    if count < size.minimum { return refuse("must have at least \(words(size.minimum))") }
    return count <= size.maximum || refuse("must have at most \(words(size.maximum))")
  }

  // MARK: Numbers and strings

  private mutating func hasType(_ value: JSON, _ schema: Int) throws(Exceeded) -> Bool {
    let types = rules[schema].types
    if types.contains(Types.of(value)) { return true }
    guard case .number(let text) = value, types.contains(.integer) else { return false }
    try budget.spend(text.utf8.count)
    return DecimalNumber(text).isInteger
  }

  private mutating func check(number text: String, _ schema: Int) throws(Exceeded) -> Bool {
    if rules[schema].bounds.isEmpty { return true }
    try budget.spend(WorkBudget.step + 2 * text.utf8.count)
    let number = DecimalNumber(text)
    var isValid = true
    for bound in rules[schema].bounds {
      let (holds, words) =
        switch bound.kind {
        case .minimum: (number >= bound.number, "at least")
        case .exclusiveMinimum: (number > bound.number, "greater than")
        case .maximum: (number <= bound.number, "at most")
        case .exclusiveMaximum: (number < bound.number, "less than")
        case .multipleOf: (number.isMultiple(of: bound.number), "a multiple of")
        }
      if !holds { isValid = refuse("must be \(words) \(bound.text)") }
    }
    return isValid
  }

  private mutating func check(text: String, _ schema: Int) throws(Exceeded) -> Bool {
    var isValid = true
    if rules[schema].length.isLimited {
      try budget.spend(text.utf8.count / 2)
      isValid = check(
        count: text.unicodeScalars.count, rules[schema].length, "character", "characters")
    }
    if let pattern = rules[schema].pattern, try !pattern.occurs(in: text, &budget) {
      isValid = refuse("must match the pattern \(pattern.source.shortened())")
    }
    return isValid
  }

  // MARK: Other schemas for the same value

  private mutating func checkInPlace(_ value: JSON, _ schema: Int) throws(Exceeded) -> Bool {
    var isValid = true
    for other in rules[schema].allOf {
      if try !check(value, other) { isValid = false }
      if !isValid && isDone { return false }
    }
    if !rules[schema].anyOf.isEmpty, try matches(value, rules[schema].anyOf, maximum: 1) == 0 {
      isValid = try refuse(value, matchingNoneOf: rules[schema].anyOf, "anyOf")
    }
    if !rules[schema].oneOf.isEmpty {
      switch try matches(value, rules[schema].oneOf, maximum: 2) {
      case 0: isValid = try refuse(value, matchingNoneOf: rules[schema].oneOf, "oneOf")
      case 1: break
      default:
        isValid = refuse("must match exactly one of the 'oneOf' schemas, but matches several")
      }
    }
    if let other = rules[schema].not, try satisfies(value, other) {
      isValid = refuse("must not match the 'not' schema")
    }
    if !isValid && isDone { return false }
    guard let condition = rules[schema].condition,
      let branch = try satisfies(value, condition) ? rules[schema].then : rules[schema].otherwise
    else { return isValid }
    return try check(value, branch) && isValid
  }

  private mutating func matches(_ value: JSON, _ schemas: [Int], maximum: Int) throws(Exceeded)
    -> Int
  {
    var count = 0
    for schema in schemas where count < maximum {
      if try satisfies(value, schema) { count += 1 }
    }
    return count
  }

  /// Reports that a value matches none of the alternatives. If only one alternative accepts the
  /// value's type, as in "an address or null", this reports that alternative's mismatches, which
  /// are more informative.
  private mutating func refuse(
    _ value: JSON, matchingNoneOf schemas: [Int], _ keyword: String
  ) throws(Exceeded) -> Bool {
    guard !isDone else { return false }
    var fitting: [Int] = []
    for schema in schemas {
      try budget.spend(rules[schema].allOf.count)
      var fits = true
      for part in [schema] + rules[schema].allOf where fits { fits = try hasType(value, part) }
      if fits { fitting.append(schema) }
    }
    if fitting.count == 1 { return try check(value, fitting[0]) }
    return refuse("must match one of the '\(keyword)' schemas")
  }
}
