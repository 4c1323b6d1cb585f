import Messages
import Queries
import StateMachine
import Units

/// What operators and workers do to jobs and to runs in progress.
extension Leader {
  /// The attempts that are running.
  var running: [Grant] {
    machine.allSessions.flatMap { machine.leases(of: $0.id) }.compactMap {
      machine.grant(of: $0.execution)
    }
  }

  /// Advances the flows, and grants the work that is then ready.
  @discardableResult
  mutating func startReady() -> [Grant] {
    finishSteps()
    return dispatch()
  }

  /// Completes the running attempts, and all work that follows them.
  mutating func drain() {
    for grant in running { complete(grant) }
    work()
  }

  mutating func edit(_ name: String, _ paths: String..., change: (inout Job) -> Void) {
    var job = Job(name: name)
    change(&job)
    expectAccepted(.updateJob, UpdateJobRequest(job: job, updateMask: paths))
  }

  mutating func rollBack(job: String, to version: UInt64) {
    let request = RollbackJobRequest(job: job, version: version)
    if let body = query(.jobRollback, request.encoded()) { send(.rollbackJob, bytes: body) }
  }

  mutating func cancel(_ id: RecordID) {
    send(.cancelExecution, CancelExecutionRequest(execution: id.text, reason: "enough"))
  }

  /// The executions that wait for an approval or for their parts.
  var blocked: [RecordID] {
    let found = query(.listExecutions, ListExecutionsRequest(state: .blocked).encoded())
    return found.flatMap { try? ListExecutionsResponse(decoding: $0) }?.executions.map {
      Leader.id($0.id)
    } ?? []
  }

  mutating func approve(_ ids: [RecordID]) {
    for id in ids { send(.approveExecution, ApproveExecutionRequest(execution: id.text)) }
  }

  /// The body of a `requeue` command that keeps the definition; nil if the execution has not ended.
  func requeueAsItRan(_ id: RecordID) -> Bytes? {
    let found = query(.requeueSource, GetExecutionRequest(execution: id.text).encoded())
    guard let candidate = found.flatMap({ RequeueCandidate($0[...]) }) else { return nil }
    var options = RequeueCommand.Options(isDryRun: false, keepsDefinition: true)
    options.origins = [.init(jobVersion: candidate.jobVersion, before: candidate.before)]
    return query(
      .keptDefinitions, RequeueCommand(sources: [candidate.source], options: options).encoded())
  }

  /// Fires the default schedule of a job.
  mutating func fire(job: String) { fire(machine.schedule(named: "\(job)/default")?.id ?? .none) }

  mutating func lose(_ session: RecordID) {
    propose(.sessionLost, SessionLostCommand(session: session, term: term).encoded())
  }

  mutating func endSilence(of session: RecordID) {
    apply([Command(CommandHeader(.endSilence, session: session))])
  }

  mutating func log(_ grant: Grant) {
    let chunk = LogChunk(
      execution: grant.execution.text, data: [1, 2, 3], uncompressedBytes: 30,
      token: grant.token.rawValue)
    send(.appendLogs, AppendLogsRequest(chunk: chunk), session: grant.session)
  }

  mutating func failToStop(_ grant: Grant) {
    let report = ProgressReport(
      execution: grant.execution.text, token: grant.token.rawValue, stopError: "busy")
    send(.reportProgress, ReportProgressRequest(progress: report), session: grant.session)
  }
}
