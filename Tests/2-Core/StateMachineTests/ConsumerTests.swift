import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct ConsumerTests {
  @Test(arguments: [
    (Consumer.Mode.strict, [0], [Int](), [0]), (.keyed, [0, 1], [3, 5], [0]),
    (.free, [0, 1, 2, 3, 4, 5], [], [0]),
  ])
  func failingEventHoldsWhatItsModeSays(
    mode: Consumer.Mode, first: [Int], meanwhile: [Int], afterBackoff: [Int]
  ) throws {
    var node = SingleNode.consuming { $0.mode = mode }
    node.publish(numbered: 0..<6) { "k\($0 % 2)" }
    let batch = node.fetch()
    #expect(batch.map(\.number) == first)
    #expect(node.fetch().isEmpty)
    node.reject([batch[0]])
    node.acknowledge(Array(batch.dropFirst()))
    #expect(node.drainConsumer().map(\.number) == meanwhile)
    try node.expectSameAfterRestart()
    #expect(node.machine.needsTick(at: node.clock + .seconds(1)))
    node.tick(after: .seconds(1))
    let again = node.fetch()
    #expect(again.map(\.number) == afterBackoff && again.map(\.count) == [2])
  }

  @Test func onlyTheNewestTokenCounts() {
    var node = SingleNode.consuming()
    node.publish(numbered: 0..<2)
    let first = node.fetch()
    node.tick(after: .seconds(30))
    #expect(node.acknowledge([first[0]]).message(AcknowledgeResponse.self)?.unknown.count == 0)
    #expect(node.fetch().map(\.number) == [1])
    #expect(node.acknowledge(first).message(AcknowledgeResponse.self)?.unknown.count == 2)
    #expect(node.shownConsumer.inFlight == 1 && node.shownConsumer.redeliveries == 1)
  }

  @Test func markOfNoDeliveryRefusesTheWholeCall() {
    var node = SingleNode.consuming()
    node.publish(numbered: 0..<3) { $0 < 2 ? "a" : "b" }
    let good = node.fetch()[0].mark
    for (offset, token) in [
      (good.offset, 0), (good.offset, 7), (good.offset, good.token + 1),
      (good.offset + 1, good.token),
      (0, good.token), (.max, good.token),
    ] {
      let request = AcknowledgeRequest(
        consumer: "c", marks: [good, DeliveryMark(offset: offset, token: token)])
      #expect(
        node.send(.acknowledge, request) == .refused(.notDelivered("marks[1]", offset: offset)))
    }
    #expect(node.shownConsumer.inFlight == 2)
  }

  @Test func upToOffsetSkipsNothing() {
    var node = SingleNode.consuming { $0.mode = .strict }
    node.publish(numbered: 0..<3)
    let offset = node.fetch()[0].mark.offset
    #expect(
      !node.send(.acknowledge, AcknowledgeRequest(consumer: "c", upToOffset: offset + 1)).isSuccess)
    #expect(
      node.send(.acknowledge, AcknowledgeRequest(consumer: "c", upToOffset: offset)).isSuccess)
    #expect(node.drainConsumer().map(\.number) == [1, 2])
  }

  @Test func planFromBeforeASeekIsVoid() throws {
    var node = SingleNode.consuming()
    node.publish(numbered: 0..<3)
    node.drainConsumer()
    node.publish(numbered: 3..<5)
    let plan = try #require(node.deliveryPlan())
    #expect(node.send(.seekConsumer, SeekConsumerRequest(consumer: "c", to: .offset(0))).isSuccess)
    #expect(node.carryOut(plan).deliveries.isEmpty)
    #expect(node.drainConsumer().map(\.number) == [0, 1, 2, 3, 4])
    let beyond = SeekConsumerRequest(consumer: "c", to: .offset(node.machine.nextEvent + 1))
    #expect(node.send(.seekConsumer, beyond).failure?.code == .outOfRange)
  }

  @Test func lagCountsOwnEventsAndTakesNoMemory() {
    var node = SingleNode.consuming()
    node.publish(numbered: 0..<1_200, name: "other.thing")
    node.publish(numbered: 0..<1_100)
    #expect(node.shownConsumer.lag == 1_100)
    node.leadConsumers()
    #expect(node.machine.consumerStatistics().map(\.lag) == [1_100])
    #expect(node.machine.consumers[0].size == 0 && node.machine.consumers[0].progress.next > 1_200)
    node.acknowledge(node.fetch(100))
    #expect(node.machine.consumerStatistics().map(\.lag) == [1_000])
  }

  @Test func eventsBehindAStuckKeyAreBounded() {
    var node = SingleNode.consuming { $0.maxInFlight = 2 }
    node.publish(numbered: 0..<ConsumerState.maxWaiting + 50) { _ in "hot" }
    let first = node.fetch()
    #expect(node.fetch().isEmpty)
    #expect(node.machine.consumers[0].size == ConsumerState.maxWaiting + 2)
    #expect(node.shownConsumer.waiting == "WINDOW_FULL")
    node.acknowledge(first)
    #expect(node.fetch().map(\.number) == [1])
  }

  @Test func eventStaysPendingWhileDeadLettersAreFull() {
    var node = SingleNode.consuming()
    var output = ApplyOutput()
    node.machine.consumers.change(0) { consumer in
      for offset in 0..<UInt64(ConsumerState.maxDeadLetters) {
        var event = EventRecord()
        event.offset = 1_000 + offset
        consumer.add(
          DeadEvent(event: EventStub(event), deliveries: 1, reason: "", time: .epoch), &output)
      }
    }
    node.publish(numbered: 0..<1)
    node.reject(node.fetch(), final: true)
    #expect(node.shownConsumer.waiting == "DEAD_LETTERS_FULL")
    node.tick(after: .seconds(1))
    #expect(node.fetch().map(\.count) == [2])
  }

  @Test func retentionLeavesOneGapWithTheTrueCount() throws {
    var node = SingleNode.consuming()
    node.publish(numbered: 0..<50)
    node.acknowledge(node.fetch(4))
    node.reject(node.fetch(1), final: true)
    node.publish(numbered: 0..<20, name: "other.thing")
    node.set(events: .init(count: 3))
    node.publish(numbered: 50..<53)
    node.leadConsumers()
    node.clean()
    #expect(node.shownConsumer.lost == 46 && node.shownConsumer.lag == 3)
    try node.expectSameAfterRestart()
    let response = node.fetchResponse()
    #expect(response.gap?.count == 46 && response.deliveries.map(\.number) == [50, 51, 52])
    #expect(node.fetchResponse().gap == nil)
  }

  @Test(arguments: [
    ("vm.*", true, ["vm.created"]), ("vm.*", false, []), ("vm.created", true, []),
    ("disk.full", false, ["disk.full"]), ("disk.full", true, []), ("**", false, []),
  ])
  func typeThatEscapesAWiderOnesProtectionIsFound(
    name: String, consumersWin: Bool, narrow: [String]
  ) {
    var node = SingleNode()
    for type in [
      EventType(name: "vm.created", retention: .init(count: 5)),
      EventType(name: "disk.*", consumersWin: true),
    ] {
      #expect(node.send(.createEventType, CreateEventTypeRequest(eventType: type)).isSuccess)
    }
    let pairs = node.machine.unprotectedTypes(beside: name, consumersWin: consumersWin)
    #expect(pairs.map(\.narrow) == narrow)
  }

  @Test func restoredClusterHoldsConsumers() throws {
    var node = try RecoverTests.recovered(holds: true)
    node.createConsumer { $0.start = .startOffset(1) }
    node.publish(numbered: 0..<1)
    #expect(node.deliveryPlan() == nil && node.shownConsumer.waiting == "HELD")
    #expect(node.send(.release, ReleaseRequest(rerunRunning: true)).isSuccess)
    let response = node.fetchResponse()
    #expect(response.gap?.count == 0 && response.deliveries.last?.number == 0)
  }

  @Test func pauseEndsByItself() throws {
    var node = SingleNode.consuming()
    node.publish(numbered: 0..<1)
    node.send(
      .pauseConsumer, PauseConsumerRequest(consumer: "c", untilTime: node.clock + .hours(1)))
    #expect(node.fetch().isEmpty)
    try node.expectSameAfterRestart()
    node.tick(after: .hours(1))
    #expect(node.fetch().count == 1)
  }

  @Test func changedModeActsOnWhatIsPending() throws {
    var node = SingleNode.consuming { $0.mode = .strict }
    node.publish(numbered: 0..<4)
    #expect(node.fetch().count == 1)
    let new = Consumer(name: "c", mode: .free, maxInFlight: 3)
    node.send(
      .updateConsumer, UpdateConsumerRequest(consumer: new, updateMask: ["mode", "max_in_flight"]))
    #expect(node.fetch().map(\.number) == [1, 2])
    try node.expectSameAfterRestart()
  }

  @Test func coalescingDeliversTheNewestOfAKey() {
    var node = SingleNode.consuming { $0.coalesce = true }
    node.publish(numbered: 0..<1) { _ in "a" }
    let first = node.fetch()
    node.publish(numbered: 1..<9) { _ in "a" }
    node.acknowledge(first)
    #expect(node.drainConsumer().map(\.number) == [8])
    #expect(node.shownConsumer.coalesced == 7)
  }

  @Test func jobGetsAKeysEventsOneAfterTheOther() throws {
    var node = SingleNode()
    node.job("a", retention: nil)
    node.createConsumer { $0.job = "a" }
    let session = node.session()
    node.publish(numbered: 0..<3) { _ in "k" }
    for number in 0..<3 {
      node.leadConsumers()
      try node.expectSameAfterRestart()
      let grants = node.dispatch([session])
      try #require(grants.count == 1)
      if number == 1 { node.fail(grants[0]) } else { node.complete(grants[0]) }
    }
    #expect(node.shownConsumer.acknowledged == 2 && node.shownConsumer.lag == 0)
    #expect(node.deadEvents().map { $0.event?.payload } == [Bytes("1".utf8)])
  }

  @Test func jobThatConsumesItsOwnEventsComesToAnEnd() {
    var node = SingleNode()
    node.job("a", retention: nil)
    let session = node.session()
    node.createConsumer { ($0.job, $0.reenter, $0.filter) = ("a", 2, EventFilter(names: ["**"])) }
    for _ in 0..<10 {
      node.leadConsumers()
      for grant in node.dispatch([session]) { node.complete(grant) }
    }
    #expect(node.machine.counts.created == 3 && node.shownConsumer.lag == 0)
  }

  @Test func deletionLeavesNoRecordAndNoTimer() throws {
    var node = SingleNode.consuming()
    node.publish(numbered: 0..<5)
    node.reject([node.fetch(2)[0]], final: true)
    node.send(
      .pauseConsumer, PauseConsumerRequest(consumer: "c", untilTime: node.clock + .hours(1)))
    #expect(node.send(.deleteConsumer, DeleteConsumerRequest(consumer: "c")).isSuccess)
    for kind in [Keys.Kind.consumer, .consumerProgress, .pendingEvent, .deadEvent] {
      #expect(node.records(kind).isEmpty)
    }
    #expect(node.machine.consumers.memoryLines.isEmpty)
  }

  @Test(arguments: [
    ("c", ["vm.*"], true), ("c", ["vm.**", "vm.a.*"], true), ("other", ["vm.*"], false),
    ("c", ["*.changed"], false), ("c", [], false), ("c", ["vm.*", "disk.*"], false),
    ("c", ["execution.failed"], false),
  ])
  func narrowedOperatorConsumesOnlyWhatItMaySee(name: String, patterns: [String], isAllowed: Bool) {
    var node = SingleNode.withTwoTeams()
    node.grant("olga", .operator, Binding(names: ["c", "vm.*", "execution.*"]))
    let define = { (new: inout Consumer) in
      (new.name, new.filter) = (name, EventFilter(names: patterns))
    }
    #expect(node.createConsumer(by: "olga", define).isSuccess == isAllowed)
    node.createConsumer(define)
    #expect(
      ((try? node.machine.consumer(name, for: "olga", method: "Fetch").get()) != nil) == isAllowed)
    let isShown = node.query(.getConsumer, GetConsumerRequest(consumer: name), by: "olga").isSuccess
    #expect(isShown == (name == "c"))
    let wider = UpdateConsumerRequest(consumer: Consumer(name: name), updateMask: ["filter"])
    #expect(!node.send(.updateConsumer, wider, principal: "olga").isSuccess)
  }
}
