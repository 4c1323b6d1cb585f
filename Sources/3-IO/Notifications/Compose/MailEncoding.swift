internal import Units

/// Encodes any text as the short ASCII lines that every mail server passes on unchanged.
enum MailEncoding {
  static let maxLineBytes = 76

  /// Encodes an unstructured header. Printable ASCII is folded at spaces, so that simple filters
  /// can read it. Other text, and text with very long words, becomes encoded words (RFC 2047).
  static func header(_ name: String, _ value: String) -> String {
    let parts = value.split(separator: " ", omittingEmptySubsequences: false)
    if value.utf8.allSatisfy({ (0x20...0x7E).contains($0) }), !value.contains("=?"),
      parts.allSatisfy({ (1...maxLineBytes - name.utf8.count - 2).contains($0.utf8.count) })
    {
      var lines = ["\(name):"]
      for part in parts {
        if lines[lines.count - 1].utf8.count + 1 + part.utf8.count > maxLineBytes {
          lines.append("")
        }
        lines[lines.count - 1] += " " + part
      }
      return lines.joined(separator: "\r\n")
    }
    let maxWordBytes = (maxLineBytes - "\(name): =?utf-8?B??=".utf8.count) / 4 * 3
    var words = [Bytes()]
    // Each word must hold whole characters.
    for scalar in value.unicodeScalars {
      if words[words.count - 1].count + scalar.utf8.count > maxWordBytes { words.append([]) }
      words[words.count - 1] += scalar.utf8
    }
    let encoded = words.map { "=?utf-8?B?\(PlainText.base64($0))?=" }
    return "\(name): " + encoded.joined(separator: "\r\n ")
  }

  /// Encodes text as in RFC 2045, section 6.7. No line begins with a dot, so no line can end the
  /// email prematurely.
  static func quotedPrintable(_ text: String) -> Bytes {
    let digits = Bytes("0123456789ABCDEF".utf8)
    var result = Bytes()
    for line in Bytes(text.utf8).split(separator: 0x0A, omittingEmptySubsequences: false) {
      var column = 0
      for (index, byte) in zip(line.indices, line) {
        // Leave space for one escape and a soft line break.
        if column > maxLineBytes - 4 {
          result += "=\r\n".utf8
          column = 0
        }
        let isLiteral =
          switch byte {
          case UInt8(ascii: "="): false
          case UInt8(ascii: "."): column > 0
          case 0x09, 0x20: index < line.endIndex - 1
          default: (0x21...0x7E).contains(byte)
          }
        if isLiteral {
          result.append(byte)
        } else {
          result += [UInt8(ascii: "="), digits[Int(byte >> 4)], digits[Int(byte & 15)]]
        }
        column += isLiteral ? 1 : 3
      }
      result += "\r\n".utf8
    }
    return result
  }

  /// Formats a date as in RFC 5322, section 3.3.
  static func date(_ time: Instant) -> String {
    let date = CivilDate(daysSinceEpoch: time.seconds.flooredQuotient(dividingBy: 86_400))
    let weekdays = "Sun Mon Tue Wed Thu Fri Sat".split(separator: " ")
    let months = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(separator: " ")
    return "\(weekdays[date.weekday]), \(date.day) \(months[date.month - 1]) \(date.year) "
      + "\(time.timeOfDay) +0000"
  }
}
