import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// The leader judges health a moment after the facts are recorded. Nothing that happens in between may
/// lose an alert or repeat one.
@Suite struct HealthReviewTests {
  private static func waitingForTheLeader(_ change: (inout NotifyPolicy) -> Void = { _ in })
    -> Inbox
  {
    var inbox = Inbox(version: StateMachine.newestVersion, change)
    inbox.node.judgesHealth = false
    return inbox
  }

  private static func kinds(afterJudging inbox: inout Inbox) -> [NotifyPolicy.Kind] {
    inbox.node.judgesHealth = true
    inbox.node.tick(after: .milliseconds(1))
    inbox.wait()
    return inbox.received.flatMap(\.notifications).map(\.kind)
  }

  @Test(arguments: [false, true])
  func failureThatIsOverBeforeTheLeaderLooksIsReported(restarts: Bool) throws {
    var inbox = Self.waitingForTheLeader()
    inbox.node.runOnce(succeeds: false)
    inbox.node.runOnce(succeeds: true)
    #expect(inbox.node.alerts == [] && inbox.node.machine.hasUnreviewedJobs)
    if restarts { try inbox.node.continueReloaded() }
    #expect(Self.kinds(afterJudging: &inbox) == [.failed, .recovered])
    #expect(inbox.node.alerts == ["failing", "recovered"])
    #expect(inbox.received.first?.notifications.first?.error == "no")
  }

  @Test(arguments: [(1, [NotifyPolicy.Kind]()), (2, [.failed, .recovered])])
  func thresholdCountsTheFailuresOfThatTime(failures: Int, expected: [NotifyPolicy.Kind]) {
    var inbox = Self.waitingForTheLeader { $0.afterFailures = 2 }
    for _ in 0..<failures { inbox.node.runOnce(succeeds: false) }
    inbox.node.runOnce(succeeds: true)
    #expect(Self.kinds(afterJudging: &inbox) == expected)
  }

  @Test func diagnosisThatArrivesTwiceIsUsedOnce() throws {
    var inbox = Self.waitingForTheLeader()
    inbox.node.runOnce(succeeds: false)
    let command = try #require(inbox.node.machine.diagnoseJobs())
    inbox.node.apply([command])
    inbox.node.runOnce(succeeds: true)
    inbox.node.apply([try #require(inbox.node.machine.diagnoseJobs()), command])
    #expect(inbox.node.alerts == ["failing", "recovered"])
  }

  @Test(arguments: 0..<24)
  func manyRunsBetweenTwoDiagnosesKeepAFailureAndTheLastResult(seed: UInt64) throws {
    var (inbox, random) = (Self.waitingForTheLeader(), SeededGenerator(seed: seed))
    let results = [false] + (0..<3 * StateMachine.maxReviews).map { _ in random.below(3) > 0 }
    for succeeds in results { inbox.node.runOnce(succeeds: succeeds) }
    let id = try #require(inbox.node.machine.notificationState.watches.unreviewed.first)
    #expect(
      inbox.node.machine.notificationState.watches[id].reviews.count <= StateMachine.maxReviews)
    try inbox.node.continueReloaded()
    #expect(Self.kinds(afterJudging: &inbox).first == .failed)
    #expect(inbox.node.alerts.last == (results.last == true ? "recovered" : "failing"))
  }

  @Test func failureOfAJobThatIsDeletedAtOnceIsReported() {
    var inbox = Self.waitingForTheLeader()
    inbox.node.runOnce(succeeds: false)
    inbox.node.send(.deleteJob, DeleteJobRequest(job: "a"))
    #expect(!inbox.node.machine.hasUnreviewedJobs)
    #expect(Self.kinds(afterJudging: &inbox).first == .failed)
    #expect(inbox.received.first?.notifications.first?.error == "no")
  }

  @Test func problemThatBeginsBehindADiagnosisIsStillFound() throws {
    var inbox = Self.waitingForTheLeader()
    inbox.node.runOnce(succeeds: false)
    let command = try #require(inbox.node.machine.diagnoseJobs())
    _ = inbox.node.enqueue("a")
    inbox.node.apply([command])
    inbox.node.judgesHealth = true
    inbox.wait(.hours(3))
    #expect(inbox.node.alerts == ["failing", "late"])
  }
}
