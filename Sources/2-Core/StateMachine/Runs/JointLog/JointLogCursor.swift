package import Definitions
package import Messages
package import Units

/// A position between two lines of a joint log. Its size does not depend on the number of parts, and
/// it is valid on every node and in both directions.
///
/// A joint log begins with the chunks that its index does not list, ordered by execution, attempt and
/// offset. The entries of the index follow.
package struct JointLogCursor: Hashable, Comparable, Sendable {
  /// The execution of an unlisted chunk, or `indexed`.
  package var execution = RecordID.none
  package var attempt: UInt16 = 0
  /// The offset of an unlisted chunk, or the sequence number of an index entry.
  package var offset: UInt64 = 0
  /// The number of the chunk's lines that are before the position.
  package var line: UInt32 = 0

  private static let indexed = RecordID(UInt64.max)
  private static let mark = "j"

  package static let start = JointLogCursor()
  package static let indexStart = JointLogCursor(sequence: 1)
  package static let end = JointLogCursor(sequence: .max - 1)

  package var isIndexed: Bool { execution == Self.indexed }
  package var chunk: Self { Self(execution: execution, attempt: attempt, offset: offset) }
  package var nextChunk: Self { Self(execution: execution, attempt: attempt, offset: offset &+ 1) }

  /// The key of the index entry or of the unlisted chunk.
  package func key(in run: RecordID) -> Bytes {
    Keys.log(isIndexed ? run : execution, attempt: attempt, offset: offset)
  }

  package static func < (left: Self, right: Self) -> Bool {
    (left.execution, left.attempt, left.offset, left.line)
      < (right.execution, right.attempt, right.offset, right.line)
  }

  package static func isCursor(_ text: String) -> Bool { text.hasPrefix(mark) }

  package func text(in run: RecordID) -> String {
    "\(Self.mark)\(run)-\(isIndexed ? "" : execution.text)-\(attempt)-\(offset)-\(line)"
  }

  package func write(to record: inout RecordWriter) {
    record.id(execution)
    for number in [UInt64(attempt), offset, UInt64(line)] { record.number(number) }
  }

  package init(
    execution: RecordID = RecordID.none, attempt: UInt16 = 0, offset: UInt64 = 0, line: UInt32 = 0
  ) {
    self.execution = execution
    self.attempt = attempt
    self.offset = offset
    self.line = line
  }
}

extension JointLogCursor {
  init(sequence: UInt64) { self.init(execution: Self.indexed, offset: sequence) }

  package init(from record: inout RecordReader) {
    self.init(
      execution: record.id(), attempt: UInt16(truncatingIfNeeded: record.number()),
      offset: record.number(), line: UInt32(truncatingIfNeeded: record.number()))
  }

  /// Returns the position before the log chunk or, if `attempt` is 0, the index entry with this key.
  package init?(key: Bytes) {
    guard let id = Keys.id(key), let offset = Keys.logOffset(key) else { return nil }
    let attempt = UInt16(key[9]) << 8 | UInt16(key[10])
    self.init(execution: attempt == 0 ? Self.indexed : id, attempt: attempt, offset: offset)
  }

  /// - Parameter field: the request's field that contains `text`.
  package init(_ text: String, in run: RecordID, field: String) throws(Failure) {
    let parts = text.split(separator: "-", omittingEmptySubsequences: false)
    guard parts.count == 5, parts[0] == "\(Self.mark)\(run)",
      let execution = parts[1].isEmpty ? Self.indexed : RecordID(text: String(parts[1])),
      let attempt = UInt16(parts[2]), let offset = UInt64(parts[3]), let line = UInt32(parts[4]),
      offset < .max, execution != Self.indexed || attempt == 0 && offset > 0
    else {
      throw .field(
        field, .pageTokenInvalid,
        """
        '\(text.prefix(bytes: 40))' is not a position in the joint log of execution \(run): use a \
        value from an earlier response, or omit it
        """)
    }
    self.init(execution: execution, attempt: attempt, offset: offset, line: line)
  }
}
