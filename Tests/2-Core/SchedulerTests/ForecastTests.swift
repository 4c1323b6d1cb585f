import Definitions
import Leader
import Messages
import Queries
import StateMachine
import TestKit
import Testing
import Units

@testable import Scheduler

extension SchedulingLeader {
  /// All pages of a forecast, whose schedules are added three at a time.
  func forecast(
    from start: Instant, until end: Instant, size: Int = 50, filter: String = ""
  ) throws -> [Forecast.Item] {
    var after = Forecast.Position(due: start, schedule: .none)
    var items: [Forecast.Item] = []
    while true {
      var forecast = Forecast(
        after: after, end: end, size: size, now: machine.time, zones: machine.zones)
      var scan = try ScheduleScan(filter: filter)
      while !scan.isAtEnd {
        let part = scan.part(of: machine, dueBy: forecast.horizon, for: nil)
        for first in stride(from: 0, to: part.count, by: 3) {
          forecast.add(Array(part[first...].prefix(3)), frozenUntil: scan.frozenUntil)
        }
      }
      let page = forecast.page()
      items += page.items
      guard page.hasMore, let last = page.items.last else { return items }
      after = last.position
    }
  }
}

@Suite struct ForecastTests {
  private static func randomSchedules(seed: UInt64) -> SchedulingLeader {
    var random = SeededGenerator(seed: seed)
    var leader = SchedulingLeader()
    let timings: [Schedule.Timing] = [
      .cron("0 * * * *"), .cron("H */2 * * *"), .cron("0,30 1-3 * * *"), .cron("@every 50m"),
      .atTime(hour(4)),
    ]
    for number in 0..<14 {
      leader.schedule(timings[Int(random.below(5))], at: hour(0)) {
        $0.name = "s\(number)"
        if random.below(3) == 0 { $0.maxRuns = 1 + random.below(4) }
        if random.below(4) == 0 { $0.startTime = hour(2) }
        if random.below(4) == 0 { $0.endTime = hour(5) }
        if random.below(4) == 0 { $0.spread = .minutes(20) }
        if random.below(8) == 0 { $0.enabled = false }
      }
      var skip = SkipDueTimesRequest(schedule: "s\(number)", dueTimes: [hour(2), hour(4)])
      if random.below(2) == 0 { leader.send(.skipDueTimes, skip) }
      (skip.dueTimes, skip.count) = ([], UInt32(random.below(3)))
      if skip.count > 0 { leader.send(.skipDueTimes, skip) }
    }
    // Half of the seeds ask before the next due times are computed.
    if seed % 2 == 0 { leader.runUntilIdle(at: leader.machine.time) }
    return leader
  }

  @Test(arguments: Sample.oneIn(4, of: UInt64(1)...8))
  func saysWhatThenRunsWhateverThePageSize(seed: UInt64) throws {
    var leader = ForecastTests.randomSchedules(seed: seed)
    let items = try leader.forecast(from: hour(0), until: hour(8), size: 1_000)
    for size in [1, 7] {
      let paged = try leader.forecast(from: hour(0), until: hour(8), size: size)
      #expect(paged.map(\.position) == items.map(\.position))
      #expect(paged.map(\.isSkipped) == items.map(\.isSkipped))
    }
    let later = try leader.forecast(from: hour(3), until: hour(8))
    #expect(later.map(\.position) == items.map(\.position).filter { $0.due >= hour(3) })

    leader.runUntilIdle(at: leader.machine.time)
    while let now = leader.machine.soonestWakeUp, now < hour(8) { leader.runUntilIdle(at: now) }
    #expect(leader.refusals.isEmpty && items.count > 20)
    let decided = leader.fireCommands.map { Forecast.Position(due: $0.due, schedule: $0.schedule) }
    #expect(items.map(\.position) == decided)
    #expect(items.filter { !$0.isSkipped }.map(\.due) == leader.creationRecords.map(\.due))
  }

  @Test func pausedScheduleIsListedOnlyIfTheFilterAsks() throws {
    var leader = SchedulerTests.hourly()
    leader.send(.pauseSchedule, PauseScheduleRequest(schedule: "s"), at: hour(2) + .minutes(1))
    #expect(try leader.forecast(from: hour(0), until: hour(5), filter: "name = s").isEmpty)
    let asked = try leader.forecast(from: hour(0), until: hour(5), filter: "paused = true")
    #expect(asked.map(\.due) == [hour(3), hour(4)])
  }

  @Test func transitionOfTheZoneIsNoted() throws {
    let leader = try ZoneTests.daily()
    let items = try leader.forecast(from: leader.machine.time, until: time("2026-03-10T00:00:00Z"))
    #expect(items.map(\.due) == [time("2026-03-08T07:00:00Z"), time("2026-03-09T06:30:00Z")])
    #expect(
      items.map(\.transition) == [
        "02:30 does not exist that day; runs right after the clock change", "",
      ])
  }

  @Test func scanIsInBoundedPartsAndOutlivesChanges() throws {
    var leader = SchedulingLeader()
    let commands = (0..<2_100).map { number in
      var schedule = Schedule(name: "s\(number)", job: "work")
      schedule.timing = .cron("0 * * * *")
      return Command(
        CommandHeader(.createSchedule), body: CreateScheduleRequest(schedule: schedule).encoded())
    }
    leader.apply(commands, at: hour(0))
    var scan = try ScheduleScan(filter: "")
    let first = scan.part(of: leader.machine, dueBy: hour(9), for: nil)
    #expect(first.count == 2_048 && !scan.isAtEnd)
    leader.send(.deleteSchedule, DeleteScheduleRequest(schedule: "work/s0"))
    let second = scan.part(of: leader.machine, dueBy: hour(9), for: nil)
    #expect(second.map(\.name) == (2_048..<2_100).map { "s\($0)" } && scan.isAtEnd)
  }
}
