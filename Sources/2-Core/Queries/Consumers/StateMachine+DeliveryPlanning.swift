import Definitions
public import Messages
public import StateMachine
public import Units

/// Reads the events for a `DeliverCommand`.
extension StateMachine {
  /// The event that exceeds this limit is the last one included, so a response stays below the 4
  /// MiB limit of standard gRPC clients.
  private static let bytesPerDelivery = 1 << 20
  /// Reading ahead avoids a scan per event for a client that fetches one event at a time.
  private static let minReadAhead = 32
  /// The minimum number of non-matching events to skip. Reading fewer events again is cheaper than
  /// writing a log entry that skips them.
  private static let minSkip: UInt64 = 256

  /// Answers `QueryKind.deliveryPlan`.
  func planDelivery(_ request: FetchRequest) -> QueryStep {
    guard let index = consumers.resources.index(nameOrID: request.consumer) else {
      return .refused(.notFound(.consumer, name: request.consumer))
    }
    return planDelivery(index, count: min(Int(request.count), DeliveryPlan.maxCount))
  }

  /// Returns a query that produces a `DeliveryPlan` or, for a job, the command itself. The result
  /// is empty if the command would change nothing.
  package func planDelivery(_ index: Int, count wanted: Int) -> QueryStep {
    guard obstacle(at: consumers[index]) == nil else { return .answer([]) }
    let hasJob = consumers[index].definition.job != .none
    let hasGap = !hasJob && !consumers[index].progress.gap.isEmpty
    let empty = DeliverCommand(consumers[index], count: min(wanted, consumers[index].credit))
    var bytes = StateMachine.bytesPerDelivery / (hasJob ? 4 : 1)
    var ready: [UInt64] = []
    for offset in consumers[index].window.ready.prefix(empty.count) where bytes > 0 {
      ready.append(offset)
      bytes -= consumers[index].window[offset]?.event.size ?? 0
    }
    let timeout = consumers[index].definition.message.acknowledgeTimeout ?? .zero
    let start = consumers[index].progress.next
    let ahead = readAhead(index, lacking: empty.count - ready.count)
    let scan = EventScan(
      start..<events.next, maxMatches: ahead,
      maxBytes: bytes, where: consumers[index].definition.test)

    return EventReads.events(at: ready) { [ready] stored in
      scan.run { scan in
        var command = empty
        command.missing = zip(ready, stored).filter { $0.1 == nil }.map(\.0)
        command.found = scan.matches.map(EventStub.init)
        (command.end, command.endTime) = (scan.rest.lowerBound, scan.time)
        let skips = ahead > 0 && !scan.rest.isEmpty || command.end - start >= StateMachine.minSkip
        guard hasGap || skips || !ready.isEmpty || !scan.matches.isEmpty else { return .answer([]) }
        let events = stored.compactMap(\.self) + scan.matches
        if hasJob {
          command.events = Array(events.prefix(command.count))
          return .answer(command.encoded())
        }
        command.offered = events.map(\.offset)
        return .answer(DeliveryPlan.encode(command, events, timeout: timeout))
      }
    }
  }

  /// Returns how many events to move the cursor past when `lacking` more ready events are needed.
  func readAhead(_ index: Int, lacking: Int) -> Int {
    let waiting = consumers[index].window.count - consumers[index].window.inFlight
    let limit = min(consumers.capacity(index), DeliveryPlan.maxCount)
    // When coalescing, a later event may replace one that is ready.
    if consumers[index].definition.message.coalesce { return limit }
    if lacking == 0 || consumers[index].window.mode == .strict && waiting > 0 { return 0 }
    // The more events are waiting for their key, the further away the next deliverable event is
    // likely to be.
    return min(limit, max(lacking, waiting, StateMachine.minReadAhead))
  }
}

extension EventReads {
  /// Reads the event at each offset and passes the events to `then`. An event that is not stored is
  /// nil.
  static func events(
    at offsets: [UInt64], then: @escaping @Sendable ([EventRecord?]) -> QueryStep
  ) -> QueryStep {
    if offsets.isEmpty { return then([]) }
    return .read(
      offsets.map { .get(Keys.key(.event, $0)) },
      QueryRun { found in then(found.map { $0.first.flatMap(event) }) })
  }
}

extension DeliveryPlan {
  /// Builds the client's response by adding the events to the command's result.
  public func response(to receipt: Bytes) -> FetchResponse {
    var record = RecordReader(receipt)
    var response = FetchResponse(gap: ConsumerGap(from: &record).message)
    for _ in 0..<record.items() {
      let offset = record.number()
      var event = Rendering.event(events[events.lowerBound(where: { $0.offset < offset })])
      event.replayed = record.flag()
      response.deliveries.append(
        Delivery(
          event: event, token: record.number(), count: UInt32(clamping: record.number()),
          deadlineTime: record.time(), acknowledgeTimeout: timeout))
    }
    return response
  }
}
