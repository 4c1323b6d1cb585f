// Made by tools/generate from proto/carillon/v1/executions.proto; do not edit.
// swift-format-ignore-file
internal import CWireMessages
internal import CProtobufC
public import Units

/// One run of a job, with one payload and all its attempts.
public struct Execution: WireMessage {
  /// The state of an execution. PENDING, RUNNING, DELAYED and BLOCKED are the live states, and the
  /// others are final.
  public enum State: WireEnum {
    case unspecified
    /// The execution is ready to start, and waits for a worker or because of a limit or pause.
    case pending
    /// An attempt is running on a worker.
    case running
    /// The execution succeeded.
    case completed
    /// The execution failed and is not retried.
    case failed
    /// The execution exceeded a time limit and is not retried.
    case timeout
    /// The execution was cancelled.
    case cancelled
    /// The execution waits until a later time, because of a requested delay or the backoff before a
    /// retry.
    case delayed
    /// The execution waits for approval, or for other executions such as its children.
    case blocked
    /// The execution did not start in time.
    case expired
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .pending
      case 2: self = .running
      case 3: self = .completed
      case 4: self = .failed
      case 5: self = .timeout
      case 6: self = .cancelled
      case 7: self = .delayed
      case 8: self = .blocked
      case 9: self = .expired
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .pending: 1
      case .running: 2
      case .completed: 3
      case .failed: 4
      case .timeout: 5
      case .cancelled: 6
      case .delayed: 7
      case .blocked: 8
      case .expired: 9
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "STATE_UNSPECIFIED"
      case .pending: "PENDING"
      case .running: "RUNNING"
      case .completed: "COMPLETED"
      case .failed: "FAILED"
      case .timeout: "TIMEOUT"
      case .cancelled: "CANCELLED"
      case .delayed: "DELAYED"
      case .blocked: "BLOCKED"
      case .expired: "EXPIRED"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .pending, .running, .completed, .failed, .timeout, .cancelled, .delayed, .blocked, .expired]
  }

  /// What happens to a parent when one of its children does not complete.
  public enum ChildPolicy: WireEnum {
    case unspecified
    /// The parent fails, and its other children are cancelled. This is the default, except for a job
    /// with a target.
    case failParent
    /// The other children continue. A parent with a handler then runs and sees their outcomes, whereas a
    /// parent with steps or a target ends as FAILED.
    case `continue`
    /// The failure is ignored. Steps that need the failed step still run, and the parent can complete.
    case ignore
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .failParent
      case 2: self = .`continue`
      case 3: self = .ignore
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .failParent: 1
      case .`continue`: 2
      case .ignore: 3
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "CHILD_POLICY_UNSPECIFIED"
      case .failParent: "FAIL_PARENT"
      case .`continue`: "CONTINUE"
      case .ignore: "IGNORE"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .failParent, .`continue`, .ignore]
  }

  /// What created an execution.
  public enum Origin: WireEnum {
    case unspecified
    /// A call of Enqueue or EnqueueBatch.
    case call
    /// A call of ExecuteJob or TriggerSchedule.
    case manual
    /// A scheduled run.
    case schedule
    /// An event that the job listens to.
    case event
    /// The execution is a child, a step or the run on one host of another execution.
    case parent
    /// A requeue of an earlier execution.
    case requeue
    /// A backfill of a schedule.
    case backfill
    /// A follow-up that another execution enqueued when it completed.
    case handler
    /// The boot of a host, for a job with `at_boot`.
    case boot
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .call
      case 2: self = .manual
      case 3: self = .schedule
      case 4: self = .event
      case 5: self = .parent
      case 6: self = .requeue
      case 7: self = .backfill
      case 9: self = .handler
      case 10: self = .boot
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .call: 1
      case .manual: 2
      case .schedule: 3
      case .event: 4
      case .parent: 5
      case .requeue: 6
      case .backfill: 7
      case .handler: 9
      case .boot: 10
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "ORIGIN_UNSPECIFIED"
      case .call: "CALL"
      case .manual: "MANUAL"
      case .schedule: "SCHEDULE"
      case .event: "EVENT"
      case .parent: "PARENT"
      case .requeue: "REQUEUE"
      case .backfill: "BACKFILL"
      case .handler: "HANDLER"
      case .boot: "BOOT"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .call, .manual, .schedule, .event, .parent, .requeue, .backfill, .handler, .boot]
  }

  /// The unique ID of the execution, which stays the same across retries.
  public var id: String = ""
  /// The current state.
  public var state: Execution.State = .unspecified
  /// The name of the job.
  public var job: String = ""
  /// The version of the job that the execution runs.
  public var jobVersion: UInt64 = 0
  /// The name of the execution's queue.
  public var queue: String = ""
  /// The priority, from 1 (highest) to 9 (lowest).
  public var priority: UInt32 = 0
  /// The number of attempts that have started.
  public var attempt: UInt32 = 0
  /// The maximum number of attempts: the first attempt plus the retries.
  public var maxAttempts: UInt32 = 0
  /// The input of the execution.
  public var payload: Bytes = []
  /// The media type of `payload`. If it is empty, the payload is JSON.
  public var contentType: String = ""
  /// The output that the handler returned.
  public var result: Bytes = []
  /// The media type of `result`. If it is empty, the result is JSON.
  public var resultContentType: String = ""
  /// The error of the last attempt.
  public var error: String = ""
  /// The reason why the execution is not running yet.
  public var waiting: Waiting?
  /// Whether the execution has been asked to stop, but is still RUNNING or waits for its cleanup steps.
  public var cancelling: Bool = false
  /// When the execution was created.
  public var createTime: Instant?
  /// Labels for finding the execution in lists.
  public var labels: [Label] = []
  /// The principal that requested the execution.
  public var creator: String = ""
  /// When the execution was first eligible to start.
  public var dueTime: Instant?
  /// When the current or last attempt started.
  public var startTime: Instant?
  /// When the execution ended.
  public var endTime: Instant?
  /// The duration of the last attempt, once the execution has ended.
  public var duration: TimeSpan?
  /// The execution's attempts.
  public var attempts: [Attempt] = []
  /// The name of the worker that runs or ran the last attempt.
  public var worker: String = ""
  /// A machine-readable reason why the execution ended, such as `POISONED` or `RESULT_TOO_LARGE`. It
  /// supplements `error`.
  public var endReason: String = ""
  /// Whether the execution has failed permanently and has been neither requeued nor discarded.
  public var deadLetter: Bool = false
  /// The deduplication key.
  public var dedupKey: String = ""
  /// The key to which the job's `concurrency.limit_per_key` applies.
  public var concurrencyKey: String = ""
  /// The key by which the job's starts are shared fairly.
  public var fairnessKey: String = ""
  /// The hash of the bundle that contains the handler.
  public var bundle: String = ""
  /// The handler that the execution runs.
  public var handler: String = ""
  /// The name of the job's module, if it has one.
  public var module: String = ""
  /// What created the execution.
  public var origin: Execution.Origin = .unspecified
  /// The scheduled run that the execution belongs to, if it comes from a schedule. If such a run only led
  /// to the execution, through events or follow-ups, `schedule` is empty.
  public var due: DueTime? {
    get { dueBox?.value }
    set { dueBox = newValue.map { Box($0) } }
  }
  private var dueBox: Box<DueTime>?
  /// The ID of the parent execution, if this one is a child, a step or the run on one host.
  public var parent: String = ""
  /// What happens when one of the execution's children does not complete.
  public var childPolicy: Execution.ChildPolicy = .unspecified
  /// The number of the execution's children, steps or hosts.
  public var children: UInt32 = 0
  /// The number of children, steps or hosts that have not ended.
  public var childrenOpen: UInt32 = 0
  /// The ID of the execution that this one repeats.
  public var requeuedFrom: String = ""
  /// The ID of the execution that repeats this one.
  public var requeuedAs: String = ""
  /// The ID of the event or execution that caused this execution, such as the event that started a
  /// listener.
  public var causation: String = ""
  /// The ID of the event or execution at the root of the chain of causes.
  public var correlation: String = ""
  /// The trace that the execution belongs to.
  public var trace: TraceContext?
  /// The progress that the handler last reported.
  public var progress: ExecutionProgress?
  /// The execution expires if it has not started by this time.
  public var startByTime: Instant?
  /// The execution is reported as late if it has not ended by this time.
  public var finishByTime: Instant?
  /// The time until which the execution is delayed.
  public var notBeforeTime: Instant?
  /// The size of the last attempt's log, in bytes.
  public var logBytes: UInt64 = 0
  /// The number of bytes that were dropped from the last attempt's log.
  public var logDroppedBytes: UInt64 = 0
  /// The state of the approval, if the job requires one.
  public var approval: ApprovalState? {
    get { approvalBox?.value }
    set { approvalBox = newValue.map { Box($0) } }
  }
  private var approvalBox: Box<ApprovalState>?
  /// The pool units that the execution claims.
  public var pools: [PoolClaim] = []
  /// The placement that the request specified.
  public var placement: Placement?
  /// On how many hosts the execution runs.
  public var target: Target? {
    get { targetBox?.value }
    set { targetBox = newValue.map { Box($0) } }
  }
  private var targetBox: Box<Target>?
  /// The number of levels between the execution and the top of its flow.
  public var flowDepth: UInt32 = 0
  /// The size of the payload, in bytes.
  public var payloadBytes: UInt64 = 0
  /// The size of the result, in bytes.
  public var resultBytes: UInt64 = 0
  /// Human-readable warnings about the request.
  public var warnings: [String] = []
  /// The retry policy that the request specified.
  public var retry: RetryPolicy? {
    get { retryBox?.value }
    set { retryBox = newValue.map { Box($0) } }
  }
  private var retryBox: Box<RetryPolicy>?
  /// The timeouts that the request specified.
  public var timeouts: Timeouts? {
    get { timeoutsBox?.value }
    set { timeoutsBox = newValue.map { Box($0) } }
  }
  private var timeoutsBox: Box<Timeouts>?
  /// The log of the newest attempt as one string, or the last 256 KiB of a longer log. It is set only if
  /// the request has `include_logs`.
  public var logs: String = ""
  /// The reason that was given when the execution was cancelled.
  public var cancelReason: String = ""
  /// The name of the step, if the execution is a step of its parent.
  public var step: String = ""
  /// The name of the host, if the execution is the run on one host of its parent's target, or a step of
  /// such a run.
  public var host: String = ""
  /// What the job's deduplication rule did with the request. Only ExecuteJob sets this field, and only
  /// if the rule took effect.
  public var disposition: EnqueueResponse.Disposition = .unspecified
  /// The host of `worker`, if the attempt records one. See `Attempt.host`.
  public var workerHost: String = ""
  /// When the cluster noticed that the worker had stopped responding. It is set only while the execution
  /// is RUNNING on such a worker.
  public var workerLostTime: Instant?
  /// The item of the list, as JSON, if the execution belongs to a step with `for_each`.
  public var item: Bytes = []
  /// The command that the execution runs or ran. Only GetExecution sets this field.
  public var command: String = ""
  /// The step, host or child whose failure made the execution fail. If there are several, it is the first.
  public var failedPart: FailedPart? {
    get { failedPartBox?.value }
    set { failedPartBox = newValue.map { Box($0) } }
  }
  private var failedPartBox: Box<FailedPart>?
  /// The ID of the top-level execution, if the execution is a part of a flow.
  public var run: String = ""
  /// The host of the execution's command steps. It is empty until the first of them starts, and while the
  /// run is moving.
  public var runHost: String = ""
  /// The first ten hosts that the run has left because they became unavailable, oldest first.
  public var lostHosts: [String] = []
  /// The known hosts that the selector matched, but that this run on all hosts has left out.
  public var omittedHosts: [OmittedHosts] = []
  /// Whether the command has ended, and the attempt is waiting for its host to come back from a reboot.
  public var awaitingReboot: Bool = false
  /// Why the current attempt could not be stopped. The execution stays RUNNING until the work ends, a
  /// handler's `max_overrun` has passed, or an operator abandons the attempt.
  public var stopError: String = ""
  /// Why the cluster has not accepted the report of the current attempt, whose handler has ended. The
  /// execution stays RUNNING while its worker repeats or corrects the report.
  public var reportError: String = ""
  /// The values of the job's parameters, as the execution receives them in its variables. Only
  /// GetExecution sets this field, and not with `omit_payload`.
  public var parameters: [Label] = []
  /// Whether the execution records a run of a watched job, which the cluster neither starts nor stops.
  public var watched: Bool = false
  /// Whether somebody has discarded the execution from the dead letters, and nobody has requeued it since.
  public var dismissed: Bool = false

  public init(id: String = "", state: Execution.State = .unspecified, job: String = "", jobVersion: UInt64 = 0, queue: String = "", priority: UInt32 = 0, attempt: UInt32 = 0, maxAttempts: UInt32 = 0, payload: Bytes = [], contentType: String = "", result: Bytes = [], resultContentType: String = "", error: String = "", waiting: Waiting? = nil, cancelling: Bool = false, createTime: Instant? = nil, labels: [Label] = [], creator: String = "", dueTime: Instant? = nil, startTime: Instant? = nil, endTime: Instant? = nil, duration: TimeSpan? = nil, attempts: [Attempt] = [], worker: String = "", endReason: String = "", deadLetter: Bool = false, dedupKey: String = "", concurrencyKey: String = "", fairnessKey: String = "", bundle: String = "", handler: String = "", module: String = "", origin: Execution.Origin = .unspecified, due: DueTime? = nil, parent: String = "", childPolicy: Execution.ChildPolicy = .unspecified, children: UInt32 = 0, childrenOpen: UInt32 = 0, requeuedFrom: String = "", requeuedAs: String = "", causation: String = "", correlation: String = "", trace: TraceContext? = nil, progress: ExecutionProgress? = nil, startByTime: Instant? = nil, finishByTime: Instant? = nil, notBeforeTime: Instant? = nil, logBytes: UInt64 = 0, logDroppedBytes: UInt64 = 0, approval: ApprovalState? = nil, pools: [PoolClaim] = [], placement: Placement? = nil, target: Target? = nil, flowDepth: UInt32 = 0, payloadBytes: UInt64 = 0, resultBytes: UInt64 = 0, warnings: [String] = [], retry: RetryPolicy? = nil, timeouts: Timeouts? = nil, logs: String = "", cancelReason: String = "", step: String = "", host: String = "", disposition: EnqueueResponse.Disposition = .unspecified, workerHost: String = "", workerLostTime: Instant? = nil, item: Bytes = [], command: String = "", failedPart: FailedPart? = nil, run: String = "", runHost: String = "", lostHosts: [String] = [], omittedHosts: [OmittedHosts] = [], awaitingReboot: Bool = false, stopError: String = "", reportError: String = "", parameters: [Label] = [], watched: Bool = false, dismissed: Bool = false) {
    self.id = id
    self.state = state
    self.job = job
    self.jobVersion = jobVersion
    self.queue = queue
    self.priority = priority
    self.attempt = attempt
    self.maxAttempts = maxAttempts
    self.payload = payload
    self.contentType = contentType
    self.result = result
    self.resultContentType = resultContentType
    self.error = error
    self.waiting = waiting
    self.cancelling = cancelling
    self.createTime = createTime
    self.labels = labels
    self.creator = creator
    self.dueTime = dueTime
    self.startTime = startTime
    self.endTime = endTime
    self.duration = duration
    self.attempts = attempts
    self.worker = worker
    self.endReason = endReason
    self.deadLetter = deadLetter
    self.dedupKey = dedupKey
    self.concurrencyKey = concurrencyKey
    self.fairnessKey = fairnessKey
    self.bundle = bundle
    self.handler = handler
    self.module = module
    self.origin = origin
    self.parent = parent
    self.childPolicy = childPolicy
    self.children = children
    self.childrenOpen = childrenOpen
    self.requeuedFrom = requeuedFrom
    self.requeuedAs = requeuedAs
    self.causation = causation
    self.correlation = correlation
    self.trace = trace
    self.progress = progress
    self.startByTime = startByTime
    self.finishByTime = finishByTime
    self.notBeforeTime = notBeforeTime
    self.logBytes = logBytes
    self.logDroppedBytes = logDroppedBytes
    self.pools = pools
    self.placement = placement
    self.flowDepth = flowDepth
    self.payloadBytes = payloadBytes
    self.resultBytes = resultBytes
    self.warnings = warnings
    self.logs = logs
    self.cancelReason = cancelReason
    self.step = step
    self.host = host
    self.disposition = disposition
    self.workerHost = workerHost
    self.workerLostTime = workerLostTime
    self.item = item
    self.command = command
    self.run = run
    self.runHost = runHost
    self.lostHosts = lostHosts
    self.omittedHosts = omittedHosts
    self.awaitingReboot = awaitingReboot
    self.stopError = stopError
    self.reportError = reportError
    self.parameters = parameters
    self.watched = watched
    self.dismissed = dismissed
    self.dueBox = due.map { Box($0) }
    self.approvalBox = approval.map { Box($0) }
    self.targetBox = target.map { Box($0) }
    self.retryBox = retry.map { Box($0) }
    self.timeoutsBox = timeouts.map { Box($0) }
    self.failedPartBox = failedPart.map { Box($0) }
  }

  public init() {}
}

/// Hosts that a run on all hosts leaves out for the same reason, although its selector matches them.
public struct OmittedHosts: WireMessage {
  /// Why the hosts are left out.
  public enum Reason: WireEnum {
    case unspecified
    /// The hosts have been away for longer than `Target.seen_within`.
    case absent
    /// The hosts have no worker, and the job does not have `ssh_hosts`.
    case sshHost
    /// The hosts cannot run the job, for example because of its queue, its user or its handler.
    case unsuitable
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .absent
      case 2: self = .sshHost
      case 3: self = .unsuitable
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .absent: 1
      case .sshHost: 2
      case .unsuitable: 3
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "REASON_UNSPECIFIED"
      case .absent: "ABSENT"
      case .sshHost: "SSH_HOST"
      case .unsuitable: "UNSUITABLE"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .absent, .sshHost, .unsuitable]
  }

  /// Why the hosts are left out.
  public var reason: OmittedHosts.Reason = .unspecified
  /// The names of the first 100 hosts, in order.
  public var hosts: [String] = []
  /// The number of hosts.
  public var hostCount: UInt32 = 0

  public init(reason: OmittedHosts.Reason = .unspecified, hosts: [String] = [], hostCount: UInt32 = 0) {
    self.reason = reason
    self.hosts = hosts
    self.hostCount = hostCount
  }

  public init() {}
}

/// The innermost part of a flow that failed.
public struct FailedPart: WireMessage {
  /// The names of the hosts and steps that lead to the part, joined by slashes, such as `web1/check`.
  public var path: String = ""
  /// The ID of the part's execution. It is empty if the part could not be created.
  public var execution: String = ""
  /// The name of the job that the part runs.
  public var job: String = ""
  /// The state in which the part ended.
  public var state: Execution.State = .unspecified
  /// The machine-readable reason why the part ended, such as `HOST_AWAY` or `NOT_A_LIST`.
  public var endReason: String = ""
  /// The beginning of the part's error message.
  public var error: String = ""

  public init(path: String = "", execution: String = "", job: String = "", state: Execution.State = .unspecified, endReason: String = "", error: String = "") {
    self.path = path
    self.execution = execution
    self.job = job
    self.state = state
    self.endReason = endReason
    self.error = error
  }

  public init() {}
}

