import Definitions
package import Units

/// The record that each descendant stores under the root of its chain.
package struct TraceRecord {
  package var cause: RecordID
  /// The name of the event, or of the execution's job.
  package var name: String
  /// The event's offset, or 0 for an execution.
  package var offset: UInt64

  package func encoded() -> Bytes {
    var record = RecordWriter(capacity: 24 + name.utf8.count)
    write(to: &record)
    return record.bytes
  }

  func write(to record: inout RecordWriter) {
    record.byte(1)
    record.id(cause)
    record.text(name)
    record.number(offset)
  }

  package init(cause: RecordID, name: String, offset: UInt64) {
    self.cause = cause
    self.name = name
    self.offset = offset
  }

  package init?(_ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    cause = record.id()
    name = record.text()
    offset = record.number()
    if record.isDamaged { return nil }
  }
}
