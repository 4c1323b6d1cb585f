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
  func print(_ deliveries: [Delivery]) throws {
    let lines = deliveries.flatMap { delivery -> [String] in
      switch cluster.output {
      case .table, .wide: [EventText.line(delivery)]
      case .json: [delivery.jsonLine]
      case .yaml:
        ["---"] + ((try? JSON(parsing: delivery.json)).map(YAMLText.lines) ?? [delivery.jsonLine])
      case .name: [delivery.mark.text]
      }
    }
    try Terminal.printData(Array(lines.map { LogText.printableLines($0) + "\n" }.joined().utf8))
  }

  func acknowledge(_ deliveries: [Delivery]) async throws {
    guard !deliveries.isEmpty else { return }
    let answer: AcknowledgeResponse = try await cluster.write(
      Methods.ConsumerService.acknowledge,
      AcknowledgeRequest(consumer: consumer, marks: deliveries.map(\.mark)))
    DeliveryMark.warn(unknown: answer.unknown)
  }
}
