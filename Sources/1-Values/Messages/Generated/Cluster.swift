// Made by tools/generate from proto/carillon/v1/cluster.proto; do not edit.
// swift-format-ignore-file
internal import CWireMessages
internal import CProtobufC
public import Units

/// A node that belongs to the cluster.
public struct ClusterMember: WireMessage {
  /// A member's role in the consensus protocol.
  public enum Role: WireEnum {
    case unspecified
    /// The node leads the cluster.
    case leader
    /// The node is a voter that follows the leader.
    case follower
    /// The node is trying to become the leader.
    case candidate
    /// The node receives the log but does not vote.
    case learner
    /// The node is a voter that is being removed.
    case leaving
    /// The node has been announced, but has not asked to join yet.
    case announced
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .leader
      case 2: self = .follower
      case 3: self = .candidate
      case 4: self = .learner
      case 6: self = .leaving
      case 7: self = .announced
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .leader: 1
      case .follower: 2
      case .candidate: 3
      case .learner: 4
      case .leaving: 6
      case .announced: 7
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "ROLE_UNSPECIFIED"
      case .leader: "LEADER"
      case .follower: "FOLLOWER"
      case .candidate: "CANDIDATE"
      case .learner: "LEARNER"
      case .leaving: "LEAVING"
      case .announced: "ANNOUNCED"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .leader, .follower, .candidate, .learner, .leaving, .announced]
  }

  /// How full a node's disk is.
  public enum DiskLevel: WireEnum {
    case unspecified
    /// There is enough free space.
    case normal
    /// Space is low, so requests that grow the state are rejected.
    case low
    /// Space is almost exhausted, so only votes and changes that free space are processed.
    case critical
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .normal
      case 2: self = .low
      case 3: self = .critical
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .normal: 1
      case .low: 2
      case .critical: 3
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "DISK_LEVEL_UNSPECIFIED"
      case .normal: "NORMAL"
      case .low: "LOW"
      case .critical: "CRITICAL"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .normal, .low, .critical]
  }

  /// The kinds of connection that a node accepts from clients and other nodes.
  public enum Transport: WireEnum {
    /// The node does not respond, or no node has certificates.
    case unspecified
    /// The node accepts only plaintext connections.
    case plaintext
    /// The node accepts both plaintext and TLS, while the cluster migrates to TLS.
    case mixed
    /// The node accepts only TLS connections.
    case tls
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .plaintext
      case 2: self = .mixed
      case 3: self = .tls
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .plaintext: 1
      case .mixed: 2
      case .tls: 3
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "TRANSPORT_UNSPECIFIED"
      case .plaintext: "PLAINTEXT"
      case .mixed: "MIXED"
      case .tls: "TLS"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .plaintext, .mixed, .tls]
  }

  /// What prevents a running node from making progress.
  public enum Impairment: WireEnum {
    /// The node is not known to be impaired.
    case unspecified
    /// Syncs of the node's log do not finish in time.
    case logSync
    /// Writes of the node's stored state do not finish in time.
    case stateWrite
    /// Reads of the node's stored state do not finish in time.
    case stateRead
    /// The node's event loop is stalled for much of the time.
    case eventLoop
    /// Log entries do not get through between the node and other nodes.
    case replication
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .logSync
      case 2: self = .stateWrite
      case 3: self = .stateRead
      case 4: self = .eventLoop
      case 5: self = .replication
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .logSync: 1
      case .stateWrite: 2
      case .stateRead: 3
      case .eventLoop: 4
      case .replication: 5
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "IMPAIRMENT_UNSPECIFIED"
      case .logSync: "LOG_SYNC"
      case .stateWrite: "STATE_WRITE"
      case .stateRead: "STATE_READ"
      case .eventLoop: "EVENT_LOOP"
      case .replication: "REPLICATION"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .logSync, .stateWrite, .stateRead, .eventLoop, .replication]
  }

  /// The name of the node, such as `n1`.
  public var name: String = ""
  /// The node's number within the cluster, which is never reused.
  public var id: UInt64 = 0
  /// The node's current role.
  public var role: ClusterMember.Role = .unspecified
  /// Whether the node votes in elections and counts towards the quorum.
  public var voter: Bool = false
  /// The node's address, as `HOST:PORT`.
  public var address: String = ""
  /// Whether the node is reachable.
  public var up: Bool = false
  /// When the leader last heard from the node.
  public var seenTime: Instant?
  /// The index of the last log entry that the node has applied.
  public var applied: UInt64 = 0
  /// The index of the last log entry that the node knows to be committed.
  public var committed: UInt64 = 0
  /// The index of the last log entry on the node's disk.
  public var persisted: UInt64 = 0
  /// The number of entries by which the node is behind the leader's log.
  public var lag: UInt64 = 0
  /// The size of the node's log, in bytes.
  public var logBytes: UInt64 = 0
  /// The size of the node's stored state, in bytes.
  public var stateBytes: UInt64 = 0
  /// The version of the node's software.
  public var version: String = ""
  /// The number of slots of the node's built-in worker.
  public var workers: UInt32 = 0
  /// The number of those slots that are in use.
  public var workersBusy: UInt32 = 0
  /// The time since the node started.
  public var uptime: TimeSpan?
  /// A random number that is chosen when the node's data directory is created.
  public var incarnation: UInt64 = 0
  /// The progress of a snapshot that is being sent to the node, in percent.
  public var snapshotPercent: UInt32 = 0
  /// Whether the learner is promoted automatically when it has caught up.
  public var promotes: Bool = false
  /// The ID of the voter that this node will replace.
  public var replaces: UInt64 = 0
  /// The network round-trip time between the leader and the node.
  public var roundTrip: TimeSpan?
  /// The node's current Raft term.
  public var term: UInt64 = 0
  /// Whether the node is shutting down.
  public var draining: Bool = false
  /// The highest log index that the leader knows to be on the node's disk.
  public var match: UInt64 = 0
  /// The newest log index at which the node's state was verified to equal that of a majority.
  public var agreedIndex: UInt64 = 0
  /// When the node was added to the cluster.
  public var sinceTime: Instant?
  /// The free space on the file system of the node's data directory, in bytes.
  public var freeBytes: UInt64 = 0
  /// How full the node's disk is.
  public var disk: ClusterMember.DiskLevel = .unspecified
  /// The number of event loop iterations since the node started that took more than 10 ms, grouped by
  /// the method or command that took the most time.
  public var slowTurns: [Count] = []
  /// When the node's certificate expires.
  public var certificateEndTime: Instant?
  /// The kinds of connection that the node accepts.
  public var transport: ClusterMember.Transport = .unspecified
  /// The URL of the node's console, such as `https://HOST:PORT`. It is empty if the node serves no
  /// console or does not respond.
  public var consoleUrl: String = ""
  /// The certificates that the node presents or trusts, ordered by expiry.
  public var certificates: [CertificateTerm] = []
  /// What prevents the node from making progress, according to the node itself or the leader.
  public var impairment: ClusterMember.Impairment = .unspecified
  /// How long the recent syncs of the node's log have taken, if that is more than 250 ms.
  public var syncDuration: TimeSpan?
  /// The estimated time until the node has received its snapshot or, after that, until it has caught up
  /// with the log. It is absent if the node is not catching up, or if there is no estimate.
  public var remaining: TimeSpan?
  /// Whether the node was started with `--insecure`, which allows the cluster to stay open.
  public var insecure: Bool = false

  public init(name: String = "", id: UInt64 = 0, role: ClusterMember.Role = .unspecified, voter: Bool = false, address: String = "", up: Bool = false, seenTime: Instant? = nil, applied: UInt64 = 0, committed: UInt64 = 0, persisted: UInt64 = 0, lag: UInt64 = 0, logBytes: UInt64 = 0, stateBytes: UInt64 = 0, version: String = "", workers: UInt32 = 0, workersBusy: UInt32 = 0, uptime: TimeSpan? = nil, incarnation: UInt64 = 0, snapshotPercent: UInt32 = 0, promotes: Bool = false, replaces: UInt64 = 0, roundTrip: TimeSpan? = nil, term: UInt64 = 0, draining: Bool = false, match: UInt64 = 0, agreedIndex: UInt64 = 0, sinceTime: Instant? = nil, freeBytes: UInt64 = 0, disk: ClusterMember.DiskLevel = .unspecified, slowTurns: [Count] = [], certificateEndTime: Instant? = nil, transport: ClusterMember.Transport = .unspecified, consoleUrl: String = "", certificates: [CertificateTerm] = [], impairment: ClusterMember.Impairment = .unspecified, syncDuration: TimeSpan? = nil, remaining: TimeSpan? = nil, insecure: Bool = false) {
    self.name = name
    self.id = id
    self.role = role
    self.voter = voter
    self.address = address
    self.up = up
    self.seenTime = seenTime
    self.applied = applied
    self.committed = committed
    self.persisted = persisted
    self.lag = lag
    self.logBytes = logBytes
    self.stateBytes = stateBytes
    self.version = version
    self.workers = workers
    self.workersBusy = workersBusy
    self.uptime = uptime
    self.incarnation = incarnation
    self.snapshotPercent = snapshotPercent
    self.promotes = promotes
    self.replaces = replaces
    self.roundTrip = roundTrip
    self.term = term
    self.draining = draining
    self.match = match
    self.agreedIndex = agreedIndex
    self.sinceTime = sinceTime
    self.freeBytes = freeBytes
    self.disk = disk
    self.slowTurns = slowTurns
    self.certificateEndTime = certificateEndTime
    self.transport = transport
    self.consoleUrl = consoleUrl
    self.certificates = certificates
    self.impairment = impairment
    self.syncDuration = syncDuration
    self.remaining = remaining
    self.insecure = insecure
  }

  public init() {}
}

