public import Definitions
import Queries
import Replica
public import StateMachine

/// Direct access to this node's state machine, for validating requests before they are proposed and
/// for work that is done in parts.
extension Node {
  /// Runs `body` on the state machine, or returns nil if the node has not joined a cluster. The
  /// result must not retain a whole table, because apply would then have to copy it.
  public func readMachine<Value>(_ body: (borrowing StateMachine) -> Value?) -> Value? {
    replicaBox?.read { body($0.machine) }
  }

  /// Spares the event loop from parsing a manifest that is about to be checked and applied.
  public func cache(_ manifest: ParsedManifest) { replicaBox?.cache(manifest) }

  /// Whether any event types are defined. Read for every publish.
  public var hasEventTypes: Bool { replicaBox?.read { $0.machine.hasEventTypes } ?? false }

  /// Returns the job's current stamp. Read for every enqueue.
  public func stamp(of job: JobReference) -> JobStamp? {
    replicaBox?.read { $0.machine.stamp(of: job) }
  }
}
