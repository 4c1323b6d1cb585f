import Definitions
import Messages
import Units

extension StateMachine {
  /// Publishes events and starts the jobs that listen to them. Either all events are published or
  /// none.
  mutating func publishEvents(
    _ request: PublishEventsRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard !request.events.isEmpty else {
      throw .required("events")
    }
    let newEvents = try events(request.events, "events")
    let principal = command.principal
    let source = principal.isEmpty ? "api" : defaultSource(principal, kind: "principal")
    let origin = EventOrigin(source: source, principal: principal)
    if let refusal = refuse(events: newEvents, from: origin) { throw refusal }
    if request.validateOnly { return answer(output) { PublishEventsResponse().encoded() } }
    var response = Bytes()
    if output.wantsAnswers { response.reserveCapacity(32 * newEvents.count) }
    for new in newEvents {
      let offset = new.notBefore == nil ? events.next : 0
      let id = publish(new, origin, &output)
      if output.wantsAnswers { appendPublished(id, offset: offset, to: &response) }
    }
    return .success(response)
  }

  /// Adds the event that was just published to an encoded `PublishEventsResponse`. Its listeners'
  /// executions have the ids that follow the event's id.
  func appendPublished(_ id: RecordID, offset: UInt64, to response: inout Bytes) {
    guard UInt32(id.position) + 1 < entry.position else {
      // Without executions, the item's length fits in one byte.
      response.appendFieldHeader(1, length: 0)
      let start = response.count
      response.appendField(1, content: id.text.utf8)
      if offset != 0 { response.appendField(2, varint: offset) }
      response[start - 1] = UInt8(response.count - start)
      return
    }
    let started = (UInt32(id.position) + 1..<entry.position).map {
      RecordID(index: entry.index, position: UInt16($0))
    }.filter { executions.slot(of: $0) != nil }
    let item = PublishEventsResponse.Item(
      id: id.text, offset: offset, executions: started.map(\.text))
    response += PublishEventsResponse(items: [item]).encoded()
  }

  /// The maximum number of events in one request.
  static let maxEvents = ReportRules.maxEvents

  func events(_ drafts: [EventDraft], _ path: String) throws(Refusal) -> [NewEvent] {
    guard drafts.count <= StateMachine.maxEvents else {
      throw .tooMany(path, count: drafts.count, maximum: StateMachine.maxEvents)
    }
    var newEvents: [NewEvent] = []
    newEvents.reserveCapacity(drafts.count)
    for index in drafts.indices {
      let draft = drafts[index]
      var new = NewEvent(
        name: draft.name, source: draft.source, key: draft.key, payload: draft.payload,
        contentType: draft.contentType, headers: draft.headers)
      try Bounds.check(text: draft.source, "\(path)[\(index)].source", 256)
      try Bounds.check(text: draft.key, "\(path)[\(index)].key", ReportRules.maxEventKeyBytes)
      try Bounds.check(text: draft.contentType, "\(path)[\(index)].content_type", 255)
      try Bounds.check(labels: draft.headers, "\(path)[\(index)].headers")
      if !draft.causation.isEmpty {
        new.cause = try id(draft.causation, "\(path)[\(index)].causation")
      }
      if !draft.correlation.isEmpty {
        new.root = try id(draft.correlation, "\(path)[\(index)].correlation")
      }
      if let notBefore = draft.notBeforeTime, notBefore > time {
        let latest = time + DelayedEvents.maxDelay
        guard notBefore <= latest else {
          throw .timeOutOfRange("\(path)[\(index)].not_before_time", after: time, latest: latest)
        }
        new.notBefore = notBefore
      }
      newEvents.append(new)
    }
    return newEvents
  }
}
