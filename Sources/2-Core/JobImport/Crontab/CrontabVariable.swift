/// A `NAME = value` line, parsed as Debian's cron does.
struct CrontabVariable {
  let name: String
  private(set) var value: String
  private(set) var notes: [String] = []

  /// Returns nil if the line is not an assignment.
  init?(_ line: String) throws(Unimportable) {
    guard let (left, right) = line.cut(at: "=") else { return nil }
    guard let name = Self.unquoted(left.trimmed) ?? (left.words.count == 1 ? left.trimmed : nil)
    else {
      guard left.words.first == "export" else { return nil }
      throw Unimportable("cron does not support 'export'; write NAME=value")
    }
    (self.name, value) = (name, right.trimmed)
    if let quote = value.unicodeScalars.first, quote.isQuote {
      guard let inner = Self.unquoted(value), !inner.unicodeScalars.contains(quote) else {
        throw Unimportable("the quoted value of \(name.cited) must end with its closing quote")
      }
      value = Self.unquoted(inner.trimmedAtEnd) ?? inner.trimmedAtEnd
      if value != inner {
        notes.append(
          """
          as in Debian's cron, trailing spaces and inner quotes are removed from the value of \
          \(name.cited)
          """)
      }
    } else if value.contains(" #") {
      notes.append(
        """
        as in cron, # does not start a comment here, so the rest of the line is part of the \
        value of \(name.cited)
        """)
    }
    if value.contains("$") || value.hasPrefix("~") {
      notes.append("as in cron, $ and ~ in the value of \(name.cited) are not expanded")
    }
  }

  private static func unquoted(_ text: String) -> String? {
    let scalars = text.unicodeScalars
    guard let quote = scalars.first, quote.isQuote, scalars.dropFirst().last == quote else {
      return nil
    }
    return String(scalars.dropFirst().dropLast())
  }
}
