import Units

/// The last log message about each problem that repeats, so that it is logged once.
struct LastLogged {
  /// Why a peer's stream was refused.
  var streamRefusal: String?
  /// Why a node could not join.
  var joinRefusal: String?
  /// The other cluster that answered at an address.
  var otherCluster: String?
  /// When somebody could not prove who they are.
  var refusedAt = Monotonic.zero
  /// When there were too many connections.
  var fullAt = Monotonic.zero
  /// What is wrong with the certificate files in use, and which certificates end soon.
  var certificateWarnings: [String] = []
  var idleWorkers: Set<RecordID> = []
}
