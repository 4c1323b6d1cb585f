// Made by tools/generate from proto/carillon/v1/types.proto; do not edit.
// swift-format-ignore-file
internal import CWireMessages
internal import CProtobufC
public import Units

/// Selects the records for a bulk action, either by a filter or by ID. Only RequeueExecutions accepts
/// both together.
public struct Selection: WireMessage {
  /// A filter expression in the style of AIP-160.
  public var filter: String = ""
  /// The IDs of the records, at most 1,000.
  public var ids: [String] = []

  public init(filter: String = "", ids: [String] = []) {
    self.filter = filter
    self.ids = ids
  }

  public init() {}
}

/// The number of records that are in a state, or that wait for a reason. Counts come from counters, so
/// they need no scan.
public struct Count: WireMessage {
  /// The name of the state, reason or category, such as `RUNNING`.
  public var name: String = ""
  /// The number of records.
  public var count: UInt64 = 0

  public init(name: String = "", count: UInt64 = 0) {
    self.name = name
    self.count = count
  }

  public init() {}
}

/// A machine-readable warning. Match `code` and `subjects`, because the wording of `message` may change
/// in any release. Codes below 40 are about jobs and modules, and the others are about the cluster's
/// status.
public struct Warning: WireMessage {
  /// The kinds of warning.
  public enum Code: WireEnum {
    case unspecified
    /// A field is set but has no effect. The subject is the field's path.
    case fieldWithoutEffect
    /// The job's command has Windows line endings.
    case windowsLineEndings
    /// The job's time zone is unknown. The subject is the zone.
    case unknownZone
    /// A secret does not exist or may not be used. The subject is the secret.
    case secretUnavailable
    /// The module's bundle lacks the handler's file. The subject is the handler.
    case handlerNotInBundle
    /// The handler is an absolute path or has arguments. The subject is the handler.
    case handlerInvalid
    /// The handler is a script that defines a function but never calls it. The subject is the handler.
    case handlerNotCalled
    /// The bundle could not be read to check the handler. The subject is the handler.
    case handlerNotChecked
    /// A stored job's recipient is neither an email address nor a channel, and no mail domain is set. The
    /// subject is the recipient.
    case noMailDomain
    /// A stored job's notifications cannot be sent for another reason, such as a removed mail server.
    case notificationsBlocked
    /// No worker matches the job's placement.
    case noWorker
    /// The job does not run because its module is disabled. The subject is the module.
    case moduleDisabled
    /// The job is deleted but still has live executions.
    case jobDeleted
    /// A job of an earlier release does not follow its module yet. The subject is the module.
    case moduleOutOfSync
    /// The request enables the job because it replaces the whole job and omits `enabled`.
    case enabledByOmission
    /// The request deletes the schedule because it replaces the whole job and omits `schedule`.
    case scheduleDeletedByOmission
    /// The job's new placement affects its live executions.
    case placementChanged
    /// The job passes to another owner. The subject is the previous owner.
    case ownerChanged
    /// The response omits further warnings.
    case moreWarnings
    /// A rollback cannot restore all of the job's schedules.
    case schedulesNotRestored
    /// A node's system clock has jumped, and the node does not follow it yet. The subject is the node.
    case clockJumped
    /// The cluster's time is ahead of a node's clock. The subject is the node.
    case clusterTimeAhead
    /// A worker accepts no jobs because it cannot start attempts. The subject is the worker.
    case workerFailed
    /// A connected member did not report its status. The subject is the member.
    case memberNotReporting
    /// A voter responds to clients, but the leader does not hear from it. The subject is the voter.
    case memberSilent
    /// A node cannot connect to a member. The subject is that member.
    case memberUnreachable
    /// The cluster is held after a restore.
    case clusterHeld
    /// The machine version cannot be raised. The subjects are the members that prevent it.
    case upgradeIncomplete
    /// The voters' states differ, and no majority agrees. The subject is the reporting node.
    case stateDisputed
    /// A certificate is not valid, or expires soon. The subject is the node that uses it.
    case certificateValidity
    /// A node's certificate files need attention. The subject is the node.
    case certificateFiles
    /// A node with certificates still accepts plaintext connections. The subject is the node.
    case plaintextAllowed
    /// A node cannot decrypt secrets. The subject is the node.
    case secretKeyUnavailable
    /// A node's built-in worker takes no jobs. The subject is the node.
    case nodeWorkerFailed
    /// The cluster is about to have no valid admin token.
    case adminTokenExpiring
    /// The heartbeat URL cannot be reached.
    case heartbeatFailing
    /// A worker has free slots but requests no work while executions wait. The subject is the worker.
    case workerIdle
    /// Silent workers hold attempts that may continue without contact. The subjects are the workers.
    case workersSilent
    /// Like WORKERS_SILENT, for workers whose host has an ABSENT_HOST alert. Omitted if the request
    /// asks for alerts.
    case workersOnAbsentHosts
    /// Workers are draining. The subjects are the first eight of them.
    case workersDraining
    /// The table of idempotency keys is full or nearly full.
    case idempotencyKeysHigh
    /// A step runs a job that does not exist, so the flow cannot run. The subject is that job.
    case stepJobMissing
    /// A node has recently rejected new work because it is overloaded. The subject is that node.
    case overloaded
    /// The cluster completes no writes. The alert NO_PROGRESS reports the same problem.
    case noProgress
    /// A member cannot make progress. The subject is the member. The alert IMPAIRED_NODE reports the same
    /// problem.
    case memberImpaired
    /// Disk syncs are slow, but they finish. The subjects are the affected members.
    case slowSyncs
    /// The job belongs to an owner, whose next apply or sync undoes this change.
    case undoneBySync
    /// The job relies on a default that has changed. The subject is the key that settles it.
    case riskyDefault
    /// The change gives the job the earlier defaults.
    case editionRemoved
    /// A run would leave out hosts that the job's selector matches. The subjects are the first of them.
    case hostsOmitted
    /// The job would behave differently on some of its hosts. The subjects are the first of them.
    case hostsDiffer
    /// A command may reboot its host, but the job does not expect that. The subject is the key to set.
    case rebootNotExpected
    /// The last sync of a team's job files failed. The subject is the team.
    case teamSyncFailed
    /// The apply enables a job that somebody has disabled. The subject is that person.
    case stopUndone
    /// A member runs at another address than the one that the cluster has recorded. The subject is the
    /// member.
    case memberMoved
    /// Executions of a deleted job wait for a handler that may leave with the job. The subject is the job.
    case workOrphaned
    /// The job has runs in progress. The subjects are the first of them.
    case runInProgress
    /// Like RUN_IN_PROGRESS, but the new run would start beside a run that it should probably not overlap.
    case runOverlaps
    /// A run has left work undone, and the new run does not continue it. The subject is the run to requeue.
    case failureOpen
    /// A later run has done the work of the run that would be repeated. The subject is the later run.
    case laterSuccess
    /// A schedule of the job passes other values than the new run gets. The subject is that schedule.
    case scheduleValuesDiffer
    /// Like LATER_SUCCESS, but the later run had other values, hosts or dates.
    case otherSuccess
    /// The run that is repeated has lost an attempt, which may have done its work. The subject is that run.
    case outcomeUnknown
    /// An upgrade of the cluster has changed what the job does. The job has this warning until its next
    /// edit.
    case changedByUpgrade
    /// Several steps start at once, although they do not say so. The subjects are the first of them.
    case stepsStartAtOnce
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .fieldWithoutEffect
      case 2: self = .windowsLineEndings
      case 3: self = .unknownZone
      case 4: self = .secretUnavailable
      case 5: self = .handlerNotInBundle
      case 6: self = .handlerInvalid
      case 7: self = .handlerNotCalled
      case 8: self = .handlerNotChecked
      case 9: self = .noMailDomain
      case 10: self = .notificationsBlocked
      case 11: self = .noWorker
      case 12: self = .moduleDisabled
      case 13: self = .jobDeleted
      case 14: self = .moduleOutOfSync
      case 15: self = .enabledByOmission
      case 16: self = .scheduleDeletedByOmission
      case 17: self = .placementChanged
      case 18: self = .ownerChanged
      case 19: self = .moreWarnings
      case 90: self = .schedulesNotRestored
      case 37: self = .clockJumped
      case 38: self = .clusterTimeAhead
      case 39: self = .workerFailed
      case 40: self = .memberNotReporting
      case 41: self = .memberSilent
      case 42: self = .memberUnreachable
      case 43: self = .clusterHeld
      case 44: self = .upgradeIncomplete
      case 45: self = .stateDisputed
      case 46: self = .certificateValidity
      case 47: self = .certificateFiles
      case 48: self = .plaintextAllowed
      case 49: self = .secretKeyUnavailable
      case 50: self = .nodeWorkerFailed
      case 51: self = .adminTokenExpiring
      case 52: self = .heartbeatFailing
      case 53: self = .workerIdle
      case 54: self = .workersSilent
      case 55: self = .workersOnAbsentHosts
      case 56: self = .workersDraining
      case 57: self = .idempotencyKeysHigh
      case 58: self = .stepJobMissing
      case 59: self = .overloaded
      case 60: self = .noProgress
      case 61: self = .memberImpaired
      case 62: self = .slowSyncs
      case 91: self = .undoneBySync
      case 100: self = .riskyDefault
      case 101: self = .editionRemoved
      case 102: self = .hostsOmitted
      case 103: self = .hostsDiffer
      case 104: self = .rebootNotExpected
      case 105: self = .teamSyncFailed
      case 106: self = .stopUndone
      case 110: self = .memberMoved
      case 111: self = .workOrphaned
      case 112: self = .runInProgress
      case 113: self = .runOverlaps
      case 114: self = .failureOpen
      case 115: self = .laterSuccess
      case 116: self = .scheduleValuesDiffer
      case 117: self = .otherSuccess
      case 118: self = .outcomeUnknown
      case 119: self = .changedByUpgrade
      case 130: self = .stepsStartAtOnce
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .fieldWithoutEffect: 1
      case .windowsLineEndings: 2
      case .unknownZone: 3
      case .secretUnavailable: 4
      case .handlerNotInBundle: 5
      case .handlerInvalid: 6
      case .handlerNotCalled: 7
      case .handlerNotChecked: 8
      case .noMailDomain: 9
      case .notificationsBlocked: 10
      case .noWorker: 11
      case .moduleDisabled: 12
      case .jobDeleted: 13
      case .moduleOutOfSync: 14
      case .enabledByOmission: 15
      case .scheduleDeletedByOmission: 16
      case .placementChanged: 17
      case .ownerChanged: 18
      case .moreWarnings: 19
      case .schedulesNotRestored: 90
      case .clockJumped: 37
      case .clusterTimeAhead: 38
      case .workerFailed: 39
      case .memberNotReporting: 40
      case .memberSilent: 41
      case .memberUnreachable: 42
      case .clusterHeld: 43
      case .upgradeIncomplete: 44
      case .stateDisputed: 45
      case .certificateValidity: 46
      case .certificateFiles: 47
      case .plaintextAllowed: 48
      case .secretKeyUnavailable: 49
      case .nodeWorkerFailed: 50
      case .adminTokenExpiring: 51
      case .heartbeatFailing: 52
      case .workerIdle: 53
      case .workersSilent: 54
      case .workersOnAbsentHosts: 55
      case .workersDraining: 56
      case .idempotencyKeysHigh: 57
      case .stepJobMissing: 58
      case .overloaded: 59
      case .noProgress: 60
      case .memberImpaired: 61
      case .slowSyncs: 62
      case .undoneBySync: 91
      case .riskyDefault: 100
      case .editionRemoved: 101
      case .hostsOmitted: 102
      case .hostsDiffer: 103
      case .rebootNotExpected: 104
      case .teamSyncFailed: 105
      case .stopUndone: 106
      case .memberMoved: 110
      case .workOrphaned: 111
      case .runInProgress: 112
      case .runOverlaps: 113
      case .failureOpen: 114
      case .laterSuccess: 115
      case .scheduleValuesDiffer: 116
      case .otherSuccess: 117
      case .outcomeUnknown: 118
      case .changedByUpgrade: 119
      case .stepsStartAtOnce: 130
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "CODE_UNSPECIFIED"
      case .fieldWithoutEffect: "FIELD_WITHOUT_EFFECT"
      case .windowsLineEndings: "WINDOWS_LINE_ENDINGS"
      case .unknownZone: "UNKNOWN_ZONE"
      case .secretUnavailable: "SECRET_UNAVAILABLE"
      case .handlerNotInBundle: "HANDLER_NOT_IN_BUNDLE"
      case .handlerInvalid: "HANDLER_INVALID"
      case .handlerNotCalled: "HANDLER_NOT_CALLED"
      case .handlerNotChecked: "HANDLER_NOT_CHECKED"
      case .noMailDomain: "NO_MAIL_DOMAIN"
      case .notificationsBlocked: "NOTIFICATIONS_BLOCKED"
      case .noWorker: "NO_WORKER"
      case .moduleDisabled: "MODULE_DISABLED"
      case .jobDeleted: "JOB_DELETED"
      case .moduleOutOfSync: "MODULE_OUT_OF_SYNC"
      case .enabledByOmission: "ENABLED_BY_OMISSION"
      case .scheduleDeletedByOmission: "SCHEDULE_DELETED_BY_OMISSION"
      case .placementChanged: "PLACEMENT_CHANGED"
      case .ownerChanged: "OWNER_CHANGED"
      case .moreWarnings: "MORE_WARNINGS"
      case .schedulesNotRestored: "SCHEDULES_NOT_RESTORED"
      case .clockJumped: "CLOCK_JUMPED"
      case .clusterTimeAhead: "CLUSTER_TIME_AHEAD"
      case .workerFailed: "WORKER_FAILED"
      case .memberNotReporting: "MEMBER_NOT_REPORTING"
      case .memberSilent: "MEMBER_SILENT"
      case .memberUnreachable: "MEMBER_UNREACHABLE"
      case .clusterHeld: "CLUSTER_HELD"
      case .upgradeIncomplete: "UPGRADE_INCOMPLETE"
      case .stateDisputed: "STATE_DISPUTED"
      case .certificateValidity: "CERTIFICATE_VALIDITY"
      case .certificateFiles: "CERTIFICATE_FILES"
      case .plaintextAllowed: "PLAINTEXT_ALLOWED"
      case .secretKeyUnavailable: "SECRET_KEY_UNAVAILABLE"
      case .nodeWorkerFailed: "NODE_WORKER_FAILED"
      case .adminTokenExpiring: "ADMIN_TOKEN_EXPIRING"
      case .heartbeatFailing: "HEARTBEAT_FAILING"
      case .workerIdle: "WORKER_IDLE"
      case .workersSilent: "WORKERS_SILENT"
      case .workersOnAbsentHosts: "WORKERS_ON_ABSENT_HOSTS"
      case .workersDraining: "WORKERS_DRAINING"
      case .idempotencyKeysHigh: "IDEMPOTENCY_KEYS_HIGH"
      case .stepJobMissing: "STEP_JOB_MISSING"
      case .overloaded: "OVERLOADED"
      case .noProgress: "NO_PROGRESS"
      case .memberImpaired: "MEMBER_IMPAIRED"
      case .slowSyncs: "SLOW_SYNCS"
      case .undoneBySync: "UNDONE_BY_SYNC"
      case .riskyDefault: "RISKY_DEFAULT"
      case .editionRemoved: "EDITION_REMOVED"
      case .hostsOmitted: "HOSTS_OMITTED"
      case .hostsDiffer: "HOSTS_DIFFER"
      case .rebootNotExpected: "REBOOT_NOT_EXPECTED"
      case .teamSyncFailed: "TEAM_SYNC_FAILED"
      case .stopUndone: "STOP_UNDONE"
      case .memberMoved: "MEMBER_MOVED"
      case .workOrphaned: "WORK_ORPHANED"
      case .runInProgress: "RUN_IN_PROGRESS"
      case .runOverlaps: "RUN_OVERLAPS"
      case .failureOpen: "FAILURE_OPEN"
      case .laterSuccess: "LATER_SUCCESS"
      case .scheduleValuesDiffer: "SCHEDULE_VALUES_DIFFER"
      case .otherSuccess: "OTHER_SUCCESS"
      case .outcomeUnknown: "OUTCOME_UNKNOWN"
      case .changedByUpgrade: "CHANGED_BY_UPGRADE"
      case .stepsStartAtOnce: "STEPS_START_AT_ONCE"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .fieldWithoutEffect, .windowsLineEndings, .unknownZone, .secretUnavailable, .handlerNotInBundle, .handlerInvalid, .handlerNotCalled, .handlerNotChecked, .noMailDomain, .notificationsBlocked, .noWorker, .moduleDisabled, .jobDeleted, .moduleOutOfSync, .enabledByOmission, .scheduleDeletedByOmission, .placementChanged, .ownerChanged, .moreWarnings, .schedulesNotRestored, .clockJumped, .clusterTimeAhead, .workerFailed, .memberNotReporting, .memberSilent, .memberUnreachable, .clusterHeld, .upgradeIncomplete, .stateDisputed, .certificateValidity, .certificateFiles, .plaintextAllowed, .secretKeyUnavailable, .nodeWorkerFailed, .adminTokenExpiring, .heartbeatFailing, .workerIdle, .workersSilent, .workersOnAbsentHosts, .workersDraining, .idempotencyKeysHigh, .stepJobMissing, .overloaded, .noProgress, .memberImpaired, .slowSyncs, .undoneBySync, .riskyDefault, .editionRemoved, .hostsOmitted, .hostsDiffer, .rebootNotExpected, .teamSyncFailed, .stopUndone, .memberMoved, .workOrphaned, .runInProgress, .runOverlaps, .failureOpen, .laterSuccess, .scheduleValuesDiffer, .otherSuccess, .outcomeUnknown, .changedByUpgrade, .stepsStartAtOnce]
  }

  /// The kind of warning.
  public var code: Warning.Code = .unspecified
  /// The names that the warning is about. Each code says what they are.
  public var subjects: [String] = []
  /// The same text as in `warnings`.
  public var message: String = ""

  public init(code: Warning.Code = .unspecified, subjects: [String] = [], message: String = "") {
    self.code = code
    self.subjects = subjects
    self.message = message
  }

  public init() {}
}

