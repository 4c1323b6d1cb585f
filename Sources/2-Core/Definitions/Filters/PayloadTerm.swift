package import Units

/// A filter term that tests a value in a JSON payload.
package struct PayloadTerm: Sendable, Hashable {
  package enum Step: Sendable, Hashable {
    case key(Bytes)
    case index(Int)
  }

  package enum Value: Sendable, Hashable {
    case string(ArraySlice<UInt8>)
    case number(ExactNumber)
    /// `true`, `false` or `null`.
    case keyword(initial: UInt8)
  }

  static let maxSteps = 16

  package var path: [Step]
  package var op: Filter.Operator
  /// The value to compare with, or nil for the presence test `:*`.
  package var value: Value?
  /// The value as text. The `:` operator searches for it in a string and among the keys of an
  /// object.
  package var text: Bytes
  /// The bit that represents this term in a set of terms.
  package var bit: UInt64
  /// In a step's condition, the field and the path that the unquoted right side names instead of a value.
  /// It is empty if that side is a shell variable.
  package var other: [Step]?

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

  package init(
    path: [PayloadTerm.Step], op: Filter.Operator, value: PayloadTerm.Value? = nil, text: Bytes,
    bit: UInt64, other: [PayloadTerm.Step]? = nil
  ) {
    self.path = path
    self.op = op
    self.value = value
    self.text = text
    self.bit = bit
    self.other = other
  }
}
