public import Definitions
public import Messages
public import Units

/// A lease that apply has granted, with everything that the worker receives except the payload.
/// `Rendering.lease` adds the payload from the values stored under `payloadReads`.
public struct Grant: Hashable, Sendable {
  public var execution: RecordID
  /// The fencing token. It consists of the grant's log index and position, so it only increases.
  public var token: RecordID
  public var session: RecordID
  /// The number of the grant within its session. Numbers increase, but not consecutively. The
  /// token's value is used so that no counter has to be stored.
  public var number: UInt64 { token.rawValue }
  public var job: RecordID
  public var jobName: String
  public var jobVersion: UInt64
  public var module: String
  public var handler: String
  /// The hash of the module's bundle, or zero if the handler is built into the worker.
  public var bundle: ContentHash
  /// The number of the attempt, starting at 1.
  public var attempt: Int
  /// The maximum number of attempts for the execution.
  public var attempts: Int
  public var granted: Instant
  public var timeout: TimeSpan
  public var deadline: Instant
  /// When the execution first became due.
  public var due: Instant
  /// The name of the schedule that fired the execution. Empty for all other executions, including
  /// backfills and requeues.
  public var schedule: String
  /// The time that the execution carries. It replaces the stored one, which may have been skipped since.
  package var scheduled: Boxed<ScheduledTime>?
  /// The offset of that time's zone. Only the leader can look it up.
  package var utcOffset: TimeSpan?
  public var created: Instant
  public var requeuedFrom: RecordID
  public var trace: String
  public var limits: AttemptLimits
  /// The time between SIGTERM and SIGKILL.
  public var killGrace: TimeSpan
  /// The size limit of the attempt's log in bytes. Zero means the worker's own default.
  public var logLimit: UInt64 = 0
  public var withoutContact = TimeSpan.zero
  package var maxOverrun = TimeSpan.zero
  package var awaitsWork = false
  package var collectsOutputs = false
  package var isOutsideWorkspace = false
  package var inheritedValues: [InheritedValues] = []
  /// The values of `Lease.uncountedAttempts` and `Lease.maxResultBytes`.
  package var uncounted: UInt16 = 0
  package var resultLimit: UInt32 = 0
  /// The job's configuration, as JSON.
  public var config: Bytes
  /// The encoded `carillon.v1.Job`, or empty if the job has no settings for its process.
  public var resource: Bytes = []
  /// The job's masking policy, combined with the cluster's rules.
  public var masking: MaskingPolicy?
  /// The results of the steps that the execution depends on, and of its children.
  package var results: Boxed<ResultPage>?
  package var workspace: Boxed<SharedWorkspace>?
  package var launchID: Boxed<String>?
  /// The job's payload schema, if it has parameters or runs an item, followed by those of its flows.
  package var parameterSchemas: [Bytes] = []
  /// The payload of a part that refers to its run's. The run's records may already have been deleted.
  package var runPayload: Bytes?
  /// Set if the cluster has users of an issuer. Only the store knows who created the execution.
  package var people: People?

  /// The names of users. Equal revisions of the access table have equal names.
  package struct People: Hashable, Sendable {
    let revision: UInt64
    package let users: ResourceTable<IdentityRecord>

    package static func == (left: People, right: People) -> Bool { left.revision == right.revision }
    package func hash(into hasher: inout Hasher) { hasher.combine(revision) }
  }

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

  /// The key of the execution's `NewExecutionRecord`, which is usually the only record that a lease
  /// needs.
  public var creationKey: Bytes { Keys.key(.creation, job.rawValue, execution.rawValue) }

  /// The keys whose values `Rendering.lease` needs, in this order.
  public var payloadReads: [Bytes] {
    var keys = [creationKey, Keys.key(.payload, execution.rawValue)]
    if attempt > 1 { keys.append(Keys.attempt(execution, UInt16(clamping: attempt - 1))) }
    return keys + (results?.value.keys ?? [])
  }
}
