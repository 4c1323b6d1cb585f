import Definitions
import Messages
import StateMachine
import TestKit
import Testing
import Units

@testable import Scheduler

@Suite struct SchedulerTests {
  static let midnight = time("2026-03-01T00:00:00Z")

  /// A schedule for each full hour, created at midnight.
  static func hourly(_ change: (inout Schedule) -> Void = { _ in }) -> SchedulingLeader {
    var leader = SchedulingLeader()
    leader.schedule(.cron("0 * * * *"), at: midnight, change)
    leader.runUntilIdle(at: midnight)
    return leader
  }

  @Test func computesTheNextDueTimeAndWakesForIt() {
    var leader = SchedulerTests.hourly()
    #expect(leader.refusals.isEmpty)
    #expect(leader.state.next == time("2026-03-01T01:00:00Z"))
    let decisions = leader.runScheduler(at: time("2026-03-01T00:59:59Z"))
    #expect(decisions.commands.isEmpty)
    #expect(decisions.wakeUp == time("2026-03-01T01:00:00Z"))
    leader.runUntilIdle(at: time("2026-03-01T01:00:00Z"))
    #expect(leader.fired == ["2026-03-01T01:00:00.000000Z"])
    #expect(leader.state.next == time("2026-03-01T02:00:00Z"))
  }

  @Test func firesNothingWhileTheClockIsOff() {
    var leader = SchedulerTests.hourly()
    let now = time("2026-03-01T01:00:01Z")
    let decisions = leader.scheduler.decide(about: leader.machine, now: now, fires: false)
    #expect(decisions.commands.isEmpty)
    leader.runUntilIdle(at: now)
    #expect(leader.fired.count == 1)
  }

  @Test func restoredClusterFiresNothingUntilReleased() {
    var leader = SchedulerTests.hourly { $0.catchUp = .latest }
    var now = time("2026-03-01T00:30:00Z")
    let member = MemberRecord(node: NodeID(2), name: "n", address: "a")
    let recover = RecoverCommand(
      .restore, from: ClusterID(high: 1, low: 1), index: LogIndex(3), term: Term(1),
      member: member, done: now, note: "", holds: true)
    leader.apply([Command(CommandHeader(.recover), body: recover.encoded())], at: now)
    #expect(leader.machine.heldSince == now)
    now = time("2026-03-01T04:10:00Z")
    let decisions = leader.runScheduler(at: now)
    #expect(decisions.commands.isEmpty)
    #expect(decisions.wakeUp == nil)
    // A fire command that an earlier leader proposed has no effect either.
    var fire = FireCommand(
      schedule: leader.state.id, number: leader.state.number, zones: .zero,
      due: time("2026-03-01T01:00:00Z"), through: time("2026-03-01T04:00:00Z"), count: 4,
      next: time("2026-03-01T05:00:00Z"))
    fire.pieces = [TimePiece(TimeSeries(hour(1), step: .hours(1), count: 4))]
    leader.apply([Command(CommandHeader(.fire), body: fire.encoded())], at: now)
    #expect(leader.fired.isEmpty)
    let release = ReleaseRequest(rerunRunning: true).encoded()
    leader.apply([Command(CommandHeader(.release), body: release)], at: now)
    #expect(leader.refusals.isEmpty && leader.machine.heldSince == nil)
    leader.runUntilIdle(at: now)
    #expect(leader.fired == ["2026-03-01T04:00:00.000000Z for 4"])
  }

  struct Case: CustomTestStringConvertible, Sendable {
    var name: String
    var cron = "0 * * * *"
    var policy: Schedule.CatchUp
    var limit: UInt32 = 0
    var window: TimeSpan?
    /// The leader runs the scheduler again at this time.
    var now: String
    var fired: [String]
    var missed: UInt64 = 0
    var next: String
    var testDescription: String { name }
  }

