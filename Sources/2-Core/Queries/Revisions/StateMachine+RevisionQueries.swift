import Definitions
import Messages
import StateMachine
import Units

/// Answers queries about the versions of jobs. `Services` hides the passwords in their differences.
extension StateMachine {
  private struct VersionedJob {
    var id: RecordID
    var name: String
    var newest = UInt64.max - 1
    /// The versions that exist only in memory, because the job has not changed since machine version 10.
    var unrecorded: [RevisionRecord] = []
  }

  /// Finds a job by name or id. A removed job is found only by its id.
  private func versionedJob(_ text: String, _ visibility: Visibility) throws(Refusal)
    -> VersionedJob
  {
    if text.isEmpty { throw .required("job") }
    guard shows(job: text, to: visibility) else { throw .notFound(.job, name: text) }
    if jobs.slot(nameOrID: text) == nil, let id = RecordID(text: text) {
      return VersionedJob(id: id, name: text)
    }
    let job = jobs[job: try shownJob(text)]
    return VersionedJob(
      id: job.id, name: job.name, newest: job.number,
      unrecorded: job.hasRevisions ? [] : job.versions.map(revision(inMemory:)))
  }

  func listJobVersions(_ request: ListJobVersionsRequest, _ visibility: Visibility) throws(Failure)
    -> QueryStep
  {
    let page = try Page(
      of: "job versions", request.pageSize, request.pageToken, "", "", fields: [], path: request.job
    )
    let job: VersionedJob
    do throws(Refusal) { job = try versionedJob(request.job, visibility) } catch {
      return .refused(error)
    }
    let numbers = 0..<(page.after == 0 ? UInt64.max : page.after)
    return .read(
      [RevisionRecord.scan(job.id, numbers, limit: page.size + 1)],
      QueryRun { found in
        let stored = found[0].compactMap { RevisionRecord($0) }
        let others = job.unrecorded.filter { known in
          numbers.contains(known.number) && !stored.contains { $0.number == known.number }
        }
        let all = (stored + others).sorted { $0.number > $1.number }
        guard !all.isEmpty || page.after > 0 else {
          return .refused(.notFound(.job, name: request.job))
        }
        let shown = all.prefix(page.size)
        let hasMore =
          all.count > shown.count || found[0].storedBytes >= RevisionRecord.maxScannedBytes
        return .answer(
          ListJobVersionsResponse(
            versions: shown.map(\.message),
            nextPageToken: hasMore ? page.token(shown.last?.number ?? 1) : ""
          ).encoded())
      })
  }

  func getJobVersion(_ request: GetJobVersionRequest, _ visibility: Visibility) throws(Refusal)
    -> QueryStep
  {
    let convert = jobs.slot(nameOrID: request.job).map {
      conversion(ofVersionsOf: $0, running: flowDefinition(of: $0)?.steps ?? [], visibility)
    }
    return try readRevision(request.version, of: request.job, visibility) {
      revision, original, current in
      var message = original
      message.job = revision.snapshot.effective
      message.schedules = (revision.snapshot.schedules ?? []).map { Rendering.definition(of: $0) }
      if let current, let convert {
        var restored = current.restoring(revision.snapshot)
        restored.definition = restored.definition.converted(by: convert)
        message.rollbackChanges = restored.changes(since: current)
      }
      return message.encoded()
    }
  }

  /// Passes a version to `answer`, ready to be restored, with its description and the newest version.
  func readRevision(
    _ number: UInt64, of text: String, _ visibility: Visibility,
    answer: @escaping @Sendable (RevisionRecord, JobRevision, JobSnapshot?) -> Bytes
  ) throws(Refusal) -> QueryStep {
    let job = try versionedJob(text, visibility)
    guard number > 0 else { throw .required("version") }
    guard number <= job.newest else {
      throw .revision(RevisionRefusal(.unknown, job: job.name, version: number))
    }
    let current = jobs.slot(of: job.id).map { fullSnapshot(ofJob: $0) }
    let renames = jobs.slot(of: job.id).map { jobs[job: $0].renames } ?? []
    return .read(
      [
        .get(RevisionRecord.key(job.id, number)),
        RevisionRecord.scan(job.id, number..<UInt64.max, limit: 100),
      ],
      QueryRun { found in
        let known = RevisionRecord(found[0].first) ?? job.unrecorded.first { $0.number == number }
        guard var revision = known else {
          return .refused(.revision(RevisionRefusal(.removed, job: job.name, version: number)))
        }
        if let current {
          let later = found[1].compactMap { RevisionRecord($0) }.filter { $0.number > number }
          revision.prepareSchedules(current: current, later: later)
        }
        let (original, namedAt) = (revision.message, revision.namedAt)
        revision.snapshot.definition = revision.snapshot.definition.following(
          renames, after: number,
          successor: { visibility.renamed.successor(of: $0, since: namedAt) })
        return .answer(answer(revision, original, current))
      })
  }

  /// Responds with the job as an execution runs or ran it. For a step with a command of its own, that
  /// is the job's command. The response is empty if the version is no longer stored.
  ///
  /// - Parameter execution: the execution's `id`, `job`, `job_version` and `step`. They allow most
  ///   queries to be answered from memory.
  func executionDefinition(_ execution: Execution) throws(Failure) -> QueryStep {
    let id = try queriedID(execution.id, "execution", "execution")
    if let slot = executions.slot(of: id) {
      let definition = jobs[version: effectiveVersion(of: slot)].definition
      return .answer(definition.message(for: executions[slot].options))
    }
    if let job = jobs.slot(named: execution.job), jobs[job: job].id < id,
      jobs[job: job].renames.isEmpty,
      let known = jobs.version(execution.jobVersion, of: job)
        ?? newestVersion(like: execution, job),
      execution.step.isEmpty
        || jobs[version: known].definition.policy.flow?.value.hasCommands != true
    {
      return .answer(jobs[version: known].definition.resource)
    }
    return RunFacts.read(id) { facts in
      guard let facts else { return .failure(.gone("execution", id)) }
      return .read(
        [.get(RevisionRecord.key(facts.job, facts.version))],
        QueryRun { found in
          .answer(
            RevisionRecord(found[0].first)?.snapshot.definition.message(for: facts.options) ?? [])
        })
    }
  }

  private func newestVersion(like execution: Execution, _ job: Int32) -> Int32? {
    newestVersion(of: job, ifDefinedAs: execution.jobVersion)
  }

  /// Returns the version that a live execution is running, or would run if it started now.
  func effectiveVersion(of slot: Int32) -> Int32 { fixedDefinition(of: slot).version }

  /// Builds the body of a rollback.
  func planRollback(_ request: RollbackJobRequest, _ visibility: Visibility) throws(Refusal)
    -> QueryStep
  {
    guard shows(job: request.job, to: visibility) else { throw .notFound(.job, name: request.job) }
    _ = try editableJob(request.job, "job")
    return try readRevision(request.version, of: request.job, visibility) {
      [version] revision, _, _ in
      JobRollback(to: revision, request, at: version).encoded()
    }
  }
}

extension JobDefinition {
  fileprivate func message(for options: ExecutionOptions) -> Bytes {
    guard let flow = options.flow, flow.isCommandStep else { return resource }
    return message.running(step: flow.step).encoded()
  }
}