/// Describes a search that stopped early.
public struct ListNote: WireMessage {
  /// Whether the search reached its limit of examined records before the end of the list, because a term
  /// of the filter has no index. Continue with `next_page_token`.
  public var stoppedEarly: Bool = false
  /// The number of records that the call examined.
  public var scanned: UInt64 = 0

  public init(stoppedEarly: Bool = false, scanned: UInt64 = 0) {
    self.stoppedEarly = stoppedEarly
    self.scanned = scanned
  }

  public init() {}
}

/// A time range from `start_time` (inclusive) to `end_time` (exclusive).
public struct TimeRange: WireMessage {
  /// The start of the range (inclusive).
  public var startTime: Instant?
  /// The end of the range (exclusive).
  public var endTime: Instant?

  public init(startTime: Instant? = nil, endTime: Instant? = nil) {
    self.startTime = startTime
    self.endTime = endTime
  }

  public init() {}
}

/// How often an execution is retried, and the backoff between attempts. The defaults given here are
/// those of a job.
public struct RetryPolicy: WireMessage {
  /// How the delay between attempts changes.
  public enum Backoff: WireEnum {
    case unspecified
    /// Every retry has the same delay.
    case fixed
    /// The delay is multiplied after each retry, up to `max_delay`.
    case exponential
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .fixed
      case 2: self = .exponential
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .fixed: 1
      case .exponential: 2
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "BACKOFF_UNSPECIFIED"
      case .fixed: "FIXED"
      case .exponential: "EXPONENTIAL"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .fixed, .exponential]
  }

  /// What happens after an attempt was interrupted and it is unknown how much of its work was done.
  public enum OnLost: WireEnum {
    case unspecified
    /// Start another attempt, which does not count as a retry.
    case `repeat`
    /// End the execution as FAILED. If `retries` is 0, the execution is never started twice.
    case fail
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .`repeat`
      case 2: self = .fail
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .`repeat`: 1
      case .fail: 2
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "ON_LOST_UNSPECIFIED"
      case .`repeat`: "REPEAT"
      case .fail: "FAIL"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .`repeat`, .fail]
  }

  public var retries: UInt32?
  /// Whether the delay between attempts grows or stays fixed. Default: `exponential`.
  public var backoff: RetryPolicy.Backoff = .unspecified
  /// The delay before the first retry. Default: 1s.
  public var delay: TimeSpan?
  /// The maximum delay between attempts. Default: 5m.
  public var maxDelay: TimeSpan?
  /// The random variation of each retry delay, from 0 to 100 percent. Default: 20.
  ///
  /// In an API request that sets `backoff`, `delay` or `max_delay`, an absent value means no jitter.
  public var jitterPercent: UInt32 = 0
  /// The multiplier for exponential backoff in thousandths, from 1000 to 100000; 2000 doubles each delay.
  /// Default: 2000.
  public var multiplierPermille: UInt32 = 0
  /// Fail the execution after this many attempts in a row (1 to 100) have lost their worker. Default: 3.
  ///
  /// Such attempts end as LOST. The execution then fails with the reason POISONED. Unless the
  /// limit is 1, an execution that is lost together with others gets up to two more attempts.
  public var lostLimit: UInt32 = 0
  /// Exit codes from 1 to 255 after which the execution is not retried.
  public var finalExitCodes: [Int32] = []
  /// Whether to start another attempt or fail the execution when an attempt loses its worker or is
  /// interrupted. Default: `fail` for a command without retries, and otherwise `repeat`.
  ///
  /// Such attempts end as LOST or INTERRUPTED. A cleanup step is repeated unless this field says `fail`.
  public var onLost: RetryPolicy.OnLost = .unspecified

  public init(retries: UInt32? = nil, backoff: RetryPolicy.Backoff = .unspecified, delay: TimeSpan? = nil, maxDelay: TimeSpan? = nil, jitterPercent: UInt32 = 0, multiplierPermille: UInt32 = 0, lostLimit: UInt32 = 0, finalExitCodes: [Int32] = [], onLost: RetryPolicy.OnLost = .unspecified) {
    self.retries = retries
    self.backoff = backoff
    self.delay = delay
    self.maxDelay = maxDelay
    self.jitterPercent = jitterPercent
    self.multiplierPermille = multiplierPermille
    self.lostLimit = lostLimit
    self.finalExitCodes = finalExitCodes
    self.onLost = onLost
  }

  public init() {}
}