/// The validity period of a certificate.
public struct CertificateTerm: WireMessage {
  /// What a certificate is used for.
  public enum Use: WireEnum {
    case unspecified
    /// The node's own certificate.
    case node
    /// An intermediate certificate between the node's certificate and the certificate authority.
    case intermediate
    /// The certificate of a trusted certificate authority.
    case authority
    /// The console's own certificate.
    case console
    /// An intermediate certificate in the console's chain.
    case consoleIntermediate
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .node
      case 2: self = .intermediate
      case 3: self = .authority
      case 4: self = .console
      case 5: self = .consoleIntermediate
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .node: 1
      case .intermediate: 2
      case .authority: 3
      case .console: 4
      case .consoleIntermediate: 5
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "USE_UNSPECIFIED"
      case .node: "NODE"
      case .intermediate: "INTERMEDIATE"
      case .authority: "AUTHORITY"
      case .console: "CONSOLE"
      case .consoleIntermediate: "CONSOLE_INTERMEDIATE"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .node, .intermediate, .authority, .console, .consoleIntermediate]
  }

  /// What the certificate is used for.
  public var use: CertificateTerm.Use = .unspecified
  /// The certificate's subject.
  public var subject: String = ""
  /// When the certificate becomes valid.
  public var startTime: Instant?
  /// When the certificate expires.
  public var endTime: Instant?

  public init(use: CertificateTerm.Use = .unspecified, subject: String = "", startTime: Instant? = nil, endTime: Instant? = nil) {
    self.use = use
    self.subject = subject
    self.startTime = startTime
    self.endTime = endTime
  }

  public init() {}
}

public struct GetStatusRequest: WireMessage {
  /// If true, the node reports only what it knows itself, without contacting the other nodes.
  public var local: Bool = false
  /// If true, the response includes `alerts` and `alert_counts`, based on the state of the node that
  /// responds.
  public var alerts: Bool = false
  /// If true, alerts about jobs are omitted, which saves a scan of all jobs. It applies only with
  /// `alerts`.
  public var omitJobs: Bool = false

  public init(local: Bool = false, alerts: Bool = false, omitJobs: Bool = false) {
    self.local = local
    self.alerts = alerts
    self.omitJobs = omitJobs
  }

  public init() {}
}

/// A problem that needs an operator's attention. A caller receives only the alerts about records that it
/// may see.
public struct Alert: WireMessage {
  /// The kinds of alert.
  public enum Kind: WireEnum {
    case unspecified
    /// The job in `subject` is unhealthy, and `health` has the details.
    case unhealthyJob
    /// The host in `subject` has lost all its workers.
    case absentHost
    /// Notifications to the recipient in `subject` fail or cannot be sent.
    case unreachableRecipient
    /// The consumer in `subject` is lagging. See `Consumer.lagging`.
    case laggingConsumer
    /// A token of the principal in `subject` expires soon, or has just expired. Only admins see these
    /// alerts.
    case expiringToken
    /// The cluster completes no writes. `subject` is the leader, or `cluster` if there is no leader.
    case noProgress
    /// The node in `subject` is running, but cannot make progress. See `ClusterMember.impairment`.
    case impairedNode
    /// The principal in `subject` is locked out, but is an author of schedules that still run. Only admins
    /// see these alerts.
    case lockedOutAuthor
    /// Logs cannot be moved to, or deleted from, the bucket whose URL is in `subject`.
    case failingLogBucket
    /// The consumer in `subject` has dead letters, or retention has deleted some that nobody discarded.
    case deadLetters
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .unhealthyJob
      case 2: self = .absentHost
      case 3: self = .unreachableRecipient
      case 4: self = .laggingConsumer
      case 5: self = .expiringToken
      case 6: self = .noProgress
      case 7: self = .impairedNode
      case 8: self = .lockedOutAuthor
      case 9: self = .failingLogBucket
      case 10: self = .deadLetters
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .unhealthyJob: 1
      case .absentHost: 2
      case .unreachableRecipient: 3
      case .laggingConsumer: 4
      case .expiringToken: 5
      case .noProgress: 6
      case .impairedNode: 7
      case .lockedOutAuthor: 8
      case .failingLogBucket: 9
      case .deadLetters: 10
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "KIND_UNSPECIFIED"
      case .unhealthyJob: "UNHEALTHY_JOB"
      case .absentHost: "ABSENT_HOST"
      case .unreachableRecipient: "UNREACHABLE_RECIPIENT"
      case .laggingConsumer: "LAGGING_CONSUMER"
      case .expiringToken: "EXPIRING_TOKEN"
      case .noProgress: "NO_PROGRESS"
      case .impairedNode: "IMPAIRED_NODE"
      case .lockedOutAuthor: "LOCKED_OUT_AUTHOR"
      case .failingLogBucket: "FAILING_LOG_BUCKET"
      case .deadLetters: "DEAD_LETTERS"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .unhealthyJob, .absentHost, .unreachableRecipient, .laggingConsumer, .expiringToken, .noProgress, .impairedNode, .lockedOutAuthor, .failingLogBucket, .deadLetters]
  }

  /// The kind of problem.
  public var kind: Alert.Kind = .unspecified
  /// The name of the job, node, host, recipient, consumer or principal that has the problem.
  public var subject: String = ""
  /// A human-readable description of the problem.
  public var message: String = ""
  /// A human-readable suggestion for fixing the problem.
  public var nextStep: String = ""
  /// When the problem began, or when the token expires.
  public var time: Instant?
  /// The job's health, if the kind is UNHEALTHY_JOB.
  public var health: JobHealth?

  public init(kind: Alert.Kind = .unspecified, subject: String = "", message: String = "", nextStep: String = "", time: Instant? = nil, health: JobHealth? = nil) {
    self.kind = kind
    self.subject = subject
    self.message = message
    self.nextStep = nextStep
    self.time = time
    self.health = health
  }

  public init() {}
}

/// The status of the cluster.
public struct ClusterStatus: WireMessage {
  /// The unique ID of the cluster.
  public var cluster: String = ""
  /// The name of the leader. It is empty if no leader is known.
  public var leader: String = ""
  /// The current Raft term.
  public var term: UInt64 = 0
  /// When the current leader took over.
  public var leaderSinceTime: Instant?
  /// The cluster's members.
  public var members: [ClusterMember] = []
  /// The number of voters.
  public var voters: UInt32 = 0
  /// The number of voters that are reachable.
  public var votersUp: UInt32 = 0
  /// The number of additional voters that can fail before the cluster loses its quorum. Impaired
  /// voters count as failed.
  public var tolerates: UInt32 = 0
  /// The cluster's queues.
  public var queues: [Queue] = []
  /// The number of executions that are dead letters.
  public var deadLetters: UInt64 = 0
  /// The 99th percentile of the delay between the scheduled time of recent runs and the grant of their
  /// leases.
  public var lateP99: TimeSpan?
  /// The freezes that are in effect.
  public var freezes: [FreezeRecord] = []
  /// Whether the cluster is held after a restore. No work starts until Release is called.
  public var held: Bool = false
  /// The name of the node that responded.
  public var node: String = ""
  /// The machine version that is in effect. It determines which features the cluster supports, and rises
  /// when all members have been upgraded.
  public var machineVersion: UInt64 = 0
  /// The release of the time zone data, such as `2026a`.
  public var zones: String = ""
  /// The current time on the node that responded.
  public var time: Instant?
  /// The index of the last committed log entry.
  public var committed: UInt64 = 0
  /// The number of executions in each state.
  public var executions: [Count] = []
  /// Human-readable warnings about the cluster.
  public var warnings: [String] = []
  /// Whether a membership change is in progress.
  public var changeInProgress: Bool = false
  /// The number of schedules.
  public var schedules: UInt32 = 0
  /// The number of jobs.
  public var jobs: UInt32 = 0
  /// The number of worker sessions.
  public var workers: UInt32 = 0
  /// The number of events that have been published.
  public var events: UInt64 = 0
  /// The number of idempotency keys that are stored.
  public var idempotencyKeys: UInt64 = 0
  /// The maximum number of idempotency keys that can be stored.
  public var maxIdempotencyKeys: UInt64 = 0
  /// At most ten alerts of each kind, if the request asks for alerts.
  public var alerts: [Alert] = []
  /// The number of alerts of each kind, and of jobs that are FAILING, OVERDUE, STUCK and STALE. It is
  /// empty if the request does not ask for alerts.
  public var alertCounts: [Count] = []
  /// The entries of `warnings` with their codes, in the same order.
  public var warningDetails: [Warning] = []
  /// How long the leader has had log entries waiting without completing any of them. It is unset while the
  /// leader makes progress, and if there is no leader.
  public var stallDuration: TimeSpan?
  /// When the last backup was taken. It is unset if none has been recorded, and for a caller whose role is
  /// limited to some jobs or queues.
  public var lastBackupTime: Instant?
  /// Whether access control is off, so that anybody who can connect to a node can run commands.
  public var insecure: Bool = false

