import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Hosts that fail a test or a login.
extension AddedHostTests {
  @Test mutating func unreachableHostHoldsItsWorkAndAlertsUntilATestSucceeds() throws {
    let id = try run()
    let first = try node.startPart()
    end(first, .failed, reason: "NOT_STARTED", by: gate)
    node.tick(after: .milliseconds(1))
    #expect(host("web1").state == .online)
    node.fail(try node.startPart())
    #expect(host("web1").connectionTest?.error == "the connection test of host 'web1' failed: no")
    #expect(node.machine.absentHosts.map(\.name) == ["web1"])
    node.tick(after: .seconds(5))
    #expect(try places().isEmpty)
    node.tick(after: .seconds(6))
    node.complete(try node.startPart())
    #expect(node.machine.absentHosts.isEmpty)
    #expect(try node.startPart().execution == id)
  }

  @Test mutating func newWorkFindsAHostThatHasReturnedAfterALongAbsence() throws {
    add("web1")
    for _ in 0..<5 {
      node.fail(try node.startPart())
      node.tick(after: .minutes(16))
    }
    node.fail(try node.startPart())
    node.tick(after: .minutes(1))
    #expect(try places().isEmpty)
    let id = try run()
    node.tick(after: .milliseconds(1))
    node.complete(try node.startPart())
    #expect(try node.startPart().execution == id)
  }

  private mutating func failLogin(_ grant: Grant) {
    var fail = Fail(
      execution: grant.execution.text, token: grant.token.rawValue, reason: "NOT_STARTED")
    fail.exitCode = LauncherName.unreachableStatus
    node.send(.fail, FailExecutionRequest(session: gate.text, fail: fail))
    node.tick(after: .milliseconds(1))
  }

  @Test mutating func failedLoginUsesNoRetryAndHoldsTheOtherRuns() throws {
    let first = try run { $0.retry = RetryPolicy(retries: 0, onLost: .fail) }
    let grant = try node.startPart()
    let second = try node.newExecution("a")
    failLogin(grant)
    let tests = node.startAll()
    #expect(tests.count == 1 && tests.first?.jobName != "a")
    for test in tests { failLogin(test) }
    #expect(host("web1").awayReason == .unreachable)
    try node.continueReloaded()
    node.tick(after: .seconds(11))
    node.complete(try node.startPart())
    let started = node.startAll().map(\.execution)
    #expect(Set(started) == [first, second])
  }

  @Test mutating func failedLoginsEndTheRunIfTheTestsKeepPassing() throws {
    let id = try run { $0.retry = RetryPolicy(retries: 0) }
    for _ in 0..<5 {
      failLogin(try node.startPart())
      node.complete(try node.startPart())
    }
    failLogin(try node.startPart())
    #expect(node.finished(id)?.state == .failed)
  }

  @Test mutating func failedLoginToTheJobsOwnSSHHostUsesARetryAndHasNoExitCode() throws {
    let id = try run(on: "") {
      ($0.launcher, $0.retry) = ("ssh", RetryPolicy(retries: 0))
      $0.retry?.finalExitCodes = [255]
    }
    failLogin(try node.startPart())
    let ended = node.query(.getExecution, GetExecutionRequest(execution: id.text)).message(
      Execution.self)
    #expect(ended?.endReason == "OUT_OF_RETRIES" && ended?.attempts.first?.exitCode == nil)
  }
}
