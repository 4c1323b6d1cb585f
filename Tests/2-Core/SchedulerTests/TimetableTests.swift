import Definitions
import Leader
import Messages
import StateMachine
import TestKit
import Testing
import Units

@testable import Scheduler

@Suite struct TimetableTests {
  /// Both ranges include a change of New York's clocks, and the second change falls on a holiday.
  @Test(
    arguments: ["30 2 * * *", "30 1 * * *", "H */3 * * *", "@every 7h"],
    ["2026-03-06T00:00:00Z", "2026-10-30T00:00:00Z"])
  func watchdogAndSchedulerExpectTheSameRuns(expression: String, start: String) throws {
    var (leader, now) = (SchedulingLeader(), time(start))
    try leader.installZones([("America/New_York", TestZones.tzif("America/New_York"))], at: now)
    let holidays = Calendar(name: "holidays", days: ["03-09", "11-01"])
    leader.send(.createCalendar, CreateCalendarRequest(calendar: holidays))
    leader.schedule(.cron(expression), at: now) {
      ($0.zone, $0.calendars, $0.spread) = ("America/New_York", ["holidays"], .minutes(20))
      $0.exclusions = [ExclusionWindow(cron: "0 20 * * FRI", span: .hours(9))]
    }
    try #require(leader.refusals.isEmpty)
    now = leader.machine.time
    var calendar = DueCalendar()
    calendar.setZones(leader.machine.zones)
    let job = try #require(leader.machine.watchedJob(leader.state.job, at: now))
    var table = Timetable(job.duties[0]) { calendar.zone($0) }
    for _ in 0..<30 {
      let run = calendar.nextRun(of: leader.state, after: now)
      now = table.first(after: now)
      while let end = table.excuse(for: now) { now = table.first(after: end) }
      #expect(now == run)
    }
  }
}
