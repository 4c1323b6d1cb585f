internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine

/// Implements the methods of `carillon.v1.EventService` that manage event types.
struct EventTypeService {
  let context: ServiceContext

  func register(into router: inout Router) {
    typealias Method = Methods.EventService
    define(&router, Method.createEventType, .createEventType) { body throws(Failure) in
      try EventTypeService.check(CreateEventTypeRequest(decoding: body).eventType)
    }
    define(&router, Method.updateEventType, .updateEventType) { body throws(Failure) in
      try EventTypeService.check(UpdateEventTypeRequest(decoding: body).eventType)
    }
    context.registerWrite(&router, Method.deleteEventType, .deleteEventType)
    context.registerRead(&router, Method.getEventType, .getEventType)
    context.registerRead(&router, Method.listEventTypes, .listEventTypes)
  }

  private func define(
    _ router: inout Router, _ method: Messages.Method, _ kind: CommandKind,
    check: @escaping ServiceContext.Check
  ) {
    context.node.serve(into: &router, method, .write, checksLargeRequests: true) { call in
      let submit = { (command: Command) in
        context.submit(command, after: context.stateCheck(of: command), for: call) {
          call.finish($0.with(warnings(about: $0)))
        }
      }
      context.handle(call, method, kind, proceed: submit) { body throws(Failure) in
        try check(body)
        return nil
      }
    }
  }

  private func warnings(about answer: NodeAnswer) -> AnswerWarnings? {
    guard let type = try? EventType(decoding: answer.result.get()),
      type.consumersWin || type.retention?.encoded().isEmpty == false,
      let pairs = context.node.readMachine({
        $0.unprotectedTypes(beside: type.name, consumersWin: type.consumersWin)
      })
    else { return nil }
    let warnings = pairs.prefix(10).map {
      """
      event type '\($0.narrow)' has its own retention, so consumers_win on '\($0.wide)' does \
      not protect its events: set consumers_win on '\($0.narrow)' too
      """
    }
    return AnswerWarnings(warnings, in: \EventType.warnings)
  }

  private static func check(_ type: EventType?) throws(Failure) {
    try Checks.json(type?.schema ?? [], "", at: "event_type.schema")
  }
}
