import Definitions
package import Messages
public import Units

/// Records who disabled a job or a module, when, and why. The job or module then stays disabled
/// across deploys until a user enables it.
public struct DisableRecord: Sendable, Hashable {
  /// The principal who disabled it. Empty if the machine version at that time did not record the
  /// author.
  public var author = ""
  public var note = ""
  public var since: Instant
  /// Whether the stop was declared permanent. The job's or module's own record stores this flag.
  package var isPermanent = false

  func write(to record: inout RecordWriter) {
    record.text(author)
    record.text(note)
    record.time(since)
  }

  init(author: String = "", note: String = "", since: Instant, isPermanent: Bool = false) {
    self.isPermanent = isPermanent
    self.author = author
    self.note = note
    self.since = since
  }

  init(from record: inout RecordReader) {
    author = record.text()
    note = record.text()
    since = record.time()
  }

  package var message: Pause {
    Pause(note: note, author: author, startTime: since, permanent: isPermanent)
  }
}
