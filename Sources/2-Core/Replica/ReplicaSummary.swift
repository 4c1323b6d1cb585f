package import Raft
import StateMachine
package import Units

/// A small summary of the replica, which an observer can check after every step.
package struct ReplicaSummary: Sendable {
  package var term: Term
  package var vote: NodeID?
  package var role: Role
  package var base: LogIndex
  package var last: LogIndex
  package var commit: LogIndex
  /// The applied index that the Raft core knows.
  package var applied: LogIndex
  /// The index of the state in memory.
  package var state: LogIndex
  package var flushed: LogIndex
  package var digest: Hash128
  /// The current machine version.
  package var version: UInt32
}

extension Replica {
  package var summary: ReplicaSummary {
    ReplicaSummary(
      term: raft.hardState.term, vote: raft.hardState.vote, role: raft.role,
      base: raft.base.index, last: raft.last.index, commit: raft.commitIndex,
      applied: raft.appliedIndex, state: machine.index, flushed: store.flushedIndex,
      digest: machine.digest, version: machine.version)
  }

  /// Returns the term of the log entry at `index`, or nil if it was compacted or does not exist.
  package func logTerm(at index: LogIndex) -> Term? { raft.term(at: index) }
}
