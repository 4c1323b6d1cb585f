import Messages
import Raft
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Replica
@testable import Simulator
@testable import StateMachine

/// Writes whose idempotency keys all have the same fingerprint.
@Suite struct KeyCollisionTests {
  private func keyed(_ key: UInt64, _ command: Command = SoloLeader.enqueue()) -> Command {
    var command = command
    command.header.idempotency = .init(
      scope: Hash128(high: key, low: 7), body: Hash128(of: command.body))
    return command
  }

  private func response(_ answer: CallAnswer?) -> Bytes? {
    if case .success(let bytes, _, _)? = answer { bytes } else { nil }
  }

  @Test func collidingWritesAndTheirRetriesInOneEntryEachTakeEffectOnce() throws {
    let leader = SoloLeader(answersReads: true)
    let commands =
      [keyed(100), keyed(101, try SoloLeader.batch(1_500))] + (0..<12).map { keyed($0) }
    var responses: [[Bytes]] = []
    // The first round reads from the overlay, and the second one from the store.
    for _ in 0..<2 {
      let calls = (commands + commands).map { command in
        let call = leader.newCall()
        leader.step(.command(call, command))
        return call
      }
      leader.turn()
      leader.wait(.seconds(20))
      responses.append(calls.compactMap { response(leader.answers[$0]?.answer) })
    }
    #expect(responses[0] == responses[1] && responses[0].count == 28)
    #expect(responses[0].prefix(14) == responses[0].suffix(14) && Set(responses[0]).count == 14)
    #expect(leader.replica.machine.counts.created == 1_513 && leader.replica.waitingCalls == 0)

    let reused = leader.send(keyed(11, SoloLeader.enqueue("other")))
    leader.wait(.seconds(1))
    guard case .refused(.idempotencyKeyReused, _, _)? = leader.answers[reused]?.answer else {
      Issue.record("a key that was reused for another request was not refused")
      return
    }
  }

  /// The leader fails before the first proposal, between the two proposals, or after the second one.
  @Test(arguments: UInt64(0)...2)
  func collidingWriteTakesEffectOnceAcrossALeaderChange(appliedEntries: UInt64) throws {
    let cluster = FaultFreeCluster()
    let (simulation, old) = (cluster.simulation, try cluster.leader)
    func machine(_ node: Int) throws -> StateMachine {
      try #require(simulation.nodes[node].replica).machine
    }
    let first = response(cluster.ask(old) { .command($0, keyed(1)) })
    let before = try machine(old)
    simulation.step(old, .command(CallID(1 << 43), keyed(2)))
    for _ in 0..<10_000 {
      if try machine(old).index.rawValue >= before.index.rawValue + appliedEntries { break }
      cluster.wait(.microseconds(50))
    }
    simulation.kill(old)
    cluster.wait(.seconds(5))
    let new = try cluster.leader
    let second = response(cluster.ask(new) { .command($0, keyed(2)) })
    let after = try machine(new)
    #expect(after.term > before.term && second != nil && second != first)
    #expect(after.counts.created == before.counts.created + 1)
  }
}
