import RaftScripts
import TestKit
import Testing
import Units

@testable import Raft

/// Tests the simulation itself: it must find known bugs, put back on purpose, within a few seeds.
@Suite struct MutationTests {
  struct Bug: CustomTestStringConvertible, Sendable {
    let name: String
    let mutation: RaftMutations
    /// Seeds that are tried, in order.
    let seeds: Range<UInt64>
    /// Whether the seeds draw from `Faults.storm`.
    var isStorm = false
    /// Whether nodes lose the end of their logs.
    var losesEntries = false

    var testDescription: String { name }
  }

  /// Each range begins shortly before the seed that finds the bug today and extends some way past
  /// it. Three more bugs, `commitsEarlierTerms`, `trustsOldMarks` and `changesInOneStep`, need so
  /// rare a sequence of events that scripts 05, 14, 10 and bug-01 lead up to them instead
  /// (`ScriptTests.knownBugChangesScriptOutput`).
  static let bugs = [
    Bug(name: "votes before its sync", mutation: .votesBeforeSync, seeds: 0..<10),
    Bug(name: "acknowledges before its sync", mutation: .acknowledgesBeforeSync, seeds: 0..<10),
    Bug(name: "reads before the no-op", mutation: .readsBeforeNoop, seeds: 0..<20),
    Bug(name: "reads without a round", mutation: .readsWithoutRound, seeds: 0..<20),
    Bug(name: "reads by lease", mutation: .readsByLease, seeds: 0..<20),
    Bug(name: "commits what was never compared", mutation: .commitsUnmatched, seeds: 0..<20),
    Bug(name: "ignores the outgoing voters", mutation: .ignoresOutgoing, seeds: 20..<60),
    Bug(name: "votes for short logs", mutation: .votesForShortLogs, seeds: 30..<100),
    Bug(name: "skips PreVote", mutation: .skipsPreVote, seeds: 0..<10),
    Bug(name: "ignores stickiness", mutation: .ignoresStickiness, seeds: 0..<10),
    Bug(name: "counts foreigners", mutation: .countsForeigners, seeds: 30..<100),
    Bug(name: "acknowledges the unmatched", mutation: .acknowledgesUnmatched, seeds: 6..<40),
    Bug(name: "stays joint", mutation: .staysJoint, seeds: 0..<20),
    Bug(
      name: "counts on entries that were lost", mutation: .keepsForgotten, seeds: 20..<60,
      isStorm: true,
      losesEntries: true),
    Bug(name: "forgets its vote", mutation: .forgetsVote, seeds: 76..<120, isStorm: true),
  ]

  @Test(arguments: Sample.oneIn(4, of: bugs))
  func knownBugIsFoundBySimulation(_ bug: Bug) {
    for seed in bug.seeds {
      let cluster = SimulatedCluster(
        seed: seed, mutations: bug.mutation, isStorm: bug.isStorm, losesEntries: bug.losesEntries)
      if cluster.run() != nil { return }
    }
    Issue.record("\(bug.name): not found by seeds \(bug.seeds)")
  }
}
