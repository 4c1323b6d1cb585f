import Definitions
import Leader
import Messages
import StateMachine
import TestKit
import Testing
import Units

@testable import Scheduler

/// A schedule for every ten seconds, after an outage that is too short for its runs to be missed.
@Suite struct LateRunTests {
  private let start = time("2026-03-01T00:00:01Z")

  private func secondsThatRun(
    _ catchUp: Schedule.CatchUp = .latest, overlap: Schedule.Overlap = .skip,
    meanwhile: (inout SchedulingLeader) -> Void = { _ in }
  ) -> (started: [Int64], skipped: UInt64) {
    var leader = SchedulingLeader()
    leader.schedule(.cron("*/10 * * * * *"), at: start) {
      ($0.overlap, $0.catchUp) = (overlap, catchUp)
    }
    leader.runUntilIdle(at: start)
    meanwhile(&leader)
    leader.runUntilIdle(at: start + .seconds(54))
    #expect(leader.refusals.isEmpty && leader.state.next == start + .seconds(59))
    return (leader.creationRecords.map { $0.due.seconds % 60 }, leader.state.skipped)
  }

  @Test func onlyTheNewestRunsUnlessThePoliciesKeepTheOthers() {
    #expect(secondsThatRun() == ([50], 4))
    #expect(secondsThatRun(.each) == ([10], 0))
    #expect(secondsThatRun(overlap: .bufferAll) == ([10], 0))
    #expect(secondsThatRun(overlap: .allow) == ([10, 20, 30, 40, 50], 0))
  }

  @Test func noRunYieldsToOneThatCannotStart() {
    let asked = secondsThatRun {
      let request = SkipDueTimesRequest(schedule: "work/s", dueTimes: [start + .seconds(49)])
      $0.send(.skipDueTimes, request, at: start)
    }
    #expect(asked == ([40], 4))
    let frozen = secondsThatRun {
      let freeze = FreezeRequest(scope: .schedules, untilTime: start + .seconds(52))
      $0.send(.freeze, freeze, at: start + .seconds(35))
    }
    #expect(frozen == ([30], 4))
  }
}
