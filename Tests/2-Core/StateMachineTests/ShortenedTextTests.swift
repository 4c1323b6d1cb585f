import Messages
import Testing
import Units

@testable import Leader
@testable import StateMachine

/// Where a character ends depends on the toolchain's Unicode tables, so apply must not ask for it.
@Suite struct ShortenedTextTests {
  /// The last letter just fits, and the accent on it does not.
  @Test func longErrorIsTruncatedBetweenScalars() throws {
    var node = SingleNode()
    _ = node.job("a") { $0.retry = RetryPolicy(retries: 0) }
    let id = try node.newExecution("a")
    let session = node.session()
    let grant = try #require(node.dispatch([session]).first)
    let error = String(repeating: "x", count: FailureReport.maxErrorBytes - 1) + "e\u{301}"
    let report = Fail(
      execution: grant.execution.text, token: grant.token.rawValue, error: error, outcome: .failed)
    #expect(node.send(.fail, FailExecutionRequest(fail: report), session: session).isSuccess)
    #expect(node.finished(id)?.last.error.utf8.count == 8_192)
  }

  @Test func onlyTheLeaderTruncatesAProblem() {
    let long = String(repeating: "ü", count: 200)
    var item = NextDue(
      schedule: .none, number: 1, decided: .epoch, next: .distantFuture, problem: long)
    #expect(item.problem == String(repeating: "ü", count: 64))
    item.problem = long
    let command = NextDueCommand(zones: .zero, items: [item])
    #expect(NextDueCommand(command.encoded()[...]) == command)
  }
}
