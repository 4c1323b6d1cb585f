import Units

/// The part of a stream that the scanners read, together with the ranges that they have marked to
/// be hidden.
struct MarkedText: Sendable {
  enum Ending { case open, complete, cut }

  var bytes: Bytes = []
  var ending = Ending.open
  /// The ranges to hide. They are unordered and may overlap.
  var hidden: [Range<Int>] = []

  mutating func hide(_ range: Range<Int>) {
    guard !range.isEmpty else { return }
    if let last = hidden.last, (last.lowerBound...last.upperBound).contains(range.lowerBound) {
      hidden[hidden.count - 1] = last.lowerBound..<max(last.upperBound, range.upperBound)
    } else {
      hidden.append(range)
    }
  }

  /// Thrown when a scanner needs more input to decide.
  struct Undecided: Error {}

  /// Returns the byte at `index`. Beyond the end of a closed stream, returns a newline.
  func byte(at index: Int) throws(Undecided) -> UInt8 {
    if index < bytes.count { return bytes[index] }
    if ending == .open { throw Undecided() }
    return .newline
  }
}
