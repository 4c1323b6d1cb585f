import Definitions
public import Messages
public import Units

/// What created an execution.
public enum ExecutionOrigin: UInt8, Hashable, Sendable, CaseIterable {
  case enqueue = 1
  case manual = 2
  case schedule = 3
  case trigger = 4
  case listener = 5
  case followUp = 6
  case requeue = 7
  case backfill = 8
  case boot = 9
  case child = 12
  case watched = 18
}

/// The part of an execution that is written once, when the execution is created.
public struct NewExecutionRecord: Hashable, Sendable {
  public var job = RecordID.none
  public var jobName = ""
  public var version: UInt64 = 0
  public var queue = ""
  /// Whether the request or the schedule chose another queue than the job's.
  var hasOwnQueue = false
  public var priority: UInt8 = 5
  public var origin = ExecutionOrigin.enqueue
  public var created = Instant.epoch
  public var due = Instant.epoch
  public var notBefore = Instant.epoch
  public var startBy = Instant.epoch
  public var principal = ""
  public var trace = ""
  public var dedupKey = ""
  public var schedule = RecordID.none
  public var scheduleName = ""
  /// The number of scheduled runs that the execution covers, or 0 if no schedule created it.
  public var standsFor: UInt64 = 0
  /// See `ExecutionCause.zone`.
  package var zone = ""
  /// The backfill operation that created the run.
  public var backfill = RecordID.none
  public var cause = RecordID.none
  public var root = RecordID.none
  public var requeuedFrom = RecordID.none
  /// The cause that a requeued execution or a child inherits. A listener's execution or a follow-up
  /// has one if a scheduled run has led to it.
  package var inherited: ExecutionCause?
  package var placement: PlacementRule?
  package var options = ExecutionOptions()
  public var labels: [Label] = []
  public var contentType = ""
  /// Payloads larger than this many bytes are stored in a separate record, so that lists do not
  /// have to read them.
  static let inlineLimit = 4_096
  /// Nil if the payload is stored in a separate record (`Keys.Kind.payload`).
  public var payload: Bytes?

  public init() {}

  package func encoded() -> Bytes {
    var record = RecordWriter(capacity: 112 + 32 * labels.count + (payload?.count ?? 0))
    writeHead(to: &record)
    writeTail(to: &record)
    return record.bytes
  }

  /// Encodes the fields that are usually equal among executions that are enqueued together.
  func writeHead(to record: inout RecordWriter) {
    record.byte(1)
    record.text(jobName)
    record.number(version)
    record.text(queue)
    record.byte(priority)
    record.byte(origin.rawValue | (hasOwnQueue ? 128 : 0))
    record.time(created)
    record.signed((due - created).microseconds)
    record.signed((notBefore - due).microseconds)
    record.text(principal)
    record.text(contentType)
  }

  public init?(job: RecordID, id: RecordID, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    self.job = job
    jobName = record.text()
    version = record.number()
    queue = record.text()
    priority = record.byte()
    let marked = record.byte()
    (origin, hasOwnQueue) = (ExecutionOrigin(rawValue: marked & 127) ?? .enqueue, marked & 128 != 0)
    created = record.time()
    due = created + record.duration()
    notBefore = due + record.duration()
    principal = record.text()
    contentType = record.text()
    root = id
    let mask = record.byte()
    if mask & 1 != 0 { startBy = record.time() }
    if mask & 2 != 0 { trace = record.text() }
    if mask & 4 != 0 { dedupKey = record.text() }
    if mask & 8 != 0 {
      schedule = record.id()
      scheduleName = record.text()
      (zone, standsFor) = record.zoneAndNumber()
    }
    if mask & 16 != 0 {
      cause = record.id()
      root = record.id()
    }
    if mask & 32 != 0 { requeuedFrom = record.id() }
    if mask & 64 != 0 {
      labels = record.labels()
    }
    if mask & 128 != 0 { payload = record.blob() }
    if origin == .backfill { backfill = record.id() }
    if origin == .requeue || origin == .child || mask & 8 != 0 && schedule == .none, !record.isAtEnd
    {
      inherited = ExecutionCause(from: &record)
    }
    if !record.isAtEnd { placement = .read(from: &record) }
    if !record.isAtEnd { options = ExecutionOptions(from: &record) }
    if record.isDamaged { return nil }
  }
}
