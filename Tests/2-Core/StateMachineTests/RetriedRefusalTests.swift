import Messages
import Testing
import Units

@testable import Leader
@testable import StateMachine

/// A refusal that asks the client to try again must not become the answer to its next attempt.
@Suite struct RetriedRefusalTests {
  @Test func refusalOfAFullQueueIsNotTheStoredAnswer() throws {
    var node = SingleNode()
    _ = node.job("one")
    var queue = Queue(name: "default")
    queue.depthLimit = 1
    #expect(node.send(.updateQueue, UpdateQueueRequest(queue: queue)).isSuccess)
    let created = node.enqueue("one")
    let first = try #require(created)
    let request = EnqueueRequest(job: "one", payload: Bytes("{}".utf8))
    #expect(node.send(.enqueue, request, key: "k").reason == .queueFull)
    let cancelled = node.send(.cancelExecution, CancelExecutionRequest(execution: first.text))
    #expect(cancelled.isSuccess)
    #expect(node.send(.enqueue, request, key: "k").isSuccess)
    #expect(node.send(.enqueue, request, key: "k").isDeferred, "the success is the stored answer")
  }

  @Test func otherRefusalsAreNotStored() {
    var node = SingleNode()
    let request = EnqueueRequest(job: "one", payload: Bytes("{}".utf8))
    #expect(node.send(.enqueue, request, key: "k").reason == .notFound)
    _ = node.job("one")
    #expect(node.send(.enqueue, request, key: "k").isSuccess)
    #expect(node.send(.enqueue, request, key: "k").isDeferred)
  }
}
