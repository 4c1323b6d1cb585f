import Definitions
package import Messages
package import StateMachine
public import Units

/// What can be done about a job's last failure.
public enum Repair: Hashable, Sendable {
  case requeue
  /// This execution is repeating the failed run.
  case underWay(RecordID)
  /// The job has failed as a step of a flow that has not ended.
  case flowInProgress
  /// The job has failed as a step of this run, which allows the failure and may have completed.
  case allowed(in: RecordID)
  /// The run needs nothing more, but this schedule owes other times, or the time of a cancelled rerun.
  case owedTimes(schedule: String)
  /// The run needs nothing more, but the job has other dead letters.
  case otherLetters
  /// The run has been dealt with, and this later one, which may be its rerun, was cancelled.
  case cancelledSince(RecordID)
  /// The run was dismissed or deleted.
  case closed
}

/// Finds out how a failed run can be repaired.
extension StateMachine {
  package func repair(of failure: JobProblem, job: Int32) -> Repair {
    let run = failure.flow ?? failure.execution
    if executions.slot(of: run) != nil { return .flowInProgress }
    if deadLetters.job(of: run) != nil { return .requeue }
    let last = notificationState.watches[jobs[job: job].id].failure
    if let incident = last?.incident, incident.isAllowed { return .allowed(in: incident.run) }
    let owner = last?.incident.flatMap { $0.run == run ? jobs.slot(of: $0.job) : nil } ?? job
    if let rerun = oldestRuns(of: owner).first(where: { $0.requeuedFrom == run }) {
      return .underWay(rerun.id)
    }
    // These failures never were dead letters, so nothing shows that anybody has dealt with them.
    let wasDeadLetter =
      failure.detail != "EXPIRED" && UInt64(deadLetters.count) < settings.deadLetters
    guard wasDeadLetter else { return .requeue }
    guard version.follows(.scheduledTimes) else { return .closed }
    if let owed = problemOfOwedTimes(of: job, isFailing: true) {
      return .owedTimes(schedule: owed.subject)
    }
    if !owedLetters(of: job).isEmpty { return .otherLetters }
    let newest = jobs[job: job].counts.statistics.history.runs.last
    return newest.flatMap { $0.state == .cancelled ? .cancelledSince($0.execution) : nil }
      ?? .closed
  }

  /// Returns the job's oldest live runs, without their parts. A long backlog is not examined to its end.
  func oldestRuns(of job: Int32) -> [LiveExecution] {
    sequence(first: executions.first(ofJob: job)) { $0.flatMap(executions.next(after:)) }
      .prefix(2_048).compactMap { $0.map { executions[$0] } }.filter { !$0.options.isOwnPart }
  }

  /// Returns the job's last failure, unless a run has succeeded since.
  func lastFailure(of job: Int32, at now: Instant) -> JobProblem? {
    var reader = HealthReader(at: max(now, time))
    return reader.problems(of: job, in: self).first { $0.reason == .lastRunFailed }
  }

  package func definition(ofJob name: String) -> Job? {
    guard let state = jobs.slot(nameOrID: name).map({ jobs[job: $0] }) else { return nil }
    var job = jobs[version: state.current].definition.message
    job.name = state.name
    return job
  }

  /// Returns the next step after a failed execution, which is empty if it is the usual requeue.
  /// Returns nil unless the execution is the last failure of the job.
  package func unusualNextStep(after execution: String, ofJob name: String) -> String? {
    guard let job = jobs.slot(named: name), let failure = lastFailure(of: job, at: time),
      [failure.execution.text, failure.flow?.text].contains(execution)
    else { return nil }
    guard repair(of: failure, job: job) != .requeue else { return "" }
    return Rendering.health(self, of: job, failure, .all).nextStep
  }
}
