internal import Control
internal import JobImport
internal import Messages
internal import Units

/// Writes imported jobs to a cluster. Only differences are written, so running an interrupted
/// import again completes it.
struct ImportApplier {
  let cluster: Cluster

  /// The limits of one request. Its response contains each job twice, and must also fit in a
  /// message.
  private static let (maxBatchJobs, maxBatchBytes) = (500, 1 << 20)
  private static let maxCallsAtOnce = 64

  /// The changes that an import has to write to the cluster.
  struct Plan {
    /// One merge for each imported job.
    var merges: [JobMerge]
    /// The jobs that belong to the import's sets but are no longer in the files.
    var gone: [Job]
  }

  /// Compares the import with the cluster, without changing anything.
  func plan(_ report: inout ImportReport, _ options: JobMerge.Options, prunes: Bool) async throws
    -> Plan
  {
    let all = try await cluster.allJobs()
    report.result.assignNames(
      among: all.filter { !$0.isDeleted }, reserved: Set(all.filter(\.isDeleted).map(\.name)))
    try report.result.jobs.forEach(Self.checkOwner)
    // Cron mails a crontab's owner only if the host can send mail, and nobody has asked for more.
    let owners = report.result.newOwners
    let unreachable = try await Self.each(owners) { try await obstacle(to: $0, of: $1)?.recipient }
    report.result.removeRecipients(owners: Set(unreachable))
    let result = report.result
    let matched = result.jobs.compactMap(\.match?.name)
    // For many jobs, listing all schedules once is cheaper than listing them job by job.
    var schedules: [Schedule] = []
    for job in matched.count <= 20 ? matched : [""] {
      schedules += try await cluster.allSchedules(of: job)
    }
    let byJob = Dictionary(grouping: schedules, by: \.job)
    let names = Set(result.jobs.map(\.job.name))
    let gone = all.filter {
      $0.module.isEmpty && result.sets.contains($0.importSet ?? "") && !$0.isDeleted
        && !names.contains($0.name)
    }
    let replaced = result.replacedJobs(among: prunes ? gone : [])
    let merges = zip(result.jobs, replaced).map { one, old in
      JobMerge(
        one, of: result, schedules: byJob[one.job.name] ?? [], replacing: old, options: options)
    }
    try await checkRecipients(of: zip(result.jobs, merges).map { ($0, $1.job) })
    for case (let merge, let old?) in zip(merges, replaced) where merge.job.isNewlyImported {
      report.result.warn(
        """
        job \(merge.job.name) is paused, and --prune deletes the enabled job \(old), so neither runs \
        until you use 'clusterctl import enable \(merge.job.importSet ?? "")'
        """)
    }
    report.merges = merges
    report.stored = Dictionary(merges.map { ($0.job.name, $0.job) }) { $1 }
    report.changes = zip(result.jobs, merges).map { one, merge in
      one.match == nil
        ? .created : merge.differences.contains { $0.outcome != .editKept } ? .updated : .unchanged
    }
    return Plan(merges: merges, gone: gone)
  }

  func apply(_ plan: Plan, to report: inout ImportReport, prunes: Bool) async throws {
    do {
      let new = zip(report.result.jobs, plan.merges).filter { $0.0.match == nil }.map(\.1.job)
      let changed = plan.merges.filter { !$0.job.id.isEmpty && !$0.mask.isEmpty }
      var written = try await create(new)
      written += try await Self.each(changed) { try await update($0.job, mask: $0.mask.sorted()) }
      written += try await Self.each(
        plan.merges.filter { !$0.scheduleChanges.isEmpty }, setSchedules)
      for job in written { report.stored[job.name] = job }
      report.deleted = try await Self.each(prunes ? plan.gone : [], delete).sorted()
    } catch {
      Terminal.printError("the import is incomplete; run it again to finish")
      throw error
    }
  }

  /// Makes the calls concurrently, so that the cluster can batch their disk writes. The results are
  /// unordered.
  static func each<Item: Sendable, Value: Sendable>(
    _ items: [Item], _ call: @escaping @Sendable (Item) async throws -> Value?
  ) async throws -> [Value] {
    try await withThrowingTaskGroup(of: Value?.self) { group in
      var values: [Value] = []
      for (index, item) in items.enumerated() {
        if index >= maxCallsAtOnce, case let value?? = try await group.next() {
          values.append(value)
        }
        group.addTask { try await call(item) }
      }
      for try await case let value? in group { values.append(value) }
      return values
    }
  }

  /// Writes the top-level fields in `mask`. Fails if the job has changed since it was read.
  func update(_ job: Job, mask: [String]) async throws -> Job {
    let values = FieldValues(of: job).filter {
      $0.key == "name" || mask.contains($0.key.topLevelField)
    }
    do {
      return try await cluster.write(
        Methods.JobService.updateJob,
        UpdateJobRequest(
          job: try values.message(Job.self), updateMask: mask, expectedVersion: job.version))
    } catch var problem as Problem {
      problem.message = "cannot update job \(job.name): \(problem.message)"
      throw problem
    }
  }

