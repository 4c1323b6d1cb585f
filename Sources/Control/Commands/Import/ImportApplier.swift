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

  /// - Parameter pruning: nil if jobs that the files lack are only named.
  func apply(_ report: inout ImportReport, pruning: Confirmation?) async throws {
    let all = try await jobs()
    report.result.assignNames(among: all)
    report.stored = Dictionary(all.map { ($0.name, $0) }) { $1 }
    let (wanted, sets) = (report.result.jobs, report.result.sets)
    let planned = try wanted.map { try definition(of: $0, over: report.stored[$0.job.name]) }
    var changes: [ImportReport.Change] = planned.map { job in
      job.map { report.stored[$0.name] == nil ? .created : .updated } ?? .unchanged
    }
    let names = Set(wanted.map(\.job.name))
    let gone = all.filter {
      $0.module.isEmpty && sets.contains($0.importSet ?? "") && !names.contains($0.name)
    }
    if !gone.isEmpty {
      let more = gone.count > 10 ? " and \(gone.count - 10) more" : ""
      try pruning?.ask(
        "delete the jobs \(gone.prefix(10).map(\.name).joined(separator: ", "))\(more)")
    }
    do {
      // A schedule has more than its job says if the file states that, or did so before.
      let detailed = wanted.indices.filter {
        !wanted[$0].schedules.isEmpty || changes[$0] == .updated
      }
      for job in try await write(planned.compactMap { $0 }) { report.stored[job.name] = job }
      let changed = try await Self.each(detailed) {
        try await setSchedules(of: wanted[$0]) ? $0 : nil
      }
      for index in changed where changes[index] == .unchanged { changes[index] = .updated }
      report.deleted = try await Self.each(pruning == nil ? [] : gone, delete).sorted()
    } catch {
      Terminal.printError("the import is not complete; another one does the rest")
      throw error
    }
    report.changes = changes
    for warning in ImportReport.warnings(of: report.jobs) { report.result.warn(warning) }
    for job in gone where pruning == nil {
      let state = job.enabled == false ? "" : ", and still runs"
      report.result.warn("the job \(job.name) is not in the files\(state); --prune deletes it")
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

  /// What to send; nil if the cluster has it already.
  private func definition(of one: ImportedJob, over stored: Job?) throws -> Job? {
    guard let stored else { return one.job }
    guard stored.module.isEmpty, stored.importSet != nil else {
      let whose =
        stored.module.isEmpty ? "was not imported" : "belongs to the module \(stored.module)"
      throw Problem(
        "\(one.place): the job \(stored.name) exists, and \(whose)",
        hint: stored.module.isEmpty ? "delete it first" : "write the module again with --out",
        status: .data)
    }
    let merged = one.merged(into: stored)
    guard merged != stored else { return nil }
    // Without the fields that only answers have.
    var job: Job = try FieldValues(of: merged).message()
    job.enabled = nil
    return job
  }

  private func write(_ jobs: [Job]) async throws -> [Job] {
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

  /// Returns whether anything changed.
  private func setSchedules(of one: ImportedJob) async throws -> Bool {
    let page: ListSchedulesResponse = try await cluster.read(
      Methods.ScheduleService.listSchedules,
      ListSchedulesRequest(pageSize: 1_000, job: one.job.name))
    var isChanged = false
    for var schedule in one.schedules {
      guard let stored = page.schedules.first(where: { $0.name == schedule.name }) else {
        let _: Schedule = try await cluster.write(
          Methods.ScheduleService.createSchedule, CreateScheduleRequest(schedule: schedule))
        isChanged = true
        continue
      }
      let old = FieldValues(of: stored).filter { $0.value != .span(.zero) }
      let new = FieldValues(of: schedule)
      let paths = Set(new.keys).union(["jitter", "spread"]).filter { old[$0] != new[$0] }
      if paths.isEmpty { continue }
      schedule.id = stored.id
      let _: Schedule = try await cluster.write(
        Methods.ScheduleService.updateSchedule,
        UpdateScheduleRequest(schedule: schedule, updateMask: paths.sorted()))
      isChanged = true
    }
    for stored in page.schedules
    where stored.name.hasPrefix(ImportedJob.schedulePrefix)
      && !one.schedules.contains(where: { $0.name == stored.name })
    {
      let _: Empty = try await cluster.write(
        Methods.ScheduleService.deleteSchedule, DeleteScheduleRequest(schedule: stored.id))
      isChanged = true
    }
    return isChanged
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
