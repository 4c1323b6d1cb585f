import Testing
import Units

@testable import Queries
@testable import Replica
@testable import Simulator
@testable import StateMachine

/// The replica tells its node which queries to slow down.
@Suite struct SearchTests {
  @Test func queryBecomesASearchAfterMoreRecordsThanAPageNeeds() throws {
    let simulation = Simulation.withoutFaults { $0.limits.storeReads = 64 }
    simulation.advance(by: .seconds(2))
    var leader = try SteppedLeader(simulation)
    let reads = (UInt64(0)..<256).map { StoreRead.get(Keys.key(.payload, 1 << 60 + $0)) }
    let found = reads.map { _ in
      StoreReadResult(records: [StoreRecord(key: [], value: [])], isComplete: true)
    }
    let run = QueryRun { _ in .answer([]) }
    leader.replica.read(reads, .query(CallID(1 << 42), run, at: .zero, records: 0))
    var effects = leader.replica.effects.list
    var searches: [Bool] = []
    while searches.count < 6 {
      switch try #require(effects.last) {
      case .read(let id, _): effects = leader.step(.storeRead(id, found))
      case .evaluate(let id, _, _, let isSearch):
        searches.append(isSearch)
        effects = leader.step(.evaluated(id, .read(reads, run)))
      default: effects.removeLast()
      }
    }
    #expect(searches == [false, false, false, false, true, true])
  }
}