/// Time limits for an execution and its attempts.
public struct Timeouts: WireMessage {
  /// The maximum duration of one attempt. Default: 5m for a handler, and no limit for a command.
  public var attempt: TimeSpan?
  /// The maximum duration of an execution, including waits and retries.
  ///
  /// The time counts from when the execution could first start. An execution that exceeds the limit ends
  /// as TIMEOUT.
  public var total: TimeSpan?
  /// Stop an attempt that reports no progress and writes no output for this long.
  ///
  /// The attempt ends as TIMEOUT.
  public var progress: TimeSpan?
  /// Expire an execution that has not started this long after its scheduled time.
  ///
  /// The execution ends as EXPIRED.
  public var startWithin: TimeSpan?
  /// Report an execution as late if it is still unfinished this long after its earliest allowed start. The
  /// execution continues.
  ///
  /// The cluster publishes the event `execution.late` and sends a notification.
  public var finishWithin: TimeSpan?
  /// The time between SIGTERM and SIGKILL when an attempt is stopped. Default: the cluster's setting.
  ///
  /// The default comes from the cluster setting `kill_grace`.
  public var killGrace: TimeSpan?
  /// How long an attempt may keep running after its worker has lost contact with the cluster, such as 6h.
  /// This is in addition to the worker's session timeout. Default: 1h for a command that starts at most
  /// once, and otherwise 0.
  ///
  /// The session timeout is the cluster setting `session_ttl`. The execution is not started elsewhere
  /// meanwhile.
  public var withoutContact: TimeSpan?
  /// How long to wait for a timed-out handler that a library's worker cannot stop. Default: 1h.
  ///
  /// The attempt keeps running meanwhile, so it holds its limits and is not retried. If the handler could
  /// not notice the timeout, its outcome counts. With 0, the attempt ends after the kill grace period.
  public var maxOverrun: TimeSpan?

  public init(attempt: TimeSpan? = nil, total: TimeSpan? = nil, progress: TimeSpan? = nil, startWithin: TimeSpan? = nil, finishWithin: TimeSpan? = nil, killGrace: TimeSpan? = nil, withoutContact: TimeSpan? = nil, maxOverrun: TimeSpan? = nil) {
    self.attempt = attempt
    self.total = total
    self.progress = progress
    self.startWithin = startWithin
    self.finishWithin = finishWithin
    self.killGrace = killGrace
    self.withoutContact = withoutContact
    self.maxOverrun = maxOverrun
  }

  public init() {}
}

/// Limits on the number of a job's executions that run at the same time.
public struct Concurrency: WireMessage {
  /// The maximum number of executions that run at the same time. Default: 0, which means no limit.
  public var limit: UInt32 = 0
  /// The maximum number of executions with the same concurrency key that run at the same time. Default: 0,
  /// which means no limit.
  public var limitPerKey: UInt32 = 0
  /// A JSON pointer to the concurrency key in the payload, such as /host. A key that is given when the job
  /// is run takes precedence.
  public var keyPointer: String = ""

  public init(limit: UInt32 = 0, limitPerKey: UInt32 = 0, keyPointer: String = "") {
    self.limit = limit
    self.limitPerKey = limitPerKey
    self.keyPointer = keyPointer
  }

  public init() {}
}

/// A rate limit, implemented as a token bucket.
public struct RateLimit: WireMessage {
  /// The number of starts in each period. A rate limit requires this field.
  public var permits: UInt32 = 0
  /// The period of the rate limit. Default: 1s.
  public var period: TimeSpan?
  /// How many executions may start at once under the rate limit after an idle period. Default: the number
  /// of starts that the rate allows in 100ms, but at least 1.
  ///
  /// This field applies only to the rate limits of jobs and queues.
  public var burst: UInt32 = 0
  /// A JSON pointer to a key in the payload, such as /account. The rate limit applies to each key
  /// separately.
  ///
  /// This field applies only to the rate limit of a job.
  public var keyPointer: String = ""

  public init(permits: UInt32 = 0, period: TimeSpan? = nil, burst: UInt32 = 0, keyPointer: String = "") {
    self.permits = permits
    self.period = period
    self.burst = burst
    self.keyPointer = keyPointer
  }

  public init() {}
}

/// A deduplication rule. Among a job's executions that have the same key, only one runs at a time. An
/// empty message means no rule.
public struct Deduplication: WireMessage {
  /// What happens to a new request when a live execution already holds its key.
  public enum Conflict: WireEnum {
    case unspecified
    /// Drop the new request. The response names the existing execution.
    case keep
    /// Replace the payload of the existing execution, if it has not started yet.
    case replace
    /// Run once more after the running execution has ended, with the newest payload.
    case after
    /// Reject the request with an error.
    case refuse
    /// Create at most one execution in each window.
    case throttle
    /// Start the execution once a whole window has passed without another request.
    case debounce
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .keep
      case 2: self = .replace
      case 3: self = .after
      case 4: self = .refuse
      case 5: self = .throttle
      case 6: self = .debounce
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .keep: 1
      case .replace: 2
      case .after: 3
      case .refuse: 4
      case .throttle: 5
      case .debounce: 6
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "CONFLICT_UNSPECIFIED"
      case .keep: "KEEP"
      case .replace: "REPLACE"
      case .after: "AFTER"
      case .refuse: "REFUSE"
      case .throttle: "THROTTLE"
      case .debounce: "DEBOUNCE"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .keep, .replace, .after, .refuse, .throttle, .debounce]
  }

  /// What happens to a new execution when an earlier execution still holds the same deduplication key.
  /// Default: `keep`.
  public var conflict: Deduplication.Conflict = .unspecified
  /// A JSON pointer to the deduplication key in the payload, such as /host. Default: the whole payload.
  ///
  /// A `dedup_key` in the request takes precedence.
  public var keyPointer: String = ""
  /// The time window, at most 31 days, for handling duplicates with `throttle` or `debounce`. Both require
  /// a window.
  public var window: TimeSpan?
  /// A constant deduplication key, such as all. It makes executions duplicates of each other, whatever their
  /// payloads are.
  ///
  /// It cannot be combined with `key_pointer`. A `dedup_key` in the request takes precedence.
  public var key: String = ""

  public init(conflict: Deduplication.Conflict = .unspecified, keyPointer: String = "", window: TimeSpan? = nil, key: String = "") {
    self.conflict = conflict
    self.keyPointer = keyPointer
    self.window = window
    self.key = key
  }

  public init() {}
}

/// Selects the workers that may run an execution.
public struct Placement: WireMessage {
  /// Run only on workers whose labels match this selector, such as `host = db1 AND rack != b4`. Default:
  /// any worker.
  ///
  /// Every worker has the label `host`.
  public var required: String = ""
  /// Prefer workers whose labels match this selector. Other eligible workers run the job if these have no
  /// capacity.
  public var preferred: String = ""

  public init(required: String = "", preferred: String = "") {
    self.required = required
    self.preferred = preferred
  }

  public init() {}
}

/// Runs a job on several of the matching hosts. With the modes COUNT and ALL, the execution becomes the
/// parent of one execution for each host.
public struct Target: WireMessage {
  /// The number of matching hosts on which the job runs.
  public enum Mode: WireEnum {
    case unspecified
    /// Run on one host.
    case one
    /// Run on `count` hosts.
    case count
    /// Run on every matching host.
    case all
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .one
      case 2: self = .count
      case 3: self = .all
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .one: 1
      case .count: 2
      case .all: 3
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "MODE_UNSPECIFIED"
      case .one: "ONE"
      case .count: "COUNT"
      case .all: "ALL"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .one, .count, .all]
  }

  /// Whether the job runs on one, several or all of the matching hosts.
  ///
  /// If a manifest omits the mode, the mode is `count` when `target.count` is set, and `all` otherwise.
  public var mode: Target.Mode = .unspecified
  /// The number of hosts for the mode `count`.
  public var count: UInt32 = 0
  /// The number of hosts that run the job at the same time. Each such group of hosts is a wave. Default:
  /// 0, which means all hosts.
  public var wave: UInt32 = 0
  /// The pause between the end of one wave and the start of the next.
  public var wavePause: TimeSpan?
  /// Start no further wave after the job has failed on this many hosts. With 10000, the maximum number of
  /// hosts, the run continues through all failures. Default: 1.
  public var stopAfter: UInt32 = 0
  /// How long a wave waits for a host that is offline. Default: 5m.
  public var waitForHost: TimeSpan?
  /// Also include offline hosts whose worker was connected within this period. With 0s, only online hosts
  /// are included. Default: 24h.
  public var seenWithin: TimeSpan?
  /// The size of a wave as a percentage of the hosts, from 1 to 100. It is rounded up to whole hosts, and
  /// cannot be combined with a number of hosts.
  public var wavePercent: UInt32 = 0
  /// The number of hosts that run first, in a wave of their own. If the job fails on any of them, no
  /// further wave starts. Default: 0, which means no canary.
  public var canary: UInt32 = 0

  public init(mode: Target.Mode = .unspecified, count: UInt32 = 0, wave: UInt32 = 0, wavePause: TimeSpan? = nil, stopAfter: UInt32 = 0, waitForHost: TimeSpan? = nil, seenWithin: TimeSpan? = nil, wavePercent: UInt32 = 0, canary: UInt32 = 0) {
    self.mode = mode
    self.count = count
    self.wave = wave
    self.wavePause = wavePause
    self.stopAfter = stopAfter
    self.waitForHost = waitForHost
    self.seenWithin = seenWithin
    self.wavePercent = wavePercent
    self.canary = canary
  }

  public init() {}
}

/// The units of a pool that an execution holds while it runs.
public struct PoolClaim: WireMessage {
  /// The name of the pool.
  public var pool: String = ""
  /// The number of units. The default is 1.
  public var units: UInt32 = 0

  public init(pool: String = "", units: UInt32 = 0) {
    self.pool = pool
    self.units = units
  }

  public init() {}
}

/// Resource limits for each attempt. A value of 0 means that the job sets no limit of its own. A job that
/// sets a limit runs only on the workers that enforce it, and cannot have a launcher.
public struct ResourceLimits: WireMessage {
  /// The maximum memory of all processes of an attempt, such as 512MiB. An attempt that exceeds it is
  /// killed.
  public var memoryBytes: UInt64 = 0
  /// The maximum CPU time of each process of an attempt, such as 90s.
  public var cpuTime: TimeSpan?
  /// The maximum number of processes and threads of an attempt. Default: 256.
  public var processes: UInt32 = 0
  /// The maximum number of open files of each process. Default: 1024.
  public var openFiles: UInt32 = 0
  /// The maximum size of a file that an attempt writes. Default: 1GiB for a handler, and no limit for a
  /// command.
  public var fileBytes: UInt64 = 0
  /// The maximum size of an attempt's scratch directory.
  public var scratchBytes: UInt64 = 0
  /// The maximum CPU use of an attempt, where 1000 is one core and 500 is half a core.
  public var cpuPermille: UInt32 = 0
  /// Give a sandboxed job access to the host's network. A job without a sandbox always has access.
  public var network: Bool = false
  /// Run only on hosts whose control groups enforce the limits on memory, processes and CPU use. Other
  /// hosts enforce them by sampling, so an attempt can briefly exceed them.
  public var strict: Bool = false

