public import Messages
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

    /// Returns the path of a step in the request, including the trailing separator.
    public func path(ofStep index: Int) -> String { FlowCheck.field(stepsPath, index, "") }
  }

  /// Returns the steps of a job that run other jobs.
  public func jobSteps(ofJob id: RecordID) -> [FlowStep] {
    jobs.slot(of: id).flatMap { flowDefinition(of: $0)?.steps.filter(\.runsJob) } ?? []
  }

  /// Returns the jobs that a command defines together, which may run each other as steps. An update
  /// counts only if it changes the job's steps.
  public func definedJobs(of command: Command) -> [DefinedJob] {
    guard version.follows(.stepSchemas) else { return [] }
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
      let all = (try? ApplyJobsRequest(decoding: command.body))?.jobs ?? []
      guard all.count <= StateMachine.maxJobs else { return [] }
      return all.enumerated().map { DefinedJob(job: $1, stepsPath: "jobs[\($0)].steps") }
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
    let members = try? FanOutList.members(
      at: path, in: payload, job: "", maxCount: FlowCheck.maxWidth)
    return members?.map(\.input) ?? []
  }
}
