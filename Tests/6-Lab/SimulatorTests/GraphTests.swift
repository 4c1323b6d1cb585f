import Testing

@testable import Simulator

/// A few seeds of random graphs. `tools/simulate graphs` runs more.
@Suite struct GraphTests {
  /// Every check would also accept seeds in which nothing interesting happens.
  private func expectSuccess(of check: GraphCheck, seeds: [UInt64], reaching cases: Set<String>) {
    var missing = cases
    for seed in seeds {
      let report = check.run(seed: seed)
      #expect(report.violation == nil, "seed \(seed):\n\(report.history.joined(separator: "\n"))")
      missing.subtract(report.cases)
    }
    #expect(missing == [])
  }

  @Test func runsFollowTheSixRulesUnderEveryKindOfInterference() {
    expectSuccess(
      of: .model, seeds: Array(0..<8), reaching: ["cancel", "lose", "forget", "requeue", "kept"])
  }

  @Test(arguments: GraphCheck.allCases) func equalSeedsGiveEqualHistories(check: GraphCheck) {
    #expect(check.run(seed: 1).history == check.run(seed: 1).history)
  }
}
