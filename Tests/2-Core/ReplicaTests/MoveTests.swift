import Messages
import Queries
import Raft
import StateMachine
import TestKit
import Testing
import Units

@testable import Replica
@testable import Simulator

/// Members change their addresses.
@Suite struct MoveTests {
  private static func move(_ node: UInt64, to address: String) -> MembershipChange {
    MembershipChange(.move(NodeID(node), to: address))
  }

  @Test(arguments: [1, 3]) func moveChangesOnlyTheAddress(nodes: Int) throws {
    let cluster = FaultFreeCluster(nodes: nodes)
    let leader = try cluster.leader
    func placed() throws -> PlacedConfiguration {
      try #require(cluster.simulation.nodes[leader].replica?.raft.configuration)
    }
    func succeeds(_ change: MembershipChange) -> Bool {
      if case .success = cluster.ask(leader, { .changeMembers($0, change) }) { true } else { false }
    }
    let before = try placed()
    #expect(!succeeds(Self.move(9, to: "new:1")) && !succeeds(Self.move(1, to: "")))
    #expect(!succeeds(Self.move(1, to: String(repeating: "x", count: 256))))
    #expect(succeeds(MembershipChange(.move(NodeID(1), to: "new:1"), isDryRun: true)))
    #expect(try placed() == before)
    #expect(succeeds(Self.move(1, to: "new:1")))
    let after = try placed()
    var voters = before.configuration.voters
    voters[0].address = "new:1"
    #expect(after.configuration == Configuration(voters: voters))
    #expect(succeeds(Self.move(1, to: "new:1")))
    #expect(try placed() == after, "a repeated request writes nothing")
  }

  /// Moves are requested throughout a seed's crashes, partitions and other membership changes. The
  /// port of each address is the number of its request.
  @Test(arguments: Sample.oneIn(4, of: 1...12)) func acknowledgedMovesSurviveFaults(seed: Int)
    throws
  {
    let simulation = Simulation(seed: UInt64(seed) * 10 + 1)
    try #require(simulation.mix.liveness == nil)
    simulation.reportsBuilds = true
    simulation.beginClients()
    var requests: [(node: UInt64, call: CallID)] = []
    let end = simulation.now + simulation.mix.duration
    while simulation.now < end, simulation.violation == nil {
      simulation.advance(by: .milliseconds(170))
      guard let leader = simulation.leader else { continue }
      let number = UInt64(requests.count)
      let (node, call) = (number % 3 + 1, CallID(MembershipTests.lastCall + number))
      requests.append((node, call))
      simulation.step(leader, .changeMembers(call, Self.move(node, to: "moved:\(number)")))
    }
    simulation.heal()
    simulation.advance(by: simulation.mix.busyDuration + .milliseconds(5_500))
    try #require(simulation.violation == nil)
    let acknowledged = requests.enumerated().filter {
      if case .success = simulation.clients.directAnswers[$0.element.call] { true } else { false }
    }
    #expect(!acknowledged.isEmpty)
    let leader = try #require(simulation.leader.flatMap { simulation.nodes[$0].replica })
    let configuration = leader.raft.configuration.configuration
    for member in configuration.members {
      if let last = acknowledged.last(where: { $0.element.node == member.id.rawValue }) {
        let number = try #require(Int(member.address.dropFirst("moved:".count)))
        #expect(number >= last.offset && requests[number].node == member.id.rawValue)
      }
      let record = leader.machine.allMembers.first { $0.node == member.id }
      #expect(record?.address == member.address)
      let replica = simulation.index(of: member.id).flatMap { simulation.nodes[$0].replica }
      #expect(replica?.raft.configuration.configuration == configuration)
    }
  }
}
