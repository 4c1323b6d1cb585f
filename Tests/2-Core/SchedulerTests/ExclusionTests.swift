import Cron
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
  fileprivate mutating func backfill(until end: Instant, runsExcluded: Bool = false) throws {
    var spec = OperationSpec(.backfill)
    (spec.backfill.schedule, spec.backfill.start, spec.backfill.end) = (state.id, hour(1), end)
    (spec.backfill.overlap, spec.backfill.runsExcluded) = (.allow, runsExcluded)
    let body = StartOperationCommand(spec, Tally(complete: 1)).encoded()
    apply([Command(CommandHeader(.startBackfill, principal: "test"), body: body)], at: end)
    for _ in 0..<100 {
      guard let operation = machine.operations.running.last.flatMap({ machine.operations[$0] })
      else { return }
      let command = try step(of: operation, state, maximum: 7)
      apply([command], at: end)
      if OperationStepCommand(command.body[...])?.isFinal == true { return }
    }
    Issue.record("the backfill does not end")
  }
}

/// Calendars and windows of schedules and queues.
@Suite struct ExclusionTests {
  private static let night = ExclusionWindow(cron: "0 2 * * *", span: .hours(3))

  @Test(arguments: [("0 2 * * *", ""), ("0 * * * *", "another window follows immediately")])
  func aPlanSaysIfItsEndDoesNotOpenTheQueue(cron: String, note: String) {
    let windows = Exclusions([ExclusionWindow(cron: cron, span: .hours(1))]) { _ in nil }
    #expect(windows.plan(at: hour(0)).note == note)
  }

  private static func hourly(_ calendar: Calendar, _ change: (inout Schedule) -> Void = { _ in })
    throws -> SchedulingLeader
  {
    var leader = SchedulingLeader()
    let names = ["America/New_York", "Europe/Berlin"]
    try leader.installZones(names.map { ($0, try TestZones.tzif($0)) }, at: hour(0))
    leader.send(.createCalendar, CreateCalendarRequest(calendar: calendar))
    leader.schedule(.cron("0 * * * *"), at: hour(0)) {
      $0.calendars = [calendar.name]
      change(&$0)
    }
    leader.runUntilIdle(at: hour(0))
    #expect(leader.refusals.isEmpty)
    return leader
  }

  @Test(arguments: Sample.oneIn(3, of: UInt64(0)..<12))
  func firingCatchUpBackfillPreviewAndForecastAgree(seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    let (start, length) = (Int64(random.below(24)), 1 + Int64(random.below(9)))
    let (day, skips) = (Int64(random.below(3)), Int(random.below(3)))
    let open: [Int64] = (1...72).filter { $0 / 24 != day && ($0 + 24 - start) % 24 >= length }
    let runs = Array(open.dropFirst(skips))
    func fresh(_ catchUp: Schedule.CatchUp = .latest) throws -> SchedulingLeader {
      var leader = try Self.hourly(Calendar(name: "c", days: ["03-0\(day + 1)"])) {
        $0.exclusions = [ExclusionWindow(cron: "0 \(start) * * *", span: .hours(length))]
        ($0.catchUp, $0.catchUpWindow) = (catchUp, .hours(99))
      }
      if skips > 0 { leader.skip(count: UInt32(skips)) }
      return leader
    }
    let end = hour(72) + .minutes(30)
    var punctual = try fresh()
    let preview = SchedulePreview(
      of: punctual.state, in: .utc, after: hour(0), count: runs.count, now: hour(0))
    #expect(preview.runs.map(\.time.due) == runs.map(hour))
    let coming = try punctual.forecast(from: hour(1), until: end, size: 11)
    #expect(coming.filter { $0.exclusion == nil && !$0.isSkipped }.map(\.due) == runs.map(hour))
    for number in Int64(1)...72 {
      if let next = open.first(where: { $0 >= number }) {
        #expect(punctual.state.nextRun == hour(next))
      }
      punctual.runScheduler(at: hour(number))
    }
    #expect(punctual.firedHours == runs && punctual.state.skipped == 72 - runs.count)

    var (each, latest) = (try fresh(.each), try fresh())
    each.runUntilIdle(at: end)
    #expect(each.firedHours == runs && each.state.skipped == punctual.state.skipped)
    latest.runUntilIdle(at: end)
    #expect(latest.fired == ["\(hour(runs[runs.count - 1])) for \(runs.count)"])
    #expect(try latest.skips.map(\.count).reduce(0, +) == 72)

    var past = try fresh()
    try past.backfill(until: end)
    #expect(past.firedHours == open)
    try past.backfill(until: end, runsExcluded: true)
    #expect(past.firedHours.sorted() == Array(1...72))
  }

  @Test(arguments: [
    ("America/New_York", "2026-03-08", "2026-03-08T05:00:00Z", UInt64(23)),
    ("Europe/Berlin", "10-25", "2026-10-24T22:00:00Z", 25),
    ("", "12-31..01-01 New Year", "2026-12-30T23:00:00Z", 48),
  ])
  func aDayIsAsLongAsItsZoneMakesIt(zone: String, day: String, start: String, hours: UInt64) throws
  {
    var leader = try Self.hourly(Calendar(name: "c", zone: zone, days: [day])) {
      $0.zone = "Europe/Berlin"
    }
    leader.runUntilIdle(at: time("2027-02-01T00:30:00Z"))
    let skip = try #require(try leader.skips.first { $0.reason == .excluded })
    #expect(skip.count == hours && skip.range?.startTime == time(start))
  }

