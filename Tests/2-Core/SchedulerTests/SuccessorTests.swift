import Definitions
import Messages
import StateMachine
import TestKit
import Testing
import Units

@testable import Scheduler

/// A new leader takes over and knows only the replicated state.
@Suite struct SuccessorTests {
  /// Bug 23: a new leader computes the next due time from the current time. What fell due without a
  /// leader is then skipped silently, or nothing falls due ever again. The right start is the last
  /// due time that was decided, which is replicated.
  @Test(arguments: [1, 2, 7]) func bug23NewLeaderContinuesAfterTheLastDecidedTime(gap: Int) {
    var leader = SchedulingLeader()
    leader.schedule(.cron("*/10 * * * * *"), at: SchedulerTests.midnight) {
      $0.catchUp = .each
    }
    leader.runUntilIdle(at: SchedulerTests.midnight)
    leader.runUntilIdle(at: SchedulerTests.midnight + .seconds(10))
    // The first successor begins some due times later, and a second one takes over in the middle of
    // its work.
    let back = SchedulerTests.midnight + .seconds(Int64(10 + 10 * gap))
    leader.scheduler = Scheduler()
    leader.runScheduler(at: back)
    leader.scheduler = Scheduler()
    leader.runUntilIdle(at: back)
    leader.runUntilIdle(at: back + .seconds(10))
    #expect(leader.refusals.isEmpty)
    let due = (1...(gap + 2)).map { "\(SchedulerTests.midnight + .seconds(Int64(10 * $0)))" }
    #expect(leader.fired == due)
    #expect(leader.state.missed == 0)
    #expect(leader.state.next == back + .seconds(20))
  }

  /// A scheduler that was created after the schedule, and has never run, fires all the same.
  @Test func bug23NewLeaderKeepsFiring() {
    var leader = SchedulerTests.hourly()
    for hour in 1...5 {
      leader.scheduler = Scheduler()
      leader.runUntilIdle(at: SchedulerTests.midnight + .hours(Int64(hour)))
    }
    #expect(leader.fired.count == 5)
    #expect(
      leader.scheduler.decide(about: leader.machine, now: leader.machine.time, fires: true)
        .wakeUp == SchedulerTests.midnight + .hours(6))
  }
}
