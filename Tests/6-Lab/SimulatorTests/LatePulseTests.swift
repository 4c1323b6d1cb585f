import Queries
import Raft
import Replica
import StateMachine
import Testing
import Units

@testable import Simulator

@Suite struct LatePulseTests {
  /// Late pulses keep an isolated leader in office while the other nodes elect a new one.
  @Test(arguments: [false, true]) func checkersCatchAPulseThatConfirmsARead(_ isMutated: Bool)
    throws
  {
    var options = SimulatorOptions()
    options.nodes = 3
    options.adjust = { $0.removeFaults() }
    if isMutated { options.mutations.raft = .readsByPulse }
    let simulation = Simulation(seed: 3, options: options)
    simulation.advance(until: simulation.now + .seconds(2))
    let leader = try #require(simulation.leader)
    let follower = simulation.nodes[(leader + 1) % 3]
    let term = try #require(follower.summary?.term)
    let pulse = Pulse(
      from: follower.id, incarnation: follower.incarnation, term: term, isLeader: false, busy: .zero
    )
    for other in 0..<3 { simulation.network.cut(leader, other) }
    for _ in 0..<20 {
      simulation.step(leader, .pulse(pulse))
      simulation.ask(
        Ask(
          request: .query(Query(.barrier, []), .linearizable), owner: .setup, target: leader,
          asked: simulation.now))
      simulation.advance(until: simulation.now + .milliseconds(100))
    }
    let leaders = simulation.nodes.count { $0.summary?.role == .leader }
    #expect(leaders == 2)
    let isStaleRead = simulation.violation?.contains("was already committed")
    #expect(isStaleRead == (isMutated ? true : nil))
  }
}
