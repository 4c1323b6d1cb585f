import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

extension Delivery {
  var mark: DeliveryMark { DeliveryMark(offset: event?.offset ?? 0, token: token) }
  /// The payload that `publish(numbered:)` gave its event.
  var number: Int { Int(String(decoding: event?.payload ?? [], as: UTF8.self)) ?? -1 }
}

/// Does for the consumer `c` what `Services` and a leader do.
extension SingleNode {
  static func consuming(_ change: (inout Consumer) -> Void = { _ in }) -> SingleNode {
    var node = SingleNode()
    let outcome = node.createConsumer(change)
    #expect(outcome.isSuccess, "\(outcome)")
    return node
  }

  @discardableResult
  mutating func createConsumer(by principal: String = "ann", _ change: (inout Consumer) -> Void)
    -> CommandOutcome
  {
    var consumer = Consumer(name: "c", filter: EventFilter(names: ["vm.*"]))
    change(&consumer)
    return send(.createConsumer, CreateConsumerRequest(consumer: consumer), principal: principal)
  }

  mutating func publish(
    numbered numbers: Range<Int>, name: String = "vm.changed", key: (Int) -> String = { _ in "" }
  ) {
    for start in stride(from: numbers.lowerBound, to: numbers.upperBound, by: 1_000) {
      let events = (start..<min(start + 1_000, numbers.upperBound)).map {
        EventDraft(name: name, payload: Bytes("\($0)".utf8), key: key($0))
      }
      #expect(send(.publishEvents, PublishEventsRequest(events: events)).isSuccess)
    }
  }

  var shownConsumer: Consumer {
    query(.getConsumer, GetConsumerRequest(consumer: "c")).message(Consumer.self) ?? Consumer()
  }

  func deadEvents(where filter: String = "") -> [DeadLetter] {
    let request = ListDeadLettersRequest(filter: filter, orderBy: "create_time", consumer: "c")
    return query(.listDeadEvents, request).message(ListDeadLettersResponse.self)?.deadLetters ?? []
  }

  func deliveryPlan(_ count: UInt32 = 100) -> DeliveryPlan? {
    let outcome = query(.deliveryPlan, FetchRequest(consumer: "c", count: count))
    return if case .success(let bytes) = outcome { DeliveryPlan(bytes) } else { nil }
  }

  mutating func carryOut(_ plan: DeliveryPlan) -> FetchResponse {
    guard case .success(let receipt) = propose(.deliver, plan.command) else {
      return FetchResponse()
    }
    return plan.response(to: receipt)
  }

  mutating func fetchResponse(_ count: UInt32 = 100) -> FetchResponse {
    for _ in 0..<100 {
      guard let plan = deliveryPlan(count) else { return FetchResponse() }
      let response = carryOut(plan)
      if response.gap != nil || !response.deliveries.isEmpty { return response }
    }
    Issue.record("plans that deliver nothing do not end")
    return FetchResponse()
  }

  mutating func fetch(_ count: UInt32 = 100) -> [Delivery] { fetchResponse(count).deliveries }

  @discardableResult
  mutating func acknowledge(_ deliveries: [Delivery]) -> CommandOutcome {
    send(.acknowledge, AcknowledgeRequest(consumer: "c", marks: deliveries.map(\.mark)))
  }

  @discardableResult
  mutating func reject(_ deliveries: [Delivery], reason: String = "", final: Bool = false)
    -> CommandOutcome
  {
    let marks = deliveries.map(\.mark)
    return send(.reject, RejectRequest(consumer: "c", marks: marks, reason: reason, final: final))
  }

  /// Fetches and acknowledges until nothing comes.
  @discardableResult
  mutating func drainConsumer() -> [Delivery] {
    var all: [Delivery] = []
    while case let some = fetch(1_000), !some.isEmpty, acknowledge(some).isSuccess { all += some }
    return all
  }

  func commandBody(_ query: QueryStep) -> Bytes? {
    var step = query
    while case .read(let reads, let run) = step { step = run.resume(reads.map(read)) }
    return if case .answer(let body) = step, !body.isEmpty { body } else { nil }
  }

  /// Counts backlogs and starts jobs until the leader would sleep.
  mutating func leadConsumers() {
    var planner = ConsumerPlanner()
    for second in 0..<Int64(200) {
      guard planner.wakeUp(machine) != nil else { return }
      let step = planner.next(machine, now: .zero + .seconds(second), startsJobs: true)
      if let step, let body = commandBody(step.query) { propose(step.kind, body) }
    }
    Issue.record("the leader never sleeps")
  }
}