  public init(memoryBytes: UInt64 = 0, cpuTime: TimeSpan? = nil, processes: UInt32 = 0, openFiles: UInt32 = 0, fileBytes: UInt64 = 0, scratchBytes: UInt64 = 0, cpuPermille: UInt32 = 0, network: Bool = false, strict: Bool = false) {
    self.memoryBytes = memoryBytes
    self.cpuTime = cpuTime
    self.processes = processes
    self.openFiles = openFiles
    self.fileBytes = fileBytes
    self.scratchBytes = scratchBytes
    self.cpuPermille = cpuPermille
    self.network = network
    self.strict = strict
  }

  public init() {}
}

/// An approval rule. Each execution stays BLOCKED until somebody approves it. An empty message means
/// that no approval is required.
public struct Approval: WireMessage {
  /// The role that may approve or reject an execution: `operator` or `admin`. Default: `operator`.
  public var by: Access.Role = .unspecified
  /// Prevent the person who requested an execution from approving it. Without access control, all callers
  /// count as one person.
  public var notSelf: Bool = false
  /// Expire an execution that is still waiting for approval this long after its scheduled time. Default:
  /// never.
  public var expiresAfter: TimeSpan?
  /// Let only these groups and people approve, such as group:company/leads. They also need a role that may
  /// approve. Default: everybody with such a role.
  public var approvers: [String] = []
  /// Prevent the person who last changed what the job or one of its steps runs from approving it.
  public var notEditor: Bool = false

  public init(by: Access.Role = .unspecified, notSelf: Bool = false, expiresAfter: TimeSpan? = nil, approvers: [String] = [], notEditor: Bool = false) {
    self.by = by
    self.notSelf = notSelf
    self.expiresAfter = expiresAfter
    self.approvers = approvers
    self.notEditor = notEditor
  }

  public init() {}
}

/// How long finished executions are kept.
public struct Retention: WireMessage {
  /// Limits on the age, number and size of the records that are kept. The strictest limit applies.
  public struct Rule: WireMessage {
    /// The maximum age to keep, such as 7d.
    ///
    /// The age of an execution counts from its end.
    public var age: TimeSpan?
    /// The maximum number to keep.
    public var count: UInt64 = 0
    /// The maximum total size to keep, such as 1GiB.
    ///
    /// The size of an execution includes its payload, result and logs.
    public var bytes: UInt64 = 0

    public init(age: TimeSpan? = nil, count: UInt64 = 0, bytes: UInt64 = 0) {
      self.age = age
      self.count = count
      self.bytes = bytes
    }

    public init() {}
  }

  /// Applies to completed executions.
  public var completed: Retention.Rule?
  /// Applies to executions that failed, timed out or expired.
  public var failed: Retention.Rule?
  /// Applies to cancelled executions.
  public var cancelled: Retention.Rule?
  public var keepLast: UInt32?

  public init(completed: Retention.Rule? = nil, failed: Retention.Rule? = nil, cancelled: Retention.Rule? = nil, keepLast: UInt32? = nil) {
    self.completed = completed
    self.failed = failed
    self.cancelled = cancelled
    self.keepLast = keepLast
  }

  public init() {}
}

/// Names a secret, and says how its value is passed to the command or handler.
public struct SecretReference: WireMessage {
  public enum Delivery: Hashable, Sendable {
    /// The name of the environment variable that holds the value.
    case environment(String)
    /// The number of the file descriptor from which the value can be read, from 5 to 9.
    case descriptor(UInt32)
    /// The name of the environment variable that holds the path of a file with the value.
    case file(String)
  }

  /// The name of the secret.
  public var name: String = ""
  /// How the value is passed. By default, it is in the file `$CARILLON_SECRETS/NAME`.
  public var delivery: Delivery?

  public init(name: String = "", delivery: Delivery? = nil) {
    self.name = name
    self.delivery = delivery
  }

  public init() {}
}

/// A namespace for the isolation modes.
public struct Isolation: WireMessage {
  /// How strictly an attempt is isolated from its host.
  public enum Mode: WireEnum {
    case unspecified
    /// The attempt has access to the host, but cannot see other attempts, other bundles or the node's
    /// files. This is the default.
    case host
    /// In addition, the attempt sees only its own processes and a read-only system. It has network
    /// access only if `resources.network` is set.
    case sandbox
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .host
      case 2: self = .sandbox
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .host: 1
      case .sandbox: 2
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "MODE_UNSPECIFIED"
      case .host: "HOST"
      case .sandbox: "SANDBOX"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .host, .sandbox]
  }


  public init() {}
}

/// The text that a worker masks in an attempt's log, in addition to the values of the job's secrets.
public struct MaskingPolicy: WireMessage {
  public var defaults: Bool?
  /// Regular expressions for other text to mask in the job's logs.
  public var rules: [String] = []

  public init(defaults: Bool? = nil, rules: [String] = []) {
    self.defaults = defaults
    self.rules = rules
  }

  public init() {}
}

/// Who is notified when a job becomes unhealthy, and about what.
public struct NotifyPolicy: WireMessage {
  /// The kinds of notification.
  public enum Kind: WireEnum {
    case unspecified
    /// An execution ended as FAILED or TIMEOUT, and the previous execution did not.
    case failed
    /// The job succeeded again after a problem.
    case recovered
    /// An attempt has run for longer than `longer_than`, or far longer than usual.
    case ranTooLong
    /// An execution has waited too long or has expired, or scheduled runs were skipped.
    case didNotStart
    /// An expected success is missing, or the job has been stopped for too long.
    case noSuccess
    /// An execution is waiting for approval.
    case approvalWanted
    /// A run wrote to standard output or standard error. This kind is sent only if it is named, and
    /// naming it does not turn off the other kinds.
    case output
    /// The cluster has lost contact with the worker that runs an attempt.
    case workerLost
    /// The cluster has found a problem with itself. Only the operators receive this kind, so a channel
    /// can list it, but a job cannot.
    case cluster
    /// The weekly summary. It is turned on in the notification settings, and cannot be listed.
    case summary
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .failed
      case 2: self = .recovered
      case 3: self = .ranTooLong
      case 4: self = .didNotStart
      case 5: self = .noSuccess
      case 6: self = .approvalWanted
      case 7: self = .output
      case 8: self = .workerLost
      case 9: self = .cluster
      case 10: self = .summary
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .failed: 1
      case .recovered: 2
      case .ranTooLong: 3
      case .didNotStart: 4
      case .noSuccess: 5
      case .approvalWanted: 6
      case .output: 7
      case .workerLost: 8
      case .cluster: 9
      case .summary: 10
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "KIND_UNSPECIFIED"
      case .failed: "FAILED"
      case .recovered: "RECOVERED"
      case .ranTooLong: "RAN_TOO_LONG"
      case .didNotStart: "DID_NOT_START"
      case .noSuccess: "NO_SUCCESS"
      case .approvalWanted: "APPROVAL_WANTED"
      case .output: "OUTPUT"
      case .workerLost: "WORKER_LOST"
      case .cluster: "CLUSTER"
      case .summary: "SUMMARY"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .failed, .recovered, .ranTooLong, .didNotStart, .noSuccess, .approvalWanted, .output, .workerLost, .cluster, .summary]
  }

  /// Email addresses and channels to notify when the job is unhealthy.
  ///
  /// A new recipient is rejected unless the cluster can reach it: an address needs a mail server, and a
  /// channel must exist.
  public var to: [String] = []
  /// The kinds of notification to send. To receive the job's output as well as the default notifications,
  /// list only `output`. Default: all except `output`.
  public var on: [NotifyPolicy.Kind] = []
  /// Notify when an attempt runs longer than this. Default: a limit that is derived from recent runs.
  ///
  /// The job is then overdue, and RAN_TOO_LONG is sent.
  public var longerThan: TimeSpan?
  /// Notify when an execution has not started this long after its scheduled time. Default: 15m.
  ///
  /// DID_NOT_START is sent.
  public var startWithin: TimeSpan?
  /// Notify when the last successful run is older than this. Default: never.
  ///
  /// The job is then stale, and NO_SUCCESS is sent.
  public var successWithin: TimeSpan?
  /// Notify when the job has been paused, disabled or frozen this long without an end time. Default: 7d.
  ///
  /// The job is then stale, and NO_SUCCESS is sent.
  public var stoppedFor: TimeSpan?
  /// Never notify that the job or one of its schedules has stayed disabled.
  ///
  /// In a job file, this field declares that `enabled: false` is permanent.
  public var ignoreDisabled: Bool = false
  /// Repeat a notification at this interval while the job stays unhealthy. Default: 24h.
  public var remindEvery: TimeSpan?
  /// Notify of a failure only when this many runs in a row have failed. Default: 1.
  public var afterFailures: UInt32 = 0
  /// Notify once about each problem, without reminders.
  public var once: Bool = false

  public init(to: [String] = [], on: [NotifyPolicy.Kind] = [], longerThan: TimeSpan? = nil, startWithin: TimeSpan? = nil, successWithin: TimeSpan? = nil, stoppedFor: TimeSpan? = nil, ignoreDisabled: Bool = false, remindEvery: TimeSpan? = nil, afterFailures: UInt32 = 0, once: Bool = false) {
    self.to = to
    self.on = on
    self.longerThan = longerThan
    self.startWithin = startWithin
    self.successWithin = successWithin
    self.stoppedFor = stoppedFor
    self.ignoreDisabled = ignoreDisabled
    self.remindEvery = remindEvery
    self.afterFailures = afterFailures
    self.once = once
  }

  public init() {}
}

