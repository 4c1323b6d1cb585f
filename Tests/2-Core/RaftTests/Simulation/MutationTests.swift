import RaftScripts
import TestKit
import Testing
import Units

@testable import Raft

/// Tests the simulation itself: it must find deliberate bugs, put back on purpose.
@Suite struct MutationTests {
  struct Bug: CustomTestStringConvertible, Sendable {
    let name: String
    let mutation: RaftMutations
    /// The search starts at or shortly before a seed that finds the bug, which keeps the test short.
    var firstSeed: UInt64 = 0
    /// Whether the seeds draw from `Faults.storm`.
    var isStorm = false
    /// Whether nodes lose the end of their logs.
    var losesEntries = false

    /// Any change to the core can change every run. The range is long enough to find the rarest bug
    /// again, which about one seed in 140 reveals.
    var seeds: Range<UInt64> { firstSeed..<(firstSeed + 600) }

    var testDescription: String { name }
  }

  /// Three more bugs, `commitsEarlierTerms`, `trustsOldMarks` and `changesInOneStep`, need so
  /// rare a sequence of events that scripts 05, 14, 10 and bug-01 lead up to them instead
  /// (`ScriptTests.deliberateBugChangesScriptOutput`).
  static let bugs = [
    Bug(name: "votes before its sync", mutation: .votesBeforeSync),
    Bug(name: "acknowledges before its sync", mutation: .acknowledgesBeforeSync),
    Bug(name: "reads before the no-op", mutation: .readsBeforeNoop),
    Bug(name: "reads without a round", mutation: .readsWithoutRound),
    Bug(name: "reads by lease", mutation: .readsByLease),
    Bug(name: "commits what was never compared", mutation: .commitsUnmatched),
    Bug(name: "ignores the outgoing voters", mutation: .ignoresOutgoing, firstSeed: 34),
    Bug(name: "votes for short logs", mutation: .votesForShortLogs, firstSeed: 32),
    Bug(name: "skips PreVote", mutation: .skipsPreVote),
    Bug(name: "ignores stickiness", mutation: .ignoresStickiness),
    Bug(name: "counts foreigners", mutation: .countsForeigners, firstSeed: 32),
    Bug(name: "acknowledges the unmatched", mutation: .acknowledgesUnmatched, firstSeed: 17),
    Bug(name: "stays joint", mutation: .staysJoint),
    Bug(
      name: "counts on entries that were lost", mutation: .keepsForgotten, isStorm: true,
      losesEntries: true),
    Bug(name: "forgets its vote", mutation: .forgetsVote, firstSeed: 79, isStorm: true),
  ]

  @Test(arguments: Sample.fixed(oneIn: 4, of: bugs))
  func knownBugIsFoundBySimulation(_ bug: Bug) {
    for seed in bug.seeds {
      let cluster = SimulatedCluster(
        seed: seed, mutations: bug.mutation, isStorm: bug.isStorm, losesEntries: bug.losesEntries)
      if cluster.run() != nil { return }
    }
    Issue.record("\(bug.name): not found by seeds \(bug.seeds)")
  }
}
