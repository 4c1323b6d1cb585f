import Messages
import StateMachine
import Units

/// The records that a runner may see: the description and parameters of the jobs that it
/// may run, and its own runs of those jobs.
struct RunnerView: Sendable {
  /// The fields of a job that a runner's filter can match. Others would reveal hidden values.
  static let filterFields = ["name", "module", "queue", "enabled"]

  let principal: String
  /// The records that the principal's other roles show.
  fileprivate let viewed: Visibility
  /// The same records, and the jobs that the principal may run.
  fileprivate let runnable: Visibility

  init?(_ principal: String?, _ visibility: Visibility) {
    guard let principal, let runnable = visibility.includingRunnableJobs else { return nil }
    self.principal = principal
    self.viewed = visibility
    self.runnable = runnable
  }

  func mayOnlyRun(_ job: RecordID) -> Bool { !viewed.shows(job: job) && runnable.shows(job: job) }
}

extension StateMachine {
  /// Answers a runner's query. The runner role has no effect on the kinds that are not listed here.
  func step(_ query: Query, for runner: RunnerView, now: Instant) throws(Failure) -> QueryStep {
    let execution: String
    switch query.kind {
    case .getJob:
      let name = try GetJobRequest(decoding: query.body).job
      guard let slot = try? shownJob(name), runner.mayOnlyRun(jobs[job: slot].id) else {
        return try step(query, runner.viewed, now: now)
      }
      return .answer(jobForRunners(slot).encoded())
    case .listJobs:
      let request = try ListJobsRequest(decoding: query.body)
      return try listJobs(request, runner.runnable, runner: runner, now: now)
    case .listExecutions:
      let request = try ListExecutionsRequest(decoding: query.body)
      return try listExecutions(request, runner.runnable, runner: runner)
    case .executionDefinition:
      // `Services` has read the execution with the caller's permissions. The schema names its parameters.
      let run = try Execution(decoding: query.body)
      let definition = try step(query, runner.runnable, now: now)
      let schema = definition.map { (job: Job) in Job(payloadSchema: job.payloadSchema) }
      return try ifVisible(execution: run.id, to: runner.viewed, otherwise: schema) { definition }
    case .getExecution: execution = try GetExecutionRequest(decoding: query.body).execution
    case .getFlow: execution = try GetFlowRequest(decoding: query.body).execution
    case .listLogs, .jointLog: execution = try ListLogsRequest(decoding: query.body).execution
    default: return try step(query, runner.viewed, now: now)
    }
    // Only the store knows who created the execution, so both answers are prepared before that read.
    func prepare(_ visibility: Visibility) -> QueryStep {
      do { return try step(query, visibility, now: now) } catch { return .failure(error) }
    }
    let (own, foreign) = (prepare(runner.runnable), prepare(runner.viewed))
    let read = try getExecution(GetExecutionRequest(execution: execution, omitPayload: true))
    return read.then { end in
      guard case .answer(let bytes) = end else { return foreign }
      return (try? Execution(decoding: bytes))?.creator == runner.principal ? own : foreign
    }
  }

  /// Returns only the fields of a job that somebody needs in order to run it.
  func jobForRunners(_ slot: Int32) -> Job {
    let whole = Rendering.job(self, slot)
    var job = Job(name: whole.name, id: whole.id, version: whole.version, module: whole.module)
    (job.queue, job.enabled, job.description) = (whole.queue, whole.enabled, whole.description)
    (job.payloadSchema, job.approval, job.watched) = (
      whole.payloadSchema, whole.approval, whole.watched
    )
    return job
  }
}
