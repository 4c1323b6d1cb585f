// Made by tools/generate from proto/carillon/v1/jobs.proto; do not edit.
// swift-format-ignore-file
internal import CWireMessages
internal import CProtobufC
public import Units

/// The definition of a command, handler or flow, with the rules for running it.
///
/// An execution keeps the version of the job that it was created with, with two exceptions: waiting
/// executions follow a change of the placement, and waiting executions of a module's job follow the
/// newest version. Neither exception applies once a run is fixed, which happens when it is approved or
/// when its first step, host or child can start.
public struct Job: WireMessage {
  /// What a step with `when: failure` belongs to.
  public enum CleanupScope: WireEnum {
    case unspecified
    /// The step belongs to the run. If it undoes work, it waits for the run's outcome. A step that needs it
    /// depends on the steps before it.
    case run
    /// The step handles only the steps before it. A step that needs nothing else is skipped with it.
    case needs
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .run
      case 2: self = .needs
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .run: 1
      case .needs: 2
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "CLEANUP_SCOPE_UNSPECIFIED"
      case .run: "RUN"
      case .needs: "NEEDS"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .run, .needs]
  }

  /// The job's name: letters, digits, dots, dashes and underscores. Required.
  public var name: String = ""
  /// Output only. The unique ID of the job.
  public var id: String = ""
  /// Output only. The version of the job, which increases with each change.
  public var version: UInt64 = 0
  /// The module whose files the job runs, by name or ID.
  ///
  /// The job uses each new version of the module, does not run while the module is disabled, and is
  /// deleted when the module is deleted.
  public var module: String = ""
  /// The code to run: a file in the module, a function in a file (`jobs/sync.py#run`), or the name of a
  /// handler that workers provide.
  ///
  /// A job needs a handler, a command or steps.
  public var handler: String = ""
  public var enabled: Bool?
  /// A description of what the job does.
  public var description: String = ""
  /// The queue in which the job's executions wait. Default: the queue named `default`.
  public var queue: String = ""
  /// The priority, from 1 (highest) to 9 (lowest). Default: 5.
  public var priority: UInt32 = 0
  /// JSON that is passed to every execution.
  ///
  /// A handler reads it from the file `$CARILLON_CONFIG`.
  public var config: Bytes = []
  /// When a failed attempt is retried.
  public var retry: RetryPolicy?
  /// Time limits for attempts and executions.
  public var timeouts: Timeouts?
  /// Limits on the number of executions that run at the same time.
  public var concurrency: Concurrency?
  /// When the job runs: a cron expression (minute, hour, day, month and weekday), `@every 10m`, `@daily`
  /// or `@reboot`.
  ///
  /// This field is the job's schedule named `default`. Clearing it deletes that schedule.
  public var schedule: String = ""
  /// The IANA time zone of the schedule, such as Europe/Berlin. Default: UTC.
  public var zone: String = ""
  /// Output only. When the job was created.
  public var createTime: Instant?
  /// Output only. When the job was last changed.
  public var updateTime: Instant?
  /// Labels for finding the job in lists.
  public var labels: [Label] = []
  /// Output only. The principal that created the job.
  public var creator: String = ""
  /// The maximum rate at which attempts start, such as 10/s or 100/5m. Starts are evenly spaced.
  public var rate: RateLimit? {
    get { rateBox?.value }
    set { rateBox = newValue.map { Box($0) } }
  }
  private var rateBox: Box<RateLimit>?
  /// What happens to a new execution when another one already holds its deduplication key.
  ///
  /// Without `key_pointer`, `key` or a request's `dedup_key`, executions with equal payloads are duplicates.
  public var deduplication: Deduplication? {
    get { deduplicationBox?.value }
    set { deduplicationBox = newValue.map { Box($0) } }
  }
  private var deduplicationBox: Box<Deduplication>?
  /// The workers that may run the job.
  public var placement: Placement?
  /// How many of the matching hosts run the job: `all`, a number, or `one` (an ordinary run on a single
  /// host). Default: one.
  public var target: Target? {
    get { targetBox?.value }
    set { targetBox = newValue.map { Box($0) } }
  }
  private var targetBox: Box<Target>?
  /// Resource limits for each attempt.
  public var resources: ResourceLimits? {
    get { resourcesBox?.value }
    set { resourcesBox = newValue.map { Box($0) } }
  }
  private var resourcesBox: Box<ResourceLimits>?
  /// A JSON Schema (2020-12) that every payload must satisfy.
  ///
  /// A top-level property with `"x-variable": true` is a parameter: the job receives its value, or else
  /// its `default`, in the environment variable of that name.
  public var payloadSchema: Bytes = []
  /// Make each execution wait until somebody with this role approves it.
  public var approval: Approval? {
    get { approvalBox?.value }
    set { approvalBox = newValue.map { Box($0) } }
  }
  private var approvalBox: Box<Approval>?
  /// How long the job's finished executions are kept. The cluster's settings apply to whatever is not set
  /// here.
  public var retention: Retention? {
    get { retentionBox?.value }
    set { retentionBox = newValue.map { Box($0) } }
  }
  private var retentionBox: Box<Retention>?
  /// The secrets that the job receives.
  public var secrets: [SecretReference] = []
  /// Up to 8 pools from which each attempt takes units. An attempt starts only when all the units that it
  /// needs are free.
  public var pools: [PoolClaim] = []
  /// A JSON pointer to a key in the payload, such as /tenant. Executions with different keys take turns to
  /// start.
  public var fairnessPointer: String = ""
  /// The weight, from 1 to 1000, of a fairness key that has no weight of its own. A key with twice the
  /// weight gets twice as many starts. Default: 1.
  public var fairnessWeight: UInt32 = 0
  /// How much log output each attempt keeps.
  public var logs: LogPolicy?
  /// What happens when a step, a child execution or one host's part of a multi-host run does not succeed.
  /// Default: `continue` for a job that runs on multiple hosts, otherwise `fail-parent`.
  public var childPolicy: Execution.ChildPolicy = .unspecified
  /// Up to four execution labels to index for fast searches. If you add a JSON pointer, the label's value
  /// is read from that place in the payload.
  public var indexedLabels: [IndexedLabel] = []
  /// A shell command line or a script, to run instead of a handler.
  ///
  /// It is run by `shell`, unless it begins with `#!`. By default, a command has no timeout, no retries
  /// and no limit on the size of files.
  public var command: String = ""
  /// The absolute path of the shell that runs the command. Default: /bin/sh.
  public var shell: String = ""
  /// The standard input of the command. Default: the payload.
  public var input: String = ""
  /// Environment variables for the command or handler. Their values are not expanded.
  public var environment: [Label] = []
  /// The absolute path of the working directory. Default: the user's home for a command, and a new
  /// directory for a handler.
  public var directory: String = ""
  /// The user that the job runs as. Default: the worker's user.
  ///
  /// Executions wait for a worker that is allowed to switch to this user.
  public var user: String = ""
  /// Wait for background processes to exit instead of killing them.
  public var waitForBackground: Bool = false
  /// Run once on each eligible host after the host has booted, like `@reboot` in cron.
  public var atBoot: Bool = false
  /// After an outage, start the late runs of all jobs in this group in their scheduled order.
  ///
  /// A late run waits for each earlier run to end, but at most for the time between their scheduled times.
  /// A run that is on time waits only for one that started late. Each module has its own groups.
  public var orderGroup: String = ""
  /// The isolation mode, which decides whether the job runs in a sandbox. Default: `host`.
  public var isolation: Isolation.Mode = .unspecified
  /// Absolute paths that a sandboxed job may write to, in addition to its own directory.
  public var writablePaths: [String] = []
  /// What is masked in the job's logs, in addition to its secrets.
  public var masking: MaskingPolicy?
  /// Who is notified when the job is unhealthy, and about what.
  public var notify: NotifyPolicy? {
    get { notifyBox?.value }
    set { notifyBox = newValue.map { Box($0) } }
  }
  private var notifyBox: Box<NotifyPolicy>?
  /// Up to 100 steps to run instead of a command or handler. Each step runs a command or another job,
  /// and starts after the steps that it depends on.
  ///
  /// If the job also runs on several hosts, all of its steps run on each host.
  public var steps: [FlowStep] = []
  /// Leave background processes running after the command has exited, as cron does.
  ///
  /// The attempt ends when its command exits. This field cannot be combined with `wait_for_background` or
  /// a sandbox.
  public var keepBackground: Bool = false
  /// Exit codes from 1 to 255 that count as success, in addition to 0.
  public var successExitCodes: [Int32] = []
  /// Hashes of what `clusterctl import` last imported, which let the next import tell a change in the file
  /// from an operator's edit. Other clients pass this field on unchanged.
  ///
  /// If a job has this field and was created disabled, you can still run the job manually to try it out.
  /// Its scheduled runs are skipped.
  public var importRecord: String = ""
  /// The launcher that runs the command, such as `podman`, `ssh` or `http`. Without a launcher, the command
  /// runs on the worker's host.
  ///
  /// Executions wait for a worker that has the launcher. Steps with a command also use it.
  public var launcher: String = ""
  /// The launcher's options, such as `image=reports:3` for `podman` or `host=db1` for `ssh`.
  public var launcherOptions: [Label] = []
  /// Keep the process of a handler function for the job's next attempts, so that they start faster.
  ///
  /// A process serves one version of the job with one set of secrets, one attempt at a time. It ends
  /// after an attempt that fails or is stopped, and after a minute without an attempt.
  public var reuse: Bool = false
  /// Give each run a directory that the steps on its host share. The run then never moves.
  ///
  /// The directory is named in `$CARILLON_WORKSPACE`. A step that runs another job sees it only if that job
  /// also has this setting. It is removed when the run completes, and is otherwise kept for 24 hours.
  public var workspace: Bool = false
  public var edition: UInt32?
  public var stopOnError: Bool?
  public var mayMove: Bool?
  public var inheritValues: Bool?
  public var strictOutputs: Bool?
  public var repeatOnChange: Bool?
  /// Set `undoes: none` on a step that only reports a failure.
  public var cleanupScope: Job.CleanupScope = .unspecified
  public var sshHosts: Bool?
  /// The command reboots its host. The attempt succeeds when the host is back with a new boot ID.
  ///
  /// The attempt fails if the command does, or if the host has not booted within the attempt's timeout, or
  /// within 30 minutes if there is none. In a flow, set the field on the step that reboots.
  public var expectReboot: Bool = false
  public var interruptionUsesRetry: Bool?
  public var exactIntegers: Bool?
  public var awaitWork: Bool?
  /// Run the job for each event with this name, such as `vm.created`. In a pattern, `*` matches one part,
  /// and a trailing `**` matches one or more.
  ///
  /// Such a job is a listener. If a manifest lists the job under `listeners`, and this field is empty, the
  /// manifest's event and options apply.
  public var event: String = ""
  /// A filter that selects the events that start the job, such as `payload.size > 10`.
  public var filter: String = ""
  /// Keep at most one unfinished execution for each event key. When it ends, one more starts with the
  /// newest event that arrived in the meantime.
  public var coalesce: Bool = false
  /// How many more times, up to 1000, the job may run for events that its own execution caused, directly
  /// or through other listeners. Default: 0.
  public var reenter: UInt32 = 0
  public var includeParts: Bool?
  /// Only watch the job: something else starts it, such as cron, and reports each run.
  ///
  /// The cluster never starts a watched job, and its schedules say when a run is expected. Settings for
  /// starting and stopping runs, such as retries and timeouts, apply once the job is no longer watched.
  public var watched: Bool = false
  /// Output only. The time of the job's next scheduled run.
  public var nextRunTime: Instant?
  /// Output only. When the job last ran.
  public var lastRunTime: Instant?
  /// Output only. The state of the execution that ended most recently.
  public var lastState: Execution.State = .unspecified
  /// Output only. The ID of the job's last execution.
  public var lastExecution: String = ""
  /// Output only. The hash of the bundle that new executions use.
  public var bundle: String = ""
  /// Output only. The number of the job's executions that are WAITING, that are RUNNING, and that have
  /// ended in each final state. A run with its hosts, items and command steps counts once.
  public var counts: [Count] = []
  /// Output only. The median duration of the last five attempts that completed.
  public var usualDuration: TimeSpan?
  /// Output only. Human-readable warnings, such as a disabled module that prevents the job from running.
  public var warnings: [String] = []
  /// Output only. Who disabled the job, when and why. It is absent if the job is disabled by its own
  /// definition.
  public var disabled: Pause? {
    get { disabledBox?.value }
    set { disabledBox = newValue.map { Box($0) } }
  }
  private var disabledBox: Box<Pause>?
  /// Output only. The most recent execution that ended as COMPLETED.
  public var lastSuccess: EndedExecution?
  /// Output only. The most recent execution that ended as FAILED, TIMEOUT or EXPIRED.
  public var lastFailure: EndedExecution?
  /// Output only. The runtime that a worker needs if the handler is a function: `typescript`,
  /// `javascript` or `python`.
  public var runtime: String = ""
  /// Output only. Whether the run at `next_run_time` will be skipped because of SkipDueTimes.
  public var nextRunSkipped: Bool = false
  /// Output only. The `owner` of the ApplyJobs call that created the job.
  public var owner: String = ""
  /// Output only. The job's health. Only GetJob and ListJobs set this field.
  public var health: JobHealth? {
    get { healthBox?.value }
    set { healthBox = newValue.map { Box($0) } }
  }
  private var healthBox: Box<JobHealth>?
  /// Output only. The entries of `warnings` with their codes, in the same order.
  public var warningDetails: [Warning] = []
  /// Output only. The names of up to 100 jobs that have a step that runs this job. Only GetJob sets this
  /// field.
  public var usedBy: [String] = []
  /// Output only. The machine version whose defaults the definition has, or 0 for those before version 13.
  public var defaultsVersion: UInt32 = 0

  public init(name: String = "", id: String = "", version: UInt64 = 0, module: String = "", handler: String = "", enabled: Bool? = nil, description: String = "", queue: String = "", priority: UInt32 = 0, config: Bytes = [], retry: RetryPolicy? = nil, timeouts: Timeouts? = nil, concurrency: Concurrency? = nil, schedule: String = "", zone: String = "", createTime: Instant? = nil, updateTime: Instant? = nil, labels: [Label] = [], creator: String = "", rate: RateLimit? = nil, deduplication: Deduplication? = nil, placement: Placement? = nil, target: Target? = nil, resources: ResourceLimits? = nil, payloadSchema: Bytes = [], approval: Approval? = nil, retention: Retention? = nil, secrets: [SecretReference] = [], pools: [PoolClaim] = [], fairnessPointer: String = "", fairnessWeight: UInt32 = 0, logs: LogPolicy? = nil, childPolicy: Execution.ChildPolicy = .unspecified, indexedLabels: [IndexedLabel] = [], command: String = "", shell: String = "", input: String = "", environment: [Label] = [], directory: String = "", user: String = "", waitForBackground: Bool = false, atBoot: Bool = false, orderGroup: String = "", isolation: Isolation.Mode = .unspecified, writablePaths: [String] = [], masking: MaskingPolicy? = nil, notify: NotifyPolicy? = nil, steps: [FlowStep] = [], keepBackground: Bool = false, successExitCodes: [Int32] = [], importRecord: String = "", launcher: String = "", launcherOptions: [Label] = [], reuse: Bool = false, workspace: Bool = false, edition: UInt32? = nil, stopOnError: Bool? = nil, mayMove: Bool? = nil, inheritValues: Bool? = nil, strictOutputs: Bool? = nil, repeatOnChange: Bool? = nil, cleanupScope: Job.CleanupScope = .unspecified, sshHosts: Bool? = nil, expectReboot: Bool = false, interruptionUsesRetry: Bool? = nil, exactIntegers: Bool? = nil, awaitWork: Bool? = nil, event: String = "", filter: String = "", coalesce: Bool = false, reenter: UInt32 = 0, includeParts: Bool? = nil, watched: Bool = false, nextRunTime: Instant? = nil, lastRunTime: Instant? = nil, lastState: Execution.State = .unspecified, lastExecution: String = "", bundle: String = "", counts: [Count] = [], usualDuration: TimeSpan? = nil, warnings: [String] = [], disabled: Pause? = nil, lastSuccess: EndedExecution? = nil, lastFailure: EndedExecution? = nil, runtime: String = "", nextRunSkipped: Bool = false, owner: String = "", health: JobHealth? = nil, warningDetails: [Warning] = [], usedBy: [String] = [], defaultsVersion: UInt32 = 0) {
    self.name = name
    self.id = id
    self.version = version
    self.module = module
    self.handler = handler
    self.enabled = enabled
    self.description = description
    self.queue = queue
    self.priority = priority
    self.config = config
    self.retry = retry
    self.timeouts = timeouts
    self.concurrency = concurrency
    self.schedule = schedule
    self.zone = zone
    self.createTime = createTime
    self.updateTime = updateTime
    self.labels = labels
    self.creator = creator
    self.placement = placement
    self.payloadSchema = payloadSchema
    self.secrets = secrets
    self.pools = pools
    self.fairnessPointer = fairnessPointer
    self.fairnessWeight = fairnessWeight
    self.logs = logs
    self.childPolicy = childPolicy
    self.indexedLabels = indexedLabels
    self.command = command
    self.shell = shell
    self.input = input
    self.environment = environment
    self.directory = directory
    self.user = user
    self.waitForBackground = waitForBackground
    self.atBoot = atBoot
    self.orderGroup = orderGroup
    self.isolation = isolation
    self.writablePaths = writablePaths
    self.masking = masking
    self.steps = steps
    self.keepBackground = keepBackground
    self.successExitCodes = successExitCodes
    self.importRecord = importRecord
    self.launcher = launcher
    self.launcherOptions = launcherOptions
    self.reuse = reuse
    self.workspace = workspace
    self.edition = edition
    self.stopOnError = stopOnError
    self.mayMove = mayMove
    self.inheritValues = inheritValues
    self.strictOutputs = strictOutputs
    self.repeatOnChange = repeatOnChange
    self.cleanupScope = cleanupScope
    self.sshHosts = sshHosts
    self.expectReboot = expectReboot
    self.interruptionUsesRetry = interruptionUsesRetry
    self.exactIntegers = exactIntegers
    self.awaitWork = awaitWork
    self.event = event
    self.filter = filter
    self.coalesce = coalesce
    self.reenter = reenter
    self.includeParts = includeParts
    self.watched = watched
    self.nextRunTime = nextRunTime
    self.lastRunTime = lastRunTime
    self.lastState = lastState
    self.lastExecution = lastExecution
    self.bundle = bundle
    self.counts = counts
    self.usualDuration = usualDuration
    self.warnings = warnings
    self.lastSuccess = lastSuccess
    self.lastFailure = lastFailure
    self.runtime = runtime
    self.nextRunSkipped = nextRunSkipped
    self.owner = owner
    self.warningDetails = warningDetails
    self.usedBy = usedBy
    self.defaultsVersion = defaultsVersion
    self.rateBox = rate.map { Box($0) }
    self.deduplicationBox = deduplication.map { Box($0) }
    self.targetBox = target.map { Box($0) }
    self.resourcesBox = resources.map { Box($0) }
    self.approvalBox = approval.map { Box($0) }
    self.retentionBox = retention.map { Box($0) }
    self.notifyBox = notify.map { Box($0) }
    self.disabledBox = disabled.map { Box($0) }
    self.healthBox = health.map { Box($0) }
  }

  public init() {}
}

