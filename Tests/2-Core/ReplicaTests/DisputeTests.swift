import Messages
import Testing
import Units

@testable import Queries
@testable import Replica
@testable import Simulator
@testable import StateMachine

/// Where no majority agrees on the state nothing is written, and nobody waits for that.
@Suite struct DisputeTests {
  private static func leader() throws -> SteppedLeader {
    let simulation = Simulation.withoutFaults()
    simulation.advance(by: .seconds(2))
    return try SteppedLeader(simulation)
  }

  private static func refusal(of call: CallID, in effects: [ReplicaEffect]) -> Failure? {
    for effect in effects {
      if case .answer(call, .failure(let failure, _, _)) = effect { return failure }
    }
    return nil
  }

  @Test func queuedCommandIsRefusedAtOnce() throws {
    var leader = try DisputeTests.leader()
    let call = CallID(1 << 41)
    let waiting = leader.replica.status.waitingCalls
    _ = leader.step(.command(call, ClientCommands.createJob("late")))
    #expect(leader.replica.status.waitingCalls == waiting + 1)
    leader.dispute()
    let refusal = DisputeTests.refusal(of: call, in: leader.step(.endOfTurn))
    #expect(refusal?.reason == .diverged)
    #expect(refusal?.retryAfter != nil)
    #expect(leader.replica.status.waitingCalls == waiting)
  }

  /// The record of a new member cannot be written, so its number is never assigned.
  @Test func joiningNodeIsRefused() throws {
    var leader = try DisputeTests.leader()
    leader.dispute()
    let call = CallID(1 << 41)
    let request = NodeJoinRequest(
      name: "node9", incarnation: Incarnation(99), address: "node9:1", isProved: true,
      knownVersion: StateMachine.newestVersion)
    let effects = leader.step(.join(call, request), .endOfTurn)
    #expect(DisputeTests.refusal(of: call, in: effects)?.reason == .diverged)
  }

  /// A worker lists the leases that it holds in each renewal. Those that it lacks are returned once
  /// the leader can write again.
  @Test(arguments: [false, true])
  func noLeaseReturnIsQueuedWhileNothingCanBeWritten(isDisputed: Bool) throws {
    let cluster = FaultFreeCluster()
    cluster.simulation.addWorkers(1)
    let index = try cluster.leader
    for _ in 0..<8 { cluster.enqueueWithoutWaiting(index) }
    var leader = try SteppedLeader(cluster.simulation)
    for _ in 0..<2_000 where leader.leases == 0 || leader.queued > 0 {
      cluster.wait(.milliseconds(5))
      leader = try SteppedLeader(cluster.simulation)
    }
    try #require(leader.leases > 0)
    if isDisputed { leader.dispute() } else { _ = leader.step(.disk(.critical), .endOfTurn) }
    for number in 1...10 as ClosedRange<UInt64> {
      let renewal = ReplicaInput.renew(
        session: leader.session, RenewalID(number), lastGrant: .max, held: [])
      _ = leader.step(renewal, .endOfTurn)
    }
    #expect(leader.queued == 0)
  }
}

extension SteppedLeader {
  /// Each of the other nodes reports another state.
  fileprivate mutating func dispute() {
    replica.reportDigest()
    let index = replica.machine.index
    for (position, node) in others.enumerated() {
      let word = UInt64(position + 1)
      _ = step(.peerDigest(from: node, index: index, digest: Hash128(high: word, low: word)))
    }
  }

  fileprivate var session: RecordID { replica.machine.allSessions.first?.id ?? .none }
  fileprivate var leases: Int { replica.machine.leases(of: session).count }
  fileprivate var queued: Int {
    replica.proposals[.ordinary].batches.reduce(0) { $0 + $1.callers.count }
  }
}
