import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// A handler that outlasts its timeout keeps its attempt, so that nothing runs beside it.
@Suite struct OverrunTests {
  /// One attempt whose timeout of a minute has just passed, and another execution behind it.
  private struct Scene {
    var inbox: Inbox
    var grant: Grant
    var node: SingleNode {
      get { inbox.node }
      set { inbox.node = newValue }
    }

    init(job: Timeouts = Timeouts(), own: Timeouts? = nil) throws {
      inbox = Inbox(version: 12)
      let made = inbox.node.job("slow") {
        ($0.timeouts, $0.concurrency) = (job, Concurrency(limit: 1))
        ($0.timeouts.orEmpty.attempt, $0.notify) = (
          .minutes(1), NotifyPolicy(to: ["ops@example.org"])
        )
      }
      try #require(made.isSuccess)
      for _ in 0..<2 { _ = inbox.node.enqueue("slow") { $0.timeouts = own } }
      grant = try #require(inbox.node.startAll().first)
      node.tick(after: .seconds(61))
    }

    var shown: Execution { node.storedExecution(grant.execution.text) }
    var outcomes: [Attempt.Outcome] { shown.attempts.map(\.outcome) }

    mutating func overrun() throws {
      let report = ProgressReport(
        execution: grant.execution.text, token: grant.token.rawValue, stopError: "still running")
      node.send(.reportProgress, ReportProgressRequest(progress: report), session: grant.session)
      try node.continueReloaded()
    }

    mutating func cancel() {
      node.send(.cancelExecution, CancelExecutionRequest(execution: grant.execution.text))
    }

    /// Whether any attempt starts after this long. The steps give each of the timers its own entry.
    mutating func startsAnother(after duration: TimeSpan) -> Bool {
      for step in [duration, .seconds(20), .seconds(2)] { node.tick(after: step) }
      return !node.startAll().isEmpty
    }
  }

  @Test func overrunHoldsTheLimitsAlertsAndItsResultCounts() throws {
    var scene = try Scene()
    try scene.overrun()
    #expect(scene.inbox.wait() == [.ranTooLong])
    #expect(scene.inbox.last?.health?.detail == "HANDLER")
    let started = scene.startsAnother(after: .minutes(30))
    #expect(!started && scene.shown.stopError == "still running" && !scene.shown.cancelling)
    scene.node.complete(scene.grant, result: "7")
    #expect(scene.outcomes == [.completed] && scene.shown.result == Bytes("7".utf8))
    #expect(scene.node.startAll().count == 1)
    #expect(scene.node.machine.health(at: scene.node.clock).unhealthy.isEmpty)
  }

  @Test func lateResultIsATimeoutWithoutAnOverrun() throws {
    var scene = try Scene()
    #expect(scene.grant.maxOverrun == .hours(1))
    scene.node.complete(scene.grant)
    #expect(scene.outcomes == [.timeout])
  }

  @Test(arguments: [nil, 0, 10] as [Int64?], [false, true])
  func waitEndsAtItsBound(minutes: Int64?, isOwn: Bool) throws {
    let timeouts = Timeouts(maxOverrun: minutes.map(TimeSpan.minutes))
    var scene = try isOwn ? Scene(own: timeouts) : Scene(job: timeouts)
    #expect(scene.grant.maxOverrun == .minutes(minutes ?? 60))
    try scene.overrun()
    if minutes != 0 {
      let started = scene.startsAnother(after: .minutes((minutes ?? 60) - 1))
      #expect(!started)
      try scene.overrun()  // A repeated report must not extend the wait.
    }
    let started = scene.startsAnother(after: .minutes(1))
    #expect(started && scene.outcomes.first == .timeout)
    try scene.node.expectSameAfterRestart()
  }

  @Test(arguments: [70, 600])
  func totalTimeoutWaitsToo(seconds: Int64) throws {
    var scene = try Scene(job: Timeouts(total: .seconds(seconds)))
    if seconds == 70 { scene.node.tick(after: .seconds(10)) }
    try scene.overrun()
    _ = scene.startsAnother(after: .minutes(20))
    #expect(scene.shown.state == .running)
    scene.node.fail(scene.grant, .timeout)
    #expect(scene.shown.state == .timeout)
  }

  @Test(arguments: [false, true])
  func cancellationIsNeverWithdrawn(isBefore: Bool) throws {
    var scene = try Scene()
    if isBefore { scene.cancel() }
    try scene.overrun()
    if !isBefore { scene.cancel() }
    #expect(scene.shown.cancelling)
    if isBefore {
      scene.node.complete(scene.grant)
    } else {
      scene.node.fail(scene.grant, .cancelled)
    }
    #expect(scene.shown.state == .cancelled)
  }

  @Test func deletionThatCancelsIsNeverWithdrawn() throws {
    var scene = try Scene()
    scene.node.send(.deleteJob, DeleteJobRequest(job: "slow", liveExecutions: .cancel))
    try scene.overrun()
    _ = scene.startsAnother(after: .seconds(1))
    #expect(scene.node.finished(scene.grant.execution) != nil)
  }

  @Test(arguments: [false, true])
  func lostWorkerOrAnOperatorEndsTheWait(isAbandoned: Bool) throws {
    var scene = try Scene()
    try scene.overrun()
    if isAbandoned {
      scene.node.send(
        .abandonExecution, AbandonExecutionRequest(execution: scene.grant.execution.text))
    } else {
      scene.node.declareLost(scene.grant.session)
    }
    let next = scene.node.dispatch([scene.node.session("other")])
    #expect(next.count == 1 && scene.outcomes.first == .lost && scene.shown.stopError.isEmpty)
  }
}