/// The reason why an execution is not running. It is computed when the execution is read.
public struct Waiting: WireMessage {
  /// The possible reasons for a wait.
  public enum Reason: WireEnum {
    case unspecified
    /// The execution is delayed until `until_time`.
    case notBefore
    /// The execution's flow has not started.
    case parents
    /// The execution needs approval.
    case approval
    /// The queue is paused.
    case queuePaused
    /// The job or its module is disabled.
    case jobDisabled
    /// The job is at its concurrency limit.
    case jobLimit
    /// The execution's concurrency key or fairness key is at its concurrency limit.
    case keyLimit
    /// A pool has too few free units.
    case pool
    /// A rate limit has been reached.
    case rate
    /// The queue is inside one of its exclusion windows.
    case window
    /// A handler has set a hold, or the cluster is held after a restore.
    case held
    /// No connected worker can run the execution.
    case noWorker
    /// The workers that can run the execution are busy.
    case noCapacity
    /// Other executions of the job are ahead of this one.
    case behind
    /// A freeze is in effect.
    case frozen
    /// The queue is at its concurrency limit.
    case queueLimit
    /// The execution in `on` comes first: it holds the same deduplication key, or is an earlier run of the
    /// same schedule or order group.
    case predecessor
    /// The execution waits for its children, steps or hosts.
    case children
    /// The job is watched, and the start of this scheduled run has not been reported.
    case report
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .notBefore
      case 2: self = .parents
      case 3: self = .approval
      case 4: self = .queuePaused
      case 5: self = .jobDisabled
      case 6: self = .jobLimit
      case 7: self = .keyLimit
      case 8: self = .pool
      case 9: self = .rate
      case 10: self = .window
      case 11: self = .held
      case 12: self = .noWorker
      case 13: self = .noCapacity
      case 14: self = .behind
      case 15: self = .frozen
      case 16: self = .queueLimit
      case 17: self = .predecessor
      case 20: self = .children
      case 26: self = .report
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .notBefore: 1
      case .parents: 2
      case .approval: 3
      case .queuePaused: 4
      case .jobDisabled: 5
      case .jobLimit: 6
      case .keyLimit: 7
      case .pool: 8
      case .rate: 9
      case .window: 10
      case .held: 11
      case .noWorker: 12
      case .noCapacity: 13
      case .behind: 14
      case .frozen: 15
      case .queueLimit: 16
      case .predecessor: 17
      case .children: 20
      case .report: 26
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "REASON_UNSPECIFIED"
      case .notBefore: "NOT_BEFORE"
      case .parents: "PARENTS"
      case .approval: "APPROVAL"
      case .queuePaused: "QUEUE_PAUSED"
      case .jobDisabled: "JOB_DISABLED"
      case .jobLimit: "JOB_LIMIT"
      case .keyLimit: "KEY_LIMIT"
      case .pool: "POOL"
      case .rate: "RATE"
      case .window: "WINDOW"
      case .held: "HELD"
      case .noWorker: "NO_WORKER"
      case .noCapacity: "NO_CAPACITY"
      case .behind: "BEHIND"
      case .frozen: "FROZEN"
      case .queueLimit: "QUEUE_LIMIT"
      case .predecessor: "PREDECESSOR"
      case .children: "CHILDREN"
      case .report: "REPORT"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .notBefore, .parents, .approval, .queuePaused, .jobDisabled, .jobLimit, .keyLimit, .pool, .rate, .window, .held, .noWorker, .noCapacity, .behind, .frozen, .queueLimit, .predecessor, .children, .report]
  }

  /// The kind of resource that causes a wait.
  public enum Subject: WireEnum {
    case unspecified
    /// The execution's job.
    case job
    /// The job's module.
    case module
    /// The execution's queue.
    case queue
    /// A pool that the execution claims.
    case sharedPool
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .job
      case 2: self = .module
      case 3: self = .queue
      case 4: self = .sharedPool
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .job: 1
      case .module: 2
      case .queue: 3
      case .sharedPool: 4
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "SUBJECT_UNSPECIFIED"
      case .job: "JOB"
      case .module: "MODULE"
      case .queue: "QUEUE"
      case .sharedPool: "SHARED_POOL"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .job, .module, .queue, .sharedPool]
  }

  /// The reason for the wait.
  public var reason: Waiting.Reason = .unspecified
  /// A human-readable explanation, in one sentence.
  public var detail: String = ""
  /// The executions, pool, queue or freeze that the execution is waiting for.
  public var on: [String] = []
  /// The number of executions that are ahead of this one.
  public var behind: UInt64 = 0
  /// When the wait ends, if that is known.
  public var untilTime: Instant?
  /// The kind of resource to change in order to end the wait. It is set for JOB_DISABLED, JOB_LIMIT,
  /// QUEUE_PAUSED, QUEUE_LIMIT, WINDOW, KEY_LIMIT, RATE and POOL, and for HELD if a handler set the hold.
  public var subject: Waiting.Subject = .unspecified

  public init(reason: Waiting.Reason = .unspecified, detail: String = "", on: [String] = [], behind: UInt64 = 0, untilTime: Instant? = nil, subject: Waiting.Subject = .unspecified) {
    self.reason = reason
    self.detail = detail
    self.on = on
    self.behind = behind
    self.untilTime = untilTime
    self.subject = subject
  }

  public init() {}
}

/// One try of an execution on a worker.
public struct Attempt: WireMessage {
  /// How an attempt ended.
  public enum Outcome: WireEnum {
    case unspecified
    /// The attempt succeeded.
    case completed
    /// The attempt failed.
    case failed
    /// The attempt exceeded a time limit.
    case timeout
    /// The attempt was cancelled.
    case cancelled
    /// The worker's session ended before the worker reported a result.
    case lost
    /// The attempt was killed because it exceeded its memory limit.
    case memory
    /// The worker was drained or returned the lease. The attempt does not count against the retries.
    case interrupted
    /// The handler asked to run again later. The attempt does not count against the retries.
    case snoozed
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .completed
      case 2: self = .failed
      case 3: self = .timeout
      case 4: self = .cancelled
      case 5: self = .lost
      case 6: self = .memory
      case 7: self = .interrupted
      case 8: self = .snoozed
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .completed: 1
      case .failed: 2
      case .timeout: 3
      case .cancelled: 4
      case .lost: 5
      case .memory: 6
      case .interrupted: 7
      case .snoozed: 8
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "OUTCOME_UNSPECIFIED"
      case .completed: "COMPLETED"
      case .failed: "FAILED"
      case .timeout: "TIMEOUT"
      case .cancelled: "CANCELLED"
      case .lost: "LOST"
      case .memory: "MEMORY"
      case .interrupted: "INTERRUPTED"
      case .snoozed: "SNOOZED"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .completed, .failed, .timeout, .cancelled, .lost, .memory, .interrupted, .snoozed]
  }

  /// The number of the attempt, counting from 1.
  public var number: UInt32 = 0
  /// The name of the worker.
  public var worker: String = ""
  /// The ID of the worker's session.
  public var session: String = ""
  /// The fencing token of the attempt's lease.
  public var token: UInt64 = 0
  /// When the attempt started.
  public var startTime: Instant?
  /// When the attempt ended.
  public var endTime: Instant?
  /// The time from `start_time` to `end_time`.
  public var duration: TimeSpan?
  /// How the attempt ended.
  public var outcome: Attempt.Outcome = .unspecified
  /// The error message, if the attempt did not complete.
  public var error: String = ""
  public var exitCode: Int32?
  /// The number of the signal that ended the process, or 0.
  public var signal: UInt32 = 0
  /// The offset at which the attempt's log ends, in bytes.
  public var logEnd: UInt64 = 0
  /// The delay before the next attempt, if this attempt failed or timed out.
  public var retryDelay: TimeSpan?
  /// The version of the handler, as the worker reported it in `Hello`.
  public var handlerVersion: String = ""
  /// The peak memory use of the attempt, in bytes.
  public var peakMemoryBytes: UInt64 = 0
  /// The CPU time that the attempt used.
  public var cpuTime: TimeSpan?
  /// The limits that the host could not enforce.
  public var unenforced: [String] = []
  /// The worker's reason for the end of the attempt: the `reason` in `Fail`, or the reason for closing
  /// the session.
  public var reason: String = ""
  /// How long the handler ran, measured by the worker. It excludes communication with the cluster.
  public var handlerDuration: TimeSpan?
  /// The size of the log in bytes, as the worker counted it.
  public var logBytes: UInt64 = 0
  /// The number of bytes that were dropped from the log, as the worker counted them.
  public var logDroppedBytes: UInt64 = 0
  /// The `host` label of the worker. For a worker that uses a client library, it is set only if the
  /// execution has a placement.
  public var host: String = ""

  public init(number: UInt32 = 0, worker: String = "", session: String = "", token: UInt64 = 0, startTime: Instant? = nil, endTime: Instant? = nil, duration: TimeSpan? = nil, outcome: Attempt.Outcome = .unspecified, error: String = "", exitCode: Int32? = nil, signal: UInt32 = 0, logEnd: UInt64 = 0, retryDelay: TimeSpan? = nil, handlerVersion: String = "", peakMemoryBytes: UInt64 = 0, cpuTime: TimeSpan? = nil, unenforced: [String] = [], reason: String = "", handlerDuration: TimeSpan? = nil, logBytes: UInt64 = 0, logDroppedBytes: UInt64 = 0, host: String = "") {
    self.number = number
    self.worker = worker
    self.session = session
    self.token = token
    self.startTime = startTime
    self.endTime = endTime
    self.duration = duration
    self.outcome = outcome
    self.error = error
    self.exitCode = exitCode
    self.signal = signal
    self.logEnd = logEnd
    self.retryDelay = retryDelay
    self.handlerVersion = handlerVersion
    self.peakMemoryBytes = peakMemoryBytes
    self.cpuTime = cpuTime
    self.unenforced = unenforced
    self.reason = reason
    self.handlerDuration = handlerDuration
    self.logBytes = logBytes
    self.logDroppedBytes = logDroppedBytes
    self.host = host
  }

  public init() {}
}

/// The scheduled run that an execution belongs to.
public struct DueTime: WireMessage {
  /// The name of the schedule.
  public var schedule: String = ""
  /// The scheduled time.
  public var dueTime: Instant?
  /// The scheduled time plus the jitter. It is absent if no jitter was added.
  public var jitteredTime: Instant?
  /// When the cluster created the execution.
  public var fireTime: Instant?
  /// When the cluster granted the lease. It is set only in a lease.
  public var grantTime: Instant?
  /// The number of missed scheduled runs that this execution replaces.
  public var standsFor: UInt64 = 0
  /// The ID of the backfill operation that created the scheduled run, if there is one.
  public var backfill: String = ""
  /// The offset from UTC of the schedule's time zone at `due_time`, which gives the local date. It is set
  /// only in a lease.
  public var utcOffset: TimeSpan?

  public init(schedule: String = "", dueTime: Instant? = nil, jitteredTime: Instant? = nil, fireTime: Instant? = nil, grantTime: Instant? = nil, standsFor: UInt64 = 0, backfill: String = "", utcOffset: TimeSpan? = nil) {
    self.schedule = schedule
    self.dueTime = dueTime
    self.jitteredTime = jitteredTime
    self.fireTime = fireTime
    self.grantTime = grantTime
    self.standsFor = standsFor
    self.backfill = backfill
    self.utcOffset = utcOffset
  }

  public init() {}
}

/// The progress that a handler has reported.
public struct ExecutionProgress: WireMessage {
  /// The percentage of the work that is done, from 0 to 100.
  public var percent: UInt32 = 0
  /// A description of the current activity.
  public var message: String = ""

  public init(percent: UInt32 = 0, message: String = "") {
    self.percent = percent
    self.message = message
  }

  public init() {}
}

/// The state of an execution's approval.
public struct ApprovalState: WireMessage {
  /// The decision about an execution that requires approval.
  public enum Decision: WireEnum {
    case unspecified
    /// No decision has been made yet.
    case waiting
    /// The execution was approved.
    case approved
    /// The execution was rejected.
    case refused
    /// No decision was made in time.
    case expired
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .waiting
      case 2: self = .approved
      case 3: self = .refused
      case 4: self = .expired
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .waiting: 1
      case .approved: 2
      case .refused: 3
      case .expired: 4
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "DECISION_UNSPECIFIED"
      case .waiting: "WAITING"
      case .approved: "APPROVED"
      case .refused: "REFUSED"
      case .expired: "EXPIRED"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .waiting, .approved, .refused, .expired]
  }

  /// The decision, or WAITING if there is none yet.
  public var decision: ApprovalState.Decision = .unspecified
  /// The principal that made the decision.
  public var by: String = ""
  /// The note that was given with the decision.
  public var note: String = ""
  /// When the decision was made.
  public var time: Instant?
  /// When the execution expires if no decision has been made.
  public var expireTime: Instant?
  /// The role that may decide, as the job specified it when the execution was created.
  public var role: Access.Role = .unspecified
  /// Whether requesters are barred from approving, as the job specified it when the execution was
  /// created.
  public var notSelf: Bool = false
  /// The principals that chose the execution's time or values, directly or through a schedule, a consumer,
  /// an event or an earlier execution.
  public var requesters: [String] = []
  /// The number of times that deduplication has replaced the payload.
  public var revision: UInt64 = 0
  /// The only groups and people who may approve, as the job specified them when the execution was created.
  public var approvers: [String] = []
  /// Whether the last editors of the job and its steps are barred from approving, as the job specified it
  /// when the execution was created.
  public var notEditor: Bool = false
  /// With `not_editor`, the job's last editor when the execution was created.
  public var editors: [String] = []

  public init(decision: ApprovalState.Decision = .unspecified, by: String = "", note: String = "", time: Instant? = nil, expireTime: Instant? = nil, role: Access.Role = .unspecified, notSelf: Bool = false, requesters: [String] = [], revision: UInt64 = 0, approvers: [String] = [], notEditor: Bool = false, editors: [String] = []) {
    self.decision = decision
    self.by = by
    self.note = note
    self.time = time
    self.expireTime = expireTime
    self.role = role
    self.notSelf = notSelf
    self.requesters = requesters
    self.revision = revision
    self.approvers = approvers
    self.notEditor = notEditor
    self.editors = editors
  }

  public init() {}
}

/// A request to create one execution.
public struct EnqueueRequest: WireMessage {
  /// The name or ID of the job. Required.
  public var job: String = ""
  /// The input of the execution, up to the size in the setting `payload_bytes`.
  public var payload: Bytes = []
  /// The media type of `payload`. The default is `application/json`.
  public var contentType: String = ""
  /// The queue in which the execution waits. The default is the job's queue.
  public var queue: String = ""
  /// The priority, from 1 (highest) to 9 (lowest). The default is the job's priority.
  public var priority: UInt32 = 0
  /// The deduplication key. It takes precedence over a key from the payload.
  public var dedupKey: String = ""
  /// The key to which the job's `concurrency.limit_per_key` applies. It takes precedence over a key from
  /// the payload.
  public var concurrencyKey: String = ""
  /// The key by which the job's starts are shared fairly. It takes precedence over a key from the
  /// payload.
  public var fairnessKey: String = ""
  /// Delays the execution until this time. It cannot be combined with `delay`.
  public var notBeforeTime: Instant?
  /// Delays the execution by this duration. It cannot be combined with `not_before_time`.
  public var delay: TimeSpan?
  /// Labels for finding the execution in lists.
  public var labels: [Label] = []
  /// The execution expires if it has not started by this time.
  public var startByTime: Instant?
  /// The execution is reported as late if it has not ended by this time. It replaces
  /// `timeouts.finish_within`.
  public var finishByTime: Instant?
  /// Overrides the job's deduplication rule. Fields that are not set keep the job's values.
  public var deduplication: Deduplication? {
    get { deduplicationBox?.value }
    set { deduplicationBox = newValue.map { Box($0) } }
  }
  private var deduplicationBox: Box<Deduplication>?
  /// Overrides the job's retry policy. Fields that are not set keep the job's values.
  public var retry: RetryPolicy? {
    get { retryBox?.value }
    set { retryBox = newValue.map { Box($0) } }
  }
  private var retryBox: Box<RetryPolicy>?
  /// Overrides the job's timeouts. Fields that are not set keep the job's values.
  public var timeouts: Timeouts? {
    get { timeoutsBox?.value }
    set { timeoutsBox = newValue.map { Box($0) } }
  }
  private var timeoutsBox: Box<Timeouts>?
  /// The workers that may run the execution. `required` applies in addition to the job's selector, and
  /// `preferred` replaces the job's.
  public var placement: Placement?
  /// Pool units to claim in addition to the job's, in at most 8 claims.
  public var pools: [PoolClaim] = []
  /// The ID of a live execution to which this one is added as a child. If the parent is running, it runs
  /// again after its children have ended.
  public var parent: String = ""
  /// Executions that run before this one. Either all of them are accepted, or none. There may be at most
  /// 1,000, including nested children.
  public var children: [EnqueueRequest] = []
  /// What happens when a child does not complete. The default is the job's policy.
  public var childPolicy: Execution.ChildPolicy = .unspecified
  /// The ID of the event or execution that caused this execution.
  public var causation: String = ""
  /// The ID of the event or execution at the root of the chain of causes.
  public var correlation: String = ""
  /// On how many hosts the execution runs. The default is the job's target.
  public var target: Target? {
    get { targetBox?.value }
    set { targetBox = newValue.map { Box($0) } }
  }
  private var targetBox: Box<Target>?
  /// The share of starts for the fairness key, from 1 to 1,000. It overrides the job's weight, but not a
  /// weight that the queue sets for the key.
  public var fairnessWeight: UInt32 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false
  /// If true, the execution's origin is MANUAL, as with `ExecuteJob`. Only `Enqueue` accepts this field,
  /// and not for children.
  public var manual: Bool = false

  public init(job: String = "", payload: Bytes = [], contentType: String = "", queue: String = "", priority: UInt32 = 0, dedupKey: String = "", concurrencyKey: String = "", fairnessKey: String = "", notBeforeTime: Instant? = nil, delay: TimeSpan? = nil, labels: [Label] = [], startByTime: Instant? = nil, finishByTime: Instant? = nil, deduplication: Deduplication? = nil, retry: RetryPolicy? = nil, timeouts: Timeouts? = nil, placement: Placement? = nil, pools: [PoolClaim] = [], parent: String = "", children: [EnqueueRequest] = [], childPolicy: Execution.ChildPolicy = .unspecified, causation: String = "", correlation: String = "", target: Target? = nil, fairnessWeight: UInt32 = 0, validateOnly: Bool = false, manual: Bool = false) {
    self.job = job
    self.payload = payload
    self.contentType = contentType
    self.queue = queue
    self.priority = priority
    self.dedupKey = dedupKey
    self.concurrencyKey = concurrencyKey
    self.fairnessKey = fairnessKey
    self.notBeforeTime = notBeforeTime
    self.delay = delay
    self.labels = labels
    self.startByTime = startByTime
    self.finishByTime = finishByTime
    self.placement = placement
    self.pools = pools
    self.parent = parent
    self.children = children
    self.childPolicy = childPolicy
    self.causation = causation
    self.correlation = correlation
    self.fairnessWeight = fairnessWeight
    self.validateOnly = validateOnly
    self.manual = manual
    self.deduplicationBox = deduplication.map { Box($0) }
    self.retryBox = retry.map { Box($0) }
    self.timeoutsBox = timeouts.map { Box($0) }
    self.targetBox = target.map { Box($0) }
  }

  public init() {}
}

/// The result of a request to create one execution.
public struct EnqueueResponse: WireMessage {
  /// What happened to a request.
  public enum Disposition: WireEnum {
    case unspecified
    /// A new execution was created.
    case created
    /// Nothing was created, because the live `execution` holds the deduplication key.
    case kept
    /// The existing `execution` had not started, and now has the request's payload.
    case replaced
    /// A new execution was created. It waits until the execution that holds the key has ended.
    case after
    /// Nothing was created, because `execution` opened the current window. That execution may have
    /// ended.
    case throttled
    /// The existing `execution` now has the request's payload, and its window has restarted.
    case debounced
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .created
      case 2: self = .kept
      case 3: self = .replaced
      case 4: self = .after
      case 5: self = .throttled
      case 6: self = .debounced
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .created: 1
      case .kept: 2
      case .replaced: 3
      case .after: 4
      case .throttled: 5
      case .debounced: 6
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "DISPOSITION_UNSPECIFIED"
      case .created: "CREATED"
      case .kept: "KEPT"
      case .replaced: "REPLACED"
      case .after: "AFTER"
      case .throttled: "THROTTLED"
      case .debounced: "DEBOUNCED"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .created, .kept, .replaced, .after, .throttled, .debounced]
  }

  /// The ID of the new execution, or of the existing execution that holds the deduplication key.
  public var execution: String = ""
  /// Whether an execution was created, or how the request was deduplicated.
  public var disposition: EnqueueResponse.Disposition = .unspecified
  /// The state of `execution`.
  public var state: Execution.State = .unspecified
  /// The results for the request's `children`, in the same order.
  public var children: [EnqueueResponse] = []
  /// Human-readable warnings about the request.
  public var warnings: [String] = []

  public init(execution: String = "", disposition: EnqueueResponse.Disposition = .unspecified, state: Execution.State = .unspecified, children: [EnqueueResponse] = [], warnings: [String] = []) {
    self.execution = execution
    self.disposition = disposition
    self.state = state
    self.children = children
    self.warnings = warnings
  }

  public init() {}
}

public struct EnqueueBatchRequest: WireMessage {
  /// The executions to create, at most 10,000.
  public var requests: [EnqueueRequest] = []

  public init(requests: [EnqueueRequest] = []) {
    self.requests = requests
  }

  public init() {}
}

public struct EnqueueBatchResponse: WireMessage {
  /// The result for each request, in the same order.
  public var responses: [EnqueueResponse] = []

  public init(responses: [EnqueueResponse] = []) {
    self.responses = responses
  }

  public init() {}
}

public struct GetExecutionRequest: WireMessage {
  /// The ID of the execution.
  public var execution: String = ""
  /// If true, the response omits the payload.
  public var omitPayload: Bool = false
  /// If true, the response includes the log in `logs`.
  public var includeLogs: Bool = false

  public init(execution: String = "", omitPayload: Bool = false, includeLogs: Bool = false) {
    self.execution = execution
    self.omitPayload = omitPayload
    self.includeLogs = includeLogs
  }

  public init() {}
}

public struct ListExecutionsRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// A filter expression in the style of AIP-160. An empty filter matches everything.
  public var filter: String = ""
  /// The sort order: `create_time desc` (the default) or `create_time asc`.
  public var orderBy: String = ""
  /// Lists only the executions of this job, given by name or ID.
  public var job: String = ""
  /// Lists only the executions in this state.
  public var state: Execution.State = .unspecified
  /// If true, the response includes the payloads.
  public var includePayloads: Bool = false
  /// If true, only dead letters are listed.
  public var deadLettersOnly: Bool = false
  /// Lists only the executions in this queue.
  public var queue: String = ""
  /// Lists only the executions of this schedule, given by name, `job/name` or ID.
  public var schedule: String = ""
  /// If true, each run is listed once, without the executions of its hosts, items and command steps.
  public var omitParts: Bool = false

  public init(pageSize: UInt32 = 0, pageToken: String = "", filter: String = "", orderBy: String = "", job: String = "", state: Execution.State = .unspecified, includePayloads: Bool = false, deadLettersOnly: Bool = false, queue: String = "", schedule: String = "", omitParts: Bool = false) {
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.filter = filter
    self.orderBy = orderBy
    self.job = job
    self.state = state
    self.includePayloads = includePayloads
    self.deadLettersOnly = deadLettersOnly
    self.queue = queue
    self.schedule = schedule
    self.omitParts = omitParts
  }

  public init() {}
}

