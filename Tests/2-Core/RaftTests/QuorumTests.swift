import TestKit
import Testing
import Units

@testable import Raft

/// Compares the quorum's arithmetic with the plain definition, for every set of nodes.
@Suite struct QuorumTests {
  /// Whether the slots in `set` hold a majority of `voters`.
  private func isMajority(_ set: UInt32, of voters: [Int]) -> Bool {
    voters.count { set & (1 << $0) != 0 } * 2 > voters.count
  }

  private func draw(_ generator: inout SeededGenerator, from: Int) -> [Int] {
    (0..<8).filter { _ in generator.below(8) < UInt64(from) }
  }

  @Test func quorumMatchesSubsetDefinition() {
    for seed in Sample.oneIn(5, of: UInt64(1)...3_000) {
      var generator = SeededGenerator(seed: seed)
      var voters = draw(&generator, from: 5)
      if voters.isEmpty { voters = [Int(generator.below(8))] }
      let outgoing = generator.below(2) == 0 ? [] : draw(&generator, from: 4)
      let quorum = Quorum(voters: voters, outgoing: outgoing)
      let values = (0..<8).map { _ in generator.below(6) }
      // The greatest value that every member of some deciding set has reached.
      var greatest: UInt64?
      for set in UInt32(0)..<256 {
        let decides =
          isMajority(set, of: voters) && (outgoing.isEmpty || isMajority(set, of: outgoing))
        if quorum.isReached({ set & (1 << $0) != 0 }) != decides {
          Issue.record("\(voters) \(outgoing): \(set)")
        }
        guard decides else { continue }
        let members = (voters + outgoing).filter { set & (1 << $0) != 0 }
        guard let minimum = members.map({ values[$0] }).min() else { continue }
        greatest = max(greatest ?? 0, minimum)
      }
      #expect(quorum.agreed { values[$0] } == greatest, "\(voters) \(outgoing) \(values)")
    }
  }

  @Test(arguments: [[], [0, 1, 2]] as [[Int]])
  func emptyVoterSetHasNoQuorum(outgoing: [Int]) {
    let quorum = Quorum(voters: [], outgoing: outgoing)
    #expect(!quorum.isReached { _ in true })
    #expect(quorum.agreed { _ in 1 } == nil)
  }

  /// The sets of the first six slots that form a quorum.
  private func sets(_ quorum: Quorum) -> [UInt32] {
    (UInt32(0)..<64).filter { set in quorum.isReached { set & (1 << $0) != 0 } }
  }

  /// So a membership change loses no decision: some node of each quorum knows it.
  @Test func consecutiveConfigurationsHaveOverlappingQuorums() {
    let (old, new) = ([0, 1, 2], [2, 3, 4, 5])
    let joint = sets(Quorum(voters: new, outgoing: old))
    let (before, after) = (sets(Quorum(voters: old)), sets(Quorum(voters: new)))
    for (left, right) in [(before, before), (before, joint), (joint, joint), (joint, after)] {
      #expect(!left.isEmpty && !right.isEmpty)
      #expect(left.allSatisfy { set in right.allSatisfy { set & $0 != 0 } })
    }
  }
}
