/// The reason why a pattern cannot be used.
struct PatternError: Error, Hashable {
  var message: String
}

/// A node in the syntax tree of a regular expression.
indirect enum PatternNode {
  enum Assertion: Sendable { case start, end, wordBoundary, noWordBoundary }

  /// One character of the set at this index in `PatternParser.sets`.
  case character(Int)
  case assertion(Assertion)
  /// The lookaround at this index in `PatternParser.lookarounds`.
  case lookaround(Int, isNegated: Bool)
  case sequence([PatternNode])
  case alternatives([PatternNode])
  /// A nil `maximum` allows any number of repetitions.
  case repeated(PatternNode, minimum: Int, maximum: Int?)

  /// The pattern that matches the same strings when they are read backwards.
  var reversed: PatternNode {
    switch self {
    case .character, .assertion, .lookaround: self
    case .sequence(let parts): .sequence(parts.reversed().map(\.reversed))
    case .alternatives(let options): .alternatives(options.map(\.reversed))
    case .repeated(let inner, let minimum, let maximum):
      .repeated(inner.reversed, minimum: minimum, maximum: maximum)
    }
  }
}

/// Parses ECMA-262 regular expressions by code point. Backreferences are not supported, because a
/// finite automaton cannot match them.
struct PatternParser {
  private let text: [Unicode.Scalar]
  private var position = 0
  private var depth = 0
  private(set) var sets: [ScalarSet] = []
  /// The lookarounds of the pattern. Each one comes after the lookarounds nested in it.
  private(set) var lookarounds: [(body: PatternNode, isAhead: Bool)] = []

  static let maxDepth = 32

  init(_ source: String) { text = Array(source.unicodeScalars) }

  mutating func parse() throws(PatternError) -> PatternNode {
    let node = try alternatives()
    guard peek == nil else { throw fault("unmatched ')'") }
    return node
  }

  private var peek: Unicode.Scalar? { position < text.count ? text[position] : nil }

  private mutating func next() -> Unicode.Scalar? {
    defer { position += 1 }
    return peek
  }

  private mutating func consume(_ expected: String) -> Bool {
    guard position < text.count, text[position...].starts(with: expected.unicodeScalars) else {
      return false
    }
    position += expected.unicodeScalars.count
    return true
  }

  private mutating func take(while belongs: (Unicode.Scalar) -> Bool) -> String {
    var taken = ""
    while let scalar = peek, belongs(scalar) {
      taken.unicodeScalars.append(scalar)
      position += 1
    }
    return taken
  }

  private func fault(_ what: String) -> PatternError {
    PatternError(
      message: "invalid pattern near character \(min(position + 1, text.count)): \(what)")
  }

  // MARK: Structure

  private mutating func alternatives() throws(PatternError) -> PatternNode {
    var options: [PatternNode] = []
    repeat {
      var parts: [PatternNode] = []
      while let scalar = peek, scalar != "|", scalar != ")" { parts.append(try term()) }
      options.append(parts.count == 1 ? parts[0] : .sequence(parts))
    } while consume("|")
    return options.count == 1 ? options[0] : .alternatives(options)
  }

  private mutating func term() throws(PatternError) -> PatternNode {
    if consume("^") { return .assertion(.start) }
    if consume("$") { return .assertion(.end) }
    if consume("\\b") { return .assertion(.wordBoundary) }
    if consume("\\B") { return .assertion(.noWordBoundary) }
    if consume("(?=") { return try lookaround(isAhead: true, isNegated: false) }
    if consume("(?!") { return try lookaround(isAhead: true, isNegated: true) }
    if consume("(?<=") { return try lookaround(isAhead: false, isNegated: false) }
    if consume("(?<!") { return try lookaround(isAhead: false, isNegated: true) }
    let node = try atom()
    guard let (minimum, maximum) = try quantifier() else { return node }
    // A lazy repetition matches the same strings as a greedy one.
    _ = consume("?")
    return .repeated(node, minimum: minimum, maximum: maximum)
  }

  private mutating func quantifier() throws(PatternError) -> (Int, Int?)? {
    if consume("*") { return (0, nil) }
    if consume("+") { return (1, nil) }
    if consume("?") { return (0, 1) }
    guard consume("{") else { return nil }
    let minimum = take(while: ScalarSet.digit.contains)
    let maximum = consume(",") ? take(while: ScalarSet.digit.contains) : minimum
    guard consume("}"), let from = Int(minimum), maximum.isEmpty || Int(maximum) ?? -1 >= from
    else {
      throw fault("expected a repetition such as {3}, {3,} or {3,5}; use \\{ for a literal brace")
    }
    return (from, Int(maximum))
  }

  private mutating func atom() throws(PatternError) -> PatternNode {
    let set: ScalarSet
    switch next() {
    case "(": return try group()
    case "[": set = try characterClass()
    case ".": set = ScalarSet.lineEnd.outsideOfRanges
    case "\\":
      if let named = try namedSet() {
        set = named
      } else {
        let value = try escaped()
        set = ScalarSet([value...value])
      }
    case "*", "+", "?", "{", nil:
      position -= 1
      throw fault("there is nothing to repeat; escape the character with \\ to match it literally")
    case let scalar?: set = ScalarSet([scalar.value...scalar.value])
    }
    sets.append(set)
    return .character(sets.count - 1)
  }