public struct ListExecutionsResponse: WireMessage {
  /// The executions in this page.
  public var executions: [Execution] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""
  /// The number of executions that are WAITING, that are RUNNING, and that have ended in each final
  /// state. The counts cover the selected job, or else the whole cluster. If the cluster's WAITING
  /// includes flows of steps, hosts, items or children that are in progress, RUNNING_FLOWS is their number.
  public var counts: [Count] = []
  /// Set if the search stopped before it had filled the page.
  public var note: ListNote?

  public init(executions: [Execution] = [], nextPageToken: String = "", counts: [Count] = [], note: ListNote? = nil) {
    self.executions = executions
    self.nextPageToken = nextPageToken
    self.counts = counts
    self.note = note
  }

  public init() {}
}

public struct AwaitExecutionRequest: WireMessage {
  /// The ID of the execution.
  public var execution: String = ""

  public init(execution: String = "") {
    self.execution = execution
  }

  public init() {}
}

public struct CancelExecutionRequest: WireMessage {
  /// The ID of the execution.
  public var execution: String = ""
  /// The reason for cancelling, which is stored as `Execution.cancel_reason`.
  public var reason: String = ""
  /// The time between SIGTERM and SIGKILL, at most one hour. It overrides the job's grace period. A
  /// later request can only shorten it.
  public var grace: TimeSpan?

  public init(execution: String = "", reason: String = "", grace: TimeSpan? = nil) {
    self.execution = execution
    self.reason = reason
    self.grace = grace
  }

  public init() {}
}

public struct AbandonExecutionRequest: WireMessage {
  /// The ID of the execution.
  public var execution: String = ""
  /// The reason for abandoning the attempt, which is stored with the attempt and in the audit log.
  public var reason: String = ""
  /// The number of the attempt to end. The request is rejected if a different attempt is running. 0
  /// means any attempt.
  public var attempt: UInt32 = 0
  /// If true, the execution is also cancelled, so that it does not run again.
  public var cancel: Bool = false
  /// If true, the attempt is ended even if its worker is in contact with the cluster.
  public var force: Bool = false

  public init(execution: String = "", reason: String = "", attempt: UInt32 = 0, cancel: Bool = false, force: Bool = false) {
    self.execution = execution
    self.reason = reason
    self.attempt = attempt
    self.cancel = cancel
    self.force = force
  }

  public init() {}
}

public struct DeleteExecutionRequest: WireMessage {
  /// The ID of the execution.
  public var execution: String = ""

  public init(execution: String = "") {
    self.execution = execution
  }

  public init() {}
}

public struct RequeueExecutionsRequest: WireMessage {
  /// The executions to run again. If both IDs and a filter are given, only the IDs that match the filter
  /// are requeued.
  public var selection: Selection?
  /// If true, each new execution uses the job definition and bundle of the original, instead of the
  /// newest ones.
  public var keepDefinition: Bool = false
  /// If true, only executions that ended as FAILED, TIMEOUT or EXPIRED are requeued, and flows that
  /// completed although a part failed.
  public var failedOnly: Bool = false
  /// A payload that replaces the original one.
  public var payload: Bytes = []
  /// The media type of `payload`. The default is `application/json`.
  public var contentType: String = ""
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false
  /// A step that runs again even if it completed, together with the steps that follow it. A step of a
  /// nested flow is written as `OUTER/INNER`. It requires a selection by ID.
  public var fromStep: String = ""
  /// The `fingerprint` of each plan that a dry run returned. If any are given, the call fails unless the
  /// plan of every selected flow is among them. It also fails if a selected execution has been requeued
  /// since the dry run. They require a selection by ID.
  public var fingerprints: [String] = []
  /// Up to 100 failed steps that the new run treats as done, written like `from_step`. `STEP/#2` names one
  /// item, and `HOST/STEP` the step of one host. They require `note`, and a selection by ID.
  public var doneSteps: [String] = []
  /// Why the steps in `done_steps` count as done. The new run and the audit log show it.
  public var note: String = ""

  public init(selection: Selection? = nil, keepDefinition: Bool = false, failedOnly: Bool = false, payload: Bytes = [], contentType: String = "", validateOnly: Bool = false, fromStep: String = "", fingerprints: [String] = [], doneSteps: [String] = [], note: String = "") {
    self.selection = selection
    self.keepDefinition = keepDefinition
    self.failedOnly = failedOnly
    self.payload = payload
    self.contentType = contentType
    self.validateOnly = validateOnly
    self.fromStep = fromStep
    self.fingerprints = fingerprints
    self.doneSteps = doneSteps
    self.note = note
  }

  public init() {}
}

/// The parts of a flow that a requeue runs, and the parts that it keeps.
public struct RequeuePlan: WireMessage {
  /// Why a part runs or is kept.
  public enum Reason: WireEnum {
    case unspecified
    /// The part does not run, and keeps its outcome and its result.
    case kept
    /// The step does not run, because the reason for which it was skipped still holds.
    case stillSkipped
    /// The part failed or was cancelled.
    case unfinished
    /// The part has not run yet.
    case notRun
    /// `from_step` names the step, or a step inside the part.
    case requested
    /// The step depends on the step `cause`, which runs.
    case follows
    /// The cleanup step `cause` ran, and declares that it undoes this step.
    case undone
    /// The cleanup step `cause` ran, and does not declare which steps it undoes.
    case possiblyUndone
    /// The definition of the step has changed.
    case changed
    /// The step has to produce the list for the step `cause` again.
    case listNeeded
    /// The workspace that held the step's files is no longer available.
    case workspaceGone
    /// The whole flow runs again, because the request changes the payload.
    case payloadChanged
    /// The whole flow runs again, because it had completed without a failure.
    case allCompleted
    /// The step failed, but `done_steps` names it, so it does not run.
    case treatedAsDone
    /// The step has completed, and runs again only if the repeated step `cause` changes its inputs.
    case inputsMayChange
    /// The step is kept, although the repeated step `cause` may change its inputs.
    case keptWithOldInputs
    /// The step is kept, although its command has been edited since it ran.
    case keptDespiteEdit
    /// The step ran on a host that the run can no longer use.
    case hostGone
    /// The cleanup step failed, and runs again before any work is repeated.
    case cleansUpFirst
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .kept
      case 2: self = .stillSkipped
      case 3: self = .unfinished
      case 4: self = .notRun
      case 5: self = .requested
      case 6: self = .follows
      case 7: self = .undone
      case 8: self = .possiblyUndone
      case 9: self = .changed
      case 10: self = .listNeeded
      case 11: self = .workspaceGone
      case 12: self = .payloadChanged
      case 13: self = .allCompleted
      case 14: self = .treatedAsDone
      case 15: self = .inputsMayChange
      case 16: self = .keptWithOldInputs
      case 17: self = .keptDespiteEdit
      case 18: self = .hostGone
      case 19: self = .cleansUpFirst
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .kept: 1
      case .stillSkipped: 2
      case .unfinished: 3
      case .notRun: 4
      case .requested: 5
      case .follows: 6
      case .undone: 7
      case .possiblyUndone: 8
      case .changed: 9
      case .listNeeded: 10
      case .workspaceGone: 11
      case .payloadChanged: 12
      case .allCompleted: 13
      case .treatedAsDone: 14
      case .inputsMayChange: 15
      case .keptWithOldInputs: 16
      case .keptDespiteEdit: 17
      case .hostGone: 18
      case .cleansUpFirst: 19
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "REASON_UNSPECIFIED"
      case .kept: "KEPT"
      case .stillSkipped: "STILL_SKIPPED"
      case .unfinished: "UNFINISHED"
      case .notRun: "NOT_RUN"
      case .requested: "REQUESTED"
      case .follows: "FOLLOWS"
      case .undone: "UNDONE"
      case .possiblyUndone: "POSSIBLY_UNDONE"
      case .changed: "CHANGED"
      case .listNeeded: "LIST_NEEDED"
      case .workspaceGone: "WORKSPACE_GONE"
      case .payloadChanged: "PAYLOAD_CHANGED"
      case .allCompleted: "ALL_COMPLETED"
      case .treatedAsDone: "TREATED_AS_DONE"
      case .inputsMayChange: "INPUTS_MAY_CHANGE"
      case .keptWithOldInputs: "KEPT_WITH_OLD_INPUTS"
      case .keptDespiteEdit: "KEPT_DESPITE_EDIT"
      case .hostGone: "HOST_GONE"
      case .cleansUpFirst: "CLEANS_UP_FIRST"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .kept, .stillSkipped, .unfinished, .notRun, .requested, .follows, .undone, .possiblyUndone, .changed, .listNeeded, .workspaceGone, .payloadChanged, .allCompleted, .treatedAsDone, .inputsMayChange, .keptWithOldInputs, .keptDespiteEdit, .hostGone, .cleansUpFirst]
  }

  /// A step, a host, an item or a child.
  public struct Part: WireMessage {
    /// The names that lead to the part, such as `web1/restart`. Items and children are numbered, as in
    /// `resize/#2`. The name `*` stands for hosts that are selected when their turn comes.
    public var path: String = ""
    /// Whether the part runs. A step is still subject to its `when` and its condition.
    public var runs: Bool = false
    /// Why the part runs or is kept.
    public var reason: RequeuePlan.Reason = .unspecified
    /// The name of the step that `reason` refers to, if there is one.
    public var cause: String = ""
    /// Whether running the part repeats work that had completed. It is not set for cleanup steps.
    public var repeatsWork: Bool = false
    /// Whether the part is a step that runs only if the new run does not complete.
    public var runsOnFailure: Bool = false
    /// The condition under which the step runs, if it has one.
    public var condition: String = ""

    public init(path: String = "", runs: Bool = false, reason: RequeuePlan.Reason = .unspecified, cause: String = "", repeatsWork: Bool = false, runsOnFailure: Bool = false, condition: String = "") {
      self.path = path
      self.runs = runs
      self.reason = reason
      self.cause = cause
      self.repeatsWork = repeatsWork
      self.runsOnFailure = runsOnFailure
      self.condition = condition
    }

    public init() {}
  }

  /// The parts, each followed by its own parts. Those are omitted if the part is kept, or if it runs from
  /// its beginning.
  public var parts: [RequeuePlan.Part] = []
  /// The number of parts that are omitted because a response lists at most 1,000. Kept parts are omitted
  /// first, and parts that repeat work last.
  public var omittedParts: UInt32 = 0
  /// Identifies the execution, its latest requeue, and the parts that run, including omitted ones.
  public var fingerprint: String = ""
  /// The paths of up to 100 kept steps whose approval came before work that is repeated. If there are any,
  /// the new run waits for approval under the rules of their jobs.
  public var approvals: [String] = []

  public init(parts: [RequeuePlan.Part] = [], omittedParts: UInt32 = 0, fingerprint: String = "", approvals: [String] = []) {
    self.parts = parts
    self.omittedParts = omittedParts
    self.fingerprint = fingerprint
    self.approvals = approvals
  }

  public init() {}
}

public struct RequeueExecutionsResponse: WireMessage {
  /// The result for one execution.
  public struct Item: WireMessage {
    /// The ID of the original execution.
    public var execution: String = ""
    /// The ID of the new execution.
    public var requeuedAs: String = ""
    /// The reason why the execution was skipped, because of `failed_only` or the filter.
    public var error: ItemError?
    /// The version of the job that the original execution ran.
    public var oldJobVersion: UInt64 = 0
    /// The version of the job that the new execution runs.
    public var newJobVersion: UInt64 = 0
    /// The ID of the execution that an earlier requeue created, if there was one.
    public var requeuedBefore: String = ""
    /// The parts that run and the parts that are kept, if the execution is a flow. For other executions,
    /// a dry run returns a plan that has only a fingerprint.
    public var plan: RequeuePlan?

    public init(execution: String = "", requeuedAs: String = "", error: ItemError? = nil, oldJobVersion: UInt64 = 0, newJobVersion: UInt64 = 0, requeuedBefore: String = "", plan: RequeuePlan? = nil) {
      self.execution = execution
      self.requeuedAs = requeuedAs
      self.error = error
      self.oldJobVersion = oldJobVersion
      self.newJobVersion = newJobVersion
      self.requeuedBefore = requeuedBefore
      self.plan = plan
    }

    public init() {}
  }

  /// The result for each execution, if the request selected by ID.
  public var items: [RequeueExecutionsResponse.Item] = []
  /// The operation that does the work, if the request selected by filter.
  public var operation: Operation?
  /// The number of executions that would be requeued. It is set only with `validate_only`.
  public var wouldTouch: UInt64 = 0
  /// Human-readable warnings about the request.
  public var warnings: [String] = []

  public init(items: [RequeueExecutionsResponse.Item] = [], operation: Operation? = nil, wouldTouch: UInt64 = 0, warnings: [String] = []) {
    self.items = items
    self.operation = operation
    self.wouldTouch = wouldTouch
    self.warnings = warnings
  }

  public init() {}
}

public struct DiscardExecutionsRequest: WireMessage {
  /// The dead letters to discard.
  public var selection: Selection?
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(selection: Selection? = nil, validateOnly: Bool = false) {
    self.selection = selection
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct CancelExecutionsRequest: WireMessage {
  /// The executions to cancel.
  public var selection: Selection?
  /// The reason for cancelling, which is stored as `Execution.cancel_reason`.
  public var reason: String = ""
  /// The time between SIGTERM and SIGKILL, at most one hour. It overrides the job's grace period. A
  /// later request can only shorten it.
  public var grace: TimeSpan?
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(selection: Selection? = nil, reason: String = "", grace: TimeSpan? = nil, validateOnly: Bool = false) {
    self.selection = selection
    self.reason = reason
    self.grace = grace
    self.validateOnly = validateOnly
  }

  public init() {}
}

/// One line of an attempt's log.
public struct LogLine: WireMessage {
  /// The source of a log line.
  public enum Stream: WireEnum {
    case unspecified
    /// Standard output.
    case stdout
    /// Standard error.
    case stderr
    /// A message from Carillon itself.
    case system
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .stdout
      case 2: self = .stderr
      case 3: self = .system
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .stdout: 1
      case .stderr: 2
      case .system: 3
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "STREAM_UNSPECIFIED"
      case .stdout: "STDOUT"
      case .stderr: "STDERR"
      case .system: "SYSTEM"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .stdout, .stderr, .system]
  }

  /// The offset of the line's first byte within the attempt's log.
  public var offset: UInt64 = 0
  /// When the line was written.
  public var time: Instant?
  /// The stream that the line was written to.
  public var stream: LogLine.Stream = .unspecified
  /// The text of the line.
  public var text: String = ""
  /// The number of the attempt.
  public var attempt: UInt32 = 0
  /// The number of bytes that were dropped immediately before this line.
  public var droppedBytes: UInt64 = 0
  /// The ID of the execution that wrote the line. It is set only in the joint log of a flow.
  public var execution: String = ""
  /// The host, step or item that wrote the line, such as `web1/upgrade`. It is set only in the joint log
  /// of a flow.
  public var part: String = ""

  public init(offset: UInt64 = 0, time: Instant? = nil, stream: LogLine.Stream = .unspecified, text: String = "", attempt: UInt32 = 0, droppedBytes: UInt64 = 0, execution: String = "", part: String = "") {
    self.offset = offset
    self.time = time
    self.stream = stream
    self.text = text
    self.attempt = attempt
    self.droppedBytes = droppedBytes
    self.execution = execution
    self.part = part
  }

  public init() {}
}

public struct ListLogsRequest: WireMessage {
  /// The ID of the execution.
  public var execution: String = ""
  /// The number of the attempt. The default is the newest attempt.
  public var attempt: UInt32 = 0
  /// Returns only the lines of this stream. The default is all streams.
  public var stream: LogLine.Stream = .unspecified
  /// The maximum number of log chunks in the page, at most 1,000. The default is 50. A chunk holds the
  /// lines that the worker sent together.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// If true, the first page holds the end of the log, and later pages lead backwards.
  public var tail: Bool = false
  /// If true, the response is the joint log of the execution and all its steps, hosts and children. It
  /// contains all attempts, so `attempt` must not be set. `page_size` then counts lines, and any page may
  /// be short or empty.
  public var parts: Bool = false

  public init(execution: String = "", attempt: UInt32 = 0, stream: LogLine.Stream = .unspecified, pageSize: UInt32 = 0, pageToken: String = "", tail: Bool = false, parts: Bool = false) {
    self.execution = execution
    self.attempt = attempt
    self.stream = stream
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.tail = tail
    self.parts = parts
  }

  public init() {}
}

public struct ListLogsResponse: WireMessage {
  /// The lines in this page.
  public var lines: [LogLine] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""
  /// Whether part of the log was dropped.
  public var truncated: Bool = false
  /// The number of bytes that were dropped from the log.
  public var droppedBytes: UInt64 = 0
  /// Whether the attempt is still running, so that more lines may follow.
  public var open: Bool = false
  /// The `position` from which FollowExecution continues after the last line. It is set only on the
  /// first page of a request with `tail`.
  public var followPosition: String = ""

  public init(lines: [LogLine] = [], nextPageToken: String = "", truncated: Bool = false, droppedBytes: UInt64 = 0, open: Bool = false, followPosition: String = "") {
    self.lines = lines
    self.nextPageToken = nextPageToken
    self.truncated = truncated
    self.droppedBytes = droppedBytes
    self.open = open
    self.followPosition = followPosition
  }

  public init() {}
}

/// The request for SearchLogs.
public struct SearchLogsRequest: WireMessage {
  /// The text to find within a line, at most 1,024 bytes. It is not a pattern. Required.
  public var text: String = ""
  /// The ID of an execution. The search covers all its attempts, steps, hosts and children. Set either
  /// this field or `job`.
  public var execution: String = ""
  /// The name or ID of a job. The search covers its stored runs, newest first.
  public var job: String = ""
  /// If true, upper and lower case differ.
  public var matchCase: Bool = false
  /// The maximum number of matches in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""

  public init(text: String = "", execution: String = "", job: String = "", matchCase: Bool = false, pageSize: UInt32 = 0, pageToken: String = "") {
    self.text = text
    self.execution = execution
    self.job = job
    self.matchCase = matchCase
    self.pageSize = pageSize
    self.pageToken = pageToken
  }

  public init() {}
}

/// The response of SearchLogs.
public struct SearchLogsResponse: WireMessage {
  /// Why a call ended before it had searched everything.
  public enum Limit: WireEnum {
    case unspecified
    /// The page is full.
    case matches
    /// The call has read as much as one call may.
    case bytes
    /// The call has taken as long as one call may.
    case time
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .matches
      case 2: self = .bytes
      case 3: self = .time
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .matches: 1
      case .bytes: 2
      case .time: 3
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "LIMIT_UNSPECIFIED"
      case .matches: "MATCHES"
      case .bytes: "BYTES"
      case .time: "TIME"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .matches, .bytes, .time]
  }

  /// A line that contains the text.
  public struct Match: WireMessage {
    /// The ID of the run whose log has the line.
    public var run: String = ""
    /// The line, without color codes. Its `execution` is always set.
    public var line: LogLine?

    public init(run: String = "", line: LogLine? = nil) {
      self.run = run
      self.line = line
    }

    public init() {}
  }

  /// The matches, by run from the newest to the oldest, and within a run in the order of its log.
  public var matches: [SearchLogsResponse.Match] = []
  /// The token that continues the search. It is empty if everything has been searched.
  public var nextPageToken: String = ""
  /// Why the call ended early. It is not set if everything has been searched.
  public var limit: SearchLogsResponse.Limit = .unspecified
  /// The ID of the run at which the call stopped. Older runs have not been searched.
  public var lastRun: String = ""
  /// When that run was created.
  public var lastRunTime: Instant?
  /// The number of runs that this call searched to their end.
  public var searchedRuns: UInt32 = 0
  /// The number of bytes of log text that this call searched.
  public var searchedBytes: UInt64 = 0
  /// Human-readable warnings about logs that could not be searched, or only in part.
  public var warnings: [String] = []

  public init(matches: [SearchLogsResponse.Match] = [], nextPageToken: String = "", limit: SearchLogsResponse.Limit = .unspecified, lastRun: String = "", lastRunTime: Instant? = nil, searchedRuns: UInt32 = 0, searchedBytes: UInt64 = 0, warnings: [String] = []) {
    self.matches = matches
    self.nextPageToken = nextPageToken
    self.limit = limit
    self.lastRun = lastRun
    self.lastRunTime = lastRunTime
    self.searchedRuns = searchedRuns
    self.searchedBytes = searchedBytes
    self.warnings = warnings
  }

  public init() {}
}

public struct FollowExecutionRequest: WireMessage {
  /// The ID of the execution.
  public var execution: String = ""
  /// The position of the last item that the client received. If it is empty, the stream starts at the
  /// beginning.
  public var position: String = ""
  /// If true, the stream omits log lines.
  public var omitLogs: Bool = false
  /// If true, the stream also includes the states of the executions below this one. When the stream
  /// resumes from a `position`, each of these states is sent again.
  public var children: Bool = false
  /// If true, the stream also includes the log lines of the execution's steps, hosts and children. It
  /// then ends after the last part, which may outlive a cancelled execution.
  public var partLogs: Bool = false

  public init(execution: String = "", position: String = "", omitLogs: Bool = false, children: Bool = false, partLogs: Bool = false) {
    self.execution = execution
    self.position = position
    self.omitLogs = omitLogs
    self.children = children
    self.partLogs = partLogs
  }