  static let cases: [Case] = [
    Case(
      name: "late within the lateness, whatever the policy", policy: .nothing,
      now: "2026-03-01T01:01:00Z", fired: ["01:00:00"], next: "02:00:00"),
    Case(
      name: "beyond the lateness it is missed", policy: .nothing, now: "2026-03-01T01:01:01Z",
      fired: [], missed: 1, next: "02:00:00"),
    Case(
      name: "latest: one run for all", policy: .latest, now: "2026-03-01T05:30:00Z",
      fired: ["05:00:00 for 5"], next: "06:00:00"),
    Case(
      name: "latest: what is only late fires on its own", policy: .latest,
      now: "2026-03-01T05:00:30Z", fired: ["04:00:00 for 4", "05:00:00"], next: "06:00:00"),
    Case(
      name: "each: every one, oldest first", policy: .each, now: "2026-03-01T03:30:00Z",
      fired: ["01:00:00", "02:00:00", "03:00:00"], next: "04:00:00"),
    Case(
      name: "each: at most so many", policy: .each, limit: 2, now: "2026-03-01T05:30:00Z",
      fired: ["01:00:00", "02:00:00"], missed: 3, next: "06:00:00"),
    Case(
      name: "each: within the window", policy: .each, window: .hours(2),
      now: "2026-03-01T05:30:00Z", fired: ["04:00:00", "05:00:00"], missed: 3, next: "06:00:00"),
    Case(
      name: "nothing: a range with a count", policy: .nothing, now: "2026-03-01T05:30:00Z",
      fired: [], missed: 5, next: "06:00:00"),
    Case(
      name: "late by seconds: each in its turn", cron: "*/10 * * * * *", policy: .latest,
      now: "2026-03-01T00:00:35Z", fired: ["00:00:10", "00:00:20", "00:00:30"],
      next: "00:00:40"),
    Case(
      name: "a second's cadence over a day is one run", cron: "* * * * * *", policy: .latest,
      now: "2026-03-01T23:00:00Z",
      fired: ["22:58:59 for 82739"]
        + (0...60).map {
          "\($0 == 60 ? "23:00:00" : $0 == 0 ? "22:59:00" : "22:59:\($0 < 10 ? "0" : "")\($0)")"
        },
      next: "23:00:01"),
  ]

  @Test(arguments: cases) func catchUpPolicyDecidesWhichLateRunsFire(_ item: Case) {
    var leader = SchedulingLeader()
    leader.schedule(.cron(item.cron), at: SchedulerTests.midnight) { schedule in
      schedule.catchUp = item.policy
      schedule.catchUpLimit = item.limit
      schedule.catchUpWindow = item.window
    }
    leader.runUntilIdle(at: SchedulerTests.midnight)
    leader.runUntilIdle(at: time(item.now))
    #expect(leader.refusals.isEmpty)
    let expected = item.fired.map { text -> String in
      let parts = text.split(separator: " ", maxSplits: 1)
      return "2026-03-01T\(parts[0]).000000Z" + (parts.count > 1 ? " \(parts[1])" : "")
    }
    #expect(leader.fired == expected)
    #expect(leader.state.missed == item.missed)
    #expect(leader.state.next == time("2026-03-01T\(item.next)Z"))
  }

  @Test func dueTimesOfAllSchedulesFireInOrder() {
    var leader = SchedulingLeader()
    for (name, cron) in [("a", "*/30 * * * * *"), ("b", "*/20 * * * * *")] {
      leader.schedule(.cron(cron), at: SchedulerTests.midnight) { $0.name = name }
    }
    leader.runUntilIdle(at: SchedulerTests.midnight)
    leader.runUntilIdle(at: time("2026-03-01T00:00:45Z"))
    let due = leader.creationRecords.map(\.due)
    #expect(due.count == 3)
    #expect(due == due.sorted())
  }

  @Test func fireCommandForAChangedScheduleHasNoEffect() {
    var leader = SchedulerTests.hourly()
    let now = time("2026-03-01T01:00:00Z")
    let fires = leader.scheduler.decide(about: leader.machine, now: now, fires: true).commands
    #expect(fires.map(\.header.kind) == [.fire])
    // The pause comes first in the log, so the fire command has no effect.
    let pause = PauseScheduleRequest(schedule: leader.state.id.text).encoded()
    leader.apply([Command(CommandHeader(.pauseSchedule), body: pause)] + fires, at: now)
    #expect(leader.refusals.isEmpty)
    #expect(leader.fired.isEmpty)
    // A fire command that is applied twice fires once.
    var again = SchedulerTests.hourly()
    let twice = again.scheduler.decide(about: again.machine, now: now, fires: true).commands
    again.apply(twice + twice, at: now)
    #expect(again.fired.count == 1)
  }

