public import Units

/// A request to the cluster, reduced to what the checkers need to decide which responses are
/// allowed.
public enum ClientOperation: Hashable, Sendable {
  /// An operation on a named record with a version: a job or a schedule.
  case define(Definition, name: String, Change)
  /// Enqueues one execution. `marker` is a unique number in its payload. The deduplication key
  /// `dedup` may be empty.
  case enqueue(marker: UInt64, job: String, dedup: String)
  case readExecution(execution: RecordID, Freshness)
  /// A worker's report that an attempt has ended.
  case report(execution: RecordID, token: RecordID, isSuccess: Bool)
  /// Publishes one event. `marker` is a unique number in its payload.
  case publish(marker: UInt64)
  case openSession
  /// A worker renews its session.
  case renew(session: RecordID)

  /// The kinds of records that clients define. Each record is a register with compare-and-set.
  public enum Definition: String, Hashable, Sendable, CaseIterable {
    case job
    case schedule
  }

  /// An operation on a definition. `expected` is the version that the record must have, or 0 for
  /// any version.
  public enum Change: Hashable, Sendable {
    case create(value: String)
    case update(value: String, expected: UInt64)
    /// Enables or disables a job; resumes or pauses a schedule.
    case turn(on: Bool)
    case delete(expected: UInt64)
    case read(Freshness)
  }

  public enum Freshness: String, Hashable, Sendable {
    case linearizable
    /// Served from the state that the contacted node has applied so far.
    case stale
  }

  /// Whether the operation only reads.
  public var isRead: Bool {
    switch self {
    case .define(_, _, .read), .readExecution: true
    default: false
    }
  }

  /// Whether every response to this operation comes from a separate log entry.
  var hasEntry: Bool {
    switch self {
    case .report, .renew: false
    default: !isRead
    }
  }

  /// Whether the response may reflect an earlier state.
  public var isStale: Bool {
    switch self {
    case .define(_, _, .read(.stale)), .readExecution(_, .stale): true
    default: false
    }
  }
}

/// The cluster's response to an operation.
public enum Answer: Hashable, Sendable {
  /// The record after the operation.
  case record(value: String, isOn: Bool, version: UInt64)
  /// The operation succeeded and has no result.
  case done
  /// The execution. `isNew` is false if it already existed and holds the deduplication key.
  case execution(RecordID, isNew: Bool)
  case state(History.State)
  case event(offset: UInt64)
  case session(RecordID)
  /// The state machine rejected the request.
  case refused(Refusal)

  /// Why the state machine rejected a request. The raw value is the reason on the wire.
  public enum Refusal: String, Hashable, Sendable, CaseIterable {
    case absent = "NOT_FOUND"
    case exists = "ALREADY_EXISTS"
    case version = "VERSION_MISMATCH"
    case token = "TOKEN_STALE"
    case lease = "LEASE_LOST"
    case ended = "EXECUTION_TERMINAL"
  }
}

/// Something that a process observed, other than the response to a call.
public enum Observation: Hashable, Sendable {
  /// A worker received a lease.
  case grant(execution: RecordID, token: RecordID, attempt: UInt32)
  /// A handler's effect on a resource that checks fencing tokens and may reject the effect.
  case effect(execution: RecordID, token: RecordID, isAccepted: Bool)
  /// A subscriber starts or continues at this offset.
  case resumed(offset: UInt64)
  case event(Event)
  /// The cluster reported that these offsets were filtered out or deleted by retention.
  case skipped(first: UInt64, last: UInt64)
  /// A subscriber has read everything up to this offset, and no more events will come.
  case end(offset: UInt64)
  /// An execution at the end of the run.
  case final(History.Final)
  /// An observation about the durable consumer with this name.
  case consumer(String, ConsumerObservation)

  public struct Event: Hashable, Sendable {
    public var offset: UInt64
    public var id: RecordID
    public var name: String
    public var key: String
    /// The event's timestamp in the log.
    public var time: Instant
    /// The cause of the event. If the event reports the end of an execution, this is the execution.
    public var cause: RecordID
    /// The marker in the payload. Nil for the runtime's own events.
    public var marker: UInt64?
    /// The digest of all the event's bytes.
    public var digest: UInt64
    /// The JSON payload. It is kept only for the runtime's own events about schedules, and is empty
    /// otherwise.
    public var payload: String

    public init(
      offset: UInt64, id: RecordID, name: String, key: String, time: Instant,
      cause: RecordID = .none, marker: UInt64? = nil, digest: UInt64 = 0, payload: String = ""
    ) {
      self.offset = offset
      self.id = id
      self.name = name
      self.key = key
      self.time = time
      self.cause = cause
      self.marker = marker
      self.digest = digest
      self.payload = payload
    }
  }
}
