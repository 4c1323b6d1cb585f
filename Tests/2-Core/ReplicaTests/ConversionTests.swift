import Messages
import Raft
import StateMachine
import Testing
import Units

@testable import Replica
@testable import Simulator

/// How a cluster gets a state that it can continue, and how a node leaves one behind.
@Suite struct ConversionTests {
  private static func earlierCluster(_ seed: UInt64) -> Simulation {
    let simulation = Simulation.withoutFaults(seed) { $0.set(.earlierData, 1) }
    simulation.reportsBuilds = true
    return simulation
  }

  /// The index at which each node stalls. An empty store still applies the first configuration.
  private static func storeIndexes(_ simulation: Simulation) throws -> [LogIndex] {
    try simulation.nodes.map { max(LogIndex(1), try $0.disk.store.load(knows: $0.build).index) }
  }

  private static func hasBarrier(_ raft: Raft) -> Bool {
    raft.last.term > Term(1) && raft.header(at: raft.last.index)?.kind == .command
  }

  /// Advances until a node leads that is not ready yet, and returns that node's index.
  private static func awaitElection(_ simulation: Simulation) throws -> Int {
    func leader() -> Int? { simulation.nodes.firstIndex { $0.summary?.role == .leader } }
    for _ in 0..<100_000 where leader() == nil { simulation.advance(by: .microseconds(50)) }
    try #require(simulation.leader == nil)
    return try #require(leader())
  }

  private static func expectConverted(_ simulation: Simulation) {
    #expect(simulation.violation == nil)
    #expect(simulation.report.statistics.conversions == 1)
    #expect(VersionTests.versions(simulation).allSatisfy { $0 == StateMachine.newestVersion })
  }

  @Test func nodeWithTheFurthestStoreConverts() throws {
    var handovers = 0
    for seed in UInt64(0)..<12 {
      let simulation = Self.earlierCluster(seed)
      let indexes = try Self.storeIndexes(simulation)
      var converter: NodeID?
      simulation.observer = { node, _, event, _ in
        if case .input(.converted) = event { converter = node }
      }
      if indexes[try Self.awaitElection(simulation)] != indexes.max() { handovers += 1 }
      simulation.advance(by: .seconds(4))
      let index = try #require(converter.flatMap(simulation.index))
      #expect(indexes[index] == indexes.max(), "seed \(seed)")
      Self.expectConverted(simulation)
    }
    #expect(handovers > 0)
  }

  @Test func barrierIsWrittenOnlyAfterTheTrial() {
    let simulation = Self.earlierCluster(1)
    var steps: [String] = []
    simulation.observer = { _, _, event, raft in
      if raft.map(Self.hasBarrier) == true, !steps.contains("barrier") { steps.append("barrier") }
      if case .input(.conversionTried) = event { steps.append("trial") }
      if case .input(.converted) = event { steps.append("conversion") }
    }
    simulation.advance(by: .seconds(4))
    #expect(steps == ["trial", "barrier", "conversion"])
  }

  @Test(arguments: UInt64(0)..<3)
  func conversionWaitsForARespondingVoterWithAnOlderBuild(_ seed: UInt64) throws {
    let simulation = Self.earlierCluster(seed)
    let indexes = try Self.storeIndexes(simulation)
    let older = try #require(indexes.indices.min { indexes[$0] < indexes[$1] })
    simulation.kill(older)
    _ = try Self.awaitElection(simulation)
    VersionTests.restart(simulation, older, knows: StateMachine.oldestVersion)
    simulation.advance(by: .seconds(15))
    #expect(simulation.nodes.allSatisfy { $0.replica.map { Self.hasBarrier($0.raft) } == false })
    VersionTests.restart(simulation, older, knows: StateMachine.newestVersion)
    Self.expectConverted(simulation)
  }

  @Test func newNodeThatMeetsEarlierEntriesGetsASnapshot() throws {
    let simulation = Simulation.withoutFaults {
      $0.set(.earlierData, 1)
      $0.limits.tailEntries = 1_000
    }
    simulation.reportsBuilds = true
    simulation.advance(by: .seconds(4))
    let before = simulation.report.statistics.snapshots
    simulation.add()
    simulation.advance(by: .seconds(4))
    #expect(simulation.report.statistics.snapshots == before + 1)
    Self.expectConverted(simulation)
  }

  @Test func foundingEntryPrecedesQueuedCommands() throws {
    let simulation = Simulation.withoutFaults()
    let leader = try Self.awaitElection(simulation)
    let call = CallID(1 << 41)
    simulation.step(leader, .command(call, ClientCommands.createJob("work")))
    simulation.advance(by: .seconds(1))
    guard case .success(_, let index, _)? = simulation.clients.directAnswers[call] else {
      Issue.record("the command failed")
      return
    }
    let log = try simulation.nodes[leader].disk.log.read(
      from: LogIndex(1), through: index, maxBytes: 1 << 20)
    let first = log?.first { $0.header.kind == .command }
    #expect(first?.payload == CommandBatch.founding(at: StateMachine.newestVersion))
  }

  @Test(arguments: [true, false])
  func cleanStopLeavesNothingToReplay(stopsLeader: Bool) throws {
    let cluster = FaultFreeCluster {
      ($0.limits.overlayAge, $0.limits.flushAge) = (.minutes(1), .minutes(1))
      $0.limits.pacing.isOn = false
    }
    let leader = try cluster.leader
    let index = stopsLeader ? leader : (leader + 1) % 3
    let node = cluster.simulation.nodes[index]
    _ = try cluster.enqueued(leader)
    #expect(node.replica?.isAtRest == false)
    if stopsLeader {
      // This entry is still on its way when the leader stops.
      cluster.enqueueWithoutWaiting(leader)
      cluster.simulation.step(leader, .endOfTurn)
    }
    cluster.simulation.step(index, .stop)
    for _ in 0..<1_000 where node.replica?.isAtRest == false { cluster.wait(.microseconds(100)) }
    let stored = try node.disk.store.load(knows: node.build)
    #expect(node.replica?.isAtRest == true)
    #expect(stored.index == node.summary?.last && stored.counts.created == (stopsLeader ? 2 : 1))
  }
}
