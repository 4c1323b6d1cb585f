import Definitions
import Messages
import Queries
import Raft
import StateMachine
import Testing
import Units

@testable import Replica
@testable import Simulator

/// Checks which node is blamed for a fault, and that a leader stays if no other node would do better.
/// The simulator's liveness mode checks that the work continues.
@Suite struct ProgressTests {
  private let cluster = FaultFreeCluster { mix in
    mix.sendsPulses = true
    mix.segmentSize = 262_144
    mix.limits = ReplicaLimits()
    mix.limits.overlayBytes = .kibibytes(1)
    mix.limits.criticalBytes = .kibibytes(4)
  }
  private let simulation: Simulation
  private let leader: Int
  private let followers: [Int]
  private let term: Term

  init() throws {
    simulation = cluster.simulation
    leader = try cluster.leader
    followers = [(leader + 1) % 3, (leader + 2) % 3]
    term = simulation.nodes[leader].summary?.term ?? .zero
  }

  private var hadElection: Bool {
    simulation.nodes.contains { $0.isRunning && $0.summary?.term != term }
  }

  private func status(_ index: Int) -> ReplicaStatus? { simulation.nodes[index].replica?.status }

  /// Writes large entries, and returns the impairments that each node has had meanwhile.
  private func write(seconds: Int) -> [Set<Impairment>] {
    var seen = simulation.nodes.map { _ in Set<Impairment>() }
    for _ in 0..<seconds * 2 {
      cluster.enqueueWithoutWaiting(
        simulation.leader ?? leader, "\"\(String(repeating: "x", count: 5_000))\"")
      cluster.wait(.milliseconds(500))
      for index in seen.indices {
        if let cause = status(index)?.impairment { seen[index].insert(cause) }
      }
    }
    #expect(simulation.violation == nil)
    return seen
  }

  private func impair(_ index: Int, by cause: Impairment) {
    let forever: ClosedRange<UInt64> = 3_600_000...3_600_000
    switch cause {
    case .log: simulation.nodes[index].diskDelays[.slowLogWrite] = forever
    case .stateWrite: simulation.nodes[index].diskDelays[.slowStateWrite] = forever
    case .stateRead:
      simulation.nodes[index].diskDelays[.slowStateRead] = forever
      simulation.step(index, .query(CallID(1 << 42), Query(.listExecutions, []), .stale))
    case .loop:
      let limp = Limp(stall: .seconds(2), run: .milliseconds(100), betweenTurns: 0)
      simulation.stall(index, limp)
    case .replication:
      for other in 0..<3 where other != index {
        simulation.network.loseLargePackets(index, other)
        simulation.network.loseLargePackets(other, index)
      }
    }
  }

  @Test(arguments: Impairment.allCases) func impairedLeaderIsReplaced(_ cause: Impairment) {
    impair(leader, by: cause)
    let seen = write(seconds: 5)
    #expect(seen[leader].contains(cause) && followers.allSatisfy { seen[$0].isEmpty })
    #expect(followers.contains { status($0)?.isReady == true })
  }

  @Test(arguments: Impairment.allCases)
  func impairedFollowerIsNamedAndPassedOver(_ cause: Impairment) {
    impair(followers[0], by: cause)
    let seen = write(seconds: 8)
    #expect(!hadElection && seen[leader].isEmpty && seen[followers[0]].contains(cause))
    #expect(status(leader)?.peerImpairments == [simulation.nodes[followers[0]].id: cause])
    simulation.step(leader, .transferLeadership(to: nil))
    cluster.wait(.milliseconds(200))
    #expect(status(followers[1])?.isReady == true)
  }

  @Test(arguments: [Impairment.log, .stateWrite, .stateRead, .loop])
  func leaderStaysIfAllNodesAreImpaired(_ cause: Impairment) {
    for index in 0..<3 { impair(index, by: cause) }
    let seen = write(seconds: 8)
    #expect(!hadElection && seen == [[cause], [cause], [cause]])
  }

  @Test func leaderIsNotBlamedForTheDisksOfItsFollowers() {
    for index in followers { impair(index, by: .log) }
    let seen = write(seconds: 6)
    #expect(!hadElection && seen[leader].isEmpty && status(leader)?.peerImpairments.count == 2)
  }

