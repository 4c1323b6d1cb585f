package import Raft
package import Replica
package import StateMachine

/// Deliberate bugs that a run reintroduces, by target. The simulator is tested by finding each of them.
package struct SimulatorMutations: Sendable {
  package var raft: RaftMutations = []
  package var state: StateMutations = []
  package var replica: ReplicaMutations = []
  package var disk: DiskMutations = []

  package init() {}
}

/// Deliberate bugs of the layers below a replica.
package struct DiskMutations: OptionSet, Sendable {
  package let rawValue: UInt32

  package init(rawValue: UInt32) { self.rawValue = rawValue }

  /// The log reports batches as durable without a sync.
  package static let skipsSync = DiskMutations(rawValue: 1 << 0)
  /// Term and vote are not written.
  package static let forgetsHardState = DiskMutations(rawValue: 1 << 1)
  /// A truncation is not recorded.
  package static let forgetsTruncation = DiskMutations(rawValue: 1 << 2)
  /// Bodies are accepted without verifying their checksums.
  package static let believesBodies = DiskMutations(rawValue: 1 << 3)
  /// Damage to synced data is treated as a torn tail and truncated.
  package static let cutsDamage = DiskMutations(rawValue: 1 << 4)
  /// After a failed sync the process continues as if nothing had happened.
  package static let goesOnAfterError = DiskMutations(rawValue: 1 << 5)
  /// A wiped node comes back under its old incarnation.
  package static let keepsIncarnation = DiskMutations(rawValue: 1 << 6)
  /// A snapshot resets the log before its state is installed.
  package static let resetsLogFirst = DiskMutations(rawValue: 1 << 7)
  /// The applied index is flushed separately from the changes that were applied.
  package static let flushesApart = DiskMutations(rawValue: 1 << 8)
  /// Installing a snapshot overwrites the hard state, so that the vote is lost.
  package static let snapshotForgetsVote = DiskMutations(rawValue: 1 << 9)
  /// A starting node does not sync the names of the segments that it found.
  package static let believesNames = DiskMutations(rawValue: 1 << 10)
  /// A new segment is written before its name is on disk.
  package static let writesBeforeName = DiskMutations(rawValue: 1 << 11)
}

extension Simulation {
  /// Called at each start of a process, before its first step.
  func enableMutations(_ mutations: SimulatorMutations, in replica: inout Replica) {
    replica.enableMutations(mutations.replica, mutations.state, mutations.raft)
  }
}
