package import Raft
package import StateMachine

/// Deliberate bugs of the replica, which only the simulator's tests switch on. The tests must find every
/// one.
package struct ReplicaMutations: OptionSet, Sendable {
  package let rawValue: UInt32

  package init(rawValue: UInt32) { self.rawValue = rawValue }

  /// A renewal is acknowledged without confirming leadership with a quorum.
  package static let renewsAtOnce = ReplicaMutations(rawValue: 1 << 0)
  /// A linearizable read is answered before this node has applied the leader's index.
  package static let readsBeforeApply = ReplicaMutations(rawValue: 1 << 1)
  /// The store is written beyond what this node's log holds durably.
  package static let writesAhead = ReplicaMutations(rawValue: 1 << 2)
  /// The log is compacted up to the applied index, even if the state is not flushed.
  package static let compactsUnflushed = ReplicaMutations(rawValue: 1 << 3)
  /// Deletes never reach the store.
  package static let losesDeletes = ReplicaMutations(rawValue: 1 << 4)
  /// A new leader counts the time before its term as silence of the sessions.
  package static let expiresAtOnce = ReplicaMutations(rawValue: 1 << 5)
  /// Changes from before a snapshot are written over the snapshot's state.
  package static let keepsOldChanges = ReplicaMutations(rawValue: 1 << 6)
  /// Grants on their way to a worker do not use up its credit.
  package static let creditsTwice = ReplicaMutations(rawValue: 1 << 7)
  /// Damaged bodies are read, and applied.
  package static let appliesDamaged = ReplicaMutations(rawValue: 1 << 8)
  /// Leases are taken back from a worker that holds them.
  package static let takesBackHeld = ReplicaMutations(rawValue: 1 << 9)
  /// A new leader continues from the present, and skips the scheduled times before it.
  package static let skipsMissed = ReplicaMutations(rawValue: 1 << 10)
  /// The leader stamps entries with its own clock, however wrong that is.
  package static let stampsOwnClock = ReplicaMutations(rawValue: 1 << 11)
  /// Grants are proposed while others are in flight.
  package static let grantsOverlap = ReplicaMutations(rawValue: 1 << 12)
  /// The scheduler decides scheduled times while its earlier commands are still in flight.
  package static let schedulesAhead = ReplicaMutations(rawValue: 1 << 13)
  /// The machine version is raised without checking which versions the other members support.
  package static let raisesEarly = ReplicaMutations(rawValue: 1 << 14)
  /// A leader stays in office although its event loop hardly runs.
  package static let ignoresSlowLoop = ReplicaMutations(rawValue: 1 << 15)
  /// A leader stays in office although reads or writes of its state hang.
  package static let ignoresSlowStore = ReplicaMutations(rawValue: 1 << 16)
  /// The leader takes the median of the clocks that it has heard so far, instead of all voters'.
  package static let ignoresMissingClocks = ReplicaMutations(rawValue: 1 << 20)
  /// A node with a converted state continues past the barrier of a later conversion.
  package static let passesBarriers = ReplicaMutations(rawValue: 1 << 21)
}

extension Replica {
  /// Injects bugs, before the first step.
  package mutating func enableMutations(
    _ mutations: ReplicaMutations, _ state: StateMutations, _ raft: RaftMutations
  ) {
    self.mutations = mutations
    machine.mutations = state
    self.raft.mutations = raft
  }
}
