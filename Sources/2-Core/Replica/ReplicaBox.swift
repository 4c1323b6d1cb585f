package import Definitions
import Queries
import StateMachine
package import Units

/// Holds a replica in a class, so that reading it copies nothing.
///
/// A replica is 3 KiB with a hundred references in it. If a nonmutating method is called on a
/// replica that a class stores, the compiler copies all of it and retains each reference. It does
/// not do so for mutating access.
@usableFromInline
package final class ReplicaBox {
  @usableFromInline var replica: Replica

  package init(_ replica: Replica) { self.replica = replica }

  /// A callback that is invoked in the middle of a long step. It must not use this object.
  package var onProgress: (@Sendable () -> Void)? {
    // Without `self`, `read` at the start of a getter could be parsed as an accessor.
    get { self.read { $0.output.onProgress } }
    set { replica.output.onProgress = newValue }
  }

  package func step(
    _ input: ReplicaInput, now: Monotonic, clock: Instant, into effects: inout ReplicaEffects
  ) {
    replica.step(input, now: now, clock: clock, into: &effects)
  }

  /// Accesses the replica in place. It is `inout` only to avoid the copy.
  @inlinable @inline(__always)
  package func read<Value>(_ body: (inout Replica) -> Value) -> Value { body(&replica) }

  package func cache(_ manifest: ParsedManifest) { replica.machine.cache(manifest) }

  package var status: ReplicaStatus { self.read { $0.status } }
  package var summary: ReplicaSummary { self.read { $0.summary } }
  package var isReady: Bool { self.read { $0.isReady } }
  package var machineVersion: UInt32 { self.read { $0.machine.version } }
  /// The last entry applied to the state in memory.
  package var applied: LogIndex { self.read { $0.machine.index } }

  /// Returns the term of the log entry at `index`, or nil if it was compacted or does not exist.
  package func logTerm(at index: LogIndex) -> Term? { self.read { $0.logTerm(at: index) } }
}
