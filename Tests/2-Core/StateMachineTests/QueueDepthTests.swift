import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// What waits in a queue, by reason.
@Suite struct QueueDepthTests {
  static func queue(_ node: SingleNode, _ name: String = "q") throws -> Queue {
    try #require(node.query(.getQueue, GetQueueRequest(queue: name)).message(Queue.self))
  }

  static func counts(_ queue: Queue) -> [String] { queue.depths.map { "\($0.reason) \($0.count)" } }

  /// The depths that one gets by asking every execution.
  static func expected(_ machine: StateMachine, _ queue: String) -> [String: Queue.Depth] {
    var depths: [String: Queue.Depth] = [:]
    for slot in machine.executions.sortedSlots() {
      let live = machine.executions[slot]
      guard live.phase == .waiting, machine.queues[live.queue].name == queue else { continue }
      let reason = live.isReady ? Rendering.waiting(machine, slot).reason : .notBefore
      let name = (reason == .behind ? Waiting.Reason.noCapacity : reason).protoName ?? ""
      var depth = depths[name] ?? Queue.Depth(reason: name)
      depth.count += 1
      if live.isReady { depth.oldestTime = min(depth.oldestTime ?? live.due, live.due) }
      depths[name] = depth
    }
    return depths
  }

  @Test func depthsAreWhatTheExecutionsSay() throws {
    var seen: Set<String> = []
    for seed in 1...12 {
      var random = SeededGenerator(seed: UInt64(seed) &+ 9_500)
      var node = SingleNode(seed: UInt64(seed))
      var model = RandomTests.Model()
      for round in 1...150 {
        let before = node.log.count
        switch random.below(4) {
        case 0: AdmissionTests.step(&node, &random)
        case 1: ReadyTests.step(&node, &model, &random)
        default: RandomTests.step(&node, &model, &random)
        }
        if node.log.count > before { model.update(with: node.output) }
        guard round % 10 == 0 else { continue }
        let list = node.query(.listQueues, ListQueuesRequest()).message(ListQueuesResponse.self)
        for queue in try #require(list).queues {
          let expected = QueueDepthTests.expected(node.machine, queue.name)
          #expect(Set(queue.depths) == Set(expected.values), "seed \(seed), round \(round)")
          #expect(queue.oldestPendingTime == expected.values.compactMap(\.oldestTime).min())
          #expect(try QueueDepthTests.queue(node, queue.name) == queue)
          seen.formUnion(expected.keys)
        }
      }
    }
    #expect(seen.count >= 5, "\(seen)")
  }

  @Test func depthsFollowJobsWorkersAndPauses() throws {
    var node = SingleNode()
    _ = node.job("limited") {
      $0.queue = "q"
      $0.concurrency = Concurrency(limit: 1)
    }
    for name in ["off", "free"] { _ = node.job(name) { $0.queue = "q" } }
    for _ in 0..<4 { _ = try node.newExecution("limited") }
    let session = node.session(capacity: 1)
    #expect(node.dispatch([session]).count == 1)
    let first = try node.newExecution("off") { $0.priority = 9 }
    let firstDue = node.clock
    _ = try node.newExecution("off") { $0.priority = 1 }
    let secondDue = node.clock
    _ = try node.newExecution("free")
    node.send(.disableJob, DisableJobRequest(job: "off"))
    func counts() throws -> [String] { QueueDepthTests.counts(try QueueDepthTests.queue(node)) }
    #expect(try counts() == ["JOB_LIMIT 3", "JOB_DISABLED 2", "NO_CAPACITY 1"])
    #expect(try QueueDepthTests.queue(node).depths[1].oldestTime == firstDue)
    node.send(.cancelExecution, CancelExecutionRequest(execution: first.text))
    #expect(try QueueDepthTests.queue(node).depths[1].oldestTime == secondDue)
    // From one reason of a job to another.
    node.send(.disableJob, DisableJobRequest(job: "limited"))
    node.send(.drainWorker, DrainWorkerRequest(worker: "w"))
    #expect(try counts() == ["JOB_DISABLED 4", "NO_WORKER 1"])
    let paused = node.send(.pauseQueue, PauseQueueRequest(queue: "q")).message(Queue.self)
    #expect(try counts() == ["QUEUE_PAUSED 5"])
    // Apply stores its answers.
    #expect(paused?.depths == [])
    #expect(paused?.oldestPendingTime == nil)
  }

  @Test func whatTheLimitsLeaveOutIsUnclassified() throws {
    var node = SingleNode()
    for number in 0..<4 {
      _ = node.job("j\(number)") {
        $0.queue = "q"
        $0.handler = "h\(number)"
      }
      for _ in 0..<(number == 1 ? 70 : 1) { _ = try node.newExecution("j\(number)") }
    }
    var hello = Hello(name: "w", capacity: 1)
    hello.handlers = [HandlerName(name: "h1")]
    node.send(.openSession, OpenSessionRequest(hello: hello))
    let slot = try #require(node.machine.queues.slot(named: "q"))
    func queue(_ limits: QueueDepths.Limits) -> Queue {
      QueueDepths.adding(to: [Rendering.queue(node.machine, slot)], in: node.machine, limits)[0]
    }
    let whole = queue(.init())
    #expect(QueueDepthTests.counts(whole) == ["NO_CAPACITY 70", "NO_WORKER 3"])
    let compared = queue(.init(comparisons: 2))
    #expect(QueueDepthTests.counts(compared) == ["NO_CAPACITY 70", "UNCLASSIFIED 3"])
    #expect(compared.oldestPendingTime == whole.oldestPendingTime)
    let read = queue(.init(groups: 2))
    #expect(QueueDepthTests.counts(read) == ["NO_CAPACITY 70", "UNCLASSIFIED 2", "NO_WORKER 1"])
    #expect(read.oldestPendingTime == nil)
  }
}