  @Test func aChangedCalendarVoidsWhatIsUnderWay() throws {
    var leader = try Self.hourly(Calendar(name: "c"))
    let planned = leader.scheduler.decide(about: leader.machine, now: hour(1), fires: true).commands
    leader.send(
      .updateCalendar, UpdateCalendarRequest(calendar: Calendar(name: "c", days: ["03-01"])))
    leader.runUntilIdle(at: hour(0))
    leader.apply(planned, at: hour(1))
    leader.run(1...2)
    #expect(planned.count == 1 && leader.state.nextRun == hour(24))
    leader.send(.updateCalendar, UpdateCalendarRequest(calendar: Calendar(name: "c")))
    leader.run(3...3)
    #expect(try leader.firedHours == [3] && leader.history == ["EXCLUDED 1-2 ×2"])
  }

  @Test func theRunForAnOutageIsNeitherExcludedNorSkipped() throws {
    var leader = SchedulerTests.hourly { $0.exclusions = [Self.night] }
    leader.skip([3, 5])
    leader.runUntilIdle(at: hour(5) + .minutes(30))
    #expect(leader.firedHours == [1] && leader.state.skipped == 4)
  }

  @Test func windowsThatCoverAllTimeEndEveryWalk() throws {
    var leader = SchedulerTests.hourly {
      $0.exclusions = [ExclusionWindow(cron: "* * * * *", span: .minutes(1))]
    }
    #expect(leader.state.nextRun == .distantFuture)
    leader.runUntilIdle(at: hour(11_000))
    try leader.backfill(until: hour(11_000))
    #expect(leader.fired.isEmpty && leader.state.skipped == 11_000)
  }

  @Test(arguments: [("0 * * * *", 2_050), ("0 0 29 2 *", 2_150)])
  func aPreviewGivesUpWhereTheLeaderDoes(cron: String, year: Int) throws {
    let leader = try Self.hourly(Calendar(name: "c", days: ["2020-01-01..\(year)-01-01"])) {
      $0.timing = .cron(cron)
    }
    let preview = SchedulePreview(
      of: leader.state, in: .utc, after: hour(0), count: 1, now: hour(0))
    #expect(leader.state.nextRun == .distantFuture)
    #expect(preview.runs.isEmpty && preview.isCutShort && !preview.ends)
  }

  @Test func theHoursOfAWeekendAreOneWindow() {
    var leader = SchedulingLeader()
    let weekend = ExclusionWindow(cron: "0 * * * SAT,SUN", span: .hours(1))
    leader.send(.updateQueue, UpdateQueueRequest(queue: Queue(name: "default", windows: [weekend])))
    leader.runUntilIdle(at: time("2026-03-07T00:00:00Z"))
    #expect(leader.machine.soonestWakeUp == time("2026-03-09T00:00:00Z"))
  }

  @Test func nothingStartsInAWindowOfItsQueue() throws {
    var leader = SchedulingLeader()
    var hello = Hello(name: "w", capacity: 9)
    hello.anyHandler = true
    leader.send(.openSession, OpenSessionRequest(hello: hello))
    leader.send(.enqueue, EnqueueRequest(job: "work"))
    let free = leader.machine.allSessions.map { FreeSession(session: $0.id, credits: 1) }
    let pairs = leader.machine.readyWork(for: free, limit: 1)
    let grant = Command(CommandHeader(.grant), body: GrantCommand(pairs: pairs).encoded())
    func starts(at time: Instant, after commands: [Command] = []) -> Bool {
      var copy = leader
      copy.apply(commands + [grant], at: time)
      return copy.machine.counts.running == 1
    }
    leader.send(
      .updateQueue, UpdateQueueRequest(queue: Queue(name: "default", windows: [Self.night])))
    #expect(!starts(at: hour(3)))
    leader.runUntilIdle(at: hour(1))
    #expect(starts(at: hour(2) - .microseconds(1)) && !starts(at: hour(2)))
    leader.runUntilIdle(at: hour(2))
    #expect(leader.machine.soonestWakeUp == hour(5))
    // The opening is computed in time, and applied only in a later window.
    let opening = leader.scheduler.decide(about: leader.machine, now: hour(5), fires: false)
      .commands
    #expect(starts(at: hour(5), after: opening) && !starts(at: hour(4), after: opening))
    #expect(!starts(at: hour(51), after: opening))
    leader.scheduler = Scheduler()
    leader.runUntilIdle(at: hour(51))
    #expect(!starts(at: hour(52)) && leader.machine.soonestWakeUp == hour(53))
    leader.send(.updateQueue, UpdateQueueRequest(queue: Queue(name: "default")))
    #expect(starts(at: hour(52)) && leader.machine.soonestWakeUp == nil)
  }
}
