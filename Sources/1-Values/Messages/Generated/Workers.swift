// Made by tools/generate from proto/carillon/v1/workers.proto; do not edit.
// swift-format-ignore-file
internal import CWireMessages
internal import CProtobufC
public import Units

/// Identifies a lease that a worker holds.
public struct HeldLease: WireMessage {
  /// The ID of the execution.
  public var execution: String = ""
  /// The fencing token of the lease.
  public var token: UInt64 = 0
  /// Whether the attempt has ended, and the worker is still waiting for the response to its `Complete`
  /// or `Fail`.
  public var ended: Bool = false

  public init(execution: String = "", token: UInt64 = 0, ended: Bool = false) {
    self.execution = execution
    self.token = token
    self.ended = ended
  }

  public init() {}
}

/// A handler that a worker can run.
public struct HandlerName: WireMessage {
  /// The name of the handler. With `module`, `*` means all of the module's handlers.
  public var name: String = ""
  /// The version of the handler, which is recorded with each attempt.
  public var version: String = ""
  /// The module that the handler belongs to. It is empty for jobs without a module.
  public var module: String = ""
  /// The hash of the bundle that contains the handler.
  public var bundle: String = ""

  public init(name: String = "", version: String = "", module: String = "", bundle: String = "") {
    self.name = name
    self.version = version
    self.module = module
    self.bundle = bundle
  }

  public init() {}
}

/// Describes a worker and the work that it accepts. It opens or resumes a session.
public struct Hello: WireMessage {
  /// The name of the worker. Required.
  public var name: String = ""
  /// The version of the worker's software.
  public var version: String = ""
  /// The queues from which the worker takes executions.
  public var queues: [String] = []
  /// The handlers that the worker can run.
  public var handlers: [HandlerName] = []
  /// The maximum number of attempts that the worker runs at the same time.
  public var capacity: UInt32 = 0
  /// The worker's labels, which placements select by.
  public var labels: [Label] = []
  /// The ID of the session to resume. Leave it empty to open a new session.
  public var session: String = ""
  /// The `grant` number of the last lease that the worker received, or 0 if there is none.
  public var lastGrant: UInt64 = 0
  /// The leases that the worker still holds, when it resumes a session.
  public var held: [HeldLease] = []
  /// The sequence numbers of the requests that have no result yet. This field has no effect: send those
  /// requests again.
  public var unanswered: [UInt64] = []
  /// The isolation features that the host enforces, such as `namespaces`, `cgroups` and `network`.
  public var isolation: [String] = []
  /// This field has no effect, because the setting `session_ttl` applies.
  public var ttl: TimeSpan?
  /// If true, the worker receives every job of its queues, and not only those in `handlers`. It is meant
  /// for workers that download the bundles of modules.
  public var anyHandler: Bool = false
  /// The name of the worker's host.
  public var host: String = ""
  /// The process ID of the worker.
  public var process: UInt32 = 0
  /// The runtimes, features and users that the worker's host supports.
  public var capabilities: Capabilities? {
    get { capabilitiesBox?.value }
    set { capabilitiesBox = newValue.map { Box($0) } }
  }
  private var capabilitiesBox: Box<Capabilities>?

  public init(name: String = "", version: String = "", queues: [String] = [], handlers: [HandlerName] = [], capacity: UInt32 = 0, labels: [Label] = [], session: String = "", lastGrant: UInt64 = 0, held: [HeldLease] = [], unanswered: [UInt64] = [], isolation: [String] = [], ttl: TimeSpan? = nil, anyHandler: Bool = false, host: String = "", process: UInt32 = 0, capabilities: Capabilities? = nil) {
    self.name = name
    self.version = version
    self.queues = queues
    self.handlers = handlers
    self.capacity = capacity
    self.labels = labels
    self.session = session
    self.lastGrant = lastGrant
    self.held = held
    self.unanswered = unanswered
    self.isolation = isolation
    self.ttl = ttl
    self.anyHandler = anyHandler
    self.host = host
    self.process = process
    self.capabilitiesBox = capabilities.map { Box($0) }
  }

  public init() {}
}

/// The runtimes, features and users that a worker's host supports. They may change during a session.
public struct Capabilities: WireMessage {
  /// The available runtimes, named as in `Job.runtime`. A job that needs another runtime goes to this
  /// worker only if the worker names the job's handler.
  public var runtimes: [String] = []
  /// The other features that a job may need: `commands`, `launch` (the worker honours `Lease.launch`),
  /// `secrets`, `masking`, `sandbox`, and `keep-background`, `success-exit-codes`, `reuse`, `workspace`
  /// and `parameters` (the worker honours those fields of `Launch`).
  /// A job that sets a resource limit needs `scratch`, which says that the worker enforces all of
  /// `Lease.resources`, at least by sampling. Strict limits also need `memory`, `processes` or `cpu`, which
  /// say that the kernel enforces that limit.
  /// Each of the worker's launchers is listed as `launcher:NAME`, and what it supports as
  /// `NAME/background`, `NAME/stop-anywhere`, `NAME/stop-on-host` and `NAME/ends-SECONDS`.
  /// A worker with `launchers-only` accepts only the commands that use one of its launchers. One with
  /// `leaving` gets only the remaining steps of its host's runs, and a `Drain` once there are none.
  public var features: [String] = []
  /// The users as which the worker can run a handler, with its default user first. `*` means any user.
  public var users: [String] = []
  /// An identifier that changes each time the host boots.
  public var bootId: String = ""
  /// When the host booted. For a host that is new to the cluster, this time shows whether a job already
  /// existed before the boot.
  public var bootTime: Instant?

  public init(runtimes: [String] = [], features: [String] = [], users: [String] = [], bootId: String = "", bootTime: Instant? = nil) {
    self.runtimes = runtimes
    self.features = features
    self.users = users
    self.bootId = bootId
    self.bootTime = bootTime
  }

  public init() {}
}

/// Describes how to start the process of an attempt. Each field has the same meaning as the field of
/// that name in `Job`.
public struct Launch: WireMessage {
  public var command: String = ""
  public var shell: String = ""
  public var input: String = ""
  public var environment: [Label] = []
  public var directory: String = ""
  public var user: String = ""
  public var waitForBackground: Bool = false
  public var isolation: Isolation.Mode = .unspecified
  public var writablePaths: [String] = []
  public var keepBackground: Bool = false
  public var successExitCodes: [Int32] = []
  public var launcher: String = ""
  public var launcherOptions: [Label] = []
  /// The launcher's idempotency key, if the execution belongs to a scheduled run. A restored cluster that
  /// repeats the run sends the same key. If it is empty, the worker derives a key from the execution.
  public var idempotencyKey: String = ""
  public var reuse: Bool = false
  /// The ID of the job, if `reuse` is set. A job must not get the process of a deleted job of the same name.
  public var jobId: String = ""
  /// The job's payload schema, if it has parameters. The worker validates the payload against it, and
  /// sets a variable for each top-level property that has `"x-variable": true`.
  public var parameterSchema: Bytes = []
  /// The payload schemas, as JSON, of the flows with parameters that passed their payload on to this job.
  /// The payload must satisfy them too.
  public var flowParameterSchemas: [String] = []
  public var workspace: Bool = false
  /// The workspace of the attempt's run. If it is absent although `workspace` is set, the attempt gets an
  /// empty directory of its own.
  public var sharedWorkspace: SharedWorkspace? {
    get { sharedWorkspaceBox?.value }
    set { sharedWorkspaceBox = newValue.map { Box($0) } }
  }
  private var sharedWorkspaceBox: Box<SharedWorkspace>?
  /// Whether the execution is a step that can report `AttemptReport.outputs`. A worker with the feature
  /// `outputs` reads them from the file `$CARILLON_OUTPUT`.
  public var collectOutputs: Bool = false
  /// The parameters of the enclosing flows that the attempt receives in `environment`. The worker fails the
  /// attempt unless the values satisfy their schemas.
  public var inheritedValues: [InheritedValues] = []
  /// Whether the attempt is a command step that has left its run's workspace. It starts in an empty
  /// directory, and has no `$CARILLON_WORKSPACE`.
  public var outsideWorkspace: Bool = false
  /// The name under which the launcher starts and stops the attempt's work: 32 hexadecimal digits. If it
  /// is empty, the worker chooses one.
  public var launchId: String = ""

  public init(command: String = "", shell: String = "", input: String = "", environment: [Label] = [], directory: String = "", user: String = "", waitForBackground: Bool = false, isolation: Isolation.Mode = .unspecified, writablePaths: [String] = [], keepBackground: Bool = false, successExitCodes: [Int32] = [], launcher: String = "", launcherOptions: [Label] = [], idempotencyKey: String = "", reuse: Bool = false, jobId: String = "", parameterSchema: Bytes = [], flowParameterSchemas: [String] = [], workspace: Bool = false, sharedWorkspace: SharedWorkspace? = nil, collectOutputs: Bool = false, inheritedValues: [InheritedValues] = [], outsideWorkspace: Bool = false, launchId: String = "") {
    self.command = command
    self.shell = shell
    self.input = input
    self.environment = environment
    self.directory = directory
    self.user = user
    self.waitForBackground = waitForBackground
    self.isolation = isolation
    self.writablePaths = writablePaths
    self.keepBackground = keepBackground
    self.successExitCodes = successExitCodes
    self.launcher = launcher
    self.launcherOptions = launcherOptions
    self.idempotencyKey = idempotencyKey
    self.reuse = reuse
    self.jobId = jobId
    self.parameterSchema = parameterSchema
    self.flowParameterSchemas = flowParameterSchemas
    self.workspace = workspace
    self.collectOutputs = collectOutputs
    self.inheritedValues = inheritedValues
    self.outsideWorkspace = outsideWorkspace
    self.launchId = launchId
    self.sharedWorkspaceBox = sharedWorkspace.map { Box($0) }
  }

  public init() {}
}

/// Asks a worker to call a launcher's `stop`, for an attempt whose worker was lost, or for one of its own
/// whose `stop` has failed. For a lost worker's attempt, the worker uses its own session to call
/// ResolveSecrets, to report a `stop_error`, and to confirm the stop with a `Fail` that has the reason
/// `STOP_CONFIRMED`.
public struct StopOrder: WireMessage {
  /// The attempt, with the settings that it was started with.
  public var lease: Lease?
  /// The launcher options that a new attempt would get. The worker must use them only if they still refer
  /// to the place where the command was started.
  public var currentOptions: [Label] = []
  /// Whether the attempt belongs to a lost worker.
  public var takeover: Bool = false
  /// Whether that worker may have been on another machine.
  public var elsewhere: Bool = false

  public init(lease: Lease? = nil, currentOptions: [Label] = [], takeover: Bool = false, elsewhere: Bool = false) {
    self.lease = lease
    self.currentOptions = currentOptions
    self.takeover = takeover
    self.elsewhere = elsewhere
  }

  public init() {}
}

/// A directory on a worker that the parts of a run share.
public struct SharedWorkspace: WireMessage {
  /// The name of the workspace, made of letters, digits and hyphens. A requeued run keeps it.
  public var id: String = ""
  /// The ID of the run that uses the workspace now.
  public var run: String = ""
  /// Whether a step has completed in the workspace. If so, the worker must not replace a missing directory
  /// with an empty one.
  public var mustExist: Bool = false
  /// Whether the attempt cleans up. If the workspace is missing, it then gets an empty directory of its
  /// own instead of failing.
  public var isCleanup: Bool = false

  public init(id: String = "", run: String = "", mustExist: Bool = false, isCleanup: Bool = false) {
    self.id = id
    self.run = run
    self.mustExist = mustExist
    self.isCleanup = isCleanup
  }

  public init() {}
}

public struct CheckWorkspacesRequest: WireMessage {
  /// The ID of the worker's session.
  public var session: String = ""
  /// Up to 1,000 values of `SharedWorkspace.run`.
  public var runs: [String] = []

  public init(session: String = "", runs: [String] = []) {
    self.session = session
    self.runs = runs
  }

  public init() {}
}

public struct CheckWorkspacesResponse: WireMessage {
  /// The requested runs that have not ended, or are still cleaning up.
  public var liveRuns: [String] = []
  /// The requested runs that have completed, whose workspaces can be removed at once.
  public var completedRuns: [String] = []

  public init(liveRuns: [String] = [], completedRuns: [String] = []) {
    self.liveRuns = liveRuns
    self.completedRuns = completedRuns
  }

  public init() {}
}

/// The cluster's response to a `Hello`.
public struct Welcome: WireMessage {
  /// The ID of the session.
  public var session: String = ""
  /// The session's time to live. The worker must stop its attempts if no renewal is confirmed for this
  /// long.
  public var ttl: TimeSpan?
  /// The number of the node that responded, such as `#2`.
  public var node: String = ""
  /// The address of the leader.
  public var leader: String = ""
  /// The leases in `Hello.held` that still belong to the worker.
  public var stillHeld: [HeldLease] = []
  /// Always 1.
  public var epoch: UInt64 = 0
  /// The default time between SIGTERM and SIGKILL.
  public var killGrace: TimeSpan?
  /// Whether the worker is being drained.
  public var draining: Bool = false
  /// The capabilities that the cluster has recorded for the session. It is absent during an upgrade,
  /// while the cluster does not record capabilities yet.
  public var capabilities: Capabilities?
  /// Human-readable warnings about the `Hello`.
  public var warnings: [String] = []

  public init(session: String = "", ttl: TimeSpan? = nil, node: String = "", leader: String = "", stillHeld: [HeldLease] = [], epoch: UInt64 = 0, killGrace: TimeSpan? = nil, draining: Bool = false, capabilities: Capabilities? = nil, warnings: [String] = []) {
    self.session = session
    self.ttl = ttl
    self.node = node
    self.leader = leader
    self.stillHeld = stillHeld
    self.epoch = epoch
    self.killGrace = killGrace
    self.draining = draining
    self.capabilities = capabilities
    self.warnings = warnings
  }

  public init() {}
}

/// The right to run one attempt of an execution, with everything that the worker needs to run it.
public struct Lease: WireMessage {
  /// The ID of the execution.
  public var execution: String = ""
  /// The fencing token, which increases with every lease. Each report on the attempt must include it.
  public var token: UInt64 = 0
  /// The sequence number of this lease within the session. It increases with each lease, possibly with
  /// gaps.
  public var grant: UInt64 = 0
  /// The name of the job.
  public var job: String = ""
  /// The handler to run.
  public var handler: String = ""
  /// The input of the execution.
  public var payload: Bytes = []
  /// The media type of `payload`. If it is empty, the payload is JSON.
  public var contentType: String = ""
  /// The number of this attempt, counting from 1.
  public var attempt: UInt32 = 0
  /// The maximum number of attempts: the first attempt plus the retries.
  public var maxAttempts: UInt32 = 0
  /// The maximum duration of the attempt.
  public var timeout: TimeSpan?
  /// The hash of the bundle that contains the handler.
  public var bundle: String = ""
  /// The name of the job's module, if it has one.
  public var module: String = ""
  /// The version of the job.
  public var jobVersion: UInt64 = 0
  /// When the attempt times out.
  public var deadlineTime: Instant?
  /// The scheduled time of the execution, and when it was created and leased.
  public var due: DueTime?
  /// The job's configuration, as JSON.
  public var config: Bytes = []
  /// The secrets that the attempt receives. ResolveSecrets returns their values.
  public var secrets: [SecretReference] = []
  /// The resource limits that the worker should enforce.
  public var resources: ResourceLimits? {
    get { resourcesBox?.value }
    set { resourcesBox = newValue.map { Box($0) } }
  }
  private var resourcesBox: Box<ResourceLimits>?
  /// The trace that the execution belongs to.
  public var trace: TraceContext?
  /// The name of the execution's queue.
  public var queue: String = ""
  /// The execution's labels.
  public var labels: [Label] = []
  /// The outcome of the previous attempt.
  public var lastOutcome: Attempt.Outcome = .unspecified
  /// The error of the previous attempt.
  public var lastError: String = ""
  /// The time between SIGTERM and SIGKILL when the attempt is stopped.
  public var killGrace: TimeSpan?
  /// The value of `Timeouts.progress`, which the worker enforces.
  public var progressTimeout: TimeSpan?
  /// What created the execution.
  public var origin: Execution.Origin = .unspecified
  /// The ID of the execution that this one repeats.
  public var requeuedFrom: String = ""
  /// The limit on the size of the attempt's log.
  public var logs: LogPolicy?
  /// The ID of the event that started the execution, if the job is a listener.
  public var event: String = ""
  /// The ID of the parent execution, if there is one.
  public var parent: String = ""
  /// The results of the execution's children and of the steps that it needs. The lease holds at most 100
  /// results or 256 KiB.
  public var children: [ChildResult] = []
  /// The path of the handler within the bundle. It is empty for a job without a module.
  public var handlerPath: String = ""
  /// The name of the schedule that created the execution, if there is one.
  public var schedule: String = ""
  /// The ID of the event or execution at the root of the chain of causes.
  public var correlation: String = ""
  /// How long the attempt may continue after the last confirmed renewal, in addition to the session's
  /// `ttl`. The cluster keeps the session and this lease for the same time.
  public var withoutContact: TimeSpan?
  /// How to start the attempt's process.
  public var launch: Launch? {
    get { launchBox?.value }
    set { launchBox = newValue.map { Box($0) } }
  }
  private var launchBox: Box<Launch>?
  /// The job's masking policy, combined with the cluster's rules.
  public var masking: MaskingPolicy?
  /// Set if `children` is incomplete. Pass it to ListChildResults to get the remaining results.
  public var childrenPageToken: String = ""
  /// The name of the step, if the execution is a step of a flow.
  public var step: String = ""
  /// The host that the execution runs for, if it is part of a run on several hosts. A step that runs
  /// elsewhere on behalf of a host receives the name of that host.
  public var host: String = ""
  /// The item of the list, as JSON, if the execution belongs to a step with `for_each`.
  public var item: Bytes = []
  /// For a cleanup step and its parts, the outcome of the step's flow so far: COMPLETED, FAILED, TIMEOUT
  /// or CANCELLED.
  public var runOutcome: Execution.State = .unspecified
  /// The ID of the top-level execution, if the execution belongs to a flow.
  public var run: String = ""
  /// The number of earlier attempts that used no retry, such as snoozed and lost ones. This attempt is the
  /// last one if `attempt - uncounted_attempts >= max_attempts`.
  public var uncountedAttempts: UInt32 = 0
  /// The maximum size of the result, in bytes. If it is 0, the limit is 1 MiB.
  public var maxResultBytes: UInt64 = 0
  /// The principal that started or requeued the run. It is empty without access control, and if a
  /// schedule, an event, a boot or another job started the run.
  public var startedBy: String = ""
  /// The email address or name of that principal, if it is a user of an issuer, and otherwise the principal.
  public var startedByName: String = ""
  /// How long the attempt may continue after the worker has sent a `stop_error` for a timed-out handler.
  /// If it is absent, the worker must not send one.
  public var maxOverrun: TimeSpan?
  /// Whether the job has `await_work`, by its own choice or by default.
  public var awaitWork: Bool = false

