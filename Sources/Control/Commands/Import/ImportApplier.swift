internal import JobImport
internal import Messages
internal import Units

/// Brings imported jobs into a cluster. It writes only what differs, so another run completes one that
/// was interrupted.
struct ImportApplier {
  let cluster: Cluster

  /// Of one request. Its answer has each job twice, and has to fit into a message too.
  private static let (maxBatchJobs, maxBatchBytes) = (500, 1 << 20)
  private static let maxCallsAtOnce = 64

  /// The changes that an import has to write to the cluster.
  struct Plan {
    /// One for each job of the import.
    var merges: [JobMerge]
    /// The jobs of the import's sets that the files lack.
    var gone: [Job]
  }

  /// Compares the import with the cluster, and changes nothing.
  func plan(_ report: inout ImportReport, _ options: JobMerge.Options) async throws -> Plan {
    let all = try await jobs()
    report.result.assignNames(
      among: all.filter { !$0.isDeleted }, reserved: Set(all.filter(\.isDeleted).map(\.name)))
    let result = report.result
    try result.jobs.forEach(Self.checkOwner)
    let matched = result.jobs.compactMap(\.match?.name)
    // One list of all schedules is cheaper than many lists of a few.
    var schedules: [Schedule] = []
    for job in matched.count <= 20 ? matched : [""] {
      schedules += try await self.schedules(of: job)
    }
    let byJob = Dictionary(grouping: schedules, by: \.job)
    let merges = result.jobs.map {
      JobMerge($0, of: result, schedules: byJob[$0.job.name] ?? [], options: options)
    }
    report.merges = merges
    report.stored = Dictionary(merges.map { ($0.job.name, $0.job) }) { $1 }
    report.changes = zip(result.jobs, merges).map { one, merge in
      one.match == nil
        ? .created : merge.differences.contains { $0.outcome != .editKept } ? .updated : .unchanged
    }
    let gone = all.filter {
      $0.module.isEmpty && result.sets.contains($0.importSet ?? "") && !$0.isDeleted
        && report.stored[$0.name] == nil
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
      Terminal.printError("the import is not complete; run it again to do the rest")
      throw error
    }
  }

  func jobs() async throws -> [Job] {
    try await Listing<Job>(limit: .max) { size, token in
      let page: ListJobsResponse = try await cluster.read(
        Methods.JobService.listJobs, ListJobsRequest(pageSize: size, pageToken: token))
      return (page.jobs, page.nextPageToken)
    }.items
  }

  /// Calls side by side, so that they share the cluster's writes to disk. The results have no order.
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

  /// Writes the top-level fields in `mask`, unless somebody has changed the job since it was read.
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
      problem.message = "cannot update the job \(job.name): \(problem.message)"
      throw problem
    }
  }

  private static func checkOwner(of one: ImportedJob) throws {
    guard let stored = one.match, !stored.module.isEmpty || !one.isMatchImported else { return }
    let whose =
      stored.module.isEmpty ? "was not imported" : "belongs to the module \(stored.module)"
    throw Problem(
      "\(one.place): the job \(stored.name) exists, and \(whose)",
      hint: stored.module.isEmpty ? "delete it first" : "write the module again with --out",
      status: .data)
  }

  /// - Parameter job: empty for the schedules of all jobs.
  private func schedules(of job: String) async throws -> [Schedule] {
    try await Listing<Schedule>(limit: .max) { size, token in
      let page: ListSchedulesResponse = try await cluster.read(
        Methods.ScheduleService.listSchedules,
        ListSchedulesRequest(pageSize: size, pageToken: token, job: job))
      return (page.schedules, page.nextPageToken)
    }.items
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
        let answer: ApplyJobsResponse = try await cluster.write(
          Methods.JobService.applyJobs, ApplyJobsRequest(jobs: batch))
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

  /// Returns the job if its record had to follow.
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
      problem.hint = "--prune would delete that job: wait, or use 'clusterctl job delete --live'"
      throw problem
    }
    return job.name
  }
}
