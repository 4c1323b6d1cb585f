import Messages
import Raft
import Testing
import Units

@testable import Queries
@testable import Replica
@testable import Simulator
@testable import StateMachine

/// Bug 22: a silent worker's leases end by the wall clock, or their time begins anew with each
/// election and never ends. The right end is one span of monotonic time after the last message that
/// a quorum confirmed, or after a new leader was sure of its term.
@Suite struct SpanTests {
  /// A cluster with the session of a worker that never sends a message.
  private static func silent(_ mutations: ReplicaMutations = []) throws -> Simulation {
    let simulation = Simulation.withoutFaults(5, mutations: mutations)
    simulation.ask(ClientCommands.settings(ttl: Clients.ttl, grace: .milliseconds(100)), .setup)
    simulation.advance(by: .seconds(1))
    simulation.ask(ClientCommands.openSession(worker: 0, number: 1), .setup)
    simulation.advance(by: .milliseconds(200))
    try #require(hasSession(simulation))
    return simulation
  }

  private static func hasSession(_ simulation: Simulation) -> Bool {
    let alive = simulation.nodes.compactMap { $0.replica?.machine.allSessions.count }.max()
    return (alive ?? 0) > 0
  }

  /// How long the session lives from here on; nil if longer than `maximum`.
  private static func lifetime(_ simulation: Simulation, maximum: TimeSpan) -> TimeSpan? {
    let begun = simulation.now
    while hasSession(simulation) {
      guard simulation.now < begun + maximum else { return nil }
      simulation.advance(by: .milliseconds(20))
    }
    return simulation.now - begun
  }

  @Test func bug22WallClockEndsNoLease() throws {
    let simulation = try SpanTests.silent()
    for index in simulation.nodes.indices { simulation.nodes[index].clock.skew = .hours(1) }
    let forward = try #require(SpanTests.lifetime(simulation, maximum: .seconds(4)))
    #expect(forward >= .milliseconds(800), "it ended after \(forward), its span is \(Clients.ttl)")
    let other = try SpanTests.silent()
    for index in other.nodes.indices { other.nodes[index].clock.skew = .hours(-1) }
    #expect(
      SpanTests.lifetime(other, maximum: .seconds(4)) != nil, "the clock went back: it never ends")
  }

  /// A new leader grants one whole span, and only one.
  @Test func bug22NewLeaderExtendsALeaseOnce() throws {
    let simulation = try SpanTests.silent()
    simulation.advance(by: .milliseconds(500))
    let first = try #require(simulation.leader)
    simulation.kill(first)
    while simulation.leader == nil || simulation.leader == first {
      simulation.advance(by: .milliseconds(5))
    }
    let life = try #require(SpanTests.lifetime(simulation, maximum: .seconds(4)))
    #expect(life >= Clients.ttl && life < .seconds(3), "the new leader gave \(life)")
  }

  /// With the bug put back, the session ends too early.
  @Test func bug22IsDetectedIfItIsPutBack() throws {
    let simulation = try SpanTests.silent(.expiresAtOnce)
    simulation.advance(by: .milliseconds(500))
    let first = try #require(simulation.leader)
    simulation.kill(first)
    while simulation.leader == nil || simulation.leader == first {
      simulation.advance(by: .milliseconds(5))
    }
    let life = try #require(SpanTests.lifetime(simulation, maximum: .seconds(4)))
    #expect(life < Clients.ttl)
  }
}