  public init(execution: String = "", token: UInt64 = 0, grant: UInt64 = 0, job: String = "", handler: String = "", payload: Bytes = [], contentType: String = "", attempt: UInt32 = 0, maxAttempts: UInt32 = 0, timeout: TimeSpan? = nil, bundle: String = "", module: String = "", jobVersion: UInt64 = 0, deadlineTime: Instant? = nil, due: DueTime? = nil, config: Bytes = [], secrets: [SecretReference] = [], resources: ResourceLimits? = nil, trace: TraceContext? = nil, queue: String = "", labels: [Label] = [], lastOutcome: Attempt.Outcome = .unspecified, lastError: String = "", killGrace: TimeSpan? = nil, progressTimeout: TimeSpan? = nil, origin: Execution.Origin = .unspecified, requeuedFrom: String = "", logs: LogPolicy? = nil, event: String = "", parent: String = "", children: [ChildResult] = [], handlerPath: String = "", schedule: String = "", correlation: String = "", withoutContact: TimeSpan? = nil, launch: Launch? = nil, masking: MaskingPolicy? = nil, childrenPageToken: String = "", step: String = "", host: String = "", item: Bytes = [], runOutcome: Execution.State = .unspecified, run: String = "", uncountedAttempts: UInt32 = 0, maxResultBytes: UInt64 = 0, startedBy: String = "", startedByName: String = "", maxOverrun: TimeSpan? = nil, awaitWork: Bool = false) {
    self.execution = execution
    self.token = token
    self.grant = grant
    self.job = job
    self.handler = handler
    self.payload = payload
    self.contentType = contentType
    self.attempt = attempt
    self.maxAttempts = maxAttempts
    self.timeout = timeout
    self.bundle = bundle
    self.module = module
    self.jobVersion = jobVersion
    self.deadlineTime = deadlineTime
    self.due = due
    self.config = config
    self.secrets = secrets
    self.trace = trace
    self.queue = queue
    self.labels = labels
    self.lastOutcome = lastOutcome
    self.lastError = lastError
    self.killGrace = killGrace
    self.progressTimeout = progressTimeout
    self.origin = origin
    self.requeuedFrom = requeuedFrom
    self.logs = logs
    self.event = event
    self.parent = parent
    self.children = children
    self.handlerPath = handlerPath
    self.schedule = schedule
    self.correlation = correlation
    self.withoutContact = withoutContact
    self.masking = masking
    self.childrenPageToken = childrenPageToken
    self.step = step
    self.host = host
    self.item = item
    self.runOutcome = runOutcome
    self.run = run
    self.uncountedAttempts = uncountedAttempts
    self.maxResultBytes = maxResultBytes
    self.startedBy = startedBy
    self.startedByName = startedByName
    self.maxOverrun = maxOverrun
    self.awaitWork = awaitWork
    self.resourcesBox = resources.map { Box($0) }
    self.launchBox = launch.map { Box($0) }
  }

  public init() {}
}

/// The outcome of a child or of a needed step. In a list, an entry that has a target or steps is
/// followed by the entries of its hosts or steps.
public struct ChildResult: WireMessage {
  /// The ID of the execution.
  public var execution: String = ""
  /// The name of the job.
  public var job: String = ""
  /// The state in which the execution ended.
  public var state: Execution.State = .unspecified
  /// The size of the result, in bytes.
  public var resultBytes: UInt64 = 0
  /// The error, if the execution did not complete.
  public var error: String = ""
  /// The output that the handler returned.
  public var result: Bytes = []
  /// The media type of `result`. If it is empty, the result is JSON.
  public var contentType: String = ""
  /// The name of the step, or `outer/inner` for a step inside a step. It is empty for a child.
  public var step: String = ""
  /// The name of the host, if the entry is the run on one host.
  public var host: String = ""
  /// The position of the item in its list, counting from 1, if the entry belongs to a step with
  /// `for_each`.
  public var itemNumber: UInt32 = 0
  /// The exit code of the last attempt of an execution that did not complete. It is 0 if there is none.
  public var exitCode: Int32 = 0

  public init(execution: String = "", job: String = "", state: Execution.State = .unspecified, resultBytes: UInt64 = 0, error: String = "", result: Bytes = [], contentType: String = "", step: String = "", host: String = "", itemNumber: UInt32 = 0, exitCode: Int32 = 0) {
    self.execution = execution
    self.job = job
    self.state = state
    self.resultBytes = resultBytes
    self.error = error
    self.result = result
    self.contentType = contentType
    self.step = step
    self.host = host
    self.itemNumber = itemNumber
    self.exitCode = exitCode
  }

  public init() {}
}

public struct ListChildResultsRequest: WireMessage {
  /// The ID of the worker's session.
  public var session: String = ""
  /// The ID of the execution.
  public var execution: String = ""
  /// The fencing token of the lease.
  public var token: UInt64 = 0
  /// The `children_page_token` of the lease, or the `next_page_token` of the previous page.
  public var pageToken: String = ""

  public init(session: String = "", execution: String = "", token: UInt64 = 0, pageToken: String = "") {
    self.session = session
    self.execution = execution
    self.token = token
    self.pageToken = pageToken
  }

  public init() {}
}

public struct ListChildResultsResponse: WireMessage {
  /// The results in this page.
  public var children: [ChildResult] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""

  public init(children: [ChildResult] = [], nextPageToken: String = "") {
    self.children = children
    self.nextPageToken = nextPageToken
  }

  public init() {}
}

/// Reports that an attempt succeeded. The completion, its events and its follow-up executions are
/// committed atomically.
public struct Complete: WireMessage {
  /// The ID of the execution.
  public var execution: String = ""
  /// The fencing token of the lease.
  public var token: UInt64 = 0
  /// The output of the handler, up to the size in the setting `result_bytes`.
  public var result: Bytes = []
  /// The media type of `result`. The default is `application/json`.
  public var contentType: String = ""
  /// Events to publish with the completion.
  public var events: [EventDraft] = []
  /// Follow-up executions to create with the completion.
  public var enqueues: [EnqueueRequest] = []
  /// The worker's measurements of the attempt.
  public var report: AttemptReport?
  /// The exit code of the process, if it is one of `Launch.success_exit_codes`.
  public var exitCode: Int32 = 0
  /// Set by a gateway to the reason why it could not translate the worker's report. The cluster rejects
  /// the report with this message, and so knows that the handler has returned.
  public var unreadable: String = ""

  public init(execution: String = "", token: UInt64 = 0, result: Bytes = [], contentType: String = "", events: [EventDraft] = [], enqueues: [EnqueueRequest] = [], report: AttemptReport? = nil, exitCode: Int32 = 0, unreadable: String = "") {
    self.execution = execution
    self.token = token
    self.result = result
    self.contentType = contentType
    self.events = events
    self.enqueues = enqueues
    self.report = report
    self.exitCode = exitCode
    self.unreadable = unreadable
  }

  public init() {}
}

/// Reports that an attempt did not succeed.
public struct Fail: WireMessage {
  public enum Next: Hashable, Sendable {
    /// Retry after this delay, instead of the job's backoff.
    case retryAfter(TimeSpan)
    /// If true, the execution is not retried.
    case final(Bool)
    /// Run the execution again after this delay. The attempt does not count against the retries.
    case snooze(TimeSpan)
    /// Like `snooze`, but also prevents other executions of the same key, job, queue or pool from
    /// starting meanwhile.
    case hold(Hold)
  }

  /// The ID of the execution.
  public var execution: String = ""
  /// The fencing token of the lease.
  public var token: UInt64 = 0
  /// A description of the error. Text beyond 8 KiB is truncated.
  public var error: String = ""
  /// How the attempt ended.
  public var outcome: Attempt.Outcome = .unspecified
  public var exitCode: Int32?
  /// The number of the signal that ended the process, or 0.
  public var signal: UInt32 = 0
  /// What happens next. By default, the job's retry policy decides.
  public var next: Next?
  /// Output that becomes the execution's result if this attempt is its last.
  public var result: Bytes = []
  /// The media type of `result`. The default is `application/json`.
  public var contentType: String = ""
  /// Events to publish when the attempt ends, even if it is retried.
  public var events: [EventDraft] = []
  /// The worker's measurements of the attempt.
  public var report: AttemptReport?
  /// A short reason for the end of the attempt. Text beyond 256 bytes is truncated.
  public var reason: String = ""
  /// Set by a gateway, like `Complete.unreadable`.
  public var unreadable: String = ""

  public init(execution: String = "", token: UInt64 = 0, error: String = "", outcome: Attempt.Outcome = .unspecified, exitCode: Int32? = nil, signal: UInt32 = 0, next: Next? = nil, result: Bytes = [], contentType: String = "", events: [EventDraft] = [], report: AttemptReport? = nil, reason: String = "", unreadable: String = "") {
    self.execution = execution
    self.token = token
    self.error = error
    self.outcome = outcome
    self.exitCode = exitCode
    self.signal = signal
    self.next = next
    self.result = result
    self.contentType = contentType
    self.events = events
    self.report = report
    self.reason = reason
    self.unreadable = unreadable
  }

  public init() {}
}

/// A handler's request that related executions do not start for a while, for example because a service
/// is overloaded.
public struct Hold: WireMessage {
  /// The executions that a hold applies to.
  public enum Scope: WireEnum {
    case unspecified
    /// The executions of the same job that have the same key.
    case key
    /// The executions in the same queue.
    case queue
    /// The executions that claim the pool.
    case pool
    /// The executions of the same job.
    case job
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .key
      case 2: self = .queue
      case 3: self = .pool
      case 4: self = .job
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .key: 1
      case .queue: 2
      case .pool: 3
      case .job: 4
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "SCOPE_UNSPECIFIED"
      case .key: "KEY"
      case .queue: "QUEUE"
      case .pool: "POOL"
      case .job: "JOB"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .key, .queue, .pool, .job]
  }

  /// Which executions are held.
  public var scope: Hold.Scope = .unspecified
  /// The name of the key, job, queue or pool. The default is the execution's own, and any other name is
  /// rejected.
  public var name: String = ""
  /// The duration of the hold, at most 24 hours.
  public var span: TimeSpan?

  public init(scope: Hold.Scope = .unspecified, name: String = "", span: TimeSpan? = nil) {
    self.scope = scope
    self.name = name
    self.span = span
  }

  public init() {}
}

/// The worker's measurements of an attempt.
public struct AttemptReport: WireMessage {
  /// How long the handler ran.
  public var duration: TimeSpan?
  /// The CPU time that the attempt used.
  public var cpuTime: TimeSpan?
  /// The peak memory use of the attempt, in bytes.
  public var peakMemoryBytes: UInt64 = 0
  /// The limits that the host could not enforce.
  public var unenforced: [String] = []
  /// The size of the log, in bytes.
  public var logBytes: UInt64 = 0
  /// The number of bytes that were dropped from the log.
  public var logDroppedBytes: UInt64 = 0
  /// Whether the log contains only the worker's own messages, which do not cause an OUTPUT notification.
  public var noOutput: Bool = false
  /// The values that a step passes to later steps: at most 64, with 4 KiB of names and values in all. They
  /// are ignored unless the lease has `Launch.collect_outputs`.
  public var outputs: [Label] = []

  public init(duration: TimeSpan? = nil, cpuTime: TimeSpan? = nil, peakMemoryBytes: UInt64 = 0, unenforced: [String] = [], logBytes: UInt64 = 0, logDroppedBytes: UInt64 = 0, noOutput: Bool = false, outputs: [Label] = []) {
    self.duration = duration
    self.cpuTime = cpuTime
    self.peakMemoryBytes = peakMemoryBytes
    self.unenforced = unenforced
    self.logBytes = logBytes
    self.logDroppedBytes = logDroppedBytes
    self.noOutput = noOutput
    self.outputs = outputs
  }

  public init() {}
}

/// A part of an attempt's log.
public struct LogChunk: WireMessage {
  /// The compression of a log chunk.
  public enum Compression: WireEnum {
    case unspecified
    /// The data is not compressed.
    case none
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .none
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .none: 1
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "COMPRESSION_UNSPECIFIED"
      case .none: "NONE"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .none]
  }

  /// The ID of the execution.
  public var execution: String = ""
  /// The number of the attempt. This field has no effect, because the token identifies the attempt.
  public var attempt: UInt32 = 0
  /// The offset of the chunk's first byte within the attempt's log, in uncompressed bytes.
  public var offset: UInt64 = 0
  /// The lines, as an encoded `LogLines` message.
  public var data: Bytes = []
  /// The compression of `data`.
  public var compression: LogChunk.Compression = .unspecified
  /// The number of bytes that the chunk adds to the log. If it is 0, the cluster measures the lines.
  public var uncompressedBytes: UInt32 = 0
  /// The fencing token of the lease.
  public var token: UInt64 = 0
  /// The number of bytes that the worker dropped before this chunk.
  public var droppedBytes: UInt64 = 0
  /// Whether this is the attempt's last chunk, which may slightly exceed the log's size limit.
  public var last: Bool = false
  /// The lines as plain text, separated by newlines, for a worker that cannot encode `data`. It cannot be
  /// combined with `data`. A chunk may have up to 10,000 lines and 64 KiB, and its end also ends a line.
  /// The lines get the time at which the cluster receives them.
  public var text: String = ""
  /// If true, the lines of `text` were written to standard error instead of standard output.
  public var standardError: Bool = false

  public init(execution: String = "", attempt: UInt32 = 0, offset: UInt64 = 0, data: Bytes = [], compression: LogChunk.Compression = .unspecified, uncompressedBytes: UInt32 = 0, token: UInt64 = 0, droppedBytes: UInt64 = 0, last: Bool = false, text: String = "", standardError: Bool = false) {
    self.execution = execution
    self.attempt = attempt
    self.offset = offset
    self.data = data
    self.compression = compression
    self.uncompressedBytes = uncompressedBytes
    self.token = token
    self.droppedBytes = droppedBytes
    self.last = last
    self.text = text
    self.standardError = standardError
  }

  public init() {}
}

/// The content of a `LogChunk`.
public struct LogLines: WireMessage {
  public var lines: [LogLine] = []

  public init(lines: [LogLine] = []) {
    self.lines = lines
  }

  public init() {}
}

/// A request to postpone the deadline of a running attempt.
public struct Extend: WireMessage {
  /// The ID of the execution.
  public var execution: String = ""
  /// The fencing token of the lease.
  public var token: UInt64 = 0
  /// The time from now until the new deadline, at most 24 hours. A deadline that is already later does
  /// not change.
  public var by: TimeSpan?

  public init(execution: String = "", token: UInt64 = 0, by: TimeSpan? = nil) {
    self.execution = execution
    self.token = token
    self.by = by
  }

  public init() {}
}

/// A report on the progress of a running attempt.
public struct ProgressReport: WireMessage {
  /// The ID of the execution.
  public var execution: String = ""
  /// The fencing token of the lease.
  public var token: UInt64 = 0
  /// The percentage of the work that is done, from 0 to 100.
  public var percent: UInt32 = 0
  /// A description of the current activity.
  public var message: String = ""
  /// Why the attempt could not be stopped. The job is then unhealthy until the attempt ends. A report with
  /// this field does not change the attempt's progress. If the lease has `max_overrun`, the first such
  /// report withdraws the timeout and moves the deadline by that much, unless the execution is cancelled.
  public var stopError: String = ""

  public init(execution: String = "", token: UInt64 = 0, percent: UInt32 = 0, message: String = "", stopError: String = "") {
    self.execution = execution
    self.token = token
    self.percent = percent
    self.message = message
    self.stopError = stopError
  }

  public init() {}
}

