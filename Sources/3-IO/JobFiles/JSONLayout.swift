package import Units

/// Indents valid JSON text. A parsed tree has no layout.
package enum JSONLayout {
  private static let (quote, backslash) = (UInt8(ascii: "\""), UInt8(ascii: "\\"))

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
