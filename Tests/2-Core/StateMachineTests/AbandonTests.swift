import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct AbandonTests {
  /// An attempt on the host `dead`, whose session lives on only for it.
  private func stranded(_ change: (inout Job) -> Void = { _ in }) throws -> (SingleNode, Grant) {
    var node = SingleNode()
    _ = node.job("long") {
      $0.timeouts = Timeouts(withoutContact: .hours(1))
      change(&$0)
    }
    let session = node.join("dead")
    _ = node.enqueue("long")
    let grant = try #require(node.dispatch([session]).first)
    node.declareLost(session)
    return (node, grant)
  }

  private func abandon(
    _ grant: Grant, _ node: inout SingleNode,
    _ change: (inout AbandonExecutionRequest) -> Void = { _ in }
  ) -> CommandOutcome {
    var request = AbandonExecutionRequest(execution: grant.execution.text, reason: "no power")
    change(&request)
    return node.send(.abandonExecution, request)
  }

  @Test func abandonedAttemptIsFencedAuditedAndRunsAgainWithoutUsingARetry() throws {
    var (node, grant) = try stranded { $0.retry = RetryPolicy(retries: 0) }
    #expect(node.forget("dead").hostRule == .hostHasAttempts)
    let answer = try #require(abandon(grant, &node).message(Execution.self))
    #expect(
      answer.state == .pending && answer.warnings.first?.contains("may still be running") == true)
    // Access control is off.
    #expect(
      node.audited.map { [$0.principal, $0.method, $0.note] } == [
        ["ann", "AbandonExecution", "no power"]
      ])
    #expect(node.machine.session(grant.session) == nil && node.listedHosts() == ["dead AWAY LOST"])
    try node.continueReloaded()

    let next = try #require(node.dispatch([node.join("other")]).first)
    guard case .deferred(let late) = node.complete(grant) else {
      Issue.record("the report was applied")
      return
    }
    #expect(late.resolve(late.reads.map(node.read)).reason == .leaseLost)
    #expect(node.complete(next).isSuccess)
    let attempts = node.storedExecution(grant.execution.text).attempts
    #expect(attempts.map(\.outcome) == [.lost, .completed] && attempts[0].reason == "ABANDONED")
    #expect(attempts[0].error == "the attempt was abandoned by 'ann': no power")
  }

  @Test(arguments: ["on_lost", "cancelled before", "cancelled with it"])
  func executionThatMustNotRunAgainEnds(because: String) throws {
    var (node, grant) = try stranded { $0.retry?.onLost = because == "on_lost" ? .fail : .repeat }
    if because == "cancelled before" {
      let request = CancelExecutionRequest(execution: grant.execution.text)
      let warnings = node.send(.cancelExecution, request).message(Execution.self)?.warnings ?? []
      #expect(
        warnings.first?.contains("clusterctl execution abandon \(grant.execution.text)") == true)
    }
    let answer = abandon(grant, &node) { $0.cancel = because == "cancelled with it" }
    let stored = node.storedExecution(grant.execution.text)
    #expect(stored.state == (because == "on_lost" ? .failed : .cancelled))
    #expect(
      answer.message(Execution.self)?.state == stored.state && stored.error.contains("abandoned"))
    #expect(abandon(grant, &node).reason == .executionTerminal)
    try node.expectSameAfterRestart()
  }

  @Test func onlyTheNamedAttemptOfASilentWorkerIsAbandonedWithoutForce() throws {
    var (node, grant) = try stranded()
    #expect(abandon(grant, &node) { $0.attempt = 2 }.hostRule == .otherAttempt)
    node.send(.endSilence, Empty(), session: grant.session)
    #expect(abandon(grant, &node).hostRule == .workerInContact)
    #expect(abandon(grant, &node) { ($0.force, $0.attempt) = (true, 1) }.isSuccess)
    let isTold = node.output.leaderEffects.contains {
      if case .leaseEnded(grant.session, grant.execution, grant.token) = $0 { true } else { false }
    }
    #expect(isTold && node.machine.session(grant.session) != nil)
    #expect(abandon(grant, &node).hostRule == .notRunning)
  }

  @Test func sessionLivesOnForItsOtherAttempts() throws {
    var (node, first) = try stranded()
    node.send(.endSilence, Empty(), session: first.session)
    _ = node.enqueue("long")
    let second = try #require(node.dispatch([first.session]).first)
    node.declareLost(first.session)
    #expect(abandon(first, &node).isSuccess && node.listedHosts() == ["dead AWAY SILENT"])
    #expect(node.complete(second).isSuccess)
    #expect(
      node.forget("dead").isSuccess && node.listedHosts() == [] && node.machine.allSessions == [])
    try node.expectSameAfterRestart()
  }

  @Test func abandonedAttemptFreesItsLimitAndItsKey() throws {
    var (node, grant) = try stranded { $0.concurrency = Concurrency(limit: 1, limitPerKey: 1) }
    _ = node.enqueue("long")
    let other = node.join("other")
    #expect(node.dispatch([other]).isEmpty)
    #expect(abandon(grant, &node) { $0.cancel = true }.isSuccess)
    #expect(node.dispatch([other]).count == 1)
  }

  @Test func fleetRunEndsWhenItsStrandedHostIsAbandoned() throws {
    var node = SingleNode()
    _ = node.job("fleet") {
      ($0.target, $0.timeouts) = (Target(mode: .all), Timeouts(withoutContact: .hours(1)))
      $0.retry?.onLost = .fail
    }
    let session = node.join("dead")
    let run = node.enqueue("fleet")
    try node.settleFlows()
    let grant = try #require(node.dispatch([session]).first)
    node.declareLost(session)
    #expect(abandon(grant, &node).isSuccess)
    try node.settleFlows()
    #expect(node.flowTop(run).state == .failed)
  }
}
