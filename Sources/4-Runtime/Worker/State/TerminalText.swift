/// Converts terminal output to plain text.
enum TerminalText {
  /// Returns the text that a terminal would finally show for a line, without colors and other
  /// control sequences (ECMA-48, 5.4 and 5.6).
  static func line(_ text: String) -> String {
    guard text.unicodeScalars.contains(where: isControl) else { return text }
    var shown = String.UnicodeScalarView()
    var rest = text.unicodeScalars[...]
    while let scalar = rest.popFirst() {
      if scalar == "\r" {
        // A trailing carriage return leaves the line as it was drawn.
        if !rest.isEmpty { shown.removeAll() }
      } else if scalar == "\u{1B}" {
        skipSequence(&rest)
      } else if scalar == "\u{9B}" {
        skipParameters(&rest)
      } else if !isControl(scalar) {
        shown.append(scalar)
      }
    }
    return String(shown)
  }

  private static func isControl(_ scalar: Unicode.Scalar) -> Bool {
    scalar != "\t" && (scalar.value < 32 || (127...159).contains(scalar.value))
  }

  /// Skips the rest of an escape sequence.
  private static func skipSequence(_ rest: inout Substring.UnicodeScalarView) {
    switch rest.popFirst() {
    case "[": skipParameters(&rest)
    case "]", "P", "X", "^", "_":
      // These introduce a string of any length, which ends with BEL or ESC \.
      while let scalar = rest.popFirst(), scalar != "\u{7}" {
        if scalar == "\u{1B}" {
          _ = rest.popFirst()
          break
        }
      }
    case let scalar?:
      // Skip any intermediate characters and the final character.
      var last = scalar
      while (" "..."/").contains(last), let next = rest.popFirst() { last = next }
    case nil: break
    }
  }

  private static func skipParameters(_ rest: inout Substring.UnicodeScalarView) {
    while let scalar = rest.popFirst(), !("@"..."~").contains(scalar) {}
  }
}
