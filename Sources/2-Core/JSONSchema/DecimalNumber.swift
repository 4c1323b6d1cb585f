import Units

/// The exact value of a JSON number: `digits` × 10^`exponent`. Binary floating point would not do,
/// because there 0.3 is not a multiple of 0.1.
struct DecimalNumber: Hashable, Comparable, Sendable {
  private(set) var isNegative = false
  /// The significant digits, each from 0 to 9, without leading or trailing zeros. Empty for zero.
  private(set) var digits: Bytes = []
  private(set) var exponent = 0

  /// Larger exponents are clamped to this value, which is far beyond any number that a schema may
  /// contain.
  private static let maxExponent = 1 << 50
  /// The maximum number of digits in a divisor, chosen so that ten times a remainder fits in 64
  /// bits.
  static let maxDivisor = 18

  /// - Precondition: `text` is a valid JSON number.
  init(_ text: String) {
    var isFraction = false
    var isExponent = false
    var isExponentNegative = false
    var written = 0
    for byte in text.utf8 {
      switch byte {
      case UInt8(ascii: "-"): if isExponent { isExponentNegative = true } else { isNegative = true }
      case UInt8(ascii: "+"): break
      case UInt8(ascii: "."): isFraction = true
      case UInt8(ascii: "e"), UInt8(ascii: "E"): isExponent = true
      default:
        let digit = byte - UInt8(ascii: "0")
        if isExponent {
          written = min(written * 10 + Int(digit), DecimalNumber.maxExponent)
          continue
        }
        if digit != 0 || !digits.isEmpty { digits.append(digit) }
        if isFraction { exponent -= 1 }
      }
    }
    exponent += isExponentNegative ? -written : written
    while digits.last == 0 {
      digits.removeLast()
      exponent += 1
    }
    if digits.isEmpty { (isNegative, exponent) = (false, 0) }
  }

  var isInteger: Bool { exponent >= 0 }
  var isPositive: Bool { !isNegative && !digits.isEmpty }

  /// The value as a non-negative integer, clamped to `Int.max` if it is very large. Nil for a
  /// negative number or a fraction.
  var count: Int? {
    guard isInteger, !isNegative else { return nil }
    guard digits.count + exponent <= 18 else { return .max }
    return (0..<exponent).reduce(digits.reduce(0) { $0 * 10 + Int($1) }) { value, _ in value * 10 }
  }

  static func < (left: DecimalNumber, right: DecimalNumber) -> Bool {
    guard left.isNegative == right.isNegative else { return left.isNegative }
    return left.isNegative ? right.isNearerToZero(than: left) : left.isNearerToZero(than: right)
  }

  private func isNearerToZero(than other: DecimalNumber) -> Bool {
    if digits.isEmpty || other.digits.isEmpty { return !other.digits.isEmpty }
    let (own, others) = (digits.count + exponent, other.digits.count + other.exponent)
    return own == others ? digits.lexicographicallyPrecedes(other.digits) : own < others
  }

  /// - Precondition: the divisor is positive and has at most `maxDivisor` digits.
  func isMultiple(of divisor: DecimalNumber) -> Bool {
    if digits.isEmpty { return true }
    // The last digit is not 0, so dividing by a power of ten would leave a fraction.
    guard exponent >= divisor.exponent else { return false }
    let modulus = divisor.digits.reduce(UInt64(0)) { $0 * 10 + UInt64($1) }
    var rest = digits.reduce(UInt64(0)) { ($0 * 10 + UInt64($1)) % modulus }
    // The modulus contains the factors 2 and 5 fewer than 64 times, so further zeros do not change
    // the result.
    for _ in 0..<min(exponent - divisor.exponent, 64) where rest != 0 { rest = rest * 10 % modulus }
    return rest == 0
  }
}