/// The health of a job. If the job has several problems, this message describes the most urgent one.
public struct JobHealth: WireMessage {
  /// The overall health of a job.
  public enum State: WireEnum {
    case unspecified
    /// The job has no known problem.
    case healthy
    /// The job's last run failed.
    case failing
    /// The job is running far longer than usual, or is skipping scheduled runs.
    case overdue
    /// An execution is waiting and does not start.
    case stuck
    /// An expected success is missing, or a stop keeps the job from running.
    case stale
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .healthy
      case 2: self = .failing
      case 3: self = .overdue
      case 4: self = .stuck
      case 5: self = .stale
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .healthy: 1
      case .failing: 2
      case .overdue: 3
      case .stuck: 4
      case .stale: 5
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "STATE_UNSPECIFIED"
      case .healthy: "HEALTHY"
      case .failing: "FAILING"
      case .overdue: "OVERDUE"
      case .stuck: "STUCK"
      case .stale: "STALE"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .healthy, .failing, .overdue, .stuck, .stale]
  }

  /// The reason why a job is unhealthy. Each description begins with the state that the reason belongs
  /// to.
  public enum Reason: WireEnum {
    case unspecified
    /// FAILING: `count` runs in a row have failed.
    case lastRunFailed
    /// OVERDUE: `execution` has run for longer than `limit`.
    case runningTooLong
    /// OVERDUE: `count` scheduled runs in a row did not happen. `detail` gives the cause: OVERLAP,
    /// MISSED, QUEUE_FULL, REPLACED or WAITING. With EVENT, a listener has missed `count` events.
    /// Otherwise `subject` is the schedule.
    case runsSkipped
    /// OVERDUE: the worker that runs `execution` has stopped responding.
    case workerLost
    /// STUCK: no connected worker can run `execution`.
    case noWorker
    /// STUCK: `execution` has waited for longer than `limit`.
    case waitingTooLong
    /// STUCK: `execution` waits because somebody paused its queue or disabled its job. Nobody is notified.
    /// `detail` and `subject` name the stop, as for STOPPED.
    case paused
    /// STALE: no run has succeeded within `limit`.
    case noRecentSuccess
    /// OVERDUE: the launcher of `execution` cannot stop its command, or its handler outlasts its timeout.
    case stopFailed
    /// STALE: no run has succeeded since the scheduled time `since_time` of the schedule `subject`.
    /// `detail` is NO_RUN, UNFINISHED or CANCELLED.
    case successMissing
    /// STALE: a stop without an end has lasted too long. `detail` is SCHEDULE_PAUSED, SCHEDULE_DISABLED,
    /// JOB_DISABLED, IMPORT_DISABLED, MODULE_DISABLED, QUEUE_PAUSED, HOST_DRAINED or FROZEN, and `subject`
    /// names what has to be resumed.
    case stopped
    /// STALE: the job is paused although nobody asked for that. If `detail` is FAILURE, a failed run has
    /// paused the schedule `subject`. If it is IMPORT, the job has replaced the working job `subject`.
    case pauseImposed
    /// STALE: a run on all hosts has left out `count` known hosts, because they had been away for too
    /// long. `host` is the one that was left out most recently.
    case hostLeftOut
    /// STALE: `count` runs have skipped their work, and no run has succeeded within `limit`.
    case workSkipped
    /// FAILING: the job is no longer watched, but something else on `host` still starts it.
    case runsTwice
    /// FAILING or OVERDUE: the schedule `subject` owes `count` times, the oldest at `since_time`. `detail` is
    /// FAILED, NOT_RUN, QUEUED if they all start by themselves, or LIMIT if they have paused the schedule.
    case timesOwed
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .lastRunFailed
      case 2: self = .runningTooLong
      case 3: self = .runsSkipped
      case 4: self = .workerLost
      case 5: self = .noWorker
      case 6: self = .waitingTooLong
      case 7: self = .paused
      case 8: self = .noRecentSuccess
      case 9: self = .stopFailed
      case 10: self = .successMissing
      case 11: self = .stopped
      case 12: self = .pauseImposed
      case 20: self = .hostLeftOut
      case 21: self = .workSkipped
      case 27: self = .runsTwice
      case 28: self = .timesOwed
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .lastRunFailed: 1
      case .runningTooLong: 2
      case .runsSkipped: 3
      case .workerLost: 4
      case .noWorker: 5
      case .waitingTooLong: 6
      case .paused: 7
      case .noRecentSuccess: 8
      case .stopFailed: 9
      case .successMissing: 10
      case .stopped: 11
      case .pauseImposed: 12
      case .hostLeftOut: 20
      case .workSkipped: 21
      case .runsTwice: 27
      case .timesOwed: 28
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "REASON_UNSPECIFIED"
      case .lastRunFailed: "LAST_RUN_FAILED"
      case .runningTooLong: "RUNNING_TOO_LONG"
      case .runsSkipped: "RUNS_SKIPPED"
      case .workerLost: "WORKER_LOST"
      case .noWorker: "NO_WORKER"
      case .waitingTooLong: "WAITING_TOO_LONG"
      case .paused: "PAUSED"
      case .noRecentSuccess: "NO_RECENT_SUCCESS"
      case .stopFailed: "STOP_FAILED"
      case .successMissing: "SUCCESS_MISSING"
      case .stopped: "STOPPED"
      case .pauseImposed: "PAUSE_IMPOSED"
      case .hostLeftOut: "HOST_LEFT_OUT"
      case .workSkipped: "WORK_SKIPPED"
      case .runsTwice: "RUNS_TWICE"
      case .timesOwed: "TIMES_OWED"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .lastRunFailed, .runningTooLong, .runsSkipped, .workerLost, .noWorker, .waitingTooLong, .paused, .noRecentSuccess, .stopFailed, .successMissing, .stopped, .pauseImposed, .hostLeftOut, .workSkipped, .runsTwice, .timesOwed]
  }

  /// The job's overall health.
  public var state: JobHealth.State = .unspecified
  /// The reason why the job is unhealthy.
  public var reason: JobHealth.Reason = .unspecified
  /// A human-readable description of the problem. It is empty for a healthy job.
  public var message: String = ""
  /// A human-readable suggestion for fixing the problem. GetJob also sets it for a healthy job if an
  /// earlier run has left work undone.
  public var nextStep: String = ""
  /// When the problem began: the first failure, the start of the run or wait, or the start of the period
  /// without a success.
  public var sinceTime: Instant?
  /// The ID of the execution to inspect, if there is one.
  public var execution: String = ""
  /// The host of that execution, if it is known.
  public var host: String = ""
  /// The number of consecutive runs that failed or were skipped.
  public var count: UInt64 = 0
  /// The time limit that was exceeded.
  public var limit: TimeSpan?
  /// The usual duration of the job's attempts.
  public var usualDuration: TimeSpan?
  /// A code that gives more detail on the reason.
  public var detail: String = ""
  /// The step of a flow that is waiting or has lost its worker.
  public var step: String = ""
  /// The error of the failed run, the reason why the execution is waiting, or who disabled the job and why.
  public var cause: String = ""
  /// The schedule, queue, module, freeze or job that the reason refers to.
  public var subject: String = ""
  /// Whether the job is watched, so that the cluster cannot start, repeat or stop its runs.
  public var watched: Bool = false
  /// The ID of the execution that is repeating the failed run now, if there is one.
  public var rerun: String = ""
  /// The `clusterctl` command that addresses the problem, which is the first one in `next_step`. It is
  /// empty if the next step lies outside the cluster.
  public var nextCommand: String = ""

  public init(state: JobHealth.State = .unspecified, reason: JobHealth.Reason = .unspecified, message: String = "", nextStep: String = "", sinceTime: Instant? = nil, execution: String = "", host: String = "", count: UInt64 = 0, limit: TimeSpan? = nil, usualDuration: TimeSpan? = nil, detail: String = "", step: String = "", cause: String = "", subject: String = "", watched: Bool = false, rerun: String = "", nextCommand: String = "") {
    self.state = state
    self.reason = reason
    self.message = message
    self.nextStep = nextStep
    self.sinceTime = sinceTime
    self.execution = execution
    self.host = host
    self.count = count
    self.limit = limit
    self.usualDuration = usualDuration
    self.detail = detail
    self.step = step
    self.cause = cause
    self.subject = subject
    self.watched = watched
    self.rerun = rerun
    self.nextCommand = nextCommand
  }

  public init() {}
}

/// Limits the size of an attempt's log.
public struct LogPolicy: WireMessage {
  /// What happens when an attempt's output exceeds the limit.
  public enum Overflow: WireEnum {
    case unspecified
    /// Keep the beginning and the end of the log, and omit the middle.
    case truncate
    /// Fail the attempt.
    case fail
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .truncate
      case 2: self = .fail
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .truncate: 1
      case .fail: 2
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "OVERFLOW_UNSPECIFIED"
      case .truncate: "TRUNCATE"
      case .fail: "FAIL"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .truncate, .fail]
  }

  /// The maximum size of an attempt's log, at least 1KiB. The cluster's limit also applies.
  ///
  /// The cluster's limit is the setting `log_bytes_per_attempt`.
  public var limitBytes: UInt64 = 0
  /// What happens when an attempt's output exceeds the maximum log size. Default: `truncate`.
  public var overflow: LogPolicy.Overflow = .unspecified

  public init(limitBytes: UInt64 = 0, overflow: LogPolicy.Overflow = .unspecified) {
    self.limitBytes = limitBytes
    self.overflow = overflow
  }

  public init() {}
}

/// A recurring period in which nothing starts.
public struct ExclusionWindow: WireMessage {
  /// A cron expression for the times at which the window begins.
  public var cron: String = ""
  /// The duration of the window in elapsed time, from 1 second to 366 days.
  public var span: TimeSpan?
  /// The IANA time zone of `cron`. The default is the zone of the calendar or schedule, and UTC for a
  /// queue.
  public var zone: String = ""
  /// A note that explains the window.
  public var note: String = ""

  public init(cron: String = "", span: TimeSpan? = nil, zone: String = "", note: String = "") {
    self.cron = cron
    self.span = span
    self.zone = zone
    self.note = note
  }

  public init() {}
}

/// A W3C trace context.
public struct TraceContext: WireMessage {
  /// The value of the `traceparent` header.
  public var traceparent: String = ""

  public init(traceparent: String = "") {
    self.traceparent = traceparent
  }

  public init() {}
}

/// An event to publish.
public struct EventDraft: WireMessage {
  /// The name of the event, such as `vm.created`. Required.
  public var name: String = ""
  /// The event's data, up to the size in the setting `event_bytes`.
  public var payload: Bytes = []
  /// The media type of `payload`. The default is `application/json`.
  public var contentType: String = ""
  /// The system that the event comes from.
  public var source: String = ""
  /// The entity that the event is about. Ordering and coalescing use this key.
  public var key: String = ""
  /// Additional metadata, which filters can match.
  public var headers: [Label] = []
  /// Delays the event: it is not published before this time, which may be up to 366 days ahead.
  public var notBeforeTime: Instant?
  /// The ID of the event or execution that caused this event.
  public var causation: String = ""
  /// The ID of the event or execution at the root of the chain of causes.
  public var correlation: String = ""

  public init(name: String = "", payload: Bytes = [], contentType: String = "", source: String = "", key: String = "", headers: [Label] = [], notBeforeTime: Instant? = nil, causation: String = "", correlation: String = "") {
    self.name = name
    self.payload = payload
    self.contentType = contentType
    self.source = source
    self.key = key
    self.headers = headers
    self.notBeforeTime = notBeforeTime
    self.causation = causation
    self.correlation = correlation
  }

  public init() {}
}

/// The error for one item of a larger request, in the form that a call for that item alone would return.
public struct ItemError: WireMessage {
  /// The gRPC status code.
  public var code: UInt32 = 0
  /// A stable, machine-readable reason in upper case, such as `QUEUE_FULL`.
  public var reason: String = ""
  /// A human-readable description of the error.
  public var message: String = ""
  /// The path of the invalid field, if there is one.
  public var field: String = ""
  /// How long to wait before a retry, if a retry can help.
  public var retryAfter: TimeSpan?

