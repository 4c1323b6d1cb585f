import Units

/// Finds secret values in all their forms. Long forms are searched for in pieces, which bounds both
/// the work per byte and the amount of input that a stream holds back.
public struct SecretValues: Hashable, Sendable {
  private static let maxPieceBytes = 96
  /// The minimum length of a full line of wrapped base64, which is wrapped at 60, 64 or 76
  /// characters.
  private static let minWrappedBytes = 60

  /// The pieces to search for, sorted so that pieces with a common prefix are adjacent.
  private let pieces: [Bytes]
  /// A filter indexed by a hash of four bytes, which says whether any piece may begin with those
  /// bytes.
  private var beginnings: [Bool] = []

  init(_ values: [Bytes]) {
    var all = Set<Bytes>()
    for value in values {
      for form in SecretForms.all(of: value) {
        for start in stride(from: 0, to: form.count, by: Self.maxPieceBytes) {
          all.insert(Bytes(form.prefix(start + Self.maxPieceBytes).suffix(Self.maxPieceBytes)))
        }
      }
    }
    pieces = all.sorted { $0.lexicographicallyPrecedes($1) }
    guard !pieces.isEmpty else { return }
    beginnings = [Bool](repeating: false, count: 1 << 16)
    for piece in pieces {
      beginnings[Self.slot(piece.prefix(4).reduce(0) { $0 << 8 | UInt32($1) })] = true
    }
  }

  public var isEmpty: Bool { pieces.isEmpty }

  public func mask(_ text: String) -> String { isEmpty ? text : Masker(only: self).mask(text) }

  private static func slot(_ word: UInt32) -> Int { Int((word &* 0x9E37_79B1) &>> 16) }

  /// Marks the secrets that begin at or after `first`. Returns the first position that needs more
  /// input.
  func scan(_ text: inout MarkedText, from first: Int) -> Int {
    let (bytes, count) = (text.bytes, text.bytes.count)
    guard !isEmpty else { return count }
    var (end, word) = (first, UInt32(0))
    while end < count {
      let byte = bytes[end]
      word = word &<< 8 | UInt32(byte)
      if beginnings[Self.slot(word)], end - 3 >= first, !mark(at: end - 3, &text) { return end - 3 }
      // The first four bytes of a value may straddle a line wrap.
      if byte.isLineEnd, Self.isWrap(at: end, bytes) {
        for start in max(first, end - 3)..<end where !mark(at: start, &text) { return start }
      }
      end += 1
    }
    return (max(first, count - 3)..<count).first { !mark(at: $0, &text) } ?? count
  }

  /// Marks the secret at `start`, if there is one. Returns false if more input is needed to decide.
  private func mark(at start: Int, _ text: inout MarkedText) -> Bool {
    for skipsWraps in [true, false] {
      let match = match(at: start, text.bytes, skipsWraps: skipsWraps)
      if match.isOpen, text.ending == .open { return false }
      text.hide(start..<(match.isOpen && text.ending == .cut ? text.bytes.count : match.end))
      if !match.hasSkipped { break }
    }
    return true
  }

  /// Returns the end of the longest piece that matches at `start`, and whether the input ends in
  /// the middle of a longer piece.
  private func match(at start: Int, _ bytes: Bytes, skipsWraps: Bool) -> (
    end: Int, isOpen: Bool, hasSkipped: Bool
  ) {
    var (low, high) = (0, pieces.count)
    var (index, depth, end, hasSkipped) = (start, 0, start, false)
    while low < high, index < bytes.count {
      let byte = bytes[index]
      index += 1
      if skipsWraps, depth > 0, byte.isLineEnd, Self.isWrap(at: index - 1, bytes) {
        if byte == .carriageReturn, index < bytes.count, bytes[index] == .newline { index += 1 }
        hasSkipped = true
        continue
      }
      low = firstPiece(in: low..<high) { $0[depth] >= byte }
      high = firstPiece(in: low..<high) { $0[depth] > byte }
      depth += 1
      if low < high, pieces[low].count == depth { (low, end) = (low + 1, index) }
    }
    return (end, low < high, hasSkipped)
  }

  private func firstPiece(in range: Range<Int>, where holds: (Bytes) -> Bool) -> Int {
    var (low, high) = (range.lowerBound, range.upperBound)
    while low < high {
      let middle = (low + high) / 2
      if holds(pieces[middle]) { high = middle } else { low = middle + 1 }
    }
    return low
  }

  /// Whether a full line of base64 ends at `end`. Hexadecimal text does not count, so that a line
  /// that ends in a hash is not held back until the next line.
  private static func isWrap(at end: Int, _ bytes: Bytes) -> Bool {
    let start = bytes.start(before: end, limit: minWrappedBytes, while: \.isBase64)
    return end - start == minWrappedBytes
      && !bytes[start..<end].allSatisfy { $0.isDigit || $0.isOne(of: "abcdef") }
  }
}
