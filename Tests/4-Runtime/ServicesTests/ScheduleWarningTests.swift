import GRPC
import Messages
import Testing
import Units

@testable import Services

@Suite struct ScheduleWarningTests {
  @Test("previews and backfills warn about runs that will not happen")
  func previewsAndBackfills() async throws {
    typealias Method = Methods.ScheduleService
    let cluster = try await ServiceCluster.start(1)
    try await ServicesTests.job(cluster)
    func preview(_ request: PreviewScheduleRequest) async throws -> PreviewScheduleResponse {
      try await cluster.ask(0, Method.previewSchedule, request)
    }
    let start = Instant(seconds: 4_102_444_800)
    var schedule = Schedule(name: "s", job: "a")
    schedule.timing = .cron("0 2 * * *")
    (schedule.startTime, schedule.maxRuns, schedule.spread) = (start, 2, .hours(1))
    var definition = schedule
    definition.calendars = ["holidays"]
    let planned = try await preview(PreviewScheduleRequest(definition: definition))
    #expect(
      planned.items.map(\.dueTime) == [start + .hours(2), start + .hours(26)] && planned.ends)
    #expect(planned.warnings.count == 2)
    #expect(planned.warnings.first?.hasPrefix("the spread delays") == true)
    #expect(planned.warnings.last?.contains("ignores calendars and exclusions") == true)

    let _: Schedule = try await cluster.ask(
      0, Method.createSchedule, CreateScheduleRequest(schedule: schedule))
    var next: Instant?
    try await cluster.eventually("a due time") {
      let stored: Schedule = try await cluster.ask(
        0, Method.getSchedule, GetScheduleRequest(schedule: "a/s"))
      next = stored.nextRunTime
      return next != nil
    }
    let _: Schedule = try await cluster.ask(
      0, Method.pauseSchedule, PauseScheduleRequest(schedule: "a/s"))
    let stored = try await preview(PreviewScheduleRequest(schedule: "a/s"))
    #expect(stored.items.first?.dueTime == next && stored.items.count == 2)
    #expect(stored.warnings == ["none of these runs will start while the schedule is paused"])

    var hourly = Schedule(name: "hourly", job: "a")
    hourly.timing = .interval(Interval(every: 1, unit: .hour))
    hourly = try await cluster.ask(
      0, Method.createSchedule, CreateScheduleRequest(schedule: hourly))
    let range = TimeRange(startTime: try #require(hourly.createTime) - .hours(24))
    for (name, words) in [("a/hourly", "before its start at"), ("a/s", "before its start time")] {
      let plan: Operation = try await cluster.ask(
        0, Method.backfillSchedule,
        BackfillScheduleRequest(schedule: name, range: range, validateOnly: true))
      #expect(plan.warnings.count == 1 && plan.warnings.first?.contains(words) == true)
    }
    try await cluster.stop()
  }

  @Test(arguments: [("5m", UInt16(300)), ("1ms", 1), ("120.5s", 121), ("24h", 0)])
  func lifeOfAKeyIsRoundedUp(text: String, seconds: UInt16) throws {
    #expect(try ServiceContext.keyTTL(text) == seconds)
  }

  @Test(arguments: ["", "0s", "-1s", "300", "soon"])
  func lifeThatIsNoSpanIsRefused(text: String) {
    #expect(throws: Failure.self) { try ServiceContext.keyTTL(text) }
  }
}