  @Test func stampedTimeDecidesWhetherADueTimeIsMissed() {
    // The command was computed in time, but its entry was stamped too late.
    for (policy, fired) in [(Schedule.CatchUp.nothing, 0), (.latest, 1), (.each, 1)] {
      var leader = SchedulerTests.hourly { $0.catchUp = policy }
      leader.runScheduler(
        at: time("2026-03-01T01:00:59Z"), stamp: time("2026-03-01T01:01:02Z"))
      #expect(leader.fired.count == fired)
      #expect(leader.state.next == time("2026-03-01T02:00:00Z"))
    }
  }

  @Test func oneTimeScheduleFiresOnce() {
    var leader = SchedulingLeader()
    leader.schedule(.atTime(time("2026-03-02T12:34:56Z")), at: SchedulerTests.midnight)
    leader.runUntilIdle(at: SchedulerTests.midnight)
    #expect(leader.state.next == time("2026-03-02T12:34:56Z"))
    leader.runUntilIdle(at: time("2026-03-02T12:34:56Z"))
    #expect(leader.fired == ["2026-03-02T12:34:56.000000Z"])
    leader.runUntilIdle(at: time("2030-01-01T00:00:00Z"))
    #expect(leader.fired.count == 1)
    #expect(
      leader.scheduler.decide(
        about: leader.machine, now: time("2030-01-01T00:00:00Z"), fires: true
      ).wakeUp == nil)
  }

  @Test func startEndAndRunLimitAreRespected() {
    var leader = SchedulerTests.hourly { schedule in
      schedule.startTime = time("2026-03-01T03:00:00Z")
      schedule.endTime = time("2026-03-01T05:00:00Z")
    }
    #expect(leader.state.next == time("2026-03-01T03:00:00Z"))
    for hour in 1...9 { leader.runUntilIdle(at: time("2026-03-01T0\(hour):00:10Z")) }
    #expect(leader.creationRecords.map(\.due) == (3...5).map { time("2026-03-01T0\($0):00:00Z") })
    #expect(leader.state.next == .distantFuture)

    var limited = SchedulerTests.hourly { $0.maxRuns = 2 }
    for hour in 1...9 { limited.runUntilIdle(at: time("2026-03-01T0\(hour):00:10Z")) }
    #expect(limited.fired.count == 2)
    // The limit also holds if many due times come at once.
    var seconds = SchedulingLeader()
    seconds.schedule(.cron("* * * * * *"), at: SchedulerTests.midnight) { $0.maxRuns = 3 }
    seconds.runUntilIdle(at: SchedulerTests.midnight)
    seconds.runUntilIdle(at: time("2026-03-01T00:00:20Z"))
    #expect(seconds.fired.count == 3)
    // It also holds if all of them were missed.
    var missed = SchedulerTests.hourly {
      $0.maxRuns = 2
      $0.catchUp = .each
    }
    missed.runUntilIdle(at: time("2026-03-01T09:30:00Z"))
    #expect(missed.fired.count == 2)
  }

  @Test func delayedExecutionBecomesReadyByATick() {
    var leader = SchedulingLeader()
    let body = EnqueueRequest(job: "work", delay: .seconds(5)).encoded()
    let now = leader.machine.time
    leader.apply([Command(CommandHeader(.enqueue), body: body)], at: now)
    #expect(leader.refusals.isEmpty)
    let early = leader.runScheduler(at: now + .seconds(1))
    #expect(early.commands.isEmpty)
    let wakeUp = early.wakeUp ?? .epoch
    #expect(wakeUp >= now + .seconds(5) && wakeUp < now + .seconds(6))
    let decisions = leader.runScheduler(at: wakeUp)
    #expect(decisions.commands.map(\.header.kind) == [.tick])
    #expect(leader.runScheduler(at: wakeUp).wakeUp == nil)
  }

  @Test func intervalsCountFromTheCreationTime() {
    var leader = SchedulingLeader()
    let created = time("2026-03-01T00:00:00Z") + .seconds(17)
    leader.schedule(.interval(Interval(every: 90, unit: .minute)), at: created)
    leader.runUntilIdle(at: created)
    #expect(leader.refusals.isEmpty)
    #expect(leader.state.next == time("2026-03-01T01:30:17Z"))
  }
}