/// A message from the worker on the Work stream.
public struct WorkRequest: WireMessage {
  public enum Message: Hashable, Sendable {
    /// Reports that an attempt succeeded.
    case complete(Complete)
    /// Reports that an attempt did not succeed.
    indirect case fail(Fail)
    /// Requests work.
    case credit(WorkRequest.Credit)
    /// Renews the session.
    case beat(WorkRequest.Beat)
    /// Appends lines to an attempt's log.
    case log(LogChunk)
    /// Reports an attempt's progress.
    case progress(ProgressReport)
    /// Postpones an attempt's deadline.
    case extend(Extend)
    /// Opens or resumes the session. It must be the first message.
    case hello(Hello)
    /// Closes the session.
    case goodbye(WorkRequest.Goodbye)
    /// Replaces the session's capabilities. This request has no result, but the responses to later
    /// heartbeats show the change.
    case capabilities(Capabilities)
  }

  /// Tells the cluster how much work the worker can take. Each credit replaces the previous one, so the
  /// two sides cannot drift apart.
  public struct Credit: WireMessage {
    /// The number of leases that the worker accepts after `last_grant`.
    public var count: UInt32 = 0

    public init(count: UInt32 = 0) {
      self.count = count
    }

    public init() {}
  }

  /// A heartbeat, which renews the session.
  public struct Beat: WireMessage {
    /// All leases that the worker holds.
    public var held: [HeldLease] = []
    /// Why the worker cannot start attempts, or empty if it can. This only informs operators, so also send
    /// a credit of 0. Text beyond 512 bytes is truncated. An older cluster ends the stream if this field
    /// is set, so wait until the response to a heartbeat has a `machine_version` of at least 11.
    public var problem: String = ""

    public init(held: [HeldLease] = [], problem: String = "") {
      self.held = held
      self.problem = problem
    }

    public init() {}
  }

  /// Closes the session. Its leases return to their queues, and the attempts do not count against the
  /// retries.
  public struct Goodbye: WireMessage {
    /// The reason for closing the session.
    public var reason: String = ""
    /// The leases that the worker returns. This field has no effect, because all of the session's leases
    /// are returned.
    public var returned: [HeldLease] = []

    public init(reason: String = "", returned: [HeldLease] = []) {
      self.reason = reason
      self.returned = returned
    }

    public init() {}
  }

  /// The sequence number of a request that changes state. It starts at 1 and increases by one. The
  /// matching `WorkResponse.Result` has the same number.
  public var sequence: UInt64 = 0
  /// The `grant` number of the last lease that the worker received.
  public var lastGrant: UInt64 = 0
  public var message: Message?

  public init(sequence: UInt64 = 0, lastGrant: UInt64 = 0, message: Message? = nil) {
    self.sequence = sequence
    self.lastGrant = lastGrant
    self.message = message
  }

  public init() {}
}

/// A message from the cluster on the Work stream.
public struct WorkResponse: WireMessage {
  public enum Message: Hashable, Sendable {
    /// An attempt to run.
    indirect case lease(Lease)
    /// The results of earlier requests.
    case results(WorkResponse.Results)
    /// Confirms a renewal of the session.
    case beat(WorkResponse.Beat)
    /// Asks the worker to stop an attempt.
    case cancel(WorkResponse.Cancel)
    /// The response to `Hello`.
    case welcome(Welcome)
    /// Tells the worker that it is being drained.
    case drain(WorkResponse.Drain)
  }

  /// A request to stop an attempt.
  public struct Cancel: WireMessage {
    /// The ID of the execution.
    public var execution: String = ""
    /// The fencing token of the lease.
    public var token: UInt64 = 0
    /// The reason for stopping the attempt.
    public var reason: String = ""
    /// The time between SIGTERM and SIGKILL.
    public var grace: TimeSpan?
    /// If true, the lease no longer belongs to the worker. The worker must kill the attempt immediately
    /// and not report on it.
    public var void: Bool = false

    public init(execution: String = "", token: UInt64 = 0, reason: String = "", grace: TimeSpan? = nil, void: Bool = false) {
      self.execution = execution
      self.token = token
      self.reason = reason
      self.grace = grace
      self.void = void
    }

    public init() {}
  }

  /// The result of one request that changes state.
  public struct Result: WireMessage {
    /// The sequence number of the request.
    public var sequence: UInt64 = 0
    /// The error. It is absent if the request succeeded.
    public var error: ItemError?
    /// The IDs of the events and executions that a `Complete` created.
    public var created: [String] = []
    /// The log index at which the request was applied, like the trailer `carillon-index` of other calls.
    /// It is 0 if the request was rejected before it reached the log.
    public var index: UInt64 = 0

    public init(sequence: UInt64 = 0, error: ItemError? = nil, created: [String] = [], index: UInt64 = 0) {
      self.sequence = sequence
      self.error = error
      self.created = created
      self.index = index
    }

    public init() {}
  }

  /// The results of several requests.
  public struct Results: WireMessage {
    public var results: [WorkResponse.Result] = []

    public init(results: [WorkResponse.Result] = []) {
      self.results = results
    }

    public init() {}
  }

  /// The response to a heartbeat.
  public struct Beat: WireMessage {
    /// The sequence number of the newest renewal that a quorum has confirmed.
    public var confirmedSequence: UInt64 = 0
    /// The capabilities that the cluster has recorded for the session, as in `Welcome`.
    public var capabilities: Capabilities?
    /// The cluster's machine version.
    public var machineVersion: UInt32 = 0
    /// The attempts that this worker should stop now. Later responses repeat those that are still needed.
    public var stops: [StopOrder] = []

    public init(confirmedSequence: UInt64 = 0, capabilities: Capabilities? = nil, machineVersion: UInt32 = 0, stops: [StopOrder] = []) {
      self.confirmedSequence = confirmedSequence
      self.capabilities = capabilities
      self.machineVersion = machineVersion
      self.stops = stops
    }

    public init() {}
  }

  /// A request to finish the running attempts and take no new ones.
  public struct Drain: WireMessage {
    /// When the worker should interrupt the attempts that are still running. It is absent if there is no
    /// deadline.
    public var deadlineTime: Instant?
    /// The reason for the drain.
    public var note: String = ""

    public init(deadlineTime: Instant? = nil, note: String = "") {
      self.deadlineTime = deadlineTime
      self.note = note
    }

    public init() {}
  }

  public var message: Message?

  public init(message: Message? = nil) {
    self.message = message
  }

  public init() {}
}

public struct OpenSessionRequest: WireMessage {
  /// The description of the worker.
  public var hello: Hello?

  public init(hello: Hello? = nil) {
    self.hello = hello
  }

  public init() {}
}

public struct OpenSessionResponse: WireMessage {
  /// The session.
  public var welcome: Welcome?

  public init(welcome: Welcome? = nil) {
    self.welcome = welcome
  }

  public init() {}
}

public struct KeepAliveRequest: WireMessage {
  /// The ID of the worker's session.
  public var session: String = ""
  /// The `grant` number of the last lease that the worker received.
  public var lastGrant: UInt64 = 0
  /// All leases that the worker holds.
  public var held: [HeldLease] = []

  public init(session: String = "", lastGrant: UInt64 = 0, held: [HeldLease] = []) {
    self.session = session
    self.lastGrant = lastGrant
    self.held = held
  }

  public init() {}
}

public struct KeepAliveResponse: WireMessage {
  /// The session's time to live, counted from when the request was sent.
  public var ttl: TimeSpan?
  /// The attempts that the worker must stop.
  public var cancels: [WorkResponse.Cancel] = []
  /// Set if the worker is being drained.
  public var drain: WorkResponse.Drain?

  public init(ttl: TimeSpan? = nil, cancels: [WorkResponse.Cancel] = [], drain: WorkResponse.Drain? = nil) {
    self.ttl = ttl
    self.cancels = cancels
    self.drain = drain
  }

  public init() {}
}

public struct LeaseExecutionsRequest: WireMessage {
  /// The ID of the worker's session.
  public var session: String = ""
  /// The maximum number of leases to return. The default is 1.
  public var count: UInt32 = 0
  /// The `grant` number of the last lease that the worker received.
  public var lastGrant: UInt64 = 0
  /// All leases that the worker holds. The cluster takes back any lease that is missing here, because
  /// the response that granted it may have been lost.
  public var held: [HeldLease] = []
  /// How long to wait for the first lease, at most 60 seconds, which is also the default. The call
  /// always returns shortly before its deadline.
  public var wait: TimeSpan?

  public init(session: String = "", count: UInt32 = 0, lastGrant: UInt64 = 0, held: [HeldLease] = [], wait: TimeSpan? = nil) {
    self.session = session
    self.count = count
    self.lastGrant = lastGrant
    self.held = held
    self.wait = wait
  }

  public init() {}
}

public struct LeaseExecutionsResponse: WireMessage {
  /// The attempts to run. The list is empty if no work arrived in time.
  public var leases: [Lease] = []
  /// The attempts that the worker must stop.
  public var cancels: [WorkResponse.Cancel] = []
  /// Set if the worker is being drained.
  public var drain: WorkResponse.Drain?

  public init(leases: [Lease] = [], cancels: [WorkResponse.Cancel] = [], drain: WorkResponse.Drain? = nil) {
    self.leases = leases
    self.cancels = cancels
    self.drain = drain
  }

  public init() {}
}

public struct ExtendLeaseRequest: WireMessage {
  /// The ID of the worker's session.
  public var session: String = ""
  /// The `grant` number of the last lease that the worker received. It has no effect in this request.
  public var lastGrant: UInt64 = 0
  /// The attempt and its extension.
  public var extend: Extend?

  public init(session: String = "", lastGrant: UInt64 = 0, extend: Extend? = nil) {
    self.session = session
    self.lastGrant = lastGrant
    self.extend = extend
  }

  public init() {}
}

public struct ExtendLeaseResponse: WireMessage {
  /// The attempt's new deadline.
  public var deadlineTime: Instant?

  public init(deadlineTime: Instant? = nil) {
    self.deadlineTime = deadlineTime
  }

  public init() {}
}

public struct CompleteExecutionRequest: WireMessage {
  /// The ID of the worker's session.
  public var session: String = ""
  /// The `grant` number of the last lease that the worker received. It has no effect in this request.
  public var lastGrant: UInt64 = 0
  /// The report on the attempt.
  public var complete: Complete?

  public init(session: String = "", lastGrant: UInt64 = 0, complete: Complete? = nil) {
    self.session = session
    self.lastGrant = lastGrant
    self.complete = complete
  }

  public init() {}
}

public struct CompleteExecutionResponse: WireMessage {
  /// The state of the execution after the report.
  public var state: Execution.State = .unspecified
  /// The IDs of the events and executions that the report created.
  public var created: [String] = []

  public init(state: Execution.State = .unspecified, created: [String] = []) {
    self.state = state
    self.created = created
  }

  public init() {}
}

public struct FailExecutionRequest: WireMessage {
  /// The ID of the worker's session.
  public var session: String = ""
  /// The `grant` number of the last lease that the worker received. It has no effect in this request.
  public var lastGrant: UInt64 = 0
  /// The report on the attempt.
  public var fail: Fail?

  public init(session: String = "", lastGrant: UInt64 = 0, fail: Fail? = nil) {
    self.session = session
    self.lastGrant = lastGrant
    self.fail = fail
  }

  public init() {}
}

public struct FailExecutionResponse: WireMessage {
  /// The state of the execution after the report.
  public var state: Execution.State = .unspecified
  /// The earliest start of the next attempt, if the execution is retried.
  public var nextAttemptTime: Instant?

  public init(state: Execution.State = .unspecified, nextAttemptTime: Instant? = nil) {
    self.state = state
    self.nextAttemptTime = nextAttemptTime
  }

  public init() {}
}

public struct AppendLogsRequest: WireMessage {
  /// The ID of the worker's session.
  public var session: String = ""
  /// The `grant` number of the last lease that the worker received. It has no effect in this request.
  public var lastGrant: UInt64 = 0
  /// The lines to append.
  public var chunk: LogChunk?

  public init(session: String = "", lastGrant: UInt64 = 0, chunk: LogChunk? = nil) {
    self.session = session
    self.lastGrant = lastGrant
    self.chunk = chunk
  }

  public init() {}
}

public struct AppendLogsResponse: WireMessage {
  /// The offset at which the next chunk must begin.
  public var nextOffset: UInt64 = 0
  /// Whether the log has reached its size limit, so that further chunks are dropped.
  public var full: Bool = false

  public init(nextOffset: UInt64 = 0, full: Bool = false) {
    self.nextOffset = nextOffset
    self.full = full
  }

  public init() {}
}

public struct ReportProgressRequest: WireMessage {
  /// The ID of the worker's session.
  public var session: String = ""
  /// The `grant` number of the last lease that the worker received. It has no effect in this request.
  public var lastGrant: UInt64 = 0
  /// The attempt and its progress.
  public var progress: ProgressReport?

  public init(session: String = "", lastGrant: UInt64 = 0, progress: ProgressReport? = nil) {
    self.session = session
    self.lastGrant = lastGrant
    self.progress = progress
  }

  public init() {}
}

public struct ReportProgressResponse: WireMessage {
  /// Whether the worker should stop the attempt.
  public var cancelling: Bool = false

  public init(cancelling: Bool = false) {
    self.cancelling = cancelling
  }

  public init() {}
}

public struct CloseSessionRequest: WireMessage {
  /// The ID of the worker's session.
  public var session: String = ""
  /// The `grant` number of the last lease that the worker received, or 1 if there is none. Later leases
  /// count as not started. With 0, and before release 0.6.0, all leases count as started.
  public var lastGrant: UInt64 = 0
  /// The leases that the worker returns. This field has no effect, because all of the session's leases
  /// are returned.
  public var returned: [HeldLease] = []
  /// The reason for closing the session. Text beyond 256 bytes is truncated.
  public var reason: String = ""
  /// Set by the successor of a worker that crashed. The session's attempts end as LOST, including those
  /// with `without_contact`.
  public var crash: CrashReport?

  public init(session: String = "", lastGrant: UInt64 = 0, returned: [HeldLease] = [], reason: String = "", crash: CrashReport? = nil) {
    self.session = session
    self.lastGrant = lastGrant
    self.returned = returned
    self.reason = reason
    self.crash = crash
  }

  public init() {}
}

/// States that no process of a session's attempts can still be running.
public struct CrashReport: WireMessage {
  /// The evidence that a crashed worker's processes have ended.
  public enum Evidence: WireEnum {
    case unspecified
    /// The caller has checked that the worker and the processes of its attempts have ended.
    case processesGone
    /// The host has rebooted. A clone of the host would report the same, so the call waits until the
    /// session has been silent for its `ttl`, and fails with FAILED_PRECONDITION if the session is
    /// renewed meanwhile.
    case rebooted
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .processesGone
      case 2: self = .rebooted
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .processesGone: 1
      case .rebooted: 2
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "EVIDENCE_UNSPECIFIED"
      case .processesGone: "PROCESSES_GONE"
      case .rebooted: "REBOOTED"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .processesGone, .rebooted]
  }

  /// How the caller knows that the processes have ended.
  public var evidence: CrashReport.Evidence = .unspecified
  /// The worker's name. This field, `host` and `process` must equal those in the `Hello` that opened the
  /// session. Otherwise the call succeeds and changes nothing, because the session ID belongs to another
  /// worker, which can happen after a restore.
  public var name: String = ""
  /// The name of the crashed worker's host.
  public var host: String = ""
  /// The process ID of the crashed worker.
  public var process: UInt32 = 0
  /// The fencing tokens of the attempts that a launcher has yet to stop. These attempts keep their leases
  /// until the caller ends them with FailExecution.
  public var unstoppedTokens: [UInt64] = []

  public init(evidence: CrashReport.Evidence = .unspecified, name: String = "", host: String = "", process: UInt32 = 0, unstoppedTokens: [UInt64] = []) {
    self.evidence = evidence
    self.name = name
    self.host = host
    self.process = process
    self.unstoppedTokens = unstoppedTokens
  }

  public init() {}
}

