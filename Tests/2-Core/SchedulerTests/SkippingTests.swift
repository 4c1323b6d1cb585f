import Definitions
import Leader
import Messages
import StateMachine
import TestKit
import Testing
import Units

@testable import Scheduler

/// The full hour of the first day of the tests.
func hour(_ number: Int64) -> Instant { SchedulerTests.midnight + .hours(number) }

extension SchedulingLeader {
  mutating func send(_ kind: CommandKind, _ request: some WireMessage, at now: Instant? = nil) {
    let command = Command(CommandHeader(kind, principal: "test"), body: request.encoded())
    apply([command], at: now ?? machine.time)
  }

  mutating func skip(count: UInt32 = 0, _ hours: [Int64] = [], undo: Bool = false) {
    let times = hours.map(hour)
    send(
      .skipDueTimes, SkipDueTimesRequest(schedule: "s", count: count, dueTimes: times, undo: undo))
  }

  /// Decides each full hour in time.
  mutating func run(_ hours: ClosedRange<Int64>) {
    for number in hours { runUntilIdle(at: hour(number)) }
  }

  var firedHours: [Int64] { creationRecords.map { ($0.due - hour(0)).milliseconds / 3_600_000 } }
}

@Suite struct SkippingTests {
  @Test func namedTimesDoNotUseUpTheCountNorAnyRun() {
    var leader = SchedulerTests.hourly { $0.maxRuns = 2 }
    leader.skip([2, 5])
    leader.skip(count: 2)
    leader.run(1...8)
    #expect(leader.firedHours == [4, 6] && leader.state.skipped == 4)
    #expect(leader.state.skipTimes.isEmpty && leader.state.skipNext == 0)
  }

  @Test func undoTakesBackTimesACountOrAll() {
    var leader = SchedulerTests.hourly()
    leader.skip([3, 4, 6])
    leader.skip(count: 3)
    leader.skip([3], undo: true)
    leader.skip(count: 2, undo: true)
    leader.run(1...5)
    leader.skip(count: 1)
    leader.skip(undo: true)
    leader.run(6...7)
    #expect(leader.firedHours == [2, 3, 5, 6, 7] && leader.refusals.isEmpty)
  }

  /// The hours 1 to 5 are missed.
  @Test(
    arguments: [
      (Schedule.CatchUp.latest, 0, [5], [4, 6], 0), (.latest, 2, [1, 5], [4, 6], 0),
      (.latest, 6, [], [], 0), (.each, 1, [3], [2, 4, 6], 1), (.each, 0, [1, 2], [3, 4, 6], 1),
      (.nothing, 1, [4, 6], [], 3),
    ] as [(Schedule.CatchUp, UInt32, [Int64], [Int64], UInt64)])
  func missedRangeLeavesOutWhatWasAskedFor(
    policy: Schedule.CatchUp, count: UInt32, named: [Int64], runs: [Int64], missed: UInt64
  ) {
    var leader = SchedulerTests.hourly { ($0.catchUp, $0.catchUpLimit) = (policy, 2) }
    if count > 0 { leader.skip(count: count) }
    if !named.isEmpty { leader.skip(named) }
    leader.runUntilIdle(at: hour(5) + .minutes(30))
    leader.run(6...6)
    #expect(leader.firedHours == runs && leader.state.missed == missed)
    #expect(leader.state.skipped == UInt64(count) + UInt64(named.count))
    // Each due time has one decision.
    let ran = leader.creationRecords.reduce(0) { $0 + $1.standsFor }
    #expect(ran + leader.state.skipped + leader.state.missed == 6)
    #expect(leader.state.skipTimes.isEmpty && leader.state.skipNext == 0)
  }

  @Test func singleMissedDueTimeIsSkipped() {
    var leader = SchedulerTests.hourly { $0.catchUp = .each }
    leader.skip([1])
    leader.runUntilIdle(at: hour(1) + .minutes(30))
    #expect(leader.fired.isEmpty && leader.state.skipped == 1 && leader.state.missed == 0)
  }

  @Test func requestOvertakesACommandThatWasComputedBeforeIt() {
    var leader = SchedulerTests.hourly()
    let now = hour(2) + .minutes(30)
    let old = leader.scheduler.decide(about: leader.machine, now: now, fires: true).commands
    leader.skip([2])
    leader.apply(old, at: now)
    leader.runUntilIdle(at: now)
    #expect(leader.firedHours == [1])
  }

  @Test func timesThatAnEditMadeStaleSkipNothing() {
    var leader = SchedulerTests.hourly()
    leader.skip([1, 3, 6])
    var edit = Schedule(name: "s", job: "work")
    edit.timing = .cron("0 */2 * * *")
    leader.send(.updateSchedule, UpdateScheduleRequest(schedule: edit, updateMask: ["cron"]))
    leader.runUntilIdle(at: hour(5))
    leader.run(6...8)
    #expect(leader.creationRecords.map(\.standsFor) == [2, 1] && leader.firedHours == [4, 8])
    #expect(leader.state.skipped == 1)
  }

  @Test func strayTimeNamesItsNeighbours() {
    let leader = SchedulerTests.hourly { $0.endTime = hour(3) }
    func stray(_ times: Instant...) -> StrayTime? {
      StrayTime(among: times, of: leader.state, zones: leader.machine.zones)
    }
    #expect(stray(hour(1), hour(3)) == nil)
    #expect(stray(hour(1), hour(1) + .seconds(1))?.place == 1)
    #expect(stray(hour(1) + .microseconds(1))?.nearest == [hour(1), hour(2)])
    #expect(stray(hour(0) + .minutes(1))?.nearest == [hour(1)])
    #expect(stray(hour(9))?.nearest == [hour(3)])
  }
}
