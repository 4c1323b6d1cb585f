import Checkers
import HistoryReader
import Leader
import StateMachine
import TestKit
import Testing
import Units

@testable import Simulator

/// Whole runs. `tools/simulate` does the same at length.
@Suite struct SeedTests {
  @Test(arguments: Sample.oneIn(4, of: UInt64(0)..<4))
  func seedRunsWithoutViolation(_ seed: UInt64) {
    let outcome = Simulation(seed: seed).run()
    #expect(outcome.violation == nil, "seed \(seed): \(outcome.violation ?? "")")
  }

  /// The workload's job of these seeds may go on without contact, and must never start twice.
  @Test func longJobsOutlastSilencesAndStartOnce() {
    var options = SimulatorOptions()
    options.nodes = 3
    options.duration = .seconds(6)
    let isShown = [12, 13, 14, 15, 36, 37, 38, 39].contains { (seed: UInt64) in
      let simulation = Simulation(seed: seed, options: options)
      let outcome = simulation.run()
      #expect(outcome.violation == nil, "seed \(seed): \(outcome.violation ?? "")")
      return outcome.statistics.outlasted > 0 && simulation.clients.startedOnce.count > 10
    }
    #expect(isShown)
  }

  /// In this seed, a busy follower falls behind and needs a snapshot, while the other one has the faults.
  @Test func steadyRunCrashesOnlyItsOneFollower() {
    #expect(Simulation(seed: 1_863).run().violation == nil)
  }

  @Test func runsReachTheNewestMachineVersion() {
    var options = SimulatorOptions()
    options.duration = .seconds(1)
    options.without = .all
    for (seed, version) in [(1, StateMachine.newestVersion), (14, StateMachine.oldestVersion)] {
      let simulation = Simulation(seed: UInt64(seed), options: options)
      #expect(simulation.run().violation == nil)
      #expect(simulation.oracle.version == version)
    }
  }

  /// Only a second conversion can supersede a result, so some of the seeds must have one.
  @Test func interruptedConversionsLeaveOneState() throws {
    let bug = try #require(Bug(named: "passes-barriers"))
    var options = bug.options
    (options.nodes, options.load, options.duration) = (3, 100, .seconds(4))
    var sound = options
    sound.mutations = SimulatorMutations()
    let isFound = (UInt64(0)..<100).contains { seed in
      let outcome = Simulation(seed: seed, options: sound).run()
      #expect(outcome.violation == nil, "seed \(seed): \(outcome.violation ?? "")")
      return outcome.statistics.conversions > 1
        && Simulation(seed: seed, options: options).run().violation?.contains("differ") == true
    }
    #expect(isFound)
  }

  @Test func largeBatchesAreImportedUnderKills() {
    var options = SimulatorOptions()
    options.nodes = 3
    options.duration = .seconds(2)
    options.with = FaultKinds([.kill])
    let simulation = Simulation(seed: 5, options: options)
    #expect(simulation.run().violation == nil)
    #expect(simulation.clients.importer.acknowledged.count > 1_000)
  }

  @Test func consumersAreDrainedAfterKills() throws {
    var options = SimulatorOptions()
    options.nodes = 3
    options.duration = .seconds(6)
    options.with = FaultKinds([.kill])
    let simulation = Simulation(seed: 18, options: options)
    let outcome = simulation.run()
    #expect(outcome.violation == nil)
    let counts = outcome.statistics.consumers
    #expect(counts.drained == 3 && counts.repeated > 0 && counts.replayed > 0, "\(counts)")
    let again = try Recording(jsonLines: simulation.recording.jsonLines)
    #expect(again.observations == simulation.recording.observations)
  }

  @Test func equalSeedsGiveEqualTraces() {
    var options = SimulatorOptions()
    options.duration = .seconds(2)
    let (first, second) = (
      Simulation(seed: 1, options: options).run(), Simulation(seed: 1, options: options).run()
    )
    #expect(first.trace == second.trace)
    #expect(first.statistics == second.statistics)
  }
}
