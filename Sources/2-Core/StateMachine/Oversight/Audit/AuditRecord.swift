package import Definitions
public import Messages
public import Units

/// An audit event: who did or attempted what, and from where. Its key consists of the entry's index
/// and a position in the entry.
public struct AuditRecord: Hashable, Sendable {
  public var principal: String
  /// The caller's host.
  public var origin: String
  /// The name of the API method, such as `DeleteJob`.
  public var method: String
  public var subject: String
  public var code = StatusCode.ok
  /// The raw value of a refusal's `Reason`, or `requested`.
  public var reason = ""
  /// The request's `note` or `reason` field.
  var note = ""
  /// The email address or name of an issuer's user.
  package var displayName = ""
  package var details: Boxed<AuditDetails>?
  /// The number of identical calls that this record represents.
  public var count: UInt64 = 1
  /// The timestamp of the entry that wrote the record.
  package var time = Instant.epoch

  /// The `reason` of a record that is written before the change is made, when the change may still
  /// fail.
  public static let requested = "REQUESTED"
  /// A node's report that it has sent a complete backup. It only sets `StateMachine.lastBackup`,
  /// because the request for the backup has its own audit event.
  public static let backupSent = AuditRecord(principal: "", origin: "", method: "BackupSent")
  private static let maxSubject = 512

  public init(principal: String, origin: String, method: String, subject: String = "") {
    self.principal = principal
    self.origin = origin
    self.method = method
    self.subject = subject.prefix(bytes: AuditRecord.maxSubject)
  }

  func encoded() -> Bytes {
    var record = RecordWriter()
    let format: UInt8 = details != nil ? 4 : !displayName.isEmpty ? 3 : note.isEmpty ? 1 : 2
    record.byte(format)
    record.time(time)
    record.text(principal)
    record.text(origin)
    record.text(method)
    record.text(subject)
    record.byte(code.rawValue)
    record.text(reason)
    record.number(count)
    if format >= 2 { record.text(note) }
    if format >= 3 { record.text(displayName) }
    details?.value.write(to: &record)
    return record.bytes
  }

  init?(from record: inout RecordReader) {
    let format = record.byte()
    guard (1...4).contains(format) else { return nil }
    time = record.time()
    principal = record.text()
    origin = record.text()
    method = record.text()
    subject = record.text()
    code = StatusCode(rawValue: record.byte()) ?? .unknown
    reason = record.text()
    count = record.number()
    if format >= 2 { note = record.text() }
    if format >= 3 { displayName = record.text() }
    if format == 4 { details = Boxed(AuditDetails(from: &record)) }
    if record.isDamaged { return nil }
  }

  package init?(_ bytes: Bytes) {
    var record = RecordReader(bytes)
    self.init(from: &record)
  }

  package func message(_ id: RecordID) -> AuditEvent {
    var event = AuditEvent(
      id: id.text, time: time, principal: principal, method: method, subject: subject.withoutNUL,
      code: UInt32(code.rawValue), reason: reason, peer: origin, note: note, count: count,
      displayName: displayName)
    details?.value.fill(&event)
    return event
  }
}

/// Records audit events that a node submits: aggregated refusals, and changes that are not made
/// through commands.
public struct AuditCommand: Hashable, Sendable {
  public static let maxRecords = 64

  public let records: [AuditRecord]

  public init(_ records: [AuditRecord]) { self.records = records }

  public func encoded() -> Bytes {
    var record = RecordWriter()
    record.number(records.count)
    for one in records { record.append(one.encoded()) }
    return record.bytes
  }

  init?(decoding bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    let count = record.items()
    guard count <= AuditCommand.maxRecords else { return nil }
    records = (0..<count).compactMap { _ in AuditRecord(from: &record) }
    guard records.count == count, !record.isDamaged, record.isAtEnd else { return nil }
  }
}
