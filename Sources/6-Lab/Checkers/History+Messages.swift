public import Messages

extension History.State {
  /// Returns nil for a state that this build does not know.
  public init?(_ state: Execution.State) {
    switch state {
    case .blocked: self = .blocked
    case .delayed: self = .delayed
    case .pending: self = .pending
    case .running: self = .running
    case .completed: self = .completed
    case .failed: self = .failed
    case .timeout: self = .timeout
    case .cancelled: self = .cancelled
    case .expired: self = .expired
    case .unspecified, .unrecognized: return nil
    }
  }
}
