import Definitions
package import Messages
package import StateMachine
package import Units

/// A page of a joint log, with the position after each line. A follower needs these positions.
package struct JointLogPage: Sendable {
  package var lines: [(line: LogLine, after: JointLogCursor)] = []
  /// The position at which the next page begins.
  package var next = JointLogCursor.start
  /// Whether the page ended before the lines that are stored now did. Even an empty page can.
  package var hasMore = false
  /// Whether the execution or one of its parts may still write lines.
  package var isOpen = false

  func encoded() -> Bytes {
    var record = RecordWriter()
    next.write(to: &record)
    record.flag(hasMore)
    record.flag(isOpen)
    record.number(lines.count)
    for (line, after) in lines {
      record.blob(line.encoded())
      after.write(to: &record)
    }
    return record.bytes
  }
}

extension JointLogPage {
  package init(decoding bytes: Bytes) throws(Failure) {
    var record = RecordReader(bytes)
    self.init(next: JointLogCursor(from: &record), hasMore: record.flag(), isOpen: record.flag())
    for _ in 0..<record.items() {
      lines.append((try LogLine(decoding: record.blob()), JointLogCursor(from: &record)))
    }
  }
}