  public init(cluster: String = "", leader: String = "", term: UInt64 = 0, leaderSinceTime: Instant? = nil, members: [ClusterMember] = [], voters: UInt32 = 0, votersUp: UInt32 = 0, tolerates: UInt32 = 0, queues: [Queue] = [], deadLetters: UInt64 = 0, lateP99: TimeSpan? = nil, freezes: [FreezeRecord] = [], held: Bool = false, node: String = "", machineVersion: UInt64 = 0, zones: String = "", time: Instant? = nil, committed: UInt64 = 0, executions: [Count] = [], warnings: [String] = [], changeInProgress: Bool = false, schedules: UInt32 = 0, jobs: UInt32 = 0, workers: UInt32 = 0, events: UInt64 = 0, idempotencyKeys: UInt64 = 0, maxIdempotencyKeys: UInt64 = 0, alerts: [Alert] = [], alertCounts: [Count] = [], warningDetails: [Warning] = [], stallDuration: TimeSpan? = nil, lastBackupTime: Instant? = nil, insecure: Bool = false) {
    self.cluster = cluster
    self.leader = leader
    self.term = term
    self.leaderSinceTime = leaderSinceTime
    self.members = members
    self.voters = voters
    self.votersUp = votersUp
    self.tolerates = tolerates
    self.queues = queues
    self.deadLetters = deadLetters
    self.lateP99 = lateP99
    self.freezes = freezes
    self.held = held
    self.node = node
    self.machineVersion = machineVersion
    self.zones = zones
    self.time = time
    self.committed = committed
    self.executions = executions
    self.warnings = warnings
    self.changeInProgress = changeInProgress
    self.schedules = schedules
    self.jobs = jobs
    self.workers = workers
    self.events = events
    self.idempotencyKeys = idempotencyKeys
    self.maxIdempotencyKeys = maxIdempotencyKeys
    self.alerts = alerts
    self.alertCounts = alertCounts
    self.warningDetails = warningDetails
    self.stallDuration = stallDuration
    self.lastBackupTime = lastBackupTime
    self.insecure = insecure
  }

  public init() {}
}

public struct ListMembersRequest: WireMessage {

  public init() {}
}

public struct ListMembersResponse: WireMessage {
  /// The cluster's members.
  public var members: [ClusterMember] = []
  /// The log index of the current membership configuration.
  public var configurationIndex: UInt64 = 0
  /// Whether the cluster is in a joint configuration, in which both the old and the new voters must
  /// agree.
  public var joint: Bool = false

  public init(members: [ClusterMember] = [], configurationIndex: UInt64 = 0, joint: Bool = false) {
    self.members = members
    self.configurationIndex = configurationIndex
    self.joint = joint
  }

  public init() {}
}

public struct GetEndpointsRequest: WireMessage {
  /// The `tag` of this node's previous response. If the response would be the same, the node first waits
  /// up to 10 seconds for a change.
  public var knownTag: String = ""
  /// If true, the response includes `urls`.
  public var includeUrls: Bool = false

  public init(knownTag: String = "", includeUrls: Bool = false) {
    self.knownTag = knownTag
    self.includeUrls = includeUrls
  }

  public init() {}
}

/// The addresses of a cluster, as one of its nodes knows them.
public struct Endpoints: WireMessage {
  /// The ID of the cluster. Compare it before you use a learned address, which may have been reassigned.
  public var cluster: String = ""
  /// The gRPC addresses of the members, as `HOST:PORT`.
  public var addresses: [String] = []
  /// The log index of the membership configuration. Of two lists, the one with the higher index is newer.
  public var configurationIndex: UInt64 = 0
  /// False if clients should prefer another node, because this one is impaired or has had no leader for
  /// several seconds.
  public var healthy: Bool = false
  /// An opaque value that changes whenever another field changes.
  public var tag: String = ""
  /// The URL of this node's console, below which it serves the REST API. It is empty without a console.
  public var url: String = ""
  /// The `url` of each member that has reported one, if `include_urls` is set.
  public var urls: [String] = []

  public init(cluster: String = "", addresses: [String] = [], configurationIndex: UInt64 = 0, healthy: Bool = false, tag: String = "", url: String = "", urls: [String] = []) {
    self.cluster = cluster
    self.addresses = addresses
    self.configurationIndex = configurationIndex
    self.healthy = healthy
    self.tag = tag
    self.url = url
    self.urls = urls
  }

  public init() {}
}

public struct AddMemberRequest: WireMessage {
  /// The address of the new node, as `HOST:PORT`. Required.
  public var address: String = ""
  /// The name of the new node.
  public var name: String = ""
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false
  /// If true, the node remains a learner until PromoteMember is called.
  public var learner: Bool = false
  /// If set, the call fails unless the current membership configuration has this log index.
  public var expectedConfigurationIndex: UInt64 = 0

  public init(address: String = "", name: String = "", validateOnly: Bool = false, learner: Bool = false, expectedConfigurationIndex: UInt64 = 0) {
    self.address = address
    self.name = name
    self.validateOnly = validateOnly
    self.learner = learner
    self.expectedConfigurationIndex = expectedConfigurationIndex
  }

  public init() {}
}

public struct PromoteMemberRequest: WireMessage {
  /// The name of the member, or its number, such as `#4`.
  public var member: String = ""
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false
  /// If set, the call fails unless the current membership configuration has this log index.
  public var expectedConfigurationIndex: UInt64 = 0

  public init(member: String = "", validateOnly: Bool = false, expectedConfigurationIndex: UInt64 = 0) {
    self.member = member
    self.validateOnly = validateOnly
    self.expectedConfigurationIndex = expectedConfigurationIndex
  }

  public init() {}
}

public struct MoveMemberRequest: WireMessage {
  /// The name of the member, or its number, such as `#4`.
  public var member: String = ""
  /// The member's new address, as `HOST:PORT`. Required.
  public var address: String = ""
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(member: String = "", address: String = "", validateOnly: Bool = false) {
    self.member = member
    self.address = address
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct RemoveMemberRequest: WireMessage {
  /// The name of the member, or its number, such as `#4`.
  public var member: String = ""
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false
  /// If set, the call fails unless the current membership configuration has this log index.
  public var expectedConfigurationIndex: UInt64 = 0

  public init(member: String = "", validateOnly: Bool = false, expectedConfigurationIndex: UInt64 = 0) {
    self.member = member
    self.validateOnly = validateOnly
    self.expectedConfigurationIndex = expectedConfigurationIndex
  }

  public init() {}
}

public struct ReplaceMemberRequest: WireMessage {
  /// The voter to replace, given by name or by number, such as `#4`.
  public var member: String = ""
  /// The address of the new node, if it has not joined yet.
  public var address: String = ""
  /// The name of the new node. A node whose data was wiped may return under the name of the voter that
  /// it replaces.
  public var name: String = ""
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false
  /// If set, the call fails unless the current membership configuration has this log index.
  public var expectedConfigurationIndex: UInt64 = 0

  public init(member: String = "", address: String = "", name: String = "", validateOnly: Bool = false, expectedConfigurationIndex: UInt64 = 0) {
    self.member = member
    self.address = address
    self.name = name
    self.validateOnly = validateOnly
    self.expectedConfigurationIndex = expectedConfigurationIndex
  }

  public init() {}
}

public struct ReplaceMemberResponse: WireMessage {
  /// The progress of a replacement.
  public enum Step: WireEnum {
    case unspecified
    /// The new node has not asked to join yet.
    case expected
    /// The new node is a learner and is catching up.
    case catchingUp
    /// The new node is a voter, and the old one has been removed.
    case done
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .expected
      case 2: self = .catchingUp
      case 3: self = .done
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .expected: 1
      case .catchingUp: 2
      case .done: 3
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "STEP_UNSPECIFIED"
      case .expected: "EXPECTED"
      case .catchingUp: "CATCHING_UP"
      case .done: "DONE"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .expected, .catchingUp, .done]
  }

  /// The progress of the replacement.
  public var step: ReplaceMemberResponse.Step = .unspecified
  /// The new node.
  public var member: ClusterMember?
  /// The log index of the current membership configuration.
  public var configurationIndex: UInt64 = 0

  public init(step: ReplaceMemberResponse.Step = .unspecified, member: ClusterMember? = nil, configurationIndex: UInt64 = 0) {
    self.step = step
    self.member = member
    self.configurationIndex = configurationIndex
  }

  public init() {}
}

public struct TransferLeadershipRequest: WireMessage {
  /// The voter that should become the leader. The default is the voter with the most complete log.
  public var member: String = ""

  public init(member: String = "") {
    self.member = member
  }

  public init() {}
}

public struct TransferLeadershipResponse: WireMessage {
  /// The name of the new leader.
  public var leader: String = ""
  /// The new leader's Raft term.
  public var term: UInt64 = 0
  /// How long the transfer took.
  public var took: TimeSpan?

  public init(leader: String = "", term: UInt64 = 0, took: TimeSpan? = nil) {
    self.leader = leader
    self.term = term
    self.took = took
  }

  public init() {}
}

public struct CheckConsistencyRequest: WireMessage {
  /// If true, the full contents of the stores are compared, in addition to the running digests.
  public var full: Bool = false

