package import Units

/// Finds positions in valid JSON text and indents it. A parsed tree has no layout.
package enum JSONLayout {
  private static let (quote, backslash) = (UInt8(ascii: "\""), UInt8(ascii: "\\"))

  /// Returns the line on which the value at `path` starts. If that value does not exist, returns
  /// the line of the innermost enclosing value.
  ///
  /// - Parameter path: Object keys, and array indexes as strings.
  static func line(of path: [String], in text: Bytes) -> Int {
    var cursor = JSONCursor(text)
    var offset = cursor.skipValue().lowerBound
    for step in path {
      cursor = JSONCursor(text, at: offset)
      guard cursor.enter(Bytes(step.utf8)), let start = cursor.skipValue().first else { break }
      offset = start
    }
    return 1 + text.prefix(offset).count { $0 == UInt8(ascii: "\n") }
  }

  /// Formats JSON with one member or element per line, so that files can be compared with diff.
  package static func indented(_ text: Bytes) -> Bytes {
    var (result, depth, isOpening) = (Bytes(), 0, false)
    func breakLine() { result += [UInt8(ascii: "\n")] + Bytes(repeating: 0x20, count: 2 * depth) }
    forEachToken(in: text) { token in
      guard let first = token.first, first > 0x20 else { return }
      let closes = "}]".utf8.contains(first)
      if closes { depth -= 1 }
      if closes != isOpening { breakLine() }
      result += token
      isOpening = "{[".utf8.contains(first)
      if isOpening { depth += 1 }
      if first == UInt8(ascii: ",") { breakLine() }
      if first == UInt8(ascii: ":") { result.append(0x20) }
    }
    return result + [UInt8(ascii: "\n")]
  }

  /// Calls `body` with each string, and with each byte outside of strings.
  private static func forEachToken(in text: Bytes, _ body: (ArraySlice<UInt8>) -> Void) {
    var start = 0
    while start < text.count {
      var end = start + 1
      if text[start] == quote {
        while text[end] != quote { end += text[end] == backslash ? 2 : 1 }
        end += 1
      }
      body(text[start..<end])
      start = end
    }
  }
}
