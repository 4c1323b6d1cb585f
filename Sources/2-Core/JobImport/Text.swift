import Units

/// The reason why a line or a timer is not imported.
struct Unimportable: Error {
  let reason: String

  init(_ reason: String) { self.reason = reason }
}

/// The lines of a file, whatever its encoding and line endings.
struct TextLines {
  /// The lines. Invalid UTF-8 is replaced with U+FFFD, which is harmless in a comment.
  private(set) var lines: [(text: String, isValid: Bool)] = []
  let hasCarriageReturns: Bool

  init(_ file: Bytes) {
    let marked = file.starts(with: [0xEF, 0xBB, 0xBF])
    let bytes = (try? TextFileDecoder.utf8(file)) ?? Bytes(file.dropFirst(marked ? 3 : 0))
    hasCarriageReturns = bytes.contains(13)
    let end: UInt8 = bytes.contains(10) ? 10 : 13
    for var line in bytes.split(separator: end, omittingEmptySubsequences: false) {
      while line.last == 13 { line.removeLast() }
      let isValid = String(validating: line, as: UTF8.self) != nil && !line.contains(0)
      lines.append((String(decoding: line, as: UTF8.self), isValid))
    }
  }
}

extension Unicode.Scalar {
  var isBlank: Bool { self == " " || self == "\t" }
  var isQuote: Bool { self == "\"" || self == "'" }
  var isDigit: Bool { value >= 0x30 && value <= 0x39 }
  var isLetter: Bool { value | 0x20 >= 0x61 && value | 0x20 <= 0x7A }
}

/// These helpers work on Unicode scalars, because a combining mark would merge with a quote or a
/// space into one character.
extension String {
  var trimmed: String { String(unicodeScalars.drop(while: \.isBlank)).trimmedAtEnd }

  var trimmedAtEnd: String {
    var rest = unicodeScalars[...]
    while rest.last?.isBlank == true { rest.removeLast() }
    return String(rest)
  }

  var words: [String] { unicodeScalars.split { $0.isBlank }.map { String($0) } }

  func parts(_ separator: Unicode.Scalar) -> [String] {
    unicodeScalars.split(separator: separator, omittingEmptySubsequences: false).map { String($0) }
  }

  /// Returns the text before and after the first `separator`.
  func cut(at separator: Unicode.Scalar) -> (String, String)? {
    guard let index = unicodeScalars.firstIndex(of: separator) else { return nil }
    return (String(unicodeScalars[..<index]), String(unicodeScalars[index...].dropFirst()))
  }

  /// Removes and returns the first word, and removes the whitespace around it.
  mutating func popWord() -> String {
    let start = unicodeScalars.drop { $0.isBlank }
    let word = start.prefix { !$0.isBlank }
    self = String(start[word.endIndex...].drop { $0.isBlank })
    return String(word)
  }

  func isAlphanumeric(or marks: String) -> Bool {
    !isEmpty
      && unicodeScalars.allSatisfy {
        $0.isLetter || $0.isDigit || marks.unicodeScalars.contains($0)
      }
  }

  var isVariableName: Bool { isAlphanumeric(or: "_") && unicodeScalars.first?.isDigit == false }

  /// The value of an unsigned decimal number of at most nine digits, or nil for any other text.
  var number: Int? { utf8.count <= 9 && unicodeScalars.allSatisfy(\.isDigit) ? Int(self) : nil }

  /// The last component of a path.
  var fileName: String { parts("/").last { !$0.isEmpty } ?? "" }

  /// The `user@host:port` part of a URL, or nil if the text is not a URL.
  var urlAuthority: String? {
    guard let (_, rest) = cut(at: ":"), rest.hasPrefix("//") else { return nil }
    return String(rest.dropFirst(2).prefix { $0 != "/" && $0 != "?" })
  }

  /// The text, truncated and quoted for use in a message.
  var cited: String { "'\(String(unicodeScalars.prefix(60)))'" }

  var shellWord: String { shellWord(allowing: "_-./:,=@%+") }
}