  public init(full: Bool = false) {
    self.full = full
  }

  public init() {}
}

public struct CheckConsistencyResponse: WireMessage {
  /// The result for one node.
  public struct NodeDigest: WireMessage {
    /// The name of the node.
    public var node: String = ""
    /// The running digest of the node's state.
    public var digest: Bytes = []
    /// Whether the digest equals that of a majority of the voters.
    public var equal: Bool = false
    /// The reason why there is no digest.
    public var note: String = ""
    /// The digest of the full contents of the node's store, if the request has `full`.
    public var contents: Bytes = []

    public init(node: String = "", digest: Bytes = [], equal: Bool = false, note: String = "", contents: Bytes = []) {
      self.node = node
      self.digest = digest
      self.equal = equal
      self.note = note
      self.contents = contents
    }

    public init() {}
  }

  /// The log index at which the states were compared.
  public var index: UInt64 = 0
  /// Whether the states are equal.
  public var consistent: Bool = false
  /// The result for each node.
  public var digests: [CheckConsistencyResponse.NodeDigest] = []

  public init(index: UInt64 = 0, consistent: Bool = false, digests: [CheckConsistencyResponse.NodeDigest] = []) {
    self.index = index
    self.consistent = consistent
    self.digests = digests
  }

  public init() {}
}

public struct ConfirmTimeRequest: WireMessage {
  /// If true, the two times are returned but nothing is changed.
  public var validateOnly: Bool = false

  public init(validateOnly: Bool = false) {
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct ConfirmTimeResponse: WireMessage {
  /// The cluster's time when the call arrived.
  public var previousTime: Instant?
  /// The time on the leader's system clock at the same moment.
  public var time: Instant?

  public init(previousTime: Instant? = nil, time: Instant? = nil) {
    self.previousTime = previousTime
    self.time = time
  }

  public init() {}
}

public struct ReleaseRequest: WireMessage {
  /// What happens to the scheduled runs that were missed since the backup.
  public enum MakeUp: WireEnum {
    case unspecified
    /// Start none of the missed runs.
    case nothing
    /// Start one run for each schedule, in place of all its missed runs.
    case latest
    /// Start each missed run.
    case each
    /// A value that this build does not know. It is preserved when encoding.
    case unrecognized(Int32)

    public init(rawValue: Int32) {
      switch rawValue {
      case 0: self = .unspecified
      case 1: self = .nothing
      case 2: self = .latest
      case 3: self = .each
      default: self = .unrecognized(rawValue)
      }
    }

    public var rawValue: Int32 {
      switch self {
      case .unspecified: 0
      case .nothing: 1
      case .latest: 2
      case .each: 3
      case .unrecognized(let value): value
      }
    }

    public var protoName: String? {
      switch self {
      case .unspecified: "MAKE_UP_UNSPECIFIED"
      case .nothing: "NOTHING"
      case .latest: "LATEST"
      case .each: "EACH"
      case .unrecognized: nil
      }
    }

    public static let allCases: [Self] = [.unspecified, .nothing, .latest, .each]
  }

  /// If true, the response describes what would happen, but the cluster stays held.
  public var validateOnly: Bool = false
  /// Which of the scheduled runs since the backup are started. By default, each schedule's `catch_up`
  /// policy decides.
  public var makeUp: ReleaseRequest.MakeUp = .unspecified
  /// Must be true, except in a dry run. It confirms that the attempts that were running at the time of
  /// the backup end as LOST, and are retried according to their jobs' policies.
  public var rerunRunning: Bool = false
  /// When the old cluster stopped. The runs that were scheduled up to this time are skipped as
  /// ALREADY_RAN, and `make_up` applies only to later ones. It must be between the backup and now.
  public var lossTime: Instant?
  /// If true, the runs that the old cluster may have started run again. By default, they become dead letters
  /// with the reason MAY_HAVE_RUN, unless their job repeats lost attempts.
  public var repeatRuns: Bool = false

  public init(validateOnly: Bool = false, makeUp: ReleaseRequest.MakeUp = .unspecified, rerunRunning: Bool = false, lossTime: Instant? = nil, repeatRuns: Bool = false) {
    self.validateOnly = validateOnly
    self.makeUp = makeUp
    self.rerunRunning = rerunRunning
    self.lossTime = lossTime
    self.repeatRuns = repeatRuns
  }

  public init() {}
}

public struct ReleaseResponse: WireMessage {
  /// The runs of one schedule that the old cluster may have started after the backup.
  public struct PossibleRuns: WireMessage {
    /// The name of the job.
    public var job: String = ""
    /// The name of the schedule.
    public var schedule: String = ""
    /// The number of runs.
    public var count: UInt64 = 0
    /// The scheduled time of the first run.
    public var firstTime: Instant?
    /// The scheduled time of the last run.
    public var lastTime: Instant?

    public init(job: String = "", schedule: String = "", count: UInt64 = 0, firstTime: Instant? = nil, lastTime: Instant? = nil) {
      self.job = job
      self.schedule = schedule
      self.count = count
      self.firstTime = firstTime
      self.lastTime = lastTime
    }

    public init() {}
  }

  /// Whether the cluster is still held.
  public var held: Bool = false
  /// When the backup was taken.
  public var snapshotTime: Instant?
  /// The IDs of the first 1,000 executions that were running at the time of the backup.
  public var running: [String] = []
  /// The number of scheduled runs that have not been processed yet, apart from excluded ones.
  public var dueTimes: UInt64 = 0
  /// The period from the backup until this call.
  public var range: TimeRange?
  /// The runs that were scheduled up to `loss_time`, or up to now without it, for at most 1,000 schedules.
  public var possibleRuns: [ReleaseResponse.PossibleRuns] = []
  /// The number of such runs of all schedules. `due_times` includes them.
  public var possibleRunCount: UInt64 = 0

  public init(held: Bool = false, snapshotTime: Instant? = nil, running: [String] = [], dueTimes: UInt64 = 0, range: TimeRange? = nil, possibleRuns: [ReleaseResponse.PossibleRuns] = [], possibleRunCount: UInt64 = 0) {
    self.held = held
    self.snapshotTime = snapshotTime
    self.running = running
    self.dueTimes = dueTimes
    self.range = range
    self.possibleRuns = possibleRuns
    self.possibleRunCount = possibleRunCount
  }

  public init() {}
}

public struct UpdateZonesRequest: WireMessage {
  /// The encoded time zone data. If it is empty, the leader reads the data from its own system.
  public var bundle: Bytes = []
  /// If true, data of an older release than the current one is accepted.
  public var force: Bool = false
  /// If true, the request is checked but nothing is changed.
  public var validateOnly: Bool = false

  public init(bundle: Bytes = [], force: Bool = false, validateOnly: Bool = false) {
    self.bundle = bundle
    self.force = force
    self.validateOnly = validateOnly
  }

  public init() {}
}

public struct UpdateZonesResponse: WireMessage {
  /// A change of a schedule's next run.
  public struct Move: WireMessage {
    /// The schedule.
    public var schedule: String = ""
    /// The time of the next run with the old data.
    public var beforeTime: Instant?
    /// The time of the next run with the new data.
    public var afterTime: Instant?

    public init(schedule: String = "", beforeTime: Instant? = nil, afterTime: Instant? = nil) {
      self.schedule = schedule
      self.beforeTime = beforeTime
      self.afterTime = afterTime
    }

    public init() {}
  }

  /// The new time zone data.
  public var zones: ZoneData?
  /// The schedules whose next run changes.
  public var moves: [UpdateZonesResponse.Move] = []

  public init(zones: ZoneData? = nil, moves: [UpdateZonesResponse.Move] = []) {
    self.zones = zones
    self.moves = moves
  }

  public init() {}
}

public struct GetZonesRequest: WireMessage {

  public init() {}
}

/// Information about the cluster's time zone data.
public struct ZoneData: WireMessage {
  /// The hash of the data.
  public var hash: String = ""
  /// The IANA release, such as `2026a`.
  public var release: String = ""
  /// The number of time zones.
  public var zones: UInt32 = 0
  /// The names of the time zones.
  public var names: [String] = []

  public init(hash: String = "", release: String = "", zones: UInt32 = 0, names: [String] = []) {
    self.hash = hash
    self.release = release
    self.zones = zones
    self.names = names
  }

  public init() {}
}


extension ClusterMember: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ClusterMember
  public static var typeName: String { "carillon.v1.ClusterMember" }
  public static var rules: MessageRules { MessageRules(272) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__cluster_member()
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
    self.id = unsafe c.pointee.id
    self.role = ClusterMember.Role(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.role.rawValue))
    self.voter = unsafe c.pointee.voter != 0
    if unsafe c.pointee.address.len > 0 { self.address = try unsafe Reading.text(c.pointee.address, "address") }
    self.up = unsafe c.pointee.up != 0
    if unsafe c.pointee.seen_time != nil { self.seenTime = try unsafe Reading.instant(c.pointee.seen_time, "seen_time") }
    self.applied = unsafe c.pointee.applied
    self.committed = unsafe c.pointee.committed
    self.persisted = unsafe c.pointee.persisted
    self.lag = unsafe c.pointee.lag
    self.logBytes = unsafe c.pointee.log_bytes
    self.stateBytes = unsafe c.pointee.state_bytes
    if unsafe c.pointee.version.len > 0 { self.version = try unsafe Reading.text(c.pointee.version, "version") }
    self.workers = unsafe c.pointee.workers
    self.workersBusy = unsafe c.pointee.workers_busy
    if unsafe c.pointee.uptime != nil { self.uptime = try unsafe Reading.timeout(c.pointee.uptime, "uptime") }
    self.incarnation = unsafe c.pointee.incarnation
    self.snapshotPercent = unsafe c.pointee.snapshot_percent
    self.promotes = unsafe c.pointee.promotes != 0
    self.replaces = unsafe c.pointee.replaces
    if unsafe c.pointee.round_trip != nil { self.roundTrip = try unsafe Reading.timeout(c.pointee.round_trip, "round_trip") }
    self.term = unsafe c.pointee.term
    self.draining = unsafe c.pointee.draining != 0
    self.match = unsafe c.pointee.match
    self.agreedIndex = unsafe c.pointee.agreed_index
    if unsafe c.pointee.since_time != nil { self.sinceTime = try unsafe Reading.instant(c.pointee.since_time, "since_time") }
    self.freeBytes = unsafe c.pointee.free_bytes
    self.disk = ClusterMember.DiskLevel(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.disk.rawValue))
    if unsafe c.pointee.n_slow_turns > 0 {
      self.slowTurns = try unsafe Reading.messages(c.pointee.n_slow_turns, c.pointee.slow_turns, "slow_turns")
    }
    if unsafe c.pointee.certificate_end_time != nil { self.certificateEndTime = try unsafe Reading.instant(c.pointee.certificate_end_time, "certificate_end_time") }
    self.transport = ClusterMember.Transport(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.transport.rawValue))
    if unsafe c.pointee.console_url.len > 0 { self.consoleUrl = try unsafe Reading.text(c.pointee.console_url, "console_url") }
    if unsafe c.pointee.n_certificates > 0 {
      self.certificates = try unsafe Reading.messages(c.pointee.n_certificates, c.pointee.certificates, "certificates")
    }
    self.impairment = ClusterMember.Impairment(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.impairment.rawValue))
    if unsafe c.pointee.sync_duration != nil { self.syncDuration = try unsafe Reading.timeout(c.pointee.sync_duration, "sync_duration") }
    if unsafe c.pointee.remaining != nil { self.remaining = try unsafe Reading.timeout(c.pointee.remaining, "remaining") }
    self.insecure = unsafe c.pointee.insecure != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__cluster_member__init(c)
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    unsafe c.pointee.id = id
    unsafe c.pointee.role = .init(rawValue: .init(truncatingIfNeeded: role.rawValue))
    unsafe c.pointee.voter = voter ? 1 : 0
    if !address.isEmpty {
      unsafe c.pointee.address = Writing.bytes(address)
    }
    unsafe c.pointee.up = up ? 1 : 0
    if let seenTime {
      unsafe c.pointee.seen_time = Writing.instant(seenTime)
    }
    unsafe c.pointee.applied = applied
    unsafe c.pointee.committed = committed
    unsafe c.pointee.persisted = persisted
    unsafe c.pointee.lag = lag
    unsafe c.pointee.log_bytes = logBytes
    unsafe c.pointee.state_bytes = stateBytes
    if !version.isEmpty {
      unsafe c.pointee.version = Writing.bytes(version)
    }
    unsafe c.pointee.workers = workers
    unsafe c.pointee.workers_busy = workersBusy
    if let uptime {
      unsafe c.pointee.uptime = Writing.timeout(uptime)
    }
    unsafe c.pointee.incarnation = incarnation
    unsafe c.pointee.snapshot_percent = snapshotPercent
    unsafe c.pointee.promotes = promotes ? 1 : 0
    unsafe c.pointee.replaces = replaces
    if let roundTrip {
      unsafe c.pointee.round_trip = Writing.timeout(roundTrip)
    }
    unsafe c.pointee.term = term
    unsafe c.pointee.draining = draining ? 1 : 0
    unsafe c.pointee.match = match
    unsafe c.pointee.agreed_index = agreedIndex
    if let sinceTime {
      unsafe c.pointee.since_time = Writing.instant(sinceTime)
    }
    unsafe c.pointee.free_bytes = freeBytes
    unsafe c.pointee.disk = .init(rawValue: .init(truncatingIfNeeded: disk.rawValue))
    if !slowTurns.isEmpty {
      unsafe c.pointee.n_slow_turns = slowTurns.count
      unsafe c.pointee.slow_turns = Writing.messages(slowTurns)
    }
    if let certificateEndTime {
      unsafe c.pointee.certificate_end_time = Writing.instant(certificateEndTime)
    }
    unsafe c.pointee.transport = .init(rawValue: .init(truncatingIfNeeded: transport.rawValue))
    if !consoleUrl.isEmpty {
      unsafe c.pointee.console_url = Writing.bytes(consoleUrl)
    }
    if !certificates.isEmpty {
      unsafe c.pointee.n_certificates = certificates.count
      unsafe c.pointee.certificates = Writing.messages(certificates)
    }
    unsafe c.pointee.impairment = .init(rawValue: .init(truncatingIfNeeded: impairment.rawValue))
    if let syncDuration {
      unsafe c.pointee.sync_duration = Writing.timeout(syncDuration)
    }
    if let remaining {
      unsafe c.pointee.remaining = Writing.timeout(remaining)
    }
    unsafe c.pointee.insecure = insecure ? 1 : 0
  }
}

