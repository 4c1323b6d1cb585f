/// A launcher's statement that its exit code is not the command's.
enum LauncherOutcome: String, Hashable, Sendable, CaseIterable {
  case notStarted = "not_started"
  case disconnected
  case interrupted
  case unknown
  case outOfMemory = "out_of_memory"

  /// How the attempt ends, with the error to use if the launcher gives none.
  var meaning: (outcome: Outcome, reason: String, error: String) {
    switch self {
    case .notStarted: (.failed, "NOT_STARTED", "the launcher could not start the command")
    case .disconnected: (.lost, "DISCONNECTED", "the launcher lost its connection to the command")
    case .interrupted: (.lost, "INTERRUPTED", "the command was interrupted from outside")
    case .unknown: (.lost, "OUTCOME_UNKNOWN", "the launcher cannot tell how the command ended")
    case .outOfMemory: (.memory, "", "the command ran out of memory")
    }
  }

  /// Returns the outcome to report to a cluster with this machine version. Before version 12, a cluster
  /// would repeat an interrupted attempt without using a retry, whatever the job says.
  func supported(byVersion version: UInt32?) -> LauncherOutcome {
    self == .interrupted && version ?? 0 < 12 ? .unknown : self
  }
}
