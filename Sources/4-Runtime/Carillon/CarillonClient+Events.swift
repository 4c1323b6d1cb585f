import Client
import Logging
public import Messages

extension CarillonClient {
  /// Publishes an event, and returns its ID and offset.
  ///
  /// - Parameters:
  ///   - name: the event's name, such as `vm.created`.
  ///   - payload: a value that is encoded as JSON.
  ///   - idempotencyKey: a key that makes it safe to repeat the call, even from another process.
  ///   - configure: sets other fields, as in `{ $0.source = "billing" }`.
  @discardableResult
  public func publish(
    _ name: String, _ payload: (any Encodable & Sendable)? = nil, idempotencyKey: String? = nil,
    configure: @Sendable (inout EventDraft) -> Void = { _ in }
  ) async throws -> PublishEventsResponse.Item {
    var draft = EventDraft(name: name, payload: try JSONCoding.encode(payload, as: "payload"))
    configure(&draft)
    let response: PublishEventsResponse = try await call(
      Methods.EventService.publishEvents, PublishEventsRequest(events: [draft]),
      idempotencyKey: idempotencyKey)
    guard let item = response.items.first else {
      throw CarillonError(Failure(.internal, .messageMalformed, "the response contains no event"))
    }
    return item
  }

  /// Subscribes to the events with these names or patterns. Each event is delivered once and in
  /// order, even if nodes fail. If retention has already removed some offsets, a warning is logged.
  ///
  /// - Parameter offset: the first offset to deliver, where 0 means the oldest stored event. If
  ///   nil, only new events are delivered.
  public func events(_ names: String..., filter: String = "", from offset: UInt64? = nil) -> Pages<
    Event
  > {
    Pages { [self] in
      var request = SubscribeRequest(filter: EventFilter(names: names, predicate: filter))
      request.start = offset.map { .offset($0) }
      let stream = base.follow(EventCursor(request), patience: timeout)
      return {
        try await Self.translatingErrors { try await stream.next()?.compactMap(self.event) }
      }
    }
  }

  private func event(in item: ResumingStream.Item) throws -> Event? {
    switch try SubscribeResponse(decoding: item.message).item {
    case .event(let event): return event
    case .gap(let gap):
      logger.warning(
        "events \(gap.firstOffset) to \(gap.lastOffset) are no longer available: \(gap.reason)")
    case .mark, nil: break
    }
    return nil
  }
}
