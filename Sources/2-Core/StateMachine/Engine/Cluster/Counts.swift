public import Definitions

/// Cluster-wide execution totals. They are kept as counters and never computed by scanning.
public struct Counts: Hashable, Sendable {
  /// The number of executions ever created.
  public var created: UInt64 = 0
  /// The number of ended executions, indexed by the raw value of their state. These counts never
  /// decrease.
  public var ended: [UInt64] = Array(repeating: 0, count: 10)
  /// The number of executions that are running now.
  public var running: UInt64 = 0
  /// The number of PENDING and DELAYED executions.
  public var waiting: UInt64 = 0

  public init() {}

  /// Returns the number of executions that ended in `state`.
  public func ended(_ state: ExecutionState) -> UInt64 { ended[Int(state.rawValue)] }
}
