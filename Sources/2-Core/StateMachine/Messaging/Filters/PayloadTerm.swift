import Units

/// A filter term that tests a value in a JSON payload.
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
  /// The value to compare with, or nil for the presence test `:*`.
  var value: Value?
  /// The value as text. The `:` operator searches for it in a string and among the keys of an
  /// object.
  var text: Bytes
  /// The bit that represents this term in a set of terms.
  var bit: UInt64
  /// In a step's condition, the field and the path that the unquoted right side names instead of a value.
  /// It is empty if that side is a shell variable.
  var other: [Step]?

  /// Compares the term with a complete value. `found` is nil for an array or an object. The running
  /// time depends only on the length of the term.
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