/// A worker that has a session with the cluster.
public struct Worker: WireMessage {
  /// Whether a worker accepts new work.
  public enum State: WireEnum {
    case unspecified
    /// The worker accepts new work.
    case active
    /// The worker receives no new work, but is still running attempts.
    case draining
    /// The worker receives no new work, and has finished all its attempts.
    case drained
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .active
      case 2: self = .draining
      case 3: self = .drained
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .active: 1
      case .draining: 2
      case .drained: 3
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "STATE_UNSPECIFIED"
      case .active: "ACTIVE"
      case .draining: "DRAINING"
      case .drained: "DRAINED"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .active, .draining, .drained]
  }

  /// The name of the worker. Several sessions may have the same name.
  public var name: String = ""
  /// The ID of the worker's session.
  public var id: String = ""
  /// The version of this record.
  public var version: UInt64 = 0
  /// Whether the worker accepts new work.
  public var state: Worker.State = .unspecified
  /// The version of the worker's software.
  public var softwareVersion: String = ""
  /// The queues from which the worker takes executions.
  public var queues: [String] = []
  /// The handlers that the worker can run.
  public var handlers: [HandlerName] = []
  /// The maximum number of attempts that the worker runs at the same time.
  public var capacity: UInt32 = 0
  /// The number of attempts that the worker is running.
  public var busy: UInt32 = 0
  /// The leases that the worker holds.
  public var leases: [HeldLease] = []
  /// If the worker has free capacity but is not requesting work, the time when it stopped requesting.
  /// Only ListWorkers sets this field.
  public var seenTime: Instant?
  /// The isolation features that the worker's host enforces.
  public var isolation: [String] = []
  /// The deadline and note of the drain, if the worker is being drained.
  public var drain: WorkResponse.Drain?
  /// When the session was opened.
  public var createTime: Instant?
  /// The worker's labels, which placements select by.
  public var labels: [Label] = []
  /// The principal that opened the session.
  public var creator: String = ""
  /// The name of the worker's host.
  public var host: String = ""
  /// The process ID of the worker.
  public var process: UInt32 = 0
  /// The session's time to live.
  public var ttl: TimeSpan?
  /// The runtimes, features and users that the worker's host supports.
  public var capabilities: Capabilities? {
    get { capabilitiesBox?.value }
    set { capabilitiesBox = newValue.map { Box($0) } }
  }
  private var capabilitiesBox: Box<Capabilities>?
  /// Why the worker cannot start attempts, according to its latest heartbeat. Only ListWorkers sets this
  /// field.
  public var problem: String = ""

  public init(name: String = "", id: String = "", version: UInt64 = 0, state: Worker.State = .unspecified, softwareVersion: String = "", queues: [String] = [], handlers: [HandlerName] = [], capacity: UInt32 = 0, busy: UInt32 = 0, leases: [HeldLease] = [], seenTime: Instant? = nil, isolation: [String] = [], drain: WorkResponse.Drain? = nil, createTime: Instant? = nil, labels: [Label] = [], creator: String = "", host: String = "", process: UInt32 = 0, ttl: TimeSpan? = nil, capabilities: Capabilities? = nil, problem: String = "") {
    self.name = name
    self.id = id
    self.version = version
    self.state = state
    self.softwareVersion = softwareVersion
    self.queues = queues
    self.handlers = handlers
    self.capacity = capacity
    self.busy = busy
    self.leases = leases
    self.seenTime = seenTime
    self.isolation = isolation
    self.drain = drain
    self.createTime = createTime
    self.labels = labels
    self.creator = creator
    self.host = host
    self.process = process
    self.ttl = ttl
    self.problem = problem
    self.capabilitiesBox = capabilities.map { Box($0) }
  }

  public init() {}
}

public struct ListWorkersRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// A filter expression in the style of AIP-160. An empty filter matches everything.
  public var filter: String = ""
  /// The sort order: `create_time desc` (the default) or `create_time asc`.
  public var orderBy: String = ""

  public init(pageSize: UInt32 = 0, pageToken: String = "", filter: String = "", orderBy: String = "") {
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.filter = filter
    self.orderBy = orderBy
  }

  public init() {}
}

public struct ListWorkersResponse: WireMessage {
  /// The workers in this page.
  public var workers: [Worker] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""
  /// The total number of sessions.
  public var counts: [Count] = []
  /// Set if the search stopped before it had filled the page.
  public var note: ListNote?

  public init(workers: [Worker] = [], nextPageToken: String = "", counts: [Count] = [], note: ListNote? = nil) {
    self.workers = workers
    self.nextPageToken = nextPageToken
    self.counts = counts
    self.note = note
  }

  public init() {}
}

public struct GetWorkerRequest: WireMessage {
  /// A session ID or a worker's name. If several sessions have the name, it refers to the only one that
  /// is connected.
  public var worker: String = ""

  public init(worker: String = "") {
    self.worker = worker
  }

  public init() {}
}

public struct DrainWorkerRequest: WireMessage {
  /// A session ID or a worker's name, as in `GetWorkerRequest`.
  public var worker: String = ""
  /// How long the running attempts may continue before they are interrupted, at most 30 days. By
  /// default, there is no limit.
  public var deadline: TimeSpan?
  /// The reason for the drain.
  public var note: String = ""
  /// If true, the drain is cancelled and the worker receives work again.
  public var undo: Bool = false

  public init(worker: String = "", deadline: TimeSpan? = nil, note: String = "", undo: Bool = false) {
    self.worker = worker
    self.deadline = deadline
    self.note = note
    self.undo = undo
  }

  public init() {}
}

/// The values that a step inherits from the parameters of one flow.
public struct InheritedValues: WireMessage {
  /// A JSON Schema for `values`.
  public var schema: Bytes = []
  /// A JSON object with the values.
  public var values: Bytes = []

  public init(schema: Bytes = [], values: Bytes = []) {
    self.schema = schema
    self.values = values
  }

  public init() {}
}

public struct ReportRunRequest: WireMessage {
  /// The job's name or ID.
  public var job: String = ""
  /// A unique ID of at most 128 bytes, which the caller chooses and repeats in each report of the run.
  public var runId: String = ""
  /// The host of the run, at most 255 bytes.
  public var host: String = ""
  /// When the run started, by the host's clock. The run belongs to the last scheduled time up to this one.
  public var startTime: Instant?
  /// How long the run took, at most 366 days. If neither this field nor `lost` is set, the run is still
  /// in progress.
  public var duration: TimeSpan?
  /// The exit code. The run has failed unless it is 0 or one of the job's `success_exit_codes`.
  public var exitCode: Int32 = 0
  /// The signal that ended the command, if one did.
  public var signal: UInt32 = 0
  /// Whether the run's outcome is unknown, for example because its host has rebooted.
  public var lost: Bool = false
  /// Why the run has failed. A longer text is truncated to 8 KiB.
  public var error: String = ""
  /// The whole log of a run that has ended, as an encoded `LogLines` message of at most 1 MiB. The cluster
  /// masks it with the job's rules, and keeps its end if it exceeds the job's limit.
  public var log: Bytes = []
  /// The log as plain text of up to 10,000 lines, for a caller that cannot encode `log`.
  public var logText: String = ""
  /// Whether the log contains only the reporter's own messages, which do not cause an OUTPUT notification.
  public var noOutput: Bool = false
  /// If true, only checks that the job is watched and that the caller may report for it.
  public var validateOnly: Bool = false

