internal import Messages

/// Joins the chunks of a line that a tool redraws repeatedly, such as a progress bar, and keeps
/// only its latest state. A log has one such chunk each second, each directly after the previous
/// one.
struct RedrawnLineJoiner {
  /// The line that may still be redrawn.
  private(set) var open: LogLine?
  /// The offset directly after `open`. A chunk that starts there continues the line.
  private var end: UInt64 = 0

  /// - Returns: the lines that this chunk completes.
  mutating func add(_ line: LogLine) -> [LogLine] {
    let end = line.offset + UInt64(line.text.utf8.count)
    var whole: [LogLine] = []
    if var drawn = open {
      if line.stream == drawn.stream, line.execution == drawn.execution,
        line.attempt == drawn.attempt, line.offset == self.end
      {
        drawn.text = LogText.drawnLast(drawn.text + line.text)
        open = drawn
        self.end = end
        return []
      }
      whole.append(drawn)
      open = nil
    }
    guard line.text.utf8.contains(UInt8(ascii: "\r")) else { return whole + [line] }
    open = line
    self.end = end
    return whole
  }

  /// Returns the line that is still open at the end of the log.
  mutating func finish() -> [LogLine] {
    defer { open = nil }
    return open.map { [$0] } ?? []
  }
}

/// Prints log lines as they arrive. On a terminal, a redrawn line is updated in place.
final class LogPrinter {
  let isText: Bool
  private var joiner = RedrawnLineJoiner()
  /// Whether the last line on the terminal is unfinished.
  private(set) var isDrawn = false

  /// If `text` is false, each line is printed as a JSON object, as it was stored.
  init(text: Bool) { isText = text }

  /// Joins lines like `show`, so that they can be counted.
  func joined(_ lines: [LogLine]) -> [LogLine] {
    guard isText else { return lines }
    var joiner = RedrawnLineJoiner()
    return lines.flatMap { joiner.add($0) } + joiner.finish()
  }

  func show(_ line: LogLine) {
    guard isText else { return Terminal.print(line.json) }
    print(joiner.add(line))
    if let open = joiner.open, let width = Terminal.width {
      Terminal.replaceOutputLine(Table.cut(LogText.line(open), to: width - 1))
      isDrawn = true
    }
  }

  /// Must be called before anything else is printed, and at the end.
  func finish() { print(joiner.finish()) }

  private func print(_ lines: [LogLine]) {
    for line in lines {
      if isDrawn { Terminal.replaceOutputLine("") }
      isDrawn = false
      Terminal.print(LogText.line(line))
    }
  }
}
