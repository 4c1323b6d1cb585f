import Raft
import Testing
import Units

@testable import Simulator

@Suite struct PulseSeedTests {
  /// Late pulses keep an isolated leader in office while the other nodes elect a new one.
  @Test func checkersCatchAPulseThatConfirmsARead() throws {
    var options = SimulatorOptions()
    options.nodes = 3
    options.duration = .seconds(4)
    options.without = .all
    options.adjust = { mix in
      mix.sendsPulses = true
      mix.isSteady = false
      mix.leaderBias = 1_000
      mix.load = 500
      mix.set(.latePulse, 900)
      mix.set(.isolation, 60)
    }
    var mutated = options
    mutated.mutations.raft = .readsByPulse
    let found = (UInt64(0)..<40).first {
      Simulation(seed: $0, options: mutated).run().violation != nil
    }
    let seed = try #require(found)
    #expect(Simulation(seed: seed, options: options).run().violation == nil)
  }
}