  public init() {}
}

public struct FollowExecutionResponse: WireMessage {
  public enum Item: Hashable, Sendable {
    /// The execution after a change of its state.
    indirect case state(Execution)
    /// A progress report.
    case progress(ExecutionProgress)
    /// A log line.
    case line(LogLine)
  }

  /// The position of this item. Pass it as `position` to resume immediately after the item.
  public var position: String = ""
  public var item: Item?
  /// The ID of the execution that the item belongs to.
  public var execution: String = ""
  /// Human-readable warnings about the request. Only the first message has them.
  public var warnings: [String] = []

  public init(position: String = "", item: Item? = nil, execution: String = "", warnings: [String] = []) {
    self.position = position
    self.item = item
    self.execution = execution
    self.warnings = warnings
  }

  public init() {}
}

public struct ListOutcomesRequest: WireMessage {
  /// The name or ID of a job. If it is empty, the counts cover the whole cluster.
  public var job: String = ""
  /// Omits the minutes before this time. Counts are kept for 24 hours.
  public var startTime: Instant?

  public init(job: String = "", startTime: Instant? = nil) {
    self.job = job
    self.startTime = startTime
  }

  public init() {}
}

public struct ListOutcomesResponse: WireMessage {
  /// The number of executions that ended in each final state during one minute.
  public struct Minute: WireMessage {
    /// The start of the minute.
    public var startTime: Instant?
    public var completed: UInt64 = 0
    public var failed: UInt64 = 0
    public var timeout: UInt64 = 0
    public var cancelled: UInt64 = 0
    public var expired: UInt64 = 0

    public init(startTime: Instant? = nil, completed: UInt64 = 0, failed: UInt64 = 0, timeout: UInt64 = 0, cancelled: UInt64 = 0, expired: UInt64 = 0) {
      self.startTime = startTime
      self.completed = completed
      self.failed = failed
      self.timeout = timeout
      self.cancelled = cancelled
      self.expired = expired
    }

    public init() {}
  }

  /// The counts, oldest first. Minutes in which no execution ended are omitted.
  public var minutes: [ListOutcomesResponse.Minute] = []

  public init(minutes: [ListOutcomesResponse.Minute] = []) {
    self.minutes = minutes
  }

  public init() {}
}

public struct GetFlowRequest: WireMessage {
  /// The ID of the execution at the top of the tree.
  public var execution: String = ""
  /// The number of levels below the execution to return. 0 means all levels.
  public var depth: UInt32 = 0
  /// The maximum number of nodes in the page, at most 1,000. The default is 1,000.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""

  public init(execution: String = "", depth: UInt32 = 0, pageSize: UInt32 = 0, pageToken: String = "") {
    self.execution = execution
    self.depth = depth
    self.pageSize = pageSize
    self.pageToken = pageToken
  }

  public init() {}
}

/// One execution, step or host in the tree of a flow.
public struct FlowNode: WireMessage {
  /// The execution, without its payload, result and attempts. A step or host that has not started has no
  /// ID and is BLOCKED.
  public var execution: Execution?
  /// The ID of the parent execution.
  public var parent: String = ""
  /// The level of the node below the requested execution.
  public var depth: UInt32 = 0
  /// Whether the node has children that the response omits.
  public var moreChildren: Bool = false
  /// The name of the step, if the node is one.
  public var step: String = ""
  /// The names of the steps that this step needs.
  public var needs: [String] = []
  /// The name of the host, if the node is the run on one host.
  public var host: String = ""
  /// The number of the host's wave, counting from 1. It is 0 if `kept` is set.
  public var wave: UInt32 = 0
  /// Whether the host has no worker that could run the execution.
  public var away: Bool = false
  /// Whether the node completed before the flow was requeued, and so does not run again.
  public var kept: Bool = false
  /// Whether the node did not run, because the flow ended or its condition was not met. Its execution
  /// then has no ID and is CANCELLED. Its end reason is CONDITION_NOT_MET if the step's `condition` was
  /// false, and BRANCH_SKIPPED if conditions skipped the steps that it needs.
  public var skipped: Bool = false
  /// Whether the node is a step that runs only after a failure.
  public var runsOnFailure: Bool = false
  /// Whether the node is a step that runs whatever the outcome of the steps before it.
  public var runsAlways: Bool = false
  /// Whether the node is a step that is allowed to fail.
  public var allowFailure: Bool = false
  /// The position of the item in its list, counting from 1, if the node is an item of a step with
  /// `for_each`.
  public var itemNumber: UInt32 = 0
  /// A short name for the node: the name of its step, host or job, or the beginning of its item.
  public var label: String = ""
  /// Whether the node is a host in the canary wave.
  public var canary: Bool = false
  /// The values that the step wrote to `$CARILLON_OUTPUT`.
  public var outputs: [Label] = []
  /// Whether the node failed, and an operator has treated it as done. Its execution shows the failure.
  public var treatedAsDone: Bool = false
  /// Who treated the node as done, and the beginning of their note.
  public var doneNote: String = ""

  public init(execution: Execution? = nil, parent: String = "", depth: UInt32 = 0, moreChildren: Bool = false, step: String = "", needs: [String] = [], host: String = "", wave: UInt32 = 0, away: Bool = false, kept: Bool = false, skipped: Bool = false, runsOnFailure: Bool = false, runsAlways: Bool = false, allowFailure: Bool = false, itemNumber: UInt32 = 0, label: String = "", canary: Bool = false, outputs: [Label] = [], treatedAsDone: Bool = false, doneNote: String = "") {
    self.execution = execution
    self.parent = parent
    self.depth = depth
    self.moreChildren = moreChildren
    self.step = step
    self.needs = needs
    self.host = host
    self.wave = wave
    self.away = away
    self.kept = kept
    self.skipped = skipped
    self.runsOnFailure = runsOnFailure
    self.runsAlways = runsAlways
    self.allowFailure = allowFailure
    self.itemNumber = itemNumber
    self.label = label
    self.canary = canary
    self.outputs = outputs
    self.treatedAsDone = treatedAsDone
    self.doneNote = doneNote
  }

  public init() {}
}

public struct GetFlowResponse: WireMessage {
  /// The nodes in this page. Parents come before their children.
  public var nodes: [FlowNode] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""

  public init(nodes: [FlowNode] = [], nextPageToken: String = "") {
    self.nodes = nodes
    self.nextPageToken = nextPageToken
  }

  public init() {}
}

public struct ApproveExecutionRequest: WireMessage {
  /// The ID of the execution.
  public var execution: String = ""
  /// A note that is stored with the decision.
  public var note: String = ""
  /// The `approval.revision` that the approver saw. The call fails if the execution has a different
  /// revision.
  public var revision: UInt64 = 0
  /// The `fingerprint` of the plan that the approver saw. If it is set, the call fails unless the execution
  /// still has that plan.
  public var fingerprint: String = ""

  public init(execution: String = "", note: String = "", revision: UInt64 = 0, fingerprint: String = "") {
    self.execution = execution
    self.note = note
    self.revision = revision
    self.fingerprint = fingerprint
  }

  public init() {}
}

public struct RefuseExecutionRequest: WireMessage {
  /// The ID of the execution.
  public var execution: String = ""
  /// A note that is stored with the decision.
  public var note: String = ""

  public init(execution: String = "", note: String = "") {
    self.execution = execution
    self.note = note
  }

  public init() {}
}

public struct GetRunPlanRequest: WireMessage {
  /// The ID of a live execution.
  public var execution: String = ""

  public init(execution: String = "") {
    self.execution = execution
  }

  public init() {}
}

public struct PreviewRunRequest: WireMessage {
  /// The request to run a job. Set either this field or `command`. With `schedule` or `requeue`, it is
  /// optional, and only its payload is used, in place of the stored one.
  public var request: EnqueueRequest?
  /// The request to run a one-off command.
  public var command: RunCommandRequest?
  /// The schedule whose run is previewed, given by ID, by `job/name`, or by name alone if that is unique.
  public var schedule: String = ""
  /// The ID of the ended execution whose requeue is previewed. The plan then has no parts, because a dry
  /// run of RequeueExecutions lists them.
  public var requeue: String = ""

  public init(request: EnqueueRequest? = nil, command: RunCommandRequest? = nil, schedule: String = "", requeue: String = "") {
    self.request = request
    self.command = command
    self.schedule = schedule
    self.requeue = requeue
  }

  public init() {}
}

/// What a run will execute and where.
public struct RunPlan: WireMessage {
  /// A host that the run will use.
  public struct Host: WireMessage {
    /// The name of the host.
    public var name: String = ""
    /// The number of the host's wave, counting from 1.
    public var wave: UInt32 = 0
    /// Whether the host has no worker that could run the job now.
    public var away: Bool = false
    /// Whether the host is in the canary wave.
    public var canary: Bool = false

    public init(name: String = "", wave: UInt32 = 0, away: Bool = false, canary: Bool = false) {
      self.name = name
      self.wave = wave
      self.away = away
      self.canary = canary
    }

    public init() {}
  }

  /// The run itself, or one of its steps or children.
  public struct Part: WireMessage {
    /// The names of the steps that lead to the part, joined by slashes. It is empty for the run itself.
    public var path: String = ""
    /// The name of the job that defines what the part runs.
    public var job: String = ""
    /// The version of that job.
    public var jobVersion: UInt64 = 0
    /// The command that the part runs, if it runs one.
    public var command: String = ""
    /// The handler that the part runs, if it runs one.
    public var handler: String = ""
    /// The name of the job's module, if it has one.
    public var module: String = ""
    /// The hash of the bundle that the part runs.
    public var bundle: String = ""
    /// The user that the part runs as. It is empty for the worker's own user.
    public var user: String = ""
    /// The label selectors that a worker must all match.
    public var placement: [String] = []
    /// On how many hosts the part runs. It is absent for an ordinary run on one host.
    public var target: Target?
    /// The first 1,000 hosts of a part with a target. For a step, these are the hosts that match now.
    public var hosts: [RunPlan.Host] = []
    /// The number of hosts that the part runs on, or that could run a part without a target.
    public var hostCount: UInt32 = 0
    /// The names of the steps that this step needs.
    public var needs: [String] = []
    /// Whether the part is a step that runs only after a failure.
    public var runsOnFailure: Bool = false
    /// Whether the part is a step that runs whatever the outcome of the steps before it.
    public var runsAlways: Bool = false
    /// Whether the part is a step that is allowed to fail.
    public var allowFailure: Bool = false
    /// The pointer to the list that the step fans out over.
    public var forEach: String = ""
    /// Whether the part needs an approval of its own.
    public var needsApproval: Bool = false
    /// Whether the part's job does not exist, so that the run cannot begin.
    public var jobMissing: Bool = false
    /// The condition under which the step runs, if it has one.
    public var condition: String = ""
    /// The known hosts that the selector matches, but that a part on all hosts would leave out.
    public var omittedHosts: [OmittedHosts] = []

    public init(path: String = "", job: String = "", jobVersion: UInt64 = 0, command: String = "", handler: String = "", module: String = "", bundle: String = "", user: String = "", placement: [String] = [], target: Target? = nil, hosts: [RunPlan.Host] = [], hostCount: UInt32 = 0, needs: [String] = [], runsOnFailure: Bool = false, runsAlways: Bool = false, allowFailure: Bool = false, forEach: String = "", needsApproval: Bool = false, jobMissing: Bool = false, condition: String = "", omittedHosts: [OmittedHosts] = []) {
      self.path = path
      self.job = job
      self.jobVersion = jobVersion
      self.command = command
      self.handler = handler
      self.module = module
      self.bundle = bundle
      self.user = user
      self.placement = placement
      self.target = target
      self.hosts = hosts
      self.hostCount = hostCount
      self.needs = needs
      self.runsOnFailure = runsOnFailure
      self.runsAlways = runsAlways
      self.allowFailure = allowFailure
      self.forEach = forEach
      self.needsApproval = needsApproval
      self.jobMissing = jobMissing
      self.condition = condition
      self.omittedHosts = omittedHosts
    }

    public init() {}
  }

  /// A value that the run receives.
  public struct Value: WireMessage {
    /// Where a value comes from.
    public enum Source: WireEnum {
      case unspecified
      /// The request gives the value.
      case request
      /// The value is in the schedule's payload.
      case schedule
      /// The value is in the payload of the run that is repeated.
      case earlierRun
      /// The value is the default of the job's parameter.
      case jobDefault
      /// A value that this build does not know. It is preserved when encoding.
      case unrecognized(Int32)

      public init(rawValue: Int32) {
        switch rawValue {
        case 0: self = .unspecified
        case 1: self = .request
        case 2: self = .schedule
        case 3: self = .earlierRun
        case 4: self = .jobDefault
        default: self = .unrecognized(rawValue)
        }
      }

      public var rawValue: Int32 {
        switch self {
        case .unspecified: 0
        case .request: 1
        case .schedule: 2
        case .earlierRun: 3
        case .jobDefault: 4
        case .unrecognized(let value): value
        }
      }

      public var protoName: String? {
        switch self {
        case .unspecified: "SOURCE_UNSPECIFIED"
        case .request: "REQUEST"
        case .schedule: "SCHEDULE"
        case .earlierRun: "EARLIER_RUN"
        case .jobDefault: "JOB_DEFAULT"
        case .unrecognized: nil
        }
      }

      public static let allCases: [Self] = [.unspecified, .request, .schedule, .earlierRun, .jobDefault]
    }

    /// The name of the parameter, or of a top-level field of the payload.
    public var name: String = ""
    /// The beginning of the value, as text. Passwords are masked.
    public var value: String = ""
    /// Where the value comes from.
    public var source: RunPlan.Value.Source = .unspecified

    public init(name: String = "", value: String = "", source: RunPlan.Value.Source = .unspecified) {
      self.name = name
      self.value = value
      self.source = source
    }

    public init() {}
  }

  /// The run itself, followed by its steps and children, depth first.
  public var parts: [RunPlan.Part] = []
  /// Whether parts were omitted because there are too many.
  public var truncated: Bool = false
  /// The settings that the request overrides: `before` is the job's value and `after` is the request's.
  public var overrides: [FieldChange] = []
  /// A hash of the plan, which you can pass to ApproveExecution.
  public var fingerprint: String = ""
  /// Whether the run is fixed, so that edits, deploys and deletions no longer affect it.
  public var fixed: Bool = false
  /// Human-readable warnings about the request.
  public var warnings: [String] = []
  /// The entries of `warnings` with their codes, in the same order. Only PreviewRun sets this field.
  public var warningDetails: [Warning] = []
  /// The first 100 values that the run receives. Only PreviewRun sets this field.
  public var values: [RunPlan.Value] = []

  public init(parts: [RunPlan.Part] = [], truncated: Bool = false, overrides: [FieldChange] = [], fingerprint: String = "", fixed: Bool = false, warnings: [String] = [], warningDetails: [Warning] = [], values: [RunPlan.Value] = []) {
    self.parts = parts
    self.truncated = truncated
    self.overrides = overrides
    self.fingerprint = fingerprint
    self.fixed = fixed
    self.warnings = warnings
    self.warningDetails = warningDetails
    self.values = values
  }

  public init() {}
}

/// A request to run a one-off command.
public struct RunCommandRequest: WireMessage {
  /// The shell command line or script to run. Required.
  public var command: String = ""
  /// The workers that may run the command.
  public var placement: Placement?
  /// On how many hosts the command runs. The default is one host.
  public var target: Target?
  /// The user that the command runs as. The default is the worker's user.
  public var user: String = ""
  /// The absolute path of the working directory. The default is the user's home.
  public var directory: String = ""
  /// Environment variables for the command.
  public var environment: [Label] = []
  /// The time limit for the command on each host. The default is no limit.
  public var timeout: TimeSpan?
  /// The queue in which the execution waits. The default is the queue named `default`.
  public var queue: String = ""
  /// The priority, from 1 (highest) to 9 (lowest). The default is 5.
  public var priority: UInt32 = 0
  /// Labels for finding the execution in lists.
  public var labels: [Label] = []
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false
  /// Optional, and without effect. The only valid value is 2027.
  public var edition: UInt32 = 0
  /// If true, the command reboots its host, and succeeds when the host is back with a new boot ID.
  public var expectReboot: Bool = false

  public init(command: String = "", placement: Placement? = nil, target: Target? = nil, user: String = "", directory: String = "", environment: [Label] = [], timeout: TimeSpan? = nil, queue: String = "", priority: UInt32 = 0, labels: [Label] = [], validateOnly: Bool = false, edition: UInt32 = 0, expectReboot: Bool = false) {
    self.command = command
    self.placement = placement
    self.target = target
    self.user = user
    self.directory = directory
    self.environment = environment
    self.timeout = timeout
    self.queue = queue
    self.priority = priority
    self.labels = labels
    self.validateOnly = validateOnly
    self.edition = edition
    self.expectReboot = expectReboot
  }

  public init() {}
}

public struct GetExecutionChangesRequest: WireMessage {
  /// The ID of the execution.
  public var execution: String = ""

  public init(execution: String = "") {
    self.execution = execution
  }

  public init() {}
}

/// What changed between a job's last success and a later execution.
public struct ExecutionChanges: WireMessage {
  /// One difference between the two executions.
  public struct Change: WireMessage {
    /// The kind of thing that changed.
    public enum Kind: WireEnum {
      case unspecified
      /// A field of a job's definition. The subject is the field's path.
      case definition
      /// The files of a module. The subject is the module.
      case bundle
      /// The value of a secret. The subject is the secret, and the values are its version numbers.
      case secret
      /// The host that ran the execution.
      case host
      /// The value of a parameter. The subject is the parameter.
      case parameter
      /// A value that this build does not know. It is preserved when encoding.
      case unrecognized(Int32)

      public init(rawValue: Int32) {
        switch rawValue {
        case 0: self = .unspecified
        case 1: self = .definition
        case 2: self = .bundle
        case 3: self = .secret
        case 4: self = .host
        case 5: self = .parameter
        default: self = .unrecognized(rawValue)
        }
      }

      public var rawValue: Int32 {
        switch self {
        case .unspecified: 0
        case .definition: 1
        case .bundle: 2
        case .secret: 3
        case .host: 4
        case .parameter: 5
        case .unrecognized(let value): value
        }
      }

      public var protoName: String? {
        switch self {
        case .unspecified: "KIND_UNSPECIFIED"
        case .definition: "DEFINITION"
        case .bundle: "BUNDLE"
        case .secret: "SECRET"
        case .host: "HOST"
        case .parameter: "PARAMETER"
        case .unrecognized: nil
        }
      }

      public static let allCases: [Self] = [.unspecified, .definition, .bundle, .secret, .host, .parameter]
    }

    /// The kind of thing that changed.
    public var kind: ExecutionChanges.Change.Kind = .unspecified
    /// The job that the change belongs to. In a flow, this may be the job of a step.
    public var job: String = ""
    /// The name of the field, module, secret or parameter.
    public var subject: String = ""
    /// The value at the last success, as text.
    public var before: String = ""
    /// The value in the execution, as text.
    public var after: String = ""
    /// The principal that made the change, if it is known.
    public var author: String = ""
    /// When the change was made, if that is known.
    public var time: Instant?

    public init(kind: ExecutionChanges.Change.Kind = .unspecified, job: String = "", subject: String = "", before: String = "", after: String = "", author: String = "", time: Instant? = nil) {
      self.kind = kind
      self.job = job
      self.subject = subject
      self.before = before
      self.after = after
      self.author = author
      self.time = time
    }

    public init() {}
  }

  /// The ID of the job's last successful execution before this one. It is empty if there is none.
  public var lastSuccess: String = ""
  /// When that execution ended.
  public var lastSuccessTime: Instant?
  /// The host that ran that execution, if it is known.
  public var lastSuccessHost: String = ""
  /// The differences.
  public var changes: [ExecutionChanges.Change] = []
  /// Whether some differences may be missing, because there are too many or a version is no longer kept.
  public var incomplete: Bool = false

  public init(lastSuccess: String = "", lastSuccessTime: Instant? = nil, lastSuccessHost: String = "", changes: [ExecutionChanges.Change] = [], incomplete: Bool = false) {
    self.lastSuccess = lastSuccess
    self.lastSuccessTime = lastSuccessTime
    self.lastSuccessHost = lastSuccessHost
    self.changes = changes
    self.incomplete = incomplete
  }

  public init() {}
}