extension CertificateTerm: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CertificateTerm
  public static var typeName: String { "carillon.v1.CertificateTerm" }
  public static var rules: MessageRules { MessageRules(273) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__certificate_term()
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
    self.use = CertificateTerm.Use(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.use.rawValue))
    if unsafe c.pointee.subject.len > 0 { self.subject = try unsafe Reading.text(c.pointee.subject, "subject") }
    if unsafe c.pointee.start_time != nil { self.startTime = try unsafe Reading.instant(c.pointee.start_time, "start_time") }
    if unsafe c.pointee.end_time != nil { self.endTime = try unsafe Reading.instant(c.pointee.end_time, "end_time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__certificate_term__init(c)
    unsafe c.pointee.use = .init(rawValue: .init(truncatingIfNeeded: use.rawValue))
    if !subject.isEmpty {
      unsafe c.pointee.subject = Writing.bytes(subject)
    }
    if let startTime {
      unsafe c.pointee.start_time = Writing.instant(startTime)
    }
    if let endTime {
      unsafe c.pointee.end_time = Writing.instant(endTime)
    }
  }
}

extension GetStatusRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetStatusRequest
  public static var typeName: String { "carillon.v1.GetStatusRequest" }
  public static var rules: MessageRules { MessageRules(274) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_status_request()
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
    self.local = unsafe c.pointee.local != 0
    self.alerts = unsafe c.pointee.alerts != 0
    self.omitJobs = unsafe c.pointee.omit_jobs != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_status_request__init(c)
    unsafe c.pointee.local = local ? 1 : 0
    unsafe c.pointee.alerts = alerts ? 1 : 0
    unsafe c.pointee.omit_jobs = omitJobs ? 1 : 0
  }
}

extension Alert: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Alert
  public static var typeName: String { "carillon.v1.Alert" }
  public static var rules: MessageRules { MessageRules(275) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__alert()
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
    self.kind = Alert.Kind(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.kind.rawValue))
    if unsafe c.pointee.subject.len > 0 { self.subject = try unsafe Reading.text(c.pointee.subject, "subject") }
    if unsafe c.pointee.message.len > 0 { self.message = try unsafe Reading.text(c.pointee.message, "message") }
    if unsafe c.pointee.next_step.len > 0 { self.nextStep = try unsafe Reading.text(c.pointee.next_step, "next_step") }
    if unsafe c.pointee.time != nil { self.time = try unsafe Reading.instant(c.pointee.time, "time") }
    if unsafe c.pointee.health != nil {
      self.health = try unsafe Reading.message(c.pointee.health, "health")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__alert__init(c)
    unsafe c.pointee.kind = .init(rawValue: .init(truncatingIfNeeded: kind.rawValue))
    if !subject.isEmpty {
      unsafe c.pointee.subject = Writing.bytes(subject)
    }
    if !message.isEmpty {
      unsafe c.pointee.message = Writing.bytes(message)
    }
    if !nextStep.isEmpty {
      unsafe c.pointee.next_step = Writing.bytes(nextStep)
    }
    if let time {
      unsafe c.pointee.time = Writing.instant(time)
    }
    if let health {
      unsafe c.pointee.health = Writing.message(health)
    }
  }
}

