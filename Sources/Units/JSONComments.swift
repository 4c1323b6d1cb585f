/// What people add to JSON that they write by hand: comments, and a comma after the last element.
/// Both become spaces, so that everything else keeps its line and column.
public enum JSONComments {
  private static let (space, quote) = (UInt8(ascii: " "), UInt8(ascii: "\""))
  private static let (slash, star) = (UInt8(ascii: "/"), UInt8(ascii: "*"))

  /// The text without `//` and `/* */` comments. One that is never closed stays, for the parser to
  /// refuse.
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

  /// The text without comments and last commas.
  public static func strict(_ text: Bytes) -> Bytes {
    var result = blanked(text)
    var (index, previous, comma) = (0, UInt8(ascii: ","), Int?.none)
    while index < result.count {
      let byte = result[index]
      if byte > space {
        if let comma, "]}".utf8.contains(byte) { result[comma] = space }
        // A comma that follows no value is a mistake, and stays.
        comma = byte == UInt8(ascii: ",") && !"[{,:".utf8.contains(previous) ? index : nil
        previous = byte
      }
      index = endOfToken(at: index, in: result)
    }
    return result
  }

  /// The index after the string that begins at `start`, or after any other byte. A string that is
  /// not closed is an error of its own line.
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
