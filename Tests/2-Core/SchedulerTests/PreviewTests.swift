import Cron
import Messages
import StateMachine
import TestKit
import Testing
import Units

@testable import Scheduler

/// The preview names the times at which the scheduler then creates executions.
@Suite struct PreviewTests {
  private let now = time("2026-03-01T00:00:30Z")

  private func preview(
    _ leader: SchedulingLeader, after: Instant? = nil, count: Int = 6, frozenUntil: Instant = .epoch
  ) -> SchedulePreview {
    SchedulePreview(
      of: leader.state, in: .utc, after: after ?? now, count: count, now: now,
      frozenUntil: frozenUntil)
  }

  enum Case: CaseIterable, Sendable {
    case start, end, spread, maxRuns, hashed, interval, once, skips
  }

  @Test(arguments: Case.allCases)
  func showsWhatRuns(_ variant: Case) throws {
    var leader = SchedulingLeader()
    leader.schedule(.cron("0 * * * *"), at: now) { schedule in
      switch variant {
      case .start: schedule.startTime = now + .hours(30)
      case .end: schedule.endTime = now + .hours(3)
      case .spread: schedule.spread = .minutes(50)
      case .maxRuns, .skips: schedule.maxRuns = 4
      case .hashed: schedule.timing = .cron("H * * * *")
      case .interval: schedule.timing = .interval(Messages.Interval(every: 7, unit: .minute))
      case .once: schedule.timing = .atTime(now + .hours(2))
      }
    }
    if variant == .skips {
      let requests = [
        SkipDueTimesRequest(schedule: "s", count: 2),
        SkipDueTimesRequest(schedule: "s", dueTimes: [time("2026-03-01T04:00:00Z")]),
      ]
      leader.apply(
        requests.map { Command(CommandHeader(.skipDueTimes), body: $0.encoded()) }, at: now)
    }
    let shown = preview(leader)
    let later = preview(leader, after: try #require(shown.runs.first).time.due, count: 5)
    leader.runUntilIdle(at: now)
    while leader.creationRecords.count < 6, let next = leader.machine.soonestWakeUp {
      leader.runUntilIdle(at: next)
    }
    let ran = leader.creationRecords.map(\.due)
    #expect(shown.runs.map(\.time.due) == ran && later.runs.map(\.time.due) == Array(ran[1...]))
    #expect(shown.ends == (ran.count < 6) && shown.skipped.count == (variant == .skips ? 3 : 0))
  }

  @Test func frozenTimesAreLeftOutAndUseUpNoRun() {
    var leader = SchedulingLeader()
    leader.schedule(.cron("0 * * * *"), at: now) { $0.maxRuns = 2 }
    let thaw = time("2026-03-01T03:00:00Z")
    #expect(preview(leader, frozenUntil: thaw).runs.map(\.time.due) == [thaw, thaw + .hours(1)])
    #expect(preview(leader, after: thaw, frozenUntil: thaw).runs.count == 1)
  }

  @Test func spreadAddsNoRunAtTheCreationOfAnInterval() throws {
    var leader = SchedulingLeader()
    leader.schedule(.cron("@every 1h"), at: now + .milliseconds(250)) { $0.spread = .minutes(50) }
    let shift = DueCalendar.shift(of: leader.state)
    try #require(shift > .zero)
    let first = now + .hours(1) + shift
    var calendar = DueCalendar()
    #expect(calendar.nextDue(of: leader.state).next == first)
    #expect(calendar.last(of: leader.state, before: first) == nil)
    #expect(calendar.count(of: leader.state, after: now, through: first) == 1)
    #expect(preview(leader).runs.first?.time.due == first)
  }
}
