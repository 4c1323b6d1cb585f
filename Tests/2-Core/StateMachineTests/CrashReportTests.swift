import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// `CloseSessionRequest.crash`.
@Suite struct CrashReportTests {
  private static let report = CrashReport(evidence: .rebooted, name: "on-h", host: "h", process: 7)

  /// Starts an attempt with `without_contact` on a worker of the principal `w`.
  private func start(
    _ node: inout SingleNode, onLost: RetryPolicy.OnLost = .unspecified
  ) throws -> Grant {
    _ = node.job("long") {
      $0.timeouts = Timeouts(withoutContact: .hours(1))
      $0.retry?.onLost = onLost
    }
    _ = node.enqueue("long")
    let session = node.worker(on: "h", by: "w") { $0.process = 7 }
    return try #require(node.dispatch([session]).first)
  }

  @discardableResult
  private func close(
    _ grant: Grant, _ node: inout SingleNode, _ crash: CrashReport = report, by who: String = "w"
  ) -> CommandOutcome {
    var request = CloseSessionRequest(session: grant.session.text, reason: "the host rebooted")
    request.crash = crash
    return node.send(.closeSession, request, principal: who)
  }

  private func execution(_ grant: Grant, _ node: SingleNode) throws -> Execution {
    let request = GetExecutionRequest(execution: grant.execution.text)
    return try #require(node.query(.getExecution, request).message(Execution.self))
  }

  @Test func failureNamesTheReboot() throws {
    var node = SingleNode()
    close(try start(&node, onLost: .fail), &node)
    let health = node.machine.alerts(at: node.clock).jobs.unhealthy.first?.health
    #expect(health?.message.hasSuffix("lost its worker on h: the host rebooted.") == true)
  }

  @Test(arguments: [CrashReport.Evidence.processesGone, .rebooted])
  func attemptIsLostAtOnceAndItsLeaseIsFenced(evidence: CrashReport.Evidence) throws {
    var node = SingleNode()
    let grant = try start(&node)
    let successor = node.worker(on: "h", by: "w") { $0.process = 8 }
    var crash = Self.report
    crash.evidence = evidence
    #expect(close(grant, &node, crash).isSuccess)
    #expect(node.machine.allSessions.map(\.id) == [successor])
    let attempts = try execution(grant, node).attempts
    #expect(attempts.map(\.outcome) == [.lost] && attempts.map(\.reason) == ["the host rebooted"])
    #expect(!node.complete(grant).isSuccess)
    #expect(node.dispatch([successor]).map(\.attempt) == [2])
    // The first answer may have been lost.
    #expect(close(grant, &node, crash).isSuccess && node.output.changes.isEmpty)
    try node.expectSameAfterRestart()
  }

  @Test func executionEndsIfItMustNotRunAgainOrWasCancelled() throws {
    for (isCancelled, state) in [(false, Execution.State.failed), (true, .cancelled)] {
      var node = SingleNode()
      let grant = try start(&node, onLost: .fail)
      if isCancelled {
        node.send(.cancelExecution, CancelExecutionRequest(execution: grant.execution.text))
      }
      close(grant, &node)
      #expect(try execution(grant, node).state == state)
    }
  }

  @Test func reportAboutAnotherWorkerChangesNothing() throws {
    var node = SingleNode()
    let grant = try start(&node)
    var others = [Self.report, Self.report, Self.report]
    (others[0].name, others[1].host, others[2].process) = ("other", "other", 8)
    for crash in others {
      #expect(close(grant, &node, crash).isSuccess && node.output.changes.isEmpty, "\(crash)")
    }
    var crash = Self.report
    crash.evidence = .unspecified
    #expect(close(grant, &node, crash).failure?.violations.first?.field == "crash.evidence")
    #expect(node.machine.holder(of: grant.execution) == grant.session)
  }

  @Test func workerWithTheSameNameAndAnotherBootIDEndsNothing() throws {
    var node = SingleNode()
    let grant = try start(&node)
    for boot in ["1", "2"] { node.worker(on: "h", by: "w") { $0.capabilities?.bootId = boot } }
    #expect(node.machine.holder(of: grant.execution) == grant.session)
  }

  @Test func onlyTheSessionsOwnerMayReportItsCrash() throws {
    var node = SingleNode.withTwoTeams()
    for who in ["w", "other"] { node.grant(who, .worker) }
    let grant = try start(&node)
    #expect(close(grant, &node, by: "other").reason == .permissionDenied)
    #expect(node.machine.holder(of: grant.execution) == grant.session)
    #expect(close(grant, &node).isSuccess && node.machine.holder(of: grant.execution) == nil)
    #expect(node.audited.map { [$0.method, $0.note] } == [["CloseSession", "the host rebooted"]])
  }
}