  public init(job: String = "", runId: String = "", host: String = "", startTime: Instant? = nil, duration: TimeSpan? = nil, exitCode: Int32 = 0, signal: UInt32 = 0, lost: Bool = false, error: String = "", log: Bytes = [], logText: String = "", noOutput: Bool = false, validateOnly: Bool = false) {
    self.job = job
    self.runId = runId
    self.host = host
    self.startTime = startTime
    self.duration = duration
    self.exitCode = exitCode
    self.signal = signal
    self.lost = lost
    self.error = error
    self.log = log
    self.logText = logText
    self.noOutput = noOutput
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct ReportRunResponse: WireMessage {
  /// The ID of the run's execution. It is empty if the report has changed no execution.
  public var execution: String = ""

  public init(execution: String = "") {
    self.execution = execution
  }

  public init() {}
}


extension HeldLease: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__HeldLease
  public static var typeName: String { "carillon.v1.HeldLease" }
  public static var rules: MessageRules { MessageRules(187) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__held_lease()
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
    self.token = unsafe c.pointee.token
    self.ended = unsafe c.pointee.ended != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__held_lease__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    unsafe c.pointee.token = token
    unsafe c.pointee.ended = ended ? 1 : 0
  }
}

extension HandlerName: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__HandlerName
  public static var typeName: String { "carillon.v1.HandlerName" }
  public static var rules: MessageRules { MessageRules(188) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__handler_name()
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
    if unsafe c.pointee.version.len > 0 { self.version = try unsafe Reading.text(c.pointee.version, "version") }
    if unsafe c.pointee.module.len > 0 { self.module = try unsafe Reading.text(c.pointee.module, "module") }
    if unsafe c.pointee.bundle.len > 0 { self.bundle = try unsafe Reading.text(c.pointee.bundle, "bundle") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__handler_name__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !version.isEmpty {
      unsafe c.pointee.version = Writing.bytes(version)
    }
    if !module.isEmpty {
      unsafe c.pointee.module = Writing.bytes(module)
    }
    if !bundle.isEmpty {
      unsafe c.pointee.bundle = Writing.bytes(bundle)
    }
  }
}

extension Hello: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Hello
  public static var typeName: String { "carillon.v1.Hello" }
  public static var rules: MessageRules { MessageRules(189) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__hello()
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
    if unsafe c.pointee.version.len > 0 { self.version = try unsafe Reading.text(c.pointee.version, "version") }
    if unsafe c.pointee.n_queues > 0 {
      self.queues = try unsafe Reading.texts(c.pointee.n_queues, c.pointee.queues, "queues")
    }
    if unsafe c.pointee.n_handlers > 0 {
      self.handlers = try unsafe Reading.messages(c.pointee.n_handlers, c.pointee.handlers, "handlers")
    }
    self.capacity = unsafe c.pointee.capacity
    if unsafe c.pointee.n_labels > 0 {
      self.labels = try unsafe Reading.labels(c.pointee.n_labels, "labels") { place in unsafe (c.pointee.labels[place]?.pointee.key, c.pointee.labels[place]?.pointee.value) }
    }
    if unsafe c.pointee.session.len > 0 { self.session = try unsafe Reading.text(c.pointee.session, "session") }
    self.lastGrant = unsafe c.pointee.last_grant
    if unsafe c.pointee.n_held > 0 {
      self.held = try unsafe Reading.messages(c.pointee.n_held, c.pointee.held, "held")
    }
    if unsafe c.pointee.n_unanswered > 0 {
      self.unanswered = unsafe Reading.numbers(c.pointee.n_unanswered, c.pointee.unanswered)
    }
    if unsafe c.pointee.n_isolation > 0 {
      self.isolation = try unsafe Reading.texts(c.pointee.n_isolation, c.pointee.isolation, "isolation")
    }
    if unsafe c.pointee.ttl != nil { self.ttl = try unsafe Reading.timeout(c.pointee.ttl, "ttl") }
    self.anyHandler = unsafe c.pointee.any_handler != 0
    if unsafe c.pointee.host.len > 0 { self.host = try unsafe Reading.text(c.pointee.host, "host") }
    self.process = unsafe c.pointee.process
    if unsafe c.pointee.capabilities != nil {
      self.capabilities = try unsafe Reading.message(c.pointee.capabilities, "capabilities")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__hello__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !version.isEmpty {
      unsafe c.pointee.version = Writing.bytes(version)
    }
    if !queues.isEmpty {
      unsafe c.pointee.n_queues = queues.count
      unsafe c.pointee.queues = Writing.all(queues)
    }
    if !handlers.isEmpty {
      unsafe c.pointee.n_handlers = handlers.count
      unsafe c.pointee.handlers = Writing.messages(handlers)
    }
    unsafe c.pointee.capacity = capacity
    if !labels.isEmpty {
      unsafe c.pointee.n_labels = labels.count
      unsafe c.pointee.labels = Writing.labels(labels, Carillon__V1__Hello__LabelsEntry.self) { entry, key, value in
        unsafe carillon__v1__hello__labels_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if !session.isEmpty {
      unsafe c.pointee.session = Writing.bytes(session)
    }
    unsafe c.pointee.last_grant = lastGrant
    if !held.isEmpty {
      unsafe c.pointee.n_held = held.count
      unsafe c.pointee.held = Writing.messages(held)
    }
    if !unanswered.isEmpty {
      unsafe c.pointee.n_unanswered = unanswered.count
      unsafe c.pointee.unanswered = Writing.numbers(unanswered)
    }
    if !isolation.isEmpty {
      unsafe c.pointee.n_isolation = isolation.count
      unsafe c.pointee.isolation = Writing.all(isolation)
    }
    if let ttl {
      unsafe c.pointee.ttl = Writing.timeout(ttl)
    }
    unsafe c.pointee.any_handler = anyHandler ? 1 : 0
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
    unsafe c.pointee.process = process
    if let capabilities {
      unsafe c.pointee.capabilities = Writing.message(capabilities)
    }
  }
}

extension Capabilities: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Capabilities
  public static var typeName: String { "carillon.v1.Capabilities" }
  public static var rules: MessageRules { MessageRules(190) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__capabilities()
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
    if unsafe c.pointee.n_runtimes > 0 {
      self.runtimes = try unsafe Reading.texts(c.pointee.n_runtimes, c.pointee.runtimes, "runtimes")
    }
    if unsafe c.pointee.n_features > 0 {
      self.features = try unsafe Reading.texts(c.pointee.n_features, c.pointee.features, "features")
    }
    if unsafe c.pointee.n_users > 0 {
      self.users = try unsafe Reading.texts(c.pointee.n_users, c.pointee.users, "users")
    }
    if unsafe c.pointee.boot_id.len > 0 { self.bootId = try unsafe Reading.text(c.pointee.boot_id, "boot_id") }
    if unsafe c.pointee.boot_time != nil { self.bootTime = try unsafe Reading.instant(c.pointee.boot_time, "boot_time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__capabilities__init(c)
    if !runtimes.isEmpty {
      unsafe c.pointee.n_runtimes = runtimes.count
      unsafe c.pointee.runtimes = Writing.all(runtimes)
    }
    if !features.isEmpty {
      unsafe c.pointee.n_features = features.count
      unsafe c.pointee.features = Writing.all(features)
    }
    if !users.isEmpty {
      unsafe c.pointee.n_users = users.count
      unsafe c.pointee.users = Writing.all(users)
    }
    if !bootId.isEmpty {
      unsafe c.pointee.boot_id = Writing.bytes(bootId)
    }
    if let bootTime {
      unsafe c.pointee.boot_time = Writing.instant(bootTime)
    }
  }
}

extension Launch: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Launch
  public static var typeName: String { "carillon.v1.Launch" }
  public static var rules: MessageRules { MessageRules(191) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__launch()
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
    if unsafe c.pointee.shell.len > 0 { self.shell = try unsafe Reading.text(c.pointee.shell, "shell") }
    if unsafe c.pointee.input.len > 0 { self.input = try unsafe Reading.text(c.pointee.input, "input") }
    if unsafe c.pointee.n_environment > 0 {
      self.environment = try unsafe Reading.labels(c.pointee.n_environment, "environment") { place in unsafe (c.pointee.environment[place]?.pointee.key, c.pointee.environment[place]?.pointee.value) }
    }
    if unsafe c.pointee.directory.len > 0 { self.directory = try unsafe Reading.text(c.pointee.directory, "directory") }
    if unsafe c.pointee.user.len > 0 { self.user = try unsafe Reading.text(c.pointee.user, "user") }
    self.waitForBackground = unsafe c.pointee.wait_for_background != 0
    self.isolation = Isolation.Mode(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.isolation.rawValue))
    if unsafe c.pointee.n_writable_paths > 0 {
      self.writablePaths = try unsafe Reading.texts(c.pointee.n_writable_paths, c.pointee.writable_paths, "writable_paths")
    }
    self.keepBackground = unsafe c.pointee.keep_background != 0
    if unsafe c.pointee.n_success_exit_codes > 0 {
      self.successExitCodes = unsafe Reading.numbers(c.pointee.n_success_exit_codes, c.pointee.success_exit_codes)
    }
    if unsafe c.pointee.launcher.len > 0 { self.launcher = try unsafe Reading.text(c.pointee.launcher, "launcher") }
    if unsafe c.pointee.n_launcher_options > 0 {
      self.launcherOptions = try unsafe Reading.labels(c.pointee.n_launcher_options, "launcher_options") { place in unsafe (c.pointee.launcher_options[place]?.pointee.key, c.pointee.launcher_options[place]?.pointee.value) }
    }
    if unsafe c.pointee.idempotency_key.len > 0 { self.idempotencyKey = try unsafe Reading.text(c.pointee.idempotency_key, "idempotency_key") }
    self.reuse = unsafe c.pointee.reuse != 0
    if unsafe c.pointee.job_id.len > 0 { self.jobId = try unsafe Reading.text(c.pointee.job_id, "job_id") }
    if unsafe c.pointee.parameter_schema.len > 0 { self.parameterSchema = unsafe Reading.bytes(c.pointee.parameter_schema) }
    if unsafe c.pointee.n_flow_parameter_schemas > 0 {
      self.flowParameterSchemas = try unsafe Reading.texts(c.pointee.n_flow_parameter_schemas, c.pointee.flow_parameter_schemas, "flow_parameter_schemas")
    }
    self.workspace = unsafe c.pointee.workspace != 0
    if unsafe c.pointee.shared_workspace != nil {
      self.sharedWorkspace = try unsafe Reading.message(c.pointee.shared_workspace, "shared_workspace")
    }
    self.collectOutputs = unsafe c.pointee.collect_outputs != 0
    if unsafe c.pointee.n_inherited_values > 0 {
      self.inheritedValues = try unsafe Reading.messages(c.pointee.n_inherited_values, c.pointee.inherited_values, "inherited_values")
    }
    self.outsideWorkspace = unsafe c.pointee.outside_workspace != 0
    if unsafe c.pointee.launch_id.len > 0 { self.launchId = try unsafe Reading.text(c.pointee.launch_id, "launch_id") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__launch__init(c)
    if !command.isEmpty {
      unsafe c.pointee.command = Writing.bytes(command)
    }
    if !shell.isEmpty {
      unsafe c.pointee.shell = Writing.bytes(shell)
    }
    if !input.isEmpty {
      unsafe c.pointee.input = Writing.bytes(input)
    }
    if !environment.isEmpty {
      unsafe c.pointee.n_environment = environment.count
      unsafe c.pointee.environment = Writing.labels(environment, Carillon__V1__Launch__EnvironmentEntry.self) { entry, key, value in
        unsafe carillon__v1__launch__environment_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if !directory.isEmpty {
      unsafe c.pointee.directory = Writing.bytes(directory)
    }
    if !user.isEmpty {
      unsafe c.pointee.user = Writing.bytes(user)
    }
    unsafe c.pointee.wait_for_background = waitForBackground ? 1 : 0
    unsafe c.pointee.isolation = .init(rawValue: .init(truncatingIfNeeded: isolation.rawValue))
    if !writablePaths.isEmpty {
      unsafe c.pointee.n_writable_paths = writablePaths.count
      unsafe c.pointee.writable_paths = Writing.all(writablePaths)
    }
    unsafe c.pointee.keep_background = keepBackground ? 1 : 0
    if !successExitCodes.isEmpty {
      unsafe c.pointee.n_success_exit_codes = successExitCodes.count
      unsafe c.pointee.success_exit_codes = Writing.numbers(successExitCodes)
    }
    if !launcher.isEmpty {
      unsafe c.pointee.launcher = Writing.bytes(launcher)
    }
    if !launcherOptions.isEmpty {
      unsafe c.pointee.n_launcher_options = launcherOptions.count
      unsafe c.pointee.launcher_options = Writing.labels(launcherOptions, Carillon__V1__Launch__LauncherOptionsEntry.self) { entry, key, value in
        unsafe carillon__v1__launch__launcher_options_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if !idempotencyKey.isEmpty {
      unsafe c.pointee.idempotency_key = Writing.bytes(idempotencyKey)
    }
    unsafe c.pointee.reuse = reuse ? 1 : 0
    if !jobId.isEmpty {
      unsafe c.pointee.job_id = Writing.bytes(jobId)
    }
    if !parameterSchema.isEmpty {
      unsafe c.pointee.parameter_schema = Writing.bytes(parameterSchema)
    }
    if !flowParameterSchemas.isEmpty {
      unsafe c.pointee.n_flow_parameter_schemas = flowParameterSchemas.count
      unsafe c.pointee.flow_parameter_schemas = Writing.all(flowParameterSchemas)
    }
    unsafe c.pointee.workspace = workspace ? 1 : 0
    if let sharedWorkspace {
      unsafe c.pointee.shared_workspace = Writing.message(sharedWorkspace)
    }
    unsafe c.pointee.collect_outputs = collectOutputs ? 1 : 0
    if !inheritedValues.isEmpty {
      unsafe c.pointee.n_inherited_values = inheritedValues.count
      unsafe c.pointee.inherited_values = Writing.messages(inheritedValues)
    }
    unsafe c.pointee.outside_workspace = outsideWorkspace ? 1 : 0
    if !launchId.isEmpty {
      unsafe c.pointee.launch_id = Writing.bytes(launchId)
    }
  }
}

extension StopOrder: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__StopOrder
  public static var typeName: String { "carillon.v1.StopOrder" }
  public static var rules: MessageRules { MessageRules(192) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__stop_order()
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
    if unsafe c.pointee.lease != nil {
      self.lease = try unsafe Reading.message(c.pointee.lease, "lease")
    }
    if unsafe c.pointee.n_current_options > 0 {
      self.currentOptions = try unsafe Reading.labels(c.pointee.n_current_options, "current_options") { place in unsafe (c.pointee.current_options[place]?.pointee.key, c.pointee.current_options[place]?.pointee.value) }
    }
    self.takeover = unsafe c.pointee.takeover != 0
    self.elsewhere = unsafe c.pointee.elsewhere != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__stop_order__init(c)
    if let lease {
      unsafe c.pointee.lease = Writing.message(lease)
    }
    if !currentOptions.isEmpty {
      unsafe c.pointee.n_current_options = currentOptions.count
      unsafe c.pointee.current_options = Writing.labels(currentOptions, Carillon__V1__StopOrder__CurrentOptionsEntry.self) { entry, key, value in
        unsafe carillon__v1__stop_order__current_options_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    unsafe c.pointee.takeover = takeover ? 1 : 0
    unsafe c.pointee.elsewhere = elsewhere ? 1 : 0
  }
}

extension SharedWorkspace: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SharedWorkspace
  public static var typeName: String { "carillon.v1.SharedWorkspace" }
  public static var rules: MessageRules { MessageRules(193) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__shared_workspace()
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
    if unsafe c.pointee.run.len > 0 { self.run = try unsafe Reading.text(c.pointee.run, "run") }
    self.mustExist = unsafe c.pointee.must_exist != 0
    self.isCleanup = unsafe c.pointee.is_cleanup != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__shared_workspace__init(c)
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    if !run.isEmpty {
      unsafe c.pointee.run = Writing.bytes(run)
    }
    unsafe c.pointee.must_exist = mustExist ? 1 : 0
    unsafe c.pointee.is_cleanup = isCleanup ? 1 : 0
  }
}

extension CheckWorkspacesRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CheckWorkspacesRequest
  public static var typeName: String { "carillon.v1.CheckWorkspacesRequest" }
  public static var rules: MessageRules { MessageRules(194) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__check_workspaces_request()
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
    if unsafe c.pointee.session.len > 0 { self.session = try unsafe Reading.text(c.pointee.session, "session") }
    if unsafe c.pointee.n_runs > 0 {
      self.runs = try unsafe Reading.texts(c.pointee.n_runs, c.pointee.runs, "runs")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__check_workspaces_request__init(c)
    if !session.isEmpty {
      unsafe c.pointee.session = Writing.bytes(session)
    }
    if !runs.isEmpty {
      unsafe c.pointee.n_runs = runs.count
      unsafe c.pointee.runs = Writing.all(runs)
    }
  }
}

extension CheckWorkspacesResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CheckWorkspacesResponse
  public static var typeName: String { "carillon.v1.CheckWorkspacesResponse" }
  public static var rules: MessageRules { MessageRules(195) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__check_workspaces_response()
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
    if unsafe c.pointee.n_live_runs > 0 {
      self.liveRuns = try unsafe Reading.texts(c.pointee.n_live_runs, c.pointee.live_runs, "live_runs")
    }
    if unsafe c.pointee.n_completed_runs > 0 {
      self.completedRuns = try unsafe Reading.texts(c.pointee.n_completed_runs, c.pointee.completed_runs, "completed_runs")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__check_workspaces_response__init(c)
    if !liveRuns.isEmpty {
      unsafe c.pointee.n_live_runs = liveRuns.count
      unsafe c.pointee.live_runs = Writing.all(liveRuns)
    }
    if !completedRuns.isEmpty {
      unsafe c.pointee.n_completed_runs = completedRuns.count
      unsafe c.pointee.completed_runs = Writing.all(completedRuns)
    }
  }
}

extension Welcome: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Welcome
  public static var typeName: String { "carillon.v1.Welcome" }
  public static var rules: MessageRules { MessageRules(196) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__welcome()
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
    if unsafe c.pointee.session.len > 0 { self.session = try unsafe Reading.text(c.pointee.session, "session") }
    if unsafe c.pointee.ttl != nil { self.ttl = try unsafe Reading.timeout(c.pointee.ttl, "ttl") }
    if unsafe c.pointee.node.len > 0 { self.node = try unsafe Reading.text(c.pointee.node, "node") }
    if unsafe c.pointee.leader.len > 0 { self.leader = try unsafe Reading.text(c.pointee.leader, "leader") }
    if unsafe c.pointee.n_still_held > 0 {
      self.stillHeld = try unsafe Reading.messages(c.pointee.n_still_held, c.pointee.still_held, "still_held")
    }
    self.epoch = unsafe c.pointee.epoch
    if unsafe c.pointee.kill_grace != nil { self.killGrace = try unsafe Reading.timeout(c.pointee.kill_grace, "kill_grace") }
    self.draining = unsafe c.pointee.draining != 0
    if unsafe c.pointee.capabilities != nil {
      self.capabilities = try unsafe Reading.message(c.pointee.capabilities, "capabilities")
    }
    if unsafe c.pointee.n_warnings > 0 {
      self.warnings = try unsafe Reading.texts(c.pointee.n_warnings, c.pointee.warnings, "warnings")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__welcome__init(c)
    if !session.isEmpty {
      unsafe c.pointee.session = Writing.bytes(session)
    }
    if let ttl {
      unsafe c.pointee.ttl = Writing.timeout(ttl)
    }
    if !node.isEmpty {
      unsafe c.pointee.node = Writing.bytes(node)
    }
    if !leader.isEmpty {
      unsafe c.pointee.leader = Writing.bytes(leader)
    }
    if !stillHeld.isEmpty {
      unsafe c.pointee.n_still_held = stillHeld.count
      unsafe c.pointee.still_held = Writing.messages(stillHeld)
    }
    unsafe c.pointee.epoch = epoch
    if let killGrace {
      unsafe c.pointee.kill_grace = Writing.timeout(killGrace)
    }
    unsafe c.pointee.draining = draining ? 1 : 0
    if let capabilities {
      unsafe c.pointee.capabilities = Writing.message(capabilities)
    }
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
  }
}

extension Lease: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Lease
  public static var typeName: String { "carillon.v1.Lease" }
  public static var rules: MessageRules { MessageRules(197) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__lease()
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
    self.token = unsafe c.pointee.token
    self.grant = unsafe c.pointee.grant
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
    if unsafe c.pointee.handler.len > 0 { self.handler = try unsafe Reading.text(c.pointee.handler, "handler") }
    if unsafe c.pointee.payload.len > 0 { self.payload = unsafe Reading.bytes(c.pointee.payload) }
    if unsafe c.pointee.content_type.len > 0 { self.contentType = try unsafe Reading.text(c.pointee.content_type, "content_type") }
    self.attempt = unsafe c.pointee.attempt
    self.maxAttempts = unsafe c.pointee.max_attempts
    if unsafe c.pointee.timeout != nil { self.timeout = try unsafe Reading.timeout(c.pointee.timeout, "timeout") }
    if unsafe c.pointee.bundle.len > 0 { self.bundle = try unsafe Reading.text(c.pointee.bundle, "bundle") }
    if unsafe c.pointee.module.len > 0 { self.module = try unsafe Reading.text(c.pointee.module, "module") }
    self.jobVersion = unsafe c.pointee.job_version
    if unsafe c.pointee.deadline_time != nil { self.deadlineTime = try unsafe Reading.instant(c.pointee.deadline_time, "deadline_time") }
    if unsafe c.pointee.due != nil {
      self.due = try unsafe Reading.message(c.pointee.due, "due")
    }
    if unsafe c.pointee.config.len > 0 { self.config = unsafe Reading.bytes(c.pointee.config) }
    if unsafe c.pointee.n_secrets > 0 {
      self.secrets = try unsafe Reading.messages(c.pointee.n_secrets, c.pointee.secrets, "secrets")
    }
    if unsafe c.pointee.resources != nil {
      self.resources = try unsafe Reading.message(c.pointee.resources, "resources")
    }
    if unsafe c.pointee.trace != nil {
      self.trace = try unsafe Reading.message(c.pointee.trace, "trace")
    }
    if unsafe c.pointee.queue.len > 0 { self.queue = try unsafe Reading.text(c.pointee.queue, "queue") }
    if unsafe c.pointee.n_labels > 0 {
      self.labels = try unsafe Reading.labels(c.pointee.n_labels, "labels") { place in unsafe (c.pointee.labels[place]?.pointee.key, c.pointee.labels[place]?.pointee.value) }
    }
    self.lastOutcome = Attempt.Outcome(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.last_outcome.rawValue))
    if unsafe c.pointee.last_error.len > 0 { self.lastError = try unsafe Reading.text(c.pointee.last_error, "last_error") }
    if unsafe c.pointee.kill_grace != nil { self.killGrace = try unsafe Reading.timeout(c.pointee.kill_grace, "kill_grace") }
    if unsafe c.pointee.progress_timeout != nil { self.progressTimeout = try unsafe Reading.timeout(c.pointee.progress_timeout, "progress_timeout") }
    self.origin = Execution.Origin(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.origin.rawValue))
    if unsafe c.pointee.requeued_from.len > 0 { self.requeuedFrom = try unsafe Reading.text(c.pointee.requeued_from, "requeued_from") }
    if unsafe c.pointee.logs != nil {
      self.logs = try unsafe Reading.message(c.pointee.logs, "logs")
    }
    if unsafe c.pointee.event.len > 0 { self.event = try unsafe Reading.text(c.pointee.event, "event") }
    if unsafe c.pointee.parent.len > 0 { self.parent = try unsafe Reading.text(c.pointee.parent, "parent") }
    if unsafe c.pointee.n_children > 0 {
      self.children = try unsafe Reading.messages(c.pointee.n_children, c.pointee.children, "children")
    }
    if unsafe c.pointee.handler_path.len > 0 { self.handlerPath = try unsafe Reading.text(c.pointee.handler_path, "handler_path") }
    if unsafe c.pointee.schedule.len > 0 { self.schedule = try unsafe Reading.text(c.pointee.schedule, "schedule") }
    if unsafe c.pointee.correlation.len > 0 { self.correlation = try unsafe Reading.text(c.pointee.correlation, "correlation") }
    if unsafe c.pointee.without_contact != nil { self.withoutContact = try unsafe Reading.timeout(c.pointee.without_contact, "without_contact") }
    if unsafe c.pointee.launch != nil {
      self.launch = try unsafe Reading.message(c.pointee.launch, "launch")
    }
    if unsafe c.pointee.masking != nil {
      self.masking = try unsafe Reading.message(c.pointee.masking, "masking")
    }
    if unsafe c.pointee.children_page_token.len > 0 { self.childrenPageToken = try unsafe Reading.text(c.pointee.children_page_token, "children_page_token") }
    if unsafe c.pointee.step.len > 0 { self.step = try unsafe Reading.text(c.pointee.step, "step") }
    if unsafe c.pointee.host.len > 0 { self.host = try unsafe Reading.text(c.pointee.host, "host") }
    if unsafe c.pointee.item.len > 0 { self.item = unsafe Reading.bytes(c.pointee.item) }
    self.runOutcome = Execution.State(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.run_outcome.rawValue))
    if unsafe c.pointee.run.len > 0 { self.run = try unsafe Reading.text(c.pointee.run, "run") }
    self.uncountedAttempts = unsafe c.pointee.uncounted_attempts
    self.maxResultBytes = unsafe c.pointee.max_result_bytes
    if unsafe c.pointee.started_by.len > 0 { self.startedBy = try unsafe Reading.text(c.pointee.started_by, "started_by") }
    if unsafe c.pointee.started_by_name.len > 0 { self.startedByName = try unsafe Reading.text(c.pointee.started_by_name, "started_by_name") }
    if unsafe c.pointee.max_overrun != nil { self.maxOverrun = try unsafe Reading.timeout(c.pointee.max_overrun, "max_overrun") }
    self.awaitWork = unsafe c.pointee.await_work != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__lease__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    unsafe c.pointee.token = token
    unsafe c.pointee.grant = grant
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    if !handler.isEmpty {
      unsafe c.pointee.handler = Writing.bytes(handler)
    }
    if !payload.isEmpty {
      unsafe c.pointee.payload = Writing.bytes(payload)
    }
    if !contentType.isEmpty {
      unsafe c.pointee.content_type = Writing.bytes(contentType)
    }
    unsafe c.pointee.attempt = attempt
    unsafe c.pointee.max_attempts = maxAttempts
    if let timeout {
      unsafe c.pointee.timeout = Writing.timeout(timeout)
    }
    if !bundle.isEmpty {
      unsafe c.pointee.bundle = Writing.bytes(bundle)
    }
    if !module.isEmpty {
      unsafe c.pointee.module = Writing.bytes(module)
    }
    unsafe c.pointee.job_version = jobVersion
    if let deadlineTime {
      unsafe c.pointee.deadline_time = Writing.instant(deadlineTime)
    }
    if let due {
      unsafe c.pointee.due = Writing.message(due)
    }
    if !config.isEmpty {
      unsafe c.pointee.config = Writing.bytes(config)
    }
    if !secrets.isEmpty {
      unsafe c.pointee.n_secrets = secrets.count
      unsafe c.pointee.secrets = Writing.messages(secrets)
    }
    if let resources {
      unsafe c.pointee.resources = Writing.message(resources)
    }
    if let trace {
      unsafe c.pointee.trace = Writing.message(trace)
    }
    if !queue.isEmpty {
      unsafe c.pointee.queue = Writing.bytes(queue)
    }
    if !labels.isEmpty {
      unsafe c.pointee.n_labels = labels.count
      unsafe c.pointee.labels = Writing.labels(labels, Carillon__V1__Lease__LabelsEntry.self) { entry, key, value in
        unsafe carillon__v1__lease__labels_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    unsafe c.pointee.last_outcome = .init(rawValue: .init(truncatingIfNeeded: lastOutcome.rawValue))
    if !lastError.isEmpty {
      unsafe c.pointee.last_error = Writing.bytes(lastError)
    }
    if let killGrace {
      unsafe c.pointee.kill_grace = Writing.timeout(killGrace)
    }
    if let progressTimeout {
      unsafe c.pointee.progress_timeout = Writing.timeout(progressTimeout)
    }
    unsafe c.pointee.origin = .init(rawValue: .init(truncatingIfNeeded: origin.rawValue))
    if !requeuedFrom.isEmpty {
      unsafe c.pointee.requeued_from = Writing.bytes(requeuedFrom)
    }
    if let logs {
      unsafe c.pointee.logs = Writing.message(logs)
    }
    if !event.isEmpty {
      unsafe c.pointee.event = Writing.bytes(event)
    }
    if !parent.isEmpty {
      unsafe c.pointee.parent = Writing.bytes(parent)
    }
    if !children.isEmpty {
      unsafe c.pointee.n_children = children.count
      unsafe c.pointee.children = Writing.messages(children)
    }
    if !handlerPath.isEmpty {
      unsafe c.pointee.handler_path = Writing.bytes(handlerPath)
    }
    if !schedule.isEmpty {
      unsafe c.pointee.schedule = Writing.bytes(schedule)
    }
    if !correlation.isEmpty {
      unsafe c.pointee.correlation = Writing.bytes(correlation)
    }
    if let withoutContact {
      unsafe c.pointee.without_contact = Writing.timeout(withoutContact)
    }
    if let launch {
      unsafe c.pointee.launch = Writing.message(launch)
    }
    if let masking {
      unsafe c.pointee.masking = Writing.message(masking)
    }
    if !childrenPageToken.isEmpty {
      unsafe c.pointee.children_page_token = Writing.bytes(childrenPageToken)
    }
    if !step.isEmpty {
      unsafe c.pointee.step = Writing.bytes(step)
    }
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
    if !item.isEmpty {
      unsafe c.pointee.item = Writing.bytes(item)
    }
    unsafe c.pointee.run_outcome = .init(rawValue: .init(truncatingIfNeeded: runOutcome.rawValue))
    if !run.isEmpty {
      unsafe c.pointee.run = Writing.bytes(run)
    }
    unsafe c.pointee.uncounted_attempts = uncountedAttempts
    unsafe c.pointee.max_result_bytes = maxResultBytes
    if !startedBy.isEmpty {
      unsafe c.pointee.started_by = Writing.bytes(startedBy)
    }
    if !startedByName.isEmpty {
      unsafe c.pointee.started_by_name = Writing.bytes(startedByName)
    }
    if let maxOverrun {
      unsafe c.pointee.max_overrun = Writing.timeout(maxOverrun)
    }
    unsafe c.pointee.await_work = awaitWork ? 1 : 0
  }
}

extension ChildResult: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ChildResult
  public static var typeName: String { "carillon.v1.ChildResult" }
  public static var rules: MessageRules { MessageRules(198) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__child_result()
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
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
    self.state = Execution.State(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.state.rawValue))
    self.resultBytes = unsafe c.pointee.result_bytes
    if unsafe c.pointee.error.len > 0 { self.error = try unsafe Reading.text(c.pointee.error, "error") }
    if unsafe c.pointee.result.len > 0 { self.result = unsafe Reading.bytes(c.pointee.result) }
    if unsafe c.pointee.content_type.len > 0 { self.contentType = try unsafe Reading.text(c.pointee.content_type, "content_type") }
    if unsafe c.pointee.step.len > 0 { self.step = try unsafe Reading.text(c.pointee.step, "step") }
    if unsafe c.pointee.host.len > 0 { self.host = try unsafe Reading.text(c.pointee.host, "host") }
    self.itemNumber = unsafe c.pointee.item_number
    self.exitCode = unsafe c.pointee.exit_code
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__child_result__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    unsafe c.pointee.state = .init(rawValue: .init(truncatingIfNeeded: state.rawValue))
    unsafe c.pointee.result_bytes = resultBytes
    if !error.isEmpty {
      unsafe c.pointee.error = Writing.bytes(error)
    }
    if !result.isEmpty {
      unsafe c.pointee.result = Writing.bytes(result)
    }
    if !contentType.isEmpty {
      unsafe c.pointee.content_type = Writing.bytes(contentType)
    }
    if !step.isEmpty {
      unsafe c.pointee.step = Writing.bytes(step)
    }
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
    unsafe c.pointee.item_number = itemNumber
    unsafe c.pointee.exit_code = exitCode
  }
}

extension ListChildResultsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListChildResultsRequest
  public static var typeName: String { "carillon.v1.ListChildResultsRequest" }
  public static var rules: MessageRules { MessageRules(199) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_child_results_request()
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
    if unsafe c.pointee.session.len > 0 { self.session = try unsafe Reading.text(c.pointee.session, "session") }
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    self.token = unsafe c.pointee.token
    if unsafe c.pointee.page_token.len > 0 { self.pageToken = try unsafe Reading.text(c.pointee.page_token, "page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_child_results_request__init(c)
    if !session.isEmpty {
      unsafe c.pointee.session = Writing.bytes(session)
    }
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    unsafe c.pointee.token = token
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
  }
}

extension ListChildResultsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListChildResultsResponse
  public static var typeName: String { "carillon.v1.ListChildResultsResponse" }
  public static var rules: MessageRules { MessageRules(200) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_child_results_response()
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
    if unsafe c.pointee.n_children > 0 {
      self.children = try unsafe Reading.messages(c.pointee.n_children, c.pointee.children, "children")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_child_results_response__init(c)
    if !children.isEmpty {
      unsafe c.pointee.n_children = children.count
      unsafe c.pointee.children = Writing.messages(children)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
  }
}

extension Complete: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Complete
  public static var typeName: String { "carillon.v1.Complete" }
  public static var rules: MessageRules { MessageRules(201) }
  static var mayNest: Bool { true }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__complete()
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
    self.token = unsafe c.pointee.token
    if unsafe c.pointee.result.len > 0 { self.result = unsafe Reading.bytes(c.pointee.result) }
    if unsafe c.pointee.content_type.len > 0 { self.contentType = try unsafe Reading.text(c.pointee.content_type, "content_type") }
    if unsafe c.pointee.n_events > 0 {
      self.events = try unsafe Reading.messages(c.pointee.n_events, c.pointee.events, "events")
    }
    if unsafe c.pointee.n_enqueues > 0 {
      self.enqueues = try unsafe Reading.messages(c.pointee.n_enqueues, c.pointee.enqueues, "enqueues")
    }
    if unsafe c.pointee.report != nil {
      self.report = try unsafe Reading.message(c.pointee.report, "report")
    }
    self.exitCode = unsafe c.pointee.exit_code
    if unsafe c.pointee.unreadable.len > 0 { self.unreadable = try unsafe Reading.text(c.pointee.unreadable, "unreadable") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__complete__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    unsafe c.pointee.token = token
    if !result.isEmpty {
      unsafe c.pointee.result = Writing.bytes(result)
    }
    if !contentType.isEmpty {
      unsafe c.pointee.content_type = Writing.bytes(contentType)
    }
    if !events.isEmpty {
      unsafe c.pointee.n_events = events.count
      unsafe c.pointee.events = Writing.messages(events)
    }
    if !enqueues.isEmpty {
      unsafe c.pointee.n_enqueues = enqueues.count
      unsafe c.pointee.enqueues = Writing.messages(enqueues)
    }
    if let report {
      unsafe c.pointee.report = Writing.message(report)
    }
    unsafe c.pointee.exit_code = exitCode
    if !unreadable.isEmpty {
      unsafe c.pointee.unreadable = Writing.bytes(unreadable)
    }
  }
}

extension Fail: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Fail
  public static var typeName: String { "carillon.v1.Fail" }
  public static var rules: MessageRules { MessageRules(202) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__fail()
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
    self.token = unsafe c.pointee.token
    if unsafe c.pointee.error.len > 0 { self.error = try unsafe Reading.text(c.pointee.error, "error") }
    self.outcome = Attempt.Outcome(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.outcome.rawValue))
    if unsafe c.pointee.exit_code_presence_case.rawValue == 5 {
      self.exitCode = unsafe c.pointee.exit_code
    }
    self.signal = unsafe c.pointee.signal
    switch unsafe c.pointee.next_case.rawValue {
    case 7:
      if let value = try unsafe Reading.timeout(c.pointee.retry_after, "retry_after") { self.next = .retryAfter(value) }
    case 8:
      self.next = .final(unsafe c.pointee.final != 0)
    case 9:
      if let value = try unsafe Reading.timeout(c.pointee.snooze, "snooze") { self.next = .snooze(value) }
    case 10:
      self.next = .hold(try unsafe Reading.message(c.pointee.hold, "hold") ?? Hold())
    default: break
    }
    if unsafe c.pointee.result.len > 0 { self.result = unsafe Reading.bytes(c.pointee.result) }
    if unsafe c.pointee.content_type.len > 0 { self.contentType = try unsafe Reading.text(c.pointee.content_type, "content_type") }
    if unsafe c.pointee.n_events > 0 {
      self.events = try unsafe Reading.messages(c.pointee.n_events, c.pointee.events, "events")
    }
    if unsafe c.pointee.report != nil {
      self.report = try unsafe Reading.message(c.pointee.report, "report")
    }
    if unsafe c.pointee.reason.len > 0 { self.reason = try unsafe Reading.text(c.pointee.reason, "reason") }
    if unsafe c.pointee.unreadable.len > 0 { self.unreadable = try unsafe Reading.text(c.pointee.unreadable, "unreadable") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__fail__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    unsafe c.pointee.token = token
    if !error.isEmpty {
      unsafe c.pointee.error = Writing.bytes(error)
    }
    unsafe c.pointee.outcome = .init(rawValue: .init(truncatingIfNeeded: outcome.rawValue))
    if let exitCode {
      unsafe c.pointee.exit_code_presence_case = .init(rawValue: 5)
      unsafe c.pointee.exit_code = exitCode
    }
    unsafe c.pointee.signal = signal
    switch next {
    case .retryAfter(let value):
      unsafe c.pointee.next_case = .init(rawValue: 7)
      unsafe c.pointee.retry_after = Writing.timeout(value)
    case .final(let value):
      unsafe c.pointee.next_case = .init(rawValue: 8)
      unsafe c.pointee.final = value ? 1 : 0
    case .snooze(let value):
      unsafe c.pointee.next_case = .init(rawValue: 9)
      unsafe c.pointee.snooze = Writing.timeout(value)
    case .hold(let value):
      unsafe c.pointee.next_case = .init(rawValue: 10)
      unsafe c.pointee.hold = Writing.message(value)
    case nil: break
    }
    if !result.isEmpty {
      unsafe c.pointee.result = Writing.bytes(result)
    }
    if !contentType.isEmpty {
      unsafe c.pointee.content_type = Writing.bytes(contentType)
    }
    if !events.isEmpty {
      unsafe c.pointee.n_events = events.count
      unsafe c.pointee.events = Writing.messages(events)
    }
    if let report {
      unsafe c.pointee.report = Writing.message(report)
    }
    if !reason.isEmpty {
      unsafe c.pointee.reason = Writing.bytes(reason)
    }
    if !unreadable.isEmpty {
      unsafe c.pointee.unreadable = Writing.bytes(unreadable)
    }
  }
}

extension Hold: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Hold
  public static var typeName: String { "carillon.v1.Hold" }
  public static var rules: MessageRules { MessageRules(203) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__hold()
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
    self.scope = Hold.Scope(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.scope.rawValue))
    if unsafe c.pointee.name.len > 0 { self.name = try unsafe Reading.text(c.pointee.name, "name") }
    if unsafe c.pointee.span != nil { self.span = try unsafe Reading.timeout(c.pointee.span, "span") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__hold__init(c)
    unsafe c.pointee.scope = .init(rawValue: .init(truncatingIfNeeded: scope.rawValue))
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if let span {
      unsafe c.pointee.span = Writing.timeout(span)
    }
  }
}

extension AttemptReport: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__AttemptReport
  public static var typeName: String { "carillon.v1.AttemptReport" }
  public static var rules: MessageRules { MessageRules(204) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__attempt_report()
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
    if unsafe c.pointee.duration != nil { self.duration = try unsafe Reading.timeout(c.pointee.duration, "duration") }
    if unsafe c.pointee.cpu_time != nil { self.cpuTime = try unsafe Reading.timeout(c.pointee.cpu_time, "cpu_time") }
    self.peakMemoryBytes = unsafe c.pointee.peak_memory_bytes
    if unsafe c.pointee.n_unenforced > 0 {
      self.unenforced = try unsafe Reading.texts(c.pointee.n_unenforced, c.pointee.unenforced, "unenforced")
    }
    self.logBytes = unsafe c.pointee.log_bytes
    self.logDroppedBytes = unsafe c.pointee.log_dropped_bytes
    self.noOutput = unsafe c.pointee.no_output != 0
    if unsafe c.pointee.n_outputs > 0 {
      self.outputs = try unsafe Reading.labels(c.pointee.n_outputs, "outputs") { place in unsafe (c.pointee.outputs[place]?.pointee.key, c.pointee.outputs[place]?.pointee.value) }
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__attempt_report__init(c)
    if let duration {
      unsafe c.pointee.duration = Writing.timeout(duration)
    }
    if let cpuTime {
      unsafe c.pointee.cpu_time = Writing.timeout(cpuTime)
    }
    unsafe c.pointee.peak_memory_bytes = peakMemoryBytes
    if !unenforced.isEmpty {
      unsafe c.pointee.n_unenforced = unenforced.count
      unsafe c.pointee.unenforced = Writing.all(unenforced)
    }
    unsafe c.pointee.log_bytes = logBytes
    unsafe c.pointee.log_dropped_bytes = logDroppedBytes
    unsafe c.pointee.no_output = noOutput ? 1 : 0
    if !outputs.isEmpty {
      unsafe c.pointee.n_outputs = outputs.count
      unsafe c.pointee.outputs = Writing.labels(outputs, Carillon__V1__AttemptReport__OutputsEntry.self) { entry, key, value in
        unsafe carillon__v1__attempt_report__outputs_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
  }
}

extension LogChunk: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__LogChunk
  public static var typeName: String { "carillon.v1.LogChunk" }
  public static var rules: MessageRules { MessageRules(205) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__log_chunk()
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
    self.offset = unsafe c.pointee.offset
    if unsafe c.pointee.data.len > 0 { self.data = unsafe Reading.bytes(c.pointee.data) }
    self.compression = LogChunk.Compression(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.compression.rawValue))
    self.uncompressedBytes = unsafe c.pointee.uncompressed_bytes
    self.token = unsafe c.pointee.token
    self.droppedBytes = unsafe c.pointee.dropped_bytes
    self.last = unsafe c.pointee.last != 0
    if unsafe c.pointee.text.len > 0 { self.text = try unsafe Reading.text(c.pointee.text, "text") }
    self.standardError = unsafe c.pointee.standard_error != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__log_chunk__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    unsafe c.pointee.attempt = attempt
    unsafe c.pointee.offset = offset
    if !data.isEmpty {
      unsafe c.pointee.data = Writing.bytes(data)
    }
    unsafe c.pointee.compression = .init(rawValue: .init(truncatingIfNeeded: compression.rawValue))
    unsafe c.pointee.uncompressed_bytes = uncompressedBytes
    unsafe c.pointee.token = token
    unsafe c.pointee.dropped_bytes = droppedBytes
    unsafe c.pointee.last = last ? 1 : 0
    if !text.isEmpty {
      unsafe c.pointee.text = Writing.bytes(text)
    }
    unsafe c.pointee.standard_error = standardError ? 1 : 0
  }
}

extension LogLines: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__LogLines
  public static var typeName: String { "carillon.v1.LogLines" }
  public static var rules: MessageRules { MessageRules(206) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__log_lines()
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
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__log_lines__init(c)
    if !lines.isEmpty {
      unsafe c.pointee.n_lines = lines.count
      unsafe c.pointee.lines = Writing.messages(lines)
    }
  }
}

extension Extend: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Extend
  public static var typeName: String { "carillon.v1.Extend" }
  public static var rules: MessageRules { MessageRules(207) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__extend()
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
    self.token = unsafe c.pointee.token
    if unsafe c.pointee.by != nil { self.by = try unsafe Reading.timeout(c.pointee.by, "by") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__extend__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    unsafe c.pointee.token = token
    if let by {
      unsafe c.pointee.by = Writing.timeout(by)
    }
  }
}

extension ProgressReport: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ProgressReport
  public static var typeName: String { "carillon.v1.ProgressReport" }
  public static var rules: MessageRules { MessageRules(208) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__progress_report()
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
    self.token = unsafe c.pointee.token
    self.percent = unsafe c.pointee.percent
    if unsafe c.pointee.message.len > 0 { self.message = try unsafe Reading.text(c.pointee.message, "message") }
    if unsafe c.pointee.stop_error.len > 0 { self.stopError = try unsafe Reading.text(c.pointee.stop_error, "stop_error") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__progress_report__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    unsafe c.pointee.token = token
    unsafe c.pointee.percent = percent
    if !message.isEmpty {
      unsafe c.pointee.message = Writing.bytes(message)
    }
    if !stopError.isEmpty {
      unsafe c.pointee.stop_error = Writing.bytes(stopError)
    }
  }
}

extension WorkRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__WorkRequest
  public static var typeName: String { "carillon.v1.WorkRequest" }
  public static var rules: MessageRules { MessageRules(209) }
  static var mayNest: Bool { true }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__work_request()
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
    self.sequence = unsafe c.pointee.sequence
    self.lastGrant = unsafe c.pointee.last_grant
    switch unsafe c.pointee.message_case.rawValue {
    case 3:
      self.message = .complete(try unsafe Reading.message(c.pointee.complete, "complete") ?? Complete())
    case 4:
      self.message = .fail(try unsafe Reading.message(c.pointee.fail, "fail") ?? Fail())
    case 5:
      self.message = .credit(try unsafe Reading.message(c.pointee.credit, "credit") ?? WorkRequest.Credit())
    case 6:
      self.message = .beat(try unsafe Reading.message(c.pointee.beat, "beat") ?? WorkRequest.Beat())
    case 7:
      self.message = .log(try unsafe Reading.message(c.pointee.log, "log") ?? LogChunk())
    case 8:
      self.message = .progress(try unsafe Reading.message(c.pointee.progress, "progress") ?? ProgressReport())
    case 9:
      self.message = .extend(try unsafe Reading.message(c.pointee.extend, "extend") ?? Extend())
    case 10:
      self.message = .hello(try unsafe Reading.message(c.pointee.hello, "hello") ?? Hello())
    case 11:
      self.message = .goodbye(try unsafe Reading.message(c.pointee.goodbye, "goodbye") ?? WorkRequest.Goodbye())
    case 12:
      self.message = .capabilities(try unsafe Reading.message(c.pointee.capabilities, "capabilities") ?? Capabilities())
    default: break
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__work_request__init(c)
    unsafe c.pointee.sequence = sequence
    unsafe c.pointee.last_grant = lastGrant
    switch message {
    case .complete(let value):
      unsafe c.pointee.message_case = .init(rawValue: 3)
      unsafe c.pointee.complete = Writing.message(value)
    case .fail(let value):
      unsafe c.pointee.message_case = .init(rawValue: 4)
      unsafe c.pointee.fail = Writing.message(value)
    case .credit(let value):
      unsafe c.pointee.message_case = .init(rawValue: 5)
      unsafe c.pointee.credit = Writing.message(value)
    case .beat(let value):
      unsafe c.pointee.message_case = .init(rawValue: 6)
      unsafe c.pointee.beat = Writing.message(value)
    case .log(let value):
      unsafe c.pointee.message_case = .init(rawValue: 7)
      unsafe c.pointee.log = Writing.message(value)
    case .progress(let value):
      unsafe c.pointee.message_case = .init(rawValue: 8)
      unsafe c.pointee.progress = Writing.message(value)
    case .extend(let value):
      unsafe c.pointee.message_case = .init(rawValue: 9)
      unsafe c.pointee.extend = Writing.message(value)
    case .hello(let value):
      unsafe c.pointee.message_case = .init(rawValue: 10)
      unsafe c.pointee.hello = Writing.message(value)
    case .goodbye(let value):
      unsafe c.pointee.message_case = .init(rawValue: 11)
      unsafe c.pointee.goodbye = Writing.message(value)
    case .capabilities(let value):
      unsafe c.pointee.message_case = .init(rawValue: 12)
      unsafe c.pointee.capabilities = Writing.message(value)
    case nil: break
    }
  }
}

