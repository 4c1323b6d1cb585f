import Definitions
import Messages

/// An end of a parent that is postponed until its flow has cleaned up.
package struct FlowStop: Sendable, Hashable {
  /// The state and the reason with which the parent ends, unless a cleanup step fails.
  var state: ExecutionState
  var reason: String
  /// The flow's outcome when it was stopped. It tells the failures before the stop from the
  /// cancellations that the stop has caused.
  var outcome: ExecutionState

  /// Whether the steps that are running may finish, as all executions of a deleted module may.
  var letsStepsFinish: Bool { reason == FlowReason.moduleDeleted }
}

extension Flow {
  /// Whether the parent has been stopped or has ended, and the flow only waits for its last parts.
  var isEnding: Bool { progress.stop != nil || source.endedParent != nil }

  var hasFailedCleanup: Bool { members.contains(where: \.hasFailedCleanup) }

  /// The outcome so far, which cleanup steps receive.
  var outcome: ExecutionState {
    guard let stop = progress.stop else {
      return members.contains(where: \.isFailure) ? .failed : .completed
    }
    let hasFailed = members.contains { $0.isFailure && $0.state != .cancelled }
    return stop.outcome == .cancelled && hasFailed ? .failed : stop.outcome
  }
}