extension ClusterStatus: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ClusterStatus
  public static var typeName: String { "carillon.v1.ClusterStatus" }
  public static var rules: MessageRules { MessageRules(276) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__cluster_status()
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
    if unsafe c.pointee.cluster.len > 0 { self.cluster = try unsafe Reading.text(c.pointee.cluster, "cluster") }
    if unsafe c.pointee.leader.len > 0 { self.leader = try unsafe Reading.text(c.pointee.leader, "leader") }
    self.term = unsafe c.pointee.term
    if unsafe c.pointee.leader_since_time != nil { self.leaderSinceTime = try unsafe Reading.instant(c.pointee.leader_since_time, "leader_since_time") }
    if unsafe c.pointee.n_members > 0 {
      self.members = try unsafe Reading.messages(c.pointee.n_members, c.pointee.members, "members")
    }
    self.voters = unsafe c.pointee.voters
    self.votersUp = unsafe c.pointee.voters_up
    self.tolerates = unsafe c.pointee.tolerates
    if unsafe c.pointee.n_queues > 0 {
      self.queues = try unsafe Reading.messages(c.pointee.n_queues, c.pointee.queues, "queues")
    }
    self.deadLetters = unsafe c.pointee.dead_letters
    if unsafe c.pointee.late_p99 != nil { self.lateP99 = try unsafe Reading.timeout(c.pointee.late_p99, "late_p99") }
    if unsafe c.pointee.n_freezes > 0 {
      self.freezes = try unsafe Reading.messages(c.pointee.n_freezes, c.pointee.freezes, "freezes")
    }
    self.held = unsafe c.pointee.held != 0
    if unsafe c.pointee.node.len > 0 { self.node = try unsafe Reading.text(c.pointee.node, "node") }
    self.machineVersion = unsafe c.pointee.machine_version
    if unsafe c.pointee.zones.len > 0 { self.zones = try unsafe Reading.text(c.pointee.zones, "zones") }
    if unsafe c.pointee.time != nil { self.time = try unsafe Reading.instant(c.pointee.time, "time") }
    self.committed = unsafe c.pointee.committed
    if unsafe c.pointee.n_executions > 0 {
      self.executions = try unsafe Reading.messages(c.pointee.n_executions, c.pointee.executions, "executions")
    }
    if unsafe c.pointee.n_warnings > 0 {
      self.warnings = try unsafe Reading.texts(c.pointee.n_warnings, c.pointee.warnings, "warnings")
    }
    self.changeInProgress = unsafe c.pointee.change_in_progress != 0
    self.schedules = unsafe c.pointee.schedules
    self.jobs = unsafe c.pointee.jobs
    self.workers = unsafe c.pointee.workers
    self.events = unsafe c.pointee.events
    self.idempotencyKeys = unsafe c.pointee.idempotency_keys
    self.maxIdempotencyKeys = unsafe c.pointee.max_idempotency_keys
    if unsafe c.pointee.n_alerts > 0 {
      self.alerts = try unsafe Reading.messages(c.pointee.n_alerts, c.pointee.alerts, "alerts")
    }
    if unsafe c.pointee.n_alert_counts > 0 {
      self.alertCounts = try unsafe Reading.messages(c.pointee.n_alert_counts, c.pointee.alert_counts, "alert_counts")
    }
    if unsafe c.pointee.n_warning_details > 0 {
      self.warningDetails = try unsafe Reading.messages(c.pointee.n_warning_details, c.pointee.warning_details, "warning_details")
    }
    if unsafe c.pointee.stall_duration != nil { self.stallDuration = try unsafe Reading.timeout(c.pointee.stall_duration, "stall_duration") }
    if unsafe c.pointee.last_backup_time != nil { self.lastBackupTime = try unsafe Reading.instant(c.pointee.last_backup_time, "last_backup_time") }
    self.insecure = unsafe c.pointee.insecure != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__cluster_status__init(c)
    if !cluster.isEmpty {
      unsafe c.pointee.cluster = Writing.bytes(cluster)
    }
    if !leader.isEmpty {
      unsafe c.pointee.leader = Writing.bytes(leader)
    }
    unsafe c.pointee.term = term
    if let leaderSinceTime {
      unsafe c.pointee.leader_since_time = Writing.instant(leaderSinceTime)
    }
    if !members.isEmpty {
      unsafe c.pointee.n_members = members.count
      unsafe c.pointee.members = Writing.messages(members)
    }
    unsafe c.pointee.voters = voters
    unsafe c.pointee.voters_up = votersUp
    unsafe c.pointee.tolerates = tolerates
    if !queues.isEmpty {
      unsafe c.pointee.n_queues = queues.count
      unsafe c.pointee.queues = Writing.messages(queues)
    }
    unsafe c.pointee.dead_letters = deadLetters
    if let lateP99 {
      unsafe c.pointee.late_p99 = Writing.timeout(lateP99)
    }
    if !freezes.isEmpty {
      unsafe c.pointee.n_freezes = freezes.count
      unsafe c.pointee.freezes = Writing.messages(freezes)
    }
    unsafe c.pointee.held = held ? 1 : 0
    if !node.isEmpty {
      unsafe c.pointee.node = Writing.bytes(node)
    }
    unsafe c.pointee.machine_version = machineVersion
    if !zones.isEmpty {
      unsafe c.pointee.zones = Writing.bytes(zones)
    }
    if let time {
      unsafe c.pointee.time = Writing.instant(time)
    }
    unsafe c.pointee.committed = committed
    if !executions.isEmpty {
      unsafe c.pointee.n_executions = executions.count
      unsafe c.pointee.executions = Writing.messages(executions)
    }
    if !warnings.isEmpty {
      unsafe c.pointee.n_warnings = warnings.count
      unsafe c.pointee.warnings = Writing.all(warnings)
    }
    unsafe c.pointee.change_in_progress = changeInProgress ? 1 : 0
    unsafe c.pointee.schedules = schedules
    unsafe c.pointee.jobs = jobs
    unsafe c.pointee.workers = workers
    unsafe c.pointee.events = events
    unsafe c.pointee.idempotency_keys = idempotencyKeys
    unsafe c.pointee.max_idempotency_keys = maxIdempotencyKeys
    if !alerts.isEmpty {
      unsafe c.pointee.n_alerts = alerts.count
      unsafe c.pointee.alerts = Writing.messages(alerts)
    }
    if !alertCounts.isEmpty {
      unsafe c.pointee.n_alert_counts = alertCounts.count
      unsafe c.pointee.alert_counts = Writing.messages(alertCounts)
    }
    if !warningDetails.isEmpty {
      unsafe c.pointee.n_warning_details = warningDetails.count
      unsafe c.pointee.warning_details = Writing.messages(warningDetails)
    }
    if let stallDuration {
      unsafe c.pointee.stall_duration = Writing.timeout(stallDuration)
    }
    if let lastBackupTime {
      unsafe c.pointee.last_backup_time = Writing.instant(lastBackupTime)
    }
    unsafe c.pointee.insecure = insecure ? 1 : 0
  }
}

extension ListMembersRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListMembersRequest
  public static var typeName: String { "carillon.v1.ListMembersRequest" }
  public static var rules: MessageRules { MessageRules(277) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_members_request()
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
    unsafe carillon__v1__list_members_request__init(c)
  }
}

extension ListMembersResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ListMembersResponse
  public static var typeName: String { "carillon.v1.ListMembersResponse" }
  public static var rules: MessageRules { MessageRules(278) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__list_members_response()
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
    if unsafe c.pointee.n_members > 0 {
      self.members = try unsafe Reading.messages(c.pointee.n_members, c.pointee.members, "members")
    }
    self.configurationIndex = unsafe c.pointee.configuration_index
    self.joint = unsafe c.pointee.joint != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__list_members_response__init(c)
    if !members.isEmpty {
      unsafe c.pointee.n_members = members.count
      unsafe c.pointee.members = Writing.messages(members)
    }
    unsafe c.pointee.configuration_index = configurationIndex
    unsafe c.pointee.joint = joint ? 1 : 0
  }
}

extension GetEndpointsRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetEndpointsRequest
  public static var typeName: String { "carillon.v1.GetEndpointsRequest" }
  public static var rules: MessageRules { MessageRules(279) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_endpoints_request()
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
    if unsafe c.pointee.known_tag.len > 0 { self.knownTag = try unsafe Reading.text(c.pointee.known_tag, "known_tag") }
    self.includeUrls = unsafe c.pointee.include_urls != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__get_endpoints_request__init(c)
    if !knownTag.isEmpty {
      unsafe c.pointee.known_tag = Writing.bytes(knownTag)
    }
    unsafe c.pointee.include_urls = includeUrls ? 1 : 0
  }
}

extension Endpoints: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__Endpoints
  public static var typeName: String { "carillon.v1.Endpoints" }
  public static var rules: MessageRules { MessageRules(280) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__endpoints()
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
    if unsafe c.pointee.cluster.len > 0 { self.cluster = try unsafe Reading.text(c.pointee.cluster, "cluster") }
    if unsafe c.pointee.n_addresses > 0 {
      self.addresses = try unsafe Reading.texts(c.pointee.n_addresses, c.pointee.addresses, "addresses")
    }
    self.configurationIndex = unsafe c.pointee.configuration_index
    self.healthy = unsafe c.pointee.healthy != 0
    if unsafe c.pointee.tag.len > 0 { self.tag = try unsafe Reading.text(c.pointee.tag, "tag") }
    if unsafe c.pointee.url.len > 0 { self.url = try unsafe Reading.text(c.pointee.url, "url") }
    if unsafe c.pointee.n_urls > 0 {
      self.urls = try unsafe Reading.texts(c.pointee.n_urls, c.pointee.urls, "urls")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__endpoints__init(c)
    if !cluster.isEmpty {
      unsafe c.pointee.cluster = Writing.bytes(cluster)
    }
    if !addresses.isEmpty {
      unsafe c.pointee.n_addresses = addresses.count
      unsafe c.pointee.addresses = Writing.all(addresses)
    }
    unsafe c.pointee.configuration_index = configurationIndex
    unsafe c.pointee.healthy = healthy ? 1 : 0
    if !tag.isEmpty {
      unsafe c.pointee.tag = Writing.bytes(tag)
    }
    if !url.isEmpty {
      unsafe c.pointee.url = Writing.bytes(url)
    }
    if !urls.isEmpty {
      unsafe c.pointee.n_urls = urls.count
      unsafe c.pointee.urls = Writing.all(urls)
    }
  }
}

