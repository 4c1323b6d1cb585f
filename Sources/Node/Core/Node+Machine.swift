import Replica
public import StateMachine

/// The state machine as this node has applied it, for checks before the log and for work in parts.
extension Node {
  /// Nil if the node belongs to no cluster. The result must not keep a whole table, because apply
  /// would then have to copy it.
  public func readMachine<Value>(_ body: (borrowing StateMachine) -> Value?) -> Value? {
    replicaBox?.read { body($0.machine) }
  }

  /// Every publish asks for it.
  public var hasEventTypes: Bool { replicaBox?.read { $0.machine.hasEventTypes } ?? false }

  /// Every enqueue asks for it.
  public func stamp(of job: JobReference) -> JobStamp? {
    replicaBox?.read { $0.machine.stamp(of: job) }
  }
}
