import JSONSchema

/// Regular expressions whose matches are hidden.
public struct MaskingRules: Hashable, Sendable {
  private static let maxStates = 1_000
  /// The work limit for all rules together, so that masking cannot keep a worker from renewing its
  /// leases.
  private static let maxWorkPerByte = 256

  private let rules: [String]
  /// The compiled rules. An element is nil if this build cannot parse the rule.
  private let patterns: [TextPattern?]

  init(_ rules: [String]) {
    self.rules = rules
    patterns = rules.map { try? TextPattern($0, maxStates: Self.maxStates) }
  }

  public static func == (left: Self, right: Self) -> Bool { left.rules == right.rules }

  public func hash(into hasher: inout Hasher) { hasher.combine(rules) }

  var isEmpty: Bool { patterns.isEmpty }

  /// Returns the reason why a rule is invalid, or nil if it is valid.
  public static func problem(of rule: String) -> String? {
    do {
      return try TextPattern(rule, maxStates: maxStates).matchesEmptyText
        ? """
        the rule matches the empty string: make it match at least one character, for example \
        with + instead of *
        """
        : nil
    } catch {
      return error.message
    }
  }

  /// Returns the ranges that the rules match, or nil if a rule cannot be parsed or the line exceeds
  /// the work limit.
  func ranges(in line: ArraySlice<UInt8>) -> [Range<Int>]? {
    var budget = WorkBudget(units: Self.maxWorkPerByte * (line.count + 32))
    var all: [Range<Int>] = []
    for pattern in patterns {
      guard let found = try? pattern?.ranges(in: line, &budget) else { return nil }
      all += found
    }
    return all
  }
}
