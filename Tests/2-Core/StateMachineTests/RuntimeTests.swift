import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Functions go only to workers that can call them.
@Suite struct RuntimeTests {
  private static let jobs: KeyValuePairs = [
    "ts": "a.ts", "script": "s.ts", "js": "b.js#run", "py": "c.py#run", "plain": "c.py",
  ]

  private func node() -> SingleNode {
    var node = SingleNode()
    node.deploy(files: "v1", jobs: RuntimeTests.jobs, scripts: ["s.ts"])
    for (job, _) in RuntimeTests.jobs { _ = node.enqueue(job) }
    return node
  }

  private func open(_ node: inout SingleNode, _ handlers: [String], _ runtimes: [String])
    -> RecordID
  {
    var hello = Hello(name: "w", capacity: 10, anyHandler: handlers.isEmpty)
    hello.handlers = handlers.map { HandlerName(name: $0) }
    hello.capabilities = Capabilities(runtimes: runtimes)
    let opened = node.send(.openSession, OpenSessionRequest(hello: hello))
    return RecordID(text: opened.message(OpenSessionResponse.self)?.welcome?.session ?? "") ?? .none
  }

  @Test(arguments: [
    ([String](), [String](), ["plain", "script"]), (["*"], ["python"], ["plain", "py", "script"]),
    (["m/*"], ["javascript", "typescript", "future"], ["js", "plain", "script", "ts"]),
    (["m/a.ts", "m/c.py#run"], [], ["py", "ts"]),
  ])
  func matchingApplyAndReasonsAgree(
    _ handlers: [String], _ runtimes: [String], _ expected: [String]
  ) throws {
    var node = node()
    let session = open(&node, handlers, runtimes)
    let all = node.machine.executions.sortedSlots().map { node.machine.executions[$0].id }
    let withWorker = all.compactMap(node.machine.liveExecution).filter {
      $0.waiting?.reason != .noWorker
    }
    #expect(withWorker.map(\.job).sorted() == expected)
    let depths = node.query(.getQueue, GetQueueRequest(queue: "default")).message(Queue.self)?
      .depths
    #expect(depths?.first { $0.reason == "NO_WORKER" }?.count == UInt64(all.count - expected.count))
    // A leader that proposes too much must not get it past apply.
    var eager = node
    eager.propose(
      .grant, GrantCommand(pairs: all.map { .init(execution: $0, session: session) }).encoded())
    #expect(eager.grants.map(\.jobName).sorted() == expected)
    #expect(
      node.machine.readyWork(for: [FreeSession(session: session, credits: 10)]).count
        == expected.count)
    #expect(node.dispatch([session]).map(\.jobName).sorted() == expected)
    try node.expectSameAfterRestart()
  }

  @Test func runtimeThatComesLaterGetsWhatWaits() throws {
    var node = node()
    let session = open(&node, [], [])
    node.dispatch([session])
    node.send(.setCapabilities, Capabilities(runtimes: ["python"]), session: session)
    try node.expectSameAfterRestart()
    #expect(node.dispatch([session]).map(\.jobName) == ["py"])
    let many = Capabilities(runtimes: Array(repeating: "a", count: 33))
    #expect(node.send(.setCapabilities, many, session: session).reason == .fieldInvalid)
  }

  @Test func waitingExecutionsFollowAScriptThatBecomesAFunction() {
    var node = node()
    _ = node.job("attached") { ($0.module, $0.handler) = ("m", "s.ts") }
    _ = node.enqueue("attached")
    node.deploy(files: "v2", jobs: RuntimeTests.jobs, scripts: ["a.ts"])
    let session = open(&node, [], [])
    #expect(node.dispatch([session]).map(\.jobName).sorted() == ["plain", "ts"])
    #expect(node.shownJob("attached")?.runtime == "typescript")
  }

  @Test func filesThatTheClusterHasNotSeenNeedNoRuntime() {
    var node = SingleNode()
    node.deploy(files: "v1", jobs: ["old": "a.ts"])
    _ = node.job("own") { $0.handler = "a.ts" }
    _ = node.job("named") { $0.handler = "a.ts#default" }
    #expect(["old", "own", "named"].map { node.shownJob($0)?.runtime } == ["", "", "typescript"])
  }
}
