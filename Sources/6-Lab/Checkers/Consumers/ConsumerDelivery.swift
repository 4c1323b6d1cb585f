internal import Units

/// Checks that a durable consumer receives all events that it selects and no others, in the order
/// that its mode requires, until each event is acknowledged or becomes a dead letter. A replay
/// delivers the settled events of its range again.
///
/// Any delivery or response may have been lost. So a reply that was sent may have taken effect, but
/// only a confirmed reply must have. Seeks, updates, coalescing and requeued dead letters are not
/// modelled.
///
/// - Complexity: O(n log n) in the recording's length, for each consumer.
public struct ConsumerDelivery: Sendable {
  public init() {}

  public func check(_ recording: Recording) -> [Violation] {
    var entries: [String: [Recording.RecordedObservation]] = [:]
    for entry in recording.observations {
      if case .consumer(let name, _) = entry.observation {
        entries[name, default: []].append(entry)
      }
    }
    if entries.isEmpty { return [] }
    var events: [UInt64: Observation.Event] = [:]
    for entry in recording.observations {
      if case .event(let event) = entry.observation { events[event.offset] = event }
    }
    return entries.sorted { $0.key < $1.key }.flatMap { name, entries in
      faults(ConsumerHistory(entries), events).map {
        Violation(.consumerDelivery, "\(name): \($0)")
      }
    }
  }

  private func faults(_ history: ConsumerHistory, _ events: [UInt64: Observation.Event]) -> [String]
  {
    guard history.definitions.count == 1, history.replays.count <= 1 else {
      return ["the history must have exactly one definition and at most one replay per consumer"]
    }
    var check = ConsumerCheck(history: history, definition: history.definitions[0], events: events)
    check.checkSelection()
    check.checkTokens()
    check.checkRepeats()
    check.checkOrder()
    check.checkEnd()
    return check.faults
  }
}

/// The rules that hold for the deliveries of one consumer at any time.
struct ConsumerCheck {
  let history: ConsumerHistory
  let definition: ConsumerObservation.Definition
  /// The events that subscribers saw, by offset.
  let events: [UInt64: Observation.Event]
  var faults: [String] = []

  /// A group of events of which at most one may be in flight.
  private enum Lane: Hashable {
    case all
    case key(String)
    case alone(UInt64)
  }

  fileprivate mutating func checkSelection() {
    for receipt in history.receipts {
      let (delivery, offset) = (receipt.delivery, receipt.delivery.offset)
      guard let event = events[offset], event.marker == delivery.marker else {
        faults.append("no subscriber saw the event that was delivered at offset \(offset)")
        continue
      }
      if !definition.selects(event) || offset < definition.firstOffset && !delivery.isReplayed {
        faults.append("event \(offset) was delivered, but is not selected by the consumer")
      }
      if delivery.isReplayed, !history.isInReplay(offset, before: receipt.received) {
        faults.append("event \(offset) is marked as replayed, but no replay requested it")
      }
      if delivery.count > definition.maxDeliveries {
        faults.append("event \(offset) was delivered \(delivery.count) times, more than allowed")
      }
    }
  }

  fileprivate mutating func checkTokens() {
    var lastRequest: UInt64 = 0
    for (lower, higher) in zip(history.receipts, history.receipts.dropFirst()) {
      lastRequest = max(lastRequest, lower.requested)
      let token = higher.delivery.token
      if lower.delivery.token == token {
        faults.append("two deliveries have token \(token)")
      } else if higher.received < lastRequest {
        faults.append(
          "a delivery that was requested after token \(token) arrived has a lower token")
      }
    }
  }

  fileprivate mutating func checkRepeats() {
    var previous: [UInt64: ConsumerObservation.Delivery] = [:]
    for delivery in history.receipts.map(\.delivery) {
      let offset = delivery.offset
      guard let before = previous.updateValue(delivery, forKey: offset) else { continue }
      if before.round != delivery.round {
        if before.isReplayed { faults.append("event \(offset) arrived unmarked after its replay") }
      } else if history.confirmed(.acknowledge, .final, to: before) != nil {
        faults.append("event \(offset) was delivered again after it was settled")
      } else if isReleaseCounted(before, next: delivery) {
        faults.append("delivery \(before.count) of event \(offset) was handed back, but counted")
      } else if delivery.count < before.count
        || delivery.count == before.count && history.sent(.release, to: before) == nil
      {
        faults.append(
          "delivery \(delivery.count) of event \(offset) follows delivery \(before.count)")
      }
    }
  }

  /// Deliveries between the two may have reached no client. Those count, but each of them takes a
  /// whole timeout.
  private func isReleaseCounted(
    _ before: ConsumerObservation.Delivery, next: ConsumerObservation.Delivery
  ) -> Bool {
    guard next.count > before.count, history.confirmed(.release, to: before) != nil else {
      return false
    }
    let unseen =
      (next.deadline - before.deadline).microseconds / max(definition.timeout.microseconds, 1)
    return next.count - before.count > unseen
  }

  private func earliestTimeout(of delivery: ConsumerObservation.Delivery) -> Instant {
    history.confirmed(.extend, to: delivery) == nil
      ? delivery.deadline : delivery.deadline + definition.timeout
  }

  fileprivate mutating func checkOrder() {
    var previous: [Lane: ConsumerObservation.Delivery] = [:]
    var previousInOrder: [Lane: ConsumerObservation.Delivery] = [:]
    for receipt in history.receipts {
      let (delivery, offset) = (receipt.delivery, receipt.delivery.offset)
      let lane = lane(of: offset)
      if let before = previous.updateValue(delivery, forKey: lane),
        delivery.deadline - definition.timeout < earliestTimeout(of: before),
        history.sent(.acknowledge, .reject, .final, .release, to: before) ?? .max > receipt.received
      {
        faults.append("event \(offset) was delivered while event \(before.offset) was in flight")
      }
      guard !delivery.isReplayed, let before = previousInOrder.updateValue(delivery, forKey: lane)
      else { continue }
      if offset < before.offset {
        faults.append("event \(offset) was delivered after event \(before.offset)")
      } else if offset > before.offset, history.confirmed(.acknowledge, .final, to: before) != nil,
        history.sent(.acknowledge, .final, to: before) ?? 0 > receipt.received
      {
        // A reply takes effect only while its event is pending.
        faults.append("event \(offset) was delivered before event \(before.offset) was settled")
      }
    }
  }

  private func lane(of offset: UInt64) -> Lane {
    if definition.mode == .strict { return .all }
    let key = events[offset]?.key ?? ""
    return definition.mode == .keyed && !key.isEmpty ? .key(key) : .alone(offset)
  }
}
