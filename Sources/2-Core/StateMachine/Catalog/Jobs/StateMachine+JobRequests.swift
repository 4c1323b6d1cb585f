import Definitions
import Messages
import Units

extension StateMachine {
  mutating func createJob(
    _ request: CreateJobRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let given = request.job else { throw .required("job") }
    let job = JobValidation.normalized(namingModule(given), at: version)
    var definition = try JobValidation.definition(job, at: version)
    let schedule = try ScheduleState.ofJob(job, "job")
    if let refusal = refuse(new: definition) { throw refusal }
    try checkClaims(job.pools, "job.pools")
    try resolveModule(of: &definition, "job.module")
    try checkLimits(queues: [definition.queue], schedules: schedule == nil ? 0 : 1)
    try checkSteps(of: [definition])
    if request.validateOnly { return answer(output) { job.encoded() } }
    let slot = create(definition, principal: command.principal, &output)
    attachToModule(slot, &output)
    setDefaultSchedule(slot, schedule, principal: command.principal, &output)
    return answer(.job(slot), &output)
  }

  /// Returns the job with its module given by name, if the request gave the module's id.
  func namingModule(_ job: Job) -> Job {
    guard version.follows(settled: .attachedJobs), let index = modules.index(nameOrID: job.module)
    else { return job }
    var job = job
    job.module = modules.modules[index].name
    return job
  }

  /// Resolves the job's module. The module must exist, because the job's handler is in its bundle.
  func resolveModule(of definition: inout JobDefinition, _ field: String) throws(Refusal) {
    guard !definition.module.isEmpty else {
      if version.follows(settled: .attachedJobs) { definition.useFiles(of: nil) }
      return
    }
    guard let index = modules.index(nameOrID: definition.module) else {
      throw .unknownReference(field, kind: .module, name: definition.module)
    }
    // Workers list their handlers under the module's name, not its id.
    definition.module = modules.modules[index].name
    if version.follows(settled: .attachedJobs) {
      definition.useFiles(of: modules.modules[index])
      // Only the module knows whether a `.ts` file is a script.
      if definition.runtime == nil, definition.message.reuse {
        throw .badLaunch(field, rule: .reuseWithoutFunction, text: "")
      }
    } else if definition.bundle == .zero {
      definition.bundle = modules.modules[index].bundle
    }
  }

  /// - Parameter restored: the schedules and the enabled state of the version that a rollback restores.
  mutating func updateJob(
    _ request: UpdateJobRequest, _ command: Invocation, restoring restored: JobSnapshot? = nil,
    _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let new = request.job.map(namingModule) else { throw .required("job") }
    let slot = try editableJob(new.name.isEmpty ? new.id : new.name, "job.name")
    try expect(request.expectedVersion, of: slot)
    // The id must match too, because versions start over when a job is deleted and another is
    // created with the same name.
    if version.follows(settled: .expectedVersionChecksID), request.expectedVersion != 0,
      new.version == request.expectedVersion,
      !new.name.isEmpty,
      let id = RecordID(text: new.id), id != jobs[job: slot].id
    {
      throw .versionMismatch(
        .job, name: new.id, has: 0, expected: request.expectedVersion)
    }
    let before = Rendering.jobSource(self, slot)
    let old = jobs[version: jobs[job: slot].current].definition
    var merged = try JobValidation.merge(before, new, request.updateMask, at: version)
    merged.name = jobs[job: slot].name
    let omitsEnabled = request.updateMask.isEmpty && new.enabled == nil && restored == nil
    if omitsEnabled, before.enabled == false, version.follows(.omissionKeepsDisabled) {
      merged.enabled = false
    }
    let scheduleSet = try planSchedules(restoring: restored, ofJob: slot)
    if let restored, scheduleSet != nil {
      merged.enabled =
        snapshot(ofJob: slot).enabledState.restoring(restored.enabledState) == .enabled
    }
    var definition = try JobValidation.definition(merged, at: version)
    definition.bundle = old.bundle
    // A stored job may have derived these values differently, so they are kept unless the request
    // changes them.
    if merged.retry == before.retry { definition.backoff = old.backoff }
    if merged.resources == before.resources { definition.limits = old.limits }
    let schedule = try ScheduleState.ofJob(merged, "job")
    try checkClaims(merged.pools, "job.pools")
    try resolveModule(of: &definition, "job.module")
    let addsSchedule = schedule != nil && lacksDefaultSchedule(slot)
    try checkLimits(
      queues: [definition.queue] + (scheduleSet?.queues ?? []),
      schedules: scheduleSet?.growth ?? (addsSchedule ? 1 : 0))
    try checkKeptKeys(in: definition, replacing: slot, naming: request.updateMask, "job")
    if merged.steps != before.steps { try checkSteps(of: [definition]) }
    let omitsSchedules = restored != nil && scheduleSet == nil
    let warnings = warnings(
      .jobUpdate(slot, request, before: before, after: merged, omitsSchedules: omitsSchedules),
      output)
    if request.validateOnly {
      merged.codedWarnings += warnings
      return answer(output) { merged.encoded() }
    }
    recordEnabledChange(slot, to: definition, byFile: restored != nil, principal: command.principal)
    update(slot, to: definition, principal: command.principal, &output)
    if restored == nil, jobs[job: slot].isDisabledByFile, request.updateMask.contains("enabled") {
      setEnabled(slot, false, principal: command.principal, &output)
    }
    attachToModule(slot, &output)
    if let scheduleSet {
      setSchedules(scheduleSet, ofJob: slot, principal: command.principal, &output)
    } else if merged.schedule != before.schedule || merged.zone != before.zone {
      setDefaultSchedule(slot, schedule, principal: command.principal, &output)
    }
    return answer(.job(slot, warnings: warnings), &output)
  }

