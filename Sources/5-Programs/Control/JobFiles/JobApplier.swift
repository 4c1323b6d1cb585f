internal import Messages
internal import Units

/// Validates the plans of `job apply` with the cluster, and carries them out step by step. This serves
/// clusters below machine version 11, and jobs that are too large for `JobSetApplier`.
struct JobApplier {
  private(set) var plans: [JobPlan]
  let owner: String
  let cluster: Cluster

  /// The limits of one request. Its response contains each job twice, and must also fit in a
  /// message.
  private static let (maxBatchJobs, maxBatchBytes) = (500, 1 << 20)
  /// The maximum number of jobs with `--prune`, because one request must name all jobs to keep.
  static let maxPruningJobs = 1_000

  /// Validates every change with the cluster without making it, and records in the plans which jobs
  /// get a new owner.
  mutating func check() async throws {
    for plan in plans { try plan.checkPayloads() }
    let passing = try await applyJobs(validateOnly: true) { _ in }
    for index in plans.indices where passing.contains(plans[index].job.name) {
      plans[index].change = plans[index].change.passing(to: owner)
    }
    for plan in plans {
      // The cluster can fully validate a schedule only against a job and a schema that it already
      // has.
      let isKnown = plan.stored != nil && !plan.changesSchema
      for step in plan.steps where !step.comesWithJob {
        if isKnown {
          try await perform(step, validateOnly: true)
        } else if step.change.action == .created {
          try await preview(step)
        } else {
          try await perform(step, validateOnly: true, except: JobPlan.ScheduleStep.payloadPaths)
        }
      }
    }
  }

  /// Returns the owner's jobs that are not in the files.
  func pruned() async throws -> [Job] {
    // Drop the large fields so that all jobs fit in one request. Keep the handler, the command and
    // the parameters, because removing them would be a change that needs more permissions.
    let names = plans.map { plan in
      var job = plan.job
      (job.config, job.labels, job.description) = ([], [], "")
      if job.parameters == nil { job.payloadSchema = [] }
      job.schedule = ""
      return job
    }
    do {
      let answer = try await send(
        ApplyJobsRequest(jobs: names, prune: true, owner: owner, validateOnly: true), for: plans)
      return answer.items.filter { $0.change == .deleted }.compactMap(\.before)
    } catch var problem as Problem where problem.code.hasSuffix("JOB_HAS_LIVE_EXECUTIONS") {
      problem.hint = """
        --prune cannot delete a job with unfinished executions: wait for them, or use \
        'clusterctl job delete --live'
        """
      throw problem
    }
  }

  /// Applies the changes to jobs, then the changes to schedules, and finally the deletions.
  ///
  /// - Parameter done: Called with each change after it has been made.
  func run(deleting pruned: [Job], done: (DefinitionChange) -> Void) async throws {
    try await applyJobs(validateOnly: false) { plan in
      done(plan.change)
      for step in plan.steps where step.comesWithJob { done(step.change) }
    }
    // Stored payloads may not match the new schemas, so no other step may delay their replacement.
    let steps = plans.flatMap(\.steps).filter { !$0.comesWithJob }
    for step in steps.filter(\.discardsPayload) + steps.filter({ !$0.discardsPayload }) {
      try await perform(step, validateOnly: false)
      done(step.change)
    }
    for job in pruned {
      let _: Empty = try await cluster.write(
        Methods.JobService.deleteJob, DeleteJobRequest(job: job.id, expectedVersion: job.version))
      done(DefinitionChange(deleting: job))
    }
  }

  /// Splits the plans into batches that fit in one request each.
  static func batches(_ plans: [JobPlan]) -> [[JobPlan]] {
    var (batches, bytes) = ([[JobPlan]](), 0)
    for plan in plans {
      let size = max(plan.job.encoded().count, plan.stored?.encoded().count ?? 0)
      if batches.last?.count ?? maxBatchJobs == maxBatchJobs || bytes + size > maxBatchBytes {
        batches.append([])
        bytes = 0
      }
      batches[batches.count - 1].append(plan)
      bytes += size
    }
    return batches
  }

  /// Returns the names of the jobs whose owner changes.
  @discardableResult
  private func applyJobs(validateOnly: Bool, done: (JobPlan) -> Void) async throws -> Set<String> {
    var passing: Set<String> = []
    // Only a request can set a job's owner, so with `--owner` the unchanged jobs are sent too.
    func isSent(_ plan: JobPlan) -> Bool {
      !plan.isDeclared
        && (!owner.isEmpty || plan.change.action != .unchanged
          || plan.steps.contains(where: \.comesWithJob))
    }
    for batch in JobApplier.batches(plans.filter(isSent)) {
      let answer = try await apply(batch, owner: owner, validateOnly: validateOnly)
      passing.formUnion(answer.items.filter { $0.changedFields.contains("owner") }.map(\.job))
      batch.forEach(done)
    }
    for plan in plans where !isSent(plan) {
      if !plan.outdatedSchedules.isEmpty {
        // UpdateJob would check the new schema against the payloads that are about to be replaced.
        _ = try await apply([plan], owner: "", validateOnly: validateOnly)
      } else if plan.change.action == .updated {
        try await update(plan, validateOnly: validateOnly)
      }
      done(plan)
    }
    return passing
  }