extension Execution: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Execution
  public static var typeName: String { "carillon.v1.Execution" }
  public static var rules: MessageRules { MessageRules(135) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__execution()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.id.len > 0 { self.id = try unsafe Reading.text(c.pointee.id, "id") }
    self.state = Execution.State(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.state.rawValue))
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
    self.jobVersion = unsafe c.pointee.job_version
    if unsafe c.pointee.queue.len > 0 { self.queue = try unsafe Reading.text(c.pointee.queue, "queue") }
    self.priority = unsafe c.pointee.priority
    self.attempt = unsafe c.pointee.attempt
    self.maxAttempts = unsafe c.pointee.max_attempts
    if unsafe c.pointee.payload.len > 0 { self.payload = unsafe Reading.bytes(c.pointee.payload) }
    if unsafe c.pointee.content_type.len > 0 { self.contentType = try unsafe Reading.text(c.pointee.content_type, "content_type") }
    if unsafe c.pointee.result.len > 0 { self.result = unsafe Reading.bytes(c.pointee.result) }
    if unsafe c.pointee.result_content_type.len > 0 { self.resultContentType = try unsafe Reading.text(c.pointee.result_content_type, "result_content_type") }
    if unsafe c.pointee.error.len > 0 { self.error = try unsafe Reading.text(c.pointee.error, "error") }
    if unsafe c.pointee.waiting != nil {
      self.waiting = try unsafe Reading.message(c.pointee.waiting, "waiting")
    }
    self.cancelling = unsafe c.pointee.cancelling != 0
    if unsafe c.pointee.create_time != nil { self.createTime = try unsafe Reading.instant(c.pointee.create_time, "create_time") }
    if unsafe c.pointee.n_labels > 0 {
      self.labels = try unsafe Reading.labels(c.pointee.n_labels, "labels") { place in unsafe (c.pointee.labels[place]?.pointee.key, c.pointee.labels[place]?.pointee.value) }
    }
    if unsafe c.pointee.creator.len > 0 { self.creator = try unsafe Reading.text(c.pointee.creator, "creator") }
    if unsafe c.pointee.due_time != nil { self.dueTime = try unsafe Reading.instant(c.pointee.due_time, "due_time") }
    if unsafe c.pointee.start_time != nil { self.startTime = try unsafe Reading.instant(c.pointee.start_time, "start_time") }
    if unsafe c.pointee.end_time != nil { self.endTime = try unsafe Reading.instant(c.pointee.end_time, "end_time") }
    if unsafe c.pointee.duration != nil { self.duration = try unsafe Reading.timeout(c.pointee.duration, "duration") }
    if unsafe c.pointee.n_attempts > 0 {
      self.attempts = try unsafe Reading.messages(c.pointee.n_attempts, c.pointee.attempts, "attempts")
    }
    if unsafe c.pointee.worker.len > 0 { self.worker = try unsafe Reading.text(c.pointee.worker, "worker") }
    if unsafe c.pointee.end_reason.len > 0 { self.endReason = try unsafe Reading.text(c.pointee.end_reason, "end_reason") }
    self.deadLetter = unsafe c.pointee.dead_letter != 0
    if unsafe c.pointee.dedup_key.len > 0 { self.dedupKey = try unsafe Reading.text(c.pointee.dedup_key, "dedup_key") }
    if unsafe c.pointee.concurrency_key.len > 0 { self.concurrencyKey = try unsafe Reading.text(c.pointee.concurrency_key, "concurrency_key") }
    if unsafe c.pointee.fairness_key.len > 0 { self.fairnessKey = try unsafe Reading.text(c.pointee.fairness_key, "fairness_key") }
    if unsafe c.pointee.bundle.len > 0 { self.bundle = try unsafe Reading.text(c.pointee.bundle, "bundle") }
    if unsafe c.pointee.handler.len > 0 { self.handler = try unsafe Reading.text(c.pointee.handler, "handler") }
    if unsafe c.pointee.module.len > 0 { self.module = try unsafe Reading.text(c.pointee.module, "module") }
    self.origin = Execution.Origin(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.origin.rawValue))
    if unsafe c.pointee.due != nil {
      self.due = try unsafe Reading.message(c.pointee.due, "due")
    }
    if unsafe c.pointee.parent.len > 0 { self.parent = try unsafe Reading.text(c.pointee.parent, "parent") }
    self.childPolicy = Execution.ChildPolicy(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.child_policy.rawValue))
    self.children = unsafe c.pointee.children
    self.childrenOpen = unsafe c.pointee.children_open
    if unsafe c.pointee.requeued_from.len > 0 { self.requeuedFrom = try unsafe Reading.text(c.pointee.requeued_from, "requeued_from") }
    if unsafe c.pointee.requeued_as.len > 0 { self.requeuedAs = try unsafe Reading.text(c.pointee.requeued_as, "requeued_as") }
    if unsafe c.pointee.causation.len > 0 { self.causation = try unsafe Reading.text(c.pointee.causation, "causation") }
    if unsafe c.pointee.correlation.len > 0 { self.correlation = try unsafe Reading.text(c.pointee.correlation, "correlation") }
    if unsafe c.pointee.trace != nil {
      self.trace = try unsafe Reading.message(c.pointee.trace, "trace")
    }
    if unsafe c.pointee.progress != nil {
      self.progress = try unsafe Reading.message(c.pointee.progress, "progress")
    }
    if unsafe c.pointee.start_by_time != nil { self.startByTime = try unsafe Reading.instant(c.pointee.start_by_time, "start_by_time") }
    if unsafe c.pointee.finish_by_time != nil { self.finishByTime = try unsafe Reading.instant(c.pointee.finish_by_time, "finish_by_time") }
    if unsafe c.pointee.not_before_time != nil { self.notBeforeTime = try unsafe Reading.instant(c.pointee.not_before_time, "not_before_time") }
    self.logBytes = unsafe c.pointee.log_bytes
    self.logDroppedBytes = unsafe c.pointee.log_dropped_bytes
    if unsafe c.pointee.approval != nil {
      self.approval = try unsafe Reading.message(c.pointee.approval, "approval")
    }
    if unsafe c.pointee.n_pools > 0 {
      self.pools = try unsafe Reading.messages(c.pointee.n_pools, c.pointee.pools, "pools")
    }
    if unsafe c.pointee.placement != nil {
      self.placement = try unsafe Reading.message(c.pointee.placement, "placement")
    }
    if unsafe c.pointee.target != nil {
      self.target = try unsafe Reading.message(c.pointee.target, "target")
    }
    self.flowDepth = unsafe c.pointee.flow_depth
    self.payloadBytes = unsafe c.pointee.payload_bytes
    self.resultBytes = unsafe c.pointee.result_bytes
    if unsafe c.pointee.n_warnings > 0 {
      self.warnings = try unsafe Reading.texts(c.pointee.n_warnings, c.pointee.warnings, "warnings")
    }
    if unsafe c.pointee.retry != nil {
      self.retry = try unsafe Reading.message(c.pointee.retry, "retry")
    }
    if unsafe c.pointee.timeouts != nil {
      self.timeouts = try unsafe Reading.message(c.pointee.timeouts, "timeouts")
    }
    if unsafe c.pointee.logs.len > 0 { self.logs = try unsafe Reading.text(c.pointee.logs, "logs") }
    if unsafe c.pointee.cancel_reason.len > 0 { self.cancelReason = try unsafe Reading.text(c.pointee.cancel_reason, "cancel_reason") }
    if unsafe c.pointee.step.len > 0 { self.step = try unsafe Reading.text(c.pointee.step, "step") }
    if unsafe c.pointee.host.len > 0 { self.host = try unsafe Reading.text(c.pointee.host, "host") }
    self.disposition = EnqueueResponse.Disposition(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.disposition.rawValue))
    if unsafe c.pointee.worker_host.len > 0 { self.workerHost = try unsafe Reading.text(c.pointee.worker_host, "worker_host") }
    if unsafe c.pointee.worker_lost_time != nil { self.workerLostTime = try unsafe Reading.instant(c.pointee.worker_lost_time, "worker_lost_time") }
    if unsafe c.pointee.item.len > 0 { self.item = unsafe Reading.bytes(c.pointee.item) }
    if unsafe c.pointee.command.len > 0 { self.command = try unsafe Reading.text(c.pointee.command, "command") }
    if unsafe c.pointee.failed_part != nil {
      self.failedPart = try unsafe Reading.message(c.pointee.failed_part, "failed_part")
    }
    if unsafe c.pointee.run.len > 0 { self.run = try unsafe Reading.text(c.pointee.run, "run") }
    if unsafe c.pointee.run_host.len > 0 { self.runHost = try unsafe Reading.text(c.pointee.run_host, "run_host") }
    if unsafe c.pointee.n_lost_hosts > 0 {
      self.lostHosts = try unsafe Reading.texts(c.pointee.n_lost_hosts, c.pointee.lost_hosts, "lost_hosts")
    }
    if unsafe c.pointee.n_omitted_hosts > 0 {
      self.omittedHosts = try unsafe Reading.messages(c.pointee.n_omitted_hosts, c.pointee.omitted_hosts, "omitted_hosts")
    }
    self.awaitingReboot = unsafe c.pointee.awaiting_reboot != 0
    if unsafe c.pointee.stop_error.len > 0 { self.stopError = try unsafe Reading.text(c.pointee.stop_error, "stop_error") }
    if unsafe c.pointee.report_error.len > 0 { self.reportError = try unsafe Reading.text(c.pointee.report_error, "report_error") }
    if unsafe c.pointee.n_parameters > 0 {
      self.parameters = try unsafe Reading.labels(c.pointee.n_parameters, "parameters") { place in unsafe (c.pointee.parameters[place]?.pointee.key, c.pointee.parameters[place]?.pointee.value) }
    }
    self.watched = unsafe c.pointee.watched != 0
    self.dismissed = unsafe c.pointee.dismissed != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__execution__init(c)
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    unsafe c.pointee.state = .init(rawValue: .init(truncatingIfNeeded: state.rawValue))
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    unsafe c.pointee.job_version = jobVersion
    if !queue.isEmpty {
      unsafe c.pointee.queue = Writing.bytes(queue)
    }
    unsafe c.pointee.priority = priority
    unsafe c.pointee.attempt = attempt
    unsafe c.pointee.max_attempts = maxAttempts
    if !payload.isEmpty {
      unsafe c.pointee.payload = Writing.bytes(payload)
    }
    if !contentType.isEmpty {
      unsafe c.pointee.content_type = Writing.bytes(contentType)
    }
    if !result.isEmpty {
      unsafe c.pointee.result = Writing.bytes(result)
    }
    if !resultContentType.isEmpty {
      unsafe c.pointee.result_content_type = Writing.bytes(resultContentType)
    }
    if !error.isEmpty {
      unsafe c.pointee.error = Writing.bytes(error)
    }
    if let waiting {
      unsafe c.pointee.waiting = Writing.message(waiting)
    }
    unsafe c.pointee.cancelling = cancelling ? 1 : 0
    if let createTime {
      unsafe c.pointee.create_time = Writing.instant(createTime)
    }
    if !labels.isEmpty {
      unsafe c.pointee.n_labels = labels.count
      unsafe c.pointee.labels = Writing.labels(labels, Carillon__V1__Execution__LabelsEntry.self) { entry, key, value in
        unsafe carillon__v1__execution__labels_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if !creator.isEmpty {
      unsafe c.pointee.creator = Writing.bytes(creator)
    }
    if let dueTime {
      unsafe c.pointee.due_time = Writing.instant(dueTime)
    }
    if let startTime {
      unsafe c.pointee.start_time = Writing.instant(startTime)
    }
    if let endTime {
      unsafe c.pointee.end_time = Writing.instant(endTime)
    }
    if let duration {
      unsafe c.pointee.duration = Writing.timeout(duration)
    }
    if !attempts.isEmpty {
      unsafe c.pointee.n_attempts = attempts.count
      unsafe c.pointee.attempts = Writing.messages(attempts)
    }
    if !worker.isEmpty {
      unsafe c.pointee.worker = Writing.bytes(worker)
    }
    if !endReason.isEmpty {
      unsafe c.pointee.end_reason = Writing.bytes(endReason)
    }
    unsafe c.pointee.dead_letter = deadLetter ? 1 : 0
    if !dedupKey.isEmpty {
      unsafe c.pointee.dedup_key = Writing.bytes(dedupKey)
    }
    if !concurrencyKey.isEmpty {
      unsafe c.pointee.concurrency_key = Writing.bytes(concurrencyKey)
    }
    if !fairnessKey.isEmpty {
      unsafe c.pointee.fairness_key = Writing.bytes(fairnessKey)
    }
    if !bundle.isEmpty {
      unsafe c.pointee.bundle = Writing.bytes(bundle)
    }
    if !handler.isEmpty {
      unsafe c.pointee.handler = Writing.bytes(handler)
    }
    if !module.isEmpty {
      unsafe c.pointee.module = Writing.bytes(module)
    }
    unsafe c.pointee.origin = .init(rawValue: .init(truncatingIfNeeded: origin.rawValue))
    if let due {
      unsafe c.pointee.due = Writing.message(due)
    }
    if !parent.isEmpty {
      unsafe c.pointee.parent = Writing.bytes(parent)
    }
    unsafe c.pointee.child_policy = .init(rawValue: .init(truncatingIfNeeded: childPolicy.rawValue))
    unsafe c.pointee.children = children
    unsafe c.pointee.children_open = childrenOpen
    if !requeuedFrom.isEmpty {
      unsafe c.pointee.requeued_from = Writing.bytes(requeuedFrom)
    }
    if !requeuedAs.isEmpty {
      unsafe c.pointee.requeued_as = Writing.bytes(requeuedAs)
    }
    if !causation.isEmpty {
      unsafe c.pointee.causation = Writing.bytes(causation)
    }
    if !correlation.isEmpty {
      unsafe c.pointee.correlation = Writing.bytes(correlation)
    }
    if let trace {
      unsafe c.pointee.trace = Writing.message(trace)
    }
    if let progress {
      unsafe c.pointee.progress = Writing.message(progress)
    }
    if let startByTime {
      unsafe c.pointee.start_by_time = Writing.instant(startByTime)
    }
    if let finishByTime {
      unsafe c.pointee.finish_by_time = Writing.instant(finishByTime)
    }
    if let notBeforeTime {
      unsafe c.pointee.not_before_time = Writing.instant(notBeforeTime)
    }
    unsafe c.pointee.log_bytes = logBytes
    unsafe c.pointee.log_dropped_bytes = logDroppedBytes
    if let approval {
      unsafe c.pointee.approval = Writing.message(approval)
    }
    if !pools.isEmpty {
      unsafe c.pointee.n_pools = pools.count
      unsafe c.pointee.pools = Writing.messages(pools)
    }
    if let placement {
      unsafe c.pointee.placement = Writing.message(placement)
    }
    if let target {
      unsafe c.pointee.target = Writing.message(target)
    }
    unsafe c.pointee.flow_depth = flowDepth
    unsafe c.pointee.payload_bytes = payloadBytes
    unsafe c.pointee.result_bytes = resultBytes
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
    if let retry {
      unsafe c.pointee.retry = Writing.message(retry)
    }
    if let timeouts {
      unsafe c.pointee.timeouts = Writing.message(timeouts)
    }
    if !logs.isEmpty {
      unsafe c.pointee.logs = Writing.bytes(logs)
    }
    if !cancelReason.isEmpty {
      unsafe c.pointee.cancel_reason = Writing.bytes(cancelReason)
    }
    if !step.isEmpty {
      unsafe c.pointee.step = Writing.bytes(step)
    }
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
    unsafe c.pointee.disposition = .init(rawValue: .init(truncatingIfNeeded: disposition.rawValue))
    if !workerHost.isEmpty {
      unsafe c.pointee.worker_host = Writing.bytes(workerHost)
    }
    if let workerLostTime {
      unsafe c.pointee.worker_lost_time = Writing.instant(workerLostTime)
    }
    if !item.isEmpty {
      unsafe c.pointee.item = Writing.bytes(item)
    }
    if !command.isEmpty {
      unsafe c.pointee.command = Writing.bytes(command)
    }
    if let failedPart {
      unsafe c.pointee.failed_part = Writing.message(failedPart)
    }
    if !run.isEmpty {
      unsafe c.pointee.run = Writing.bytes(run)
    }
    if !runHost.isEmpty {
      unsafe c.pointee.run_host = Writing.bytes(runHost)
    }
    if !lostHosts.isEmpty {
      unsafe c.pointee.n_lost_hosts = lostHosts.count
      unsafe c.pointee.lost_hosts = Writing.all(lostHosts)
    }
    if !omittedHosts.isEmpty {
      unsafe c.pointee.n_omitted_hosts = omittedHosts.count
      unsafe c.pointee.omitted_hosts = Writing.messages(omittedHosts)
    }
    unsafe c.pointee.awaiting_reboot = awaitingReboot ? 1 : 0
    if !stopError.isEmpty {
      unsafe c.pointee.stop_error = Writing.bytes(stopError)
    }
    if !reportError.isEmpty {
      unsafe c.pointee.report_error = Writing.bytes(reportError)
    }
    if !parameters.isEmpty {
      unsafe c.pointee.n_parameters = parameters.count
      unsafe c.pointee.parameters = Writing.labels(parameters, Carillon__V1__Execution__ParametersEntry.self) { entry, key, value in
        unsafe carillon__v1__execution__parameters_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    unsafe c.pointee.watched = watched ? 1 : 0
    unsafe c.pointee.dismissed = dismissed ? 1 : 0
  }
}

extension OmittedHosts: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__OmittedHosts
  public static var typeName: String { "carillon.v1.OmittedHosts" }
  public static var rules: MessageRules { MessageRules(136) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__omitted_hosts()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.reason = OmittedHosts.Reason(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.reason.rawValue))
    if unsafe c.pointee.n_hosts > 0 {
      self.hosts = try unsafe Reading.texts(c.pointee.n_hosts, c.pointee.hosts, "hosts")
    }
    self.hostCount = unsafe c.pointee.host_count
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__omitted_hosts__init(c)
    unsafe c.pointee.reason = .init(rawValue: .init(truncatingIfNeeded: reason.rawValue))
    if !hosts.isEmpty {
      unsafe c.pointee.n_hosts = hosts.count
      unsafe c.pointee.hosts = Writing.all(hosts)
    }
    unsafe c.pointee.host_count = hostCount
  }
}

extension FailedPart: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__FailedPart
  public static var typeName: String { "carillon.v1.FailedPart" }
  public static var rules: MessageRules { MessageRules(137) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__failed_part()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.path.len > 0 { self.path = try unsafe Reading.text(c.pointee.path, "path") }
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
    self.state = Execution.State(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.state.rawValue))
    if unsafe c.pointee.end_reason.len > 0 { self.endReason = try unsafe Reading.text(c.pointee.end_reason, "end_reason") }
    if unsafe c.pointee.error.len > 0 { self.error = try unsafe Reading.text(c.pointee.error, "error") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__failed_part__init(c)
    if !path.isEmpty {
      unsafe c.pointee.path = Writing.bytes(path)
    }
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    unsafe c.pointee.state = .init(rawValue: .init(truncatingIfNeeded: state.rawValue))
    if !endReason.isEmpty {
      unsafe c.pointee.end_reason = Writing.bytes(endReason)
    }
    if !error.isEmpty {
      unsafe c.pointee.error = Writing.bytes(error)
    }
  }
}

extension Waiting: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Waiting
  public static var typeName: String { "carillon.v1.Waiting" }
  public static var rules: MessageRules { MessageRules(138) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__waiting()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.reason = Waiting.Reason(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.reason.rawValue))
    if unsafe c.pointee.detail.len > 0 { self.detail = try unsafe Reading.text(c.pointee.detail, "detail") }
    if unsafe c.pointee.n_on > 0 {
      self.on = try unsafe Reading.texts(c.pointee.n_on, c.pointee.on, "on")
    }
    self.behind = unsafe c.pointee.behind
    if unsafe c.pointee.until_time != nil { self.untilTime = try unsafe Reading.instant(c.pointee.until_time, "until_time") }
    self.subject = Waiting.Subject(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.subject.rawValue))
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__waiting__init(c)
    unsafe c.pointee.reason = .init(rawValue: .init(truncatingIfNeeded: reason.rawValue))
    if !detail.isEmpty {
      unsafe c.pointee.detail = Writing.bytes(detail)
    }
    if !on.isEmpty {
      unsafe c.pointee.n_on = on.count
      unsafe c.pointee.on = Writing.all(on)
    }
    unsafe c.pointee.behind = behind
    if let untilTime {
      unsafe c.pointee.until_time = Writing.instant(untilTime)
    }
    unsafe c.pointee.subject = .init(rawValue: .init(truncatingIfNeeded: subject.rawValue))
  }
}