  public init(code: UInt32 = 0, reason: String = "", message: String = "", field: String = "", retryAfter: TimeSpan? = nil) {
    self.code = code
    self.reason = reason
    self.message = message
    self.field = field
    self.retryAfter = retryAfter
  }

  public init() {}
}

/// A field whose value differs between two versions of a definition.
public struct FieldChange: WireMessage {
  /// The path of the field, such as `command` or `retry.retries`.
  public var field: String = ""
  /// The earlier value as text. It is empty if the field was not set.
  public var before: String = ""
  /// The later value as text. It is empty if the field is no longer set.
  public var after: String = ""

  public init(field: String = "", before: String = "", after: String = "") {
    self.field = field
    self.before = before
    self.after = after
  }

  public init() {}
}


extension Selection: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Selection
  public static var typeName: String { "carillon.v1.Selection" }
  public static var rules: MessageRules { MessageRules(2) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__selection()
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
    if unsafe c.pointee.filter.len > 0 { self.filter = try unsafe Reading.text(c.pointee.filter, "filter") }
    if unsafe c.pointee.n_ids > 0 {
      self.ids = try unsafe Reading.texts(c.pointee.n_ids, c.pointee.ids, "ids")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__selection__init(c)
    if !filter.isEmpty {
      unsafe c.pointee.filter = Writing.bytes(filter)
    }
    if !ids.isEmpty {
      unsafe c.pointee.n_ids = ids.count
      unsafe c.pointee.ids = Writing.all(ids)
    }
  }
}

extension Count: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Count
  public static var typeName: String { "carillon.v1.Count" }
  public static var rules: MessageRules { MessageRules(3) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__count()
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
    self.count = unsafe c.pointee.count
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__count__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    unsafe c.pointee.count = count
  }
}

extension Warning: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Warning
  public static var typeName: String { "carillon.v1.Warning" }
  public static var rules: MessageRules { MessageRules(4) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__warning()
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
    self.code = Warning.Code(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.code.rawValue))
    if unsafe c.pointee.n_subjects > 0 {
      self.subjects = try unsafe Reading.texts(c.pointee.n_subjects, c.pointee.subjects, "subjects")
    }
    if unsafe c.pointee.message.len > 0 { self.message = try unsafe Reading.text(c.pointee.message, "message") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__warning__init(c)
    unsafe c.pointee.code = .init(rawValue: .init(truncatingIfNeeded: code.rawValue))
    if !subjects.isEmpty {
      unsafe c.pointee.n_subjects = subjects.count
      unsafe c.pointee.subjects = Writing.all(subjects)
    }
    if !message.isEmpty {
      unsafe c.pointee.message = Writing.bytes(message)
    }
  }
}

extension ListNote: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListNote
  public static var typeName: String { "carillon.v1.ListNote" }
  public static var rules: MessageRules { MessageRules(5) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_note()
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
    self.stoppedEarly = unsafe c.pointee.stopped_early != 0
    self.scanned = unsafe c.pointee.scanned
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_note__init(c)
    unsafe c.pointee.stopped_early = stoppedEarly ? 1 : 0
    unsafe c.pointee.scanned = scanned
  }
}

extension TimeRange: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__TimeRange
  public static var typeName: String { "carillon.v1.TimeRange" }
  public static var rules: MessageRules { MessageRules(6) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__time_range()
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
    if unsafe c.pointee.end_time != nil { self.endTime = try unsafe Reading.instant(c.pointee.end_time, "end_time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__time_range__init(c)
    if let startTime {
      unsafe c.pointee.start_time = Writing.instant(startTime)
    }
    if let endTime {
      unsafe c.pointee.end_time = Writing.instant(endTime)
    }
  }
}

extension RetryPolicy: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RetryPolicy
  public static var typeName: String { "carillon.v1.RetryPolicy" }
  public static var rules: MessageRules { MessageRules(7) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__retry_policy()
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
    if unsafe c.pointee.retries_presence_case.rawValue == 1 {
      self.retries = unsafe c.pointee.retries
    }
    self.backoff = RetryPolicy.Backoff(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.backoff.rawValue))
    if unsafe c.pointee.delay != nil { self.delay = try unsafe Reading.timeout(c.pointee.delay, "delay") }
    if unsafe c.pointee.max_delay != nil { self.maxDelay = try unsafe Reading.timeout(c.pointee.max_delay, "max_delay") }
    self.jitterPercent = unsafe c.pointee.jitter_percent
    self.multiplierPermille = unsafe c.pointee.multiplier_permille
    self.lostLimit = unsafe c.pointee.lost_limit
    if unsafe c.pointee.n_final_exit_codes > 0 {
      self.finalExitCodes = unsafe Reading.numbers(c.pointee.n_final_exit_codes, c.pointee.final_exit_codes)
    }
    self.onLost = RetryPolicy.OnLost(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.on_lost.rawValue))
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__retry_policy__init(c)
    if let retries {
      unsafe c.pointee.retries_presence_case = .init(rawValue: 1)
      unsafe c.pointee.retries = retries
    }
    unsafe c.pointee.backoff = .init(rawValue: .init(truncatingIfNeeded: backoff.rawValue))
    if let delay {
      unsafe c.pointee.delay = Writing.timeout(delay)
    }
    if let maxDelay {
      unsafe c.pointee.max_delay = Writing.timeout(maxDelay)
    }
    unsafe c.pointee.jitter_percent = jitterPercent
    unsafe c.pointee.multiplier_permille = multiplierPermille
    unsafe c.pointee.lost_limit = lostLimit
    if !finalExitCodes.isEmpty {
      unsafe c.pointee.n_final_exit_codes = finalExitCodes.count
      unsafe c.pointee.final_exit_codes = Writing.numbers(finalExitCodes)
    }
    unsafe c.pointee.on_lost = .init(rawValue: .init(truncatingIfNeeded: onLost.rawValue))
  }
}

extension Timeouts: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Timeouts
  public static var typeName: String { "carillon.v1.Timeouts" }
  public static var rules: MessageRules { MessageRules(8) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__timeouts()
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
    if unsafe c.pointee.attempt != nil { self.attempt = try unsafe Reading.timeout(c.pointee.attempt, "attempt") }
    if unsafe c.pointee.total != nil { self.total = try unsafe Reading.timeout(c.pointee.total, "total") }
    if unsafe c.pointee.progress != nil { self.progress = try unsafe Reading.timeout(c.pointee.progress, "progress") }
    if unsafe c.pointee.start_within != nil { self.startWithin = try unsafe Reading.timeout(c.pointee.start_within, "start_within") }
    if unsafe c.pointee.finish_within != nil { self.finishWithin = try unsafe Reading.timeout(c.pointee.finish_within, "finish_within") }
    if unsafe c.pointee.kill_grace != nil { self.killGrace = try unsafe Reading.timeout(c.pointee.kill_grace, "kill_grace") }
    if unsafe c.pointee.without_contact != nil { self.withoutContact = try unsafe Reading.timeout(c.pointee.without_contact, "without_contact") }
    if unsafe c.pointee.max_overrun != nil { self.maxOverrun = try unsafe Reading.timeout(c.pointee.max_overrun, "max_overrun") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__timeouts__init(c)
    if let attempt {
      unsafe c.pointee.attempt = Writing.timeout(attempt)
    }
    if let total {
      unsafe c.pointee.total = Writing.timeout(total)
    }
    if let progress {
      unsafe c.pointee.progress = Writing.timeout(progress)
    }
    if let startWithin {
      unsafe c.pointee.start_within = Writing.timeout(startWithin)
    }
    if let finishWithin {
      unsafe c.pointee.finish_within = Writing.timeout(finishWithin)
    }
    if let killGrace {
      unsafe c.pointee.kill_grace = Writing.timeout(killGrace)
    }
    if let withoutContact {
      unsafe c.pointee.without_contact = Writing.timeout(withoutContact)
    }
    if let maxOverrun {
      unsafe c.pointee.max_overrun = Writing.timeout(maxOverrun)
    }
  }
}

extension Concurrency: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Concurrency
  public static var typeName: String { "carillon.v1.Concurrency" }
  public static var rules: MessageRules { MessageRules(9) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__concurrency()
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
    self.limit = unsafe c.pointee.limit
    self.limitPerKey = unsafe c.pointee.limit_per_key
    if unsafe c.pointee.key_pointer.len > 0 { self.keyPointer = try unsafe Reading.text(c.pointee.key_pointer, "key_pointer") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__concurrency__init(c)
    unsafe c.pointee.limit = limit
    unsafe c.pointee.limit_per_key = limitPerKey
    if !keyPointer.isEmpty {
      unsafe c.pointee.key_pointer = Writing.bytes(keyPointer)
    }
  }
}

extension RateLimit: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RateLimit
  public static var typeName: String { "carillon.v1.RateLimit" }
  public static var rules: MessageRules { MessageRules(10) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__rate_limit()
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
    self.permits = unsafe c.pointee.permits
    if unsafe c.pointee.period != nil { self.period = try unsafe Reading.timeout(c.pointee.period, "period") }
    self.burst = unsafe c.pointee.burst
    if unsafe c.pointee.key_pointer.len > 0 { self.keyPointer = try unsafe Reading.text(c.pointee.key_pointer, "key_pointer") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__rate_limit__init(c)
    unsafe c.pointee.permits = permits
    if let period {
      unsafe c.pointee.period = Writing.timeout(period)
    }
    unsafe c.pointee.burst = burst
    if !keyPointer.isEmpty {
      unsafe c.pointee.key_pointer = Writing.bytes(keyPointer)
    }
  }
}

extension Deduplication: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Deduplication
  public static var typeName: String { "carillon.v1.Deduplication" }
  public static var rules: MessageRules { MessageRules(11) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__deduplication()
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
    self.conflict = Deduplication.Conflict(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.conflict.rawValue))
    if unsafe c.pointee.key_pointer.len > 0 { self.keyPointer = try unsafe Reading.text(c.pointee.key_pointer, "key_pointer") }
    if unsafe c.pointee.window != nil { self.window = try unsafe Reading.timeout(c.pointee.window, "window") }
    if unsafe c.pointee.key.len > 0 { self.key = try unsafe Reading.text(c.pointee.key, "key") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__deduplication__init(c)
    unsafe c.pointee.conflict = .init(rawValue: .init(truncatingIfNeeded: conflict.rawValue))
    if !keyPointer.isEmpty {
      unsafe c.pointee.key_pointer = Writing.bytes(keyPointer)
    }
    if let window {
      unsafe c.pointee.window = Writing.timeout(window)
    }
    if !key.isEmpty {
      unsafe c.pointee.key = Writing.bytes(key)
    }
  }
}

extension Placement: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Placement
  public static var typeName: String { "carillon.v1.Placement" }
  public static var rules: MessageRules { MessageRules(12) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__placement()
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
    if unsafe c.pointee.required.len > 0 { self.required = try unsafe Reading.text(c.pointee.required, "required") }
    if unsafe c.pointee.preferred.len > 0 { self.preferred = try unsafe Reading.text(c.pointee.preferred, "preferred") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__placement__init(c)
    if !required.isEmpty {
      unsafe c.pointee.required = Writing.bytes(required)
    }
    if !preferred.isEmpty {
      unsafe c.pointee.preferred = Writing.bytes(preferred)
    }
  }
}

