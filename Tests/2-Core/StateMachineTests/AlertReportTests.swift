import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct AlertReportTests {
  @Test func aConsumerLagsByTheAgeOfItsOldestEventUnlessItIsPaused() {
    var node = SingleNode.consuming()
    node.publish(numbered: 0..<2)
    node.leadConsumers()
    let published = node.shownConsumer.oldestPendingTime ?? .epoch
    func isLagging(after age: TimeSpan) -> Bool {
      !node.machine.alerts(at: published + age).consumers.isEmpty
    }
    #expect(!isLagging(after: .minutes(10)) && isLagging(after: .seconds(601)))
    // An event that is fetched and never acknowledged is not handled.
    #expect(node.fetch().count == 2 && isLagging(after: .seconds(601)))

    var update = UpdateConsumerRequest(consumer: Consumer(name: "c"), updateMask: ["lagging_after"])
    update.consumer?.laggingAfter = .hours(26)
    #expect(node.send(.updateConsumer, update).isSuccess)
    #expect(!isLagging(after: .hours(26)) && isLagging(after: .hours(27)))
    #expect(node.send(.pauseConsumer, PauseConsumerRequest(consumer: "c")).isSuccess)
    #expect(!isLagging(after: .hours(27)))
  }

  @Test func consumerHasItsLastDeliveryAndLaggingAfter() throws {
    var node = SingleNode()
    node.createConsumer { _ in }
    node.publish(numbered: 0..<1)
    #expect(node.shownConsumer.lastDeliveryTime == nil && node.fetch().count == 1)
    let expected = node.machine.time
    node.tick(after: .seconds(1))
    #expect(node.fetch().isEmpty && node.shownConsumer.lastDeliveryTime == expected)
    #expect(try node.reloaded().consumers[0].progress.lastDelivery == expected)
    let update = UpdateConsumerRequest(consumer: Consumer(name: "c"), updateMask: ["lagging_after"])
    #expect(node.send(.updateConsumer, update).isSuccess)
  }

  /// The lifetime and the time that is left, in hours.
  @Test(
    arguments: [
      (2_160, 721, false, false), (2_160, 720, false, true), (480, 161, false, false),
      (480, 160, false, true), (168, 73, false, false), (48, 48, false, true),
      (24, 1, false, false), (48, 32, true, false), (48, 12, true, true),
      (2_160, -168, false, true), (2_160, -169, false, false),
    ] as [(Int64, Int64, Bool, Bool)])
  func tokensAreReportedNearTheirExpiry(
    _ lifetime: Int64, _ left: Int64, _ isBeingRenewed: Bool, _ expected: Bool
  ) {
    let end = Instant(seconds: 1_800_000_000)
    var token = TokenRecord(
      principal: "ci", credential: .certificate("ci"), issued: end - .hours(lifetime), end: end)
    #expect(token.expiresSoon(at: end - .hours(left), isBeingRenewed: isBeingRenewed) == expected)
    token.signIn = TokenRecord.SignIn(parent: .none, isTicket: false, limit: end)
    #expect(!token.expiresSoon(at: end - .hours(left), isBeingRenewed: isBeingRenewed))
  }
}
