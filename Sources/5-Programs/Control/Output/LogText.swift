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
  package static func printable(_ text: String) -> String { PrintableText.line(text) }

  /// Like `printable`, but keeps line breaks.
  static func printableLines(_ text: String) -> String { PrintableText.lines(text) }
}
