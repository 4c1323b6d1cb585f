internal import Certificates
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// The facts that one node gathers about itself and its cluster. `Findings` evaluates them.
struct Facts {
  /// A member of the cluster, which may be this node.
  struct Member {
    var name: String
    var address = ""
    var isVoter = true
    /// The member's report, or nil if it did not respond.
    var report: Report?
    /// The reason why the member did not respond.
    var failure = ""
    /// Whether the member is a voter that the leader has not heard from for several seconds.
    var isSilent = false
    /// The progress of a snapshot that the leader is sending to the member, or 0 if there is none.
    var snapshotPercent = 0
    var isDiskFull = false
    /// The member's impairment, according to the member itself or else to the leader.
    var impairment = ClusterMember.Impairment.unspecified
    var move: MovedMember?
  }

  /// A member's own report of its status.
  struct Report {
    var release = ""
    var applied: UInt64 = 0
    var committed: UInt64 = 0
    /// The member's clock minus this node's clock, accurate to within `clockError`.
    var clockOffset = TimeSpan.zero
    var clockError = TimeSpan.zero
    /// Whether the member has the keys and the disk space that a leader needs.
    var couldLead = false
    var isInsecure = false
    var acceptsPlaintext = false
  }

  struct Certificate {
    /// The certificate chains of the node and its console, ordered by expiry with the earliest
    /// first.
    var inUse: [CertificateInUse] = []
    var acceptsPlaintext = true
    var isLoopback = true
    /// The reason why changed certificate files could not be loaded.
    var problem: String?
    var warnings: [String] = []
    /// Whether the node renews its certificate by itself, and whether it could be made to.
    var isOwn = false
    var canImport = false
  }

  struct Space {
    var level = DiskLevel.normal
    var free = ByteCount.zero
    var lowMark = ByteCount.zero
  }

  struct Worker {
    var name: String
    /// The isolation that the worker's host enforces, as its supervisor describes it.
    var isolation: [String]
  }

  /// Who would learn of a problem.
  struct Alerting {
    var settings = NoticeSettings()
    var operators: [String] = []
    /// A missing setting that keeps an operator from being notified.
    var obstacle: String?
    var jobsWithoutRecipients: [String] = []
    var summaryRecipients: [String] = []
  }

  var name: String
  var now = Instant.epoch
  /// When the last backup was taken: the epoch if never, and nil if the cluster does not record it.
  var lastBackup: Instant?
  var backups = BackupSettings()
  var takesBackups = false
  var recoveryKey: Finding?
  /// Empty until the node has joined a cluster.
  var members: [Member] = []
  var leader: String?
  var isDisputed = false
  /// The active machine version, and the newest one that this node supports.
  var machineVersion: UInt32 = 0
  var knownVersion: UInt32 = 0
  /// The release of the cluster's time zone data, or nil if the cluster has none.
  var zones: String?
  var workers: [Worker] = []
  /// Whether `clusterctl member drain` has drained this node's worker, which is now idle.
  var awaitsRestart = false
  /// The usage of idempotency keys, or nil until the node has joined a cluster.
  var keys: KeyUsage?
  var secretKeys: SecretKeys?
  var keyWarning: String?
  var notifications = NotificationStatistics()
  /// The cluster's alerts, or nil until the node has joined a cluster.
  var alerts: AlertReport?
  /// Nil until the cluster supports operators.
  var alerting: Alerting?
  var sharing = HostSharing()
  var trial = WorkerTrial()
  /// Set while the cluster's time and this node's system clock disagree.
  var time: Finding?
  var bucketAccess: Finding?
  /// Nil if access control is on.
  var access: Finding?
  /// One finding for each route whose correctly signed calls this node has rejected, and for each worker
  /// whose copy it refuses.
  var hooks: [DiagnoseResponse] = []
  /// The leader's own status, or nil if no leader responded.
  var leaderStatus: ClusterStatus?
  var leaderWarnings: [Warning] { leaderStatus?.codedWarnings ?? [] }
  var certificate = Certificate()
  var space = Space()
  /// The measurements of the host, or nil if they timed out.
  var host: HostFacts?
}
