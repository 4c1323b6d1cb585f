import Definitions
import Messages
import Units

/// Registers a module's jobs, schedules and listeners.
extension StateMachine {
  /// Carries out a plan. While the module is disabled, only its existing jobs change. New ones are
  /// created when it is enabled.
  mutating func register(
    _ plan: ModulePlan, _ module: inout ModuleState, principal: String, _ output: inout ApplyOutput
  ) {
    guard module.isEnabled || version.follows(settled: .suspendedJobs) else { return }
    let old = exchange(&module.jobs, with: [])
    module.listeners = []
    for item in plan.items {
      guard module.isEnabled || item.slot != nil else { continue }
      let slot = register(item, module, principal: principal, &output)
      module.jobs.append(jobs[job: slot].id)
      if let subscription = item.subscription {
        var listener = Listener(pattern: subscription.pattern, job: jobs[job: slot].id)
        listener.options = subscription.options
        module.listeners.append(listener)
      }
    }
    guard version.follows(settled: .suspendedJobs) else {
      return orphan(old.filter { !module.jobs.contains($0) }, principal: principal, &output)
    }
    for job in plan.omitted {
      jobs[job: job.slot].lastDeclaration = job.lastDeclaration
      if !module.isEnabled { put(job: job.slot, &output) }
    }
    guard module.isEnabled else { return }
    for job in plan.omitted {
      if jobs[job: job.slot].deletion == .none {
        announceJob("job.deleted", job.slot, principal, &output)
      }
      jobs[job: job.slot].disableRecord = job.disableRecord
      suspendJob(job.slot, .omitted, &output)
    }
    deleteOldestOmitted(of: module.id, &output)
  }

  private mutating func register(
    _ item: ModulePlan.Item, _ module: ModuleState, principal: String,
    _ output: inout ApplyOutput
  ) -> Int32 {
    let slot: Int32
    if let known = item.slot {
      slot = known
      let needsWrite =
        jobs[job: slot].disableRecord != item.disableRecord
        || jobs[job: slot].lastDeclaration != nil
      jobs[job: slot].disableRecord = item.disableRecord
      jobs[job: slot].lastDeclaration = nil
      let before = jobs[job: slot].deletion
      if before != .none && module.isEnabled { resumeJob(slot, &output) }
      if !update(slot, to: item.definition, principal: principal, &output) && needsWrite {
        put(job: slot, &output)
      }
      if before == .omitted && module.isEnabled {
        announceJob("job.created", slot, principal, &output)
      }
    } else {
      slot = create(item.definition, module: module.id, principal: principal, &output)
    }
    let past = firstTime(of: item.removedSchedules, ofJob: slot)
    for change in item.schedules {
      switch (change, scheduleIndex(of: slot, change.name)) {
      case (.setDefault(let expression, let zone), _):
        var wanted = ScheduleState()
        wanted.expression = expression
        wanted.zone = zone
        setDefaultSchedule(slot, wanted, principal: principal, &output)
      case (.set(let schedule), let index?):
        updateSchedule(at: index, to: schedule, principal: principal, &output)
      case (.set(let schedule), nil):
        createSchedule(schedule, job: slot, principal: principal, &output)
      case (.remove, let index?): removeSchedule(at: index, principal: principal, &output)
      case (.remove, nil): break
      }
    }
    inheritPast(since: past, ofJob: slot, &output)
    return slot
  }

  /// Takes a module's jobs out of service. Running executions finish, and waiting ones stay.
  mutating func suspendJobs(
    of module: inout ModuleState, _ output: inout ApplyOutput
  ) -> [ApplyModuleResponse.Change] {
    var changes: [ApplyModuleResponse.Change] = []
    for slot in jobs.order where jobs[job: slot].isDeclared(by: module.id) {
      let job = jobs[job: slot]
      guard job.deletion == .none || job.deletion.allowsStarts && job.isInUse else { continue }
      let runs = runCounts(of: slot)
      suspendJob(slot, .moduleDisabled, &output)
      changes.append(
        ApplyModuleResponse.Change(
          kind: "job", name: job.name, change: "disabled",
          waiting: runs.waiting, running: runs.running))
    }
    module.isEnabled = false
    return changes
  }

  /// Deletes the jobs of a deleted module. Waiting executions are cancelled, running ones finish.
  mutating func deleteJobs(
    of module: ModuleState, principal: String, _ output: inout ApplyOutput
  ) throws(Refusal) {
    let own =
      jobs.order.filter { jobs[job: $0].isDeclared(by: module.id) && jobs[job: $0].isSuspended }
      + attachedJobs(of: module.name)
    let records = own.reduce(0) { $0 + 1 + removedAtOnce(with: $1) }
    guard
      entry.room >= StateMachine.margin + records
        * recordsPerEvent(of: "job.deleted", "schedule.deleted")
    else {
      throw .entryFull
    }
    for slot in own { delete(slot, .deletedWithModule, principal: principal, &output) }
  }
}
