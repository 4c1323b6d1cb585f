import Units

/// A term of a filter about a value in a JSON payload.
struct PayloadTerm: Sendable, Hashable {
  enum Step: Sendable, Hashable {
    case key(Bytes)
    case index(Int)
  }

  enum Value: Sendable, Hashable {
    case string(ArraySlice<UInt8>)
    case number(ExactNumber)
    /// `true`, `false` or `null`.
    case keyword(initial: UInt8)
  }

  static let maxSteps = 16

  var path: [Step]
  var op: Filter.Operator
  /// Nil in `:*`.
  var value: Value?
  /// The value as text, which `:` looks for in a string and among an object's keys.
  var text: Bytes
  /// Stands for the term in sets of terms.
  var bit: UInt64

  /// Compares with a whole value, which is nil for an array or an object. The time depends only on the
  /// term's length.
  func holds(for found: Value?) -> Bool {
    guard let value else { return true }
    if found == value { return op.holds(0, 0) }
    switch (found, value) {
    case (.string(let left)?, .string(let right)):
      return op.holds(left.lexicographicallyPrecedes(right) ? -1 : 1, 0)
    case (.number(let left)?, .number(let right)): return op.holds(left, right)
    default: return op == .notEqual
    }
  }
}