extension WorkRequest.Credit: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__WorkRequest__Credit
  public static var typeName: String { "carillon.v1.WorkRequest.Credit" }
  public static var rules: MessageRules { MessageRules(210) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__work_request__credit()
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
    self.count = unsafe c.pointee.count
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__work_request__credit__init(c)
    unsafe c.pointee.count = count
  }
}

extension WorkRequest.Beat: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__WorkRequest__Beat
  public static var typeName: String { "carillon.v1.WorkRequest.Beat" }
  public static var rules: MessageRules { MessageRules(211) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__work_request__beat()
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
    if unsafe c.pointee.n_held > 0 {
      self.held = try unsafe Reading.messages(c.pointee.n_held, c.pointee.held, "held")
    }
    if unsafe c.pointee.problem.len > 0 { self.problem = try unsafe Reading.text(c.pointee.problem, "problem") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__work_request__beat__init(c)
    if !held.isEmpty {
      unsafe c.pointee.n_held = held.count
      unsafe c.pointee.held = Writing.messages(held)
    }
    if !problem.isEmpty {
      unsafe c.pointee.problem = Writing.bytes(problem)
    }
  }
}

extension WorkRequest.Goodbye: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__WorkRequest__Goodbye
  public static var typeName: String { "carillon.v1.WorkRequest.Goodbye" }
  public static var rules: MessageRules { MessageRules(212) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__work_request__goodbye()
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
    if unsafe c.pointee.reason.len > 0 { self.reason = try unsafe Reading.text(c.pointee.reason, "reason") }
    if unsafe c.pointee.n_returned > 0 {
      self.returned = try unsafe Reading.messages(c.pointee.n_returned, c.pointee.returned, "returned")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__work_request__goodbye__init(c)
    if !reason.isEmpty {
      unsafe c.pointee.reason = Writing.bytes(reason)
    }
    if !returned.isEmpty {
      unsafe c.pointee.n_returned = returned.count
      unsafe c.pointee.returned = Writing.messages(returned)
    }
  }
}

