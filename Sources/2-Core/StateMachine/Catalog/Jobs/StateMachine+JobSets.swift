import Definitions
import Messages
import Units

/// Applies a set of jobs in one command. The command can also prune the owner's jobs that are not
/// in the set.
extension StateMachine {
  /// The maximum number of jobs in one set.
  package static let maxJobs = 1_000

  mutating func applyJobs(
    _ request: ApplyJobsRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard request.jobs.count <= StateMachine.maxJobs else {
      throw .tooMany("jobs", count: request.jobs.count, maximum: StateMachine.maxJobs)
    }
    if request.commit.utf8.count > 128
      || request.commit.utf8.contains(where: { $0 < 33 || $0 > 126 })
    {
      throw .badName("commit", kind: .commit, name: request.commit.prefix(bytes: 129))
    }
    guard !request.prune || !request.owner.isEmpty else {
      throw .required("owner")
    }
    try checkVersions(of: request)
    let isWhole = request.withSchedules
    let wanted = try wantedSchedules(of: request, output.onProgress)
    var plans: [JobPlan] = []
    var named: [String: Int] = [:]
    for (index, job) in request.jobs.enumerated() {
      output.onProgress?()
      let path = "jobs[\(index)]"
      guard named.updateValue(index, forKey: job.name) == nil else {
        throw .givenTwice("\(path).name", name: job.name)
      }
      let restores = restoredJob(named: job.name, by: request) != nil
      plans.append(try plan(completed(job), with: wanted[job.name], restores: restores, path))
      if !request.validateOnly || !request.compareOnly, let slot = plans[index].slot {
        try checkKeptKeys(in: plans[index].definition, replacing: slot, path)
      }
    }
    try checkFormerNames(in: request, for: command.principal)
    let pruned = prunedJobs(request)
    let hasEdition = plans.contains { $0.message.edition != nil }
    for slot in pruned where jobs[job: slot].live > 0 {
      // A comparison is only asked what differs.
      let needsFlag =
        orphans(of: slot) > 0 && (hasEdition || currentMessage(of: slot).edition != nil)
        && !(request.validateOnly && request.compareOnly)
      guard request.orphan || isWhole && !needsFlag else {
        throw .jobHasLiveExecutions(job: jobs[job: slot].name, live: liveRuns(of: slot))
      }
    }
    let schedules = pruned.reduce(0) { $0 + jobs[job: $1].schedules.count }
    let sets = plans.compactMap(\.scheduleSet)
    let scheduleChanges = isWhole ? sets.reduce(0) { $0 + $1.count } : plans.count
    let records = (plans.count + scheduleChanges + pruned.count + schedules) * recordsPerJobChange
    guard entry.room >= StateMachine.margin + records else { throw .entryFull }
    var added = plans.count { $0.schedule != nil && lacksDefaultSchedule($0.slot) }
    // Removed schedules free their quota, because a schedule may move from one job in the set to
    // another.
    added -= plans.count { plan in
      guard plan.schedule == nil, let slot = plan.slot,
        let index = scheduleIndex(of: slot, "default")
      else { return false }
      return !self.schedules[index].expression.isEmpty
    }
    if isWhole { added = sets.reduce(0) { $0 + $1.growth } }
    try checkLimits(
      queues: plans.map(\.definition.queue) + sets.flatMap(\.queues), schedules: added - schedules)
    try checkSteps(of: plans.map(\.definition), without: pruned.map { jobs[job: $0].name })
    var response = ApplyJobsResponse()
    for plan in plans {
      // A dry run or an unchanged job writes nothing, and so would report no progress.
      output.onProgress?()
      response.items.append(
        carryOut(plan, request, principal: command.principal, &output))
    }
    if !request.validateOnly {
      // A step may run a job that the set defines after the flow.
      for (index, item) in response.items.enumerated() {
        guard let job = item.after, job.hasWarning(.stepJobMissing),
          let slot = jobs.slot(named: item.job)
        else { continue }
        response.items[index].after?.codedWarnings =
          warnings(.steps(of: slot), output)
          + job.codedWarnings.filter { $0.code != .stepJobMissing }
      }
    }
    let broken = warnings(
      .removal(of: pruned, beside: plans.map(\.message.name), principal: command.principal), output)
    for slot in pruned {
      output.onProgress?()
      var before = view(ofJob: slot, &output)
      before.codedWarnings += broken.filter { $0.subjects.first == before.name }
      if case let count = orphans(of: slot), count > 0 {
        before.codedWarnings += warnings(.orphans(of: slot, count: count), output)
      }
      response.items.append(
        ApplyJobsResponse.Item(
          job: before.name, change: .deleted, changedFields: [], before: before, after: nil))
      if !request.validateOnly {
        delete(slot, deletion(ofPruned: slot), principal: command.principal, &output)
      }
    }
    return answer(output) { response.encoded() }
  }

