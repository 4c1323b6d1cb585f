/// Applies the masking rules to each complete line. A line longer than `window` is scanned in
/// windows that overlap by half.
struct RuleScanner: Sendable {
  static let window = 8 << 10

  var position = 0
  /// The number of bytes after `position` that are known to contain no line break.
  private var length = 0
  /// Whether a match reached the end of a window and may continue beyond it.
  private var hidesRestOfLine = false
  private(set) var uncheckedLines = 0

  mutating func scan(_ text: inout MarkedText, _ rules: MaskingRules) {
    let bytes = text.bytes
    while position < bytes.count {
      let limit = min(bytes.count, position + Self.window)
      var end = position + length
      while end < limit, !bytes[end].isLineEnd { end += 1 }
      length = end - position
      let isFull = length == Self.window
      guard isFull || end < bytes.count || text.ending != .open else { return }
      if !isFull, end == bytes.count, text.ending == .cut {
        // The last word is incomplete, so hide it: a rule might have matched the complete word.
        text.hide(bytes.start(before: end, limit: length) { !$0.isBlank }..<end)
      }
      let found =
        hidesRestOfLine || length == 0 ? [position..<end] : rules.ranges(in: bytes[position..<end])
      if found == nil { uncheckedLines += 1 }
      let next = isFull ? position + Self.window / 2 : min(end + 1, bytes.count)
      hidesRestOfLine = false
      for range in found ?? [position..<end] {
        text.hide(range)
        if isFull, range.lowerBound < next, range.upperBound == end { hidesRestOfLine = true }
      }
      (position, length) = (next, 0)
    }
  }
}