extension WorkResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__WorkResponse
  public static var typeName: String { "carillon.v1.WorkResponse" }
  public static var rules: MessageRules { MessageRules(213) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__work_response()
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
    switch unsafe c.pointee.message_case.rawValue {
    case 1:
      self.message = .lease(try unsafe Reading.message(c.pointee.lease, "lease") ?? Lease())
    case 2:
      self.message = .results(try unsafe Reading.message(c.pointee.results, "results") ?? WorkResponse.Results())
    case 3:
      self.message = .beat(try unsafe Reading.message(c.pointee.beat, "beat") ?? WorkResponse.Beat())
    case 4:
      self.message = .cancel(try unsafe Reading.message(c.pointee.cancel, "cancel") ?? WorkResponse.Cancel())
    case 5:
      self.message = .welcome(try unsafe Reading.message(c.pointee.welcome, "welcome") ?? Welcome())
    case 6:
      self.message = .drain(try unsafe Reading.message(c.pointee.drain, "drain") ?? WorkResponse.Drain())
    default: break
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__work_response__init(c)
    switch message {
    case .lease(let value):
      unsafe c.pointee.message_case = .init(rawValue: 1)
      unsafe c.pointee.lease = Writing.message(value)
    case .results(let value):
      unsafe c.pointee.message_case = .init(rawValue: 2)
      unsafe c.pointee.results = Writing.message(value)
    case .beat(let value):
      unsafe c.pointee.message_case = .init(rawValue: 3)
      unsafe c.pointee.beat = Writing.message(value)
    case .cancel(let value):
      unsafe c.pointee.message_case = .init(rawValue: 4)
      unsafe c.pointee.cancel = Writing.message(value)
    case .welcome(let value):
      unsafe c.pointee.message_case = .init(rawValue: 5)
      unsafe c.pointee.welcome = Writing.message(value)
    case .drain(let value):
      unsafe c.pointee.message_case = .init(rawValue: 6)
      unsafe c.pointee.drain = Writing.message(value)
    case nil: break
    }
  }
}

extension WorkResponse.Cancel: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__WorkResponse__Cancel
  public static var typeName: String { "carillon.v1.WorkResponse.Cancel" }
  public static var rules: MessageRules { MessageRules(214) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__work_response__cancel()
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
    self.token = unsafe c.pointee.token
    if unsafe c.pointee.reason.len > 0 { self.reason = try unsafe Reading.text(c.pointee.reason, "reason") }
    if unsafe c.pointee.grace != nil { self.grace = try unsafe Reading.timeout(c.pointee.grace, "grace") }
    self.void = unsafe c.pointee.void_ != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__work_response__cancel__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    unsafe c.pointee.token = token
    if !reason.isEmpty {
      unsafe c.pointee.reason = Writing.bytes(reason)
    }
    if let grace {
      unsafe c.pointee.grace = Writing.timeout(grace)
    }
    unsafe c.pointee.void_ = void ? 1 : 0
  }
}

extension WorkResponse.Result: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__WorkResponse__Result
  public static var typeName: String { "carillon.v1.WorkResponse.Result" }
  public static var rules: MessageRules { MessageRules(215) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__work_response__result()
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
    self.sequence = unsafe c.pointee.sequence
    if unsafe c.pointee.error != nil {
      self.error = try unsafe Reading.message(c.pointee.error, "error")
    }
    if unsafe c.pointee.n_created > 0 {
      self.created = try unsafe Reading.texts(c.pointee.n_created, c.pointee.created, "created")
    }
    self.index = unsafe c.pointee.index
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__work_response__result__init(c)
    unsafe c.pointee.sequence = sequence
    if let error {
      unsafe c.pointee.error = Writing.message(error)
    }
    if !created.isEmpty {
      unsafe c.pointee.n_created = created.count
      unsafe c.pointee.created = Writing.all(created)
    }
    unsafe c.pointee.index = index
  }
}

extension WorkResponse.Results: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__WorkResponse__Results
  public static var typeName: String { "carillon.v1.WorkResponse.Results" }
  public static var rules: MessageRules { MessageRules(216) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__work_response__results()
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
    if unsafe c.pointee.n_results > 0 {
      self.results = try unsafe Reading.messages(c.pointee.n_results, c.pointee.results, "results")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__work_response__results__init(c)
    if !results.isEmpty {
      unsafe c.pointee.n_results = results.count
      unsafe c.pointee.results = Writing.messages(results)
    }
  }
}

extension WorkResponse.Beat: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__WorkResponse__Beat
  public static var typeName: String { "carillon.v1.WorkResponse.Beat" }
  public static var rules: MessageRules { MessageRules(217) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__work_response__beat()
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
    self.confirmedSequence = unsafe c.pointee.confirmed_sequence
    if unsafe c.pointee.capabilities != nil {
      self.capabilities = try unsafe Reading.message(c.pointee.capabilities, "capabilities")
    }
    self.machineVersion = unsafe c.pointee.machine_version
    if unsafe c.pointee.n_stops > 0 {
      self.stops = try unsafe Reading.messages(c.pointee.n_stops, c.pointee.stops, "stops")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__work_response__beat__init(c)
    unsafe c.pointee.confirmed_sequence = confirmedSequence
    if let capabilities {
      unsafe c.pointee.capabilities = Writing.message(capabilities)
    }
    unsafe c.pointee.machine_version = machineVersion
    if !stops.isEmpty {
      unsafe c.pointee.n_stops = stops.count
      unsafe c.pointee.stops = Writing.messages(stops)
    }
  }
}

extension WorkResponse.Drain: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__WorkResponse__Drain
  public static var typeName: String { "carillon.v1.WorkResponse.Drain" }
  public static var rules: MessageRules { MessageRules(218) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__work_response__drain()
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
    if unsafe c.pointee.deadline_time != nil { self.deadlineTime = try unsafe Reading.instant(c.pointee.deadline_time, "deadline_time") }
    if unsafe c.pointee.note.len > 0 { self.note = try unsafe Reading.text(c.pointee.note, "note") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__work_response__drain__init(c)
    if let deadlineTime {
      unsafe c.pointee.deadline_time = Writing.instant(deadlineTime)
    }
    if !note.isEmpty {
      unsafe c.pointee.note = Writing.bytes(note)
    }
  }
}

extension OpenSessionRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__OpenSessionRequest
  public static var typeName: String { "carillon.v1.OpenSessionRequest" }
  public static var rules: MessageRules { MessageRules(219) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__open_session_request()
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
    if unsafe c.pointee.hello != nil {
      self.hello = try unsafe Reading.message(c.pointee.hello, "hello")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__open_session_request__init(c)
    if let hello {
      unsafe c.pointee.hello = Writing.message(hello)
    }
  }
}

extension OpenSessionResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__OpenSessionResponse
  public static var typeName: String { "carillon.v1.OpenSessionResponse" }
  public static var rules: MessageRules { MessageRules(220) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__open_session_response()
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
    if unsafe c.pointee.welcome != nil {
      self.welcome = try unsafe Reading.message(c.pointee.welcome, "welcome")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__open_session_response__init(c)
    if let welcome {
      unsafe c.pointee.welcome = Writing.message(welcome)
    }
  }
}

extension KeepAliveRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__KeepAliveRequest
  public static var typeName: String { "carillon.v1.KeepAliveRequest" }
  public static var rules: MessageRules { MessageRules(221) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__keep_alive_request()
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
    if unsafe c.pointee.session.len > 0 { self.session = try unsafe Reading.text(c.pointee.session, "session") }
    self.lastGrant = unsafe c.pointee.last_grant
    if unsafe c.pointee.n_held > 0 {
      self.held = try unsafe Reading.messages(c.pointee.n_held, c.pointee.held, "held")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__keep_alive_request__init(c)
    if !session.isEmpty {
      unsafe c.pointee.session = Writing.bytes(session)
    }
    unsafe c.pointee.last_grant = lastGrant
    if !held.isEmpty {
      unsafe c.pointee.n_held = held.count
      unsafe c.pointee.held = Writing.messages(held)
    }
  }
}

extension KeepAliveResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__KeepAliveResponse
  public static var typeName: String { "carillon.v1.KeepAliveResponse" }
  public static var rules: MessageRules { MessageRules(222) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__keep_alive_response()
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
    if unsafe c.pointee.ttl != nil { self.ttl = try unsafe Reading.timeout(c.pointee.ttl, "ttl") }
    if unsafe c.pointee.n_cancels > 0 {
      self.cancels = try unsafe Reading.messages(c.pointee.n_cancels, c.pointee.cancels, "cancels")
    }
    if unsafe c.pointee.drain != nil {
      self.drain = try unsafe Reading.message(c.pointee.drain, "drain")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__keep_alive_response__init(c)
    if let ttl {
      unsafe c.pointee.ttl = Writing.timeout(ttl)
    }
    if !cancels.isEmpty {
      unsafe c.pointee.n_cancels = cancels.count
      unsafe c.pointee.cancels = Writing.messages(cancels)
    }
    if let drain {
      unsafe c.pointee.drain = Writing.message(drain)
    }
  }
}

extension LeaseExecutionsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__LeaseExecutionsRequest
  public static var typeName: String { "carillon.v1.LeaseExecutionsRequest" }
  public static var rules: MessageRules { MessageRules(223) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__lease_executions_request()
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
    if unsafe c.pointee.session.len > 0 { self.session = try unsafe Reading.text(c.pointee.session, "session") }
    self.count = unsafe c.pointee.count
    self.lastGrant = unsafe c.pointee.last_grant
    if unsafe c.pointee.n_held > 0 {
      self.held = try unsafe Reading.messages(c.pointee.n_held, c.pointee.held, "held")
    }
    if unsafe c.pointee.wait != nil { self.wait = try unsafe Reading.timeout(c.pointee.wait, "wait") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__lease_executions_request__init(c)
    if !session.isEmpty {
      unsafe c.pointee.session = Writing.bytes(session)
    }
    unsafe c.pointee.count = count
    unsafe c.pointee.last_grant = lastGrant
    if !held.isEmpty {
      unsafe c.pointee.n_held = held.count
      unsafe c.pointee.held = Writing.messages(held)
    }
    if let wait {
      unsafe c.pointee.wait = Writing.timeout(wait)
    }
  }
}

extension LeaseExecutionsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__LeaseExecutionsResponse
  public static var typeName: String { "carillon.v1.LeaseExecutionsResponse" }
  public static var rules: MessageRules { MessageRules(224) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__lease_executions_response()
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
    if unsafe c.pointee.n_leases > 0 {
      self.leases = try unsafe Reading.messages(c.pointee.n_leases, c.pointee.leases, "leases")
    }
    if unsafe c.pointee.n_cancels > 0 {
      self.cancels = try unsafe Reading.messages(c.pointee.n_cancels, c.pointee.cancels, "cancels")
    }
    if unsafe c.pointee.drain != nil {
      self.drain = try unsafe Reading.message(c.pointee.drain, "drain")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__lease_executions_response__init(c)
    if !leases.isEmpty {
      unsafe c.pointee.n_leases = leases.count
      unsafe c.pointee.leases = Writing.messages(leases)
    }
    if !cancels.isEmpty {
      unsafe c.pointee.n_cancels = cancels.count
      unsafe c.pointee.cancels = Writing.messages(cancels)
    }
    if let drain {
      unsafe c.pointee.drain = Writing.message(drain)
    }
  }
}

extension ExtendLeaseRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ExtendLeaseRequest
  public static var typeName: String { "carillon.v1.ExtendLeaseRequest" }
  public static var rules: MessageRules { MessageRules(225) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__extend_lease_request()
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
    if unsafe c.pointee.session.len > 0 { self.session = try unsafe Reading.text(c.pointee.session, "session") }
    self.lastGrant = unsafe c.pointee.last_grant
    if unsafe c.pointee.extend != nil {
      self.extend = try unsafe Reading.message(c.pointee.extend, "extend")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__extend_lease_request__init(c)
    if !session.isEmpty {
      unsafe c.pointee.session = Writing.bytes(session)
    }
    unsafe c.pointee.last_grant = lastGrant
    if let extend {
      unsafe c.pointee.extend = Writing.message(extend)
    }
  }
}

extension ExtendLeaseResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ExtendLeaseResponse
  public static var typeName: String { "carillon.v1.ExtendLeaseResponse" }
  public static var rules: MessageRules { MessageRules(226) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__extend_lease_response()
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
    if unsafe c.pointee.deadline_time != nil { self.deadlineTime = try unsafe Reading.instant(c.pointee.deadline_time, "deadline_time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__extend_lease_response__init(c)
    if let deadlineTime {
      unsafe c.pointee.deadline_time = Writing.instant(deadlineTime)
    }
  }
}

extension CompleteExecutionRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CompleteExecutionRequest
  public static var typeName: String { "carillon.v1.CompleteExecutionRequest" }
  public static var rules: MessageRules { MessageRules(227) }
  static var mayNest: Bool { true }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__complete_execution_request()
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
    if unsafe c.pointee.session.len > 0 { self.session = try unsafe Reading.text(c.pointee.session, "session") }
    self.lastGrant = unsafe c.pointee.last_grant
    if unsafe c.pointee.complete != nil {
      self.complete = try unsafe Reading.message(c.pointee.complete, "complete")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__complete_execution_request__init(c)
    if !session.isEmpty {
      unsafe c.pointee.session = Writing.bytes(session)
    }
    unsafe c.pointee.last_grant = lastGrant
    if let complete {
      unsafe c.pointee.complete = Writing.message(complete)
    }
  }
}