extension Attempt: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Attempt
  public static var typeName: String { "carillon.v1.Attempt" }
  public static var rules: MessageRules { MessageRules(139) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__attempt()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.number = unsafe c.pointee.number
    if unsafe c.pointee.worker.len > 0 { self.worker = try unsafe Reading.text(c.pointee.worker, "worker") }
    if unsafe c.pointee.session.len > 0 { self.session = try unsafe Reading.text(c.pointee.session, "session") }
    self.token = unsafe c.pointee.token
    if unsafe c.pointee.start_time != nil { self.startTime = try unsafe Reading.instant(c.pointee.start_time, "start_time") }
    if unsafe c.pointee.end_time != nil { self.endTime = try unsafe Reading.instant(c.pointee.end_time, "end_time") }
    if unsafe c.pointee.duration != nil { self.duration = try unsafe Reading.timeout(c.pointee.duration, "duration") }
    self.outcome = Attempt.Outcome(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.outcome.rawValue))
    if unsafe c.pointee.error.len > 0 { self.error = try unsafe Reading.text(c.pointee.error, "error") }
    if unsafe c.pointee.exit_code_presence_case.rawValue == 10 {
      self.exitCode = unsafe c.pointee.exit_code
    }
    self.signal = unsafe c.pointee.signal
    self.logEnd = unsafe c.pointee.log_end
    if unsafe c.pointee.retry_delay != nil { self.retryDelay = try unsafe Reading.timeout(c.pointee.retry_delay, "retry_delay") }
    if unsafe c.pointee.handler_version.len > 0 { self.handlerVersion = try unsafe Reading.text(c.pointee.handler_version, "handler_version") }
    self.peakMemoryBytes = unsafe c.pointee.peak_memory_bytes
    if unsafe c.pointee.cpu_time != nil { self.cpuTime = try unsafe Reading.timeout(c.pointee.cpu_time, "cpu_time") }
    if unsafe c.pointee.n_unenforced > 0 {
      self.unenforced = try unsafe Reading.texts(c.pointee.n_unenforced, c.pointee.unenforced, "unenforced")
    }
    if unsafe c.pointee.reason.len > 0 { self.reason = try unsafe Reading.text(c.pointee.reason, "reason") }
    if unsafe c.pointee.handler_duration != nil { self.handlerDuration = try unsafe Reading.timeout(c.pointee.handler_duration, "handler_duration") }
    self.logBytes = unsafe c.pointee.log_bytes
    self.logDroppedBytes = unsafe c.pointee.log_dropped_bytes
    if unsafe c.pointee.host.len > 0 { self.host = try unsafe Reading.text(c.pointee.host, "host") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__attempt__init(c)
    unsafe c.pointee.number = number
    if !worker.isEmpty {
      unsafe c.pointee.worker = Writing.bytes(worker)
    }
    if !session.isEmpty {
      unsafe c.pointee.session = Writing.bytes(session)
    }
    unsafe c.pointee.token = token
    if let startTime {
      unsafe c.pointee.start_time = Writing.instant(startTime)
    }
    if let endTime {
      unsafe c.pointee.end_time = Writing.instant(endTime)
    }
    if let duration {
      unsafe c.pointee.duration = Writing.timeout(duration)
    }
    unsafe c.pointee.outcome = .init(rawValue: .init(truncatingIfNeeded: outcome.rawValue))
    if !error.isEmpty {
      unsafe c.pointee.error = Writing.bytes(error)
    }
    if let exitCode {
      unsafe c.pointee.exit_code_presence_case = .init(rawValue: 10)
      unsafe c.pointee.exit_code = exitCode
    }
    unsafe c.pointee.signal = signal
    unsafe c.pointee.log_end = logEnd
    if let retryDelay {
      unsafe c.pointee.retry_delay = Writing.timeout(retryDelay)
    }
    if !handlerVersion.isEmpty {
      unsafe c.pointee.handler_version = Writing.bytes(handlerVersion)
    }
    unsafe c.pointee.peak_memory_bytes = peakMemoryBytes
    if let cpuTime {
      unsafe c.pointee.cpu_time = Writing.timeout(cpuTime)
    }
    if !unenforced.isEmpty {
      unsafe c.pointee.n_unenforced = unenforced.count
      unsafe c.pointee.unenforced = Writing.all(unenforced)
    }
    if !reason.isEmpty {
      unsafe c.pointee.reason = Writing.bytes(reason)
    }
    if let handlerDuration {
      unsafe c.pointee.handler_duration = Writing.timeout(handlerDuration)
    }
    unsafe c.pointee.log_bytes = logBytes
    unsafe c.pointee.log_dropped_bytes = logDroppedBytes
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
  }
}

extension DueTime: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DueTime
  public static var typeName: String { "carillon.v1.DueTime" }
  public static var rules: MessageRules { MessageRules(140) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__due_time()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.schedule.len > 0 { self.schedule = try unsafe Reading.text(c.pointee.schedule, "schedule") }
    if unsafe c.pointee.due_time != nil { self.dueTime = try unsafe Reading.instant(c.pointee.due_time, "due_time") }
    if unsafe c.pointee.jittered_time != nil { self.jitteredTime = try unsafe Reading.instant(c.pointee.jittered_time, "jittered_time") }
    if unsafe c.pointee.fire_time != nil { self.fireTime = try unsafe Reading.instant(c.pointee.fire_time, "fire_time") }
    if unsafe c.pointee.grant_time != nil { self.grantTime = try unsafe Reading.instant(c.pointee.grant_time, "grant_time") }
    self.standsFor = unsafe c.pointee.stands_for
    if unsafe c.pointee.backfill.len > 0 { self.backfill = try unsafe Reading.text(c.pointee.backfill, "backfill") }
    if unsafe c.pointee.utc_offset != nil { self.utcOffset = try unsafe Reading.timeout(c.pointee.utc_offset, "utc_offset") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__due_time__init(c)
    if !schedule.isEmpty {
      unsafe c.pointee.schedule = Writing.bytes(schedule)
    }
    if let dueTime {
      unsafe c.pointee.due_time = Writing.instant(dueTime)
    }
    if let jitteredTime {
      unsafe c.pointee.jittered_time = Writing.instant(jitteredTime)
    }
    if let fireTime {
      unsafe c.pointee.fire_time = Writing.instant(fireTime)
    }
    if let grantTime {
      unsafe c.pointee.grant_time = Writing.instant(grantTime)
    }
    unsafe c.pointee.stands_for = standsFor
    if !backfill.isEmpty {
      unsafe c.pointee.backfill = Writing.bytes(backfill)
    }
    if let utcOffset {
      unsafe c.pointee.utc_offset = Writing.timeout(utcOffset)
    }
  }
}

extension ExecutionProgress: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ExecutionProgress
  public static var typeName: String { "carillon.v1.ExecutionProgress" }
  public static var rules: MessageRules { MessageRules(141) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__execution_progress()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.percent = unsafe c.pointee.percent
    if unsafe c.pointee.message.len > 0 { self.message = try unsafe Reading.text(c.pointee.message, "message") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__execution_progress__init(c)
    unsafe c.pointee.percent = percent
    if !message.isEmpty {
      unsafe c.pointee.message = Writing.bytes(message)
    }
  }
}

extension ApprovalState: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ApprovalState
  public static var typeName: String { "carillon.v1.ApprovalState" }
  public static var rules: MessageRules { MessageRules(142) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__approval_state()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.decision = ApprovalState.Decision(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.decision.rawValue))
    if unsafe c.pointee.by.len > 0 { self.by = try unsafe Reading.text(c.pointee.by, "by") }
    if unsafe c.pointee.note.len > 0 { self.note = try unsafe Reading.text(c.pointee.note, "note") }
    if unsafe c.pointee.time != nil { self.time = try unsafe Reading.instant(c.pointee.time, "time") }
    if unsafe c.pointee.expire_time != nil { self.expireTime = try unsafe Reading.instant(c.pointee.expire_time, "expire_time") }
    self.role = Access.Role(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.role.rawValue))
    self.notSelf = unsafe c.pointee.not_self != 0
    if unsafe c.pointee.n_requesters > 0 {
      self.requesters = try unsafe Reading.texts(c.pointee.n_requesters, c.pointee.requesters, "requesters")
    }
    self.revision = unsafe c.pointee.revision
    if unsafe c.pointee.n_approvers > 0 {
      self.approvers = try unsafe Reading.texts(c.pointee.n_approvers, c.pointee.approvers, "approvers")
    }
    self.notEditor = unsafe c.pointee.not_editor != 0
    if unsafe c.pointee.n_editors > 0 {
      self.editors = try unsafe Reading.texts(c.pointee.n_editors, c.pointee.editors, "editors")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__approval_state__init(c)
    unsafe c.pointee.decision = .init(rawValue: .init(truncatingIfNeeded: decision.rawValue))
    if !by.isEmpty {
      unsafe c.pointee.by = Writing.bytes(by)
    }
    if !note.isEmpty {
      unsafe c.pointee.note = Writing.bytes(note)
    }
    if let time {
      unsafe c.pointee.time = Writing.instant(time)
    }
    if let expireTime {
      unsafe c.pointee.expire_time = Writing.instant(expireTime)
    }
    unsafe c.pointee.role = .init(rawValue: .init(truncatingIfNeeded: role.rawValue))
    unsafe c.pointee.not_self = notSelf ? 1 : 0
    if !requesters.isEmpty {
      unsafe c.pointee.n_requesters = requesters.count
      unsafe c.pointee.requesters = Writing.all(requesters)
    }
    unsafe c.pointee.revision = revision
    if !approvers.isEmpty {
      unsafe c.pointee.n_approvers = approvers.count
      unsafe c.pointee.approvers = Writing.all(approvers)
    }
    unsafe c.pointee.not_editor = notEditor ? 1 : 0
    if !editors.isEmpty {
      unsafe c.pointee.n_editors = editors.count
      unsafe c.pointee.editors = Writing.all(editors)
    }
  }
}

extension EnqueueRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__EnqueueRequest
  public static var typeName: String { "carillon.v1.EnqueueRequest" }
  public static var rules: MessageRules { MessageRules(143) }
  static var mayNest: Bool { true }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__enqueue_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
    if unsafe c.pointee.payload.len > 0 { self.payload = unsafe Reading.bytes(c.pointee.payload) }
    if unsafe c.pointee.content_type.len > 0 { self.contentType = try unsafe Reading.text(c.pointee.content_type, "content_type") }
    if unsafe c.pointee.queue.len > 0 { self.queue = try unsafe Reading.text(c.pointee.queue, "queue") }
    self.priority = unsafe c.pointee.priority
    if unsafe c.pointee.dedup_key.len > 0 { self.dedupKey = try unsafe Reading.text(c.pointee.dedup_key, "dedup_key") }
    if unsafe c.pointee.concurrency_key.len > 0 { self.concurrencyKey = try unsafe Reading.text(c.pointee.concurrency_key, "concurrency_key") }
    if unsafe c.pointee.fairness_key.len > 0 { self.fairnessKey = try unsafe Reading.text(c.pointee.fairness_key, "fairness_key") }
    if unsafe c.pointee.not_before_time != nil { self.notBeforeTime = try unsafe Reading.instant(c.pointee.not_before_time, "not_before_time") }
    if unsafe c.pointee.delay != nil { self.delay = try unsafe Reading.timeout(c.pointee.delay, "delay") }
    if unsafe c.pointee.n_labels > 0 {
      self.labels = try unsafe Reading.labels(c.pointee.n_labels, "labels") { place in unsafe (c.pointee.labels[place]?.pointee.key, c.pointee.labels[place]?.pointee.value) }
    }
    if unsafe c.pointee.start_by_time != nil { self.startByTime = try unsafe Reading.instant(c.pointee.start_by_time, "start_by_time") }
    if unsafe c.pointee.finish_by_time != nil { self.finishByTime = try unsafe Reading.instant(c.pointee.finish_by_time, "finish_by_time") }
    if unsafe c.pointee.deduplication != nil {
      self.deduplication = try unsafe Reading.message(c.pointee.deduplication, "deduplication")
    }
    if unsafe c.pointee.retry != nil {
      self.retry = try unsafe Reading.message(c.pointee.retry, "retry")
    }
    if unsafe c.pointee.timeouts != nil {
      self.timeouts = try unsafe Reading.message(c.pointee.timeouts, "timeouts")
    }
    if unsafe c.pointee.placement != nil {
      self.placement = try unsafe Reading.message(c.pointee.placement, "placement")
    }
    if unsafe c.pointee.n_pools > 0 {
      self.pools = try unsafe Reading.messages(c.pointee.n_pools, c.pointee.pools, "pools")
    }
    if unsafe c.pointee.parent.len > 0 { self.parent = try unsafe Reading.text(c.pointee.parent, "parent") }
    if unsafe c.pointee.n_children > 0 {
      self.children = try unsafe Reading.messages(c.pointee.n_children, c.pointee.children, "children")
    }
    self.childPolicy = Execution.ChildPolicy(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.child_policy.rawValue))
    if unsafe c.pointee.causation.len > 0 { self.causation = try unsafe Reading.text(c.pointee.causation, "causation") }
    if unsafe c.pointee.correlation.len > 0 { self.correlation = try unsafe Reading.text(c.pointee.correlation, "correlation") }
    if unsafe c.pointee.target != nil {
      self.target = try unsafe Reading.message(c.pointee.target, "target")
    }
    self.fairnessWeight = unsafe c.pointee.fairness_weight
    self.validateOnly = unsafe c.pointee.validate_only != 0
    self.manual = unsafe c.pointee.manual != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__enqueue_request__init(c)
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    if !payload.isEmpty {
      unsafe c.pointee.payload = Writing.bytes(payload)
    }
    if !contentType.isEmpty {
      unsafe c.pointee.content_type = Writing.bytes(contentType)
    }
    if !queue.isEmpty {
      unsafe c.pointee.queue = Writing.bytes(queue)
    }
    unsafe c.pointee.priority = priority
    if !dedupKey.isEmpty {
      unsafe c.pointee.dedup_key = Writing.bytes(dedupKey)
    }
    if !concurrencyKey.isEmpty {
      unsafe c.pointee.concurrency_key = Writing.bytes(concurrencyKey)
    }
    if !fairnessKey.isEmpty {
      unsafe c.pointee.fairness_key = Writing.bytes(fairnessKey)
    }
    if let notBeforeTime {
      unsafe c.pointee.not_before_time = Writing.instant(notBeforeTime)
    }
    if let delay {
      unsafe c.pointee.delay = Writing.timeout(delay)
    }
    if !labels.isEmpty {
      unsafe c.pointee.n_labels = labels.count
      unsafe c.pointee.labels = Writing.labels(labels, Carillon__V1__EnqueueRequest__LabelsEntry.self) { entry, key, value in
        unsafe carillon__v1__enqueue_request__labels_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if let startByTime {
      unsafe c.pointee.start_by_time = Writing.instant(startByTime)
    }
    if let finishByTime {
      unsafe c.pointee.finish_by_time = Writing.instant(finishByTime)
    }
    if let deduplication {
      unsafe c.pointee.deduplication = Writing.message(deduplication)
    }
    if let retry {
      unsafe c.pointee.retry = Writing.message(retry)
    }
    if let timeouts {
      unsafe c.pointee.timeouts = Writing.message(timeouts)
    }
    if let placement {
      unsafe c.pointee.placement = Writing.message(placement)
    }
    if !pools.isEmpty {
      unsafe c.pointee.n_pools = pools.count
      unsafe c.pointee.pools = Writing.messages(pools)
    }
    if !parent.isEmpty {
      unsafe c.pointee.parent = Writing.bytes(parent)
    }
    if !children.isEmpty {
      unsafe c.pointee.n_children = children.count
      unsafe c.pointee.children = Writing.messages(children)
    }
    unsafe c.pointee.child_policy = .init(rawValue: .init(truncatingIfNeeded: childPolicy.rawValue))
    if !causation.isEmpty {
      unsafe c.pointee.causation = Writing.bytes(causation)
    }
    if !correlation.isEmpty {
      unsafe c.pointee.correlation = Writing.bytes(correlation)
    }
    if let target {
      unsafe c.pointee.target = Writing.message(target)
    }
    unsafe c.pointee.fairness_weight = fairnessWeight
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
    unsafe c.pointee.manual = manual ? 1 : 0
  }
}

extension EnqueueResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__EnqueueResponse
  public static var typeName: String { "carillon.v1.EnqueueResponse" }
  public static var rules: MessageRules { MessageRules(144) }
  static var mayNest: Bool { true }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__enqueue_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    self.disposition = EnqueueResponse.Disposition(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.disposition.rawValue))
    self.state = Execution.State(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.state.rawValue))
    if unsafe c.pointee.n_children > 0 {
      self.children = try unsafe Reading.messages(c.pointee.n_children, c.pointee.children, "children")
    }
    if unsafe c.pointee.n_warnings > 0 {
      self.warnings = try unsafe Reading.texts(c.pointee.n_warnings, c.pointee.warnings, "warnings")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__enqueue_response__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    unsafe c.pointee.disposition = .init(rawValue: .init(truncatingIfNeeded: disposition.rawValue))
    unsafe c.pointee.state = .init(rawValue: .init(truncatingIfNeeded: state.rawValue))
    if !children.isEmpty {
      unsafe c.pointee.n_children = children.count
      unsafe c.pointee.children = Writing.messages(children)
    }
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
  }
}

extension EnqueueBatchRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__EnqueueBatchRequest
  public static var typeName: String { "carillon.v1.EnqueueBatchRequest" }
  public static var rules: MessageRules { MessageRules(145) }
  static var mayNest: Bool { true }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__enqueue_batch_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_requests > 0 {
      self.requests = try unsafe Reading.messages(c.pointee.n_requests, c.pointee.requests, "requests")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__enqueue_batch_request__init(c)
    if !requests.isEmpty {
      unsafe c.pointee.n_requests = requests.count
      unsafe c.pointee.requests = Writing.messages(requests)
    }
  }
}

extension EnqueueBatchResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__EnqueueBatchResponse
  public static var typeName: String { "carillon.v1.EnqueueBatchResponse" }
  public static var rules: MessageRules { MessageRules(146) }
  static var mayNest: Bool { true }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__enqueue_batch_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_responses > 0 {
      self.responses = try unsafe Reading.messages(c.pointee.n_responses, c.pointee.responses, "responses")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__enqueue_batch_response__init(c)
    if !responses.isEmpty {
      unsafe c.pointee.n_responses = responses.count
      unsafe c.pointee.responses = Writing.messages(responses)
    }
  }
}

extension GetExecutionRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetExecutionRequest
  public static var typeName: String { "carillon.v1.GetExecutionRequest" }
  public static var rules: MessageRules { MessageRules(147) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_execution_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    self.omitPayload = unsafe c.pointee.omit_payload != 0
    self.includeLogs = unsafe c.pointee.include_logs != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_execution_request__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    unsafe c.pointee.omit_payload = omitPayload ? 1 : 0
    unsafe c.pointee.include_logs = includeLogs ? 1 : 0
  }
}

extension ListExecutionsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListExecutionsRequest
  public static var typeName: String { "carillon.v1.ListExecutionsRequest" }
  public static var rules: MessageRules { MessageRules(148) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_executions_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.pageSize = unsafe c.pointee.page_size
    if unsafe c.pointee.page_token.len > 0 { self.pageToken = try unsafe Reading.text(c.pointee.page_token, "page_token") }
    if unsafe c.pointee.filter.len > 0 { self.filter = try unsafe Reading.text(c.pointee.filter, "filter") }
    if unsafe c.pointee.order_by.len > 0 { self.orderBy = try unsafe Reading.text(c.pointee.order_by, "order_by") }
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
    self.state = Execution.State(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.state.rawValue))
    self.includePayloads = unsafe c.pointee.include_payloads != 0
    self.deadLettersOnly = unsafe c.pointee.dead_letters_only != 0
    if unsafe c.pointee.queue.len > 0 { self.queue = try unsafe Reading.text(c.pointee.queue, "queue") }
    if unsafe c.pointee.schedule.len > 0 { self.schedule = try unsafe Reading.text(c.pointee.schedule, "schedule") }
    self.omitParts = unsafe c.pointee.omit_parts != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_executions_request__init(c)
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
    if !filter.isEmpty {
      unsafe c.pointee.filter = Writing.bytes(filter)
    }
    if !orderBy.isEmpty {
      unsafe c.pointee.order_by = Writing.bytes(orderBy)
    }
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    unsafe c.pointee.state = .init(rawValue: .init(truncatingIfNeeded: state.rawValue))
    unsafe c.pointee.include_payloads = includePayloads ? 1 : 0
    unsafe c.pointee.dead_letters_only = deadLettersOnly ? 1 : 0
    if !queue.isEmpty {
      unsafe c.pointee.queue = Writing.bytes(queue)
    }
    if !schedule.isEmpty {
      unsafe c.pointee.schedule = Writing.bytes(schedule)
    }
    unsafe c.pointee.omit_parts = omitParts ? 1 : 0
  }
}

extension ListExecutionsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListExecutionsResponse
  public static var typeName: String { "carillon.v1.ListExecutionsResponse" }
  public static var rules: MessageRules { MessageRules(149) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_executions_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_executions > 0 {
      self.executions = try unsafe Reading.messages(c.pointee.n_executions, c.pointee.executions, "executions")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
    if unsafe c.pointee.n_counts > 0 {
      self.counts = try unsafe Reading.messages(c.pointee.n_counts, c.pointee.counts, "counts")
    }
    if unsafe c.pointee.note != nil {
      self.note = try unsafe Reading.message(c.pointee.note, "note")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_executions_response__init(c)
    if !executions.isEmpty {
      unsafe c.pointee.n_executions = executions.count
      unsafe c.pointee.executions = Writing.messages(executions)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
    if !counts.isEmpty {
      unsafe c.pointee.n_counts = counts.count
      unsafe c.pointee.counts = Writing.messages(counts)
    }
    if let note {
      unsafe c.pointee.note = Writing.message(note)
    }
  }
}

extension AwaitExecutionRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__AwaitExecutionRequest
  public static var typeName: String { "carillon.v1.AwaitExecutionRequest" }
  public static var rules: MessageRules { MessageRules(150) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__await_execution_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__await_execution_request__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
  }
}

extension CancelExecutionRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CancelExecutionRequest
  public static var typeName: String { "carillon.v1.CancelExecutionRequest" }
  public static var rules: MessageRules { MessageRules(151) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__cancel_execution_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    if unsafe c.pointee.reason.len > 0 { self.reason = try unsafe Reading.text(c.pointee.reason, "reason") }
    if unsafe c.pointee.grace != nil { self.grace = try unsafe Reading.timeout(c.pointee.grace, "grace") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__cancel_execution_request__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    if !reason.isEmpty {
      unsafe c.pointee.reason = Writing.bytes(reason)
    }
    if let grace {
      unsafe c.pointee.grace = Writing.timeout(grace)
    }
  }
}

extension AbandonExecutionRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__AbandonExecutionRequest
  public static var typeName: String { "carillon.v1.AbandonExecutionRequest" }
  public static var rules: MessageRules { MessageRules(152) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__abandon_execution_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    if unsafe c.pointee.reason.len > 0 { self.reason = try unsafe Reading.text(c.pointee.reason, "reason") }
    self.attempt = unsafe c.pointee.attempt
    self.cancel = unsafe c.pointee.cancel != 0
    self.force = unsafe c.pointee.force != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__abandon_execution_request__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    if !reason.isEmpty {
      unsafe c.pointee.reason = Writing.bytes(reason)
    }
    unsafe c.pointee.attempt = attempt
    unsafe c.pointee.cancel = cancel ? 1 : 0
    unsafe c.pointee.force = force ? 1 : 0
  }
}

