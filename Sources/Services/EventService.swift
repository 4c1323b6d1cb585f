internal import GRPC
internal import Messages
internal import Node
internal import StateMachine

/// `carillon.v1.EventService`: publish, read, follow, trace.
struct EventService {
  let context: ServiceContext

  /// The most events that one call may publish.
  static let publishLimit = 1_000

  func register(into router: inout Router) {
    typealias Method = Methods.EventService
    context.registerWrite(&router, Method.publishEvents, .publishEvents) {
      (body, _: UInt32) throws(Failure) -> ServiceContext.ConvertedRequest? in
      let events = try PublishEventsRequest(decoding: body).events
      guard (1...EventService.publishLimit).contains(events.count) else {
        throw Failure.field(
          "events", .fieldInvalid, "\(events.count) events, a call publishes 1 to 1000")
      }
      for (place, event) in events.enumerated() {
        try Checks.json(event.payload, event.contentType, at: "events[\(place)].payload")
      }
      return ServiceContext.ConvertedRequest(
        kind: .publishEvents, body: body, payloads: Payloads(events: events))
    }
    context.registerRead(&router, Method.getEvent, .getEvent)
    context.registerRead(&router, Method.listEvents, .listEvents)
    context.registerRead(&router, Method.traceEvent, .traceEvent)
    let node = context.node
    let feed = EventFeed(node)
    let queue = SubscriberQueue(node.turn) { EventPage.findNewest(at: node, $0) }
    node.serve(into: &router, Method.subscribe, .read) { call in
      do throws(Failure) {
        let request = try SubscribeRequest(decoding: call.request)
        if let predicate = request.filter?.predicate, !predicate.isEmpty {
          throw Failure(
            .unimplemented, .unimplemented,
            "predicates over the payload are not served yet: filter by name, source or key")
        }
        try EventFilters.check(request.filter)
        Subscriber(request, call, node, feed).start(in: queue)
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }
}