extension Target: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Target
  public static var typeName: String { "carillon.v1.Target" }
  public static var rules: MessageRules { MessageRules(13) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__target()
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
    self.mode = Target.Mode(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.mode.rawValue))
    self.count = unsafe c.pointee.count
    self.wave = unsafe c.pointee.wave
    if unsafe c.pointee.wave_pause != nil { self.wavePause = try unsafe Reading.timeout(c.pointee.wave_pause, "wave_pause") }
    self.stopAfter = unsafe c.pointee.stop_after
    if unsafe c.pointee.wait_for_host != nil { self.waitForHost = try unsafe Reading.timeout(c.pointee.wait_for_host, "wait_for_host") }
    if unsafe c.pointee.seen_within != nil { self.seenWithin = try unsafe Reading.timeout(c.pointee.seen_within, "seen_within") }
    self.wavePercent = unsafe c.pointee.wave_percent
    self.canary = unsafe c.pointee.canary
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__target__init(c)
    unsafe c.pointee.mode = .init(rawValue: .init(truncatingIfNeeded: mode.rawValue))
    unsafe c.pointee.count = count
    unsafe c.pointee.wave = wave
    if let wavePause {
      unsafe c.pointee.wave_pause = Writing.timeout(wavePause)
    }
    unsafe c.pointee.stop_after = stopAfter
    if let waitForHost {
      unsafe c.pointee.wait_for_host = Writing.timeout(waitForHost)
    }
    if let seenWithin {
      unsafe c.pointee.seen_within = Writing.timeout(seenWithin)
    }
    unsafe c.pointee.wave_percent = wavePercent
    unsafe c.pointee.canary = canary
  }
}

extension PoolClaim: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__PoolClaim
  public static var typeName: String { "carillon.v1.PoolClaim" }
  public static var rules: MessageRules { MessageRules(14) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__pool_claim()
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
    if unsafe c.pointee.pool.len > 0 { self.pool = try unsafe Reading.text(c.pointee.pool, "pool") }
    self.units = unsafe c.pointee.units
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__pool_claim__init(c)
    if !pool.isEmpty {
      unsafe c.pointee.pool = Writing.bytes(pool)
    }
    unsafe c.pointee.units = units
  }
}

extension ResourceLimits: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ResourceLimits
  public static var typeName: String { "carillon.v1.ResourceLimits" }
  public static var rules: MessageRules { MessageRules(15) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__resource_limits()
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
    self.memoryBytes = unsafe c.pointee.memory_bytes
    if unsafe c.pointee.cpu_time != nil { self.cpuTime = try unsafe Reading.timeout(c.pointee.cpu_time, "cpu_time") }
    self.processes = unsafe c.pointee.processes
    self.openFiles = unsafe c.pointee.open_files
    self.fileBytes = unsafe c.pointee.file_bytes
    self.scratchBytes = unsafe c.pointee.scratch_bytes
    self.cpuPermille = unsafe c.pointee.cpu_permille
    self.network = unsafe c.pointee.network != 0
    self.strict = unsafe c.pointee.strict != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__resource_limits__init(c)
    unsafe c.pointee.memory_bytes = memoryBytes
    if let cpuTime {
      unsafe c.pointee.cpu_time = Writing.timeout(cpuTime)
    }
    unsafe c.pointee.processes = processes
    unsafe c.pointee.open_files = openFiles
    unsafe c.pointee.file_bytes = fileBytes
    unsafe c.pointee.scratch_bytes = scratchBytes
    unsafe c.pointee.cpu_permille = cpuPermille
    unsafe c.pointee.network = network ? 1 : 0
    unsafe c.pointee.strict = strict ? 1 : 0
  }
}

extension Approval: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Approval
  public static var typeName: String { "carillon.v1.Approval" }
  public static var rules: MessageRules { MessageRules(16) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__approval()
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
    self.by = Access.Role(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.by.rawValue))
    self.notSelf = unsafe c.pointee.not_self != 0
    if unsafe c.pointee.expires_after != nil { self.expiresAfter = try unsafe Reading.timeout(c.pointee.expires_after, "expires_after") }
    if unsafe c.pointee.n_approvers > 0 {
      self.approvers = try unsafe Reading.texts(c.pointee.n_approvers, c.pointee.approvers, "approvers")
    }
    self.notEditor = unsafe c.pointee.not_editor != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__approval__init(c)
    unsafe c.pointee.by = .init(rawValue: .init(truncatingIfNeeded: by.rawValue))
    unsafe c.pointee.not_self = notSelf ? 1 : 0
    if let expiresAfter {
      unsafe c.pointee.expires_after = Writing.timeout(expiresAfter)
    }
    if !approvers.isEmpty {
      unsafe c.pointee.n_approvers = approvers.count
      unsafe c.pointee.approvers = Writing.all(approvers)
    }
    unsafe c.pointee.not_editor = notEditor ? 1 : 0
  }
}

extension Retention: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Retention
  public static var typeName: String { "carillon.v1.Retention" }
  public static var rules: MessageRules { MessageRules(17) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__retention()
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
    if unsafe c.pointee.completed != nil {
      self.completed = try unsafe Reading.message(c.pointee.completed, "completed")
    }
    if unsafe c.pointee.failed != nil {
      self.failed = try unsafe Reading.message(c.pointee.failed, "failed")
    }
    if unsafe c.pointee.cancelled != nil {
      self.cancelled = try unsafe Reading.message(c.pointee.cancelled, "cancelled")
    }
    if unsafe c.pointee.keep_last_presence_case.rawValue == 4 {
      self.keepLast = unsafe c.pointee.keep_last
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__retention__init(c)
    if let completed {
      unsafe c.pointee.completed = Writing.message(completed)
    }
    if let failed {
      unsafe c.pointee.failed = Writing.message(failed)
    }
    if let cancelled {
      unsafe c.pointee.cancelled = Writing.message(cancelled)
    }
    if let keepLast {
      unsafe c.pointee.keep_last_presence_case = .init(rawValue: 4)
      unsafe c.pointee.keep_last = keepLast
    }
  }
}

extension Retention.Rule: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Retention__Rule
  public static var typeName: String { "carillon.v1.Retention.Rule" }
  public static var rules: MessageRules { MessageRules(18) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__retention__rule()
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
    if unsafe c.pointee.age != nil { self.age = try unsafe Reading.timeout(c.pointee.age, "age") }
    self.count = unsafe c.pointee.count
    self.bytes = unsafe c.pointee.bytes
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__retention__rule__init(c)
    if let age {
      unsafe c.pointee.age = Writing.timeout(age)
    }
    unsafe c.pointee.count = count
    unsafe c.pointee.bytes = bytes
  }
}

extension SecretReference: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__SecretReference
  public static var typeName: String { "carillon.v1.SecretReference" }
  public static var rules: MessageRules { MessageRules(19) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__secret_reference()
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
    switch unsafe c.pointee.delivery_case.rawValue {
    case 2:
      self.delivery = .environment(try unsafe Reading.text(c.pointee.environment, "environment"))
    case 3:
      self.delivery = .descriptor(unsafe c.pointee.descriptor)
    case 4:
      self.delivery = .file(try unsafe Reading.text(c.pointee.file, "file"))
    default: break
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__secret_reference__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    switch delivery {
    case .environment(let value):
      unsafe c.pointee.delivery_case = .init(rawValue: 2)
      unsafe c.pointee.environment = Writing.bytes(value)
    case .descriptor(let value):
      unsafe c.pointee.delivery_case = .init(rawValue: 3)
      unsafe c.pointee.descriptor = value
    case .file(let value):
      unsafe c.pointee.delivery_case = .init(rawValue: 4)
      unsafe c.pointee.file = Writing.bytes(value)
    case nil: break
    }
  }
}

extension Isolation: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Isolation
  public static var typeName: String { "carillon.v1.Isolation" }
  public static var rules: MessageRules { MessageRules(20) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__isolation()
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
  mutating func read(_ _: UnsafePointer<Carrier>) throws(MessageError) {
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__isolation__init(c)
  }
}

extension MaskingPolicy: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__MaskingPolicy
  public static var typeName: String { "carillon.v1.MaskingPolicy" }
  public static var rules: MessageRules { MessageRules(21) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__masking_policy()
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
    if unsafe c.pointee.defaults_presence_case.rawValue == 1 {
      self.defaults = unsafe c.pointee.defaults != 0
    }
    if unsafe c.pointee.n_rules > 0 {
      self.rules = try unsafe Reading.texts(c.pointee.n_rules, c.pointee.rules, "rules")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__masking_policy__init(c)
    if let defaults {
      unsafe c.pointee.defaults_presence_case = .init(rawValue: 1)
      unsafe c.pointee.defaults = defaults ? 1 : 0
    }
    if !rules.isEmpty {
      unsafe c.pointee.n_rules = rules.count
      unsafe c.pointee.rules = Writing.all(rules)
    }
  }
}

extension NotifyPolicy: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__NotifyPolicy
  public static var typeName: String { "carillon.v1.NotifyPolicy" }
  public static var rules: MessageRules { MessageRules(22) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__notify_policy()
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
    if unsafe c.pointee.n_to > 0 {
      self.to = try unsafe Reading.texts(c.pointee.n_to, c.pointee.to, "to")
    }
    if unsafe c.pointee.n_on > 0 {
      self.on = unsafe Reading.enums(c.pointee.n_on) { place in unsafe Int32(truncatingIfNeeded: c.pointee.on[place].rawValue) }
    }
    if unsafe c.pointee.longer_than != nil { self.longerThan = try unsafe Reading.timeout(c.pointee.longer_than, "longer_than") }
    if unsafe c.pointee.start_within != nil { self.startWithin = try unsafe Reading.timeout(c.pointee.start_within, "start_within") }
    if unsafe c.pointee.success_within != nil { self.successWithin = try unsafe Reading.timeout(c.pointee.success_within, "success_within") }
    if unsafe c.pointee.stopped_for != nil { self.stoppedFor = try unsafe Reading.timeout(c.pointee.stopped_for, "stopped_for") }
    self.ignoreDisabled = unsafe c.pointee.ignore_disabled != 0
    if unsafe c.pointee.remind_every != nil { self.remindEvery = try unsafe Reading.timeout(c.pointee.remind_every, "remind_every") }
    self.afterFailures = unsafe c.pointee.after_failures
    self.once = unsafe c.pointee.once != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__notify_policy__init(c)
    if !to.isEmpty {
      unsafe c.pointee.n_to = to.count
      unsafe c.pointee.to = Writing.all(to)
    }
    if !on.isEmpty {
      unsafe c.pointee.n_on = on.count
      unsafe c.pointee.on = Writing.enums(on) { .init(rawValue: .init(truncatingIfNeeded: $0)) }
    }
    if let longerThan {
      unsafe c.pointee.longer_than = Writing.timeout(longerThan)
    }
    if let startWithin {
      unsafe c.pointee.start_within = Writing.timeout(startWithin)
    }
    if let successWithin {
      unsafe c.pointee.success_within = Writing.timeout(successWithin)
    }
    if let stoppedFor {
      unsafe c.pointee.stopped_for = Writing.timeout(stoppedFor)
    }
    unsafe c.pointee.ignore_disabled = ignoreDisabled ? 1 : 0
    if let remindEvery {
      unsafe c.pointee.remind_every = Writing.timeout(remindEvery)
    }
    unsafe c.pointee.after_failures = afterFailures
    unsafe c.pointee.once = once ? 1 : 0
  }
}

