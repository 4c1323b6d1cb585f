import Units

/// An exact JSON number, whose magnitude is 0.`digits` times ten to the power of `exponent`.
package struct ExactNumber: Sendable, Hashable, Comparable {
  /// -1, 0 or 1.
  private var sign = 1
  /// The significant digits, without leading or trailing zeros.
  private var digits = Bytes()
  private var exponent = 0

  /// The largest exponent of a number in a filter. Exponents in payloads are clamped to a far
  /// larger value, so clamping never changes a comparison.
  static let maxExponent = 1_000_000_000

  /// - Parameter text: a valid JSON number.
  init(_ text: ArraySlice<UInt8>) {
    let zero = UInt8(ascii: "0")
    var (rest, isFraction) = (text, false)
    while let byte = rest.popFirst(), byte | 0x20 != UInt8(ascii: "e") {
      switch byte {
      case UInt8(ascii: "-"): sign = -1
      case UInt8(ascii: "."): isFraction = true
      case zero where digits.isEmpty: if isFraction { exponent -= 1 }
      default:
        digits.append(byte)
        if !isFraction { exponent += 1 }
      }
    }
    var written = 0
    for byte in rest where byte >= zero {
      written = min(written * 10 + Int(byte - zero), ExactNumber.maxExponent * 1_000)
    }
    exponent += rest.first == UInt8(ascii: "-") ? -written : written
    while digits.last == zero { digits.removeLast() }
    if digits.isEmpty { (sign, exponent) = (0, 0) }
  }

  var fitsFilter: Bool { abs(exponent - 1) <= ExactNumber.maxExponent }

  package static func < (left: ExactNumber, right: ExactNumber) -> Bool {
    guard left.sign == right.sign else { return left.sign < right.sign }
    let (smaller, larger) = left.sign < 0 ? (right, left) : (left, right)
    guard smaller.exponent == larger.exponent else { return smaller.exponent < larger.exponent }
    return smaller.digits.lexicographicallyPrecedes(larger.digits)
  }
}
