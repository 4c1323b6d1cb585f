import Messages
import Units

/// What a failed attempt brings beside its error.
extension StateMachine {
  func failureResult(of message: Fail) throws(Refusal) -> Boxed<FailureResult>? {
    guard version >= .v9, !message.result.isEmpty else { return nil }
    guard UInt64(message.result.count) <= settings.resultLimit else {
      throw .tooLarge(
        "fail.result", bytes: UInt64(message.result.count), maximum: settings.resultLimit)
    }
    try Bounds.check(text: message.contentType, "fail.content_type", 255)
    return Boxed(FailureResult(bytes: message.result, contentType: message.contentType))
  }

  /// Checks the events before anything changes. The repeat of a report has none.
  func failureEvents(of message: Fail, _ id: LeaseID, _ session: RecordID) throws(Refusal)
    -> [(event: NewEvent, origin: EventOrigin)]
  {
    guard version >= .v9, !message.events.isEmpty,
      let slot = lease(id.execution, id.token, session)
    else { return [] }
    let execution = executions[slot]
    let emitted = try events(message.events, "fail.events")
    try checkEmitted(emitted, by: execution, in: session)
    let origin = EventOrigin(
      cause: execution.id, root: execution.root, execution: execution.id, chain: execution.chain,
      source: defaultSource(jobs[job: execution.job].name, kind: "job"), principal: "")
    if let refusal = refuse(events: emitted, from: origin, path: { "fail.events[\($0)]" }) {
      throw refusal.forReport
    }
    return emitted.map { ($0, origin) }
  }
}
