/// A regular expression compiled to a nondeterministic automaton. A search follows all states at
/// once (Thompson's method), so it reads each character once and never backtracks.
///
/// Each lookaround is a separate automaton. Before the main search, it reads the text once and
/// records the positions at which it matches. A lookbehind reads forwards. A lookahead is built in
/// reverse and reads backwards.
struct Pattern: Sendable {
  private enum State: Sendable {
    /// Consumes a character of the given set and continues with the next state.
    case character(set: Int32)
    case assertion(PatternNode.Assertion)
    case lookaround(Int32, isNegated: Bool)
    /// Continues with both the next state and the given state.
    case fork(Int32)
    case jump(Int32)
    case match
  }

  let source: String
  /// The main automaton begins at state 0.
  private var states: [State] = []
  private var lookarounds: [(start: Int32, isAhead: Bool)] = []
  private let sets: [ScalarSet]
  /// The number of nodes after repetitions are expanded. It bounds both the number of states and
  /// the work of building them.
  private(set) var size = 0

  /// The maximum `size` of all patterns of a schema together.
  static let maxStates = 50_000

  init(_ source: String, maxStates: Int = Pattern.maxStates) throws(PatternError) {
    var parser = PatternParser(source)
    let tree = try parser.parse()
    self.source = source
    sets = parser.sets
    try append(tree, maxStates)
    states.append(.match)
    for (body, isAhead) in parser.lookarounds {
      lookarounds.append((end, isAhead))
      try append(isAhead ? body.reversed : body, maxStates)
      states.append(.match)
    }
  }

  // MARK: Building

  private var end: Int32 { Int32(states.count) }

  /// Adds a placeholder state whose target is set later, and returns its index.
  private mutating func reserve() -> Int {
    states.append(.match)
    return states.count - 1
  }

  private mutating func append(_ node: PatternNode, _ limit: Int) throws(PatternError) {
    size += 1
    guard size <= limit else {
      throw PatternError(
        message: """
          the schema's patterns are too large (more than \(Pattern.maxStates) elements once \
          repetitions are expanded): use minLength and maxLength instead of large repetition \
          counts
          """)
    }
    switch node {
    case .character(let set): states.append(.character(set: Int32(set)))
    case .assertion(let assertion): states.append(.assertion(assertion))
    case .lookaround(let index, let isNegated):
      states.append(.lookaround(Int32(index), isNegated: isNegated))
    case .sequence(let parts): for part in parts { try append(part, limit) }
    case .alternatives(let options):
      var exits: [Int] = []
      for option in options.dropLast() {
        let fork = reserve()
        try append(option, limit)
        exits.append(reserve())
        states[fork] = .fork(end)
      }
      if let last = options.last { try append(last, limit) }
      for exit in exits { states[exit] = .jump(end) }
    case .repeated(let inner, let minimum, let maximum):
      for _ in 0..<minimum { try append(inner, limit) }
      var forks: [Int] = []
      for _ in 0..<(maximum.map { $0 - minimum } ?? 1) {
        forks.append(reserve())
        try append(inner, limit)
      }
      if maximum == nil { states.append(.jump(Int32(forks[0]))) }
      for fork in forks { states[fork] = .fork(end) }
    }
  }

  // MARK: Searching

  /// The state that all automata of one search share.
  private struct Search {
    /// For each state, the last position at which it was reached.
    var reached: [Int]
    /// For each lookaround evaluated so far, a bit set of the positions at which its body matches.
    var matches: [[UInt64]] = []

    func holds(_ lookaround: Int32, at position: Int) -> Bool {
      matches[Int(lookaround)][position / 64] >> UInt64(position % 64) & 1 == 1
    }
  }

  /// Whether the pattern matches anywhere in the text. O(characters × states).
  func occurs(in text: String, _ budget: inout WorkBudget) throws(WorkBudget.Exceeded) -> Bool {
    var search = try prepare(text.unicodeScalars, &budget)
    return try scan(text.unicodeScalars, backwardsFrom: nil, 0, &search, &budget) { _ in true }
  }

  /// Evaluates the lookarounds over the whole text.
  private func prepare(
    _ scalars: some BidirectionalCollection<Unicode.Scalar>, _ budget: inout WorkBudget
  ) throws(WorkBudget.Exceeded) -> Search {
    try budget.spend(2 * WorkBudget.step + states.count / 16)
    var search = Search(reached: [Int](repeating: -1, count: states.count))
    let length = lookarounds.isEmpty ? 0 : scalars.count
    for (start, isAhead) in lookarounds {
      try budget.spend(2 * WorkBudget.step)
      var bits = [UInt64](repeating: 0, count: length / 64 + 1)
      func note(_ position: Int) -> Bool {
        bits[position / 64] |= 1 << UInt64(position % 64)
        return false
      }
      if isAhead {
        _ = try scan(scalars.reversed(), backwardsFrom: length, start, &search, &budget, note)
      } else {
        _ = try scan(scalars, backwardsFrom: nil, start, &search, &budget, note)
      }
      search.matches.append(bits)
    }
    return search
  }

