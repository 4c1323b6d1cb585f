import Messages
import Units

/// The body of a rollback: an `UpdateJobRequest` whose job has the id and the number of the restored
/// version. The leader builds it from the store. Because it is an update, every check of updates
/// applies to it.
struct JobRollback {
  let update: UpdateJobRequest

  var restored: UInt64 { update.job?.version ?? 0 }

  /// Disabling a job is an operator's decision about the present, and the import record describes the
  /// latest import. A rollback changes neither.
  private static let mask = FieldTable.job.fields.filter(\.isTopLevel).map(\.path).filter {
    $0 != "enabled" && $0 != "import_record"
  }

  init(to revision: RevisionRecord, _ request: RollbackJobRequest, at version: UInt32) {
    var job = revision.snapshot.source(at: version)
    (job.id, job.version) = (revision.job.text, revision.number)
    var update = UpdateJobRequest()
    (update.job, update.updateMask) = (job, JobRollback.mask)
    (update.expectedVersion, update.validateOnly) = (request.expectedVersion, request.validateOnly)
    self.update = update
  }

  init(_ command: Invocation) throws(Refusal) { update = try command.request() }
}

extension StateMachine {
  /// Builds the body of a rollback.
  func planRollback(_ request: RollbackJobRequest, _ visibility: Visibility) throws(Refusal)
    -> QueryStep
  {
    guard shows(job: request.job, to: visibility) else { throw .notFound(.job, name: request.job) }
    _ = try editableJob(request.job, "job")
    return try readRevision(request.version, of: request.job, visibility) { [version] in
      JobRollback(to: $0, request, at: version).update.encoded()
    }
  }

  mutating func rollbackJob(_ command: Invocation, _ output: inout ApplyOutput) throws(Refusal)
    -> CommandOutcome
  {
    let request = try JobRollback(command).update
    guard let job = request.job else { throw .required("job") }
    // The job may have been deleted and created again since the leader read its version.
    guard jobs.slot(named: job.name).map({ jobs[job: $0].id.text }) == job.id else {
      throw .notFound(.job, name: job.name)
    }
    return try updateJob(request, command, &output)
  }
}
