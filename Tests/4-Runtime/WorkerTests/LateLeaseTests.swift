import Sandbox
import Testing
import Units

@testable import Worker

/// What follows an outage of the cluster.
@Suite struct LateLeaseTests {
  @Test(arguments: [(Int64(0), Outcome.failed), (9_000, .interrupted)])
  func startThatIsRefusedForLackOfALeaseUsesUpNoTry(_ silence: Int64, _ outcome: Outcome) {
    var worker = SimulatedWorker.connected()
    worker.now = worker.now + .milliseconds(silence)
    worker.lease(5)
    worker.step(.report(.refused(attempt: 5, message: "refused")))
    worker.acceptLogs()
    let ends = worker.state.changes.compactMap { pending -> Outcome? in
      if case .end(let report) = pending.change { report.failure?.outcome } else { nil }
    }
    #expect(ends == [outcome])
  }

  @Test(arguments: [(Int64(100), 0), (4_000, 1)])
  func lateWelcomeIsFollowedByABeatAtOnce(_ delay: Int64, _ beats: Int) {
    var worker = SimulatedWorker()
    worker.step(.report(.ready(enforced: [], unenforced: [])))
    worker.now = worker.now + .milliseconds(delay)
    worker.welcome()
    #expect(worker.beats.count == beats)
  }
}
