import TestKit
import Testing

@testable import Simulator

@Suite struct LivenessTests {
  /// The search for each bug starts at a seed that found it, which keeps the test short.
  private static let bugs: [(String, UInt64)] = [
    ("ignores-stuck-commits", 0), ("fixed-election-timeout", 0), ("ignores-slow-loop", 4),
    ("ignores-slow-reads", 1), ("ignores-slow-writes", 1),
  ]

  /// `findSeed` also requires that the same run makes progress without the bug.
  @Test(arguments: Sample.fixed(oneIn: 2, of: bugs))
  func mutationStopsProgress(name: String, first: UInt64) throws {
    let bug = try #require(Bug(named: name))
    let found = try #require(bug.findSeed(from: first, through: first + 20))
    #expect(found.violation.contains(" within "), "\(found)")
  }

  @Test func defaultSeedsDrawEveryLastingFaultButOnlyForAMinority() throws {
    var options = SimulatorOptions()
    options.checksLiveness = true
    var missing = Set(LivenessPlan.lastingKinds + [.slowCluster])
    for seed in UInt64(0)..<2_000 where SimulatorOptions.isLivenessSeed(seed) {
      let mix = FaultMix(seed: seed, options)
      let plan = try #require(mix.liveness)
      #expect(plan.minority.count * 2 < mix.nodes)
      missing.subtract(plan.minority.joined())
      if plan.syncs == 1_500...1_500 { missing.remove(.slowCluster) }
    }
    #expect(missing == [])
  }

  @Test func replayCommandKeepsTheMode() {
    var options = SimulatorOptions()
    #expect(options.command(seed: 11) == "tools/simulate --seed 11 --replay --no-liveness")
    options.checksLiveness = true
    #expect(options.command(seed: 12) == "tools/simulate --seed 12 --replay --liveness")
  }
}
