import Messages
import Testing
import Units

@testable import Queries
@testable import Replica
@testable import StateMachine

/// Lists that arrive together take a turn each, so that nothing else waits for all of them.
@Suite struct ListTurnTests {
  private func ask(_ leader: SoloLeader, lists count: Int) -> [CallID] {
    (0..<count).map { _ in
      let call = leader.newCall()
      leader.step(.query(call, Query(.listJobs, ListJobsRequest().encoded()), .stale))
      return call
    }
  }

  @Test func smallReadOvertakesLists() throws {
    let leader = SoloLeader()
    leader.yieldTime = .milliseconds(10)
    let began = leader.now
    let lists = ask(leader, lists: 5)
    let read = leader.newCall()
    leader.turn(.query(read, Query(.getJob, GetJobRequest(job: "work").encoded()), .stale))
    let times = try ([read] + lists).map { try #require(leader.answers[$0]).at - began }
    #expect(times.map(\.milliseconds) == [0, 0, 10, 20, 30, 40])
  }

  @Test func listsThatWaitForTenSecondsAreRefused() throws {
    let leader = SoloLeader()
    leader.yieldTime = .seconds(4)
    let lists = ask(leader, lists: 6)
    leader.turn()
    let codes = try lists.map { call -> StatusCode in
      guard case .failure(let failure, _, _) = try #require(leader.answers[call]).answer else {
        return .ok
      }
      return failure.code
    }
    #expect(codes == [.ok, .ok, .ok, .ok, .resourceExhausted, .resourceExhausted])
    #expect(leader.replica.waitingCalls == 0)
  }
}
