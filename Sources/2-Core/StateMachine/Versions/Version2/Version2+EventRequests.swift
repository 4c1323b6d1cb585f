import Messages
import Units

extension Version2 {
  /// Publishes events and starts the jobs that listen to them: all or nothing.
  mutating func publishEvents(
    _ request: PublishEventsRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Failure) -> CommandOutcome {
    guard !request.events.isEmpty else {
      throw .field("events", .fieldInvalid, "at least one event is required")
    }
    let newEvents = try events(request.events, "events")
    if let failure = refuse(events: newEvents, followUps: [], chain: []) { throw failure }
    if request.validateOnly { return answer(output) { PublishEventsResponse().encoded() } }
    let principal = command.principal
    let origin = EventOrigin(source: principal.isEmpty ? "api" : principal, principal: principal)
    var response = PublishEventsResponse()
    for new in newEvents {
      let offset = events.next
      let position = entry.position
      let id = publish(new, origin, &output)
      if output.wantsAnswers {
        // The executions that listeners start have the ids directly after the event's own.
        let started = (position + 1..<entry.position).map {
          RecordID(index: entry.index, position: UInt16($0))
        }.filter { executions.slot(of: $0) != nil }
        response.items.append(
          PublishEventsResponse.Item(id: id.text, offset: offset, executions: started.map(\.text)))
      }
    }
    return answer(output) { response.encoded() }
  }
}
