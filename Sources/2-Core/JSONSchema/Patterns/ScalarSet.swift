/// A set of code points: a class such as `[a-z\d]`, or a single character.
struct ScalarSet: Sendable {
  /// The code point ranges, sorted and disjoint.
  private(set) var ranges: [ClosedRange<UInt32>] = []
  /// Unicode general categories, as in `\p{Lu}`.
  private(set) var categories: Set<Unicode.GeneralCategory> = []
  private(set) var isInverted = false

  init(
    _ ranges: [ClosedRange<UInt32>], categories: Set<Unicode.GeneralCategory> = [],
    isInverted: Bool = false
  ) {
    for range in ranges.sorted(by: { $0.lowerBound < $1.lowerBound }) {
      if let last = self.ranges.last, range.lowerBound <= last.upperBound + 1 {
        self.ranges[self.ranges.count - 1] =
          last.lowerBound...max(last.upperBound, range.upperBound)
      } else {
        self.ranges.append(range)
      }
    }
    self.categories = categories
    self.isInverted = isInverted
  }

  func contains(_ scalar: Unicode.Scalar) -> Bool {
    var (low, high) = (0, ranges.count)
    while low < high {
      let middle = (low + high) / 2
      if ranges[middle].upperBound < scalar.value { low = middle + 1 } else { high = middle }
    }
    let isListed =
      low < ranges.count && ranges[low].lowerBound <= scalar.value
      || !categories.isEmpty && categories.contains(scalar.properties.generalCategory)
    return isListed != isInverted
  }

  /// The complement of `ranges`. It is expressed as ranges so that it can be merged into a
  /// character class.
  var outsideOfRanges: ScalarSet {
    var gaps: [ClosedRange<UInt32>] = []
    var next: UInt32 = 0
    for range in ranges {
      if next < range.lowerBound { gaps.append(next...range.lowerBound - 1) }
      next = range.upperBound + 1
    }
    return ScalarSet(next <= 0x10FFFF ? gaps + [next...0x10FFFF] : gaps)
  }

  // The classes of ECMA-262, in which digits and word characters are ASCII only.
  static let digit = ScalarSet([0x30...0x39])
  static let word = ScalarSet([0x30...0x39, 0x41...0x5A, 0x5F...0x5F, 0x61...0x7A])
  static let lineEnd = ScalarSet([0x0A...0x0A, 0x0D...0x0D, 0x2028...0x2029])
  static let space = ScalarSet([
    0x09...0x0D, 0x20...0x20, 0xA0...0xA0, 0x1680...0x1680, 0x2000...0x200A, 0x2028...0x2029,
    0x202F...0x202F, 0x205F...0x205F, 0x3000...0x3000, 0xFEFF...0xFEFF,
  ])

  /// Returns the set for `\p{L}` or `\p{Lu}`, or for `\P` if `isInverted` is true. Returns nil if
  /// no general category has this short name.
  static func category(_ name: String, isInverted: Bool) -> ScalarSet? {
    func isNamed(_ short: String) -> Bool { !name.isEmpty && short.hasPrefix(name) }
    guard categoryNames.keys.contains(where: isNamed) else { return nil }
    return ScalarSet(
      [], categories: Set(categoryNames.filter { isNamed($0.key) != isInverted }.values))
  }

  private static let categoryNames: [String: Unicode.GeneralCategory] = [
    "Lu": .uppercaseLetter, "Ll": .lowercaseLetter, "Lt": .titlecaseLetter, "Lm": .modifierLetter,
    "Lo": .otherLetter, "Mn": .nonspacingMark, "Mc": .spacingMark, "Me": .enclosingMark,
    "Nd": .decimalNumber, "Nl": .letterNumber, "No": .otherNumber, "Pc": .connectorPunctuation,
    "Pd": .dashPunctuation, "Ps": .openPunctuation, "Pe": .closePunctuation,
    "Pi": .initialPunctuation, "Pf": .finalPunctuation, "Po": .otherPunctuation, "Sm": .mathSymbol,
    "Sc": .currencySymbol, "Sk": .modifierSymbol, "So": .otherSymbol, "Zs": .spaceSeparator,
    "Zl": .lineSeparator, "Zp": .paragraphSeparator, "Cc": .control, "Cf": .format,
    "Cs": .surrogate, "Co": .privateUse, "Cn": .unassigned,
  ]
}
