public import Units

/// The text of a YAML file, for finding positions and the likely cause of a syntax error.
struct SourceText {
  /// The text without its byte order mark.
  let bytes: Bytes

  init(_ text: Bytes) { bytes = text.starts(with: "\u{FEFF}".utf8) ? Bytes(text[3...]) : text }

  /// Refuses two things before libyaml sees them. It takes quadratic time for tag directives, and
  /// it treats three characters as line breaks that editors and YAML 1.2 do not.
  func check() throws(YAMLError) {
    for (offset, byte) in bytes.enumerated() {
      if byte == 0xC2 || byte == 0xE2 {
        for (character, code) in [("\u{85}", "0085"), ("\u{2028}", "2028"), ("\u{2029}", "2029")]
        where bytes[offset...].starts(with: character.utf8) {
          throw YAMLError(
            "the invisible line separator U+\(code) is not allowed", at: position(ofOffset: offset),
            hint: "delete it, or write it as \"\\u\(code)\" in double quotes")
        }
      } else if byte == UInt8(ascii: "%"), offset == 0 || endsLine(offset - 1),
        bytes[offset...].starts(with: "%TAG".utf8)
      {
        throw YAMLError(
          "tags are not supported", at: position(ofOffset: offset), hint: "remove the directive")
      }
    }
  }

  func position(ofOffset offset: Int) -> YAMLPosition {
    var position = YAMLPosition(line: 1, column: 1)
    for index in bytes.indices.prefix(offset) where !UTF8.isContinuation(bytes[index]) {
      position.column += 1
      if endsLine(index) { position = YAMLPosition(line: position.line + 1, column: 1) }
    }
    return position
  }

  /// The positions at which the spaces begin that precede a `#` with text directly after it.
  var tightComments: Set<YAMLPosition> {
    var (found, position) = (Set<YAMLPosition>(), YAMLPosition(line: 1, column: 1))
    var spaces: YAMLPosition?
    for index in bytes.indices where !UTF8.isContinuation(bytes[index]) {
      let byte = bytes[index]
      if byte == UInt8(ascii: "#"), let spaces, let next = bytes[(index + 1)...].first,
        next > 0x20, next != byte
      {
        found.insert(spaces)
      }
      if byte != 0x20, byte != 9 { spaces = nil } else if spaces == nil { spaces = position }
      position.column += 1
      if endsLine(index) { position = YAMLPosition(line: position.line + 1, column: 1) }
    }
    return found
  }

  /// Splits the line at a position.
  func line(at position: YAMLPosition) -> (before: String, after: String) {
    var (start, line) = (0, 1)
    while line < position.line, start < bytes.count {
      if endsLine(start) { line += 1 }
      start += 1
    }
    let text = String(decoding: bytes[start...].prefix { $0 != 10 && $0 != 13 }, as: UTF8.self)
    let (scalars, count) = (text.unicodeScalars, position.column - 1)
    return (String(scalars.prefix(count)), String(scalars.dropFirst(count)))
  }

  /// - Parameter start: Where the value begins that the parser was reading.
  func hint(at position: YAMLPosition, inValueAt start: YAMLPosition) -> String {
    let (before, after) = line(at: position)
    let opening = line(at: start).after.first
    if after.first == "\t" { return "indent with spaces, because YAML does not allow tabs here" }
    if after.hasPrefix("```") { return "remove the lines of the Markdown code fence" }
    // A colon without an ordinary space is text, so the parser may fail only on the next line.
    for number in [start.line, max(1, position.line - 1), position.line]
    where line(at: YAMLPosition(line: number, column: 1)).after.contains(":\u{A0}") {
      return "replace the no-break space after the colon on line \(number) with an ordinary space"
    }
    if opening == "*" {
      return #"put a value that begins with * in quotes, such as "*/5 * * * *""#
    }
    if let first = after.first, "@`%".contains(first) {
      return "put a value that begins with \(first) in quotes"
    }
    if opening == "\"", before.last == "\\" || after.first == "\\" || start.line == position.line {
      return #"check the closing quote, and write a backslash in double quotes as \\"#
    }
    if opening == "\"" || opening == "'" { return "check the closing quote" }
    if opening == "[" || opening == "{" {
      return "check the commas and the closing bracket, or put the value in quotes if it is text"
    }
    if after.first == ":" {
      return "check the indentation, and put a value that contains ': ' in quotes"
    }
    return before.allSatisfy { $0 == " " }
      ? "check the indentation, and that each key is followed by a colon and a space"
      : "put the whole value in quotes, or write it as a block after |"
  }

  private func endsLine(_ index: Int) -> Bool {
    bytes[index] == 10 || bytes[index] == 13 && bytes[(index + 1)...].first != 10
  }
}

extension YAMLPosition {
  /// Returns the parts of the line before and after this position.
  public func surroundings(in text: Bytes) -> (before: String, after: String) {
    SourceText(text).line(at: self)
  }
}
