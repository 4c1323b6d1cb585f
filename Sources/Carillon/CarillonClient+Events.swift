import Client
import Logging
public import Messages

extension CarillonClient {
  /// Returns the event's id and offset.
  ///
  /// - Parameter configure: sets further fields, as in `{ $0.source = "billing" }`.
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
      throw CarillonError(Failure(.internal, .messageMalformed, "the answer names no event"))
    }
    return item
  }

  /// The events with these names or patterns, in order and once each, across the loss of nodes. Offsets
  /// that retention has removed are a warning in the log.
  ///
  /// - Parameter offset: the first one; 0 is the oldest that is stored. Without it, only new events come.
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
      logger.warning("events from \(gap.firstOffset) to \(gap.lastOffset) are gone: \(gap.reason)")
    case .mark, nil: break
    }
    return nil
  }
}
