package import Messages

/// A group of final states. Each rule in `Retention` applies to one group.
package enum OutcomeGroup: UInt8, Sendable, CaseIterable {
  case completed = 0
  /// FAILED, TIMEOUT and EXPIRED.
  case failed = 1
  case cancelled = 2

  package init(_ state: ExecutionState) {
    self = state == .completed ? .completed : state.isFailure ? .failed : .cancelled
  }

  package var name: String {
    switch self {
    case .completed: "completed"
    case .failed: "failed"
    case .cancelled: "cancelled"
    }
  }

  package var index: Int { Int(rawValue) }

  package func rule(in retention: Retention?) -> Retention.Rule? {
    switch self {
    case .completed: retention?.completed
    case .failed: retention?.failed
    case .cancelled: retention?.cancelled
    }
  }
}
