import JSONSchema
import Units

/// Regular expressions whose matches are hidden.
public struct MaskingRules: Hashable, Sendable {
  private static let maxStates = 1_000
  /// For all rules together, so that they cannot keep a worker from renewing its leases.
  private static let maxWorkPerByte = 256

  private let rules: [String]
  /// Nil for a rule that this build cannot read.
  private let patterns: [TextPattern?]

  init(_ rules: [String]) {
    self.rules = rules
    patterns = rules.map { try? TextPattern($0, maxStates: Self.maxStates) }
  }

  public static func == (left: Self, right: Self) -> Bool { left.rules == right.rules }

  public func hash(into hasher: inout Hasher) { hasher.combine(rules) }

  var isEmpty: Bool { patterns.isEmpty }

  /// What is wrong with a rule; nil if nothing is.
  public static func problem(of rule: String) -> String? {
    do {
      return try TextPattern(rule, maxStates: maxStates).matchesEmptyText
        ? "the rule matches the empty text: it has to take a character, as with + in place of *"
        : nil
    } catch {
      return error.message
    }
  }

  /// Nil if a rule cannot be read, or the line takes too much work.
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
