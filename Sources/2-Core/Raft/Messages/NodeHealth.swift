public import Units

/// The reason why a live node makes no progress.
public enum Impairment: UInt8, Hashable, Sendable, CaseIterable {
  /// A sync or a read of the log is overdue.
  case log = 1
  /// A write of the state is overdue, so that entries cannot be applied or the log cannot be compacted.
  case stateWrite
  /// A read of the state is overdue.
  case stateRead
  /// The event loop stalls for most of the time.
  case loop
  /// Entries do not get from the leader to a follower, although both are alive.
  case replication
}

/// A follower's report to its leader on its own progress. The core only carries it: the replica sets
/// and reads it. Releases before 0.5.0 send none, and count as healthy.
public struct NodeHealth: Hashable, Sendable {
  /// Whether the node could take over from the leader.
  public enum Fitness: UInt8, Hashable, Sendable {
    case fit
    /// The node works now, but was slow recently.
    case recovering
    case unfit
  }

  public var impairment: Impairment?
  public var fitness: Fitness
  public var syncTime: TimeSpan

  public init(impairment: Impairment? = nil, fitness: Fitness = .fit, syncTime: TimeSpan = .zero) {
    self.impairment = impairment
    self.fitness = fitness
    self.syncTime = syncTime
  }
}
