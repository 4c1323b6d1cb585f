package import Messages
package import Units

/// The only way from apply to views and wording, which `Queries` implements.
///
/// No decision may depend on what it returns. Responses are stored for repeated requests, but the digest
/// does not cover them, so every build may render them differently. Only version 12 still hashes them.
package protocol Responder: Version12Judge {
  func response(to receipt: Receipt, in machine: StateMachine) -> Bytes
  func warnings(about concern: Concern, in machine: StateMachine) -> [Warning]
  /// For a response that shows a job as it was in the middle of the command.
  func job(_ slot: Int32, in machine: StateMachine) -> Job
  /// For a response that shows an execution which the command removes from memory.
  func execution(_ id: RecordID, in machine: StateMachine) -> Execution
}

/// These functions do nothing unless a client or an idempotency key needs the response.
extension StateMachine {
  /// For a response that consists only of IDs, counts and what the request or a record contains.
  func answer(_ output: borrowing ApplyOutput, _ make: () -> Bytes) -> CommandOutcome {
    .success(output.wantsAnswers ? make() : [])
  }

  func answer(_ receipt: @autoclosure () -> Receipt, _ output: inout ApplyOutput) -> CommandOutcome
  {
    guard output.wantsAnswers else { return .success([]) }
    output.hasRendered = true
    return .success(output.responder.response(to: receipt(), in: self))
  }

  /// Warnings are never stored, so a response with them does not count as rendered.
  func warnings(_ concern: @autoclosure () -> Concern, _ output: borrowing ApplyOutput) -> [Warning]
  {
    output.wantsAnswers ? output.responder.warnings(about: concern(), in: self) : []
  }

  func view(ofJob slot: Int32, _ output: inout ApplyOutput) -> Job {
    guard output.wantsAnswers else { return Job() }
    output.hasRendered = true
    return output.responder.job(slot, in: self)
  }

  func view(ofExecution id: RecordID, _ output: inout ApplyOutput) -> Execution {
    guard output.wantsAnswers else { return Execution() }
    output.hasRendered = true
    return output.responder.execution(id, in: self)
  }
}