extension AddMemberRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__AddMemberRequest
  public static var typeName: String { "carillon.v1.AddMemberRequest" }
  public static var rules: MessageRules { MessageRules(281) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__add_member_request()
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
    if unsafe c.pointee.address.len > 0 { self.address = try unsafe Reading.text(c.pointee.address, "address") }
    if unsafe c.pointee.name.len > 0 { self.name = try unsafe Reading.text(c.pointee.name, "name") }
    self.validateOnly = unsafe c.pointee.validate_only != 0
    self.learner = unsafe c.pointee.learner != 0
    self.expectedConfigurationIndex = unsafe c.pointee.expected_configuration_index
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__add_member_request__init(c)
    if !address.isEmpty {
      unsafe c.pointee.address = Writing.bytes(address)
    }
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
    unsafe c.pointee.learner = learner ? 1 : 0
    unsafe c.pointee.expected_configuration_index = expectedConfigurationIndex
  }
}

extension PromoteMemberRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__PromoteMemberRequest
  public static var typeName: String { "carillon.v1.PromoteMemberRequest" }
  public static var rules: MessageRules { MessageRules(282) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__promote_member_request()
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
    if unsafe c.pointee.member.len > 0 { self.member = try unsafe Reading.text(c.pointee.member, "member") }
    self.validateOnly = unsafe c.pointee.validate_only != 0
    self.expectedConfigurationIndex = unsafe c.pointee.expected_configuration_index
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__promote_member_request__init(c)
    if !member.isEmpty {
      unsafe c.pointee.member = Writing.bytes(member)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
    unsafe c.pointee.expected_configuration_index = expectedConfigurationIndex
  }
}

extension MoveMemberRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__MoveMemberRequest
  public static var typeName: String { "carillon.v1.MoveMemberRequest" }
  public static var rules: MessageRules { MessageRules(283) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__move_member_request()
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
    if unsafe c.pointee.member.len > 0 { self.member = try unsafe Reading.text(c.pointee.member, "member") }
    if unsafe c.pointee.address.len > 0 { self.address = try unsafe Reading.text(c.pointee.address, "address") }
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__move_member_request__init(c)
    if !member.isEmpty {
      unsafe c.pointee.member = Writing.bytes(member)
    }
    if !address.isEmpty {
      unsafe c.pointee.address = Writing.bytes(address)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension RemoveMemberRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__RemoveMemberRequest
  public static var typeName: String { "carillon.v1.RemoveMemberRequest" }
  public static var rules: MessageRules { MessageRules(284) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__remove_member_request()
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
    if unsafe c.pointee.member.len > 0 { self.member = try unsafe Reading.text(c.pointee.member, "member") }
    self.validateOnly = unsafe c.pointee.validate_only != 0
    self.expectedConfigurationIndex = unsafe c.pointee.expected_configuration_index
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__remove_member_request__init(c)
    if !member.isEmpty {
      unsafe c.pointee.member = Writing.bytes(member)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
    unsafe c.pointee.expected_configuration_index = expectedConfigurationIndex
  }
}

extension ReplaceMemberRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ReplaceMemberRequest
  public static var typeName: String { "carillon.v1.ReplaceMemberRequest" }
  public static var rules: MessageRules { MessageRules(285) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__replace_member_request()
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
    if unsafe c.pointee.member.len > 0 { self.member = try unsafe Reading.text(c.pointee.member, "member") }
    if unsafe c.pointee.address.len > 0 { self.address = try unsafe Reading.text(c.pointee.address, "address") }
    if unsafe c.pointee.name.len > 0 { self.name = try unsafe Reading.text(c.pointee.name, "name") }
    self.validateOnly = unsafe c.pointee.validate_only != 0
    self.expectedConfigurationIndex = unsafe c.pointee.expected_configuration_index
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__replace_member_request__init(c)
    if !member.isEmpty {
      unsafe c.pointee.member = Writing.bytes(member)
    }
    if !address.isEmpty {
      unsafe c.pointee.address = Writing.bytes(address)
    }
    if !name.isEmpty {
      unsafe c.pointee.name = Writing.bytes(name)
    }
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
    unsafe c.pointee.expected_configuration_index = expectedConfigurationIndex
  }
}

extension ReplaceMemberResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ReplaceMemberResponse
  public static var typeName: String { "carillon.v1.ReplaceMemberResponse" }
  public static var rules: MessageRules { MessageRules(286) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__replace_member_response()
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
    self.step = ReplaceMemberResponse.Step(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.step.rawValue))
    if unsafe c.pointee.member != nil {
      self.member = try unsafe Reading.message(c.pointee.member, "member")
    }
    self.configurationIndex = unsafe c.pointee.configuration_index
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__replace_member_response__init(c)
    unsafe c.pointee.step = .init(rawValue: .init(truncatingIfNeeded: step.rawValue))
    if let member {
      unsafe c.pointee.member = Writing.message(member)
    }
    unsafe c.pointee.configuration_index = configurationIndex
  }
}

extension TransferLeadershipRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__TransferLeadershipRequest
  public static var typeName: String { "carillon.v1.TransferLeadershipRequest" }
  public static var rules: MessageRules { MessageRules(287) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__transfer_leadership_request()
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
    if unsafe c.pointee.member.len > 0 { self.member = try unsafe Reading.text(c.pointee.member, "member") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__transfer_leadership_request__init(c)
    if !member.isEmpty {
      unsafe c.pointee.member = Writing.bytes(member)
    }
  }
}

extension TransferLeadershipResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__TransferLeadershipResponse
  public static var typeName: String { "carillon.v1.TransferLeadershipResponse" }
  public static var rules: MessageRules { MessageRules(288) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__transfer_leadership_response()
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
    if unsafe c.pointee.leader.len > 0 { self.leader = try unsafe Reading.text(c.pointee.leader, "leader") }
    self.term = unsafe c.pointee.term
    if unsafe c.pointee.took != nil { self.took = try unsafe Reading.timeout(c.pointee.took, "took") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__transfer_leadership_response__init(c)
    if !leader.isEmpty {
      unsafe c.pointee.leader = Writing.bytes(leader)
    }
    unsafe c.pointee.term = term
    if let took {
      unsafe c.pointee.took = Writing.timeout(took)
    }
  }
}

extension CheckConsistencyRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CheckConsistencyRequest
  public static var typeName: String { "carillon.v1.CheckConsistencyRequest" }
  public static var rules: MessageRules { MessageRules(289) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__check_consistency_request()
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
    self.full = unsafe c.pointee.full != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__check_consistency_request__init(c)
    unsafe c.pointee.full = full ? 1 : 0
  }
}

extension CheckConsistencyResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CheckConsistencyResponse
  public static var typeName: String { "carillon.v1.CheckConsistencyResponse" }
  public static var rules: MessageRules { MessageRules(290) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__check_consistency_response()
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
    self.index = unsafe c.pointee.index
    self.consistent = unsafe c.pointee.consistent != 0
    if unsafe c.pointee.n_digests > 0 {
      self.digests = try unsafe Reading.messages(c.pointee.n_digests, c.pointee.digests, "digests")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__check_consistency_response__init(c)
    unsafe c.pointee.index = index
    unsafe c.pointee.consistent = consistent ? 1 : 0
    if !digests.isEmpty {
      unsafe c.pointee.n_digests = digests.count
      unsafe c.pointee.digests = Writing.messages(digests)
    }
  }
}

extension CheckConsistencyResponse.NodeDigest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__CheckConsistencyResponse__NodeDigest
  public static var typeName: String { "carillon.v1.CheckConsistencyResponse.NodeDigest" }
  public static var rules: MessageRules { MessageRules(291) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__check_consistency_response__node_digest()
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
    if unsafe c.pointee.node.len > 0 { self.node = try unsafe Reading.text(c.pointee.node, "node") }
    if unsafe c.pointee.digest.len > 0 { self.digest = unsafe Reading.bytes(c.pointee.digest) }
    self.equal = unsafe c.pointee.equal != 0
    if unsafe c.pointee.note.len > 0 { self.note = try unsafe Reading.text(c.pointee.note, "note") }
    if unsafe c.pointee.contents.len > 0 { self.contents = unsafe Reading.bytes(c.pointee.contents) }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__check_consistency_response__node_digest__init(c)
    if !node.isEmpty {
      unsafe c.pointee.node = Writing.bytes(node)
    }
    if !digest.isEmpty {
      unsafe c.pointee.digest = Writing.bytes(digest)
    }
    unsafe c.pointee.equal = equal ? 1 : 0
    if !note.isEmpty {
      unsafe c.pointee.note = Writing.bytes(note)
    }
    if !contents.isEmpty {
      unsafe c.pointee.contents = Writing.bytes(contents)
    }
  }
}