/// One step of a flow, which runs a command or another job.
public struct FlowStep: WireMessage {
  /// The outcomes of the earlier steps under which a step runs.
  public enum When: WireEnum {
    case unspecified
    /// Run if all the steps in `needs` have succeeded. This is the default.
    case success
    /// Run only if the work before this step has started, and has failed or was interrupted.
    case failure
    /// Run whatever the outcome, even if the run is cancelled after it has begun.
    case always
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .success
      case 2: self = .failure
      case 3: self = .always
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .success: 1
      case .failure: 2
      case .always: 3
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "WHEN_UNSPECIFIED"
      case .success: "SUCCESS"
      case .failure: "FAILURE"
      case .always: "ALWAYS"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .success, .failure, .always]
  }

  /// What the `retries` of a step that runs a flow apply to.
  public enum RetryScope: WireEnum {
    case unspecified
    /// The flow as a whole, which continues as it would after a requeue.
    case flow
    /// Each command step of the flow.
    case commands
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .flow
      case 2: self = .commands
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .flow: 1
      case .commands: 2
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "RETRY_SCOPE_UNSPECIFIED"
      case .flow: "FLOW"
      case .commands: "COMMANDS"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .flow, .commands]
  }

  /// The name of the step, which must be unique within the job.
  public var name: String = ""
  /// The name of the job to run. The default is the name of the step, unless the step has a `command`.
  public var job: String = ""
  /// The names of the steps that must complete first. This step receives their results in its lease. If no
  /// step of the flow has `needs` or `needs_nothing`, the steps run in the listed order.
  public var needs: [String] = []
  /// The step's payload, as JSON of at most 16 KiB. The default is the payload of the flow.
  public var payload: Bytes = []
  /// A shell command line or a script, to run instead of another job. It uses the settings of the job
  /// that defines the step, such as its user, environment, secrets and placement.
  public var command: String = ""
  /// The outcomes under which the step runs. A step that runs on FAILURE or ALWAYS and has no `needs`
  /// waits for the flow's other steps.
  public var when: FlowStep.When = .unspecified
  /// If true, a failure of this step counts as a success for the flow and for the steps that need it.
  public var allowFailure: Bool = false
  /// A JSON pointer to a list, which makes the step run once for each item. It begins with `/payload` for
  /// a list in the step's payload, or with `/results/STEP` for a list in the result of an earlier step.
  /// `/outputs/STEP/NAME` selects an output that is a JSON list or has one item on each line.
  public var forEach: String = ""
  /// A label selector for the workers that run this step. It replaces the flow's placement. In a flow that
  /// runs host by host, the step then runs on such a worker on behalf of the current host.
  public var on: String = ""
  /// The time limit for each attempt of the step. The default is the limit of the job that the step runs.
  public var timeout: TimeSpan?
  public var retries: UInt32?
  /// The maximum number of the items of `for_each` that run at the same time. 0 means no limit.
  public var parallel: UInt32 = 0
  /// The earlier steps whose work this cleanup step undoes, so that a requeue has to repeat them. A
  /// cleanup step must have this field, `undoes_nothing` or `undoes_all`.
  public var undoes: [String] = []
  /// If true, this cleanup step undoes no work, for example because it only sends a message.
  public var undoesNothing: Bool = false
  /// A filter of at most 1 KiB over `params.NAME`, `payload.PATH`, `results.STEP.PATH`,
  /// `outputs.STEP.NAME` and `backfill`. If it does not match when the step is ready, the step is skipped.
  public var condition: String = ""
  /// Secrets that only this step's command receives, in addition to those of the job.
  public var secrets: [SecretReference] = []
  /// The user that the step's command runs as. The default is the job's user.
  public var user: String = ""
  /// Environment variables for the step's command. They are added to the job's, and take precedence.
  public var environment: [Label] = []
  /// The launcher that runs the step's command. It replaces the job's launcher and all its options.
  public var launcher: String = ""
  /// The options of the step's launcher. If the step uses the job's launcher, they are added to the job's
  /// options, and take precedence.
  public var launcherOptions: [Label] = []
  /// The delay before the step's first retry. The default is the delay of the job that the step runs.
  public var retryDelay: TimeSpan?
  public var spread: Bool?
  public var shareWorkspace: Bool?
  public var repeatOnChange: Bool?
  /// To retry each command of a sub-flow, put `retries` on the sub-flow's own steps.
  public var retryScope: FlowStep.RetryScope = .unspecified
  /// If true, this cleanup step undoes the work of every step that it depends on.
  public var undoesAll: Bool = false
  /// Up to 64 values that the step receives under these names, as parameters or else as variables. Each
  /// comes from `outputs.STEP.NAME`, `params.NAME`, `payload.PATH`, `item` or `item.PATH`.
  public var inputs: [Label] = []
  /// If true, the step's command reboots its host, and the step succeeds when the host is back with a new
  /// boot ID.
  public var expectReboot: Bool = false
  /// If true, the background processes of the step's command keep running after it has exited.
  public var keepBackground: Bool = false
  /// If true, the step starts at once, like a step with `needs: []` in a job file. The flow's other steps
  /// then wait only for their own `needs`.
  public var needsNothing: Bool = false
  public var stopOnError: Bool?

  public init(name: String = "", job: String = "", needs: [String] = [], payload: Bytes = [], command: String = "", when: FlowStep.When = .unspecified, allowFailure: Bool = false, forEach: String = "", on: String = "", timeout: TimeSpan? = nil, retries: UInt32? = nil, parallel: UInt32 = 0, undoes: [String] = [], undoesNothing: Bool = false, condition: String = "", secrets: [SecretReference] = [], user: String = "", environment: [Label] = [], launcher: String = "", launcherOptions: [Label] = [], retryDelay: TimeSpan? = nil, spread: Bool? = nil, shareWorkspace: Bool? = nil, repeatOnChange: Bool? = nil, retryScope: FlowStep.RetryScope = .unspecified, undoesAll: Bool = false, inputs: [Label] = [], expectReboot: Bool = false, keepBackground: Bool = false, needsNothing: Bool = false, stopOnError: Bool? = nil) {
    self.name = name
    self.job = job
    self.needs = needs
    self.payload = payload
    self.command = command
    self.when = when
    self.allowFailure = allowFailure
    self.forEach = forEach
    self.on = on
    self.timeout = timeout
    self.retries = retries
    self.parallel = parallel
    self.undoes = undoes
    self.undoesNothing = undoesNothing
    self.condition = condition
    self.secrets = secrets
    self.user = user
    self.environment = environment
    self.launcher = launcher
    self.launcherOptions = launcherOptions
    self.retryDelay = retryDelay
    self.spread = spread
    self.shareWorkspace = shareWorkspace
    self.repeatOnChange = repeatOnChange
    self.retryScope = retryScope
    self.undoesAll = undoesAll
    self.inputs = inputs
    self.expectReboot = expectReboot
    self.keepBackground = keepBackground
    self.needsNothing = needsNothing
    self.stopOnError = stopOnError
  }

  public init() {}
}