  /// Fails before the first write if the cluster would reject a recipient.
  private func checkRecipients(of jobs: [(imported: ImportedJob, merged: Job)]) async throws {
    var seen: Set<String> = []
    for (one, merged) in jobs {
      for name in merged.notify?.to ?? []
      where one.match?.notify?.to.contains(name) != true && seen.insert(name).inserted {
        guard let why = try await obstacle(to: name, of: one.job)?.why else { continue }
        throw Problem(
          "nothing was changed: \(one.place): \(why)",
          hint: "to import the jobs for another recipient or for none, use --notify or --no-notify",
          status: .data)
      }
    }
  }

  /// Asks the cluster whether it can reach a recipient, because only admins may read its settings.
  private func obstacle(to recipient: String, of job: Job) async throws
    -> (recipient: String, why: String)?
  {
    var job = job
    job.notify = NotifyPolicy(to: [recipient])
    do {
      let _: ApplyJobsResponse = try await cluster.write(
        Methods.JobService.applyJobs, ApplyJobsRequest(jobs: [job], validateOnly: true))
    } catch let problem as Problem where problem.field == "jobs[0].notify.to" {
      return (recipient, problem.message.replacing("jobs[0].notify.to: ", with: ""))
    } catch let problem as Problem where problem.status == .data || problem.status == .notPermitted
    {
      // The write itself reports any other reason.
    }
    return nil
  }

  private static func checkOwner(of one: ImportedJob) throws {
    guard let stored = one.match, !stored.module.isEmpty || !one.isMatchImported else { return }
    let whose =
      stored.module.isEmpty ? "was not created by an import" : "belongs to module \(stored.module)"
    throw Problem(
      "\(one.place): job \(stored.name) already exists and \(whose)",
      hint: stored.module.isEmpty
        ? "delete the existing job first" : "regenerate the module with --out",
      status: .data)
  }

  private func create(_ jobs: [Job]) async throws -> [Job] {
    var (rest, written) = (jobs[...], [Job]())
    while !rest.isEmpty {
      var (batch, bytes) = ([Job](), 0)
      while batch.count < Self.maxBatchJobs, bytes < Self.maxBatchBytes, let job = rest.popFirst() {
        batch.append(job)
        bytes += job.encoded().count
      }
      do {
        // Version 0 keeps the import from overwriting a job that was created since it was planned.
        let versions = batch.map { _ in UInt64(0) }
        let answer: ApplyJobsResponse = try await cluster.write(
          Methods.JobService.applyJobs, ApplyJobsRequest(jobs: batch, expectedVersions: versions))
        written += answer.items.compactMap(\.after)
      } catch var problem as Problem {
        for (index, job) in batch.enumerated() where problem.field.hasPrefix("jobs[\(index)]") {
          problem.message = problem.message.replacing("jobs[\(index)]", with: job.name)
        }
        throw problem
      }
    }
    return written
  }

  /// Applies the schedule changes. Returns the job if its import record had to be updated too.
  private func setSchedules(of merge: JobMerge) async throws -> Job? {
    let name = merge.job.name
    for change in merge.scheduleChanges {
      switch change {
      case .create(let schedule):
        let _: Schedule = try await cluster.write(
          Methods.ScheduleService.createSchedule, CreateScheduleRequest(schedule: schedule))
      case .update(let schedule, let mask):
        let values = FieldValues(of: schedule).filter { (mask + ["name", "job"]).contains($0.key) }
        let _: Schedule = try await cluster.write(
          Methods.ScheduleService.updateSchedule,
          UpdateScheduleRequest(schedule: try values.message(Schedule.self), updateMask: mask))
      case .delete(let schedule):
        let _: Empty = try await cluster.write(
          Methods.ScheduleService.deleteSchedule,
          DeleteScheduleRequest(schedule: "\(name)/\(schedule)"))
      }
    }
    guard let record = merge.finalRecord else { return nil }
    var job = Job(name: name)
    job.importRecord = record
    return try await update(job, mask: ["import_record"])
  }

  private func delete(_ job: Job) async throws -> String? {
    do {
      let _: Empty = try await cluster.write(
        Methods.JobService.deleteJob, DeleteJobRequest(job: job.id, expectedVersion: job.version))
    } catch var problem as Problem where problem.code.hasSuffix("JOB_HAS_LIVE_EXECUTIONS") {
      problem.hint = """
        --prune cannot delete a job with unfinished executions: wait for them, or use \
        'clusterctl job delete --live'
        """
      throw problem
    }
    return job.name
  }
}
