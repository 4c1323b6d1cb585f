public import Messages
public import Units

/// A lease that apply granted, as its worker receives it. Only the payload is missing:
/// `Rendering.lease` adds it from the values under `payloadReads`.
public struct Grant: Hashable, Sendable {
  public var execution: RecordID
  /// The fencing token: the grant's log index and position, so that it only increases.
  public var token: RecordID
  public var session: RecordID
  /// The number of the grant within its session. Numbers increase, with gaps. It is the token's
  /// value, so that no counter has to be stored.
  public var number: UInt64 { token.rawValue }
  public var job: RecordID
  public var jobName: String
  public var jobVersion: UInt64
  public var module: String
  public var handler: String
  /// Of the module's bundle; zero if the handler is built into the worker.
  public var bundle: ContentHash
  /// From 1.
  public var attempt: Int
  /// The most attempts that the execution has.
  public var attempts: Int
  public var granted: Instant
  public var timeout: TimeSpan
  public var deadline: Instant
  /// When it was first due.
  public var due: Instant
  /// The schedule that fired it; empty for others, such as those of a backfill or a requeue.
  public var schedule: String
  public var created: Instant
  public var requeuedFrom: RecordID
  public var trace: String
  public var limits: AttemptLimits
  /// Between SIGTERM and SIGKILL.
  public var killGrace: TimeSpan
  /// Bytes of the attempt's log; zero means the worker's own default.
  public var logLimit: UInt64 = 0
  public var withoutContact = TimeSpan.zero
  /// Configuration of the job, JSON.
  public var config: Bytes
  /// The encoded `carillon.v1.Job`, if it says anything about the process.
  public var resource: Bytes = []
  /// The job's, with the cluster's rules.
  public var masking: MaskingPolicy?
  /// Of the steps that it needs, and of its children.
  var results: Boxed<ResultPage>?

  public init(
    execution: RecordID, token: RecordID, session: RecordID, job: RecordID,
    jobName: String, jobVersion: UInt64, module: String, handler: String, bundle: ContentHash,
    attempt: Int, attempts: Int, granted: Instant, timeout: TimeSpan, due: Instant,
    schedule: String, created: Instant, requeuedFrom: RecordID, trace: String,
    limits: AttemptLimits, killGrace: TimeSpan, config: Bytes
  ) {
    self.execution = execution
    self.token = token
    self.session = session
    self.job = job
    self.jobName = jobName
    self.jobVersion = jobVersion
    self.module = module
    self.handler = handler
    self.bundle = bundle
    self.attempt = attempt
    self.attempts = attempts
    self.granted = granted
    self.timeout = timeout
    self.deadline = granted + timeout
    self.due = due
    self.schedule = schedule
    self.created = created
    self.requeuedFrom = requeuedFrom
    self.trace = trace
    self.limits = limits
    self.killGrace = killGrace
    self.config = config
  }

  /// The key of the execution's `NewExecutionRecord`, mostly the only one that a lease needs.
  public var creationKey: Bytes { Keys.key(.creation, job.rawValue, execution.rawValue) }

  /// The keys whose values `Rendering.lease` needs, in this order.
  public var payloadReads: [Bytes] {
    var keys = [creationKey, Keys.key(.payload, execution.rawValue)]
    if attempt > 1 { keys.append(Keys.attempt(execution, UInt16(clamping: attempt - 1))) }
    return keys + (results?.value.keys ?? [])
  }
}

/// What an attempt may use; zero means the worker's own default.
public struct AttemptLimits: Hashable, Sendable {
  public var memory: UInt64 = 0
  /// CPU time in milliseconds.
  public var cpuMilliseconds: UInt64 = 0
  public var processes: UInt32 = 0
  public var files: UInt32 = 0
  /// Bytes of one written file.
  public var fileSize: UInt64 = 0

  public init() {}
}
