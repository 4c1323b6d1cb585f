/// A regular expression that reports the byte ranges of its matches, in time linear in the input
/// size.
public struct TextPattern: Sendable {
  public struct Problem: Error {
    public let message: String
  }

  private let pattern: Pattern
  private let beginnings: [Bool]
  /// Bytes that every match contains. Searching for them first is much cheaper than running the
  /// automaton.
  private let literal: [UInt8]

  public init(_ source: String, maxStates: Int) throws(Problem) {
    var parser = PatternParser(source)
    do {
      let tree = try parser.parse()
      literal = TextPattern.literal(in: tree, parser)
    } catch {
      throw Problem(message: error.message)
    }
    guard let pattern = try? Pattern(source, maxStates: maxStates) else {
      throw Problem(
        message: """
          the pattern is too large (more than \(maxStates) elements once repetitions are \
          expanded): use + instead of a large repetition count
          """)
    }
    self.pattern = pattern
    beginnings = pattern.beginnings()
  }

  public var matchesEmptyText: Bool {
    var budget = WorkBudget(units: .max)
    return (try? pattern.occurs(in: "", &budget)) == true
  }

  /// Returns the ranges of all bytes that are part of a match. Invalid UTF-8 is read as U+FFFD.
  public func ranges(in bytes: ArraySlice<UInt8>, _ budget: inout WorkBudget) throws(WorkBudget
    .Exceeded) -> [Range<Int>]
  {
    guard hasLiteral(bytes) else { return [] }
    var (scalars, offsets) = ([Unicode.Scalar](), [bytes.startIndex])
    scalars.reserveCapacity(bytes.count)
    offsets.reserveCapacity(bytes.count + 1)
    var (parser, input, offset) = (UTF8.ForwardParser(), bytes.makeIterator(), bytes.startIndex)
    while true {
      switch parser.parseScalar(from: &input) {
      case .valid(let encoded):
        scalars.append(UTF8.decode(encoded))
        offset += encoded.count
      case .error(let length):
        scalars.append("\u{FFFD}")
        offset += length
      case .emptyInput:
        return try pattern.ranges(in: scalars, beginnings: beginnings, &budget).map {
          offsets[$0.lowerBound]..<offsets[$0.upperBound]
        }
      }
      offsets.append(offset)
    }
  }

  private func hasLiteral(_ bytes: ArraySlice<UInt8>) -> Bool {
    guard let first = literal.first else { return true }
    return bytes.indices.contains { bytes[$0] == first && bytes[$0...].starts(with: literal) }
  }

  /// Returns the longest run of literal ASCII characters that a match must contain, truncated to 8.
  private static func literal(in node: PatternNode, _ parser: PatternParser) -> [UInt8] {
    switch node {
    case .character(let index):
      let set = parser.sets[index]
      guard !set.isInverted, set.categories.isEmpty, set.ranges.count == 1,
        let range = set.ranges.first,
        range.count == 1, range.lowerBound < 0x80
      else { return [] }
      return [UInt8(range.lowerBound)]
    case .lookaround(let index, isNegated: false):
      return literal(in: parser.lookarounds[index].body, parser)
    case .repeated(let inner, let minimum, _) where minimum > 0: return literal(in: inner, parser)
    case .sequence(let parts):
      var (longest, run) = ([UInt8](), [UInt8]())
      for part in parts {
        let own = literal(in: part, parser)
        if case .character = part, !own.isEmpty { run += own } else { run = [] }
        for found in [own, run] where found.count > longest.count { longest = found }
      }
      return Array(longest.prefix(8))
    default: return []
    }
  }
}
