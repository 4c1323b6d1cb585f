import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// Which worker gets which execution, and what is reported if none does.
@Suite struct MatchingTests {
  /// Opens the session of a worker that names these handlers.
  static func session(_ node: inout SingleNode, _ name: String, _ handlers: [HandlerName])
    -> RecordID
  {
    let hello = Hello(name: name, handlers: handlers, capacity: 10)
    let opened = node.send(.openSession, OpenSessionRequest(hello: hello))
    return opened.message(OpenSessionResponse.self)?.welcome.flatMap { RecordID(text: $0.session) }
      ?? .none
  }

  @Test func jobWithoutAModuleNeedsAWorkerThatNamesItsHandler() throws {
    var node = SingleNode()
    _ = node.job("open-ticket") { $0.handler = "open-ticket" }
    // The workers of nodes name `*`, which stands for every handler in a bundle.
    let wildcard = MatchingTests.session(&node, "n1", [HandlerName(name: "*")])
    let enqueued = node.enqueue("open-ticket")
    let execution = try #require(enqueued)
    #expect(node.dispatch([wildcard]).isEmpty)
    let waiting = node.machine.liveExecution(execution)?.waiting
    #expect(waiting?.reason == .noWorker)
    #expect(waiting?.detail.contains("is not part of a module") == true)
    let other = MatchingTests.session(&node, "py", [HandlerName(name: "open-ticket")])
    #expect(node.dispatch([wildcard, other]).map(\.session) == [other])
    // A client that claims to run any handler gets the execution.
    _ = node.enqueue("open-ticket")
    #expect(node.dispatch([wildcard, node.session("any")]).count == 1)
  }

  @Test(
    arguments: [
      (["*"], "m", "sync", true), (["*"], "", "sync", false), (["sync"], "", "sync", true),
      (["sync"], "m", "sync", false), (["m/*"], "m", "sync", true), (["m/*"], "k", "sync", false),
      (["m/sync"], "m", "sync", true), (["m/sync"], "m", "other", false), ([], "", "sync", true),
    ] as [([String], String, String, Bool)])
  func sessionRunsOnlyTheHandlersThatItNames(
    _ named: [String], _ module: String, _ handler: String, _ runs: Bool
  ) {
    var session = SessionState()
    session.handlers = named
    #expect(session.runs(queue: "default", module: module, handler: handler) == runs)
    session.queues = ["nightly"]
    #expect(!session.runs(queue: "default", module: module, handler: handler))
  }

  @Test func drainedWorkerIsNamedAsTheReasonAndCanResume() throws {
    var node = SingleNode()
    _ = node.job("a")
    let session = node.session("n1")
    #expect(node.send(.drainWorker, DrainWorkerRequest(worker: "n1")).isSuccess)
    let enqueued = node.enqueue("a")
    let execution = try #require(enqueued)
    #expect(node.dispatch([session]).isEmpty)
    let detail = node.machine.liveExecution(execution)?.waiting?.detail
    #expect(detail == "the only worker that can run this execution, 'n1', is draining")
    #expect(node.send(.drainWorker, DrainWorkerRequest(worker: "n1", undo: true)).isSuccess)
    #expect(node.output.leaderEffects.contains(.sessionResumed(session)))
    #expect(node.dispatch([session]).count == 1)
  }

  /// Each leader matches before its entry is applied, so apply checks the limit again.
  @Test func noExecutionStartsAboveTheLimitOfItsJob() throws {
    var node = SingleNode()
    #expect(node.job("a") { $0.concurrency = Concurrency(limit: 1) }.isSuccess)
    let session = node.session()
    let waiting = [try node.newExecution("a"), try node.newExecution("a")]
    let free = FreeSession(session: session, credits: 10)
    #expect(node.machine.readyWork(for: [free]).map(\.execution) == [waiting[0]])
    let pairs = waiting.map { GrantCommand.Pair(execution: $0, session: session) }
    node.propose(.grant, GrantCommand(pairs: pairs).encoded())
    #expect(node.grants.map(\.execution) == [waiting[0]])
    let running = try #require(node.grants.first)
    #expect(node.dispatch([session]).isEmpty)
    #expect(node.complete(running).isSuccess)
    #expect(node.dispatch([session]).map(\.execution) == [waiting[1]])
  }
}
