import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// How the history of skipped due times is stored. `SchedulerTests` has what goes into it.
@Suite struct SkipHistoryTests {
  /// A schedule that is due each second, and skips every other due time on request.
  private func node(skips: Int) -> SingleNode {
    var node = SingleNode()
    _ = node.job("a") { $0.schedule = "* * * * * *" }
    var schedule: ScheduleState { node.machine.allSchedules[0] }
    let first = NextDue(
      schedule: schedule.id, number: schedule.number, decided: schedule.decided,
      next: node.clock + .seconds(1))
    node.propose(.setNextDue, NextDueCommand(zones: .zero, items: [first]).encoded())
    for number in 0...skips {
      if number % 2 == 1 { node.send(.skipDueTimes, SkipDueTimesRequest(schedule: "a", count: 1)) }
      let due = schedule.next ?? .epoch
      let fire = FireCommand(
        schedule: schedule.id, number: schedule.number, zones: .zero, due: due, through: due,
        count: 1, next: due + .seconds(1))
      node.propose(.fire, fire.encoded(), after: .seconds(1))
    }
    return node
  }

  private func records(_ node: SingleNode) -> Int {
    node.store.keys.count { $0.first == Keys.Kind.skip.rawValue }
  }

  @Test(arguments: [1, 2, 49, 50, 51, 120], [false, true])
  func newestFiftyAreKeptAndGoWithTheSchedule(skips: Int, deletesJob: Bool) throws {
    var node = node(skips: skips)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
    var request = ListSkipsRequest(pageSize: 7, schedule: "a/default")
    var found: [Skip] = []
    repeat {
      let page = try #require(node.query(.listSkips, request).message(ListSkipsResponse.self))
      found += page.skips
      request.pageToken = page.nextPageToken
    } while !request.pageToken.isEmpty
    let reasons: [Skip.Reason] = (1...skips).map { $0 % 2 == 1 ? .asked : .overlap }
    #expect(found.map(\.reason) == reasons.suffix(50).reversed())
    #expect(records(node) == found.count - 1)
    if deletesJob {
      node.send(.deleteJob, DeleteJobRequest(job: "a", liveExecutions: .cancel))
    } else {
      node.send(.deleteSchedule, DeleteScheduleRequest(schedule: "a"))
    }
    #expect(records(node) == 0)
  }

  @Test func listNeedsASchedule() {
    #expect(SingleNode().query(.listSkips, Empty()) == .refused(.required("schedule")))
  }
}
