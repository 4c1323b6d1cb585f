import Units

/// The part of a stream that scanners read, with the ranges that they want hidden.
struct MarkedText: Sendable {
  enum Ending { case open, complete, cut }

  var bytes: Bytes = []
  var ending = Ending.open
  /// In any order; they may overlap.
  var hidden: [Range<Int>] = []

  mutating func hide(_ range: Range<Int>) {
    guard !range.isEmpty else { return }
    if let last = hidden.last, (last.lowerBound...last.upperBound).contains(range.lowerBound) {
      hidden[hidden.count - 1] = last.lowerBound..<max(last.upperBound, range.upperBound)
    } else {
      hidden.append(range)
    }
  }

  /// More input is needed to decide.
  struct Undecided: Error {}

  /// A line end stands for what lies behind the end of the stream.
  func byte(at index: Int) throws(Undecided) -> UInt8 {
    if index < bytes.count { return bytes[index] }
    if ending == .open { throw Undecided() }
    return .newline
  }
}