extension JobHealth: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__JobHealth
  public static var typeName: String { "carillon.v1.JobHealth" }
  public static var rules: MessageRules { MessageRules(23) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__job_health()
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
    self.state = JobHealth.State(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.state.rawValue))
    self.reason = JobHealth.Reason(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.reason.rawValue))
    if unsafe c.pointee.message.len > 0 { self.message = try unsafe Reading.text(c.pointee.message, "message") }
    if unsafe c.pointee.next_step.len > 0 { self.nextStep = try unsafe Reading.text(c.pointee.next_step, "next_step") }
    if unsafe c.pointee.since_time != nil { self.sinceTime = try unsafe Reading.instant(c.pointee.since_time, "since_time") }
    if unsafe c.pointee.execution.len > 0 { self.execution = try unsafe Reading.text(c.pointee.execution, "execution") }
    if unsafe c.pointee.host.len > 0 { self.host = try unsafe Reading.text(c.pointee.host, "host") }
    self.count = unsafe c.pointee.count
    if unsafe c.pointee.limit != nil { self.limit = try unsafe Reading.timeout(c.pointee.limit, "limit") }
    if unsafe c.pointee.usual_duration != nil { self.usualDuration = try unsafe Reading.timeout(c.pointee.usual_duration, "usual_duration") }
    if unsafe c.pointee.detail.len > 0 { self.detail = try unsafe Reading.text(c.pointee.detail, "detail") }
    if unsafe c.pointee.step.len > 0 { self.step = try unsafe Reading.text(c.pointee.step, "step") }
    if unsafe c.pointee.cause.len > 0 { self.cause = try unsafe Reading.text(c.pointee.cause, "cause") }
    if unsafe c.pointee.subject.len > 0 { self.subject = try unsafe Reading.text(c.pointee.subject, "subject") }
    self.watched = unsafe c.pointee.watched != 0
    if unsafe c.pointee.rerun.len > 0 { self.rerun = try unsafe Reading.text(c.pointee.rerun, "rerun") }
    if unsafe c.pointee.next_command.len > 0 { self.nextCommand = try unsafe Reading.text(c.pointee.next_command, "next_command") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__job_health__init(c)
    unsafe c.pointee.state = .init(rawValue: .init(truncatingIfNeeded: state.rawValue))
    unsafe c.pointee.reason = .init(rawValue: .init(truncatingIfNeeded: reason.rawValue))
    if !message.isEmpty {
      unsafe c.pointee.message = Writing.bytes(message)
    }
    if !nextStep.isEmpty {
      unsafe c.pointee.next_step = Writing.bytes(nextStep)
    }
    if let sinceTime {
      unsafe c.pointee.since_time = Writing.instant(sinceTime)
    }
    if !execution.isEmpty {
      unsafe c.pointee.execution = Writing.bytes(execution)
    }
    if !host.isEmpty {
      unsafe c.pointee.host = Writing.bytes(host)
    }
    unsafe c.pointee.count = count
    if let limit {
      unsafe c.pointee.limit = Writing.timeout(limit)
    }
    if let usualDuration {
      unsafe c.pointee.usual_duration = Writing.timeout(usualDuration)
    }
    if !detail.isEmpty {
      unsafe c.pointee.detail = Writing.bytes(detail)
    }
    if !step.isEmpty {
      unsafe c.pointee.step = Writing.bytes(step)
    }
    if !cause.isEmpty {
      unsafe c.pointee.cause = Writing.bytes(cause)
    }
    if !subject.isEmpty {
      unsafe c.pointee.subject = Writing.bytes(subject)
    }
    unsafe c.pointee.watched = watched ? 1 : 0
    if !rerun.isEmpty {
      unsafe c.pointee.rerun = Writing.bytes(rerun)
    }
    if !nextCommand.isEmpty {
      unsafe c.pointee.next_command = Writing.bytes(nextCommand)
    }
  }
}

extension LogPolicy: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__LogPolicy
  public static var typeName: String { "carillon.v1.LogPolicy" }
  public static var rules: MessageRules { MessageRules(24) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__log_policy()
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
    self.limitBytes = unsafe c.pointee.limit_bytes
    self.overflow = LogPolicy.Overflow(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.overflow.rawValue))
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__log_policy__init(c)
    unsafe c.pointee.limit_bytes = limitBytes
    unsafe c.pointee.overflow = .init(rawValue: .init(truncatingIfNeeded: overflow.rawValue))
  }
}

extension ExclusionWindow: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ExclusionWindow
  public static var typeName: String { "carillon.v1.ExclusionWindow" }
  public static var rules: MessageRules { MessageRules(25) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__exclusion_window()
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
    if unsafe c.pointee.cron.len > 0 { self.cron = try unsafe Reading.text(c.pointee.cron, "cron") }
    if unsafe c.pointee.span != nil { self.span = try unsafe Reading.timeout(c.pointee.span, "span") }
    if unsafe c.pointee.zone.len > 0 { self.zone = try unsafe Reading.text(c.pointee.zone, "zone") }
    if unsafe c.pointee.note.len > 0 { self.note = try unsafe Reading.text(c.pointee.note, "note") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__exclusion_window__init(c)
    if !cron.isEmpty {
      unsafe c.pointee.cron = Writing.bytes(cron)
    }
    if let span {
      unsafe c.pointee.span = Writing.timeout(span)
    }
    if !zone.isEmpty {
      unsafe c.pointee.zone = Writing.bytes(zone)
    }
    if !note.isEmpty {
      unsafe c.pointee.note = Writing.bytes(note)
    }
  }
}

extension TraceContext: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__TraceContext
  public static var typeName: String { "carillon.v1.TraceContext" }
  public static var rules: MessageRules { MessageRules(26) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__trace_context()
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
    if unsafe c.pointee.traceparent.len > 0 { self.traceparent = try unsafe Reading.text(c.pointee.traceparent, "traceparent") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__trace_context__init(c)
    if !traceparent.isEmpty {
      unsafe c.pointee.traceparent = Writing.bytes(traceparent)
    }
  }
}

extension EventDraft: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__EventDraft
  public static var typeName: String { "carillon.v1.EventDraft" }
  public static var rules: MessageRules { MessageRules(27) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__event_draft()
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
    if unsafe c.pointee.payload.len > 0 { self.payload = unsafe Reading.bytes(c.pointee.payload) }
    if unsafe c.pointee.content_type.len > 0 { self.contentType = try unsafe Reading.text(c.pointee.content_type, "content_type") }
    if unsafe c.pointee.source.len > 0 { self.source = try unsafe Reading.text(c.pointee.source, "source") }
    if unsafe c.pointee.key.len > 0 { self.key = try unsafe Reading.text(c.pointee.key, "key") }
    if unsafe c.pointee.n_headers > 0 {
      self.headers = try unsafe Reading.labels(c.pointee.n_headers, "headers") { place in unsafe (c.pointee.headers[place]?.pointee.key, c.pointee.headers[place]?.pointee.value) }
    }
    if unsafe c.pointee.not_before_time != nil { self.notBeforeTime = try unsafe Reading.instant(c.pointee.not_before_time, "not_before_time") }
    if unsafe c.pointee.causation.len > 0 { self.causation = try unsafe Reading.text(c.pointee.causation, "causation") }
    if unsafe c.pointee.correlation.len > 0 { self.correlation = try unsafe Reading.text(c.pointee.correlation, "correlation") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__event_draft__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    if !payload.isEmpty {
      unsafe c.pointee.payload = Writing.bytes(payload)
    }
    if !contentType.isEmpty {
      unsafe c.pointee.content_type = Writing.bytes(contentType)
    }
    if !source.isEmpty {
      unsafe c.pointee.source = Writing.bytes(source)
    }
    if !key.isEmpty {
      unsafe c.pointee.key = Writing.bytes(key)
    }
    if !headers.isEmpty {
      unsafe c.pointee.n_headers = headers.count
      unsafe c.pointee.headers = Writing.labels(headers, Carillon__V1__EventDraft__HeadersEntry.self) { entry, key, value in
        unsafe carillon__v1__event_draft__headers_entry__init(entry)
        unsafe entry.pointee.key = key
        unsafe entry.pointee.value = value
      }
    }
    if let notBeforeTime {
      unsafe c.pointee.not_before_time = Writing.instant(notBeforeTime)
    }
    if !causation.isEmpty {
      unsafe c.pointee.causation = Writing.bytes(causation)
    }
    if !correlation.isEmpty {
      unsafe c.pointee.correlation = Writing.bytes(correlation)
    }
  }
}

extension ItemError: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ItemError
  public static var typeName: String { "carillon.v1.ItemError" }
  public static var rules: MessageRules { MessageRules(28) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__item_error()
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
    self.code = unsafe c.pointee.code
    if unsafe c.pointee.reason.len > 0 { self.reason = try unsafe Reading.text(c.pointee.reason, "reason") }
    if unsafe c.pointee.message.len > 0 { self.message = try unsafe Reading.text(c.pointee.message, "message") }
    if unsafe c.pointee.field.len > 0 { self.field = try unsafe Reading.text(c.pointee.field, "field") }
    if unsafe c.pointee.retry_after != nil { self.retryAfter = try unsafe Reading.timeout(c.pointee.retry_after, "retry_after") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__item_error__init(c)
    unsafe c.pointee.code = code
    if !reason.isEmpty {
      unsafe c.pointee.reason = Writing.bytes(reason)
    }
    if !message.isEmpty {
      unsafe c.pointee.message = Writing.bytes(message)
    }
    if !field.isEmpty {
      unsafe c.pointee.field = Writing.bytes(field)
    }
    if let retryAfter {
      unsafe c.pointee.retry_after = Writing.timeout(retryAfter)
    }
  }
}

extension FieldChange: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__FieldChange
  public static var typeName: String { "carillon.v1.FieldChange" }
  public static var rules: MessageRules { MessageRules(29) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__field_change()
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
    if unsafe c.pointee.field.len > 0 { self.field = try unsafe Reading.text(c.pointee.field, "field") }
    if unsafe c.pointee.before.len > 0 { self.before = try unsafe Reading.text(c.pointee.before, "before") }
    if unsafe c.pointee.after.len > 0 { self.after = try unsafe Reading.text(c.pointee.after, "after") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__field_change__init(c)
    if !field.isEmpty {
      unsafe c.pointee.field = Writing.bytes(field)
    }
    if !before.isEmpty {
      unsafe c.pointee.before = Writing.bytes(before)
    }
    if !after.isEmpty {
      unsafe c.pointee.after = Writing.bytes(after)
    }
  }
}
