internal import Messages
internal import Units
internal import YAML

/// Fetches, prints and acknowledges the events of one consumer.
struct ConsumerReader {
  let consumer: String
  let cluster: Cluster

  /// Fetches without hedging, because the events in the discarded response would stay in flight.
  func fetch(_ count: UInt32, wait: TimeSpan?) async throws -> [Delivery] {
    let answer: FetchResponse = try await cluster.change(
      Methods.ConsumerService.fetch, FetchRequest(consumer: consumer, count: count, wait: wait),
      timeout: cluster.timeout + min(wait ?? .zero, .hours(1)))
    if let gap = answer.gap {
      Terminal.printError(
        "warning: \(consumer) has lost \(NumberText.count(gap.count, "event")) between "
          + "#\(gap.firstOffset) and #\(gap.lastOffset): \(gap.reason)")
    }
    return answer.deliveries
  }

  /// Throws unless everything was written, so that no event is acknowledged when the disk is full.
  /// The deliveries are extended while a slow pipe blocks the output, and released if it fails.
  func print(_ deliveries: [Delivery], until isOver: () -> Bool = { false }) async throws {
    let marks = deliveries.map(\.mark)
    let timeout = deliveries.first?.acknowledgeTimeout ?? .seconds(30)
    let interval = TimeSpan.microseconds(timeout.microseconds / 3)
    var (rest, extended) = (text(of: deliveries)[...], TimeText.now())
    // Failures to extend or release are ignored: the events are delivered again after their timeout.
    while !rest.isEmpty {
      if TimeText.now() - extended >= interval {
        extended = TimeText.now()
        _ = try? await extend(marks, by: nil)
      }
      let before = rest.count
      if let error = Terminal.printSome(of: &rest) {
        _ = try? await release(marks)
        throw Terminal.outputProblem(error)
      }
      if rest.count == before, isOver() {
        _ = try? await release(marks)
        throw Problem(
          "stopped while standard output was blocked: the last events will be delivered again",
          status: .tryAgain)
      }
    }
  }

  private func text(of deliveries: [Delivery]) -> Bytes {
    let lines = deliveries.flatMap { delivery -> [String] in
      switch cluster.output {
      case .table, .wide: [EventText.line(delivery)]
      case .json: [delivery.jsonLine]
      case .yaml:
        ["---"] + ((try? JSON(parsing: delivery.json)).map(YAMLText.lines) ?? [delivery.jsonLine])
      case .name: [delivery.mark.text]
      }
    }
    return Bytes(lines.map { LogText.printableLines($0) + "\n" }.joined().utf8)
  }

  func release(_ marks: [DeliveryMark]) async throws -> ReleaseDeliveriesResponse {
    try await cluster.write(
      Methods.ConsumerService.releaseDeliveries,
      ReleaseDeliveriesRequest(consumer: consumer, marks: marks))
  }

  func extend(_ marks: [DeliveryMark], by duration: TimeSpan?) async throws
    -> ExtendDeliveriesResponse
  {
    try await cluster.write(
      Methods.ConsumerService.extendDeliveries,
      ExtendDeliveriesRequest(consumer: consumer, marks: marks, duration: duration))
  }

  func acknowledge(_ deliveries: [Delivery]) async throws {
    guard !deliveries.isEmpty else { return }
    let answer: AcknowledgeResponse = try await cluster.write(
      Methods.ConsumerService.acknowledge,
      AcknowledgeRequest(consumer: consumer, marks: deliveries.map(\.mark)))
    DeliveryMark.warn(unknown: answer.unknown)
  }
}
