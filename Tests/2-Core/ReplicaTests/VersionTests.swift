import Messages
import Raft
import StateMachine
import Testing
import Units

@testable import Replica
@testable import Simulator

/// Nodes of two releases in one cluster.
@Suite struct VersionTests {
  /// The machine version that this release uses once all nodes are up, and two that it does not
  /// know.
  private let today = StateMachine.newestVersion
  private let newer = StateMachine.newestVersion + 1
  private let newest = StateMachine.newestVersion + 2

  static func cluster(_ mutations: ReplicaMutations = []) -> Simulation {
    let simulation = Simulation.withoutFaults(11, mutations: mutations)
    simulation.hasMixedBuilds = true
    simulation.ask(ClientCommands.createJob("work"), .setup)
    simulation.advance(by: .seconds(2))
    return simulation
  }

  static func restart(_ simulation: Simulation, _ index: Int, knows version: UInt32) {
    if simulation.nodes[index].isRunning { simulation.kill(index) }
    simulation.nodes[index].build = version
    simulation.boot(index)
    simulation.advance(by: .seconds(3))
  }

  static func versions(_ simulation: Simulation) -> [UInt32] {
    simulation.nodes.map { $0.replicaBox?.summary.version ?? 0 }
  }

  @Test func versionRisesOnceAllMembersKnowIt() {
    let simulation = VersionTests.cluster()
    VersionTests.restart(simulation, 0, knows: newer)
    VersionTests.restart(simulation, 1, knows: newest)
    #expect(VersionTests.versions(simulation) == [today, today, today])
    VersionTests.restart(simulation, 2, knows: newer)
    #expect(VersionTests.versions(simulation) == [newer, newer, newer])
    #expect(simulation.violation == nil)
    // The version survives the restart of every node.
    for index in 0..<3 { VersionTests.restart(simulation, index, knows: newer) }
    #expect(VersionTests.versions(simulation) == [newer, newer, newer])
    #expect(simulation.violation == nil)
  }

  @Test func versionWaitsForLearnersAndThenOlderNodesAreRefused() throws {
    let simulation = VersionTests.cluster()
    let joined = try #require(
      MembershipTests.join(simulation, 1, name: "node4", incarnation: 44)
    ).get()
    // The node has joined, but has not reported its version yet.
    for index in 0..<3 { VersionTests.restart(simulation, index, knows: newer) }
    #expect(VersionTests.versions(simulation) == [today, today, today])
    simulation.add(joined, Incarnation(44))
    simulation.advance(by: .seconds(3))
    #expect(VersionTests.versions(simulation) == [today, today, today, today])
    VersionTests.restart(simulation, 3, knows: newer)
    #expect(VersionTests.versions(simulation) == [newer, newer, newer, newer])
    guard
      case .failure(let refusal) = MembershipTests.join(
        simulation, 2, name: "node5", incarnation: 55)
    else {
      Issue.record("an older node was let in")
      return
    }
    #expect(refusal.reason == .versionMismatch)
    #expect(
      refusal.message
        == "the node's release is too old: it supports machine versions up to \(today), but the "
        + "cluster is at version \(newer); upgrade the node to the cluster's release")
    #expect(simulation.violation == nil)
  }

  /// A node that is silent may return with another build, whatever it reported before.
  @Test func versionWaitsForSilentMembers() throws {
    let simulation = VersionTests.cluster()
    let leader = try #require(simulation.leader)
    let other = (leader + 1) % 3
    let last = (leader + 2) % 3
    VersionTests.restart(simulation, last, knows: newer)
    simulation.kill(last)
    simulation.nodes[last].downUntil = .distantFuture
    simulation.advance(by: .seconds(3))
    VersionTests.restart(simulation, other, knows: newer)
    VersionTests.restart(simulation, leader, knows: newer)
    #expect(VersionTests.versions(simulation).max() == today)
    VersionTests.restart(simulation, last, knows: today)
    #expect(VersionTests.versions(simulation) == [today, today, today])
    VersionTests.restart(simulation, last, knows: newer)
    #expect(VersionTests.versions(simulation) == [newer, newer, newer])
    #expect(simulation.violation == nil)
  }

  /// A new leader remembers every reported version, but needs a report from each member in its own
  /// term.
  @Test func newLeaderNeedsReportsOfItsOwnTerm() throws {
    let simulation = VersionTests.cluster()
    let leader = try #require(simulation.leader)
    let successor = (leader + 1) % 3
    let away = (leader + 2) % 3
    // The next leader receives all these reports, and is not restarted.
    VersionTests.restart(simulation, successor, knows: newer)
    VersionTests.restart(simulation, away, knows: newer)
    if simulation.leader != successor {
      simulation.step(
        try #require(simulation.leader), .transferLeadership(to: simulation.nodes[successor].id))
      simulation.advance(by: .seconds(1))
    }
    try #require(simulation.leader == successor)
    simulation.kill(away)
    simulation.nodes[away].downUntil = .distantFuture
    simulation.advance(by: .seconds(3))
    VersionTests.restart(simulation, leader, knows: newer)
    #expect(VersionTests.versions(simulation).max() == today)
    // Leadership moves back and forth, and each term needs new reports.
    for target in [leader, successor, leader, successor] {
      simulation.step(
        try #require(simulation.leader), .transferLeadership(to: simulation.nodes[target].id))
      simulation.advance(by: .seconds(1))
      #expect(VersionTests.versions(simulation).max() == today)
    }
    VersionTests.restart(simulation, away, knows: newer)
    #expect(VersionTests.versions(simulation) == [newer, newer, newer])
    #expect(simulation.violation == nil)
  }

  /// One node returned to an older build just as the version was raised. It stops before that
  /// entry, and the newer build continues with the same disk.
  @Test func olderBuildStopsBeforeTheEntryOfANewerVersion() throws {
    let simulation = VersionTests.cluster(.raisesEarly)
    simulation.expectsStops = true
    let leader = try #require(simulation.leader)
    let older = (leader + 1) % 3
    for place in [leader, (leader + 2) % 3] {
      VersionTests.restart(simulation, place, knows: newer)
    }
    if simulation.leader == older {
      simulation.step(older, .transferLeadership(to: simulation.nodes[leader].id))
      simulation.advance(by: .seconds(2))
    }
    guard case .unknownEntry(let unknownEntry) = simulation.nodes[older].stopped else {
      Issue.record("it goes on: \(VersionTests.versions(simulation))")
      return
    }
    #expect(
      unknownEntry.unknown == .version(newer, source: Release.version)
        && unknownEntry.knows == today)
    let kept = try simulation.nodes[older].disk.store.load(knows: today)
    #expect(kept.index < unknownEntry.index)
    simulation.expectsStops = false
    VersionTests.restart(simulation, older, knows: newer)
    #expect(VersionTests.versions(simulation) == [newer, newer, newer])
    #expect(simulation.violation == nil)
  }
}
