import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct QueueSettingsTests {
  private var node = SingleNode()

  private var queue: Queue? {
    node.query(.getQueue, GetQueueRequest(queue: "q")).message(Queue.self)
  }

  @Test mutating func maskChangesOneLimitAndARestartKeepsTheOthers() throws {
    var all = Queue(
      name: "q", rate: RateLimit(permits: 5, burst: 2), weights: [.init(key: "a", weight: 3)])
    (all.concurrencyPerKey, all.depthLimitPerKey) = (4, 6)
    node.send(.updateQueue, UpdateQueueRequest(queue: all))
    node.send(
      .updateQueue,
      UpdateQueueRequest(
        queue: Queue(name: "q", rate: RateLimit(permits: 7)), updateMask: ["rate.permits"]))
    try node.continueReloaded()
    #expect(queue?.rate == RateLimit(permits: 7, burst: 2) && queue?.weights == all.weights)
    #expect(queue?.concurrencyPerKey == 4 && queue?.depthLimitPerKey == 6)
  }

  @Test(arguments: [
    (Queue(rate: RateLimit(burst: 1)), "rate.permits"),
    (Queue(rate: RateLimit(permits: 1, period: .zero)), "rate.period"),
    (Queue(rate: RateLimit(permits: 1, keyPointer: "/a")), "rate.key_pointer"),
    (Queue(weights: [.init(key: "a")]), "weights[0].weight"),
    (Queue(weights: [.init(key: "a", weight: 1), .init(key: "a", weight: 2)]), "weights"),
  ])
  mutating func badLimitCreatesNoQueue(_ settings: Queue, _ field: String) {
    var request = UpdateQueueRequest(queue: settings)
    request.queue?.name = "q"
    #expect(node.send(.updateQueue, request).failure?.violations.first?.field == "queue." + field)
    #expect(queue == nil)
  }

  @Test mutating func pauseEndsWhenTheLastRequestSays() throws {
    node.tick(after: .seconds(1))
    let end = node.machine.time + .minutes(2)
    for until in [end - .minutes(1), end] {
      #expect(node.send(.pauseQueue, PauseQueueRequest(queue: "q", untilTime: until)).isSuccess)
    }
    try node.continueReloaded()
    node.tick(after: .seconds(90))
    #expect(queue?.pause?.untilTime == end && node.machine.soonestWakeUp == end)
    node.tick(after: .seconds(30))
    #expect(queue?.pause == nil && node.eventRecords(named: "queue.resumed").count == 1)
    #expect(
      node.send(.pauseQueue, PauseQueueRequest(queue: "q", untilTime: end)).reason == .fieldInvalid)

    node.send(.pauseQueue, PauseQueueRequest(queue: "q", untilTime: end + .minutes(1)))
    node.send(.pauseQueue, PauseQueueRequest(queue: "q"))
    node.tick(after: .hours(1))
    #expect(queue?.pause != nil)
  }
}
