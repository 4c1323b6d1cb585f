internal import GRPC
internal import Messages
internal import Node
internal import StateMachine

/// The methods of `carillon.v1.EventService` that are about event types.
struct EventTypeService {
  let context: ServiceContext

  func register(into router: inout Router) {
    typealias Method = Methods.EventService
    context.registerWrite(&router, Method.createEventType, .createEventType) {
      (body) throws(Failure) in
      try EventTypeService.check(CreateEventTypeRequest(decoding: body).eventType)
    }
    context.registerWrite(&router, Method.updateEventType, .updateEventType) {
      (body) throws(Failure) in
      try EventTypeService.check(UpdateEventTypeRequest(decoding: body).eventType)
    }
    context.registerWrite(&router, Method.deleteEventType, .deleteEventType)
    context.registerRead(&router, Method.getEventType, .getEventType)
    context.registerRead(&router, Method.listEventTypes, .listEventTypes)
  }

  private static func check(_ type: EventType?) throws(Failure) {
    try Checks.json(type?.schema ?? [], "", at: "event_type.schema")
  }
}
