internal import Messages
internal import Node
internal import Queries
internal import StateMachine

extension ServiceContext {
  /// Maps the names of the events that have a schema to their schemas.
  func eventSchemas(of events: [EventDraft]) -> [String: PayloadSchema] {
    guard !events.isEmpty, node.hasEventTypes else { return [:] }
    var found: [String: PayloadSchema] = [:]
    // Apply rejects a request with more events than this.
    for name in Set(events.prefix(ReportRules.maxEvents).map(\.name)) {
      found[name] = schemas.schema(ofEvent: name, at: node)
    }
    return found
  }

  /// Checks that the event type schemas in a command can be enforced, and then runs `next`.
  func eventSchemaCheck(of command: Command, then next: StateCheck? = nil) -> StateCheck? {
    guard let given = node.readMachine({ $0.eventSchemas(definedBy: command) }), !given.isEmpty
    else { return next }
    return { done in
      checkOffLoop(bytes: command.body.count) { failure in
        if failure == nil, let next { next(done) } else { done(failure) }
      } work: {
        for (field, source) in given {
          let schema = PayloadSchema(eventType: "", source: source)
          if let failure = schema.definitionRefusal(at: field) { return failure }
        }
        return nil
      }
    }
  }
}
