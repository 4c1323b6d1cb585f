import Messages
import Testing
import Units

@testable import Control

/// When `worker drain --wait` ends, and how.
@Suite struct DrainWatchTests {
  private static func worker(_ state: Worker.State, busy: UInt32, since: Int64 = 5) -> Worker {
    Worker(name: "n2", state: state, busy: busy, createTime: Instant(seconds: since))
  }

  private static let silence = DrainWatch.Observation.unanswered(
    Problem("no leader", status: .noLeader))

  /// The exit status; nil while it waits.
  private func status(
    _ observations: [DrainWatch.Observation], after seconds: Int64, limit: TimeSpan? = nil
  ) -> Int32? {
    var watch = DrainWatch(Self.worker(.draining, busy: 2), limit: limit, at: .epoch)
    for observation in observations { watch.observe(observation, at: Instant(seconds: 1)) }
    do { return try watch.isDone(at: Instant(seconds: seconds)) ? 0 : nil } catch {
      return error.status.rawValue
    }
  }

  @Test func endsWhenNothingRunsOrTheTimeIsUp() {
    #expect(status([], after: 100_000) == nil)
    #expect(status([], after: 60, limit: .minutes(1)) == 75)
    #expect(
      status([.worker(Self.worker(.drained, busy: 0))], after: 61, limit: .minutes(1)) == 0)
  }

  @Test func outlastsAnElectionButNotALostCluster() {
    #expect(status([Self.silence], after: 29) == nil)
    #expect(status([Self.silence], after: 30) == 2)
    #expect(status([Self.silence], after: 600, limit: .hours(1)) == nil)
    #expect(status([Self.silence, .worker(Self.worker(.drained, busy: 0))], after: 40) == 0)
  }

  @Test func aWorkerThatHasGoneRunsNothingUnlessItIsBack() {
    #expect(status([.gone(namesakes: [])], after: 2) == 0)
    #expect(
      status([.gone(namesakes: [Self.worker(.active, busy: 1, since: 4)])], after: 2) == 0)
    #expect(
      status([.gone(namesakes: [Self.worker(.active, busy: 0, since: 6)])], after: 2) == 1)
    #expect(status([.worker(Self.worker(.active, busy: 0))], after: 2) == 1)
  }
}
