import Logging
import Units

/// One log event, ready to be written as text, as JSON or to the journal.
///
/// Payloads and secrets are never logged, so there is nothing to mask here.
struct LogRecord {
  var time: Instant
  var level: Logger.Level
  var message: String
  /// Sorted by key.
  var fields: [(key: String, value: String)] = []

  /// A line such as `2026-11-25T10:41:07.120000Z info    leader changed leader=n1 term=2`,
  /// including the newline.
  var textLine: Bytes {
    var line = "\(time) \(level)"
    while line.utf8.count < 35 { line += " " }
    return Bytes("\(line) \(summary)\n".utf8)
  }

  /// The message and the fields. Line breaks are written as `\n`, so that a value never looks like
  /// an event.
  var summary: String {
    var line = LogRecord.inOneLine(message)
    for (key, value) in fields {
      let text = LogRecord.inOneLine(value)
      line += " \(key)=" + (text.contains(" ") ? "\"\(text)\"" : text)
    }
    return line
  }

  private static func inOneLine(_ text: String) -> String {
    guard text.utf8.contains(where: { $0 == 10 || $0 == 13 }) else { return text }
    return text.split(whereSeparator: \.isNewline).joined(separator: "\\n")
  }
}
