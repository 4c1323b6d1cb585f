import Raft
import Units

/// The last log message about each recurring problem, kept so that the problem is logged only once.
struct LastLogged {
  /// Why a peer's stream was refused.
  var streamRefusal: String?
  /// Why a node could not join.
  var joinRefusal: String?
  /// Why workers were refused. They try again all the time.
  var workerRefusals = LoggedReasons()
  /// The ID of a foreign cluster that responded at a configured address.
  var otherCluster: String?
  /// When a failed authentication was last logged.
  var refusedAt = Monotonic.zero
  /// When reaching the connection limit was last logged.
  var fullAt = Monotonic.zero
  /// The warnings about the certificate files in use and about certificates that expire soon.
  var certificateWarnings: [String] = []
  var idleWorkers: Set<RecordID> = []
  var impairments: [NodeID: Impairment] = [:]
  var isStalled = false
  var progressProblem: String?
  /// When slow syncs may be logged again.
  var nextSlowSyncs = Monotonic.zero
}
