import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// Does for the versions of jobs what `Services` does.
extension SingleNode {
  /// A node whose ledger is open, with a worker on `db1` and a job `a` that runs the command `v1`.
  static func withCommandJob(version: UInt32 = StateMachine.newestVersion) -> SingleNode {
    var node = SingleNode(version: version)
    node.clean()
    node.commandWorker(on: "db1")
    node.send(.createJob, CreateJobRequest(job: Job(name: "a").running("v1")))
    return node
  }

  @discardableResult
  mutating func commandWorker(on host: String) -> RecordID {
    worker(on: host, ["host": host]) { $0.capabilities?.features += ["secrets", "masking"] }
  }

  @discardableResult
  mutating func revise(
    _ name: String = "a", _ mask: String..., by principal: String = "ann",
    change: (inout Job) -> Void
  ) -> CommandOutcome {
    var job = Job(name: name)
    change(&job)
    let outcome = send(
      .updateJob, UpdateJobRequest(job: job, updateMask: mask), principal: principal)
    #expect(outcome.isSuccess, "\(outcome)")
    return outcome
  }

  mutating func setCommand(_ command: String, of job: String = "a", by principal: String = "ann") {
    revise(job, "command", by: principal) { $0.command = command }
  }

  /// Runs a job, and ends all of its parts that can start. Those that run `failing` fail.
  @discardableResult
  mutating func runCommands(of job: String = "a", failing: String? = nil) throws -> RecordID {
    let id = try newExecution(job)
    try drainCommands(failing: failing)
    return id
  }

  /// - Returns: the commands in the leases.
  @discardableResult
  mutating func drainCommands(failing: String? = nil) throws -> [String] {
    var commands: [String] = []
    while true {
      try settleFlows()
      let grants = dispatch(machine.allSessions.map(\.id))
      if grants.isEmpty { return commands }
      for grant in grants {
        commands.append(try flowLease(grant).launch?.command ?? "")
        if commands.last == failing { fail(grant) } else { complete(grant) }
      }
    }
  }

  func revisions(of job: String = "a") -> [JobRevision] {
    query(.listJobVersions, ListJobVersionsRequest(job: job, pageSize: 1_000))
      .message(ListJobVersionsResponse.self)?.versions ?? []
  }

  @discardableResult
  mutating func rollBack(_ job: String = "a", to version: UInt64, by principal: String = "ann")
    -> CommandOutcome
  {
    let read = query(.jobRollback, RollbackJobRequest(job: job, version: version), by: principal)
    guard case .success(let body) = read else { return read }
    return apply([Command(CommandHeader(.rollbackJob, principal: principal), body: body)])[0]
  }

  func commandRun(by id: RecordID) -> String? {
    query(.executionDefinition, storedExecution(id.text)).message(Job.self)?.command
  }

  func changes(before id: RecordID, by principal: String = "ann") -> ExecutionChanges {
    query(.executionChanges, GetExecutionChangesRequest(execution: id.text), by: principal)
      .message(ExecutionChanges.self) ?? ExecutionChanges()
  }

  @discardableResult
  mutating func requeueKeeping(_ id: RecordID, by principal: String = "ann") -> CommandOutcome {
    let read = query(.requeueSource, GetExecutionRequest(execution: id.text))
    guard case .success(let bytes) = read, let found = RequeueCandidate(bytes[...]) else {
      return read
    }
    var options = RequeueCommand.Options(isDryRun: false, keepsDefinition: true)
    options.origins = [.init(jobVersion: found.jobVersion, before: found.before)]
    let command = RequeueCommand(sources: [found.source], options: options)
    let filled = query(Query(.keptDefinitions, command.encoded()))
    guard case .success(let body) = filled else { return filled }
    return apply([Command(CommandHeader(.requeue, principal: principal), body: body)])[0]
  }

  var revisionRecords: Int {
    [Keys.Kind.jobRevision, .versionUse, .expiredVersion].flatMap { records($0) }.count
  }
}

extension Job {
  func running(_ command: String) -> Job {
    var job = self
    job.command = command
    return job
  }
}
