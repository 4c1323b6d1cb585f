public import Messages
internal import Units

/// Conversions to and from API messages, shared by the simulator and the failover harness.
extension ConsumerObservation {
  public init(_ delivery: Messages.Delivery, marker: UInt64?) {
    self = .delivery(
      Delivery(
        offset: delivery.event?.offset ?? 0, marker: marker, token: delivery.token,
        count: UInt64(delivery.count), deadline: delivery.deadlineTime ?? .epoch,
        isReplayed: delivery.event?.replayed ?? false))
  }

  public init(_ gap: SubscribeResponse.Gap) {
    self = .gap(first: gap.firstOffset, last: gap.lastOffset, count: gap.count)
  }

  public init(_ letter: DeadLetter) {
    self = .deadLetter(offset: letter.event?.offset ?? 0, deliveries: UInt64(letter.deliveries))
  }
}

extension ConsumerObservation.Definition {
  /// Returns the request that creates this consumer.
  /// - Parameter member: the member of the payload that holds the marker.
  public func request(name: String, markerAt member: String) -> CreateConsumerRequest {
    var consumer = Consumer(name: name)
    consumer.mode =
      switch mode {
      case .strict: .strict
      case .keyed: .keyed
      case .free: .free
      }
    consumer.filter = EventFilter(names: [event], predicate: "payload.\(member) >= \(minMarker)")
    consumer.start = .startOffset(firstOffset)
    consumer.maxDeliveries = UInt32(clamping: maxDeliveries)
    consumer.acknowledgeTimeout = timeout
    consumer.backoff = RetryPolicy(delay: .milliseconds(30))
    return CreateConsumerRequest(consumer: consumer)
  }
}
