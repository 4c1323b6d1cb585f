import Testing
import Units

@testable import Definitions
@testable import Queries
@testable import Replica
@testable import Simulator
@testable import StateMachine

/// The payloads of executions that waited for long are read from the store before their leases are
/// sent.
@Suite struct LeaseReadTests {
  private static func grant(_ id: RecordID) -> Grant {
    Grant(
      execution: id, token: id, session: id, job: id, jobName: "", jobVersion: 1, module: "",
      handler: "", bundle: .zero, attempt: 1, attempts: 1, granted: .epoch, timeout: .zero,
      due: .epoch, schedule: "", created: .epoch, requeuedFrom: .none, trace: "",
      limits: AttemptLimits(), killGrace: .zero, config: [])
  }

  /// The first record of an execution; nil stands for a payload in a record of its own.
  private static func creation(payload: Bytes?) -> [StoreRecord] {
    var creation = NewExecutionRecord()
    creation.payload = payload
    return [StoreRecord(key: [], value: creation.encoded())]
  }

  /// How many records each read of the store asks for.
  private static func reads(_ effects: ReplicaEffects) -> [Int] {
    effects.list.compactMap { if case .read(_, let reads) = $0 { reads.count } else { nil } }
  }

  @Test(arguments: [(false, [1, 1, 0, 2, 1]), (true, [1, 0, 0, 3, 1])])
  func leasesOfAPollLeaveTogether(isPoll: Bool, leaving: [Int]) {
    var queue = PushQueue()
    for id in UInt64(0)..<5 {
      let push = PushQueue.Push(session: .none, epoch: 1, grant: LeaseReadTests.grant(RecordID(id)))
      _ = queue.append(push, isToPoll: isPoll && id % 2 == 1)
    }
    let left = [UInt64(0), 1, 3, 2, 4].map { number in
      queue.finish(number, [1])
      var count = 0
      while queue.popReady() != nil { count += 1 }
      return count
    }
    #expect(left == leaving)
  }

  @Test func leasesOfOneTurnShareReads() throws {
    let simulation = Simulation.withoutFaults { $0.limits.storeReads = 64 }
    simulation.advance(by: .seconds(2))
    let index = try #require(simulation.leader)
    var replica = try #require(simulation.nodes[index].replica)
    let term = replica.leadership.term
    var numbers: [UInt64] = []
    for id in UInt64(1)...40 {
      let grant = LeaseReadTests.grant(RecordID(id << 40))
      let push = PushQueue.Push(session: grant.session, epoch: 1, grant: grant)
      let number = replica.leadership.pushes.append(push)
      replica.leadership.unreadPushes.append((number, grant.creationKey))
      numbers.append(number)
    }
    replica.readPushes()
    #expect(LeaseReadTests.reads(replica.effects) == [16, 16, 8])
    #expect(replica.leadership.unreadPushes.isEmpty)

    var records = numbers.map { _ in LeaseReadTests.creation(payload: [1]) }
    records[1] = LeaseReadTests.creation(payload: nil)
    replica.effects.removeAll()
    // In an earlier term the same numbers meant other grants.
    replica.finishPushes(numbers, of: Term(term.rawValue - 1), records)
    #expect(replica.leadership.pushes.pushes.count == 40)
    replica.finishPushes(numbers, of: term, records)
    // The second lease needs another record, and those behind it wait for it.
    #expect(LeaseReadTests.reads(replica.effects) == [2])
    #expect(replica.leadership.pushes.pushes.count == 39)
    let payload = [StoreRecord(key: [], value: [2])]
    replica.finishPush(numbers[1], of: term, [records[1], payload])
    #expect(replica.leadership.pushes.pushes.isEmpty)
  }
}