  /// Returns, for each ASCII character, whether a match can begin with it.
  func beginnings() -> [Bool] {
    var (open, seen, first) = ([Int32(0)], Set<Int32>(), Set<Int32>())
    while let index = open.popLast() {
      guard seen.insert(index).inserted else { continue }
      switch states[Int(index)] {
      case .character(let set): first.insert(set)
      case .assertion, .lookaround: open.append(index + 1)
      case .fork(let target): open += [target, index + 1]
      case .jump(let target): open.append(target)
      case .match: break
      }
    }
    return (UInt8(0)..<128).map { byte in
      first.contains { sets[Int($0)].contains(Unicode.Scalar(byte)) }
    }
  }

  /// Returns the union of all matches, in order. When several paths reach the same state, the path
  /// that began first continues, because its match covers the matches of the others.
  func ranges(in text: [Unicode.Scalar], beginnings: [Bool], _ budget: inout WorkBudget)
    throws(WorkBudget.Exceeded)
    -> [Range<Int>]
  {
    var search = try prepare(text, &budget)
    var found: [Range<Int>] = []
    var open: [(offset: Int32, start: Int)] = []
    var advanced = open
    for position in 0...text.count {
      let scalar = position < text.count ? text[position] : nil
      if advanced.isEmpty, let scalar, scalar.isASCII, !beginnings[Int(scalar.value)] { continue }
      var work = 0
      open.append((0, position))
      while let path = advanced.popLast() { open.append(path) }
      while let (offset, start) = open.popLast() {
        work += 1
        guard search.reached[Int(offset)] != position else { continue }
        search.reached[Int(offset)] = position
        switch states[Int(offset)] {
        case .match:
          var first = start
          while let last = found.last, last.upperBound >= first {
            first = min(first, found.removeLast().lowerBound)
          }
          if first < position { found.append(first..<position) }
        case .jump(let target): open.append((target, start))
        case .fork(let target):
          open.append((target, start))
          open.append((offset + 1, start))
        case .assertion(let assertion):
          let previous = position > 0 ? text[position - 1] : nil
          if Pattern.holds(assertion, previous, scalar) { open.append((offset + 1, start)) }
        case .lookaround(let index, let isNegated):
          if search.holds(index, at: position) != isNegated { open.append((offset + 1, start)) }
        case .character(let set):
          if !sets[Int(set)].categories.isEmpty { work += 8 }
          if let scalar, sets[Int(set)].contains(scalar) { advanced.append((offset + 1, start)) }
        }
      }
      try budget.spend(work)
    }
    return found
  }

  /// Starts an automaton at every position. Calls `isDone` with each position at which a match
  /// ends, and returns true as soon as `isDone` does.
  private func scan(
    _ text: some Sequence<Unicode.Scalar>, backwardsFrom length: Int?, _ start: Int32,
    _ search: inout Search, _ budget: inout WorkBudget, _ isDone: (Int) -> Bool
  ) throws(WorkBudget.Exceeded) -> Bool {
    var open: [Int32] = []
    var advanced: [Int32] = []
    var scalars = text.makeIterator()
    var previous: Unicode.Scalar?
    var position = length ?? 0
    while true {
      let scalar = scalars.next()
      var work = 0
      open.append(start)
      while let offset = open.popLast() {
        work += 1
        guard search.reached[Int(offset)] != position else { continue }
        search.reached[Int(offset)] = position
        switch states[Int(offset)] {
        case .match:
          guard isDone(position) else { continue }
          try budget.spend(work)
          return true
        case .jump(let target): open.append(target)
        case .fork(let target):
          open.append(target)
          open.append(offset + 1)
        case .assertion(let assertion):
          let (before, after) = length == nil ? (previous, scalar) : (scalar, previous)
          if Pattern.holds(assertion, before, after) { open.append(offset + 1) }
        case .lookaround(let index, let isNegated):
          if search.holds(index, at: position) != isNegated { open.append(offset + 1) }
        case .character(let set):
          // Lookups in the Unicode tables are slow.
          if !sets[Int(set)].categories.isEmpty { work += 8 }
          if let scalar, sets[Int(set)].contains(scalar) { advanced.append(offset + 1) }
        }
      }
      try budget.spend(work)
      guard scalar != nil else { return false }
      swap(&open, &advanced)
      previous = scalar
      position += length == nil ? 1 : -1
    }
  }

  private static func holds(
    _ assertion: PatternNode.Assertion, _ before: Unicode.Scalar?, _ after: Unicode.Scalar?
  ) -> Bool {
    func isWord(_ scalar: Unicode.Scalar?) -> Bool { scalar.map(ScalarSet.word.contains) ?? false }
    return switch assertion {
    case .start: before == nil
    case .end: after == nil
    case .wordBoundary: isWord(before) != isWord(after)
    case .noWordBoundary: isWord(before) == isWord(after)
    }
  }
}
