import Definitions
import Messages
package import StateMachine
package import Units

/// Tells somebody who is about to start a run what else has happened to its job.
extension StateMachine {
  /// - Parameters:
  ///   - schedule: the schedule whose overlap policy applies to the new run.
  ///   - earlier: the execution that the new run repeats.
  func warnings(aboutStarting job: Int32, of schedule: RecordID?, repeating earlier: RecordID?)
    -> [Warning]
  {
    var found = [warning(aboutRunsOf: job, of: schedule, repeating: earlier)].compactMap { $0 }
    let statistics = jobs[job: job].counts.statistics
    if let failure = lastFailure(of: job, at: time), !failure.isWatched,
      repair(of: failure, job: job) == .requeue, case let run = failure.flow ?? failure.execution,
      run != earlier
    {
      let message = """
        the job's last run failed at \(statistics.lastFailure.time.sentenceText), and this one does not \
        continue it: to repeat only the failed work with its values, use 'clusterctl execution requeue \
        \(run.text)'
        """
      found.append(Warning(.failureOpen, about: run.text, message: message))
    } else if earlier == nil, let owed = problemOfOwedTimes(of: job, isFailing: true),
      owed.execution != .none
    {
      let message = """
        the schedule '\(owed.subject)' still owes a run that did not complete, and this one does not \
        continue it: to do that, use 'clusterctl execution requeue \(owed.execution.text)'
        """
      found.append(Warning(.failureOpen, about: owed.execution.text, message: message))
    }
    return found
  }

  private func warning(aboutRunsOf job: Int32, of schedule: RecordID?, repeating earlier: RecordID?)
    -> Warning?
  {
    let runs = oldestRuns(of: job).filter { $0.state(at: time) != .delayed || $0.attempt > 0 }
    guard let first = runs.first else { return nil }
    // A schedule makes its own runs take turns, and a requeue already warns about an earlier one.
    // A trigger also yields to the other runs with its values, and may overlap the rest.
    let yields =
      earlier == nil && version.follows(.overlapSeesOtherRuns)
      && schedule.flatMap(schedules.index(of:)).map { schedules[$0].overlap != .allow } == true
    let others = runs.filter { !yields && $0.schedule != schedule && $0.requeuedFrom != earlier }
    let runsAlone = schedules(of: job).contains { $0.overlap != .allow }
    let overlaps =
      jobs[version: jobs[job: job].current].definition.concurrency != 1
      && others.contains { runsAlone || $0.requeuedFrom != .none && earlier == nil }
    let count =
      runs.count == 1 ? "a run is" : runs.count > 99 ? "many runs are" : "\(runs.count) runs are"
    let message = """
      \(count) already in progress, since \(first.created.sentenceText)\
      \(overlaps ? ", and this one would run at the same time" : ""): see \
      \(runs.count == 1 ? "it" : "the oldest") with 'clusterctl execution get \(first.id.text)'
      """
    return Warning(
      code: overlaps ? .runOverlaps : .runInProgress, subjects: runs.prefix(5).map(\.id.text),
      message: message)
  }

  /// Warns about a schedule that seems to pass a parameter under a wrong or a former name.
  func warnings(aboutScheduledValuesOf job: Int32) -> [Warning] {
    let schema = jobs[version: jobs[job: job].current].definition.message.payloadSchema
    guard !schema.isEmpty else { return [] }
    let passing = scheduleIndexes(of: job).prefix(20).map { schedules[$0] }
      .filter { (1...4_096).contains($0.payload.count) }
    guard !passing.isEmpty, let parameters = JobParameters(schema: schema),
      let known = (try? JSON(parsing: schema))?["properties"]
    else { return [] }
    return passing.compactMap { schedule in
      let keys = JobParameters.members(of: schedule.payload)?.map(\.key) ?? []
      guard let stray = keys.first(where: { known[$0] == nil }),
        let unset = parameters.names.first(where: { !keys.contains($0) })
      else { return nil }
      let message = """
        the schedule '\(schedule.name)' passes '\(stray.withoutNUL.prefix(bytes: 100))', which is not a \
        parameter of the job, and does not set '\(unset)': correct the schedule's payload
        """
      return Warning(.fieldWithoutEffect, about: "payload", message: message)
    }
  }

  private func schedules(of job: Int32) -> [ScheduleState] {
    scheduleIndexes(of: job).map { schedules[$0] }
  }

  /// Returns the job's payload schema, and the payloads of its schedules.
  package func payloads(ofJob name: String) -> (schema: Bytes, schedules: [ScheduleState]) {
    guard let job = jobs.slot(nameOrID: name) else { return ([], []) }
    return (
      jobs[version: jobs[job: job].current].definition.message.payloadSchema, schedules(of: job)
    )
  }
}