  /// Returns a job of an `ApplyJobs` request as it will be stored.
  func completed(_ job: Job) -> Job {
    let slot = jobs.slot(named: job.name).flatMap { jobs[job: $0].isHidden ? nil : $0 }
    let whole = job.keepingNewerFields(of: slot.map(currentMessage) ?? Job(), at: version)
    return JobValidation.normalized(namingModule(whole), at: version)
  }

  private func checkVersions(of request: ApplyJobsRequest) throws(Refusal) {
    guard !request.expectedVersions.isEmpty else { return }
    let (given, count) = (Int64(request.expectedVersions.count), Int64(request.jobs.count))
    guard given == count else {
      throw .outOfRange("expected_versions.length", value: given, minimum: count, maximum: count)
    }
    for (job, expected) in zip(request.jobs, request.expectedVersions) {
      let slot = jobs.slot(named: job.name).flatMap { jobs[job: $0].isHidden ? nil : $0 }
      let number = slot.map { jobs[job: $0].number } ?? 0
      guard number == expected else {
        throw .versionMismatch(.job, name: job.name, has: number, expected: expected)
      }
    }
  }

  /// Returns the number of waiting executions whose handler the cluster does not store, so that it may
  /// disappear with the deploy that prunes their job.
  private func orphans(of job: Int32) -> Int {
    guard deletion(ofPruned: job) == .orphaning,
      case let definition = jobs[version: jobs[job: job].current].definition,
      !definition.handler.isEmpty, definition.bundle == .zero
    else { return 0 }
    return jobs[job: job].live - jobs[job: job].running
  }

  /// Lets the live executions of a pruned job finish, unless they all still wait for approval.
  private func deletion(ofPruned job: Int32) -> JobState.Deletion {
    var next = executions.first(ofJob: job)
    while let slot = next, executions[slot].blocks.contains(.approval) {
      next = executions.next(after: slot)
    }
    return jobs[job: job].live == 0 ? .none : next == nil ? .cancelling : .orphaning
  }

  /// Returns the jobs that the request prunes.
  func prunedJobs(_ request: ApplyJobsRequest) -> [Int32] {
    guard request.prune, !request.owner.isEmpty else { return [] }
    let named = Set(request.jobs.map(\.name))
    let only = Set(request.pruneOnly)
    return jobs.order.filter {
      jobs[job: $0].owner == request.owner && jobs[job: $0].isEditable
        && !named.contains(jobs[job: $0].name)
        && (only.isEmpty || only.contains(jobs[job: $0].name))
    }
  }

  /// Returns a deleted job of the request's owner that is kept for its live executions. The request
  /// restores it, because reverting a deletion would otherwise block the whole set until they end.
  func restoredJob(named name: String, by request: ApplyJobsRequest) -> Int32? {
    guard request.withSchedules, !request.owner.isEmpty, let slot = jobs.slot(named: name),
      jobs[job: slot].deletion == .orphaning
    else { return nil }
    let job = jobs[job: slot]
    // A removal that is still in progress would also delete the new schedules.
    let isSettled = !removals.contains { $0.job == job.id }
    return job.owner == request.owner && !job.isDeclared(by: job.module) && isSettled ? slot : nil
  }

  /// The planned change of one job in a set.
  private struct JobPlan {
    var message: Job
    var definition: JobDefinition
    var schedule: ScheduleState?
    var slot: Int32?
    /// Nil unless the request replaces all schedules of the job.
    var scheduleSet: ScheduleSetPlan?
  }

  private func plan(_ job: Job, with wanted: [WantedSchedule]?, restores: Bool, _ path: String)
    throws(Refusal)
    -> JobPlan
  {
    var result = try plan(job, restores: restores, path)
    guard let wanted else { return result }
    guard job.schedule.isEmpty else {
      throw .exclusive("\(path).schedule", other: "with_schedules")
    }
    result.scheduleSet = try planSchedules(wanted, ofJob: result.slot)
    guard let old = result.slot.map({ snapshot(ofJob: $0) }) else { return result }
    result.definition.isEnabled = old.enabledState.applying(job.enabled) == .enabled
    result.message.enabled = result.definition.isEnabled
    // Another spelling of the same job is not a new version. A default schedule hides the job's zone.
    var (new, known) = (result.definition.effectiveMessage, old.definition.effectiveMessage)
    if wanted.contains(where: { $0.state.name == "default" }) { (new.zone, known.zone) = ("", "") }
    if new == known, result.definition.bundle == old.definition.bundle {
      result.definition = old.definition
    }
    return result
  }

