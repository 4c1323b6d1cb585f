import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// Replays, and operations on a consumer's dead letters.
@Suite struct EventOperationTests {
  private func replay(_ change: (inout ReplayEventsRequest) -> Void = { _ in }) throws
    -> OperationSpec
  {
    var request = ReplayEventsRequest(firstOffset: 1, into: .consumer("c"))
    change(&request)
    return try OperationSpec(replay: request)
  }

  @Test func replayRepeatsWhatIsSettledAndWaitsForItsKey() throws {
    var node = SingleNode.consuming()
    node.publish(numbered: 0..<3) { _ in "k" }
    node.drainConsumer()
    node.publish(numbered: 3..<4) { _ in "k" }
    let inFlight = node.fetch()
    let operation = try node.runToEnd(replay())
    #expect((operation.total, operation.done, operation.skipped) == (4, 3, 1))
    let spec = try #require(node.machine.operations.all.last).spec
    #expect(node.machine.shortfall(of: spec) == (nil, inFlight[0].mark.offset))
    #expect(node.fetch().isEmpty)
    try node.expectSameAfterRestart()
    node.acknowledge(inFlight)
    let again = node.drainConsumer()
    #expect(again.map(\.number) == [0, 1, 2] && again.allSatisfy { $0.event?.replayed == true })
  }

  @Test func replayKeepsItsRateAndStops() throws {
    var node = SingleNode.consuming()
    node.publish(numbered: 0..<10)
    node.drainConsumer()
    let id = try node.start(replay { $0.rate = RateLimit(permits: 1) })
    let step = try #require(node.nextStep(of: id))
    for _ in 0..<2 { node.propose(.operationStep, step) }
    #expect(try node.proceed(id).done == 1)
    node.machine = try node.reloaded()
    node.tick(after: .seconds(1))
    #expect(try node.proceed(id).done == 2)
    node.send(.cancelOperation, CancelOperationRequest(operation: id.text))
    node.tick(after: .seconds(9))
    #expect(try node.proceed(id).state == .cancelled)
    #expect(node.drainConsumer().map(\.number) == [0, 1])
  }

  @Test func replayFailsWhenItsConsumerIsReplaced() throws {
    var node = SingleNode.consuming()
    node.publish(numbered: 0..<2)
    let id = try node.start(replay())
    node.send(.deleteConsumer, DeleteConsumerRequest(consumer: "c"))
    node.createConsumer { _ in }
    #expect(try node.proceed(id).state == .failed)
    #expect(node.fetch().isEmpty)
  }

  @Test func replayIntoAListenerTakesItsEventsOfTheRange() throws {
    var node = SingleNode()
    node.publish(numbered: 0..<2)
    node.publish(numbered: 2..<152)
    let start = node.clock
    node.publish(numbered: 0..<5, name: "other.thing")
    node.publish(numbered: 152..<154)
    let range = TimeRange(startTime: start, endTime: node.clock)
    let manifest =
      #"{"name":"m","capabilities":{"events":{"listeners":[{"event":"vm.*","handler":"on.sh"}]}}}"#
    node.send(.applyModule, ApplyModuleRequest(manifest: Bytes(manifest.utf8), enable: true))
    let spec = try replay { ($0.firstOffset, $0.range, $0.into) = (0, range, .job("on")) }
    #expect(try node.runToEnd(spec).done == 150)
    let records = node.records(.creation).map { String(decoding: $0.value, as: UTF8.self) }
    #expect(records.count { $0.contains(#""replayed":true"#) } == 150)
  }

  @Test func traceNamesTheEventThatAReplayStartedFrom() throws {
    var node = SingleNode()
    node.job("a", retention: nil)
    node.publish(numbered: 0..<1)
    try node.runToEnd(replay { ($0.into, $0.filter) = (.job("a"), EventFilter(names: ["vm.*"])) })
    let session = node.session()
    let request = TraceEventRequest(id: node.dispatch([session]).first?.execution.text ?? "")
    let root = node.query(.traceEvent, request).message(TraceEventResponse.self)?.nodes.first
    #expect(root?.kind == .event(TraceEventResponse.TracedEvent(name: "vm.changed", offset: 2)))
  }

  @Test func seekByTimeAgreesWithAScanAcrossHoles() {
    var node = SingleNode()
    var random = SeededGenerator(seed: 3)
    let start = node.clock
    for _ in 0..<60 { node.publish(numbered: 0..<1 + Int(random.below(6))) }
    for record in node.records(.event) where random.below(3) > 0 { node.store[record.key] = nil }
    let events = node.records(.event).compactMap(EventReads.event)
    for time in (0...62).map({ start + .milliseconds($0) }) {
      let query = node.machine.begin(Query(.eventOffsets, EventSeekRequest([time]).encoded()))
      let offset = EventSeekRequest.offsets(node.commandBody(query) ?? [])[0]
      #expect(events.allSatisfy { ($0.offset < offset) == ($0.time < time) })
    }
  }

  @Test func deadLettersAreRequeuedByFilterAndDiscardedByName() throws {
    var node = SingleNode.consuming { $0.maxDeliveries = 1 }
    node.publish(numbered: 0..<4)
    let batch = node.fetch()
    node.reject(Array(batch[..<2]), reason: "Disk full")
    node.tick(after: .seconds(30))
    #expect(node.deadEvents(where: "reason = NOT_ACKNOWLEDGED").count == 2)
    try node.expectSameAfterRestart()

    let requeue = try OperationSpec(.requeueEvents, consumer: "c", Selection(filter: "reason:disk"))
    #expect(try node.runToEnd(requeue).done == 2)
    #expect(node.drainConsumer().map { [$0.number, Int($0.count)] } == [[0, 1], [1, 1]])
    let named = Selection(ids: [batch[2].event?.id ?? "", "#\(batch[3].mark.offset)"])
    #expect(try node.runToEnd(OperationSpec(.discardEvents, consumer: "c", named)).done == 2)
    #expect(node.deadEvents().isEmpty && node.fetch().isEmpty)
  }
}