  mutating func deleteJob(
    _ request: DeleteJobRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let slot = try liveJob(request.job, "job")
    try expect(request.expectedVersion, of: slot)
    let deletion: JobState.Deletion
    switch request.liveExecutions {
    case .unspecified, .refuse:
      guard jobs[job: slot].live == 0 else {
        throw .jobHasLiveExecutions(job: jobs[job: slot].name, live: liveRuns(of: slot))
      }
      deletion = .none
    case .cancel: deletion = .cancelling
    case .orphan: deletion = .orphaning
    case .unrecognized(let value):
      throw .unknownValue("live_executions", value: value)
    }
    guard
      entry.room >= StateMachine.margin
        + removedAtOnce(with: slot) * recordsPerEvent(of: "schedule.deleted")
    else {
      throw .entryFull
    }
    if !request.validateOnly {
      delete(slot, deletion, principal: command.principal, &output)
    }
    return answer(output) { Empty().encoded() }
  }

  mutating func enableJob(
    _ request: EnableJobRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    try setEnabled(request.job, request.expectedVersion, true, note: "", command, &output)
  }

  mutating func disableJob(
    _ request: DisableJobRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    try Bounds.check(text: request.note, "note")
    return try setEnabled(
      request.job, request.expectedVersion, false, note: request.note,
      isPermanent: checkedPermanence(request.permanent), command, &output)
  }

  private mutating func setEnabled(
    _ name: String, _ expected: UInt64, _ isEnabled: Bool, note: String, isPermanent: Bool = false,
    _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let slot = try liveJob(name, "job")
    try expect(expected, of: slot)
    setEnabled(
      slot, isEnabled, note: note, isPermanent: isPermanent, principal: command.principal, &output)
    noteCleanup(ofJob: slot)
    noteStop(isPermanent: isPermanent, &output)
    return answer(.job(slot), &output)
  }

  mutating func executeJob(
    _ request: ExecuteJobRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    var enqueue = EnqueueRequest()
    enqueue.job = request.job
    enqueue.payload = request.payload
    enqueue.contentType = request.contentType
    enqueue.queue = request.queue
    enqueue.priority = request.priority
    enqueue.labels = request.labels
    enqueue.placement = request.placement
    enqueue.target = request.target
    var new = try plan(enqueue, command, path: "")
    new.origin = .manual
    let decision = request.force ? DedupDecision() : deduplicate(&new)
    var id = decision.other
    if decision.creates {
      try checkCreation(of: new, in: request.queue)
      if request.validateOnly { return answer(output) { Execution().encoded() } }
      id = carryOut(decision, for: resolveQueue(of: new, named: request.queue, &output), &output)
      noteManualRun(id, of: new.job, &output)
    } else {
      try absorb(new, as: decision, isDryRun: request.validateOnly, &output)
    }
    return answer(
      .manualRun(id, job: new.job, enqueue, decision, principal: command.principal), &output)
  }
}
