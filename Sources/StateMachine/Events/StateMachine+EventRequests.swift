import Messages
import Units

extension StateMachine {
  /// Publishes events and starts the jobs that listen to them: all or nothing.
  mutating func publishEvents(
    _ request: PublishEventsRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard !request.events.isEmpty else {
      throw .required("events")
    }
    let newEvents = try events(request.events, "events")
    if let refusal = refuse(events: newEvents, followUps: [], chain: []) { throw refusal }
    if request.validateOnly { return answer(output) { PublishEventsResponse().encoded() } }
    let principal = command.principal
    let source = principal.isEmpty ? "api" : defaultSource(principal, kind: "principal")
    let origin = EventOrigin(source: source, principal: principal)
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

  /// The most events in one request.
  static let mostEvents = ReportRules.mostEvents

  func events(_ drafts: [EventDraft], _ path: String) throws(Refusal) -> [NewEvent] {
    guard drafts.count <= StateMachine.mostEvents else {
      throw .tooMany(path, count: drafts.count, most: StateMachine.mostEvents)
    }
    var newEvents: [NewEvent] = []
    newEvents.reserveCapacity(drafts.count)
    for (place, draft) in drafts.enumerated() {
      var new = NewEvent()
      new.name = draft.name
      new.source = draft.source
      new.key = draft.key
      new.payload = draft.payload
      new.contentType = draft.contentType
      new.headers = draft.headers
      try Bounds.check(text: draft.source, "\(path)[\(place)].source", 256)
      try Bounds.check(text: draft.key, "\(path)[\(place)].key", ReportRules.longestEventKey)
      try Bounds.check(text: draft.contentType, "\(path)[\(place)].content_type", 255)
      try Bounds.check(labels: draft.headers, "\(path)[\(place)].headers")
      if !draft.causation.isEmpty {
        new.cause = try id(draft.causation, "\(path)[\(place)].causation")
      }
      if !draft.correlation.isEmpty {
        new.root = try id(draft.correlation, "\(path)[\(place)].correlation")
      }
      newEvents.append(new)
    }
    return newEvents
  }
}
