/// Removes the comments and trailing commas that people add to hand-written JSON. Both are replaced
/// by spaces, so that everything else keeps its line and column.
public enum JSONComments {
  private static let (space, quote) = (UInt8(ascii: " "), UInt8(ascii: "\""))
  private static let (slash, star) = (UInt8(ascii: "/"), UInt8(ascii: "*"))

  /// Returns the text with its `//` and `/* */` comments replaced by spaces. An unterminated
  /// comment is kept, so that the parser rejects it.
  public static func blanked(_ text: Bytes) -> Bytes {
    var result = text
    var index = 0
    while index < text.count {
      let next = index + 1 < text.count ? text[index + 1] : 0
      guard text[index] == slash, next == slash || next == star else {
        index = endOfToken(at: index, in: text)
        continue
      }
      let end =
        next == slash
        ? text[index...].firstIndex(where: isLineEnd) ?? text.count
        : (index + 2..<text.count).dropLast().first { text[$0] == star && text[$0 + 1] == slash }
          .map { $0 + 2 }
      guard let end else { break }
      for position in index..<end where !isLineEnd(text[position]) { result[position] = space }
      index = end
    }
    return result
  }

  /// Returns the text with its comments and trailing commas replaced by spaces.
  public static func strict(_ text: Bytes) -> Bytes {
    var result = blanked(text)
    var (index, previous, comma) = (0, UInt8(ascii: ","), Int?.none)
    while index < result.count {
      let byte = result[index]
      if byte > space {
        if let comma, "]}".utf8.contains(byte) { result[comma] = space }
        // A comma that does not follow a value is a syntax error, so it is kept.
        comma = byte == UInt8(ascii: ",") && !"[{,:".utf8.contains(previous) ? index : nil
        previous = byte
      }
      index = endOfToken(at: index, in: result)
    }
    return result
  }

  /// Returns the index after the string that begins at `start`, or after any other single byte. An
  /// unterminated string ends with its line, so that the error is reported there.
  private static func endOfToken(at start: Int, in text: Bytes) -> Int {
    var index = start + 1
    guard text[start] == quote else { return index }
    var isEscaped = false
    while index < text.count, !isLineEnd(text[index]) {
      if text[index] == quote, !isEscaped { return index + 1 }
      isEscaped = !isEscaped && text[index] == UInt8(ascii: "\\")
      index += 1
    }
    return index
  }

  private static func isLineEnd(_ byte: UInt8) -> Bool { byte == 10 || byte == 13 }
}
