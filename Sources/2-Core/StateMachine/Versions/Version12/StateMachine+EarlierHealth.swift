import Definitions
import Messages

/// Version 12 judges a job's health during apply. This is its only way to the rules in `Queries`.
package protocol Version12Judge: Sendable {
  func diagnosis(of job: Int32, isAfterFailure: Bool, in machine: StateMachine) -> JobDiagnosis
}

extension StateMachine {
  mutating func reviewInVersion12(
    _ job: Int32, _ policy: NotifyPolicy, after end: RunEnd?, _ output: inout ApplyOutput
  ) {
    let isAfterFailure = end?.state.isFailure == true
    settle(
      job, policy, after: end,
      by: { $1.responder.diagnosis(of: job, isAfterFailure: isAfterFailure, in: $0) }, &output)
  }
}