  private func apply(_ batch: [JobPlan], owner: String, validateOnly: Bool) async throws
    -> ApplyJobsResponse
  {
    let request = ApplyJobsRequest(jobs: batch.map(\.job), owner: owner, validateOnly: validateOnly)
    do {
      return try await send(request, for: batch)
    } catch let problem as Problem {
      guard let index = batch.indices.first(where: { problem.field.hasPrefix("jobs[\($0)]") })
      else { throw problem }
      throw locate(problem, in: batch[index], under: "jobs[\(index)]")
    }
  }

  /// Sends the request with the plans' outdated schedules. A cluster older than release 0.4.0 rejects
  /// that field, so the request is then repeated without it.
  private func send(_ request: ApplyJobsRequest, for plans: [JobPlan]) async throws
    -> ApplyJobsResponse
  {
    var full = request
    full.outdatedSchedules = plans.flatMap(\.outdatedSchedules)
    do {
      return try await cluster.write(Methods.JobService.applyJobs, full)
    } catch let problem as Problem where problem.isUnimplemented && !full.outdatedSchedules.isEmpty
    {
      do {
        return try await cluster.write(Methods.JobService.applyJobs, request)
      } catch var refusal as Problem where refusal.code.hasSuffix(Reason.schemaMismatch.rawValue) {
        refusal.hint = """
          until all nodes run release 0.4.0, a new schema must also accept the schedules' current payloads
          """
        throw refusal
      }
    }
  }

  /// Adds the file position to an error. The job's `schedule` field may have come from an element
  /// of `schedules`.
  private func locate(_ problem: Problem, in plan: JobPlan, under prefix: String) -> Problem {
    let renamed = ["\(prefix).schedule": "cron", "\(prefix).zone": "zone"][problem.field]
    guard let renamed, let step = plan.steps.first(where: \.comesWithJob),
      step.source[renamed] != nil
    else { return plan.source.locating(problem, under: prefix) }
    var problem = problem
    problem.message = problem.message.replacing(problem.field, with: renamed)
    problem.field = renamed
    return step.source.locating(problem, under: "")
  }

  private func update(_ plan: JobPlan, validateOnly: Bool) async throws {
    do {
      _ = try await cluster.update(
        UpdateJobRequest(
          job: plan.job, updateMask: StatedJob.mask(for: plan.change.paths),
          expectedVersion: plan.stored?.version ?? 0, validateOnly: validateOnly))
    } catch let problem as Problem {
      throw plan.source.locating(problem, under: "job")
    }
  }

  private func perform(
    _ step: JobPlan.ScheduleStep, validateOnly: Bool, except skipped: Set<String> = []
  ) async throws {
    do {
      switch step.change.action {
      case .unchanged: break
      case .created:
        let _: Schedule = try await cluster.write(
          Methods.ScheduleService.createSchedule,
          CreateScheduleRequest(schedule: step.schedule, validateOnly: validateOnly))
      case .updated:
        let paths = step.change.paths.filter { !skipped.contains($0) }
        if paths.isEmpty { return }
        let _: Schedule = try await cluster.write(
          Methods.ScheduleService.updateSchedule,
          UpdateScheduleRequest(
            schedule: step.schedule, updateMask: ScheduleOptions.mask(for: paths),
            expectedVersion: step.schedule.version, validateOnly: validateOnly))
      case .deleted:
        let _: Empty = try await cluster.write(
          Methods.ScheduleService.deleteSchedule,
          DeleteScheduleRequest(schedule: step.schedule.id, validateOnly: validateOnly))
      }
    } catch let problem as Problem {
      // The job's own request has already deleted the schedule named `default`.
      if step.change.action == .deleted, problem.status == .missing { return }
      throw step.source.locating(problem, under: "schedule")
    }
  }

  private func preview(_ step: JobPlan.ScheduleStep) async throws {
    var timing = Schedule(zone: step.schedule.zone)
    timing.timing = step.schedule.timing
    do {
      let _: PreviewScheduleResponse = try await cluster.read(
        Methods.ScheduleService.previewSchedule,
        PreviewScheduleRequest(definition: timing, count: 1))
    } catch let problem as Problem {
      throw step.source.locating(problem, under: "definition")
    }
  }
}

extension DefinitionChange {
  init(deleting job: Job) { self.init("job", job.name, from: [:], to: nil) }
}