extension DeleteExecutionRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DeleteExecutionRequest
  public static var typeName: String { "carillon.v1.DeleteExecutionRequest" }
  public static var rules: MessageRules { MessageRules(153) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__delete_execution_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__delete_execution_request__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
  }
}

extension RequeueExecutionsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RequeueExecutionsRequest
  public static var typeName: String { "carillon.v1.RequeueExecutionsRequest" }
  public static var rules: MessageRules { MessageRules(154) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__requeue_executions_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.selection != nil {
      self.selection = try unsafe Reading.message(c.pointee.selection, "selection")
    }
    self.keepDefinition = unsafe c.pointee.keep_definition != 0
    self.failedOnly = unsafe c.pointee.failed_only != 0
    if unsafe c.pointee.payload.len > 0 { self.payload = unsafe Reading.bytes(c.pointee.payload) }
    if unsafe c.pointee.content_type.len > 0 { self.contentType = try unsafe Reading.text(c.pointee.content_type, "content_type") }
    self.validateOnly = unsafe c.pointee.validate_only != 0
    if unsafe c.pointee.from_step.len > 0 { self.fromStep = try unsafe Reading.text(c.pointee.from_step, "from_step") }
    if unsafe c.pointee.n_fingerprints > 0 {
      self.fingerprints = try unsafe Reading.texts(c.pointee.n_fingerprints, c.pointee.fingerprints, "fingerprints")
    }
    if unsafe c.pointee.n_done_steps > 0 {
      self.doneSteps = try unsafe Reading.texts(c.pointee.n_done_steps, c.pointee.done_steps, "done_steps")
    }
    if unsafe c.pointee.note.len > 0 { self.note = try unsafe Reading.text(c.pointee.note, "note") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__requeue_executions_request__init(c)
    if let selection {
      unsafe c.pointee.selection = Writing.message(selection)
    }
    unsafe c.pointee.keep_definition = keepDefinition ? 1 : 0
    unsafe c.pointee.failed_only = failedOnly ? 1 : 0
    if !payload.isEmpty {
      unsafe c.pointee.payload = Writing.bytes(payload)
    }
    if !contentType.isEmpty {
      unsafe c.pointee.content_type = Writing.bytes(contentType)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
    if !fromStep.isEmpty {
      unsafe c.pointee.from_step = Writing.bytes(fromStep)
    }
    if !fingerprints.isEmpty {
      unsafe c.pointee.n_fingerprints = fingerprints.count
      unsafe c.pointee.fingerprints = Writing.all(fingerprints)
    }
    if !doneSteps.isEmpty {
      unsafe c.pointee.n_done_steps = doneSteps.count
      unsafe c.pointee.done_steps = Writing.all(doneSteps)
    }
    if !note.isEmpty {
      unsafe c.pointee.note = Writing.bytes(note)
    }
  }
}

extension RequeuePlan: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RequeuePlan
  public static var typeName: String { "carillon.v1.RequeuePlan" }
  public static var rules: MessageRules { MessageRules(155) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__requeue_plan()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_parts > 0 {
      self.parts = try unsafe Reading.messages(c.pointee.n_parts, c.pointee.parts, "parts")
    }
    self.omittedParts = unsafe c.pointee.omitted_parts
    if unsafe c.pointee.fingerprint.len > 0 { self.fingerprint = try unsafe Reading.text(c.pointee.fingerprint, "fingerprint") }
    if unsafe c.pointee.n_approvals > 0 {
      self.approvals = try unsafe Reading.texts(c.pointee.n_approvals, c.pointee.approvals, "approvals")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__requeue_plan__init(c)
    if !parts.isEmpty {
      unsafe c.pointee.n_parts = parts.count
      unsafe c.pointee.parts = Writing.messages(parts)
    }
    unsafe c.pointee.omitted_parts = omittedParts
    if !fingerprint.isEmpty {
      unsafe c.pointee.fingerprint = Writing.bytes(fingerprint)
    }
    if !approvals.isEmpty {
      unsafe c.pointee.n_approvals = approvals.count
      unsafe c.pointee.approvals = Writing.all(approvals)
    }
  }
}

extension RequeuePlan.Part: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RequeuePlan__Part
  public static var typeName: String { "carillon.v1.RequeuePlan.Part" }
  public static var rules: MessageRules { MessageRules(156) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__requeue_plan__part()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.path.len > 0 { self.path = try unsafe Reading.text(c.pointee.path, "path") }
    self.runs = unsafe c.pointee.runs != 0
    self.reason = RequeuePlan.Reason(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.reason.rawValue))
    if unsafe c.pointee.cause.len > 0 { self.cause = try unsafe Reading.text(c.pointee.cause, "cause") }
    self.repeatsWork = unsafe c.pointee.repeats_work != 0
    self.runsOnFailure = unsafe c.pointee.runs_on_failure != 0
    if unsafe c.pointee.condition.len > 0 { self.condition = try unsafe Reading.text(c.pointee.condition, "condition") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__requeue_plan__part__init(c)
    if !path.isEmpty {
      unsafe c.pointee.path = Writing.bytes(path)
    }
    unsafe c.pointee.runs = runs ? 1 : 0
    unsafe c.pointee.reason = .init(rawValue: .init(truncatingIfNeeded: reason.rawValue))
    if !cause.isEmpty {
      unsafe c.pointee.cause = Writing.bytes(cause)
    }
    unsafe c.pointee.repeats_work = repeatsWork ? 1 : 0
    unsafe c.pointee.runs_on_failure = runsOnFailure ? 1 : 0
    if !condition.isEmpty {
      unsafe c.pointee.condition = Writing.bytes(condition)
    }
  }
}

extension RequeueExecutionsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RequeueExecutionsResponse
  public static var typeName: String { "carillon.v1.RequeueExecutionsResponse" }
  public static var rules: MessageRules { MessageRules(157) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__requeue_executions_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_items > 0 {
      self.items = try unsafe Reading.messages(c.pointee.n_items, c.pointee.items, "items")
    }
    if unsafe c.pointee.operation != nil {
      self.operation = try unsafe Reading.message(c.pointee.operation, "operation")
    }
    self.wouldTouch = unsafe c.pointee.would_touch
    if unsafe c.pointee.n_warnings > 0 {
      self.warnings = try unsafe Reading.texts(c.pointee.n_warnings, c.pointee.warnings, "warnings")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__requeue_executions_response__init(c)
    if !items.isEmpty {
      unsafe c.pointee.n_items = items.count
      unsafe c.pointee.items = Writing.messages(items)
    }
    if let operation {
      unsafe c.pointee.operation = Writing.message(operation)
    }
    unsafe c.pointee.would_touch = wouldTouch
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
  }
}

extension RequeueExecutionsResponse.Item: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RequeueExecutionsResponse__Item
  public static var typeName: String { "carillon.v1.RequeueExecutionsResponse.Item" }
  public static var rules: MessageRules { MessageRules(158) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__requeue_executions_response__item()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    if unsafe c.pointee.requeued_as.len > 0 { self.requeuedAs = try unsafe Reading.text(c.pointee.requeued_as, "requeued_as") }
    if unsafe c.pointee.error != nil {
      self.error = try unsafe Reading.message(c.pointee.error, "error")
    }
    self.oldJobVersion = unsafe c.pointee.old_job_version
    self.newJobVersion = unsafe c.pointee.new_job_version
    if unsafe c.pointee.requeued_before.len > 0 { self.requeuedBefore = try unsafe Reading.text(c.pointee.requeued_before, "requeued_before") }
    if unsafe c.pointee.plan != nil {
      self.plan = try unsafe Reading.message(c.pointee.plan, "plan")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__requeue_executions_response__item__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    if !requeuedAs.isEmpty {
      unsafe c.pointee.requeued_as = Writing.bytes(requeuedAs)
    }
    if let error {
      unsafe c.pointee.error = Writing.message(error)
    }
    unsafe c.pointee.old_job_version = oldJobVersion
    unsafe c.pointee.new_job_version = newJobVersion
    if !requeuedBefore.isEmpty {
      unsafe c.pointee.requeued_before = Writing.bytes(requeuedBefore)
    }
    if let plan {
      unsafe c.pointee.plan = Writing.message(plan)
    }
  }
}

