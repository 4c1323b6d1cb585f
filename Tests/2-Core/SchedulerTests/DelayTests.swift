import Messages
import StateMachine
import TestKit
import Testing
import Units

/// What a schedule says about starting later than its due times.
@Suite struct DelayTests {
  private static let midnight = time("2026-03-01T00:00:00Z")

  @Test func jitterDelaysEachRunWithinItsSpan() {
    var leader = SchedulingLeader()
    leader.schedule(.cron("0 * * * *"), at: DelayTests.midnight) { $0.jitter = .minutes(10) }
    leader.runUntilIdle(at: DelayTests.midnight)
    leader.runUntilIdle(at: DelayTests.midnight + .hours(1))
    let delays = leader.creationRecords.map { $0.notBefore - $0.due }
    #expect(delays.count == 1 && delays.allSatisfy { $0 > .milliseconds(1) && $0 <= .minutes(10) })
  }

  @Test(arguments: [(TimeSpan.minutes(1), 0), (.minutes(10), 1)])
  func latenessDecidesWhatIsMissed(lateness: TimeSpan, runs: Int) {
    var leader = SchedulingLeader()
    leader.schedule(.cron("0 * * * *"), at: DelayTests.midnight) {
      ($0.lateness, $0.catchUp) = (lateness, .nothing)
    }
    leader.runUntilIdle(at: DelayTests.midnight)
    leader.runUntilIdle(at: DelayTests.midnight + .minutes(65))
    #expect(leader.creationRecords.count == runs)
  }
}