extension ConfirmTimeRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ConfirmTimeRequest
  public static var typeName: String { "carillon.v1.ConfirmTimeRequest" }
  public static var rules: MessageRules { MessageRules(292) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__confirm_time_request()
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
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__confirm_time_request__init(c)
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension ConfirmTimeResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ConfirmTimeResponse
  public static var typeName: String { "carillon.v1.ConfirmTimeResponse" }
  public static var rules: MessageRules { MessageRules(293) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__confirm_time_response()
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
    if unsafe c.pointee.previous_time != nil { self.previousTime = try unsafe Reading.instant(c.pointee.previous_time, "previous_time") }
    if unsafe c.pointee.time != nil { self.time = try unsafe Reading.instant(c.pointee.time, "time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__confirm_time_response__init(c)
    if let previousTime {
      unsafe c.pointee.previous_time = Writing.instant(previousTime)
    }
    if let time {
      unsafe c.pointee.time = Writing.instant(time)
    }
  }
}

extension ReleaseRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ReleaseRequest
  public static var typeName: String { "carillon.v1.ReleaseRequest" }
  public static var rules: MessageRules { MessageRules(294) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__release_request()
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
    self.validateOnly = unsafe c.pointee.validate_only != 0
    self.makeUp = ReleaseRequest.MakeUp(rawValue: Int32(truncatingIfNeeded: unsafe c.pointee.make_up.rawValue))
    self.rerunRunning = unsafe c.pointee.rerun_running != 0
    if unsafe c.pointee.loss_time != nil { self.lossTime = try unsafe Reading.instant(c.pointee.loss_time, "loss_time") }
    self.repeatRuns = unsafe c.pointee.repeat_runs != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__release_request__init(c)
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
    unsafe c.pointee.make_up = .init(rawValue: .init(truncatingIfNeeded: makeUp.rawValue))
    unsafe c.pointee.rerun_running = rerunRunning ? 1 : 0
    if let lossTime {
      unsafe c.pointee.loss_time = Writing.instant(lossTime)
    }
    unsafe c.pointee.repeat_runs = repeatRuns ? 1 : 0
  }
}

extension ReleaseResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ReleaseResponse
  public static var typeName: String { "carillon.v1.ReleaseResponse" }
  public static var rules: MessageRules { MessageRules(295) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__release_response()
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
    self.held = unsafe c.pointee.held != 0
    if unsafe c.pointee.snapshot_time != nil { self.snapshotTime = try unsafe Reading.instant(c.pointee.snapshot_time, "snapshot_time") }
    if unsafe c.pointee.n_running > 0 {
      self.running = try unsafe Reading.texts(c.pointee.n_running, c.pointee.running, "running")
    }
    self.dueTimes = unsafe c.pointee.due_times
    if unsafe c.pointee.range != nil {
      self.range = try unsafe Reading.message(c.pointee.range, "range")
    }
    if unsafe c.pointee.n_possible_runs > 0 {
      self.possibleRuns = try unsafe Reading.messages(c.pointee.n_possible_runs, c.pointee.possible_runs, "possible_runs")
    }
    self.possibleRunCount = unsafe c.pointee.possible_run_count
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__release_response__init(c)
    unsafe c.pointee.held = held ? 1 : 0
    if let snapshotTime {
      unsafe c.pointee.snapshot_time = Writing.instant(snapshotTime)
    }
    if !running.isEmpty {
      unsafe c.pointee.n_running = running.count
      unsafe c.pointee.running = Writing.all(running)
    }
    unsafe c.pointee.due_times = dueTimes
    if let range {
      unsafe c.pointee.range = Writing.message(range)
    }
    if !possibleRuns.isEmpty {
      unsafe c.pointee.n_possible_runs = possibleRuns.count
      unsafe c.pointee.possible_runs = Writing.messages(possibleRuns)
    }
    unsafe c.pointee.possible_run_count = possibleRunCount
  }
}

extension ReleaseResponse.PossibleRuns: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ReleaseResponse__PossibleRuns
  public static var typeName: String { "carillon.v1.ReleaseResponse.PossibleRuns" }
  public static var rules: MessageRules { MessageRules(296) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__release_response__possible_runs()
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
    if unsafe c.pointee.schedule.len > 0 { self.schedule = try unsafe Reading.text(c.pointee.schedule, "schedule") }
    self.count = unsafe c.pointee.count
    if unsafe c.pointee.first_time != nil { self.firstTime = try unsafe Reading.instant(c.pointee.first_time, "first_time") }
    if unsafe c.pointee.last_time != nil { self.lastTime = try unsafe Reading.instant(c.pointee.last_time, "last_time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__release_response__possible_runs__init(c)
    if !job.isEmpty {
      unsafe c.pointee.job = Writing.bytes(job)
    }
    if !schedule.isEmpty {
      unsafe c.pointee.schedule = Writing.bytes(schedule)
    }
    unsafe c.pointee.count = count
    if let firstTime {
      unsafe c.pointee.first_time = Writing.instant(firstTime)
    }
    if let lastTime {
      unsafe c.pointee.last_time = Writing.instant(lastTime)
    }
  }
}

extension UpdateZonesRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__UpdateZonesRequest
  public static var typeName: String { "carillon.v1.UpdateZonesRequest" }
  public static var rules: MessageRules { MessageRules(297) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__update_zones_request()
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
    if unsafe c.pointee.bundle.len > 0 { self.bundle = unsafe Reading.bytes(c.pointee.bundle) }
    self.force = unsafe c.pointee.force != 0
    self.validateOnly = unsafe c.pointee.validate_only != 0
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__update_zones_request__init(c)
    if !bundle.isEmpty {
      unsafe c.pointee.bundle = Writing.bytes(bundle)
    }
    unsafe c.pointee.force = force ? 1 : 0
    unsafe c.pointee.validate_only = validateOnly ? 1 : 0
  }
}

extension UpdateZonesResponse: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__UpdateZonesResponse
  public static var typeName: String { "carillon.v1.UpdateZonesResponse" }
  public static var rules: MessageRules { MessageRules(298) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__update_zones_response()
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
    if unsafe c.pointee.zones != nil {
      self.zones = try unsafe Reading.message(c.pointee.zones, "zones")
    }
    if unsafe c.pointee.n_moves > 0 {
      self.moves = try unsafe Reading.messages(c.pointee.n_moves, c.pointee.moves, "moves")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__update_zones_response__init(c)
    if let zones {
      unsafe c.pointee.zones = Writing.message(zones)
    }
    if !moves.isEmpty {
      unsafe c.pointee.n_moves = moves.count
      unsafe c.pointee.moves = Writing.messages(moves)
    }
  }
}

extension UpdateZonesResponse.Move: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__UpdateZonesResponse__Move
  public static var typeName: String { "carillon.v1.UpdateZonesResponse.Move" }
  public static var rules: MessageRules { MessageRules(299) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__update_zones_response__move()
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
    if unsafe c.pointee.before_time != nil { self.beforeTime = try unsafe Reading.instant(c.pointee.before_time, "before_time") }
    if unsafe c.pointee.after_time != nil { self.afterTime = try unsafe Reading.instant(c.pointee.after_time, "after_time") }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__update_zones_response__move__init(c)
    if !schedule.isEmpty {
      unsafe c.pointee.schedule = Writing.bytes(schedule)
    }
    if let beforeTime {
      unsafe c.pointee.before_time = Writing.instant(beforeTime)
    }
    if let afterTime {
      unsafe c.pointee.after_time = Writing.instant(afterTime)
    }
  }
}

extension GetZonesRequest: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__GetZonesRequest
  public static var typeName: String { "carillon.v1.GetZonesRequest" }
  public static var rules: MessageRules { MessageRules(300) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__get_zones_request()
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
    unsafe carillon__v1__get_zones_request__init(c)
  }
}

extension ZoneData: @unsafe ProtobufCBacked {
  typealias Carrier = Carillon__V1__ZoneData
  public static var typeName: String { "carillon.v1.ZoneData" }
  public static var rules: MessageRules { MessageRules(301) }
  static var descriptor: UnsafePointer<ProtobufCMessageDescriptor> {
    unsafe carillon_descriptor_of_carillon__v1__zone_data()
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
    if unsafe c.pointee.hash.len > 0 { self.hash = try unsafe Reading.text(c.pointee.hash, "hash") }
    if unsafe c.pointee.release.len > 0 { self.release = try unsafe Reading.text(c.pointee.release, "release") }
    self.zones = unsafe c.pointee.zones
    if unsafe c.pointee.n_names > 0 {
      self.names = try unsafe Reading.texts(c.pointee.n_names, c.pointee.names, "names")
    }
  }

  @inline(never)
  func fill(_ c: UnsafeMutablePointer<Carrier>) {
    unsafe carillon__v1__zone_data__init(c)
    if !hash.isEmpty {
      unsafe c.pointee.hash = Writing.bytes(hash)
    }
    if !release.isEmpty {
      unsafe c.pointee.release = Writing.bytes(release)
    }
    unsafe c.pointee.zones = zones
    if !names.isEmpty {
      unsafe c.pointee.n_names = names.count
      unsafe c.pointee.names = Writing.all(names)
    }
  }
}