extension DiscardExecutionsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DiscardExecutionsRequest
  public static var typeName: String { "carillon.v1.DiscardExecutionsRequest" }
  public static var rules: MessageRules { MessageRules(159) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__discard_executions_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.selection != nil {
      self.selection = try unsafe Reading.message(c.pointee.selection, "selection")
    }
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__discard_executions_request__init(c)
    if let selection {
      unsafe c.pointee.selection = Writing.message(selection)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension CancelExecutionsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CancelExecutionsRequest
  public static var typeName: String { "carillon.v1.CancelExecutionsRequest" }
  public static var rules: MessageRules { MessageRules(160) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__cancel_executions_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.selection != nil {
      self.selection = try unsafe Reading.message(c.pointee.selection, "selection")
    }
    if unsafe c.pointee.reason.len > 0 { self.reason = try unsafe Reading.text(c.pointee.reason, "reason") }
    if unsafe c.pointee.grace != nil { self.grace = try unsafe Reading.timeout(c.pointee.grace, "grace") }
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__cancel_executions_request__init(c)
    if let selection {
      unsafe c.pointee.selection = Writing.message(selection)
    }
    if !reason.isEmpty {
      unsafe c.pointee.reason = Writing.bytes(reason)
    }
    if let grace {
      unsafe c.pointee.grace = Writing.timeout(grace)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension LogLine: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__LogLine
  public static var typeName: String { "carillon.v1.LogLine" }
  public static var rules: MessageRules { MessageRules(161) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__log_line()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.offset = unsafe c.pointee.offset
    if unsafe c.pointee.time != nil { self.time = try unsafe Reading.instant(c.pointee.time, "time") }
    self.stream = LogLine.Stream(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.stream.rawValue))
    if unsafe c.pointee.text.len > 0 { self.text = try unsafe Reading.text(c.pointee.text, "text") }
    self.attempt = unsafe c.pointee.attempt
    self.droppedBytes = unsafe c.pointee.dropped_bytes
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    if unsafe c.pointee.part.len > 0 { self.part = try unsafe Reading.text(c.pointee.part, "part") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__log_line__init(c)
    unsafe c.pointee.offset = offset
    if let time {
      unsafe c.pointee.time = Writing.instant(time)
    }
    unsafe c.pointee.stream = .init(rawValue: .init(truncatingIfNeeded: stream.rawValue))
    if !text.isEmpty {
      unsafe c.pointee.text = Writing.bytes(text)
    }
    unsafe c.pointee.attempt = attempt
    unsafe c.pointee.dropped_bytes = droppedBytes
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    if !part.isEmpty {
      unsafe c.pointee.part = Writing.bytes(part)
    }
  }
}

extension ListLogsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListLogsRequest
  public static var typeName: String { "carillon.v1.ListLogsRequest" }
  public static var rules: MessageRules { MessageRules(162) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_logs_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    self.attempt = unsafe c.pointee.attempt
    self.stream = LogLine.Stream(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.stream.rawValue))
    self.pageSize = unsafe c.pointee.page_size
    if unsafe c.pointee.page_token.len > 0 { self.pageToken = try unsafe Reading.text(c.pointee.page_token, "page_token") }
    self.tail = unsafe c.pointee.tail != 0
    self.parts = unsafe c.pointee.parts != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_logs_request__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    unsafe c.pointee.attempt = attempt
    unsafe c.pointee.stream = .init(rawValue: .init(truncatingIfNeeded: stream.rawValue))
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
    unsafe c.pointee.tail = tail ? 1 : 0
    unsafe c.pointee.parts = parts ? 1 : 0
  }
}

extension ListLogsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListLogsResponse
  public static var typeName: String { "carillon.v1.ListLogsResponse" }
  public static var rules: MessageRules { MessageRules(163) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_logs_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_lines > 0 {
      self.lines = try unsafe Reading.messages(c.pointee.n_lines, c.pointee.lines, "lines")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
    self.truncated = unsafe c.pointee.truncated != 0
    self.droppedBytes = unsafe c.pointee.dropped_bytes
    self.open = unsafe c.pointee.open != 0
    if unsafe c.pointee.follow_position.len > 0 { self.followPosition = try unsafe Reading.text(c.pointee.follow_position, "follow_position") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_logs_response__init(c)
    if !lines.isEmpty {
      unsafe c.pointee.n_lines = lines.count
      unsafe c.pointee.lines = Writing.messages(lines)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
    unsafe c.pointee.truncated = truncated ? 1 : 0
    unsafe c.pointee.dropped_bytes = droppedBytes
    unsafe c.pointee.open = open ? 1 : 0
    if !followPosition.isEmpty {
      unsafe c.pointee.follow_position = Writing.bytes(followPosition)
    }
  }
}

extension SearchLogsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SearchLogsRequest
  public static var typeName: String { "carillon.v1.SearchLogsRequest" }
  public static var rules: MessageRules { MessageRules(164) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__search_logs_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.text.len > 0 { self.text = try unsafe Reading.text(c.pointee.text, "text") }
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
    self.matchCase = unsafe c.pointee.match_case != 0
    self.pageSize = unsafe c.pointee.page_size
    if unsafe c.pointee.page_token.len > 0 { self.pageToken = try unsafe Reading.text(c.pointee.page_token, "page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__search_logs_request__init(c)
    if !text.isEmpty {
      unsafe c.pointee.text = Writing.bytes(text)
    }
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    unsafe c.pointee.match_case = matchCase ? 1 : 0
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
  }
}

extension SearchLogsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SearchLogsResponse
  public static var typeName: String { "carillon.v1.SearchLogsResponse" }
  public static var rules: MessageRules { MessageRules(165) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__search_logs_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_matches > 0 {
      self.matches = try unsafe Reading.messages(c.pointee.n_matches, c.pointee.matches, "matches")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
    self.limit = SearchLogsResponse.Limit(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.limit.rawValue))
    if unsafe c.pointee.last_run.len > 0 { self.lastRun = try unsafe Reading.text(c.pointee.last_run, "last_run") }
    if unsafe c.pointee.last_run_time != nil { self.lastRunTime = try unsafe Reading.instant(c.pointee.last_run_time, "last_run_time") }
    self.searchedRuns = unsafe c.pointee.searched_runs
    self.searchedBytes = unsafe c.pointee.searched_bytes
    if unsafe c.pointee.n_warnings > 0 {
      self.warnings = try unsafe Reading.texts(c.pointee.n_warnings, c.pointee.warnings, "warnings")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__search_logs_response__init(c)
    if !matches.isEmpty {
      unsafe c.pointee.n_matches = matches.count
      unsafe c.pointee.matches = Writing.messages(matches)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
    unsafe c.pointee.limit = .init(rawValue: .init(truncatingIfNeeded: limit.rawValue))
    if !lastRun.isEmpty {
      unsafe c.pointee.last_run = Writing.bytes(lastRun)
    }
    if let lastRunTime {
      unsafe c.pointee.last_run_time = Writing.instant(lastRunTime)
    }
    unsafe c.pointee.searched_runs = searchedRuns
    unsafe c.pointee.searched_bytes = searchedBytes
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
  }
}

extension SearchLogsResponse.Match: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SearchLogsResponse__Match
  public static var typeName: String { "carillon.v1.SearchLogsResponse.Match" }
  public static var rules: MessageRules { MessageRules(166) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__search_logs_response__match()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.run.len > 0 { self.run = try unsafe Reading.text(c.pointee.run, "run") }
    if unsafe c.pointee.line != nil {
      self.line = try unsafe Reading.message(c.pointee.line, "line")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__search_logs_response__match__init(c)
    if !run.isEmpty {
      unsafe c.pointee.run = Writing.bytes(run)
    }
    if let line {
      unsafe c.pointee.line = Writing.message(line)
    }
  }
}

extension FollowExecutionRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__FollowExecutionRequest
  public static var typeName: String { "carillon.v1.FollowExecutionRequest" }
  public static var rules: MessageRules { MessageRules(167) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__follow_execution_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    if unsafe c.pointee.position.len > 0 { self.position = try unsafe Reading.text(c.pointee.position, "position") }
    self.omitLogs = unsafe c.pointee.omit_logs != 0
    self.children = unsafe c.pointee.children != 0
    self.partLogs = unsafe c.pointee.part_logs != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__follow_execution_request__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    if !position.isEmpty {
      unsafe c.pointee.position = Writing.bytes(position)
    }
    unsafe c.pointee.omit_logs = omitLogs ? 1 : 0
    unsafe c.pointee.children = children ? 1 : 0
    unsafe c.pointee.part_logs = partLogs ? 1 : 0
  }
}

extension FollowExecutionResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__FollowExecutionResponse
  public static var typeName: String { "carillon.v1.FollowExecutionResponse" }
  public static var rules: MessageRules { MessageRules(168) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__follow_execution_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.position.len > 0 { self.position = try unsafe Reading.text(c.pointee.position, "position") }
    switch unsafe c.pointee.item_case.rawValue {
    case 2:
      self.item = .state(try unsafe Reading.message(c.pointee.state, "state") ?? Execution())
    case 3:
      self.item = .progress(try unsafe Reading.message(c.pointee.progress, "progress") ?? ExecutionProgress())
    case 4:
      self.item = .line(try unsafe Reading.message(c.pointee.line, "line") ?? LogLine())
    default: break
    }
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    if unsafe c.pointee.n_warnings > 0 {
      self.warnings = try unsafe Reading.texts(c.pointee.n_warnings, c.pointee.warnings, "warnings")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__follow_execution_response__init(c)
    if !position.isEmpty {
      unsafe c.pointee.position = Writing.bytes(position)
    }
    switch item {
    case .state(let value):
      unsafe c.pointee.item_case = .init(rawValue: 2)
      unsafe c.pointee.state = Writing.message(value)
    case .progress(let value):
      unsafe c.pointee.item_case = .init(rawValue: 3)
      unsafe c.pointee.progress = Writing.message(value)
    case .line(let value):
      unsafe c.pointee.item_case = .init(rawValue: 4)
      unsafe c.pointee.line = Writing.message(value)
    case nil: break
    }
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
  }
}

extension ListOutcomesRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListOutcomesRequest
  public static var typeName: String { "carillon.v1.ListOutcomesRequest" }
  public static var rules: MessageRules { MessageRules(169) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_outcomes_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
    if unsafe c.pointee.start_time != nil { self.startTime = try unsafe Reading.instant(c.pointee.start_time, "start_time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_outcomes_request__init(c)
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    if let startTime {
      unsafe c.pointee.start_time = Writing.instant(startTime)
    }
  }
}

extension ListOutcomesResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListOutcomesResponse
  public static var typeName: String { "carillon.v1.ListOutcomesResponse" }
  public static var rules: MessageRules { MessageRules(170) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_outcomes_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_minutes > 0 {
      self.minutes = try unsafe Reading.messages(c.pointee.n_minutes, c.pointee.minutes, "minutes")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_outcomes_response__init(c)
    if !minutes.isEmpty {
      unsafe c.pointee.n_minutes = minutes.count
      unsafe c.pointee.minutes = Writing.messages(minutes)
    }
  }
}

extension ListOutcomesResponse.Minute: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListOutcomesResponse__Minute
  public static var typeName: String { "carillon.v1.ListOutcomesResponse.Minute" }
  public static var rules: MessageRules { MessageRules(171) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_outcomes_response__minute()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.start_time != nil { self.startTime = try unsafe Reading.instant(c.pointee.start_time, "start_time") }
    self.completed = unsafe c.pointee.completed
    self.failed = unsafe c.pointee.failed
    self.timeout = unsafe c.pointee.timeout
    self.cancelled = unsafe c.pointee.cancelled
    self.expired = unsafe c.pointee.expired
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_outcomes_response__minute__init(c)
    if let startTime {
      unsafe c.pointee.start_time = Writing.instant(startTime)
    }
    unsafe c.pointee.completed = completed
    unsafe c.pointee.failed = failed
    unsafe c.pointee.timeout = timeout
    unsafe c.pointee.cancelled = cancelled
    unsafe c.pointee.expired = expired
  }
}

extension GetFlowRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetFlowRequest
  public static var typeName: String { "carillon.v1.GetFlowRequest" }
  public static var rules: MessageRules { MessageRules(172) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_flow_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    self.depth = unsafe c.pointee.depth
    self.pageSize = unsafe c.pointee.page_size
    if unsafe c.pointee.page_token.len > 0 { self.pageToken = try unsafe Reading.text(c.pointee.page_token, "page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_flow_request__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    unsafe c.pointee.depth = depth
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
  }
}

extension FlowNode: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__FlowNode
  public static var typeName: String { "carillon.v1.FlowNode" }
  public static var rules: MessageRules { MessageRules(173) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__flow_node()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.execution != nil {
      self.execution = try unsafe Reading.message(c.pointee.execution, "execution")
    }
    if unsafe c.pointee.parent.len > 0 { self.parent = try unsafe Reading.text(c.pointee.parent, "parent") }
    self.depth = unsafe c.pointee.depth
    self.moreChildren = unsafe c.pointee.more_children != 0
    if unsafe c.pointee.step.len > 0 { self.step = try unsafe Reading.text(c.pointee.step, "step") }
    if unsafe c.pointee.n_needs > 0 {
      self.needs = try unsafe Reading.texts(c.pointee.n_needs, c.pointee.needs, "needs")
    }
    if unsafe c.pointee.host.len > 0 { self.host = try unsafe Reading.text(c.pointee.host, "host") }
    self.wave = unsafe c.pointee.wave
    self.away = unsafe c.pointee.away != 0
    self.kept = unsafe c.pointee.kept != 0
    self.skipped = unsafe c.pointee.skipped != 0
    self.runsOnFailure = unsafe c.pointee.runs_on_failure != 0
    self.runsAlways = unsafe c.pointee.runs_always != 0
    self.allowFailure = unsafe c.pointee.allow_failure != 0
    self.itemNumber = unsafe c.pointee.item_number
    if unsafe c.pointee.label.len > 0 { self.label = try unsafe Reading.text(c.pointee.label, "label") }
    self.canary = unsafe c.pointee.canary != 0
    if unsafe c.pointee.n_outputs > 0 {
      self.outputs = try unsafe Reading.labels(c.pointee.n_outputs, "outputs") { place in unsafe (c.pointee.outputs[place]?.pointee.key, c.pointee.outputs[place]?.pointee.value) }
    }
    self.treatedAsDone = unsafe c.pointee.treated_as_done != 0
    if unsafe c.pointee.done_note.len > 0 { self.doneNote = try unsafe Reading.text(c.pointee.done_note, "done_note") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__flow_node__init(c)
    if let execution {
      unsafe c.pointee.execution = Writing.message(execution)
    }
    if !parent.isEmpty {
      unsafe c.pointee.parent = Writing.bytes(parent)
    }
    unsafe c.pointee.depth = depth
    unsafe c.pointee.more_children = moreChildren ? 1 : 0
    if !step.isEmpty {
      unsafe c.pointee.step = Writing.bytes(step)
    }
    if !needs.isEmpty {
      unsafe c.pointee.n_needs = needs.count
      unsafe c.pointee.needs = Writing.all(needs)
    }
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
    unsafe c.pointee.wave = wave
    unsafe c.pointee.away = away ? 1 : 0
    unsafe c.pointee.kept = kept ? 1 : 0
    unsafe c.pointee.skipped = skipped ? 1 : 0
    unsafe c.pointee.runs_on_failure = runsOnFailure ? 1 : 0
    unsafe c.pointee.runs_always = runsAlways ? 1 : 0
    unsafe c.pointee.allow_failure = allowFailure ? 1 : 0
    unsafe c.pointee.item_number = itemNumber
    if !label.isEmpty {
      unsafe c.pointee.label = Writing.bytes(label)
    }
    unsafe c.pointee.canary = canary ? 1 : 0
    if !outputs.isEmpty {
      unsafe c.pointee.n_outputs = outputs.count
      unsafe c.pointee.outputs = Writing.labels(outputs, Carillon__V1__FlowNode__OutputsEntry.self) { entry, key, value in
        unsafe carillon__v1__flow_node__outputs_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    unsafe c.pointee.treated_as_done = treatedAsDone ? 1 : 0
    if !doneNote.isEmpty {
      unsafe c.pointee.done_note = Writing.bytes(doneNote)
    }
  }
}

extension GetFlowResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetFlowResponse
  public static var typeName: String { "carillon.v1.GetFlowResponse" }
  public static var rules: MessageRules { MessageRules(174) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_flow_response()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_nodes > 0 {
      self.nodes = try unsafe Reading.messages(c.pointee.n_nodes, c.pointee.nodes, "nodes")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_flow_response__init(c)
    if !nodes.isEmpty {
      unsafe c.pointee.n_nodes = nodes.count
      unsafe c.pointee.nodes = Writing.messages(nodes)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
  }
}

extension ApproveExecutionRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ApproveExecutionRequest
  public static var typeName: String { "carillon.v1.ApproveExecutionRequest" }
  public static var rules: MessageRules { MessageRules(175) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__approve_execution_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    if unsafe c.pointee.note.len > 0 { self.note = try unsafe Reading.text(c.pointee.note, "note") }
    self.revision = unsafe c.pointee.revision
    if unsafe c.pointee.fingerprint.len > 0 { self.fingerprint = try unsafe Reading.text(c.pointee.fingerprint, "fingerprint") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__approve_execution_request__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    if !note.isEmpty {
      unsafe c.pointee.note = Writing.bytes(note)
    }
    unsafe c.pointee.revision = revision
    if !fingerprint.isEmpty {
      unsafe c.pointee.fingerprint = Writing.bytes(fingerprint)
    }
  }
}

extension RefuseExecutionRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RefuseExecutionRequest
  public static var typeName: String { "carillon.v1.RefuseExecutionRequest" }
  public static var rules: MessageRules { MessageRules(176) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__refuse_execution_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    if unsafe c.pointee.note.len > 0 { self.note = try unsafe Reading.text(c.pointee.note, "note") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__refuse_execution_request__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    if !note.isEmpty {
      unsafe c.pointee.note = Writing.bytes(note)
    }
  }
}

extension GetRunPlanRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetRunPlanRequest
  public static var typeName: String { "carillon.v1.GetRunPlanRequest" }
  public static var rules: MessageRules { MessageRules(177) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_run_plan_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_run_plan_request__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
  }
}

extension PreviewRunRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__PreviewRunRequest
  public static var typeName: String { "carillon.v1.PreviewRunRequest" }
  public static var rules: MessageRules { MessageRules(178) }
  static var mayNest: Bool { true }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__preview_run_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.request != nil {
      self.request = try unsafe Reading.message(c.pointee.request, "request")
    }
    if unsafe c.pointee.command != nil {
      self.command = try unsafe Reading.message(c.pointee.command, "command")
    }
    if unsafe c.pointee.schedule.len > 0 { self.schedule = try unsafe Reading.text(c.pointee.schedule, "schedule") }
    if unsafe c.pointee.requeue.len > 0 { self.requeue = try unsafe Reading.text(c.pointee.requeue, "requeue") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__preview_run_request__init(c)
    if let request {
      unsafe c.pointee.request = Writing.message(request)
    }
    if let command {
      unsafe c.pointee.command = Writing.message(command)
    }
    if !schedule.isEmpty {
      unsafe c.pointee.schedule = Writing.bytes(schedule)
    }
    if !requeue.isEmpty {
      unsafe c.pointee.requeue = Writing.bytes(requeue)
    }
  }
}

extension RunPlan: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RunPlan
  public static var typeName: String { "carillon.v1.RunPlan" }
  public static var rules: MessageRules { MessageRules(179) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__run_plan()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.n_parts > 0 {
      self.parts = try unsafe Reading.messages(c.pointee.n_parts, c.pointee.parts, "parts")
    }
    self.truncated = unsafe c.pointee.truncated != 0
    if unsafe c.pointee.n_overrides > 0 {
      self.overrides = try unsafe Reading.messages(c.pointee.n_overrides, c.pointee.overrides, "overrides")
    }
    if unsafe c.pointee.fingerprint.len > 0 { self.fingerprint = try unsafe Reading.text(c.pointee.fingerprint, "fingerprint") }
    self.fixed = unsafe c.pointee.fixed != 0
    if unsafe c.pointee.n_warnings > 0 {
      self.warnings = try unsafe Reading.texts(c.pointee.n_warnings, c.pointee.warnings, "warnings")
    }
    if unsafe c.pointee.n_warning_details > 0 {
      self.warningDetails = try unsafe Reading.messages(c.pointee.n_warning_details, c.pointee.warning_details, "warning_details")
    }
    if unsafe c.pointee.n_values > 0 {
      self.values = try unsafe Reading.messages(c.pointee.n_values, c.pointee.values, "values")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__run_plan__init(c)
    if !parts.isEmpty {
      unsafe c.pointee.n_parts = parts.count
      unsafe c.pointee.parts = Writing.messages(parts)
    }
    unsafe c.pointee.truncated = truncated ? 1 : 0
    if !overrides.isEmpty {
      unsafe c.pointee.n_overrides = overrides.count
      unsafe c.pointee.overrides = Writing.messages(overrides)
    }
    if !fingerprint.isEmpty {
      unsafe c.pointee.fingerprint = Writing.bytes(fingerprint)
    }
    unsafe c.pointee.fixed = fixed ? 1 : 0
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
    if !warningDetails.isEmpty {
      unsafe c.pointee.n_warning_details = warningDetails.count
      unsafe c.pointee.warning_details = Writing.messages(warningDetails)
    }
    if !values.isEmpty {
      unsafe c.pointee.n_values = values.count
      unsafe c.pointee.values = Writing.messages(values)
    }
  }
}

extension RunPlan.Host: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RunPlan__Host
  public static var typeName: String { "carillon.v1.RunPlan.Host" }
  public static var rules: MessageRules { MessageRules(180) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__run_plan__host()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.name.len > 0 { self.name = try unsafe Reading.text(c.pointee.name, "name") }
    self.wave = unsafe c.pointee.wave
    self.away = unsafe c.pointee.away != 0
    self.canary = unsafe c.pointee.canary != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__run_plan__host__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    unsafe c.pointee.wave = wave
    unsafe c.pointee.away = away ? 1 : 0
    unsafe c.pointee.canary = canary ? 1 : 0
  }
}

extension RunPlan.Part: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RunPlan__Part
  public static var typeName: String { "carillon.v1.RunPlan.Part" }
  public static var rules: MessageRules { MessageRules(181) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__run_plan__part()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.path.len > 0 { self.path = try unsafe Reading.text(c.pointee.path, "path") }
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
    self.jobVersion = unsafe c.pointee.job_version
    if unsafe c.pointee.command.len > 0 { self.command = try unsafe Reading.text(c.pointee.command, "command") }
    if unsafe c.pointee.handler.len > 0 { self.handler = try unsafe Reading.text(c.pointee.handler, "handler") }
    if unsafe c.pointee.module.len > 0 { self.module = try unsafe Reading.text(c.pointee.module, "module") }
    if unsafe c.pointee.bundle.len > 0 { self.bundle = try unsafe Reading.text(c.pointee.bundle, "bundle") }
    if unsafe c.pointee.user.len > 0 { self.user = try unsafe Reading.text(c.pointee.user, "user") }
    if unsafe c.pointee.n_placement > 0 {
      self.placement = try unsafe Reading.texts(c.pointee.n_placement, c.pointee.placement, "placement")
    }
    if unsafe c.pointee.target != nil {
      self.target = try unsafe Reading.message(c.pointee.target, "target")
    }
    if unsafe c.pointee.n_hosts > 0 {
      self.hosts = try unsafe Reading.messages(c.pointee.n_hosts, c.pointee.hosts, "hosts")
    }
    self.hostCount = unsafe c.pointee.host_count
    if unsafe c.pointee.n_needs > 0 {
      self.needs = try unsafe Reading.texts(c.pointee.n_needs, c.pointee.needs, "needs")
    }
    self.runsOnFailure = unsafe c.pointee.runs_on_failure != 0
    self.runsAlways = unsafe c.pointee.runs_always != 0
    self.allowFailure = unsafe c.pointee.allow_failure != 0
    if unsafe c.pointee.for_each.len > 0 { self.forEach = try unsafe Reading.text(c.pointee.for_each, "for_each") }
    self.needsApproval = unsafe c.pointee.needs_approval != 0
    self.jobMissing = unsafe c.pointee.job_missing != 0
    if unsafe c.pointee.condition.len > 0 { self.condition = try unsafe Reading.text(c.pointee.condition, "condition") }
    if unsafe c.pointee.n_omitted_hosts > 0 {
      self.omittedHosts = try unsafe Reading.messages(c.pointee.n_omitted_hosts, c.pointee.omitted_hosts, "omitted_hosts")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__run_plan__part__init(c)
    if !path.isEmpty {
      unsafe c.pointee.path = Writing.bytes(path)
    }
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    unsafe c.pointee.job_version = jobVersion
    if !command.isEmpty {
      unsafe c.pointee.command = Writing.bytes(command)
    }
    if !handler.isEmpty {
      unsafe c.pointee.handler = Writing.bytes(handler)
    }
    if !module.isEmpty {
      unsafe c.pointee.module = Writing.bytes(module)
    }
    if !bundle.isEmpty {
      unsafe c.pointee.bundle = Writing.bytes(bundle)
    }
    if !user.isEmpty {
      unsafe c.pointee.user = Writing.bytes(user)
    }
    if !placement.isEmpty {
      unsafe c.pointee.n_placement = placement.count
      unsafe c.pointee.placement = Writing.all(placement)
    }
    if let target {
      unsafe c.pointee.target = Writing.message(target)
    }
    if !hosts.isEmpty {
      unsafe c.pointee.n_hosts = hosts.count
      unsafe c.pointee.hosts = Writing.messages(hosts)
    }
    unsafe c.pointee.host_count = hostCount
    if !needs.isEmpty {
      unsafe c.pointee.n_needs = needs.count
      unsafe c.pointee.needs = Writing.all(needs)
    }
    unsafe c.pointee.runs_on_failure = runsOnFailure ? 1 : 0
    unsafe c.pointee.runs_always = runsAlways ? 1 : 0
    unsafe c.pointee.allow_failure = allowFailure ? 1 : 0
    if !forEach.isEmpty {
      unsafe c.pointee.for_each = Writing.bytes(forEach)
    }
    unsafe c.pointee.needs_approval = needsApproval ? 1 : 0
    unsafe c.pointee.job_missing = jobMissing ? 1 : 0
    if !condition.isEmpty {
      unsafe c.pointee.condition = Writing.bytes(condition)
    }
    if !omittedHosts.isEmpty {
      unsafe c.pointee.n_omitted_hosts = omittedHosts.count
      unsafe c.pointee.omitted_hosts = Writing.messages(omittedHosts)
    }
  }
}

extension RunPlan.Value: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RunPlan__Value
  public static var typeName: String { "carillon.v1.RunPlan.Value" }
  public static var rules: MessageRules { MessageRules(182) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__run_plan__value()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.name.len > 0 { self.name = try unsafe Reading.text(c.pointee.name, "name") }
    if unsafe c.pointee.value.len > 0 { self.value = try unsafe Reading.text(c.pointee.value, "value") }
    self.source = RunPlan.Value.Source(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.source.rawValue))
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__run_plan__value__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !value.isEmpty {
      unsafe c.pointee.value = Writing.bytes(value)
    }
    unsafe c.pointee.source = .init(rawValue: .init(truncatingIfNeeded: source.rawValue))
  }
}

extension RunCommandRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RunCommandRequest
  public static var typeName: String { "carillon.v1.RunCommandRequest" }
  public static var rules: MessageRules { MessageRules(183) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__run_command_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.command.len > 0 { self.command = try unsafe Reading.text(c.pointee.command, "command") }
    if unsafe c.pointee.placement != nil {
      self.placement = try unsafe Reading.message(c.pointee.placement, "placement")
    }
    if unsafe c.pointee.target != nil {
      self.target = try unsafe Reading.message(c.pointee.target, "target")
    }
    if unsafe c.pointee.user.len > 0 { self.user = try unsafe Reading.text(c.pointee.user, "user") }
    if unsafe c.pointee.directory.len > 0 { self.directory = try unsafe Reading.text(c.pointee.directory, "directory") }
    if unsafe c.pointee.n_environment > 0 {
      self.environment = try unsafe Reading.labels(c.pointee.n_environment, "environment") { place in unsafe (c.pointee.environment[place]?.pointee.key, c.pointee.environment[place]?.pointee.value) }
    }
    if unsafe c.pointee.timeout != nil { self.timeout = try unsafe Reading.timeout(c.pointee.timeout, "timeout") }
    if unsafe c.pointee.queue.len > 0 { self.queue = try unsafe Reading.text(c.pointee.queue, "queue") }
    self.priority = unsafe c.pointee.priority
    if unsafe c.pointee.n_labels > 0 {
      self.labels = try unsafe Reading.labels(c.pointee.n_labels, "labels") { place in unsafe (c.pointee.labels[place]?.pointee.key, c.pointee.labels[place]?.pointee.value) }
    }
    self.validateOnly = unsafe c.pointee.validate_only != 0
    self.edition = unsafe c.pointee.edition
    self.expectReboot = unsafe c.pointee.expect_reboot != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__run_command_request__init(c)
    if !command.isEmpty {
      unsafe c.pointee.command = Writing.bytes(command)
    }
    if let placement {
      unsafe c.pointee.placement = Writing.message(placement)
    }
    if let target {
      unsafe c.pointee.target = Writing.message(target)
    }
    if !user.isEmpty {
      unsafe c.pointee.user = Writing.bytes(user)
    }
    if !directory.isEmpty {
      unsafe c.pointee.directory = Writing.bytes(directory)
    }
    if !environment.isEmpty {
      unsafe c.pointee.n_environment = environment.count
      unsafe c.pointee.environment = Writing.labels(environment, Carillon__V1__RunCommandRequest__EnvironmentEntry.self) { entry, key, value in
        unsafe carillon__v1__run_command_request__environment_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if let timeout {
      unsafe c.pointee.timeout = Writing.timeout(timeout)
    }
    if !queue.isEmpty {
      unsafe c.pointee.queue = Writing.bytes(queue)
    }
    unsafe c.pointee.priority = priority
    if !labels.isEmpty {
      unsafe c.pointee.n_labels = labels.count
      unsafe c.pointee.labels = Writing.labels(labels, Carillon__V1__RunCommandRequest__LabelsEntry.self) { entry, key, value in
        unsafe carillon__v1__run_command_request__labels_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
    unsafe c.pointee.edition = edition
    unsafe c.pointee.expect_reboot = expectReboot ? 1 : 0
  }
}

extension GetExecutionChangesRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetExecutionChangesRequest
  public static var typeName: String { "carillon.v1.GetExecutionChangesRequest" }
  public static var rules: MessageRules { MessageRules(184) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_execution_changes_request()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_execution_changes_request__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
  }
}

extension ExecutionChanges: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ExecutionChanges
  public static var typeName: String { "carillon.v1.ExecutionChanges" }
  public static var rules: MessageRules { MessageRules(185) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__execution_changes()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    if unsafe c.pointee.last_success.len > 0 { self.lastSuccess = try unsafe Reading.text(c.pointee.last_success, "last_success") }
    if unsafe c.pointee.last_success_time != nil { self.lastSuccessTime = try unsafe Reading.instant(c.pointee.last_success_time, "last_success_time") }
    if unsafe c.pointee.last_success_host.len > 0 { self.lastSuccessHost = try unsafe Reading.text(c.pointee.last_success_host, "last_success_host") }
    if unsafe c.pointee.n_changes > 0 {
      self.changes = try unsafe Reading.messages(c.pointee.n_changes, c.pointee.changes, "changes")
    }
    self.incomplete = unsafe c.pointee.incomplete != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__execution_changes__init(c)
    if !lastSuccess.isEmpty {
      unsafe c.pointee.last_success = Writing.bytes(lastSuccess)
    }
    if let lastSuccessTime {
      unsafe c.pointee.last_success_time = Writing.instant(lastSuccessTime)
    }
    if !lastSuccessHost.isEmpty {
      unsafe c.pointee.last_success_host = Writing.bytes(lastSuccessHost)
    }
    if !changes.isEmpty {
      unsafe c.pointee.n_changes = changes.count
      unsafe c.pointee.changes = Writing.messages(changes)
    }
    unsafe c.pointee.incomplete = incomplete ? 1 : 0
  }
}

extension ExecutionChanges.Change: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ExecutionChanges__Change
  public static var typeName: String { "carillon.v1.ExecutionChanges.Change" }
  public static var rules: MessageRules { MessageRules(186) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__execution_changes__change()
  }

  public init(decoding bytes: ArraySlice<UInt8>) throws(Failure) {
    self.init()
    try unsafe Codec.decode(bytes, into: &self)
  }

  public init(decoding bytes: Bytes) throws(Failure) {
    try self.init(decoding: bytes[...])
  }

  public func encoded() -> Bytes { unsafe Codec.encoded(self) }

  @inline(never)
  mutating func read(_ c: UnsafePointer<Carrier>) throws(MessageError) {
    self.kind = ExecutionChanges.Change.Kind(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.kind.rawValue))
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
    if unsafe c.pointee.subject.len > 0 { self.subject = try unsafe Reading.text(c.pointee.subject, "subject") }
    if unsafe c.pointee.before.len > 0 { self.before = try unsafe Reading.text(c.pointee.before, "before") }
    if unsafe c.pointee.after.len > 0 { self.after = try unsafe Reading.text(c.pointee.after, "after") }
    if unsafe c.pointee.author.len > 0 { self.author = try unsafe Reading.text(c.pointee.author, "author") }
    if unsafe c.pointee.time != nil { self.time = try unsafe Reading.instant(c.pointee.time, "time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__execution_changes__change__init(c)
    unsafe c.pointee.kind = .init(rawValue: .init(truncatingIfNeeded: kind.rawValue))
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    if !subject.isEmpty {
      unsafe c.pointee.subject = Writing.bytes(subject)
    }
    if !before.isEmpty {
      unsafe c.pointee.before = Writing.bytes(before)
    }
    if !after.isEmpty {
      unsafe c.pointee.after = Writing.bytes(after)
    }
    if !author.isEmpty {
      unsafe c.pointee.author = Writing.bytes(author)
    }
    if let time {
      unsafe c.pointee.time = Writing.instant(time)
    }
  }
}