  private func plan(_ job: Job, restores: Bool, _ path: String) throws(Refusal) -> JobPlan {
    var definition = try JobValidation.definition(job, path, at: version)
    let schedule = try ScheduleState.ofJob(job, path)
    try resolveModule(of: &definition, "\(path).module")
    try checkClaims(job.pools, "\(path).pools")
    guard let slot = jobs.slot(named: job.name), !jobs[job: slot].isHidden else {
      if let refusal = refuse(new: definition) { throw refusal }
      return JobPlan(message: job, definition: definition, schedule: schedule, slot: nil)
    }
    if !jobs[job: slot].isEditable, !restores, let refusal = refuse(new: definition) {
      throw refusal
    }
    let old = jobs[version: jobs[job: slot].current].definition
    if !version.follows(settled: .attachedJobs) { definition.bundle = old.bundle }
    var message = job
    if job.enabled == nil && !old.isEnabled {
      // A job that a user disabled stays disabled unless the set gives a value for `enabled`.
      definition.isEnabled = false
      message.enabled = false
    }
    return JobPlan(message: message, definition: definition, schedule: schedule, slot: slot)
  }

  private mutating func carryOut(
    _ plan: JobPlan, _ request: ApplyJobsRequest, principal: String, _ output: inout ApplyOutput
  ) -> ApplyJobsResponse.Item {
    var item = ApplyJobsResponse.Item(job: plan.message.name)
    guard let slot = plan.slot else {
      item.change = .created
      item.changedFields = plan.scheduleSet?.changedFields ?? []
      if request.validateOnly {
        item.after = plan.message
        return item
      }
      let slot = create(
        plan.definition, owner: request.owner, principal: principal, &output)
      attachToModule(slot, &output)
      setDefaultSchedule(slot, plan.schedule, principal: principal, &output)
      if let set = plan.scheduleSet {
        setSchedules(set, ofJob: slot, principal: principal, &output)
        jobs[job: slot].isDisabledByFile = !plan.definition.isEnabled
        if !plan.definition.isEnabled { put(job: slot, &output) }
      }
      item.after = view(ofJob: slot, &output)
      return item
    }
    if let set = plan.scheduleSet {
      let old = jobs[version: jobs[job: slot].current].definition
      item.changedFields = plan.definition.differences(from: old) + set.changedFields
    } else {
      item.before = view(ofJob: slot, &output)
      item.changedFields = JobValidation.changed(
        Rendering.jobSource(self, slot), plan.message, at: version)
    }
    let isDeclared =
      plan.scheduleSet != nil && jobs[job: slot].isDeclared(by: jobs[job: slot].module)
    let oldOwner = jobs[job: slot].owner
    let owner = request.owner.isEmpty || isDeclared ? oldOwner : request.owner
    if owner != oldOwner { item.changedFields.append("owner") }
    item.change = item.changedFields.isEmpty ? .unchanged : .updated
    item.after = plan.message
    let effects = warnings(
      .appliedJob(
        slot, plan.message, isEnabled: plan.definition.isEnabled, changedFields: item.changedFields,
        principal: principal), output)
    let restores = jobs[job: slot].deletion == .orphaning
    if restores {
      (item.change, item.changedFields) = (.created, plan.scheduleSet?.changedFields ?? [])
    }
    if !request.validateOnly {
      if restores { resumeJob(slot, &output) }
      recordEnabledChange(
        slot, to: plan.definition, byFile: plan.scheduleSet != nil, principal: principal)
      let event = restores ? nil : "job.updated"
      update(slot, to: plan.definition, owner: owner, principal: principal, event: event, &output)
      if restores {
        // The job has lost its schedules, so it needs a new version even with the same definition.
        let id = jobs[job: slot].id
        scheduleChanged(of: id, ending: versionEndedBySchedule(of: id), &output)
        announceJob("job.created", slot, principal, &output)
      }
      // An edit in the console does not speak for the job's file or manifest.
      if request.owner == owner, !isDeclared { noteKeysStated(of: slot, &output) }
      attachToModule(slot, &output)
      if let set = plan.scheduleSet {
        setSchedules(set, ofJob: slot, principal: principal, &output)
      } else if item.changedFields.contains("schedule") || item.changedFields.contains("zone") {
        setDefaultSchedule(slot, plan.schedule, principal: principal, &output)
      }
      item.after = view(ofJob: slot, &output)
    }
    item.after?.codedWarnings += effects
    if !oldOwner.isEmpty, owner != oldOwner {
      item.after?.codedWarnings += warnings(
        .newOwner(job: item.job, old: oldOwner, new: owner), output)
    }
    return item
  }
}
