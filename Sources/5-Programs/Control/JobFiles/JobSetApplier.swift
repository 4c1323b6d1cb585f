internal import Messages
internal import Units

/// Applies jobs, their schedules and the deletions in one command, which the dry run sends too. A set
/// that exceeds one request is split between jobs.
struct JobSetApplier {
  private(set) var plans: [JobPlan]
  /// The fields that all requests share.
  let template: ApplyJobsRequest
  let cluster: Cluster
  /// The jobs that `check` found to be deleted.
  private(set) var pruned: [Job] = []
  /// The plans that `check` found to have changes, grouped by request.
  private(set) var changedBatches: [[JobPlan]] = []

  /// The limits of one request. Its response repeats the jobs, and must also fit in a message.
  private static let (maxJobs, maxSchedules, maxBytes) = (1_000, 5_000, 2 << 20)

  /// The maximum number of jobs with `--prune`, because one request must name all jobs to keep.
  static let maxPruningJobs = 1_000

  /// Splits the plans into requests. Throws if a single job exceeds the limits.
  static func batches(_ plans: [JobPlan]) throws(Problem) -> [[JobPlan]] {
    var (batches, schedules, bytes): ([[JobPlan]], Int, Int) = ([[]], 0, 0)
    for plan in plans {
      let size = plan.statedSchedules.reduce(plan.job.encoded().count) { $0 + $1.encoded().count }
      guard plan.steps.count <= maxSchedules, size <= maxBytes else {
        throw plan.source.problem(
          """
          job \(plan.job.name) is too large to apply: a job and its schedules are limited to \
          \(NumberText.grouped(UInt64(maxSchedules))) schedules and \(maxBytes >> 20) MiB
          """,
          hint: """
            divide the schedules among several jobs, or manage them with 'clusterctl schedule create' \
            and the job with 'clusterctl job update'
            """)
      }
      (schedules, bytes) = (schedules + plan.steps.count, bytes + size)
      if batches.last?.count == maxJobs || schedules > maxSchedules || bytes > maxBytes {
        batches.append([])
        (schedules, bytes) = (plan.steps.count, size)
      }
      batches[batches.count - 1].append(plan)
    }
    return batches
  }

  /// Validates everything, and adds the changes that only the cluster knows to the plans.
  ///
  /// - Parameter surplus: The owner's jobs that are not in the files.
  mutating func check(surplus: [Job]) async throws {
    for plan in plans { try plan.checkPayloads() }
    let sent = plans.filter(\.hasChanges) + plans.filter { !$0.hasChanges && mayChange($0) }
    let batches = try Self.batches(sent)
    var items: [String: ApplyJobsResponse.Item] = [:]
    for batch in batches where !batch.isEmpty || template.prune {
      var request = request(for: batch, pruning: batches.count == 1 ? nil : surplus)
      request.validateOnly = true
      for item in try await send(request, batch).items { items[item.job] = item }
    }
    for (index, plan) in plans.enumerated() {
      guard let item = items[plan.job.name] else { continue }
      if let placed = item.after { plans[index].useDefaults(of: placed) }
      plans[index].add(Set(item.changedFields), owner: template.owner)
    }
    pruned = items.values.filter { $0.change == .deleted }.compactMap(\.before).sorted {
      $0.name < $1.name
    }
    changedBatches = try Self.batches(plans.filter(\.hasChanges))
    if changedBatches.count > 1 {
      Terminal.warn([
        """
        the changes need \(changedBatches.count) requests, so a failure can leave some jobs unchanged: \
        apply fewer files at a time to change all or nothing
        """
      ])
    }
  }

  /// - Parameter done: Called with each change after it has been made.
  func run(done: (DefinitionChange) -> Void) async throws {
    let batches = changedBatches
    for (index, batch) in batches.enumerated() where !batch.isEmpty || !pruned.isEmpty {
      _ = try await send(
        request(for: batch, pruning: index == batches.count - 1 ? pruned : []), batch)
      batch.flatMap(\.changes).forEach(done)
    }
  }

  /// Whether the cluster has to see a job that looks unchanged.
  private func mayChange(_ plan: JobPlan) -> Bool {
    !template.owner.isEmpty && (!plan.isDeclared || plan.stored?.owner == template.owner)
      || !plan.disabledAgainstFile.isEmpty
  }

  /// - Parameter jobs: The only jobs that may be pruned, or nil for all that are not in the batch.
  private func request(for batch: [JobPlan], pruning jobs: [Job]?) -> ApplyJobsRequest {
    var request = template
    (request.withSchedules, request.schedules) = (true, batch.flatMap(\.statedSchedules))
    request.jobs = batch.map(\.job)
    request.prune = template.prune && jobs?.isEmpty != true
    if request.prune { request.pruneOnly = jobs?.map(\.name) ?? [] }
    return request
  }

  private func send(_ request: ApplyJobsRequest, _ batch: [JobPlan]) async throws
    -> ApplyJobsResponse
  {
    do {
      return try await cluster.write(Methods.JobService.applyJobs, request)
    } catch var problem as Problem {
      if problem.code.hasSuffix("JOB_HAS_LIVE_EXECUTIONS") {
        problem.hint = "cancel them, or add --orphan if a worker keeps their handler until they end"
      }
      // The cluster frees an old name only if the request also has the renamed job, changed or not.
      if let renamed = plans.first(where: { $0.job.name == problem.renamedTo }) {
        var both = request
        both.jobs.append(renamed.job)
        both.schedules += renamed.statedSchedules
        return try await send(both, batch + [renamed])
      }
      if let located = JobPlan.locating(problem, in: batch) { throw located }
      guard request.validateOnly, TeamName.team(ofOwner: request.owner) != nil,
        [.notPermitted, .data, .missing].contains(problem.status),
        let plan = await culprit(of: problem, in: batch)
      else { throw problem }
      var located = problem
      located.message = "\(plan.source.place): \(problem.message)"
      throw located
    }
  }

  /// Finds the job that causes a refusal without a field, such as a denial, by validating halves of the
  /// batch. A team sees only the error of its sync, which therefore has to name the file.
  private func culprit(of problem: Problem, in batch: [JobPlan]) async -> JobPlan? {
    guard await refuses([], with: problem) == false else { return nil }
    var rest = batch
    while rest.count > 1 {
      let half = Array(rest.prefix(rest.count / 2))
      let isInHalf = await refuses(half, with: problem)
      rest = isInHalf ? half : Array(rest.dropFirst(half.count))
    }
    return await refuses(rest, with: problem) ? rest.first : nil
  }

  private func refuses(_ batch: [JobPlan], with problem: Problem) async -> Bool {
    var (trial, quiet) = (request(for: batch, pruning: []), cluster)
    (trial.validateOnly, quiet.printsWarnings) = (true, false)
    do {
      let _: ApplyJobsResponse = try await quiet.write(Methods.JobService.applyJobs, trial)
      return false
    } catch {
      return (error as? Problem)?.message == problem.message
    }
  }
}