  /// The leader keeps a majority of followers, but one of them cannot store its entries.
  @Test(arguments: [3, 5]) func leaderYieldsToVotersThatItCannotReach(_ count: Int) throws {
    let cluster = FaultFreeCluster(nodes: count) {
      ($0.sendsPulses, $0.limits) = (true, ReplicaLimits())
    }
    let (simulation, leader) = (cluster.simulation, try cluster.leader)
    let others = (1..<count).map { (leader + $0) % count }
    for other in others.suffix(count / 2) { simulation.network.cut(leader, other) }
    if count == 3 {
      simulation.network.loseLargePackets(leader, others[0])
    } else {
      simulation.nodes[others[0]].stalledUntil = simulation.now + .hours(1)
    }
    cluster.enqueueWithoutWaiting(leader, "\"\(String(repeating: "x", count: 5_000))\"")
    cluster.wait(.milliseconds(6_500))
    #expect(others.contains { simulation.nodes[$0].replica?.isReady == true })
  }

  @Test func removalDoesNotRelyOnAnImpairedVoter() {
    impair(followers[0], by: .log)
    _ = write(seconds: 4)
    let answer = cluster.ask(leader) {
      .changeMembers($0, .remove(simulation.nodes[followers[1]].id))
    }
    if case .failure(let failure, _, _)? = answer, failure.reason == .quorumAtRisk { return }
    Issue.record("the removal was not rejected")
  }

  @Test func backlogThatAdvancesIsNotStuck() {
    var probe = Probe()
    for index in UInt64(1)...9 {
      for _ in 0..<3 { probe.sample(LogIndex(index), toward: LogIndex(10), after: .seconds(1)) }
      #expect(probe.age == .seconds(2))
    }
  }

  @Test func shortStallsDoNotHideAHungDisk() {
    impair(leader, by: .log)
    simulation.stall(
      leader, Limp(stall: .milliseconds(140), run: .milliseconds(15), betweenTurns: 0))
    #expect(write(seconds: 5)[leader].contains(.log) && hadElection)
  }

  @Test func impairedNodeStillWinsIfNoOtherCan() {
    impair(followers[0], by: .stateRead)
    simulation.network.cut(leader, followers[1])
    _ = write(seconds: 3)
    simulation.kill(leader)
    simulation.nodes[leader].downUntil = .distantFuture
    simulation.network.cut(leader, followers[0])
    _ = write(seconds: 4)
    // The healthy node has received the missing entries, and then the office.
    #expect(status(followers[1])?.isReady == true)
  }

  @Test func followerWithAFullDiskIsBehindUntilItHasCaughtUp() {
    func behind() -> [Int] { (0..<3).filter { simulation.nodes[$0].replica?.isBehind == true } }
    simulation.step(followers[0], .disk(.critical))
    cluster.wait(.seconds(6))
    #expect(behind().isEmpty)
    _ = write(seconds: 7)
    #expect(behind() == [followers[0]] && !hadElection)
    simulation.step(followers[0], .disk(.normal))
    _ = write(seconds: 2)
    #expect(behind().isEmpty)
  }

  @Test func impairmentEndsWithItsCause() {
    simulation.nodes[followers[0]].stalledUntil = simulation.now + .seconds(3)
    #expect(write(seconds: 5)[followers[0]] == [.log])
    #expect(status(followers[0])?.impairment == nil && status(leader)?.peerImpairments == [:])
  }

  /// When shared storage recovers, the leader may still be in its last slow sync.
  @Test(arguments: [100, 125, 150], [400, 1] as [UInt64])
  func leaderYieldsOnlyToADiskThatWasFastAllAlong(writes: Int, followerDelay: UInt64) {
    func write(times: Int) {
      for _ in 0..<times {
        cluster.enqueueWithoutWaiting(simulation.leader ?? leader)
        cluster.wait(.milliseconds(20))
      }
    }
    for node in simulation.nodes { node.diskDelays[.slowCluster] = followerDelay...followerDelay }
    simulation.nodes[leader].diskDelays[.slowCluster] = 1_500...1_500
    write(times: writes)
    for node in simulation.nodes { node.diskDelays = [:] }
    write(times: 100)
    #expect(hadElection == (followerDelay == 1))
  }

  @Test func slowClusterKeepsItsLeaderAndCanTransferIt() {
    for node in simulation.nodes { node.diskDelays[.slowCluster] = 1_500...1_500 }
    #expect(write(seconds: 8) == [[], [], []] && !hadElection)
    simulation.step(leader, .transferLeadership(to: simulation.nodes[followers[1]].id))
    _ = write(seconds: 11)
    #expect(status(followers[1])?.isReady == true && status(leader)?.term == term.next())
  }
}
