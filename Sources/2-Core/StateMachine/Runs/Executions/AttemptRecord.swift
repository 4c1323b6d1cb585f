public import Definitions
public import Units

/// An attempt that has ended.
public struct AttemptRecord: Hashable, Sendable {
  public var number: UInt16 = 0
  public var token = RecordID.none
  public var session = RecordID.none
  public var worker = ""
  public var started = Instant.epoch
  public var ended = Instant.epoch
  public var outcome = AttemptOutcome.none
  public var end = AttemptEnd.unknown
  /// The error that the worker reported.
  public var error = ""
  /// The reason why the cluster ended the attempt, stored instead of `error`.
  public var fault: AttemptFault?
  public var exitCode: Int32 = 0
  public var logged: UInt64 = 0
  public var logDropped: UInt64 = 0
  package var details = AttemptDetails()
  /// The result that a failed attempt returned. It is not stored in this record, but with the
  /// execution if the attempt ends the execution.
  var result: Boxed<FailureResult>?

  public init() {}

  func write(to record: inout RecordWriter) {
    record.number(UInt64(number))
    record.id(token)
    record.id(session)
    record.text(worker)
    record.time(started)
    record.signed((ended - started).microseconds)
    let hasDetails = !details.isEmpty
    let marks = (fault == nil ? 0 : AttemptFault.mark) | (hasDetails ? AttemptDetails.mark : 0)
    record.byte(outcome.rawValue | end.rawValue << 4 | marks)
    if let fault { fault.write(to: &record) } else { record.text(error) }
    record.signed(Int64(exitCode))
    record.number(logged)
    record.number(logDropped)
    if hasDetails { details.write(to: &record) }
  }

  init(from record: inout RecordReader) {
    number = UInt16(truncatingIfNeeded: record.number())
    token = record.id()
    session = record.id()
    worker = record.text()
    started = record.time()
    ended = started + record.duration()
    let end = record.byte()
    outcome = AttemptOutcome(rawValue: end & 0xF) ?? .none
    self.end = AttemptEnd(rawValue: end >> 4 & 3) ?? .unknown
    if end & AttemptFault.mark != 0 {
      fault = AttemptFault(from: &record)
    } else {
      error = record.text()
    }
    exitCode = Int32(truncatingIfNeeded: record.signed())
    logged = record.number()
    logDropped = record.number()
    if end & AttemptDetails.mark != 0 { details = AttemptDetails(from: &record) }
  }

  func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    write(to: &record)
    return record.bytes
  }

  public init?(_ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    self.init(from: &record)
    if record.isDamaged { return nil }
  }
}
