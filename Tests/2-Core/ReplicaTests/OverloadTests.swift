import Messages
import Raft
import Testing
import Units

@testable import Leader
@testable import Replica
@testable import Simulator
@testable import StateMachine

@Suite struct OverloadTests {
  /// A leader whose log takes four entries of eight commands every 50 ms.
  private static func leader() -> SoloLeader {
    var limits = ReplicaLimits()
    (limits.batchCommands, limits.pacing.isOn) = (8, false)
    limits.overload.minWaiting = 16
    return SoloLeader(sync: .milliseconds(50), limits: limits, answersReads: true)
  }

  private static func enqueue(_ key: Int) -> Command {
    ClientCommands.keyed(.enqueue, "k\(key)", EnqueueRequest(job: "work").encoded())
  }

  private static func isRejection(_ answer: CallAnswer?) -> Bool {
    if case .failure(let failure, _, _)? = answer { failure == .overloaded } else { false }
  }

  private static func response(_ answer: CallAnswer?) -> Bytes? {
    if case .success(let bytes, _, _)? = answer { bytes } else { nil }
  }

  /// Offers twice the capacity until a call is rejected, and returns the accepted calls by key.
  private static func overload(_ leader: SoloLeader) throws -> [CallID] {
    var calls: [CallID] = []
    while true {
      let call = leader.send(enqueue(calls.count))
      if isRejection(leader.answers[call]?.answer) { return calls }
      calls.append(call)
      try #require(calls.count < 2_000)
      leader.wait(.microseconds(780))
    }
  }

  @Test func reportsGoFirstAndClientsKeepTheirOrder() throws {
    let leader = Self.leader()
    let calls = try Self.overload(leader)
    let sent = leader.now
    let report = leader.send(Command(CommandHeader(.complete)))
    let pause = Command(
      CommandHeader(.pauseQueue), body: PauseQueueRequest(queue: "default").encoded())
    #expect(try leader.call(pause).took < .seconds(1))
    #expect(try #require(leader.answers[report]).at - sent <= .milliseconds(150))
    let ids = try calls.map {
      try EnqueueResponse(decoding: #require(Self.response(leader.answers[$0]?.answer))).execution
    }
    #expect(ids == ids.sorted())
    #expect(leader.replica.machine.counts.created == calls.count)
  }

  @Test func retryOfAnAcceptedCallGetsItsResponse() throws {
    let leader = Self.leader()
    let calls = try Self.overload(leader)
    // These include calls that are applied, in flight and waiting.
    let keys = Array(stride(from: 0, to: calls.count, by: 7))
    let retries = keys.map { leader.send(Self.enqueue($0)) }
    let fresh = leader.send(Self.enqueue(-1))
    leader.wait(.seconds(2))
    #expect(Self.isRejection(leader.answers[fresh]?.answer))
    for (key, retry) in zip(keys, retries) {
      let first = try #require(Self.response(leader.answers[calls[key]]?.answer))
      #expect(Self.response(leader.answers[retry]?.answer) == first)
    }
    #expect(leader.replica.proposals.pendingKeys == [:])
    // The rejection is not stored as the key's response.
    try leader.call(Self.enqueue(-1))
  }

  @Test func floodOfBatchesDoesNotRejectSmallCalls() throws {
    let leader = Self.leader()
    let batch = try SoloLeader.batch(32, of: "missing")
    for _ in 0..<160 {
      leader.send(batch)
      leader.wait(.milliseconds(6))
    }
    #expect(leader.answers.values.contains { Self.isRejection($0.answer) })
    try leader.call(SoloLeader.enqueue())
  }

  /// The default limits apply, and the log takes 200 of these calls per second.
  @Test func largeCallsAreRejectedBeforeTheyWaitForASecond() throws {
    let leader = SoloLeader(sync: .milliseconds(20))
    let large = Command(CommandHeader(.publishEvents), body: Bytes(repeating: 0, count: 13_000))
    var sent: [CallID: Monotonic] = [:]
    for _ in 0..<600 {
      sent[leader.send(large)] = leader.now
      leader.wait(.microseconds(2_500))
    }
    leader.wait(.seconds(1))
    for (call, time) in sent { #expect(try #require(leader.answers[call]).at - time < .seconds(1)) }
  }

  @Test func newWorkLeavesCapacityForOtherCallsDuringAStall() throws {
    var limits = ReplicaLimits()
    limits.waitingCalls = 40
    let leader = SoloLeader(limits: limits)
    for _ in 0..<50 { leader.send(SoloLeader.enqueue()) }
    try leader.call(ClientCommands.createJob("other"))
    #expect(leader.replica.machine.counts.created == 30)
  }

  @Test func grantsAreNotPacedWhileManyCallsAreInFlight() throws {
    let leader = SoloLeader()
    try leader.call(SoloLeader.batch(100))
    let worker = try leader.worker()
    for _ in 0..<128 { leader.step(.command(leader.newCall(), SoloLeader.enqueue())) }
    leader.credit(worker, 1_000)
    #expect(leader.grants == [100])
  }

  @Test func grantsKeepUpWithTheAcceptedWork() throws {
    let leader = Self.leader()
    leader.credit(try leader.worker(), 10_000)
    for _ in 0..<640 {
      leader.send(SoloLeader.enqueue())
      leader.wait(.microseconds(3_125))
    }
    // One entry of eight grants per sync allows 320 in these two seconds.
    #expect(leader.running >= 270)
    #expect(leader.replica.machine.counts.waiting <= 40)
    #expect(leader.answers.values.contains { Self.isRejection($0.answer) })
  }

  /// Clients repeat their calls under the same keys. Once a key has succeeded, it is never rejected.
  @Test(arguments: [false, true]) func workIsCreatedOnceAcrossAChangeOfLeader(kills: Bool) throws {
    let cluster = FaultFreeCluster {
      ($0.limits.batchCommands, $0.limits.entriesInFlight) = (2, 1)
      ($0.sync, $0.limits.overload.minWaiting) = (20_000...20_000, 8)
    }
    let simulation = cluster.simulation
    var calls: [[CallID]] = []
    var last: UInt64 = 1 << 42
    func send(_ key: Int) throws {
      last += 1
      calls[key].append(CallID(last))
      simulation.step(try cluster.leader, .command(CallID(last), Self.enqueue(key)))
      cluster.wait(.milliseconds(5))
    }
    func answers(_ key: Int) -> [CallAnswer?] {
      calls[key].map { simulation.clients.directAnswers[$0] }
    }
    for key in 0..<200 {
      calls.append([])
      try send(key)
    }
    #expect(calls.indices.contains { answers($0).contains(where: Self.isRejection) })
    let old = try cluster.leader
    if kills { simulation.kill(old) } else { simulation.step(old, .transferLeadership(to: nil)) }
    for round in 0..<6 {
      cluster.wait(.seconds(4))
      for key in calls.indices.reversed()
      where round == 0 || answers(key).compactMap(Self.response).isEmpty {
        try send(key)
      }
    }
    for key in calls.indices {
      let sinceSuccess = answers(key).map(Self.response).drop { $0 == nil }
      #expect(Set(sinceSuccess).count == 1)
    }
    #expect(simulation.nodes[try cluster.leader].replica?.machine.counts.created == 200)
    #expect(simulation.nodes.allSatisfy { $0.replica?.proposals.calls ?? 0 == 0 })
  }
}
