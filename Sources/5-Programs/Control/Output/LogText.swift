package import Messages

/// Formats log lines for a terminal.
package enum LogText {
  package static func line(_ line: LogLine) -> String {
    let time = line.time.map(TimeText.precise) ?? ""
    let mark = line.stream == .stderr ? "! " : line.stream == .system ? "* " : "  "
    // System messages already mention dropped bytes.
    let dropped =
      line.droppedBytes > 0 && line.stream != .system
      ? "  [\(line.droppedBytes) bytes dropped]" : ""
    let source = line.source.isEmpty ? "" : "\(printable(line.source)) | "
    return "  \(time)\(mark)\(source)\(printable(newest(of: line.text)))\(dropped)"
  }

  /// Returns the final state of a line that was redrawn with carriage returns.
  static func newest(of text: String) -> String {
    var scalars = drawnLast(text).unicodeScalars
    while scalars.last == "\r" { scalars.removeLast() }
    return String(scalars)
  }

  /// Like `newest`, but keeps the carriage returns at the end, since the line may be redrawn.
  static func drawnLast(_ text: String) -> String {
    let scalars = text.unicodeScalars
    guard let end = scalars.lastIndex(where: { $0 != "\r" }),
      let last = scalars[..<end].lastIndex(of: "\r")
    else { return text }
    return String(scalars[scalars.index(after: last)...])
  }

  /// Escapes control characters except the tab, so that a job's output cannot control the reader's
  /// terminal.
  package static func printable(_ text: String) -> String { printable(text, isControl) }

  /// Like `printable`, but keeps line breaks.
  static func printableLines(_ text: String) -> String {
    printable(text) { $0 != "\n" && isControl($0) }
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
