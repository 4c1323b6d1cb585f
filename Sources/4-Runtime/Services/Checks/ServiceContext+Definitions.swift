internal import Definitions
internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// Keeps invalid jobs and schedules out of the log.
extension ServiceContext {
  /// Returns a check that runs `first`, and then `RequestCheck`.
  func definitionCheck(of command: Command, after first: StateCheck?) -> StateCheck? {
    let version = node.machineVersion
    let second: StateCheck
    if command.body.count > 16 << 10 {
      second = { done in
        checkOffLoop(bytes: command.body.count, then: done) {
          command.invalidDefinition(at: version)
        }
      }
    } else if let failure = command.invalidDefinition(at: version) {
      second = { $0(failure) }
    } else {
      return first
    }
    guard let first else { return second }
    return { done in first { $0 == nil ? second(done) : done($0) } }
  }
}

extension Command {
  fileprivate func invalidDefinition(at version: UInt32) -> Failure? {
    do {
      switch header.kind {
      case .createJob: try RequestCheck.check(CreateJobRequest(decoding: body), at: version)
      case .updateJob: try RequestCheck.check(UpdateJobRequest(decoding: body), at: version)
      case .applyJobs: try RequestCheck.check(ApplyJobsRequest(decoding: body), at: version)
      case .createSchedule: try RequestCheck.check(CreateScheduleRequest(decoding: body))
      case .updateSchedule: try RequestCheck.check(UpdateScheduleRequest(decoding: body))
      default: break
      }
      return nil
    } catch {
      return (error as? Refusal)?.clientFailure
    }
  }
}
