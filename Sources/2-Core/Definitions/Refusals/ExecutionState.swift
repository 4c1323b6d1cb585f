/// The state of an execution. Terminal states never change.
public enum ExecutionState: UInt8, Hashable, Sendable, CaseIterable {
  case pending = 1
  case running = 2
  case completed = 3
  case failed = 4
  case timeout = 5
  case cancelled = 6
  /// Waiting for its `notBefore` time or for the next attempt.
  case delayed = 7
  /// Waiting for an approval or for other executions. See `Blocks`.
  case blocked = 8
  /// Did not start by its `start_by` time.
  case expired = 9

  public var isTerminal: Bool {
    switch self {
    case .completed, .failed, .timeout, .cancelled, .expired: true
    case .pending, .running, .delayed, .blocked: false
    }
  }

  /// Whether the execution ended unsuccessfully without being cancelled.
  public var isFailure: Bool { self == .failed || self == .timeout || self == .expired }

  /// The name in `carillon.v1`, without its prefix.
  public var name: String {
    switch self {
    case .pending: "PENDING"
    case .running: "RUNNING"
    case .completed: "COMPLETED"
    case .failed: "FAILED"
    case .timeout: "TIMEOUT"
    case .cancelled: "CANCELLED"
    case .delayed: "DELAYED"
    case .blocked: "BLOCKED"
    case .expired: "EXPIRED"
    }
  }
}

/// How an attempt ended.
public enum AttemptOutcome: UInt8, Hashable, Sendable, CaseIterable {
  /// The attempt is still running.
  case none = 0
  case completed = 1
  case failed = 2
  case timeout = 3
  case cancelled = 4
  /// The worker's session was lost, or the grant never arrived.
  case lost = 5
  /// The attempt was killed at its memory limit.
  case memory = 6
  /// A draining worker returned the attempt. This never uses up an attempt.
  case interrupted = 7
  /// The handler asked to be called again later. This never uses up an attempt.
  case snoozed = 8

  /// The name in `carillon.v1`, without its prefix.
  package var name: String {
    switch self {
    case .none: "UNSPECIFIED"
    case .completed: "COMPLETED"
    case .failed: "FAILED"
    case .timeout: "TIMEOUT"
    case .cancelled: "CANCELLED"
    case .lost: "LOST"
    case .memory: "MEMORY"
    case .interrupted: "INTERRUPTED"
    case .snoozed: "SNOOZED"
    }
  }
}

/// What ended an attempt. It distinguishes a worker's late report from a repeat of the report that
/// ended the attempt.
public enum AttemptEnd: UInt8, Hashable, Sendable, CaseIterable {
  /// Not recorded, as under machine version 1.
  case unknown = 0
  /// The cluster ended the attempt without a report from the worker: the session ended, the worker
  /// stayed silent after the timeout, or the grant never reached it.
  case cluster = 1
  case complete = 2
  case fail = 3
}
