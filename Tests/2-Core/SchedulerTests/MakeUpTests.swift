import Definitions
import Leader
import Messages
import StateMachine
import TestKit
import Testing
import Units

@testable import Scheduler

/// What runs after a freeze, a restore and a pause.
@Suite struct MakeUpTests {
  @Test(arguments: [(Schedule.CatchUp.latest, [Int64(4)]), (.each, [1, 2, 3, 4]), (.nothing, [])])
  func aFreezeIsMadeUpOnceByTheCatchUpPolicy(catchUp: Schedule.CatchUp, hours: [Int64]) throws {
    var leader = SchedulerTests.hourly { ($0.catchUp, $0.catchUpLimit) = (catchUp, 3) }
    leader.send(.freeze, FreezeRequest(scope: .schedules, filter: "job = work"))
    leader.send(.freeze, FreezeRequest())
    leader.run(1...1)
    leader.runUntilIdle(at: hour(4) + .minutes(30))
    let ids = try leader.freezes.map(\.id)
    leader.send(.unfreeze, UnfreezeRequest(freeze: ids[0], makeUp: true))
    #expect(leader.fired.isEmpty)
    // The limit applies to each request, and the other times stay owed.
    leader.send(.unfreeze, UnfreezeRequest(freeze: ids[1], makeUp: true))
    let first = UInt64(min(3, hours.count))
    #expect(leader.fired.count == first)
    for id in [ids[0], ids[1], ids[0]] {
      leader.send(.unfreeze, UnfreezeRequest(freeze: id, makeUp: true))
    }
    #expect(
      try leader.firedHours == hours
        && leader.freezes.map(\.madeUp) == [UInt64(hours.count) - first, first])
  }

  @Test func manySchedulesAreMadeUpOverSeveralEntries() throws {
    var leader = SchedulingLeader()
    for number in 0..<250 {
      leader.schedule(.cron("0 * * * *"), at: hour(0)) { $0.name = "s\(number)" }
    }
    leader.send(.freeze, FreezeRequest(untilTime: hour(2)))
    leader.run(1...1)
    leader.send(.unfreeze, UnfreezeRequest(freeze: try leader.freezes[0].id, makeUp: true))
    #expect(leader.fired.count == 100)
    for second in Int64(1)...3 { leader.runUntilIdle(at: hour(1) + .seconds(second)) }
    #expect(Set(leader.creationRecords.map(\.schedule)).count == 250 && leader.fired.count == 250)
  }

  @Test func aFreezeOfOthersDoesNotSplitAnOutage() {
    var leader = SchedulerTests.hourly()
    leader.send(.freeze, FreezeRequest(filter: "name != work", untilTime: hour(3)))
    leader.runUntilIdle(at: hour(5) + .minutes(30))
    #expect(leader.fired == ["\(hour(5)) for 5"])
  }

  @Test(arguments: [
    (ReleaseRequest.MakeUp.nothing, [Int64(5)]), (.latest, [3, 5]), (.each, [1, 2, 3, 5]),
    (.unspecified, [2, 3, 5]),
  ])
  func aReleaseChoosesWhatIsMadeUp(choice: ReleaseRequest.MakeUp, hours: [Int64]) {
    var leader = restored()
    let now = hour(3) + .seconds(5)
    leader.send(.release, ReleaseRequest(validateOnly: true, makeUp: choice), at: now)
    #expect(leader.machine.heldSince != nil && leader.refusals.isEmpty)
    let count = leader.scheduler.undecided(of: [leader.state], through: now, zones: ZoneState())
      .first?.count
    leader.send(.release, ReleaseRequest(makeUp: choice, rerunRunning: true))
    leader.runUntilIdle(at: now + .seconds(1))
    leader.runUntilIdle(at: hour(5) + .minutes(30))
    #expect(count == 3 && leader.firedHours == hours)
  }

  @Test(arguments: [
    (ReleaseRequest.MakeUp.each, Int64(2), [Int64(3), 4]), (.unspecified, 2, [3, 4]),
    (.latest, 1, [4]), (.nothing, 2, []), (.unspecified, 4, []),
  ])
  func runsUpToTheLossAreNotRepeated(choice: ReleaseRequest.MakeUp, loss: Int64, hours: [Int64])
    throws
  {
    var leader = restored()
    let request = ReleaseRequest(makeUp: choice, rerunRunning: true, lossTime: hour(loss))
    leader.send(.release, request, at: hour(4) + .seconds(5))
    leader.runUntilIdle(at: hour(4) + .seconds(6))
    #expect(leader.firedHours == hours)
    #expect(try leader.history.contains { $0.hasPrefix("ALREADY_RAN 1-\(loss) ×\(loss)") })
  }

  @Test func aReleaseOfEachMissedRunSkipsNoRunForOverlap() {
    var leader = restored { $0.overlap = .skip }
    let now = hour(3) + .minutes(59)
    leader.send(.release, ReleaseRequest(makeUp: .each, rerunRunning: true), at: now)
    leader.runUntilIdle(at: now + .seconds(1))
    leader.runUntilIdle(at: hour(4))
    #expect(leader.firedHours == [1] && leader.state.skipped == 0)
    #expect(leader.state.buffered.map(\.due) == [hour(2), hour(3), hour(4)])
  }

  @Test(arguments: [1, 50]) func aForecastDoesNotCountFrozenRunsTowardMaxRuns(size: Int) throws {
    var leader = SchedulerTests.hourly { $0.maxRuns = 2 }
    leader.send(.freeze, FreezeRequest(untilTime: hour(3)))
    let forecast = try leader.forecast(from: hour(1), until: hour(9), size: size)
    leader.run(1...8)
    #expect(forecast.last?.due == hour(4) && leader.firedHours == [3, 4])
  }

  @Test func runsBeforeTheLossCountTowardMaxRuns() {
    var leader = restored { ($0.maxRuns, $0.catchUp) = (3, .each) }
    leader.send(.release, ReleaseRequest(rerunRunning: true, lossTime: hour(2)), at: hour(5))
    leader.runUntilIdle(at: hour(5) + .minutes(30))
    #expect(leader.firedHours == [3])
  }

  private func restored(_ change: (inout Schedule) -> Void = { _ in }) -> SchedulingLeader {
    var leader = SchedulerTests.hourly(change)
    let recover = RecoverCommand(
      .restore, from: ClusterID(high: 1, low: 1), index: LogIndex(3), term: Term(1),
      member: MemberRecord(node: NodeID(4), name: "n4", address: "x:4"), done: hour(0), note: "",
      holds: true)
    leader.apply([Command(CommandHeader(.recover), body: recover.encoded())], at: hour(0))
    return leader
  }

  @Test func aPauseEndsAtItsTimeEvenInAnOutage() throws {
    var leader = SchedulerTests.hourly { $0.catchUp = .each }
    leader.send(.pauseSchedule, PauseScheduleRequest(schedule: "s", untilTime: hour(3)))
    #expect(leader.machine.soonestWakeUp == hour(1))
    #expect(try leader.forecast(from: hour(1), until: hour(5)).map(\.due) == [hour(3), hour(4)])
    leader.runUntilIdle(at: hour(4) + .minutes(30))
    #expect(try leader.firedHours == [3, 4] && leader.history == ["PAUSED 1-3 ×0"])
  }
}
