import Definitions
import StateMachine
import TestKit
import Testing
import Units

@testable import Simulator

/// Operators interfere with flows and fleet runs, and `RunOracle` checks the runs.
@Suite struct FlowSeedTests {
  /// One node without faults or other clients, which is the cheapest way to run many flows.
  private static var options: SimulatorOptions {
    var options = SimulatorOptions()
    (options.hasFlows, options.nodes, options.load, options.without) = (true, 1, 0, .all)
    options.duration = .seconds(10)
    options.adjust = { ($0.staysBusy, $0.consumes, $0.imports) = (false, false, false) }
    return options
  }

  /// The oracle would pass a run in which the cluster rejects everything that the operators send.
  @Test func everyKindOfInterferenceTakesEffect() {
    var missing: Set<CommandKind> = [
      .applyJobs, .updateJob, .applyModule, .disableJob, .enableJob, .disableModule, .enableModule,
      .deleteJob, .startPurge, .cancelExecution, .requeue, .freeze, .approveExecution,
      .refuseExecution, .enqueue, .createSchedule, .triggerSchedule,
    ]
    for seed in UInt64(0)..<10 where !missing.isEmpty {
      let simulation = Simulation(seed: seed, options: Self.options)
      let outcome = simulation.run()
      #expect(outcome.violation == nil, "seed \(seed): \(outcome.violation ?? "")")
      #expect(outcome.statistics.runParts > 0)
      missing.subtract(simulation.runs.oracle.accepted.keys)
    }
    #expect(missing == [])
  }

  private static let invariants = [
    ("uses-newest-definitions", "definition"),
    ("purges-begun-runs", "a purge has cancelled"),
    ("releases-keys-early", "overlap"),
    ("passes-rejections", "rejected"),
    ("approves-own-requests", "has requested and approved"),
  ]

  @Test(arguments: Sample.fixed(oneIn: 2, of: invariants))
  func mutationViolatesItsInvariant(name: String, words: String) throws {
    var options = Self.options
    options.mutations = try #require(Bug(named: name)).mutations
    // With some seeds, another consequence of the mutation is noticed first.
    var violations: [String] = []
    for seed in UInt64(0)..<14 where violations.last?.contains(words) != true {
      violations.append(Simulation(seed: seed, options: options).run().violation ?? "none")
    }
    #expect(violations.last?.contains(words) == true, "\(violations)")
  }

  /// Workers crash often with these seeds.
  @Test func executionsThatWereLostTogetherAreRetriedApart() throws {
    var mutated = Self.options
    mutated.mutations = try #require(Bug(named: "retries-together")).mutations
    let found = (UInt64(16)..<32).first {
      Simulation(seed: $0, options: mutated).run().violation?.contains("retried together") == true
    }
    let seed = try #require(found)
    #expect(Simulation(seed: seed, options: Self.options).run().violation == nil)
  }
}