  private mutating func lookaround(isAhead: Bool, isNegated: Bool) throws(PatternError)
    -> PatternNode
  {
    let body = try groupBody()
    lookarounds.append((body, isAhead))
    return .lookaround(lookarounds.count - 1, isNegated: isNegated)
  }

  private mutating func group() throws(PatternError) -> PatternNode {
    if consume("?<") {
      guard !take(while: ScalarSet.word.contains).isEmpty, consume(">") else {
        throw fault("a named group must begin with (?<name>")
      }
    } else if consume("?"), !consume(":") {
      throw fault("flags are not supported; a group must begin with (, (?: or (?<name>")
    }
    return try groupBody()
  }

  private mutating func groupBody() throws(PatternError) -> PatternNode {
    depth += 1
    defer { depth -= 1 }
    guard depth <= PatternParser.maxDepth else {
      throw fault("groups are nested more than \(PatternParser.maxDepth) levels deep")
    }
    let node = try alternatives()
    guard consume(")") else { throw fault("missing ')' at the end of a group") }
    return node
  }

  // MARK: Characters

  private mutating func characterClass() throws(PatternError) -> ScalarSet {
    let isInverted = consume("^")
    var ranges: [ClosedRange<UInt32>] = []
    var categories: Set<Unicode.GeneralCategory> = []
    while !consume("]") {
      if consume("[:") {
        throw fault("POSIX classes such as [:alpha:] are not supported; use a range such as a-zA-Z")
      }
      if consume("\\") {
        if let named = try namedSet() {
          ranges += named.ranges
          categories.formUnion(named.categories)
          continue
        }
        position -= 1
      }
      let first = try classCharacter()
      var last = first
      if position + 1 < text.count, text[position + 1] != "]", consume("-") {
        last = try classCharacter()
      }
      guard first <= last else { throw fault("a character range ends before it starts") }
      ranges.append(first...last)
    }
    return ScalarSet(ranges, categories: categories, isInverted: isInverted)
  }

  private mutating func classCharacter() throws(PatternError) -> UInt32 {
    guard let scalar = next() else { throw fault("missing ']' at the end of a character class") }
    guard scalar == "\\" else { return scalar.value }
    return consume("b") ? 0x08 : try escaped()
  }

  /// Parses a set such as `\d` after its backslash. Returns nil if the escape denotes a single
  /// character.
  private mutating func namedSet() throws(PatternError) -> ScalarSet? {
    let letter = next()
    switch letter {
    case "d": return .digit
    case "D": return ScalarSet.digit.outsideOfRanges
    case "w": return .word
    case "W": return ScalarSet.word.outsideOfRanges
    case "s": return .space
    case "S": return ScalarSet.space.outsideOfRanges
    case "p", "P": return try property(isInverted: letter == "P")
    default:
      position -= 1
      return nil
    }
  }

  private mutating func property(isInverted: Bool) throws(PatternError) -> ScalarSet {
    let name = consume("{") ? take { $0 != "}" } : ""
    let category = ScalarSet.category(name, isInverted: isInverted)
    guard let set = category ?? ScalarSet.property(name, isInverted: isInverted), consume("}")
    else {
      throw fault(
        "\\p needs the short name of a Unicode general category, such as \\p{L} or \\p{Lu}")
    }
    return set
  }

  /// Parses a single escaped character after its backslash.
  private mutating func escaped() throws(PatternError) -> UInt32 {
    guard let scalar = next() else { throw fault("the pattern ends with a backslash") }
    switch scalar {
    case "t": return 0x09
    case "n": return 0x0A
    case "v": return 0x0B
    case "f": return 0x0C
    case "r": return 0x0D
    case "0" where !(peek.map(ScalarSet.digit.contains) ?? false): return 0
    case "x": return try hex(digits: 2)
    case "u": return try codePoint()
    case "1"..."9", "k": throw fault("backreferences are not supported")
    case "0", "a"..."z", "A"..."Z": throw fault("the escape \\\(scalar) is not supported here")
    default: return scalar.value
    }
  }

  private mutating func codePoint() throws(PatternError) -> UInt32 {
    if consume("{") {
      guard let value = UInt32(take { $0.properties.isASCIIHexDigit }, radix: 16),
        value <= 0x10FFFF, consume("}")
      else { throw fault("expected a code point such as \\u{1F514}") }
      return value
    }
    let first = try hex(digits: 4)
    let start = position
    if (0xD800..<0xDC00).contains(first), consume("\\u"), let second = try? hex(digits: 4),
      (0xDC00..<0xE000).contains(second)
    {
      return 0x10000 + (first - 0xD800) << 10 + (second - 0xDC00)
    }
    position = start
    return first
  }

  private mutating func hex(digits: Int) throws(PatternError) -> UInt32 {
    var value: UInt32 = 0
    for _ in 0..<digits {
      guard let scalar = next(), scalar.isASCII, let digit = Character(scalar).hexDigitValue else {
        throw fault("expected \(digits) hexadecimal digits")
      }
      value = value << 4 | UInt32(digit)
    }
    return value
  }
}
