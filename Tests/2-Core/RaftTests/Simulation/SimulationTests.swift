import Foundation
import TestKit
import Testing
import Units

@testable import Raft

/// Seeds of the simulated network; CARILLON_SEEDS raises their number, CARILLON_SEED runs one.
@Suite struct SimulationTests {
  /// Optimized, a seed takes some 15 ms of one core; unoptimized some 250.
  static let count: UInt64 = {
    if let text = ProcessInfo.processInfo.environment["CARILLON_SEEDS"] {
      return UInt64(text) ?? 0
    }
    // The unoptimized build uses the release configuration, so it does not define DEBUG.
    return _isDebugAssertConfiguration() ? 24 : 600
  }()
  static let only = Seed.chosen

  /// A CARILLON_SEEDS that is not a number must not pass as a successful run.
  @Test func seedCountIsPositive() { #expect(SimulationTests.count > 0) }

  static let blocks: [Range<UInt64>] = {
    if let only { return [only..<(only + 1)] }
    return stride(from: 0, to: count, by: 25).map { $0..<min(count, $0 + 25) }
  }()

  @Test(arguments: blocks) func everySeedIsSafeAndRecovers(_ seeds: Range<UInt64>) {
    // The seeds that CARILLON_SEEDS asks for all run.
    let isRequested = ProcessInfo.processInfo.environment["CARILLON_SEEDS"] != nil
    for seed in Sample.oneIn(isRequested ? 1 : 3, of: seeds) {
      report(SimulatedCluster(seed: seed, tracing: SimulationTests.only != nil), seed, "everySeed")
    }
  }

  /// One storm for every eight ordinary runs.
  @Test(arguments: blocks) func stormsAreSafeAndRecover(_ seeds: Range<UInt64>) {
    for seed in seeds where seed % 8 == 0 || SimulationTests.only != nil {
      report(
        SimulatedCluster(seed: seed, isStorm: true, tracing: SimulationTests.only != nil), seed,
        "storms")
    }
  }

  /// A node that lost the end of its log receives it again from the majority that has it.
  @Test(arguments: blocks) func logsThatLoseTheirEndAreRestored(_ seeds: Range<UInt64>) {
    for seed in seeds where seed % 8 == 1 || SimulationTests.only != nil {
      report(
        SimulatedCluster(
          seed: seed, isStorm: true, losesEntries: true, tracing: SimulationTests.only != nil),
        seed,
        "logsThatLose")
    }
  }

  private func report(_ cluster: SimulatedCluster, _ seed: UInt64, _ filter: String) {
    let violation = cluster.run()
    if violation != nil, let trace = cluster.trace {
      for line in trace.suffix(3_000) { print(line) }
    }
    #expect(
      violation == nil,
      "seed \(seed): \(violation ?? ""); CARILLON_SEED=\(seed) tools/test \(filter)")
  }

  @Test func seedReplaysExactly() {
    for seed in UInt64(0)..<2 {
      let (first, second) = (SimulatedCluster(seed: seed), SimulatedCluster(seed: seed))
      #expect(first.run() == second.run())
      #expect(first.steps == second.steps)
      #expect(first.checker.commit == second.checker.commit)
    }
  }

  /// The runs must exercise the cluster: leaders change and entries are committed.
  @Test func runsElectLeadersAndCommitEntries() {
    var (elections, accepted, committed) = (0, 0, UInt64(0))
    for seed in UInt64(0)..<5 {
      let cluster = SimulatedCluster(seed: seed)
      #expect(cluster.run() == nil)
      elections += cluster.elections
      accepted += cluster.accepted
      committed += cluster.checker.commit.rawValue
    }
    #expect(elections > 10 && accepted > 150 && committed > 250)
  }
}
