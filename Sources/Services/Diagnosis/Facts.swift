internal import Certificates
internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// What one node finds out about itself and its cluster. `Findings` judges it.
struct Facts {
  /// A member of the cluster, this node included.
  struct Member {
    var name: String
    var address = ""
    var isVoter = true
    /// Nil if it did not answer.
    var report: Report?
    /// Why it did not answer.
    var failure = ""
    /// It is a voter from which the leader has heard nothing for seconds.
    var isSilent = false
    /// Of a snapshot that the leader is sending to it; 0 if none.
    var snapshotPercent = 0
  }

  /// What a member says about itself.
  struct Report {
    var release = ""
    var applied: UInt64 = 0
    var committed: UInt64 = 0
    /// Its clock minus this node's, give or take `clockError`.
    var clockOffset = TimeSpan.zero
    var clockError = TimeSpan.zero
  }

  struct Certificate {
    /// The paths of the node and of its console, the one that ends first at the front.
    var inUse: [CertificateInUse] = []
    var acceptsPlaintext = true
    var isLoopback = true
    /// Why changed files are not used.
    var problem: String?
    var warnings: [String] = []
  }

  struct Space {
    var level = DiskLevel.normal
    var free = ByteCount.zero
    var lowMark = ByteCount.zero
  }

  struct Worker {
    var name: String
    /// What its host enforces, in the words of its supervisor.
    var isolation: [String]
  }

  var name: String
  var now = Instant.epoch
  /// Empty while the node belongs to no cluster.
  var members: [Member] = []
  var leader: String?
  var isDisputed = false
  /// The machine version in force, and the newest that this node knows.
  var machineVersion: UInt32 = 0
  var knownVersion: UInt32 = 0
  /// The release of the cluster's zone data; nil if it has none.
  var zones: String?
  var workers: [Worker] = []
  /// Nil while the node belongs to no cluster.
  var keys: KeyUsage?
  var secretKeys: SecretKeys?
  var keyWarning: String?
  var notices = NoticeStatistics()
  /// Nil while the node belongs to no cluster.
  var alerts: AlertReport?
  var trial = WorkerTrial()
  /// Those of the leader's status.
  var leaderWarnings: [Warning] = []
  var certificate = Certificate()
  var space = Space()
  /// Nil if the measurement did not return in time.
  var host: HostFacts?
}
