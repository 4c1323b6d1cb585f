internal import Definitions
internal import StateMachine

extension RenameObstacle {
  /// - Parameter subject: the name of the obstacle, or empty if the caller may not see it.
  func sentence(job: String, subject: String) -> String {
    let name = subject.isEmpty ? "" : " ('\(subject)')"
    let reason =
      switch self {
      case .manifest:
        "the manifest of a module\(name) declares or runs it: change the manifest instead"
      case .binding:
        """
        a binding\(name) covers only one of the two names: an admin must grant its role for both or \
        neither
        """
      case .step: "that would change what a flow\(name) can run: edit the flow's steps first"
      case .liveFlow:
        "a flow\(name) is using one of the two names: wait for its run to end, or cancel it"
      case .freeze:
        "a freeze\(name) covers only one of the two names: wait for the freeze, or end it"
      case .listener:
        "a job or module\(name) has a listener that selects events by job: put both names in its filter"
      case .consumer: "a consumer\(name) selects events by job: put both names in its filter"
      case .alert:
        "it has an unresolved alert under this name: rename the job after it has recovered"
      case .watched:
        "it is watched, and its wrapper reports under this name: hand the job over first"
      case .hold: "it has placed a hold: wait for the hold to end, or release it"
      case .operation:
        "an operation\(name) selects executions by name: wait for it to end, or cancel it"
      case .outdatedSet:
        "use that name in the file or code. To add a second job with the old name, apply both together"
      }
    return self == .outdatedSet
      ? "job '\(job)' has a new name\(name): \(reason)"
      : "cannot rename job '\(job)', because \(reason)"
  }
}