/// One version of a job's definition, and the change that led to it.
public struct JobRevision: WireMessage {
  /// The operation that created a version.
  public enum Cause: WireEnum {
    case unspecified
    /// The job was created.
    case created
    /// The job was updated, or applied from a file.
    case updated
    /// The job's module was deployed.
    case deployed
    /// The job was enabled.
    case enabled
    /// The job was disabled.
    case disabled
    /// One of the job's schedules was created, changed or deleted.
    case scheduleChanged
    /// An earlier version was restored.
    case rolledBack
    /// The upgrade to a new release has migrated the job.
    case upgraded
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .created
      case 2: self = .updated
      case 3: self = .deployed
      case 4: self = .enabled
      case 5: self = .disabled
      case 6: self = .scheduleChanged
      case 7: self = .rolledBack
      case 8: self = .upgraded
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .created: 1
      case .updated: 2
      case .deployed: 3
      case .enabled: 4
      case .disabled: 5
      case .scheduleChanged: 6
      case .rolledBack: 7
      case .upgraded: 8
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "CAUSE_UNSPECIFIED"
      case .created: "CREATED"
      case .updated: "UPDATED"
      case .deployed: "DEPLOYED"
      case .enabled: "ENABLED"
      case .disabled: "DISABLED"
      case .scheduleChanged: "SCHEDULE_CHANGED"
      case .rolledBack: "ROLLED_BACK"
      case .upgraded: "UPGRADED"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .created, .updated, .deployed, .enabled, .disabled, .scheduleChanged, .rolledBack, .upgraded]
  }

  /// The number of the version.
  public var version: UInt64 = 0
  /// When the version was created.
  public var createTime: Instant?
  /// The principal that made the change. It is empty if the change predates release 0.4.0.
  public var author: String = ""
  /// The operation that created the version.
  public var cause: JobRevision.Cause = .unspecified
  /// The version that was restored, if the cause is ROLLED_BACK.
  public var restoredVersion: UInt64 = 0
  /// The differences from the previous version.
  public var changes: [FieldChange] = []
  /// The job's definition at this version. Only GetJobVersion sets this field.
  public var job: Job?
  /// Whether the version includes all of the job's schedules. It does not if release 0.4.0 stored it, or if
  /// the job had more than 100 schedules or 256 KiB of them.
  public var schedulesRecorded: Bool = false
  /// The job's schedules at this version. Only GetJobVersion sets this field.
  public var schedules: [Schedule] = []
  /// What a rollback to this version would change now. Only GetJobVersion sets this field, and only if
  /// `schedules_recorded` is true.
  public var rollbackChanges: [FieldChange] = []
  /// The `commit` of the ApplyJobs call that made this version.
  public var commit: String = ""

  public init(version: UInt64 = 0, createTime: Instant? = nil, author: String = "", cause: JobRevision.Cause = .unspecified, restoredVersion: UInt64 = 0, changes: [FieldChange] = [], job: Job? = nil, schedulesRecorded: Bool = false, schedules: [Schedule] = [], rollbackChanges: [FieldChange] = [], commit: String = "") {
    self.version = version
    self.createTime = createTime
    self.author = author
    self.cause = cause
    self.restoredVersion = restoredVersion
    self.changes = changes
    self.job = job
    self.schedulesRecorded = schedulesRecorded
    self.schedules = schedules
    self.rollbackChanges = rollbackChanges
    self.commit = commit
  }

  public init() {}
}

public struct ListJobVersionsRequest: WireMessage {
  /// The name or ID of the job.
  public var job: String = ""
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""

  public init(job: String = "", pageSize: UInt32 = 0, pageToken: String = "") {
    self.job = job
    self.pageSize = pageSize
    self.pageToken = pageToken
  }

  public init() {}
}

public struct ListJobVersionsResponse: WireMessage {
  /// The versions in this page, newest first.
  public var versions: [JobRevision] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""

  public init(versions: [JobRevision] = [], nextPageToken: String = "") {
    self.versions = versions
    self.nextPageToken = nextPageToken
  }

  public init() {}
}

public struct GetJobVersionRequest: WireMessage {
  /// The name or ID of the job.
  public var job: String = ""
  /// The number of the version.
  public var version: UInt64 = 0

  public init(job: String = "", version: UInt64 = 0) {
    self.job = job
    self.version = version
  }

  public init() {}
}

