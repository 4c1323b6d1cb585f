internal import Units

/// Sanitizes text from jobs and servers for display.
package enum PlainText {
  /// Returns the text without terminal colors, and with no control characters other than tab and
  /// line feed.
  package static func lines(_ text: String) -> String {
    var result = String.UnicodeScalarView()
    var rest = text.unicodeScalars[...]
    while let scalar = rest.popFirst() {
      switch scalar.value {
      case 0x0D where rest.first == "\n": break
      case 0x0A, 0x0D, 0x85, 0x2028, 0x2029: result.append("\n")
      case 0x09: result.append(scalar)
      case 0x1B where rest.first == "[":
        rest = rest.dropFirst().drop { (0x20...0x3F).contains($0.value) }
        if let last = rest.first, (0x40...0x7E).contains(last.value) { rest = rest.dropFirst() }
      // The last two ranges are bidirectional controls, which reorder the text around them.
      case ..<0x20, 0x7F...0x9F, 0x202A...0x202E, 0x2066...0x2069: result.append("\u{FFFD}")
      default: result.append(scalar)
      }
    }
    while result.last == "\n" { result.removeLast() }
    return String(result)
  }

  static func line(_ text: String, maxBytes: Int) -> String {
    let words = lines(text).utf8.split { $0 <= 0x20 }.joined(separator: [0x20])
    return start(of: String(decoding: Bytes(words), as: UTF8.self), maxBytes: maxBytes)
  }

  static func start(of text: String, maxBytes: Int) -> String {
    text.utf8.count <= maxBytes ? text : text.prefix(bytes: maxBytes - 3) + "..."
  }

  /// Returns the last lines of a log. A truncated first line is omitted, unless little else would
  /// remain.
  static func end(of log: Bytes, maxBytes: Int) -> String {
    var end = log.suffix(maxBytes)
    if end.count < log.count {
      let lineEnd = log[(end.startIndex - 1)...].prefix(maxBytes / 2).firstIndex(of: 0x0A)
      end = lineEnd.map { log[($0 + 1)...] } ?? end.drop { $0 & 0xC0 == 0x80 }
    }
    return lines(String(decoding: end, as: UTF8.self))
  }

  /// Indents each line after the first.
  static func continued(_ text: String, indent: Int) -> String {
    text.split(separator: "\n", omittingEmptySubsequences: false)
      .joined(separator: "\n" + String(repeating: " ", count: indent))
  }

  static func base64(_ bytes: some Sequence<UInt8>) -> String {
    String(decoding: Base64.encode(Bytes(bytes)), as: UTF8.self)
  }
}

extension UInt8 {
  var isDigit: Bool { (0x30...0x39).contains(self) }

  func isAlphanumeric(or others: String) -> Bool {
    isDigit || (0x61...0x7A).contains(self | 0x20) || others.utf8.contains(self)
  }
}
