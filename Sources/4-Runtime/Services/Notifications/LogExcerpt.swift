internal import Messages
internal import StateMachine
internal import Units

/// The part of an attempt's log that is included in a notification.
struct LogExcerpt: Sendable {
  static let maxEndLines = 50
  static let maxEndBytes = 4_096
  static let maxOutputBytes = 256 << 10

  var text: Bytes
  var part: SealNotificationsCommand.LogPart

  /// Takes the last lines from the last page of a log.
  init(endOf page: ListLogsResponse) {
    let lines = page.lines.suffix(LogExcerpt.maxEndLines)
    text = Bytes(LogExcerpt.end(of: LogExcerpt.text(of: lines), maxBytes: LogExcerpt.maxEndBytes))
    // If only the runtime's own lines follow a gap, the job's last lines are in that gap.
    let trailing = lines.reversed().prefix { $0.stream == .system }
    part = page.open ? .soFar : trailing.contains { $0.droppedBytes > 0 } ? .beforeLimit : .end
  }

  /// Takes the whole output from the first and last pages of a log, which may overlap. If it
  /// exceeds `maxBytes`, a line in the middle says how much was omitted.
  init(head: ListLogsResponse, tail: ListLogsResponse, of execution: String, maxBytes: Int) {
    part = .output
    let tailStart = tail.lines.first?.offset ?? .max
    let before = head.lines.filter { $0.offset < tailStart }
    var unread: UInt64 = 0
    if let last = before.last, before.count == head.lines.count, !tail.lines.isEmpty {
      unread = tailStart - min(tailStart, last.offset + UInt64(last.text.utf8.count) + 1)
    }
    let (first, second) = (LogExcerpt.text(of: before[...]), LogExcerpt.text(of: tail.lines[...]))
    let all = first + second
    guard unread > 0 || all.count > maxBytes else {
      text = all
      return
    }
    let start = LogExcerpt.start(of: unread > 0 ? first : all, maxBytes: maxBytes / 2)
    let end = LogExcerpt.end(of: unread > 0 ? second : all, maxBytes: maxBytes / 2)
    let omitted = UInt64(all.count - start.count - end.count) + unread
    let gap =
      """
      \(start.last == 0x0A ? "" : "\n")[\(omitted) bytes omitted. To read them, run: clusterctl \
      logs \(execution)]\n
      """
    text = Bytes(start) + gap.utf8 + end
  }

  /// Each line ends with a line break. The runtime's own lines, and gaps in the log, are in brackets.
  private static func text(of lines: ArraySlice<LogLine>) -> Bytes {
    var text = Bytes()
    for line in lines {
      if line.droppedBytes > 0, line.stream != .system {
        text += "[\(line.droppedBytes) bytes of output were not stored]\n".utf8
      }
      text += (line.stream == .system ? "[\(line.text)]\n" : "\(line.text)\n").utf8
    }
    return text
  }

  /// Returns the start of the text. It cuts at a line break unless too little would remain, and
  /// never within a character.
  private static func start(of text: Bytes, maxBytes: Int) -> ArraySlice<UInt8> {
    guard text.count > maxBytes else { return text[...] }
    let cut =
      text[maxBytes / 2..<maxBytes].lastIndex(of: 0x0A).map { $0 + 1 }
      ?? text[...maxBytes].lastIndex { $0 & 0xC0 != 0x80 } ?? 0
    return text[..<cut]
  }

  /// Returns the end of the text. It cuts at a line break unless too little would remain, and never
  /// within a character.
  private static func end(of text: Bytes, maxBytes: Int) -> ArraySlice<UInt8> {
    guard text.count > maxBytes else { return text[...] }
    let lineEnd = text.suffix(maxBytes + 1).prefix(maxBytes / 2).firstIndex(of: 0x0A)
    return lineEnd.map { text[($0 + 1)...] } ?? text.suffix(maxBytes).drop { $0 & 0xC0 == 0x80 }
  }
}
