import Testing

@testable import Simulator

/// A few seeds of random graphs. `tools/simulate graphs` runs more.
@Suite struct GraphTests {
  /// The model would also accept seeds in which nothing goes wrong.
  @Test func runsKeepTheirPromisesUnderEveryKindOfInterference() {
    var missing: Set<Substring> = [
      "start", "cancel", "lose", "forget", "requeue", "CHILD_FAILED", "kept",
    ]
    for seed in UInt64(0)..<24 where seed < 8 || !missing.isEmpty {
      let runs = GraphRuns(seed: seed)
      let violation = runs.run()
      #expect(violation == nil, "seed \(seed):\n\(runs.history.joined(separator: "\n"))")
      missing.subtract(runs.history.flatMap { $0.split(separator: " ") })
    }
    #expect(missing == [])
  }

  @Test func equalSeedsGiveEqualHistories() {
    let (first, second) = (GraphRuns(seed: 1), GraphRuns(seed: 1))
    #expect(first.run() == second.run())
    #expect(first.history == second.history)
  }

  @Test(arguments: [
    ("cleans-up-anywhere", "wrong host"), ("interleaves-runs", "exceeds the limit"),
    ("cancels-cleanup", "cancelled without a request"),
    ("repeats-completed-work", "repeated without a reason"),
  ])
  func mutationViolatesItsRule(name: String, words: String) throws {
    let found = try #require(Bug(named: name)?.findSeed(through: 40))
    #expect(found.violation.contains(words), "seed \(found.seed)")
  }
}
