import Definitions
package import Units

/// Why the cluster rejected the report of an attempt's end. It proves that the handler has ended.
package struct ReportRejection: Hashable, Sendable {
  /// The kind of the rejected report. A later rejection never lowers the kind.
  enum Kind: UInt8 { case failure, finalFailure, completion }

  static let endReason = "REPORT_REJECTED"
  /// How long a rejected completion may be repeated or corrected, whatever the attempt's timeout.
  static let maxWait = TimeSpan.hours(1)

  var kind: Kind
  var reason: String
  package var message: String
  /// The time from the grant to the first rejection.
  package var after = TimeSpan.zero

  func write(to record: inout RecordWriter) {
    record.byte(kind.rawValue)
    record.text(reason)
    record.text(message)
    record.duration(after)
  }

  static func read(from record: inout RecordReader) -> Self {
    Self(
      kind: Kind(rawValue: record.byte()) ?? .failure, reason: record.text(),
      message: record.text(),
      after: record.duration())
  }
}

/// Records a rejection. The leader words it, because most checks of a report run before the log.
struct RejectionCommand {
  var lease: LeaseID
  var rejection: ReportRejection
}

extension RejectionCommand {
  func encoded() -> Bytes {
    var record = RecordWriter()
    record.id(lease.execution)
    record.id(lease.token)
    rejection.write(to: &record)
    return record.bytes
  }

  init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    lease = LeaseID(execution: record.id(), token: record.id())
    rejection = .read(from: &record)
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}
