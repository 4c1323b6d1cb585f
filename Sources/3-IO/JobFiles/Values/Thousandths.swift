/// Converts between decimal numbers and the API's fields in thousandths, without floating point.
package enum Thousandths {
  /// Returns 500 for `0.5`. Returns nil for more than three decimals, or if the value is too large.
  package static func parse(_ text: String) -> UInt64? {
    let parts = text.split(separator: ".", omittingEmptySubsequences: false)
    let fraction = parts.count == 2 ? parts[1] : ""
    let digits = String(parts[0] + fraction)
    guard parts.count <= 2, fraction.count <= 3, !digits.isEmpty, digits.allSatisfy(\.isNumber)
    else {
      return nil
    }
    return UInt32(digits + String(repeating: "0", count: 3 - fraction.count)).map { UInt64($0) }
  }

  /// Returns `0.5` for 500, and `2.0` for 2000.
  package static func text(_ value: UInt64) -> String {
    var fraction = String(1_000 + value % 1_000).dropFirst()
    while fraction.count > 1, fraction.last == "0" { fraction.removeLast() }
    return "\(value / 1_000).\(fraction)"
  }
}
