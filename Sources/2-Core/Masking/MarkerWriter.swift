import Units

/// Replaces hidden bytes with markers that are no longer than those bytes. A line of JSON stays valid:
/// its punctuation is kept, and a number or an escape sequence is hidden as a whole.
struct MarkerWriter: Sendable {
  /// A line counts as JSON from a visible quote that follows only opening brackets and indentation, up
  /// to the first byte that JSON does not allow between strings.
  private enum Place { case lineStart, opening, string, betweenStrings, plain }

  static let maxTokenBytes = 32
  private static let literals = ["true", "false", "null"].map { Bytes($0.utf8) }

  /// The unfinished number, literal or escape sequence, which is held back.
  private(set) var token = Bytes()
  private var isTokenHidden = false
  private var place = Place.lineStart
  /// The number of asterisks in the marker at the end of the output so far.
  private var stars = 0

  mutating func show(_ bytes: ArraySlice<UInt8>, _ shown: inout Bytes) {
    var rest = bytes
    while !token.isEmpty, let byte = rest.popFirst() { add(byte, isHidden: false, &shown) }
    // Only the last line can matter for what is hidden next.
    if let end = rest.lastIndex(where: \.isLineEnd) {
      shown += rest[...end]
      (rest, place, stars) = (rest[(end + 1)...], .lineStart, 0)
    }
    while place != .plain, let byte = rest.popFirst() { add(byte, isHidden: false, &shown) }
    shown += rest
    if !rest.isEmpty { stars = 0 }
  }

  mutating func add(_ byte: UInt8, isHidden: Bool, _ shown: inout Bytes) {
    let isEscape = place == .string && !byte.isLineEnd && (byte == .backslash || !token.isEmpty)
    let isScalar = place == .betweenStrings && (byte.isDigit || byte.isOne(of: "+-.Etruefalsn"))
    if isEscape || isScalar && token.count < Self.maxTokenBytes {
      token.append(byte)
      if isHidden { isTokenHidden = true }
      if isEscape, token.count == (token.starts(with: "\\u".utf8) ? 6 : 2) { endToken(&shown) }
      return
    }
    if place == .betweenStrings, !byte.isOne(of: "{}[]:,\" \t\r\n") { place = .plain }
    endToken(&shown)
    let isKept = byte.isLineEnd || place == .betweenStrings || place == .string && byte == .quote
    write(byte, isHidden: isHidden && !isKept, &shown)
    switch place {
    case _ where byte.isLineEnd: place = .lineStart
    case .opening where byte == .quote && !isHidden: place = .string
    case .lineStart, .opening: place = !isHidden && byte.isOne(of: "{[ \t") ? .opening : .plain
    case .string: if byte == .quote { place = .betweenStrings }
    case .betweenStrings: if byte == .quote { place = .string }
    case .plain: break
    }
  }

  mutating func endToken(_ shown: inout Bytes) {
    if token.isEmpty { return }
    if place != .betweenStrings {
      for byte in token { write(byte, isHidden: isTokenHidden, &shown) }
    } else if isTokenHidden, token.count > 1, !Self.literals.contains(token) {
      shown += "\"\(Masker.marker.prefix(token.count - 2))\"".utf8
    } else {
      shown += token
    }
    (token, isTokenHidden) = ([], false)
  }

  private mutating func write(_ byte: UInt8, isHidden: Bool, _ shown: inout Bytes) {
    stars = isHidden ? stars + 1 : 0
    if stars <= Masker.marker.utf8.count { shown.append(isHidden ? UInt8(ascii: "*") : byte) }
  }
}
