package import Definitions
import Messages
import Units

/// The changes that a manifest makes to the jobs and schedules of its module. The plan is complete
/// before anything changes, so that a dry run reports exactly what an apply does.
package struct ModulePlan {
  typealias Change = ApplyModuleResponse.Change

  /// A handler or a listener. The plan keeps the manifest's order.
  package struct Item {
    package var definition: JobDefinition
    /// The job's slot, or nil if the job is new.
    package var slot: Int32?
    /// Who disabled the job, if it stays disabled.
    var disableRecord: DisableRecord?
    package var schedules: [ScheduleChange] = []
    /// Set if the item is a listener.
    var subscription: Manifest.Subscription?
  }

  struct OmittedJob {
    var slot: Int32
    var disableRecord: DisableRecord?
    var lastDeclaration: Manifest.Handler?
  }

  package enum ScheduleChange {
    /// Sets the expression and the zone of the schedule named `default`, as a job's `schedule`
    /// does.
    case setDefault(expression: String, zone: String)
    /// Creates the schedule of that name, or replaces its definition.
    case set(ScheduleState)
    case remove(name: String)

    package var name: String {
      switch self {
      case .setDefault: "default"
      case .set(let schedule): schedule.name
      case .remove(let name): name
      }
    }
  }

  package var items: [Item] = []
  /// The module's jobs that the manifest omits.
  var omitted: [OmittedJob] = []
  var changes: [Change] = []
}

extension StateMachine {
  /// Plans the changes that applying a module makes. `module` is the module after the apply, and
  /// `old` is the module as it was last applied.
  package func planRegistration(of module: ModuleState, since old: ModuleState) -> ModulePlan {
    var plan = ModulePlan()
    for handler in module.handlers {
      var item = planJob(handler.definition, module, old, &plan.changes)
      planSchedules(handler, &item, old, &plan.changes)
      plan.items.append(item)
    }
    var listeners = old.isEnabled ? old.listeners : []
    for subscription in module.subscriptions {
      var item = planJob(subscription.definition, module, old, &plan.changes)
      item.subscription = subscription
      let known = listeners.firstIndex { listener in
        listener.pattern == subscription.pattern
          && listener.job == item.slot.map { jobs[job: $0].id }
      }
      var change = ModulePlan.Change(
        kind: "listener", name: subscription.pattern, change: "registered")
      if let known {
        change.changedFields = subscription.options.differences(
          from: listeners.remove(at: known).options)
        change.change = change.changedFields.isEmpty ? "unchanged" : "updated"
      }
      plan.changes.append(change)
      plan.items.append(item)
    }
    for listener in listeners {
      plan.changes.append(
        ModulePlan.Change(kind: "listener", name: listener.pattern, change: "deleted"))
    }
    planOmittedJobs(of: module, old, &plan)
    plan.changes += routeChanges(from: old.isEnabled ? old.routes : [], to: module.routes)
    return plan
  }

  private func routeChanges(from old: [ModuleRoute], to new: [ModuleRoute]) -> [ModulePlan.Change] {
    let deleted = old.filter { route in !new.contains { $0.name == route.name } }
    return new.map { route in
      let known = old.first { $0.name == route.name }
      let change = known.map { $0.isSame(as: route) ? "unchanged" : "updated" } ?? "created"
      return ModulePlan.Change(kind: "route", name: route.name, change: change)
    } + deleted.map { ModulePlan.Change(kind: "route", name: $0.name, change: "deleted") }
  }

  /// Returns the job's declaration in the last manifest, or nil for a job that was deleted manually
  /// and will be recreated.
  func lastDeclaration(of slot: Int32, in old: ModuleState) -> Manifest.Handler? {
    let job = jobs[job: slot]
    guard job.deletion == .none || job.isSuspended, version.follows(settled: .suspendedJobs) else {
      return nil
    }
    return old.jobs.contains(job.id) ? old.declaration(of: job.name) : job.lastDeclaration
  }

  /// Returns who disabled a job. Early machine versions did not record that, so a job that is
  /// disabled although its manifest enables it is assumed to have been disabled manually.
  private func disableRecord(of slot: Int32, declared: JobDefinition?) -> DisableRecord? {
    let job = jobs[job: slot]
    if let known = job.disableRecord { return known }
    let isEnabled = jobs[version: job.current].definition.isEnabled
    return !isEnabled && declared?.isEnabled == true ? DisableRecord(since: job.updated) : nil
  }

  private func planJob(
    _ definition: JobDefinition, _ module: ModuleState, _ old: ModuleState,
    _ changes: inout [ModulePlan.Change]
  ) -> ModulePlan.Item {
    var definition = definition
    definition.bundle = module.bundle
    if version.follows(settled: .attachedJobs) { definition.useFiles(of: module) }
    var change = ModulePlan.Change(kind: "job", name: definition.name, change: "created")
    guard let slot = jobs.slot(named: definition.name), jobs[job: slot].isDeclared(by: module.id)
    else {
      changes.append(change)
      return ModulePlan.Item(definition: definition)
    }
    let job = jobs[job: slot]
    let current = jobs[version: job.current].definition
    let declared = lastDeclaration(of: slot, in: old)?.definition
    var item = ModulePlan.Item(definition: definition, slot: slot)
    if let declared {
      item.definition = definition.deployed(over: current, since: declared, at: version)
    }
    // The merge may have kept a handler that an operator set.
    if version.follows(settled: .attachedJobs) { item.definition.useFiles(of: module) }
    item.disableRecord = disableRecord(of: slot, declared: declared)
    if item.disableRecord != nil {
      item.definition.isEnabled = false
    } else if let declared, declared.isEnabled == definition.isEnabled {
      item.definition.isEnabled = current.isEnabled
    }
    let isChanged = item.definition != current
    switch job.deletion {
    case .none: change.change = isChanged ? "updated" : "unchanged"
    case .moduleDisabled: change.change = "enabled"
    case .omitted, .orphaning, .cancelling, .deletedWithModule, .cleaningUp, .cleaningUpWithModule:
      break
    }
    if isChanged { change.changedFields = item.definition.differences(from: current) }
    change.keptFields = item.definition.differences(from: definition)
    change.disabled = item.disableRecord?.message
    changes.append(change)
    return item
  }

  private func planOmittedJobs(
    of module: ModuleState, _ old: ModuleState, _ plan: inout ModulePlan
  ) {
    guard module.id != .none else { return }
    let named = Set(plan.items.compactMap(\.slot))
    for slot in jobs.order
    where jobs[job: slot].isDeclared(by: module.id) && !named.contains(slot) {
      let job = jobs[job: slot]
      guard job.deletion == .none || job.deletion == .moduleDisabled else { continue }
      let declaration = lastDeclaration(of: slot, in: old)
      plan.omitted.append(
        ModulePlan.OmittedJob(
          slot: slot, disableRecord: disableRecord(of: slot, declared: declaration?.definition),
          lastDeclaration: declaration))
      let runs = runCounts(of: slot)
      plan.changes.append(
        ModulePlan.Change(
          kind: "job", name: job.name, change: "deleted",
          waiting: runs.waiting, running: runs.running))
      for id in job.schedules {
        guard let index = schedules.index(of: id) else { continue }
        plan.changes.append(
          ModulePlan.Change(
            kind: "schedule", name: "\(job.name)/\(schedules[index].name)", change: "deleted"))
      }
    }
  }
}
