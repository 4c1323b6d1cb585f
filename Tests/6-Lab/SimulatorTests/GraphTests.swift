import Testing

@testable import Simulator

/// A few seeds of random graphs. `tools/simulate graphs` runs more, and `--verbose` shows their cases.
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
      of: .model, seeds: [1, 11, 14, 57],
      reaching: [
        "cancel", "lose", "forget", "requeue", "kept", "undone", "items", "hosts", "cleansUpFirst",
        "hostGone", "workspaceGone", "CHILD_FAILED", "CLEANUP_FAILED", "HOST_AWAY",
        "BRANCH_SKIPPED",
        "OUTPUT_AMBIGUOUS", "OUTPUT_MISSING",
      ])
  }

  @Test func rewritingAFlowChangesNothing() {
    expectSuccess(
      of: .rewrites, seeds: [1, 7, 8, 11],
      reaching: [
        "swap", "job for items", "cleanup job", "one-step flow", "sub-flow",
        "cleanup inside",
        "cleanup outside", "returned output", "cancel", "lose", "requeue", "undone",
      ])
  }

  @Test func aMigratedFlowChangesOnlyAsItsWarningsSay() {
    expectSuccess(
      of: .release, seeds: [0, 2, 16, 22, 27, 30, 61],
      reaching: ["sameToTheEnd", "inheritValues", "strictOutputs", "cleanupScope"])
  }

  @Test(
    arguments: [
      ("cleanup follows a sub-flow that has moved", .model, 777),
      ("cleanup follows items that have moved", .model, 1316),
      ("a cancelled run waits for the cleanup of a queued sub-flow", .model, 1217),
      ("a cleanup job that lacked a value does not run first", .rewrites, 54),
      ("cleanup runs first in a requeue from an inner step", .rewrites, 566),
      ("a failed message does not end a run after its first cleanup", .rewrites, 949),
      ("a migrated flow warns although no command shows its outputs", .release, 11),
      ("a migrated flow warns if only a cleanup step joins its branches", .release, 194),
      ("a migrated sub-flow warns if its branches return one output", .release, 168),
      ("a migrated sub-flow warns about its caller's parameters", .release, 631),
      ("an upgraded job keeps skipping the steps after a skipped always step", .release, 140),
    ] as [(String, GraphCheck, UInt64)])
  func rareSituationsFollowTheRules(situation: String, check: GraphCheck, seed: UInt64) {
    expectSuccess(of: check, seeds: [seed], reaching: [])
  }

  @Test func equalSeedsGiveEqualHistories() {
    #expect(GraphCheck.model.run(seed: 2).history == GraphCheck.model.run(seed: 2).history)
  }

  @Test(
    arguments: [
      ("spreads-job-steps", [0], "after extracting jobs"),
      ("cleans-up-anywhere", [3], "wrong host"),
      ("shares-workspaces", [64], "wrong workspace"),
      ("orders-outputs-by-file", [18], "after swapping steps"),
      ("runs-after-skipped-branches", [10], "should be skipped"),
      ("skips-interrupted-rollbacks", [5], "has never run"),
      ("cancels-cleanup", [0], "cancelled without a request"),
      ("keeps-stale-steps", [7, 15, 23, 31, 39, 47, 55, 63, 71, 79], "stale value"),
      ("repeats-completed-work", [40], "repeated without a reason"),
      ("interleaves-runs", [0], "exceeds the limit"),
    ] as [(String, [UInt64], String)])
  func mutationViolatesItsRule(name: String, seeds: [UInt64], words: String) throws {
    let bug = try #require(Bug(named: name))
    #expect(
      seeds.contains { bug.findSeed(from: $0, through: $0)?.violation.contains(words) == true })
  }
}
