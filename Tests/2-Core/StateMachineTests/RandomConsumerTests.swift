import Messages
import TestKit
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// Plans, counts and steps of retention are applied long after they were read, and between restarts.
@Suite struct RandomConsumerTests {
  @Test(arguments: Sample.oneIn(3, of: UInt64(1)...9))
  func eachEventIsSettledOnceAndInOrder(seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    let mode = [Consumer.Mode.strict, .keyed, .free][Int(seed % 3)]
    var node = SingleNode.consuming { ($0.mode, $0.maxInFlight, $0.maxDeliveries) = (mode, 6, 3) }
    if seed > 3 { node.set(events: .init(count: 60)) }
    var (published, acknowledged) = (0, Set<Int>())
    var held: [Delivery] = []
    var plans: [DeliveryPlan] = []
    var (count, cleaning): (Bytes?, Command?) = (nil, nil)
    var retention = RetentionPlanner()
    var newest: [String: Int] = [:]

    func receive(_ deliveries: [Delivery]) {
      for delivery in deliveries {
        #expect(delivery.event?.name == "vm.changed" && !acknowledged.contains(delivery.number))
        let lane = mode == .strict ? "" : delivery.event?.key ?? ""
        #expect(mode == .free || delivery.number >= newest[lane] ?? 0)
        newest[lane] = delivery.number
      }
      held += deliveries
    }

    for _ in 0..<300 {
      switch random.below(12) {
      case 0:
        node.publish(numbered: published..<published + 5) { "k\($0 % 3)" }
        published += 5
      case 1: node.publish(numbered: 0..<4, name: "other.thing")
      case 2, 3: if let plan = node.deliveryPlan(4) { plans.append(plan) }
      case 4, 5: if let plan = plans.popLast() { receive(node.carryOut(plan).deliveries) }
      case 6, 7:
        guard let delivery = held.popLast() else { break }
        if random.below(3) == 0 {
          #expect(node.reject([delivery]).isSuccess)
        } else if try #require(node.acknowledge([delivery]).message(AcknowledgeResponse.self))
          .unknown.isEmpty
        {
          #expect(acknowledged.insert(delivery.number).inserted)
        }
      case 8: node.tick(after: .seconds(12))
      case 9:
        if let count { node.propose(.countBacklog, count) }
        count = node.machine.planBacklogCount(upTo: node.machine.nextEvent).flatMap(
          node.commandBody)
      case 10:
        if let cleaning { node.apply([cleaning]) }
        cleaning = node.plan(&retention).command
      default:
        try node.expectSameAfterRestart()
        node.machine = try node.reloaded()
      }
      let shown = node.shownConsumer
      try #require(shown.acknowledged + shown.deadLetters + shown.lost + shown.lag == published)
      #expect(shown.acknowledged == acknowledged.count && shown.inFlight <= 6)
    }
    for _ in 0..<4 {
      node.tick(after: .hours(1))
      receive(node.drainConsumer())
    }
    #expect(node.shownConsumer.lag == 0 && (seed > 3 || node.shownConsumer.lost == 0))

    var follower = SingleNode(wantsAnswers: false)
    for entry in node.log { follower.apply(entry: entry) }
    #expect(follower.machine.digest == node.machine.digest)
  }
}
