import Messages
import TestKit
import Testing
import Units

@testable import Scheduler
@testable import StateMachine

@Suite struct TimeSeriesTests {
  @Test(arguments: [
    "*/5 * * * *", "30 2 * * *", "0 9-17 * * 1-5", "*/45 * * * *", "*/10 * 29 * *", "* 1-3 * * *",
    "0 */2 * * *",
  ])
  func theTimesOfAnOutageAcrossAClockChangeAreThoseOfTheExpression(cron: String) throws {
    var leader = SchedulingLeader()
    let (start, end) = (time("2026-03-26T00:00:30Z"), time("2026-04-02T12:00:30Z"))
    try leader.installZones([("Europe/Berlin", try TestZones.tzif("Europe/Berlin"))], at: start)
    leader.schedule(.cron(cron), at: start) {
      ($0.zone, $0.catchUp, $0.catchUpWindow, $0.lateness) = (
        "Europe/Berlin", .each, .seconds(1), .seconds(1)
      )
    }
    leader.runUntilIdle(at: start)
    let schedule = leader.state
    leader.runUntilIdle(at: end)
    let listed = sequence(first: start) { leader.scheduler.calendar.next(of: schedule, after: $0) }
    let expected = Array(listed.dropFirst().prefix { $0 < end })
    let owed = leader.machine.owedTimes(of: schedule.id).map(\.times)
    #expect(
      !expected.isEmpty && owed.flatMap { times in (0..<times.count).map { times[$0] } } == expected
    )
  }

  @Test func aYearOfEverySecondIsOneRange() {
    var leader = SchedulingLeader()
    let start = time("2026-03-01T00:00:00Z")
    leader.schedule(.cron("* * * * * *"), at: start) { $0.catchUp = .nothing }
    leader.runUntilIdle(at: start)
    leader.runUntilIdle(at: start + .hours(24 * 365))
    let first = leader.machine.schedules.times[leader.state.id].ranges.first
    #expect(first?.times.count == 365 * 86_400 - 61 && first?.entry.state == .skipped)
  }

  @Test func aTimeHasTheOffsetOfItsOwnDay() throws {
    var leader = SchedulingLeader()
    try leader.installZones([("Europe/Berlin", try TestZones.tzif("Europe/Berlin"))], at: .epoch)
    let shown = ["2026-03-28T23:30:00Z", "2026-03-29T22:30:00Z"].map(time).map { due in
      leader.scheduler.utcOffset(
        of: ScheduledTime(due: due, zone: "Europe/Berlin"), zones: leader.machine.zones
      )
      .map(due.description(withOffset:))
    }
    #expect(shown == ["2026-03-29T00:30:00.000000+01:00", "2026-03-30T00:30:00.000000+02:00"])
  }
}