extension CompleteExecutionResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CompleteExecutionResponse
  public static var typeName: String { "carillon.v1.CompleteExecutionResponse" }
  public static var rules: MessageRules { MessageRules(228) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__complete_execution_response()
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
    self.state = Execution.State(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.state.rawValue))
    if unsafe c.pointee.n_created > 0 {
      self.created = try unsafe Reading.texts(c.pointee.n_created, c.pointee.created, "created")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__complete_execution_response__init(c)
    unsafe c.pointee.state = .init(rawValue: .init(truncatingIfNeeded: state.rawValue))
    if !created.isEmpty {
      unsafe c.pointee.n_created = created.count
      unsafe c.pointee.created = Writing.all(created)
    }
  }
}

extension FailExecutionRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__FailExecutionRequest
  public static var typeName: String { "carillon.v1.FailExecutionRequest" }
  public static var rules: MessageRules { MessageRules(229) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__fail_execution_request()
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
    if unsafe c.pointee.session.len > 0 { self.session = try unsafe Reading.text(c.pointee.session, "session") }
    self.lastGrant = unsafe c.pointee.last_grant
    if unsafe c.pointee.fail != nil {
      self.fail = try unsafe Reading.message(c.pointee.fail, "fail")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__fail_execution_request__init(c)
    if !session.isEmpty {
      unsafe c.pointee.session = Writing.bytes(session)
    }
    unsafe c.pointee.last_grant = lastGrant
    if let fail {
      unsafe c.pointee.fail = Writing.message(fail)
    }
  }
}

extension FailExecutionResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__FailExecutionResponse
  public static var typeName: String { "carillon.v1.FailExecutionResponse" }
  public static var rules: MessageRules { MessageRules(230) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__fail_execution_response()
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
    self.state = Execution.State(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.state.rawValue))
    if unsafe c.pointee.next_attempt_time != nil { self.nextAttemptTime = try unsafe Reading.instant(c.pointee.next_attempt_time, "next_attempt_time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__fail_execution_response__init(c)
    unsafe c.pointee.state = .init(rawValue: .init(truncatingIfNeeded: state.rawValue))
    if let nextAttemptTime {
      unsafe c.pointee.next_attempt_time = Writing.instant(nextAttemptTime)
    }
  }
}

extension AppendLogsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__AppendLogsRequest
  public static var typeName: String { "carillon.v1.AppendLogsRequest" }
  public static var rules: MessageRules { MessageRules(231) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__append_logs_request()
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
    if unsafe c.pointee.session.len > 0 { self.session = try unsafe Reading.text(c.pointee.session, "session") }
    self.lastGrant = unsafe c.pointee.last_grant
    if unsafe c.pointee.chunk != nil {
      self.chunk = try unsafe Reading.message(c.pointee.chunk, "chunk")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__append_logs_request__init(c)
    if !session.isEmpty {
      unsafe c.pointee.session = Writing.bytes(session)
    }
    unsafe c.pointee.last_grant = lastGrant
    if let chunk {
      unsafe c.pointee.chunk = Writing.message(chunk)
    }
  }
}

extension AppendLogsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__AppendLogsResponse
  public static var typeName: String { "carillon.v1.AppendLogsResponse" }
  public static var rules: MessageRules { MessageRules(232) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__append_logs_response()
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
    self.nextOffset = unsafe c.pointee.next_offset
    self.full = unsafe c.pointee.full != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__append_logs_response__init(c)
    unsafe c.pointee.next_offset = nextOffset
    unsafe c.pointee.full = full ? 1 : 0
  }
}

extension ReportProgressRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ReportProgressRequest
  public static var typeName: String { "carillon.v1.ReportProgressRequest" }
  public static var rules: MessageRules { MessageRules(233) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__report_progress_request()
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
    if unsafe c.pointee.session.len > 0 { self.session = try unsafe Reading.text(c.pointee.session, "session") }
    self.lastGrant = unsafe c.pointee.last_grant
    if unsafe c.pointee.progress != nil {
      self.progress = try unsafe Reading.message(c.pointee.progress, "progress")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__report_progress_request__init(c)
    if !session.isEmpty {
      unsafe c.pointee.session = Writing.bytes(session)
    }
    unsafe c.pointee.last_grant = lastGrant
    if let progress {
      unsafe c.pointee.progress = Writing.message(progress)
    }
  }
}

extension ReportProgressResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ReportProgressResponse
  public static var typeName: String { "carillon.v1.ReportProgressResponse" }
  public static var rules: MessageRules { MessageRules(234) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__report_progress_response()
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
    self.cancelling = unsafe c.pointee.cancelling != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__report_progress_response__init(c)
    unsafe c.pointee.cancelling = cancelling ? 1 : 0
  }
}

extension CloseSessionRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CloseSessionRequest
  public static var typeName: String { "carillon.v1.CloseSessionRequest" }
  public static var rules: MessageRules { MessageRules(235) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__close_session_request()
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
    if unsafe c.pointee.session.len > 0 { self.session = try unsafe Reading.text(c.pointee.session, "session") }
    self.lastGrant = unsafe c.pointee.last_grant
    if unsafe c.pointee.n_returned > 0 {
      self.returned = try unsafe Reading.messages(c.pointee.n_returned, c.pointee.returned, "returned")
    }
    if unsafe c.pointee.reason.len > 0 { self.reason = try unsafe Reading.text(c.pointee.reason, "reason") }
    if unsafe c.pointee.crash != nil {
      self.crash = try unsafe Reading.message(c.pointee.crash, "crash")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__close_session_request__init(c)
    if !session.isEmpty {
      unsafe c.pointee.session = Writing.bytes(session)
    }
    unsafe c.pointee.last_grant = lastGrant
    if !returned.isEmpty {
      unsafe c.pointee.n_returned = returned.count
      unsafe c.pointee.returned = Writing.messages(returned)
    }
    if !reason.isEmpty {
      unsafe c.pointee.reason = Writing.bytes(reason)
    }
    if let crash {
      unsafe c.pointee.crash = Writing.message(crash)
    }
  }
}

extension CrashReport: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CrashReport
  public static var typeName: String { "carillon.v1.CrashReport" }
  public static var rules: MessageRules { MessageRules(236) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__crash_report()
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
    self.evidence = CrashReport.Evidence(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.evidence.rawValue))
    if unsafe c.pointee.name.len > 0 { self.name = try unsafe Reading.text(c.pointee.name, "name") }
    if unsafe c.pointee.host.len > 0 { self.host = try unsafe Reading.text(c.pointee.host, "host") }
    self.process = unsafe c.pointee.process
    if unsafe c.pointee.n_unstopped_tokens > 0 {
      self.unstoppedTokens = unsafe Reading.numbers(c.pointee.n_unstopped_tokens, c.pointee.unstopped_tokens)
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__crash_report__init(c)
    unsafe c.pointee.evidence = .init(rawValue: .init(truncatingIfNeeded: evidence.rawValue))
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
    unsafe c.pointee.process = process
    if !unstoppedTokens.isEmpty {
      unsafe c.pointee.n_unstopped_tokens = unstoppedTokens.count
      unsafe c.pointee.unstopped_tokens = Writing.numbers(unstoppedTokens)
    }
  }
}

extension Worker: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Worker
  public static var typeName: String { "carillon.v1.Worker" }
  public static var rules: MessageRules { MessageRules(237) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__worker()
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
    if unsafe c.pointee.id.len > 0 { self.id = try unsafe Reading.text(c.pointee.id, "id") }
    self.version = unsafe c.pointee.version
    self.state = Worker.State(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.state.rawValue))
    if unsafe c.pointee.software_version.len > 0 { self.softwareVersion = try unsafe Reading.text(c.pointee.software_version, "software_version") }
    if unsafe c.pointee.n_queues > 0 {
      self.queues = try unsafe Reading.texts(c.pointee.n_queues, c.pointee.queues, "queues")
    }
    if unsafe c.pointee.n_handlers > 0 {
      self.handlers = try unsafe Reading.messages(c.pointee.n_handlers, c.pointee.handlers, "handlers")
    }
    self.capacity = unsafe c.pointee.capacity
    self.busy = unsafe c.pointee.busy
    if unsafe c.pointee.n_leases > 0 {
      self.leases = try unsafe Reading.messages(c.pointee.n_leases, c.pointee.leases, "leases")
    }
    if unsafe c.pointee.seen_time != nil { self.seenTime = try unsafe Reading.instant(c.pointee.seen_time, "seen_time") }
    if unsafe c.pointee.n_isolation > 0 {
      self.isolation = try unsafe Reading.texts(c.pointee.n_isolation, c.pointee.isolation, "isolation")
    }
    if unsafe c.pointee.drain != nil {
      self.drain = try unsafe Reading.message(c.pointee.drain, "drain")
    }
    if unsafe c.pointee.create_time != nil { self.createTime = try unsafe Reading.instant(c.pointee.create_time, "create_time") }
    if unsafe c.pointee.n_labels > 0 {
      self.labels = try unsafe Reading.labels(c.pointee.n_labels, "labels") { place in unsafe (c.pointee.labels[place]?.pointee.key, c.pointee.labels[place]?.pointee.value) }
    }
    if unsafe c.pointee.creator.len > 0 { self.creator = try unsafe Reading.text(c.pointee.creator, "creator") }
    if unsafe c.pointee.host.len > 0 { self.host = try unsafe Reading.text(c.pointee.host, "host") }
    self.process = unsafe c.pointee.process
    if unsafe c.pointee.ttl != nil { self.ttl = try unsafe Reading.timeout(c.pointee.ttl, "ttl") }
    if unsafe c.pointee.capabilities != nil {
      self.capabilities = try unsafe Reading.message(c.pointee.capabilities, "capabilities")
    }
    if unsafe c.pointee.problem.len > 0 { self.problem = try unsafe Reading.text(c.pointee.problem, "problem") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__worker__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    unsafe c.pointee.version = version
    unsafe c.pointee.state = .init(rawValue: .init(truncatingIfNeeded: state.rawValue))
    if !softwareVersion.isEmpty {
      unsafe c.pointee.software_version = Writing.bytes(softwareVersion)
    }
    if !queues.isEmpty {
      unsafe c.pointee.n_queues = queues.count
      unsafe c.pointee.queues = Writing.all(queues)
    }
    if !handlers.isEmpty {
      unsafe c.pointee.n_handlers = handlers.count
      unsafe c.pointee.handlers = Writing.messages(handlers)
    }
    unsafe c.pointee.capacity = capacity
    unsafe c.pointee.busy = busy
    if !leases.isEmpty {
      unsafe c.pointee.n_leases = leases.count
      unsafe c.pointee.leases = Writing.messages(leases)
    }
    if let seenTime {
      unsafe c.pointee.seen_time = Writing.instant(seenTime)
    }
    if !isolation.isEmpty {
      unsafe c.pointee.n_isolation = isolation.count
      unsafe c.pointee.isolation = Writing.all(isolation)
    }
    if let drain {
      unsafe c.pointee.drain = Writing.message(drain)
    }
    if let createTime {
      unsafe c.pointee.create_time = Writing.instant(createTime)
    }
    if !labels.isEmpty {
      unsafe c.pointee.n_labels = labels.count
      unsafe c.pointee.labels = Writing.labels(labels, Carillon__V1__Worker__LabelsEntry.self) { entry, key, value in
        unsafe carillon__v1__worker__labels_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if !creator.isEmpty {
      unsafe c.pointee.creator = Writing.bytes(creator)
    }
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
    unsafe c.pointee.process = process
    if let ttl {
      unsafe c.pointee.ttl = Writing.timeout(ttl)
    }
    if let capabilities {
      unsafe c.pointee.capabilities = Writing.message(capabilities)
    }
    if !problem.isEmpty {
      unsafe c.pointee.problem = Writing.bytes(problem)
    }
  }
}

extension ListWorkersRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListWorkersRequest
  public static var typeName: String { "carillon.v1.ListWorkersRequest" }
  public static var rules: MessageRules { MessageRules(238) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_workers_request()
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
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_workers_request__init(c)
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
  }
}

extension ListWorkersResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListWorkersResponse
  public static var typeName: String { "carillon.v1.ListWorkersResponse" }
  public static var rules: MessageRules { MessageRules(239) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_workers_response()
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
    if unsafe c.pointee.n_workers > 0 {
      self.workers = try unsafe Reading.messages(c.pointee.n_workers, c.pointee.workers, "workers")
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
    unsafe carillon__v1__list_workers_response__init(c)
    if !workers.isEmpty {
      unsafe c.pointee.n_workers = workers.count
      unsafe c.pointee.workers = Writing.messages(workers)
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

extension GetWorkerRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetWorkerRequest
  public static var typeName: String { "carillon.v1.GetWorkerRequest" }
  public static var rules: MessageRules { MessageRules(240) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_worker_request()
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
    if unsafe c.pointee.worker.len > 0 { self.worker = try unsafe Reading.text(c.pointee.worker, "worker") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_worker_request__init(c)
    if !worker.isEmpty {
      unsafe c.pointee.worker = Writing.bytes(worker)
    }
  }
}

extension DrainWorkerRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DrainWorkerRequest
  public static var typeName: String { "carillon.v1.DrainWorkerRequest" }
  public static var rules: MessageRules { MessageRules(241) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__drain_worker_request()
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
    if unsafe c.pointee.worker.len > 0 { self.worker = try unsafe Reading.text(c.pointee.worker, "worker") }
    if unsafe c.pointee.deadline != nil { self.deadline = try unsafe Reading.timeout(c.pointee.deadline, "deadline") }
    if unsafe c.pointee.note.len > 0 { self.note = try unsafe Reading.text(c.pointee.note, "note") }
    self.undo = unsafe c.pointee.undo != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__drain_worker_request__init(c)
    if !worker.isEmpty {
      unsafe c.pointee.worker = Writing.bytes(worker)
    }
    if let deadline {
      unsafe c.pointee.deadline = Writing.timeout(deadline)
    }
    if !note.isEmpty {
      unsafe c.pointee.note = Writing.bytes(note)
    }
    unsafe c.pointee.undo = undo ? 1 : 0
  }
}

extension InheritedValues: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__InheritedValues
  public static var typeName: String { "carillon.v1.InheritedValues" }
  public static var rules: MessageRules { MessageRules(242) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__inherited_values()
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
    if unsafe c.pointee.schema.len > 0 { self.schema = unsafe Reading.bytes(c.pointee.schema) }
    if unsafe c.pointee.values.len > 0 { self.values = unsafe Reading.bytes(c.pointee.values) }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__inherited_values__init(c)
    if !schema.isEmpty {
      unsafe c.pointee.schema = Writing.bytes(schema)
    }
    if !values.isEmpty {
      unsafe c.pointee.values = Writing.bytes(values)
    }
  }
}

extension ReportRunRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ReportRunRequest
  public static var typeName: String { "carillon.v1.ReportRunRequest" }
  public static var rules: MessageRules { MessageRules(243) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__report_run_request()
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
    if unsafe c.pointee.run_id.len > 0 { self.runId = try unsafe Reading.text(c.pointee.run_id, "run_id") }
    if unsafe c.pointee.host.len > 0 { self.host = try unsafe Reading.text(c.pointee.host, "host") }
    if unsafe c.pointee.start_time != nil { self.startTime = try unsafe Reading.instant(c.pointee.start_time, "start_time") }
    if unsafe c.pointee.duration != nil { self.duration = try unsafe Reading.timeout(c.pointee.duration, "duration") }
    self.exitCode = unsafe c.pointee.exit_code
    self.signal = unsafe c.pointee.signal
    self.lost = unsafe c.pointee.lost != 0
    if unsafe c.pointee.error.len > 0 { self.error = try unsafe Reading.text(c.pointee.error, "error") }
    if unsafe c.pointee.log.len > 0 { self.log = unsafe Reading.bytes(c.pointee.log) }
    if unsafe c.pointee.log_text.len > 0 { self.logText = try unsafe Reading.text(c.pointee.log_text, "log_text") }
    self.noOutput = unsafe c.pointee.no_output != 0
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__report_run_request__init(c)
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    if !runId.isEmpty {
      unsafe c.pointee.run_id = Writing.bytes(runId)
    }
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
    if let startTime {
      unsafe c.pointee.start_time = Writing.instant(startTime)
    }
    if let duration {
      unsafe c.pointee.duration = Writing.timeout(duration)
    }
    unsafe c.pointee.exit_code = exitCode
    unsafe c.pointee.signal = signal
    unsafe c.pointee.lost = lost ? 1 : 0
    if !error.isEmpty {
      unsafe c.pointee.error = Writing.bytes(error)
    }
    if !log.isEmpty {
      unsafe c.pointee.log = Writing.bytes(log)
    }
    if !logText.isEmpty {
      unsafe c.pointee.log_text = Writing.bytes(logText)
    }
    unsafe c.pointee.no_output = noOutput ? 1 : 0
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension ReportRunResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ReportRunResponse
  public static var typeName: String { "carillon.v1.ReportRunResponse" }
  public static var rules: MessageRules { MessageRules(244) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__report_run_response()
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
    unsafe carillon__v1__report_run_response__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
  }
}
