import Messages
import Raft
import TestKit
import Testing
import Units

@testable import Leader
@testable import Replica
@testable import Simulator
@testable import StateMachine

/// Large batches of executions wait in a lane of their own.
@Suite struct LaneTests {
  private static func batch(_ count: Int, payload: Int = 0) throws -> Command {
    var items = try EnqueueItemsCommand.Writer(requests: count, size: 0)
    let request = EnqueueRequest(job: "one", payload: Bytes(repeating: 0x31, count: payload))
    for _ in 0..<count { try items.add(request) }
    return Command(CommandHeader(.enqueueItems), body: items.finished())
  }

  private static func leader(waitingBytes: ByteCount = .mebibytes(32)) throws -> SteppedLeader {
    let simulation = Simulation.withoutFaults {
      $0.limits.entriesInFlight = 8
      $0.limits.batchCommands = 512
      $0.limits.waitingCalls = 1_000
      $0.limits.waitingBytes = waitingBytes
    }
    simulation.advance(by: .seconds(2))
    return try SteppedLeader(simulation)
  }

  @Test func onlyLargeBatchesMayBeOvertaken() throws {
    #expect(Lane(of: try LaneTests.batch(31)) == .ordinary)
    #expect(Lane(of: try LaneTests.batch(32)) == .bulk)
    #expect(Lane(of: try LaneTests.batch(2, payload: 40_000)) == .bulk)
    // A worker's last lines must not arrive after its result.
    let lines = Command(CommandHeader(.appendLogs), body: Bytes(repeating: 1, count: 500_000))
    #expect(Lane(of: lines) == .ordinary)
  }

  @Test func smallCallWaitsForOneEntryOfAnImport() throws {
    var leader = try LaneTests.leader()
    let batch = try LaneTests.batch(500)
    _ = leader.send(ClientCommands.createJob("earlier"))
    let imports = (0..<40).compactMap { _ in leader.send(batch) }
    _ = leader.step(.endOfTurn)
    let sent = leader.send(ClientCommands.createJob("small"))
    let small = try #require(sent)
    _ = leader.step(.endOfTurn)
    let proposed = leader.replica.proposals.proposed.flatMap { $0.callers.map(\.call) }
    #expect(imports.count == 40)
    #expect(proposed.filter { imports.contains($0) } == Array(imports.prefix(1)))
    #expect(proposed.contains(small))
  }

  @Test func fullLaneRefusesOnlyItsOwnCommands() throws {
    var leader = try LaneTests.leader(waitingBytes: .kibibytes(256))
    let batch = try LaneTests.batch(100, payload: 1_000)
    #expect((0..<5).compactMap { _ in leader.send(batch) }.count == 2)
    let other = Command(CommandHeader(.enqueue), body: Bytes(repeating: 1, count: 100_000))
    #expect(leader.send(other) != nil)
  }

  @Test func leaderThatStepsDownAnswersBothLanes() throws {
    var leader = try LaneTests.leader()
    let calls = [
      leader.send(try LaneTests.batch(500)), leader.send(ClientCommands.createJob("small")),
    ]
    leader.replica.stopProposing(leader: nil)
    let answered: [CallID?] = leader.replica.effects.list.compactMap {
      if case .answer(let call, .notLeader) = $0 { call } else { nil }
    }
    #expect(calls.allSatisfy { answered.contains($0) })
    #expect(Lane.allCases.allSatisfy { leader.replica.proposals[$0].bytes == 0 })
  }

  @Test(arguments: [(999, 1), (1_000, 4)])
  func importThatIsAloneFillsThePipeline(milliseconds: Int64, entries: Int) throws {
    var proposals = Proposals()
    proposals.bulkYieldsUntil = .zero + .seconds(1)
    for _ in 0..<10 { proposals[.bulk].append(try LaneTests.batch(500), .own, [], maximum: 512) }
    while let lane = proposals.nextLane(ReplicaLimits(), now: .zero + .milliseconds(milliseconds)) {
      proposals.accept(lane, at: .zero)
    }
    #expect(proposals.proposed.count == entries)
  }

  @Test(arguments: [1, 2, 4])
  func lanesThatAreNeverEmptyTakeTurns(entriesInFlight: Int) throws {
    var (proposals, limits) = (Proposals(), ReplicaLimits())
    limits.entriesInFlight = entriesInFlight
    let batch = try LaneTests.batch(500)
    for lane in Lane.allCases {
      for _ in 0..<100 { proposals[lane].append(batch, .own, [], maximum: 512) }
    }
    var bulk = 0
    for _ in 0..<100 {
      while let lane = proposals.nextLane(limits, now: .zero) { proposals.accept(lane, at: .zero) }
      #expect(proposals.proposed.count == entriesInFlight)
      if proposals.proposed.removeFirst().lane == .bulk { bulk += 1 }
    }
    #expect(bulk == 50)
  }

  /// Clients repeat their calls under the same keys until each has succeeded.
  @Test(arguments: Sample.oneIn(3, of: 0..<UInt64(12)))
  func bothLanesTakeEffectOnceAcrossAChangeOfLeader(_ seed: UInt64) throws {
    let simulation = Simulation.withoutFaults(seed)
    // The nodes report their builds, and the cluster changes to the newest machine version.
    simulation.hasMixedBuilds = true
    simulation.ask(ClientCommands.createJob("one"), .setup)
    simulation.advance(by: .seconds(3))
    let (batch, single) = (try LaneTests.batch(40).body, EnqueueRequest(job: "one").encoded())
    var open = (0..<12).flatMap {
      [
        ClientCommands.keyed(.enqueueItems, "b\($0)", batch),
        ClientCommands.keyed(.enqueue, "s\($0)", single),
      ]
    }
    var last: UInt64 = 1 << 41
    for round in 0..<10 where !open.isEmpty {
      let leader = try #require(simulation.leader)
      let calls = open.map { command in
        last += 1
        simulation.step(leader, .command(CallID(last), command))
        return CallID(last)
      }
      if round == 0 {
        simulation.advance(by: .microseconds(Int64(seed) * 700))
        if seed % 2 == 0 {
          simulation.kill(leader)
        } else {
          simulation.step(leader, .transferLeadership(to: nil))
        }
      }
      simulation.advance(by: .seconds(3))
      open = zip(open, calls).compactMap { command, call in
        if case .success? = simulation.clients.directAnswers[call] { nil } else { command }
      }
      if round == 0, seed == 0 { #expect(!open.isEmpty) }
    }
    #expect(open.isEmpty)
    let leader = try #require(simulation.leader)
    let replica = try #require(simulation.nodes[leader].replica)
    #expect(replica.machine.counts.created == 12 * 41)
    #expect(replica.proposals.calls == 0)
  }
}
