internal import Definitions
internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine

/// Implements `carillon.v1.EventService`: publishing, reading, following and tracing events.
struct EventService {
  let context: ServiceContext

  /// The maximum number of events that one call may publish.
  static let publishLimit = 1_000

  func register(into router: inout Router) {
    typealias Method = Methods.EventService
    context.registerConvertedWrite(&router, Method.publishEvents, .publishEvents) {
      body throws(Failure) -> ServiceContext.ConvertedRequest? in
      let events = try PublishEventsRequest(decoding: body).events
      guard (1...EventService.publishLimit).contains(events.count) else {
        throw Failure.field(
          "events", .fieldInvalid,
          "a request must publish between 1 and 1000 events, but this one has \(events.count)")
      }
      for (index, event) in events.enumerated() {
        try Checks.json(event.payload, event.contentType, at: "events[\(index)].payload")
      }
      return ServiceContext.ConvertedRequest(
        kind: .publishEvents, body: body, payloads: Payloads(events: events))
    }
    context.registerWrite(&router, Method.cancelEvent, .cancelEvent)
    context.registerRead(&router, Method.getEvent, .getEvent)
    context.registerRead(&router, Method.listEvents, .listEvents)
    context.registerRead(&router, Method.traceEvent, .traceEvent)
    let node = context.node
    let plainFeed = EventFeed(node, hasPredicates: false)
    let predicateFeed = EventFeed(node, hasPredicates: true)
    let (queue, turns) = (SubscriberQueue(node), ReadTurns())
    node.serve(into: &router, Method.subscribe, .read) { call in
      do throws(Failure) {
        let request = try SubscribeRequest(decoding: call.request)
        let matcher = try EventService.matcher(request.filter ?? EventFilter())
        let feed = matcher.hasPredicate ? predicateFeed : plainFeed
        Subscriber(request, matcher, call, node, feed, turns).start(in: queue)
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  /// Unlike a consumer, a subscriber may give names that are not valid patterns, because earlier
  /// releases accepted them.
  private static func matcher(_ filter: EventFilter) throws(Failure) -> EventMatcher {
    do throws(Refusal) {
      try EventMatcher.checkSizes(filter, field: "filter")
    } catch {
      throw error.clientFailure
    }
    return try EventMatcher(parsing: filter, field: "filter")
  }
}