public struct RollbackJobRequest: WireMessage {
  /// The name or ID of the job.
  public var job: String = ""
  /// The number of the version to restore.
  public var version: UInt64 = 0
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(job: String = "", version: UInt64 = 0, expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.job = job
    self.version = version
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

/// An execution label that is indexed for fast searches.
public struct IndexedLabel: WireMessage {
  /// The label's key.
  public var key: String = ""
  /// A JSON pointer (RFC 6901) into the payload. A string, number or boolean at that location becomes
  /// the label's value, unless the request sets the label itself.
  public var pointer: String = ""

  public init(key: String = "", pointer: String = "") {
    self.key = key
    self.pointer = pointer
  }

  public init() {}
}

/// A reference to an execution that has ended.
public struct EndedExecution: WireMessage {
  /// The ID of the execution.
  public var execution: String = ""
  /// When the execution ended.
  public var endTime: Instant?

  public init(execution: String = "", endTime: Instant? = nil) {
    self.execution = execution
    self.endTime = endTime
  }

  public init() {}
}

public struct CreateJobRequest: WireMessage {
  /// The job to create.
  public var job: Job?
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(job: Job? = nil, validateOnly: Bool = false) {
    self.job = job
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct GetJobRequest: WireMessage {
  /// The name or ID of the job.
  public var job: String = ""

  public init(job: String = "") {
    self.job = job
  }

  public init() {}
}

public struct ListJobsRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The `next_page_token` of the previous page. Leave it empty for the first page.
  public var pageToken: String = ""
  /// A filter expression in the style of AIP-160. An empty filter matches everything.
  public var filter: String = ""
  /// The sort order: `create_time desc` (the default) or `create_time asc`.
  public var orderBy: String = ""
  /// Lists only the jobs of this module, given by name or ID.
  public var module: String = ""
  public var enabled: Bool?

  public init(pageSize: UInt32 = 0, pageToken: String = "", filter: String = "", orderBy: String = "", module: String = "", enabled: Bool? = nil) {
    self.pageSize = pageSize
    self.pageToken = pageToken
    self.filter = filter
    self.orderBy = orderBy
    self.module = module
    self.enabled = enabled
  }

  public init() {}
}

public struct ListJobsResponse: WireMessage {
  /// The jobs in this page.
  public var jobs: [Job] = []
  /// The token for the next page. It is empty on the last page.
  public var nextPageToken: String = ""
  /// The total number of jobs. It is omitted if the caller may see only some jobs.
  public var counts: [Count] = []
  /// Set if the search stopped before it had filled the page.
  public var note: ListNote?

  public init(jobs: [Job] = [], nextPageToken: String = "", counts: [Count] = [], note: ListNote? = nil) {
    self.jobs = jobs
    self.nextPageToken = nextPageToken
    self.counts = counts
    self.note = note
  }

  public init() {}
}

public struct SummarizeJobsRequest: WireMessage {
  /// The maximum number of results in the page, at most 1,000. The default is 50.
  public var pageSize: UInt32 = 0
  /// The number of jobs to skip before the start of the page.
  public var skip: UInt32 = 0
  /// A filter expression, as for ListJobs.
  public var filter: String = ""
  /// The sort order: `name` (the default), `module`, `last_run_time`, `next_run_time`, `usual_duration`,
  /// `failing_since` or `urgency`. Append ` desc` to reverse it. Jobs without the value come last.
  public var orderBy: String = ""
  /// Includes only the jobs of the module with this name.
  public var module: String = ""
  /// Search words. Each word must occur in the job's name, module, description, handler or command. The
  /// case of ASCII letters is ignored.
  public var words: String = ""
  /// Includes only the jobs in this category: FAILING, OVERDUE, STUCK, STALE, UNHEALTHY, NEEDS_ATTENTION
  /// or DISABLED.
  public var only: String = ""
  /// If true, `former_duration` is set for the jobs that have become much slower. The node then reads
  /// the daily statistics of the jobs in the page.
  public var compareDurations: Bool = false

  public init(pageSize: UInt32 = 0, skip: UInt32 = 0, filter: String = "", orderBy: String = "", module: String = "", words: String = "", only: String = "", compareDurations: Bool = false) {
    self.pageSize = pageSize
    self.skip = skip
    self.filter = filter
    self.orderBy = orderBy
    self.module = module
    self.words = words
    self.only = only
    self.compareDurations = compareDurations
  }

  public init() {}
}

public struct SummarizeJobsResponse: WireMessage {
  /// The jobs in this page.
  public var jobs: [JobSummary] = []
  /// The number of matching jobs in all pages.
  public var total: UInt64 = 0
  /// Counts by category, which ignore `only`. Jobs are counted as JOBS, FAILING, OVERDUE, STUCK, STALE,
  /// UNHEALTHY (in any of those four states), NEEDS_ATTENTION (unhealthy, or with dead letters) and
  /// DISABLED. A job with several problems is counted for each of them. Executions are counted as
  /// RUNNING, WAITING and DEAD_LETTERS.
  public var counts: [Count] = []
  /// Set if there were too many jobs to examine. In that case, the counts are lower bounds.
  public var note: ListNote?

  public init(jobs: [JobSummary] = [], total: UInt64 = 0, counts: [Count] = [], note: ListNote? = nil) {
    self.jobs = jobs
    self.total = total
    self.counts = counts
    self.note = note
  }

  public init() {}
}

/// A job's health and recent history.
public struct JobSummary: WireMessage {
  /// A run that has ended.
  public struct Run: WireMessage {
    /// The ID of the execution.
    public var execution: String = ""
    /// The state in which the execution ended.
    public var state: Execution.State = .unspecified
    /// When the execution ended.
    public var endTime: Instant?
    /// The duration of the last attempt. It is absent if the execution never started.
    public var duration: TimeSpan?

    public init(execution: String = "", state: Execution.State = .unspecified, endTime: Instant? = nil, duration: TimeSpan? = nil) {
      self.execution = execution
      self.state = state
      self.endTime = endTime
      self.duration = duration
    }

    public init() {}
  }

  /// The name of the job.
  public var name: String = ""
  /// The name of the job's module, if it has one.
  public var module: String = ""
  /// The name of the job's queue.
  public var queue: String = ""
  /// The job's description.
  public var description: String = ""
  /// Whether the job is disabled.
  public var disabled: Bool = false
  /// The last twelve runs that ended, oldest first. Retention may already have deleted their executions.
  public var runs: [JobSummary.Run] = []
  /// The time of the first failure after the last success. It is absent unless the job is failing.
  public var failingSince: Instant?
  /// The number of consecutive runs that have failed.
  public var failuresInARow: UInt64 = 0
  /// The most recent execution that ended as COMPLETED.
  public var lastSuccess: EndedExecution?
  /// The most recent execution that ended as FAILED, TIMEOUT or EXPIRED.
  public var lastFailure: EndedExecution?
  /// The number of the job's dead letters.
  public var deadLetters: UInt64 = 0
  /// The number of running executions.
  public var running: UInt64 = 0
  /// The number of waiting executions.
  public var waiting: UInt64 = 0
  /// The job's next execution, if that execution has no worker, is paused or disabled, or has waited for
  /// five minutes.
  public var stuck: Execution?
  /// The median duration of the last five attempts that completed.
  public var usualDuration: TimeSpan?
  /// When the job last ran.
  public var lastRunTime: Instant?
  /// The time of the job's next scheduled run.
  public var nextRunTime: Instant?
  /// Whether the run at `next_run_time` will be skipped because of SkipDueTimes.
  public var nextRunSkipped: Bool = false
  /// The job's first three schedules. Only their name, timing, `zone`, `enabled` and `pause` are set.
  public var schedules: [Schedule] = []
  /// The total number of the job's schedules.
  public var scheduleCount: UInt32 = 0
  /// The patterns of the events that the job listens to.
  public var events: [String] = []
  /// Whether the job runs when a host boots.
  public var atBoot: Bool = false
  /// The job's health.
  public var health: JobHealth? {
    get { healthBox?.value }
    set { healthBox = newValue.map { Box($0) } }
  }
  private var healthBox: Box<JobHealth>?
  /// What the job used to take, up to 30 days or twelve runs ago. It is set only if the job has become
  /// much slower: `usual_duration` is at least twice as long, and at least ten seconds longer.
  public var formerDuration: TimeSpan?
  /// Whether the job is watched, so that the cluster never starts it.
  public var watched: Bool = false

  public init(name: String = "", module: String = "", queue: String = "", description: String = "", disabled: Bool = false, runs: [JobSummary.Run] = [], failingSince: Instant? = nil, failuresInARow: UInt64 = 0, lastSuccess: EndedExecution? = nil, lastFailure: EndedExecution? = nil, deadLetters: UInt64 = 0, running: UInt64 = 0, waiting: UInt64 = 0, stuck: Execution? = nil, usualDuration: TimeSpan? = nil, lastRunTime: Instant? = nil, nextRunTime: Instant? = nil, nextRunSkipped: Bool = false, schedules: [Schedule] = [], scheduleCount: UInt32 = 0, events: [String] = [], atBoot: Bool = false, health: JobHealth? = nil, formerDuration: TimeSpan? = nil, watched: Bool = false) {
    self.name = name
    self.module = module
    self.queue = queue
    self.description = description
    self.disabled = disabled
    self.runs = runs
    self.failingSince = failingSince
    self.failuresInARow = failuresInARow
    self.lastSuccess = lastSuccess
    self.lastFailure = lastFailure
    self.deadLetters = deadLetters
    self.running = running
    self.waiting = waiting
    self.stuck = stuck
    self.usualDuration = usualDuration
    self.lastRunTime = lastRunTime
    self.nextRunTime = nextRunTime
    self.nextRunSkipped = nextRunSkipped
    self.schedules = schedules
    self.scheduleCount = scheduleCount
    self.events = events
    self.atBoot = atBoot
    self.formerDuration = formerDuration
    self.watched = watched
    self.healthBox = health.map { Box($0) }
  }

  public init() {}
}

public struct ListJobDaysRequest: WireMessage {
  /// The name or ID of a job. If it is empty, the totals cover all jobs that the caller may see.
  public var job: String = ""
  /// Includes only the jobs of the module with this name.
  public var module: String = ""

  public init(job: String = "", module: String = "") {
    self.job = job
    self.module = module
  }

  public init() {}
}

public struct ListJobDaysResponse: WireMessage {
  /// The totals for one day.
  public struct Day: WireMessage {
    /// The start of the day, which is midnight in UTC.
    public var startTime: Instant?
    /// The number of executions that completed.
    public var completed: UInt64 = 0
    /// The number of executions that failed, timed out or expired.
    public var failed: UInt64 = 0
    /// The number of executions that were cancelled.
    public var cancelled: UInt64 = 0
    /// The minimum duration of the attempts that completed.
    public var minDuration: TimeSpan?
    /// The mean duration of the attempts that completed.
    public var meanDuration: TimeSpan?
    /// The maximum duration of the attempts that completed.
    public var maxDuration: TimeSpan?

    public init(startTime: Instant? = nil, completed: UInt64 = 0, failed: UInt64 = 0, cancelled: UInt64 = 0, minDuration: TimeSpan? = nil, meanDuration: TimeSpan? = nil, maxDuration: TimeSpan? = nil) {
      self.startTime = startTime
      self.completed = completed
      self.failed = failed
      self.cancelled = cancelled
      self.minDuration = minDuration
      self.meanDuration = meanDuration
      self.maxDuration = maxDuration
    }

    public init() {}
  }

  /// The totals for the last 64 days, oldest first. Days on which no execution ended are omitted.
  public var days: [ListJobDaysResponse.Day] = []
  /// Set if the totals cover only the first 2,000 jobs.
  public var note: ListNote?

  public init(days: [ListJobDaysResponse.Day] = [], note: ListNote? = nil) {
    self.days = days
    self.note = note
  }

  public init() {}
}

public struct UpdateJobRequest: WireMessage {
  /// The new definition. Its `name` or `id` identifies the job.
  public var job: Job?
  /// The fields to update. An empty mask replaces the whole resource.
  public var updateMask: [String] = []
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(job: Job? = nil, updateMask: [String] = [], expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.job = job
    self.updateMask = updateMask
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct RenameJobRequest: WireMessage {
  /// The name or ID of the job.
  public var job: String = ""
  /// The new name, which no other job may have.
  public var newName: String = ""
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(job: String = "", newName: String = "", expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.job = job
    self.newName = newName
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct DeleteJobRequest: WireMessage {
  /// What happens to the waiting and running executions of a job that is deleted.
  public enum LiveExecutions: WireEnum {
    case unspecified
    /// Fail the call with FAILED_PRECONDITION (`JOB_HAS_LIVE_EXECUTIONS`) if there are any. This is the
    /// default.
    case refuse
    /// Cancel the executions.
    case cancel
    /// Let the executions run to their end.
    case orphan
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .refuse
      case 2: self = .cancel
      case 3: self = .orphan
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .refuse: 1
      case .cancel: 2
      case .orphan: 3
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "LIVE_EXECUTIONS_UNSPECIFIED"
      case .refuse: "REFUSE"
      case .cancel: "CANCEL"
      case .orphan: "ORPHAN"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .refuse, .cancel, .orphan]
  }

  /// The name or ID of the job.
  public var job: String = ""
  /// What happens to the job's waiting and running executions. The default is REFUSE.
  public var liveExecutions: DeleteJobRequest.LiveExecutions = .unspecified
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(job: String = "", liveExecutions: DeleteJobRequest.LiveExecutions = .unspecified, expectedVersion: UInt64 = 0, validateOnly: Bool = false) {
    self.job = job
    self.liveExecutions = liveExecutions
    self.expectedVersion = expectedVersion
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct EnableJobRequest: WireMessage {
  /// The name or ID of the job.
  public var job: String = ""
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0

  public init(job: String = "", expectedVersion: UInt64 = 0) {
    self.job = job
    self.expectedVersion = expectedVersion
  }

  public init() {}
}

public struct DisableJobRequest: WireMessage {
  /// The name or ID of the job.
  public var job: String = ""
  /// If set, the call fails with ABORTED (`VERSION_MISMATCH`) unless the resource has this version.
  public var expectedVersion: UInt64 = 0
  /// The reason for disabling the job, which is shown in `Job.disabled`.
  public var note: String = ""
  /// If true, the job is meant to stay disabled, so the watchdog does not report it as forgotten.
  public var permanent: Bool = false

  public init(job: String = "", expectedVersion: UInt64 = 0, note: String = "", permanent: Bool = false) {
    self.job = job
    self.expectedVersion = expectedVersion
    self.note = note
    self.permanent = permanent
  }

  public init() {}
}

public struct ExecuteJobRequest: WireMessage {
  /// The name or ID of the job.
  public var job: String = ""
  /// The input of the execution.
  public var payload: Bytes = []
  /// The media type of `payload`. The default is `application/json`.
  public var contentType: String = ""
  /// If true, the call returns when the execution has ended. At the call's deadline, it returns the
  /// execution in its current state.
  public var wait: Bool = false
  /// The queue in which the execution waits. The default is the job's queue.
  public var queue: String = ""
  /// The priority, from 1 (highest) to 9 (lowest). The default is the job's priority.
  public var priority: UInt32 = 0
  /// The workers that may run the execution. `required` applies in addition to the job's selector, and
  /// `preferred` replaces the job's.
  public var placement: Placement?
  /// On how many hosts the execution runs. The default is the job's target.
  public var target: Target?
  /// Labels for finding the execution in lists.
  public var labels: [Label] = []
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false
  /// If true, the job's deduplication rule is bypassed. The job's limits and approval rule still apply.
  public var force: Bool = false

  public init(job: String = "", payload: Bytes = [], contentType: String = "", wait: Bool = false, queue: String = "", priority: UInt32 = 0, placement: Placement? = nil, target: Target? = nil, labels: [Label] = [], validateOnly: Bool = false, force: Bool = false) {
    self.job = job
    self.payload = payload
    self.contentType = contentType
    self.wait = wait
    self.queue = queue
    self.priority = priority
    self.placement = placement
    self.target = target
    self.labels = labels
    self.validateOnly = validateOnly
    self.force = force
  }

  public init() {}
}

public struct ApplyJobsRequest: WireMessage {
  /// The jobs to create or update.
  public var jobs: [Job] = []
  /// If true, the jobs that belong to `owner` and are not in `jobs` are deleted. This requires `owner`.
  public var prune: Bool = false
  /// The owner of this set of jobs: the name of a module, or any name that you choose.
  public var owner: String = ""
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false
  /// The schedules, each as `job/name`, that the caller will delete or give a new payload right after this
  /// call. Their stored payloads do not have to match a new `payload_schema`. This call does not change
  /// them, so they fire with the stored payloads in the meantime. Unknown names are ignored.
  public var outdatedSchedules: [String] = []
  /// If true, each job is applied together with all its schedules, as `clusterctl job apply` does. The
  /// job's schedules that are not in `schedules` are deleted, and `Job.schedule` must be empty. What such a
  /// request has disabled is enabled again if `enabled` is absent. A job that a manifest defines gets no
  /// owner, and live executions do not prevent pruning. Only deleted jobs have `before` in the response.
  public var withSchedules: Bool = false
  /// The schedules of `jobs`, at most 5,000. Each names its job. This requires `with_schedules`.
  public var schedules: [Schedule] = []
  /// If this is not empty, `prune` deletes only jobs with these names, such as those that a dry run showed.
  public var pruneOnly: [String] = []
  /// The commit that the jobs come from, which the new versions record. At most 128 letters, digits and
  /// punctuation marks of ASCII.
  public var commit: String = ""
  /// If true, `validate_only` does not check whether the caller may make the changes. This is implied for a
  /// viewer of the whole cluster that may not apply any jobs.
  public var compareOnly: Bool = false
  /// If this is not empty, it has one version for each of `jobs`, and the call fails with ABORTED
  /// (`VERSION_MISMATCH`) unless each job has its version. 0 means that the job must not exist.
  public var expectedVersions: [UInt64] = []
  /// Lets `prune` delete a job whose waiting executions need an application's handler. Otherwise the call
  /// fails with FAILED_PRECONDITION (`JOB_HAS_LIVE_EXECUTIONS`). The deleted job has the warning
  /// WORK_ORPHANED.
  public var orphan: Bool = false

  public init(jobs: [Job] = [], prune: Bool = false, owner: String = "", validateOnly: Bool = false, outdatedSchedules: [String] = [], withSchedules: Bool = false, schedules: [Schedule] = [], pruneOnly: [String] = [], commit: String = "", compareOnly: Bool = false, expectedVersions: [UInt64] = [], orphan: Bool = false) {
    self.jobs = jobs
    self.prune = prune
    self.owner = owner
    self.validateOnly = validateOnly
    self.outdatedSchedules = outdatedSchedules
    self.withSchedules = withSchedules
    self.schedules = schedules
    self.pruneOnly = pruneOnly
    self.commit = commit
    self.compareOnly = compareOnly
    self.expectedVersions = expectedVersions
    self.orphan = orphan
  }

  public init() {}
}

public struct ApplyJobsResponse: WireMessage {
  /// The result for one job.
  public struct Item: WireMessage {
    /// What happened to a job.
    public enum Change: WireEnum {
      case unspecified
      case created
      case updated
      case unchanged
      case deleted
      /// A value that this build does not know. It is preserved when encoding.
      case unrecognized(Int32)

      public init(rawValue: Int32) {
        switch rawValue {
        case 0: self = .unspecified
        case 1: self = .created
        case 2: self = .updated
        case 3: self = .unchanged
        case 4: self = .deleted
        default: self = .unrecognized(rawValue)
        }
      }

      public var rawValue: Int32 {
        switch self {
        case .unspecified: 0
        case .created: 1
        case .updated: 2
        case .unchanged: 3
        case .deleted: 4
        case .unrecognized(let value): value
        }
      }

      public var protoName: String? {
        switch self {
        case .unspecified: "CHANGE_UNSPECIFIED"
        case .created: "CREATED"
        case .updated: "UPDATED"
        case .unchanged: "UNCHANGED"
        case .deleted: "DELETED"
        case .unrecognized: nil
        }
      }

      public static let allCases: [Self] = [.unspecified, .created, .updated, .unchanged, .deleted]
    }

    /// The name of the job.
    public var job: String = ""
    /// What happened to the job.
    public var change: ApplyJobsResponse.Item.Change = .unspecified
    /// The paths of the fields that changed. With `with_schedules`, they include `schedules.NAME` for a
    /// schedule that was created or deleted, and `schedules.NAME.FIELD` for one that was updated.
    public var changedFields: [String] = []
    /// The job before the change.
    public var before: Job?
    /// The job after the change.
    public var after: Job?

    public init(job: String = "", change: ApplyJobsResponse.Item.Change = .unspecified, changedFields: [String] = [], before: Job? = nil, after: Job? = nil) {
      self.job = job
      self.change = change
      self.changedFields = changedFields
      self.before = before
      self.after = after
    }

    public init() {}
  }

  /// The result for each job.
  public var items: [ApplyJobsResponse.Item] = []

  public init(items: [ApplyJobsResponse.Item] = []) {
    self.items = items
  }

  public init() {}
}


extension Job: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Job
  public static var typeName: String { "carillon.v1.Job" }
  public static var rules: MessageRules { MessageRules(380) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__job()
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
    if unsafe c.pointee.module.len > 0 { self.module = try unsafe Reading.text(c.pointee.module, "module") }
    if unsafe c.pointee.handler.len > 0 { self.handler = try unsafe Reading.text(c.pointee.handler, "handler") }
    if unsafe c.pointee.enabled_presence_case.rawValue == 6 {
      self.enabled = unsafe c.pointee.enabled != 0
    }
    if unsafe c.pointee.description.len > 0 { self.description = try unsafe Reading.text(c.pointee.description, "description") }
    if unsafe c.pointee.queue.len > 0 { self.queue = try unsafe Reading.text(c.pointee.queue, "queue") }
    self.priority = unsafe c.pointee.priority
    if unsafe c.pointee.config.len > 0 { self.config = unsafe Reading.bytes(c.pointee.config) }
    if unsafe c.pointee.retry != nil {
      self.retry = try unsafe Reading.message(c.pointee.retry, "retry")
    }
    if unsafe c.pointee.timeouts != nil {
      self.timeouts = try unsafe Reading.message(c.pointee.timeouts, "timeouts")
    }
    if unsafe c.pointee.concurrency != nil {
      self.concurrency = try unsafe Reading.message(c.pointee.concurrency, "concurrency")
    }
    if unsafe c.pointee.schedule.len > 0 { self.schedule = try unsafe Reading.text(c.pointee.schedule, "schedule") }
    if unsafe c.pointee.zone.len > 0 { self.zone = try unsafe Reading.text(c.pointee.zone, "zone") }
    if unsafe c.pointee.create_time != nil { self.createTime = try unsafe Reading.instant(c.pointee.create_time, "create_time") }
    if unsafe c.pointee.update_time != nil { self.updateTime = try unsafe Reading.instant(c.pointee.update_time, "update_time") }
    if unsafe c.pointee.n_labels > 0 {
      self.labels = try unsafe Reading.labels(c.pointee.n_labels, "labels") { place in unsafe (c.pointee.labels[place]?.pointee.key, c.pointee.labels[place]?.pointee.value) }
    }
    if unsafe c.pointee.creator.len > 0 { self.creator = try unsafe Reading.text(c.pointee.creator, "creator") }
    if unsafe c.pointee.rate != nil {
      self.rate = try unsafe Reading.message(c.pointee.rate, "rate")
    }
    if unsafe c.pointee.deduplication != nil {
      self.deduplication = try unsafe Reading.message(c.pointee.deduplication, "deduplication")
    }
    if unsafe c.pointee.placement != nil {
      self.placement = try unsafe Reading.message(c.pointee.placement, "placement")
    }
    if unsafe c.pointee.target != nil {
      self.target = try unsafe Reading.message(c.pointee.target, "target")
    }
    if unsafe c.pointee.resources != nil {
      self.resources = try unsafe Reading.message(c.pointee.resources, "resources")
    }
    if unsafe c.pointee.payload_schema.len > 0 { self.payloadSchema = unsafe Reading.bytes(c.pointee.payload_schema) }
    if unsafe c.pointee.approval != nil {
      self.approval = try unsafe Reading.message(c.pointee.approval, "approval")
    }
    if unsafe c.pointee.retention != nil {
      self.retention = try unsafe Reading.message(c.pointee.retention, "retention")
    }
    if unsafe c.pointee.n_secrets > 0 {
      self.secrets = try unsafe Reading.messages(c.pointee.n_secrets, c.pointee.secrets, "secrets")
    }
    if unsafe c.pointee.n_pools > 0 {
      self.pools = try unsafe Reading.messages(c.pointee.n_pools, c.pointee.pools, "pools")
    }
    if unsafe c.pointee.fairness_pointer.len > 0 { self.fairnessPointer = try unsafe Reading.text(c.pointee.fairness_pointer, "fairness_pointer") }
    self.fairnessWeight = unsafe c.pointee.fairness_weight
    if unsafe c.pointee.logs != nil {
      self.logs = try unsafe Reading.message(c.pointee.logs, "logs")
    }
    self.childPolicy = Execution.ChildPolicy(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.child_policy.rawValue))
    if unsafe c.pointee.n_indexed_labels > 0 {
      self.indexedLabels = try unsafe Reading.messages(c.pointee.n_indexed_labels, c.pointee.indexed_labels, "indexed_labels")
    }
    if unsafe c.pointee.command.len > 0 { self.command = try unsafe Reading.text(c.pointee.command, "command") }
    if unsafe c.pointee.shell.len > 0 { self.shell = try unsafe Reading.text(c.pointee.shell, "shell") }
    if unsafe c.pointee.input.len > 0 { self.input = try unsafe Reading.text(c.pointee.input, "input") }
    if unsafe c.pointee.n_environment > 0 {
      self.environment = try unsafe Reading.labels(c.pointee.n_environment, "environment") { place in unsafe (c.pointee.environment[place]?.pointee.key, c.pointee.environment[place]?.pointee.value) }
    }
    if unsafe c.pointee.directory.len > 0 { self.directory = try unsafe Reading.text(c.pointee.directory, "directory") }
    if unsafe c.pointee.user.len > 0 { self.user = try unsafe Reading.text(c.pointee.user, "user") }
    self.waitForBackground = unsafe c.pointee.wait_for_background != 0
    self.atBoot = unsafe c.pointee.at_boot != 0
    if unsafe c.pointee.order_group.len > 0 { self.orderGroup = try unsafe Reading.text(c.pointee.order_group, "order_group") }
    self.isolation = Isolation.Mode(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.isolation.rawValue))
    if unsafe c.pointee.n_writable_paths > 0 {
      self.writablePaths = try unsafe Reading.texts(c.pointee.n_writable_paths, c.pointee.writable_paths, "writable_paths")
    }
    if unsafe c.pointee.masking != nil {
      self.masking = try unsafe Reading.message(c.pointee.masking, "masking")
    }
    if unsafe c.pointee.notify != nil {
      self.notify = try unsafe Reading.message(c.pointee.notify, "notify")
    }
    if unsafe c.pointee.n_steps > 0 {
      self.steps = try unsafe Reading.messages(c.pointee.n_steps, c.pointee.steps, "steps")
    }
    self.keepBackground = unsafe c.pointee.keep_background != 0
    if unsafe c.pointee.n_success_exit_codes > 0 {
      self.successExitCodes = unsafe Reading.numbers(c.pointee.n_success_exit_codes, c.pointee.success_exit_codes)
    }
    if unsafe c.pointee.import_record.len > 0 { self.importRecord = try unsafe Reading.text(c.pointee.import_record, "import_record") }
    if unsafe c.pointee.launcher.len > 0 { self.launcher = try unsafe Reading.text(c.pointee.launcher, "launcher") }
    if unsafe c.pointee.n_launcher_options > 0 {
      self.launcherOptions = try unsafe Reading.labels(c.pointee.n_launcher_options, "launcher_options") { place in unsafe (c.pointee.launcher_options[place]?.pointee.key, c.pointee.launcher_options[place]?.pointee.value) }
    }
    self.reuse = unsafe c.pointee.reuse != 0
    self.workspace = unsafe c.pointee.workspace != 0
    if unsafe c.pointee.edition_presence_case.rawValue == 80 {
      self.edition = unsafe c.pointee.edition
    }
    if unsafe c.pointee.stop_on_error_presence_case.rawValue == 81 {
      self.stopOnError = unsafe c.pointee.stop_on_error != 0
    }
    if unsafe c.pointee.may_move_presence_case.rawValue == 82 {
      self.mayMove = unsafe c.pointee.may_move != 0
    }
    if unsafe c.pointee.inherit_values_presence_case.rawValue == 83 {
      self.inheritValues = unsafe c.pointee.inherit_values != 0
    }
    if unsafe c.pointee.strict_outputs_presence_case.rawValue == 84 {
      self.strictOutputs = unsafe c.pointee.strict_outputs != 0
    }
    if unsafe c.pointee.repeat_on_change_presence_case.rawValue == 85 {
      self.repeatOnChange = unsafe c.pointee.repeat_on_change != 0
    }
    self.cleanupScope = Job.CleanupScope(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.cleanup_scope.rawValue))
    if unsafe c.pointee.ssh_hosts_presence_case.rawValue == 87 {
      self.sshHosts = unsafe c.pointee.ssh_hosts != 0
    }
    self.expectReboot = unsafe c.pointee.expect_reboot != 0
    if unsafe c.pointee.interruption_uses_retry_presence_case.rawValue == 89 {
      self.interruptionUsesRetry = unsafe c.pointee.interruption_uses_retry != 0
    }
    if unsafe c.pointee.exact_integers_presence_case.rawValue == 101 {
      self.exactIntegers = unsafe c.pointee.exact_integers != 0
    }
    if unsafe c.pointee.await_work_presence_case.rawValue == 102 {
      self.awaitWork = unsafe c.pointee.await_work != 0
    }
    if unsafe c.pointee.event.len > 0 { self.event = try unsafe Reading.text(c.pointee.event, "event") }
    if unsafe c.pointee.filter.len > 0 { self.filter = try unsafe Reading.text(c.pointee.filter, "filter") }
    self.coalesce = unsafe c.pointee.coalesce != 0
    self.reenter = unsafe c.pointee.reenter
    if unsafe c.pointee.include_parts_presence_case.rawValue == 94 {
      self.includeParts = unsafe c.pointee.include_parts != 0
    }
    self.watched = unsafe c.pointee.watched != 0
    if unsafe c.pointee.next_run_time != nil { self.nextRunTime = try unsafe Reading.instant(c.pointee.next_run_time, "next_run_time") }
    if unsafe c.pointee.last_run_time != nil { self.lastRunTime = try unsafe Reading.instant(c.pointee.last_run_time, "last_run_time") }
    self.lastState = Execution.State(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.last_state.rawValue))
    if unsafe c.pointee.last_execution.len > 0 { self.lastExecution = try unsafe Reading.text(c.pointee.last_execution, "last_execution") }
    if unsafe c.pointee.bundle.len > 0 { self.bundle = try unsafe Reading.text(c.pointee.bundle, "bundle") }
    if unsafe c.pointee.n_counts > 0 {
      self.counts = try unsafe Reading.messages(c.pointee.n_counts, c.pointee.counts, "counts")
    }
    if unsafe c.pointee.usual_duration != nil { self.usualDuration = try unsafe Reading.timeout(c.pointee.usual_duration, "usual_duration") }
    if unsafe c.pointee.n_warnings > 0 {
      self.warnings = try unsafe Reading.texts(c.pointee.n_warnings, c.pointee.warnings, "warnings")
    }
    if unsafe c.pointee.disabled != nil {
      self.disabled = try unsafe Reading.message(c.pointee.disabled, "disabled")
    }
    if unsafe c.pointee.last_success != nil {
      self.lastSuccess = try unsafe Reading.message(c.pointee.last_success, "last_success")
    }
    if unsafe c.pointee.last_failure != nil {
      self.lastFailure = try unsafe Reading.message(c.pointee.last_failure, "last_failure")
    }
    if unsafe c.pointee.runtime.len > 0 { self.runtime = try unsafe Reading.text(c.pointee.runtime, "runtime") }
    self.nextRunSkipped = unsafe c.pointee.next_run_skipped != 0
    if unsafe c.pointee.owner.len > 0 { self.owner = try unsafe Reading.text(c.pointee.owner, "owner") }
    if unsafe c.pointee.health != nil {
      self.health = try unsafe Reading.message(c.pointee.health, "health")
    }
    if unsafe c.pointee.n_warning_details > 0 {
      self.warningDetails = try unsafe Reading.messages(c.pointee.n_warning_details, c.pointee.warning_details, "warning_details")
    }
    if unsafe c.pointee.n_used_by > 0 {
      self.usedBy = try unsafe Reading.texts(c.pointee.n_used_by, c.pointee.used_by, "used_by")
    }
    self.defaultsVersion = unsafe c.pointee.defaults_version
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__job__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !id.isEmpty {
      unsafe c.pointee.id = Writing.bytes(id)
    }
    unsafe c.pointee.version = version
    if !module.isEmpty {
      unsafe c.pointee.module = Writing.bytes(module)
    }
    if !handler.isEmpty {
      unsafe c.pointee.handler = Writing.bytes(handler)
    }
    if let enabled {
      unsafe c.pointee.enabled_presence_case = .init(rawValue: 6)
      unsafe c.pointee.enabled = enabled ? 1 : 0
    }
    if !description.isEmpty {
      unsafe c.pointee.description = Writing.bytes(description)
    }
    if !queue.isEmpty {
      unsafe c.pointee.queue = Writing.bytes(queue)
    }
    unsafe c.pointee.priority = priority
    if !config.isEmpty {
      unsafe c.pointee.config = Writing.bytes(config)
    }
    if let retry {
      unsafe c.pointee.retry = Writing.message(retry)
    }
    if let timeouts {
      unsafe c.pointee.timeouts = Writing.message(timeouts)
    }
    if let concurrency {
      unsafe c.pointee.concurrency = Writing.message(concurrency)
    }
    if !schedule.isEmpty {
      unsafe c.pointee.schedule = Writing.bytes(schedule)
    }
    if !zone.isEmpty {
      unsafe c.pointee.zone = Writing.bytes(zone)
    }
    if let createTime {
      unsafe c.pointee.create_time = Writing.instant(createTime)
    }
    if let updateTime {
      unsafe c.pointee.update_time = Writing.instant(updateTime)
    }
    if !labels.isEmpty {
      unsafe c.pointee.n_labels = labels.count
      unsafe c.pointee.labels = Writing.labels(labels, Carillon__V1__Job__LabelsEntry.self) { entry, key, value in
        unsafe carillon__v1__job__labels_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if !creator.isEmpty {
      unsafe c.pointee.creator = Writing.bytes(creator)
    }
    if let rate {
      unsafe c.pointee.rate = Writing.message(rate)
    }
    if let deduplication {
      unsafe c.pointee.deduplication = Writing.message(deduplication)
    }
    if let placement {
      unsafe c.pointee.placement = Writing.message(placement)
    }
    if let target {
      unsafe c.pointee.target = Writing.message(target)
    }
    if let resources {
      unsafe c.pointee.resources = Writing.message(resources)
    }
    if !payloadSchema.isEmpty {
      unsafe c.pointee.payload_schema = Writing.bytes(payloadSchema)
    }
    if let approval {
      unsafe c.pointee.approval = Writing.message(approval)
    }
    if let retention {
      unsafe c.pointee.retention = Writing.message(retention)
    }
    if !secrets.isEmpty {
      unsafe c.pointee.n_secrets = secrets.count
      unsafe c.pointee.secrets = Writing.messages(secrets)
    }
    if !pools.isEmpty {
      unsafe c.pointee.n_pools = pools.count
      unsafe c.pointee.pools = Writing.messages(pools)
    }
    if !fairnessPointer.isEmpty {
      unsafe c.pointee.fairness_pointer = Writing.bytes(fairnessPointer)
    }
    unsafe c.pointee.fairness_weight = fairnessWeight
    if let logs {
      unsafe c.pointee.logs = Writing.message(logs)
    }
    unsafe c.pointee.child_policy = .init(rawValue: .init(truncatingIfNeeded: childPolicy.rawValue))
    if !indexedLabels.isEmpty {
      unsafe c.pointee.n_indexed_labels = indexedLabels.count
      unsafe c.pointee.indexed_labels = Writing.messages(indexedLabels)
    }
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
      unsafe c.pointee.environment = Writing.labels(environment, Carillon__V1__Job__EnvironmentEntry.self) { entry, key, value in
        unsafe carillon__v1__job__environment_entry__init(entry)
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
    unsafe c.pointee.at_boot = atBoot ? 1 : 0
    if !orderGroup.isEmpty {
      unsafe c.pointee.order_group = Writing.bytes(orderGroup)
    }
    unsafe c.pointee.isolation = .init(rawValue: .init(truncatingIfNeeded: isolation.rawValue))
    if !writablePaths.isEmpty {
      unsafe c.pointee.n_writable_paths = writablePaths.count
      unsafe c.pointee.writable_paths = Writing.all(writablePaths)
    }
    if let masking {
      unsafe c.pointee.masking = Writing.message(masking)
    }
    if let notify {
      unsafe c.pointee.notify = Writing.message(notify)
    }
    if !steps.isEmpty {
      unsafe c.pointee.n_steps = steps.count
      unsafe c.pointee.steps = Writing.messages(steps)
    }
    unsafe c.pointee.keep_background = keepBackground ? 1 : 0
    if !successExitCodes.isEmpty {
      unsafe c.pointee.n_success_exit_codes = successExitCodes.count
      unsafe c.pointee.success_exit_codes = Writing.numbers(successExitCodes)
    }
    if !importRecord.isEmpty {
      unsafe c.pointee.import_record = Writing.bytes(importRecord)
    }
    if !launcher.isEmpty {
      unsafe c.pointee.launcher = Writing.bytes(launcher)
    }
    if !launcherOptions.isEmpty {
      unsafe c.pointee.n_launcher_options = launcherOptions.count
      unsafe c.pointee.launcher_options = Writing.labels(launcherOptions, Carillon__V1__Job__LauncherOptionsEntry.self) { entry, key, value in
        unsafe carillon__v1__job__launcher_options_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    unsafe c.pointee.reuse = reuse ? 1 : 0
    unsafe c.pointee.workspace = workspace ? 1 : 0
    if let edition {
      unsafe c.pointee.edition_presence_case = .init(rawValue: 80)
      unsafe c.pointee.edition = edition
    }
    if let stopOnError {
      unsafe c.pointee.stop_on_error_presence_case = .init(rawValue: 81)
      unsafe c.pointee.stop_on_error = stopOnError ? 1 : 0
    }
    if let mayMove {
      unsafe c.pointee.may_move_presence_case = .init(rawValue: 82)
      unsafe c.pointee.may_move = mayMove ? 1 : 0
    }
    if let inheritValues {
      unsafe c.pointee.inherit_values_presence_case = .init(rawValue: 83)
      unsafe c.pointee.inherit_values = inheritValues ? 1 : 0
    }
    if let strictOutputs {
      unsafe c.pointee.strict_outputs_presence_case = .init(rawValue: 84)
      unsafe c.pointee.strict_outputs = strictOutputs ? 1 : 0
    }
    if let repeatOnChange {
      unsafe c.pointee.repeat_on_change_presence_case = .init(rawValue: 85)
      unsafe c.pointee.repeat_on_change = repeatOnChange ? 1 : 0
    }
    unsafe c.pointee.cleanup_scope = .init(rawValue: .init(truncatingIfNeeded: cleanupScope.rawValue))
    if let sshHosts {
      unsafe c.pointee.ssh_hosts_presence_case = .init(rawValue: 87)
      unsafe c.pointee.ssh_hosts = sshHosts ? 1 : 0
    }
    unsafe c.pointee.expect_reboot = expectReboot ? 1 : 0
    if let interruptionUsesRetry {
      unsafe c.pointee.interruption_uses_retry_presence_case = .init(rawValue: 89)
      unsafe c.pointee.interruption_uses_retry = interruptionUsesRetry ? 1 : 0
    }
    if let exactIntegers {
      unsafe c.pointee.exact_integers_presence_case = .init(rawValue: 101)
      unsafe c.pointee.exact_integers = exactIntegers ? 1 : 0
    }
    if let awaitWork {
      unsafe c.pointee.await_work_presence_case = .init(rawValue: 102)
      unsafe c.pointee.await_work = awaitWork ? 1 : 0
    }
    if !event.isEmpty {
      unsafe c.pointee.event = Writing.bytes(event)
    }
    if !filter.isEmpty {
      unsafe c.pointee.filter = Writing.bytes(filter)
    }
    unsafe c.pointee.coalesce = coalesce ? 1 : 0
    unsafe c.pointee.reenter = reenter
    if let includeParts {
      unsafe c.pointee.include_parts_presence_case = .init(rawValue: 94)
      unsafe c.pointee.include_parts = includeParts ? 1 : 0
    }
    unsafe c.pointee.watched = watched ? 1 : 0
    if let nextRunTime {
      unsafe c.pointee.next_run_time = Writing.instant(nextRunTime)
    }
    if let lastRunTime {
      unsafe c.pointee.last_run_time = Writing.instant(lastRunTime)
    }
    unsafe c.pointee.last_state = .init(rawValue: .init(truncatingIfNeeded: lastState.rawValue))
    if !lastExecution.isEmpty {
      unsafe c.pointee.last_execution = Writing.bytes(lastExecution)
    }
    if !bundle.isEmpty {
      unsafe c.pointee.bundle = Writing.bytes(bundle)
    }
    if !counts.isEmpty {
      unsafe c.pointee.n_counts = counts.count
      unsafe c.pointee.counts = Writing.messages(counts)
    }
    if let usualDuration {
      unsafe c.pointee.usual_duration = Writing.timeout(usualDuration)
    }
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
    if let disabled {
      unsafe c.pointee.disabled = Writing.message(disabled)
    }
    if let lastSuccess {
      unsafe c.pointee.last_success = Writing.message(lastSuccess)
    }
    if let lastFailure {
      unsafe c.pointee.last_failure = Writing.message(lastFailure)
    }
    if !runtime.isEmpty {
      unsafe c.pointee.runtime = Writing.bytes(runtime)
    }
    unsafe c.pointee.next_run_skipped = nextRunSkipped ? 1 : 0
    if !owner.isEmpty {
      unsafe c.pointee.owner = Writing.bytes(owner)
    }
    if let health {
      unsafe c.pointee.health = Writing.message(health)
    }
    if !warningDetails.isEmpty {
      unsafe c.pointee.n_warning_details = warningDetails.count
      unsafe c.pointee.warning_details = Writing.messages(warningDetails)
    }
    if !usedBy.isEmpty {
      unsafe c.pointee.n_used_by = usedBy.count
      unsafe c.pointee.used_by = Writing.all(usedBy)
    }
    unsafe c.pointee.defaults_version = defaultsVersion
  }
}

extension FlowStep: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__FlowStep
  public static var typeName: String { "carillon.v1.FlowStep" }
  public static var rules: MessageRules { MessageRules(381) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__flow_step()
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
    if unsafe c.pointee.job.len > 0 { self.job = try unsafe Reading.text(c.pointee.job, "job") }
    if unsafe c.pointee.n_needs > 0 {
      self.needs = try unsafe Reading.texts(c.pointee.n_needs, c.pointee.needs, "needs")
    }
    if unsafe c.pointee.payload.len > 0 { self.payload = unsafe Reading.bytes(c.pointee.payload) }
    if unsafe c.pointee.command.len > 0 { self.command = try unsafe Reading.text(c.pointee.command, "command") }
    self.when = FlowStep.When(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.when.rawValue))
    self.allowFailure = unsafe c.pointee.allow_failure != 0
    if unsafe c.pointee.for_each.len > 0 { self.forEach = try unsafe Reading.text(c.pointee.for_each, "for_each") }
    if unsafe c.pointee.on.len > 0 { self.on = try unsafe Reading.text(c.pointee.on, "on") }
    if unsafe c.pointee.timeout != nil { self.timeout = try unsafe Reading.timeout(c.pointee.timeout, "timeout") }
    if unsafe c.pointee.retries_presence_case.rawValue == 11 {
      self.retries = unsafe c.pointee.retries
    }
    self.parallel = unsafe c.pointee.parallel
    if unsafe c.pointee.n_undoes > 0 {
      self.undoes = try unsafe Reading.texts(c.pointee.n_undoes, c.pointee.undoes, "undoes")
    }
    self.undoesNothing = unsafe c.pointee.undoes_nothing != 0
    if unsafe c.pointee.condition.len > 0 { self.condition = try unsafe Reading.text(c.pointee.condition, "condition") }
    if unsafe c.pointee.n_secrets > 0 {
      self.secrets = try unsafe Reading.messages(c.pointee.n_secrets, c.pointee.secrets, "secrets")
    }
    if unsafe c.pointee.user.len > 0 { self.user = try unsafe Reading.text(c.pointee.user, "user") }
    if unsafe c.pointee.n_environment > 0 {
      self.environment = try unsafe Reading.labels(c.pointee.n_environment, "environment") { place in unsafe (c.pointee.environment[place]?.pointee.key, c.pointee.environment[place]?.pointee.value) }
    }
    if unsafe c.pointee.launcher.len > 0 { self.launcher = try unsafe Reading.text(c.pointee.launcher, "launcher") }
    if unsafe c.pointee.n_launcher_options > 0 {
      self.launcherOptions = try unsafe Reading.labels(c.pointee.n_launcher_options, "launcher_options") { place in unsafe (c.pointee.launcher_options[place]?.pointee.key, c.pointee.launcher_options[place]?.pointee.value) }
    }
    if unsafe c.pointee.retry_delay != nil { self.retryDelay = try unsafe Reading.timeout(c.pointee.retry_delay, "retry_delay") }
    if unsafe c.pointee.spread_presence_case.rawValue == 22 {
      self.spread = unsafe c.pointee.spread != 0
    }
    if unsafe c.pointee.share_workspace_presence_case.rawValue == 23 {
      self.shareWorkspace = unsafe c.pointee.share_workspace != 0
    }
    if unsafe c.pointee.repeat_on_change_presence_case.rawValue == 24 {
      self.repeatOnChange = unsafe c.pointee.repeat_on_change != 0
    }
    self.retryScope = FlowStep.RetryScope(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.retry_scope.rawValue))
    self.undoesAll = unsafe c.pointee.undoes_all != 0
    if unsafe c.pointee.n_inputs > 0 {
      self.inputs = try unsafe Reading.labels(c.pointee.n_inputs, "inputs") { place in unsafe (c.pointee.inputs[place]?.pointee.key, c.pointee.inputs[place]?.pointee.value) }
    }
    self.expectReboot = unsafe c.pointee.expect_reboot != 0
    self.keepBackground = unsafe c.pointee.keep_background != 0
    self.needsNothing = unsafe c.pointee.needs_nothing != 0
    if unsafe c.pointee.stop_on_error_presence_case.rawValue == 31 {
      self.stopOnError = unsafe c.pointee.stop_on_error != 0
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__flow_step__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    if !needs.isEmpty {
      unsafe c.pointee.n_needs = needs.count
      unsafe c.pointee.needs = Writing.all(needs)
    }
    if !payload.isEmpty {
      unsafe c.pointee.payload = Writing.bytes(payload)
    }
    if !command.isEmpty {
      unsafe c.pointee.command = Writing.bytes(command)
    }
    unsafe c.pointee.when = .init(rawValue: .init(truncatingIfNeeded: when.rawValue))
    unsafe c.pointee.allow_failure = allowFailure ? 1 : 0
    if !forEach.isEmpty {
      unsafe c.pointee.for_each = Writing.bytes(forEach)
    }
    if !on.isEmpty {
      unsafe c.pointee.on = Writing.bytes(on)
    }
    if let timeout {
      unsafe c.pointee.timeout = Writing.timeout(timeout)
    }
    if let retries {
      unsafe c.pointee.retries_presence_case = .init(rawValue: 11)
      unsafe c.pointee.retries = retries
    }
    unsafe c.pointee.parallel = parallel
    if !undoes.isEmpty {
      unsafe c.pointee.n_undoes = undoes.count
      unsafe c.pointee.undoes = Writing.all(undoes)
    }
    unsafe c.pointee.undoes_nothing = undoesNothing ? 1 : 0
    if !condition.isEmpty {
      unsafe c.pointee.condition = Writing.bytes(condition)
    }
    if !secrets.isEmpty {
      unsafe c.pointee.n_secrets = secrets.count
      unsafe c.pointee.secrets = Writing.messages(secrets)
    }
    if !user.isEmpty {
      unsafe c.pointee.user = Writing.bytes(user)
    }
    if !environment.isEmpty {
      unsafe c.pointee.n_environment = environment.count
      unsafe c.pointee.environment = Writing.labels(environment, Carillon__V1__FlowStep__EnvironmentEntry.self) { entry, key, value in
        unsafe carillon__v1__flow_step__environment_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if !launcher.isEmpty {
      unsafe c.pointee.launcher = Writing.bytes(launcher)
    }
    if !launcherOptions.isEmpty {
      unsafe c.pointee.n_launcher_options = launcherOptions.count
      unsafe c.pointee.launcher_options = Writing.labels(launcherOptions, Carillon__V1__FlowStep__LauncherOptionsEntry.self) { entry, key, value in
        unsafe carillon__v1__flow_step__launcher_options_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if let retryDelay {
      unsafe c.pointee.retry_delay = Writing.timeout(retryDelay)
    }
    if let spread {
      unsafe c.pointee.spread_presence_case = .init(rawValue: 22)
      unsafe c.pointee.spread = spread ? 1 : 0
    }
    if let shareWorkspace {
      unsafe c.pointee.share_workspace_presence_case = .init(rawValue: 23)
      unsafe c.pointee.share_workspace = shareWorkspace ? 1 : 0
    }
    if let repeatOnChange {
      unsafe c.pointee.repeat_on_change_presence_case = .init(rawValue: 24)
      unsafe c.pointee.repeat_on_change = repeatOnChange ? 1 : 0
    }
    unsafe c.pointee.retry_scope = .init(rawValue: .init(truncatingIfNeeded: retryScope.rawValue))
    unsafe c.pointee.undoes_all = undoesAll ? 1 : 0
    if !inputs.isEmpty {
      unsafe c.pointee.n_inputs = inputs.count
      unsafe c.pointee.inputs = Writing.labels(inputs, Carillon__V1__FlowStep__InputsEntry.self) { entry, key, value in
        unsafe carillon__v1__flow_step__inputs_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    unsafe c.pointee.expect_reboot = expectReboot ? 1 : 0
    unsafe c.pointee.keep_background = keepBackground ? 1 : 0
    unsafe c.pointee.needs_nothing = needsNothing ? 1 : 0
    if let stopOnError {
      unsafe c.pointee.stop_on_error_presence_case = .init(rawValue: 31)
      unsafe c.pointee.stop_on_error = stopOnError ? 1 : 0
    }
  }
}

extension JobRevision: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__JobRevision
  public static var typeName: String { "carillon.v1.JobRevision" }
  public static var rules: MessageRules { MessageRules(382) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__job_revision()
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
    self.version = unsafe c.pointee.version
    if unsafe c.pointee.create_time != nil { self.createTime = try unsafe Reading.instant(c.pointee.create_time, "create_time") }
    if unsafe c.pointee.author.len > 0 { self.author = try unsafe Reading.text(c.pointee.author, "author") }
    self.cause = JobRevision.Cause(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.cause.rawValue))
    self.restoredVersion = unsafe c.pointee.restored_version
    if unsafe c.pointee.n_changes > 0 {
      self.changes = try unsafe Reading.messages(c.pointee.n_changes, c.pointee.changes, "changes")
    }
    if unsafe c.pointee.job != nil {
      self.job = try unsafe Reading.message(c.pointee.job, "job")
    }
    self.schedulesRecorded = unsafe c.pointee.schedules_recorded != 0
    if unsafe c.pointee.n_schedules > 0 {
      self.schedules = try unsafe Reading.messages(c.pointee.n_schedules, c.pointee.schedules, "schedules")
    }
    if unsafe c.pointee.n_rollback_changes > 0 {
      self.rollbackChanges = try unsafe Reading.messages(c.pointee.n_rollback_changes, c.pointee.rollback_changes, "rollback_changes")
    }
    if unsafe c.pointee.commit.len > 0 { self.commit = try unsafe Reading.text(c.pointee.commit, "commit") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__job_revision__init(c)
    unsafe c.pointee.version = version
    if let createTime {
      unsafe c.pointee.create_time = Writing.instant(createTime)
    }
    if !author.isEmpty {
      unsafe c.pointee.author = Writing.bytes(author)
    }
    unsafe c.pointee.cause = .init(rawValue: .init(truncatingIfNeeded: cause.rawValue))
    unsafe c.pointee.restored_version = restoredVersion
    if !changes.isEmpty {
      unsafe c.pointee.n_changes = changes.count
      unsafe c.pointee.changes = Writing.messages(changes)
    }
    if let job {
      unsafe c.pointee.job = Writing.message(job)
    }
    unsafe c.pointee.schedules_recorded = schedulesRecorded ? 1 : 0
    if !schedules.isEmpty {
      unsafe c.pointee.n_schedules = schedules.count
      unsafe c.pointee.schedules = Writing.messages(schedules)
    }
    if !rollbackChanges.isEmpty {
      unsafe c.pointee.n_rollback_changes = rollbackChanges.count
      unsafe c.pointee.rollback_changes = Writing.messages(rollbackChanges)
    }
    if !commit.isEmpty {
      unsafe c.pointee.commit = Writing.bytes(commit)
    }
  }
}

extension ListJobVersionsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListJobVersionsRequest
  public static var typeName: String { "carillon.v1.ListJobVersionsRequest" }
  public static var rules: MessageRules { MessageRules(383) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_job_versions_request()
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
    self.pageSize = unsafe c.pointee.page_size
    if unsafe c.pointee.page_token.len > 0 { self.pageToken = try unsafe Reading.text(c.pointee.page_token, "page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_job_versions_request__init(c)
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    unsafe c.pointee.page_size = pageSize
    if !pageToken.isEmpty {
      unsafe c.pointee.page_token = Writing.bytes(pageToken)
    }
  }
}

extension ListJobVersionsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListJobVersionsResponse
  public static var typeName: String { "carillon.v1.ListJobVersionsResponse" }
  public static var rules: MessageRules { MessageRules(384) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_job_versions_response()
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
    if unsafe c.pointee.n_versions > 0 {
      self.versions = try unsafe Reading.messages(c.pointee.n_versions, c.pointee.versions, "versions")
    }
    if unsafe c.pointee.next_page_token.len > 0 { self.nextPageToken = try unsafe Reading.text(c.pointee.next_page_token, "next_page_token") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_job_versions_response__init(c)
    if !versions.isEmpty {
      unsafe c.pointee.n_versions = versions.count
      unsafe c.pointee.versions = Writing.messages(versions)
    }
    if !nextPageToken.isEmpty {
      unsafe c.pointee.next_page_token = Writing.bytes(nextPageToken)
    }
  }
}

extension GetJobVersionRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetJobVersionRequest
  public static var typeName: String { "carillon.v1.GetJobVersionRequest" }
  public static var rules: MessageRules { MessageRules(385) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_job_version_request()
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
    self.version = unsafe c.pointee.version
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_job_version_request__init(c)
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    unsafe c.pointee.version = version
  }
}

extension RollbackJobRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RollbackJobRequest
  public static var typeName: String { "carillon.v1.RollbackJobRequest" }
  public static var rules: MessageRules { MessageRules(386) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__rollback_job_request()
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
    self.version = unsafe c.pointee.version
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__rollback_job_request__init(c)
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    unsafe c.pointee.version = version
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension IndexedLabel: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__IndexedLabel
  public static var typeName: String { "carillon.v1.IndexedLabel" }
  public static var rules: MessageRules { MessageRules(387) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__indexed_label()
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
    if unsafe c.pointee.key.len > 0 { self.key = try unsafe Reading.text(c.pointee.key, "key") }
    if unsafe c.pointee.pointer.len > 0 { self.pointer = try unsafe Reading.text(c.pointee.pointer, "pointer") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__indexed_label__init(c)
    if !key.isEmpty {
      unsafe c.pointee.key = Writing.bytes(key)
    }
    if !pointer.isEmpty {
      unsafe c.pointee.pointer = Writing.bytes(pointer)
    }
  }
}

extension EndedExecution: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__EndedExecution
  public static var typeName: String { "carillon.v1.EndedExecution" }
  public static var rules: MessageRules { MessageRules(388) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__ended_execution()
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
    if unsafe c.pointee.end_time != nil { self.endTime = try unsafe Reading.instant(c.pointee.end_time, "end_time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__ended_execution__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    if let endTime {
      unsafe c.pointee.end_time = Writing.instant(endTime)
    }
  }
}

extension CreateJobRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CreateJobRequest
  public static var typeName: String { "carillon.v1.CreateJobRequest" }
  public static var rules: MessageRules { MessageRules(389) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__create_job_request()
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
    if unsafe c.pointee.job != nil {
      self.job = try unsafe Reading.message(c.pointee.job, "job")
    }
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__create_job_request__init(c)
    if let job {
      unsafe c.pointee.job = Writing.message(job)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension GetJobRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetJobRequest
  public static var typeName: String { "carillon.v1.GetJobRequest" }
  public static var rules: MessageRules { MessageRules(390) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_job_request()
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
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_job_request__init(c)
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
  }
}

extension ListJobsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListJobsRequest
  public static var typeName: String { "carillon.v1.ListJobsRequest" }
  public static var rules: MessageRules { MessageRules(391) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_jobs_request()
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
    if unsafe c.pointee.module.len > 0 { self.module = try unsafe Reading.text(c.pointee.module, "module") }
    if unsafe c.pointee.enabled_presence_case.rawValue == 6 {
      self.enabled = unsafe c.pointee.enabled != 0
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_jobs_request__init(c)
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
    if !module.isEmpty {
      unsafe c.pointee.module = Writing.bytes(module)
    }
    if let enabled {
      unsafe c.pointee.enabled_presence_case = .init(rawValue: 6)
      unsafe c.pointee.enabled = enabled ? 1 : 0
    }
  }
}

extension ListJobsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListJobsResponse
  public static var typeName: String { "carillon.v1.ListJobsResponse" }
  public static var rules: MessageRules { MessageRules(392) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_jobs_response()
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
    if unsafe c.pointee.n_jobs > 0 {
      self.jobs = try unsafe Reading.messages(c.pointee.n_jobs, c.pointee.jobs, "jobs")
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
    unsafe carillon__v1__list_jobs_response__init(c)
    if !jobs.isEmpty {
      unsafe c.pointee.n_jobs = jobs.count
      unsafe c.pointee.jobs = Writing.messages(jobs)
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

extension SummarizeJobsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SummarizeJobsRequest
  public static var typeName: String { "carillon.v1.SummarizeJobsRequest" }
  public static var rules: MessageRules { MessageRules(393) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__summarize_jobs_request()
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
    self.skip = unsafe c.pointee.skip
    if unsafe c.pointee.filter.len > 0 { self.filter = try unsafe Reading.text(c.pointee.filter, "filter") }
    if unsafe c.pointee.order_by.len > 0 { self.orderBy = try unsafe Reading.text(c.pointee.order_by, "order_by") }
    if unsafe c.pointee.module.len > 0 { self.module = try unsafe Reading.text(c.pointee.module, "module") }
    if unsafe c.pointee.words.len > 0 { self.words = try unsafe Reading.text(c.pointee.words, "words") }
    if unsafe c.pointee.only.len > 0 { self.only = try unsafe Reading.text(c.pointee.only, "only") }
    self.compareDurations = unsafe c.pointee.compare_durations != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__summarize_jobs_request__init(c)
    unsafe c.pointee.page_size = pageSize
    unsafe c.pointee.skip = skip
    if !filter.isEmpty {
      unsafe c.pointee.filter = Writing.bytes(filter)
    }
    if !orderBy.isEmpty {
      unsafe c.pointee.order_by = Writing.bytes(orderBy)
    }
    if !module.isEmpty {
      unsafe c.pointee.module = Writing.bytes(module)
    }
    if !words.isEmpty {
      unsafe c.pointee.words = Writing.bytes(words)
    }
    if !only.isEmpty {
      unsafe c.pointee.only = Writing.bytes(only)
    }
    unsafe c.pointee.compare_durations = compareDurations ? 1 : 0
  }
}

extension SummarizeJobsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SummarizeJobsResponse
  public static var typeName: String { "carillon.v1.SummarizeJobsResponse" }
  public static var rules: MessageRules { MessageRules(394) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__summarize_jobs_response()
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
    if unsafe c.pointee.n_jobs > 0 {
      self.jobs = try unsafe Reading.messages(c.pointee.n_jobs, c.pointee.jobs, "jobs")
    }
    self.total = unsafe c.pointee.total
    if unsafe c.pointee.n_counts > 0 {
      self.counts = try unsafe Reading.messages(c.pointee.n_counts, c.pointee.counts, "counts")
    }
    if unsafe c.pointee.note != nil {
      self.note = try unsafe Reading.message(c.pointee.note, "note")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__summarize_jobs_response__init(c)
    if !jobs.isEmpty {
      unsafe c.pointee.n_jobs = jobs.count
      unsafe c.pointee.jobs = Writing.messages(jobs)
    }
    unsafe c.pointee.total = total
    if !counts.isEmpty {
      unsafe c.pointee.n_counts = counts.count
      unsafe c.pointee.counts = Writing.messages(counts)
    }
    if let note {
      unsafe c.pointee.note = Writing.message(note)
    }
  }
}

extension JobSummary: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__JobSummary
  public static var typeName: String { "carillon.v1.JobSummary" }
  public static var rules: MessageRules { MessageRules(395) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__job_summary()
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
    if unsafe c.pointee.module.len > 0 { self.module = try unsafe Reading.text(c.pointee.module, "module") }
    if unsafe c.pointee.queue.len > 0 { self.queue = try unsafe Reading.text(c.pointee.queue, "queue") }
    if unsafe c.pointee.description.len > 0 { self.description = try unsafe Reading.text(c.pointee.description, "description") }
    self.disabled = unsafe c.pointee.disabled != 0
    if unsafe c.pointee.n_runs > 0 {
      self.runs = try unsafe Reading.messages(c.pointee.n_runs, c.pointee.runs, "runs")
    }
    if unsafe c.pointee.failing_since != nil { self.failingSince = try unsafe Reading.instant(c.pointee.failing_since, "failing_since") }
    self.failuresInARow = unsafe c.pointee.failures_in_a_row
    if unsafe c.pointee.last_success != nil {
      self.lastSuccess = try unsafe Reading.message(c.pointee.last_success, "last_success")
    }
    if unsafe c.pointee.last_failure != nil {
      self.lastFailure = try unsafe Reading.message(c.pointee.last_failure, "last_failure")
    }
    self.deadLetters = unsafe c.pointee.dead_letters
    self.running = unsafe c.pointee.running
    self.waiting = unsafe c.pointee.waiting
    if unsafe c.pointee.stuck != nil {
      self.stuck = try unsafe Reading.message(c.pointee.stuck, "stuck")
    }
    if unsafe c.pointee.usual_duration != nil { self.usualDuration = try unsafe Reading.timeout(c.pointee.usual_duration, "usual_duration") }
    if unsafe c.pointee.last_run_time != nil { self.lastRunTime = try unsafe Reading.instant(c.pointee.last_run_time, "last_run_time") }
    if unsafe c.pointee.next_run_time != nil { self.nextRunTime = try unsafe Reading.instant(c.pointee.next_run_time, "next_run_time") }
    self.nextRunSkipped = unsafe c.pointee.next_run_skipped != 0
    if unsafe c.pointee.n_schedules > 0 {
      self.schedules = try unsafe Reading.messages(c.pointee.n_schedules, c.pointee.schedules, "schedules")
    }
    self.scheduleCount = unsafe c.pointee.schedule_count
    if unsafe c.pointee.n_events > 0 {
      self.events = try unsafe Reading.texts(c.pointee.n_events, c.pointee.events, "events")
    }
    self.atBoot = unsafe c.pointee.at_boot != 0
    if unsafe c.pointee.health != nil {
      self.health = try unsafe Reading.message(c.pointee.health, "health")
    }
    if unsafe c.pointee.former_duration != nil { self.formerDuration = try unsafe Reading.timeout(c.pointee.former_duration, "former_duration") }
    self.watched = unsafe c.pointee.watched != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__job_summary__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !module.isEmpty {
      unsafe c.pointee.module = Writing.bytes(module)
    }
    if !queue.isEmpty {
      unsafe c.pointee.queue = Writing.bytes(queue)
    }
    if !description.isEmpty {
      unsafe c.pointee.description = Writing.bytes(description)
    }
    unsafe c.pointee.disabled = disabled ? 1 : 0
    if !runs.isEmpty {
      unsafe c.pointee.n_runs = runs.count
      unsafe c.pointee.runs = Writing.messages(runs)
    }
    if let failingSince {
      unsafe c.pointee.failing_since = Writing.instant(failingSince)
    }
    unsafe c.pointee.failures_in_a_row = failuresInARow
    if let lastSuccess {
      unsafe c.pointee.last_success = Writing.message(lastSuccess)
    }
    if let lastFailure {
      unsafe c.pointee.last_failure = Writing.message(lastFailure)
    }
    unsafe c.pointee.dead_letters = deadLetters
    unsafe c.pointee.running = running
    unsafe c.pointee.waiting = waiting
    if let stuck {
      unsafe c.pointee.stuck = Writing.message(stuck)
    }
    if let usualDuration {
      unsafe c.pointee.usual_duration = Writing.timeout(usualDuration)
    }
    if let lastRunTime {
      unsafe c.pointee.last_run_time = Writing.instant(lastRunTime)
    }
    if let nextRunTime {
      unsafe c.pointee.next_run_time = Writing.instant(nextRunTime)
    }
    unsafe c.pointee.next_run_skipped = nextRunSkipped ? 1 : 0
    if !schedules.isEmpty {
      unsafe c.pointee.n_schedules = schedules.count
      unsafe c.pointee.schedules = Writing.messages(schedules)
    }
    unsafe c.pointee.schedule_count = scheduleCount
    if !events.isEmpty {
      unsafe c.pointee.n_events = events.count
      unsafe c.pointee.events = Writing.all(events)
    }
    unsafe c.pointee.at_boot = atBoot ? 1 : 0
    if let health {
      unsafe c.pointee.health = Writing.message(health)
    }
    if let formerDuration {
      unsafe c.pointee.former_duration = Writing.timeout(formerDuration)
    }
    unsafe c.pointee.watched = watched ? 1 : 0
  }
}

extension JobSummary.Run: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__JobSummary__Run
  public static var typeName: String { "carillon.v1.JobSummary.Run" }
  public static var rules: MessageRules { MessageRules(396) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__job_summary__run()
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
    self.state = Execution.State(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.state.rawValue))
    if unsafe c.pointee.end_time != nil { self.endTime = try unsafe Reading.instant(c.pointee.end_time, "end_time") }
    if unsafe c.pointee.duration != nil { self.duration = try unsafe Reading.timeout(c.pointee.duration, "duration") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__job_summary__run__init(c)
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    unsafe c.pointee.state = .init(rawValue: .init(truncatingIfNeeded: state.rawValue))
    if let endTime {
      unsafe c.pointee.end_time = Writing.instant(endTime)
    }
    if let duration {
      unsafe c.pointee.duration = Writing.timeout(duration)
    }
  }
}

extension ListJobDaysRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListJobDaysRequest
  public static var typeName: String { "carillon.v1.ListJobDaysRequest" }
  public static var rules: MessageRules { MessageRules(397) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_job_days_request()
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
    if unsafe c.pointee.module.len > 0 { self.module = try unsafe Reading.text(c.pointee.module, "module") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_job_days_request__init(c)
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    if !module.isEmpty {
      unsafe c.pointee.module = Writing.bytes(module)
    }
  }
}

extension ListJobDaysResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListJobDaysResponse
  public static var typeName: String { "carillon.v1.ListJobDaysResponse" }
  public static var rules: MessageRules { MessageRules(398) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_job_days_response()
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
    if unsafe c.pointee.n_days > 0 {
      self.days = try unsafe Reading.messages(c.pointee.n_days, c.pointee.days, "days")
    }
    if unsafe c.pointee.note != nil {
      self.note = try unsafe Reading.message(c.pointee.note, "note")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_job_days_response__init(c)
    if !days.isEmpty {
      unsafe c.pointee.n_days = days.count
      unsafe c.pointee.days = Writing.messages(days)
    }
    if let note {
      unsafe c.pointee.note = Writing.message(note)
    }
  }
}

extension ListJobDaysResponse.Day: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListJobDaysResponse__Day
  public static var typeName: String { "carillon.v1.ListJobDaysResponse.Day" }
  public static var rules: MessageRules { MessageRules(399) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_job_days_response__day()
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
    self.cancelled = unsafe c.pointee.cancelled
    if unsafe c.pointee.min_duration != nil { self.minDuration = try unsafe Reading.timeout(c.pointee.min_duration, "min_duration") }
    if unsafe c.pointee.mean_duration != nil { self.meanDuration = try unsafe Reading.timeout(c.pointee.mean_duration, "mean_duration") }
    if unsafe c.pointee.max_duration != nil { self.maxDuration = try unsafe Reading.timeout(c.pointee.max_duration, "max_duration") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_job_days_response__day__init(c)
    if let startTime {
      unsafe c.pointee.start_time = Writing.instant(startTime)
    }
    unsafe c.pointee.completed = completed
    unsafe c.pointee.failed = failed
    unsafe c.pointee.cancelled = cancelled
    if let minDuration {
      unsafe c.pointee.min_duration = Writing.timeout(minDuration)
    }
    if let meanDuration {
      unsafe c.pointee.mean_duration = Writing.timeout(meanDuration)
    }
    if let maxDuration {
      unsafe c.pointee.max_duration = Writing.timeout(maxDuration)
    }
  }
}

extension UpdateJobRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__UpdateJobRequest
  public static var typeName: String { "carillon.v1.UpdateJobRequest" }
  public static var rules: MessageRules { MessageRules(400) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__update_job_request()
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
    if unsafe c.pointee.job != nil {
      self.job = try unsafe Reading.message(c.pointee.job, "job")
    }
    if unsafe c.pointee.update_mask != nil { self.updateMask = try unsafe Reading.mask(c.pointee.update_mask, "update_mask") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__update_job_request__init(c)
    if let job {
      unsafe c.pointee.job = Writing.message(job)
    }
    if !updateMask.isEmpty {
      unsafe c.pointee.update_mask = Writing.mask(updateMask)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension RenameJobRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RenameJobRequest
  public static var typeName: String { "carillon.v1.RenameJobRequest" }
  public static var rules: MessageRules { MessageRules(401) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__rename_job_request()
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
    if unsafe c.pointee.new_name.len > 0 { self.newName = try unsafe Reading.text(c.pointee.new_name, "new_name") }
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__rename_job_request__init(c)
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    if !newName.isEmpty {
      unsafe c.pointee.new_name = Writing.bytes(newName)
    }
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension DeleteJobRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DeleteJobRequest
  public static var typeName: String { "carillon.v1.DeleteJobRequest" }
  public static var rules: MessageRules { MessageRules(402) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__delete_job_request()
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
    self.liveExecutions = DeleteJobRequest.LiveExecutions(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.live_executions.rawValue))
    self.expectedVersion = unsafe c.pointee.expected_version
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__delete_job_request__init(c)
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    unsafe c.pointee.live_executions = .init(rawValue: .init(truncatingIfNeeded: liveExecutions.rawValue))
    unsafe c.pointee.expected_version = expectedVersion
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension EnableJobRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__EnableJobRequest
  public static var typeName: String { "carillon.v1.EnableJobRequest" }
  public static var rules: MessageRules { MessageRules(403) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__enable_job_request()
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
    self.expectedVersion = unsafe c.pointee.expected_version
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__enable_job_request__init(c)
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    unsafe c.pointee.expected_version = expectedVersion
  }
}

extension DisableJobRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__DisableJobRequest
  public static var typeName: String { "carillon.v1.DisableJobRequest" }
  public static var rules: MessageRules { MessageRules(404) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__disable_job_request()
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
    self.expectedVersion = unsafe c.pointee.expected_version
    if unsafe c.pointee.note.len > 0 { self.note = try unsafe Reading.text(c.pointee.note, "note") }
    self.permanent = unsafe c.pointee.permanent != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__disable_job_request__init(c)
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    unsafe c.pointee.expected_version = expectedVersion
    if !note.isEmpty {
      unsafe c.pointee.note = Writing.bytes(note)
    }
    unsafe c.pointee.permanent = permanent ? 1 : 0
  }
}

extension ExecuteJobRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ExecuteJobRequest
  public static var typeName: String { "carillon.v1.ExecuteJobRequest" }
  public static var rules: MessageRules { MessageRules(405) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__execute_job_request()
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
    self.wait = unsafe c.pointee.wait != 0
    if unsafe c.pointee.queue.len > 0 { self.queue = try unsafe Reading.text(c.pointee.queue, "queue") }
    self.priority = unsafe c.pointee.priority
    if unsafe c.pointee.placement != nil {
      self.placement = try unsafe Reading.message(c.pointee.placement, "placement")
    }
    if unsafe c.pointee.target != nil {
      self.target = try unsafe Reading.message(c.pointee.target, "target")
    }
    if unsafe c.pointee.n_labels > 0 {
      self.labels = try unsafe Reading.labels(c.pointee.n_labels, "labels") { place in unsafe (c.pointee.labels[place]?.pointee.key, c.pointee.labels[place]?.pointee.value) }
    }
    self.validateOnly = unsafe c.pointee.validate_only != 0
    self.force = unsafe c.pointee.force != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__execute_job_request__init(c)
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    if !payload.isEmpty {
      unsafe c.pointee.payload = Writing.bytes(payload)
    }
    if !contentType.isEmpty {
      unsafe c.pointee.content_type = Writing.bytes(contentType)
    }
    unsafe c.pointee.wait = wait ? 1 : 0
    if !queue.isEmpty {
      unsafe c.pointee.queue = Writing.bytes(queue)
    }
    unsafe c.pointee.priority = priority
    if let placement {
      unsafe c.pointee.placement = Writing.message(placement)
    }
    if let target {
      unsafe c.pointee.target = Writing.message(target)
    }
    if !labels.isEmpty {
      unsafe c.pointee.n_labels = labels.count
      unsafe c.pointee.labels = Writing.labels(labels, Carillon__V1__ExecuteJobRequest__LabelsEntry.self) { entry, key, value in
        unsafe carillon__v1__execute_job_request__labels_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
    unsafe c.pointee.force = force ? 1 : 0
  }
}

extension ApplyJobsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ApplyJobsRequest
  public static var typeName: String { "carillon.v1.ApplyJobsRequest" }
  public static var rules: MessageRules { MessageRules(406) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__apply_jobs_request()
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
    if unsafe c.pointee.n_jobs > 0 {
      self.jobs = try unsafe Reading.messages(c.pointee.n_jobs, c.pointee.jobs, "jobs")
    }
    self.prune = unsafe c.pointee.prune != 0
    if unsafe c.pointee.owner.len > 0 { self.owner = try unsafe Reading.text(c.pointee.owner, "owner") }
    self.validateOnly = unsafe c.pointee.validate_only != 0
    if unsafe c.pointee.n_outdated_schedules > 0 {
      self.outdatedSchedules = try unsafe Reading.texts(c.pointee.n_outdated_schedules, c.pointee.outdated_schedules, "outdated_schedules")
    }
    self.withSchedules = unsafe c.pointee.with_schedules != 0
    if unsafe c.pointee.n_schedules > 0 {
      self.schedules = try unsafe Reading.messages(c.pointee.n_schedules, c.pointee.schedules, "schedules")
    }
    if unsafe c.pointee.n_prune_only > 0 {
      self.pruneOnly = try unsafe Reading.texts(c.pointee.n_prune_only, c.pointee.prune_only, "prune_only")
    }
    if unsafe c.pointee.commit.len > 0 { self.commit = try unsafe Reading.text(c.pointee.commit, "commit") }
    self.compareOnly = unsafe c.pointee.compare_only != 0
    if unsafe c.pointee.n_expected_versions > 0 {
      self.expectedVersions = unsafe Reading.numbers(c.pointee.n_expected_versions, c.pointee.expected_versions)
    }
    self.orphan = unsafe c.pointee.orphan != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__apply_jobs_request__init(c)
    if !jobs.isEmpty {
      unsafe c.pointee.n_jobs = jobs.count
      unsafe c.pointee.jobs = Writing.messages(jobs)
    }
    unsafe c.pointee.prune = prune ? 1 : 0
    if !owner.isEmpty {
      unsafe c.pointee.owner = Writing.bytes(owner)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
    if !outdatedSchedules.isEmpty {
      unsafe c.pointee.n_outdated_schedules = outdatedSchedules.count
      unsafe c.pointee.outdated_schedules = Writing.all(outdatedSchedules)
    }
    unsafe c.pointee.with_schedules = withSchedules ? 1 : 0
    if !schedules.isEmpty {
      unsafe c.pointee.n_schedules = schedules.count
      unsafe c.pointee.schedules = Writing.messages(schedules)
    }
    if !pruneOnly.isEmpty {
      unsafe c.pointee.n_prune_only = pruneOnly.count
      unsafe c.pointee.prune_only = Writing.all(pruneOnly)
    }
    if !commit.isEmpty {
      unsafe c.pointee.commit = Writing.bytes(commit)
    }
    unsafe c.pointee.compare_only = compareOnly ? 1 : 0
    if !expectedVersions.isEmpty {
      unsafe c.pointee.n_expected_versions = expectedVersions.count
      unsafe c.pointee.expected_versions = Writing.numbers(expectedVersions)
    }
    unsafe c.pointee.orphan = orphan ? 1 : 0
  }
}

extension ApplyJobsResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ApplyJobsResponse
  public static var typeName: String { "carillon.v1.ApplyJobsResponse" }
  public static var rules: MessageRules { MessageRules(407) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__apply_jobs_response()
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
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__apply_jobs_response__init(c)
    if !items.isEmpty {
      unsafe c.pointee.n_items = items.count
      unsafe c.pointee.items = Writing.messages(items)
    }
  }
}

extension ApplyJobsResponse.Item: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ApplyJobsResponse__Item
  public static var typeName: String { "carillon.v1.ApplyJobsResponse.Item" }
  public static var rules: MessageRules { MessageRules(408) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__apply_jobs_response__item()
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
    self.change = ApplyJobsResponse.Item.Change(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.change.rawValue))
    if unsafe c.pointee.n_changed_fields > 0 {
      self.changedFields = try unsafe Reading.texts(c.pointee.n_changed_fields, c.pointee.changed_fields, "changed_fields")
    }
    if unsafe c.pointee.before != nil {
      self.before = try unsafe Reading.message(c.pointee.before, "before")
    }
    if unsafe c.pointee.after != nil {
      self.after = try unsafe Reading.message(c.pointee.after, "after")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__apply_jobs_response__item__init(c)
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    unsafe c.pointee.change = .init(rawValue: .init(truncatingIfNeeded: change.rawValue))
    if !changedFields.isEmpty {
      unsafe c.pointee.n_changed_fields = changedFields.count
      unsafe c.pointee.changed_fields = Writing.all(changedFields)
    }
    if let before {
      unsafe c.pointee.before = Writing.message(before)
    }
    if let after {
      unsafe c.pointee.after = Writing.message(after)
    }
  }
}
