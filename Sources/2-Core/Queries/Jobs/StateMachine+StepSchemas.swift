import Definitions
public import Messages
public import StateMachine
public import Units

/// The queries that `Services` needs to check the payloads of steps against the schemas of their jobs.
extension StateMachine {
  public static let maxSteps = FlowCheck.maxSteps
  public static let maxFlowDepth = FlowCheck.maxDepth

  /// A job that a command defines.
  public struct DefinedJob: Sendable {
    public var job: Job
    /// The path of the job's steps in the request.
    let stepsPath: String
    /// The schedules of a flow that get a new payload, each with its path and a trailing separator.
    public var newSchedules: [(path: String, schedule: Schedule)] = []

    /// Returns the path of a step in the request, including the trailing separator.
    public func path(ofStep index: Int) -> String { FlowCheck.field(stepsPath, index, "") }
  }

  /// Returns the newest definition of a job, without the values that the cluster derives.
  public func definedJob(_ id: RecordID) -> Job? {
    guard let current = jobs.slot(of: id).map({ jobs[job: $0].current }), current >= 0 else {
      return nil
    }
    return jobs[version: current].definition.message
  }

  /// Returns the jobs that a command defines together, which may run each other as steps. An update
  /// counts only if it changes the job's steps.
  public func definedJobs(of command: Command) -> [DefinedJob] {
    switch command.header.kind {
    case .createJob:
      let job = (try? CreateJobRequest(decoding: command.body))?.job
      return job.map { [DefinedJob(job: $0, stepsPath: "job.steps")] } ?? []
    case .updateJob, .rollbackJob:
      guard let request = try? UpdateJobRequest(decoding: command.body), let new = request.job,
        !new.steps.isEmpty
      else { return [] }
      let slot = jobs.slot(nameOrID: new.name.isEmpty ? new.id : new.name)
      let before = slot.map { Rendering.jobSource(self, $0) } ?? Job()
      guard let job = try? JobValidation.merge(before, new, request.updateMask),
        job.steps != before.steps
      else { return [] }
      return [DefinedJob(job: job, stepsPath: "job.steps")]
    case .applyJobs:
      guard let request = try? ApplyJobsRequest(decoding: command.body),
        request.jobs.count <= StateMachine.maxJobs
      else { return [] }
      let sets = Dictionary(
        grouping: request.schedules.prefix(ScheduleSetPlan.maxSchedules).enumerated(),
        by: \.element.job)
      return request.jobs.enumerated().map { index, job in
        var defined = DefinedJob(job: job, stepsPath: "jobs[\(index)].steps")
        for (position, new) in sets[job.name] ?? [] where !job.steps.isEmpty {
          let old = schedule(named: new.name, ofJob: jobs.slot(named: job.name))?.payload
          // Like a job's `schedule` field, a default schedule without a payload is not checked.
          if new.payload != old ?? (new.name == "default" ? [] : nil) {
            defined.newSchedules.append(("schedules[\(position)].", new))
          }
        }
        return defined
      }
    case .applyModule:
      guard let manifest = try? manifest(of: ApplyModuleRequest(decoding: command.body)) else {
        return []
      }
      return [
        ("jobs/handlers", manifest.handlers.map(\.definition)),
        ("events/listeners", manifest.subscriptions.map(\.definition)),
      ].flatMap { list, definitions in
        definitions.enumerated().map { index, definition in
          var job = definition.message
          job.name = definition.name
          return DefinedJob(job: job, stepsPath: "manifest/capabilities/\(list)/\(index)/steps")
        }
      }
    default: return []
    }
  }
}

extension FlowStep {
  /// Returns the items of the list in `payload` that the step fans out over. The result is empty if
  /// there is no usable list, which apply rejects.
  public func items(in payload: Bytes) -> [Bytes] {
    guard case .payload(let path) = listSource else { return [] }
    return (try? FanOutList.items(at: path, in: payload, maxCount: FlowCheck.maxWidth)) ?? []
  }
}
