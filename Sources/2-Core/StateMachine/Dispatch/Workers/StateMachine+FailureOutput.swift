import Definitions
import Messages
import Units

/// Reads the result and the events that a failed attempt reports in addition to its error.
extension StateMachine {
  func failureResult(of message: Fail) throws(Refusal) -> Boxed<FailureResult>? {
    guard !message.result.isEmpty else { return nil }
    guard UInt64(message.result.count) <= settings.resultLimit else {
      throw .tooLarge(
        "fail.result", bytes: UInt64(message.result.count), maximum: settings.resultLimit)
    }
    try Bounds.check(text: message.contentType, "fail.content_type", 255)
    return Boxed(FailureResult(bytes: message.result, contentType: message.contentType))
  }

  /// Returns the report's events, and validates them before any state changes. A repeated report
  /// yields no events.
  func failureEvents(of message: Fail, _ id: LeaseID, _ session: RecordID) throws(Refusal)
    -> [(event: NewEvent, origin: EventOrigin)]
  {
    guard !message.events.isEmpty, let slot = lease(id.execution, id.token, session)
    else { return [] }
    let execution = executions[slot]
    let emitted = try events(message.events, "fail.events")
    try checkEmitted(emitted, by: execution, in: session)
    let origin = EventOrigin(
      of: execution, source: defaultSource(jobs[job: execution.job].name, kind: "job"))
    if let refusal = refuse(events: emitted, from: origin, path: { "fail.events[\($0)]" }) {
      throw refusal.forReport
    }
    return emitted.map { ($0, origin) }
  }
}
