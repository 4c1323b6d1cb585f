import Testing
import Units

@testable import Node

@Suite struct TrialWatchTests {
  @Test func aSupervisorThatNeverBecomesReadyIsAFailure() {
    var watch = TrialWatch()
    let (start, late) = (Monotonic.zero, Monotonic.zero + .minutes(4))
    #expect(watch.trial(at: late).failure == nil)
    watch.note(nil, at: start)
    // Supervisors that keep crashing do not reset the time.
    watch.note(nil, at: start + .minutes(2))
    #expect(watch.trial(at: start + .minutes(3)).failure == nil)
    #expect(watch.trial(at: late).failure?.contains("did not finish starting") == true)
    watch.note(WorkerTrial(), at: late)
    #expect(watch.trial(at: late + .hours(1)).failure == nil)
  }
}
