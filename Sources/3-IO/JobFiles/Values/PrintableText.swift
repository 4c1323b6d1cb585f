/// Makes a user's text safe to quote in a message.
package enum PrintableText {
  /// Escapes control characters except the tab.
  package static func line(_ text: String) -> String { printable(text, isControl) }

  package static func lines(_ text: String) -> String {
    printable(text) { $0 != "\n" && isControl($0) }
  }

  package static func cut(_ text: String, to width: Int) -> String {
    guard text.count > width else { return text }
    return width < 2 ? String(text.prefix(width)) : String(text.prefix(width - 1)) + "…"
  }

  private static func printable(_ text: String, _ isControl: (Unicode.Scalar) -> Bool) -> String {
    guard text.unicodeScalars.contains(where: isControl) else { return text }
    var shown = ""
    for scalar in text.unicodeScalars {
      if isControl(scalar) {
        shown += "\\x" + (scalar.value < 16 ? "0" : "") + String(scalar.value, radix: 16)
      } else {
        shown.unicodeScalars.append(scalar)
      }
    }
    return shown
  }

  private static func isControl(_ scalar: Unicode.Scalar) -> Bool {
    scalar.value != 9 && (scalar.value < 32 || (127...159).contains(scalar.value))
  }
}
