import Definitions
import Messages
import Units

/// Plans the changes that a manifest makes to the schedules of one job. As with the job itself, the
/// manifest decides only the values that it has changed since its last apply.
extension StateMachine {
  func planSchedules(
    _ handler: Manifest.Handler, _ item: inout ModulePlan.Item, _ old: ModuleState,
    _ changes: inout [ModulePlan.Change]
  ) {
    let before = item.slot.flatMap { lastDeclaration(of: $0, in: old) }
    var names = handler.schedules.map(\.name)
    names += (before?.schedules ?? []).map(\.name).filter { !names.contains($0) }
    if !names.contains("default") { planPlainSchedule(handler, since: before, &item, &changes) }
    for name in names {
      var change = ModulePlan.Change(kind: "schedule", name: "\(item.definition.name)/\(name)")
      let index = item.slot.flatMap { scheduleIndex(of: $0, name) }
      if let step = plan(handler.schedule(name), since: before?.schedule(name), index, &change) {
        item.schedules.append(step)
      }
      if !change.change.isEmpty { changes.append(change) }
    }
  }

  private func plan(
    _ declared: Schedule?, since before: Schedule?, _ index: Int?, _ change: inout ModulePlan.Change
  ) -> ModulePlan.ScheduleChange? {
    guard let index else {
      guard let declared else { return nil }
      // The schedule stays absent if an operator deleted it and its declaration has not changed.
      let isAbsent = declared == before
      change.change = isAbsent ? "absent" : "created"
      return isAbsent ? nil : .set(definition(of: declared))
    }
    change.disabled = pause(of: index)
    guard let declared else {
      change.change = "deleted"
      return .remove(name: schedules[index].name)
    }
    let table = FieldTable.schedule
    let current = Rendering.definition(of: schedules[index])
    var merged = table.deploy(
      declared, over: current, since: before ?? Schedule(zone: current.zone))
    // The merge can be invalid: for example, the manifest's end time may be before an operator's
    // start time.
    if (try? ScheduleState.definition(merged, settings.forManifests, "")) == nil {
      merged = declared
    }
    let wanted = definition(of: merged)
    merged = Rendering.definition(of: wanted)
    var plain = declared
    // Values that the manifest omits came from the cluster settings at the time of the schedule's
    // creation.
    plain.lateness = declared.lateness ?? merged.lateness
    plain.catchUpWindow = declared.catchUpWindow ?? merged.catchUpWindow
    change.changedFields = table.differencesInValues(merged, current)
    change.keptFields = table.differencesInValues(
      merged, Rendering.definition(of: definition(of: plain)))
    change.change = change.changedFields.isEmpty ? "unchanged" : "updated"
    return change.changedFields.isEmpty ? nil : .set(wanted)
  }

  private func definition(of declared: Schedule) -> ScheduleState {
    guard let schedule = try? ScheduleState.definition(declared, settings.forManifests, "")
    else {
      preconditionFailure(
        "schedule '\(declared.name)' passed the manifest's checks, but is not valid")
    }
    return schedule
  }

  private func pause(of index: Int) -> Pause? {
    let schedule = schedules[index]
    guard schedule.isPaused else { return nil }
    return Pause(
      note: schedule.note, author: schedule.pausedBy,
      startTime: Rendering.time(schedule.pausedSince))
  }

  /// Plans the schedule defined by the keys `schedule` and `timezone`, which leave all its other
  /// fields to operators.
  private func planPlainSchedule(
    _ handler: Manifest.Handler, since declared: Manifest.Handler?,
    _ item: inout ModulePlan.Item, _ changes: inout [ModulePlan.Change]
  ) {
    let wanted = ModulePlan.ScheduleChange.setDefault(
      expression: handler.schedule, zone: handler.zone)
    var change = ModulePlan.Change(
      kind: "schedule", name: "\(handler.definition.name)/default", change: "unchanged")
    // If the manifest's schedule has not changed, the job's current schedule is left alone. A zone
    // by itself does not declare a schedule.
    let isSame =
      declared?.schedule == handler.schedule
      && (declared?.zone == handler.zone
        || version.follows(settled: .zoneAloneKeepsSchedule) && handler.schedule.isEmpty)
    guard let slot = item.slot, let index = scheduleIndex(of: slot, "default") else {
      guard !handler.schedule.isEmpty else { return }
      guard item.slot != nil else {
        // The schedule is created together with its job, whose change reports it.
        changes[changes.count - 1].changedFields = ["schedule"]
        return item.schedules.append(wanted)
      }
      if isSame {
        change.change = "absent"
      } else {
        change.change = "created"
        item.schedules.append(wanted)
      }
      return changes.append(change)
    }
    let schedule = schedules[index]
    change.disabled = pause(of: index)
    var differing: [String] = []
    if schedule.expression != handler.schedule { differing.append("cron") }
    if schedule.zone != handler.zone { differing.append("zone") }
    if isSame {
      // The manifest never declared this schedule, so it belongs to an operator.
      if handler.schedule.isEmpty { return }
      change.keptFields = differing
    } else if handler.schedule.isEmpty {
      change.change = "deleted"
      item.schedules.append(.remove(name: "default"))
    } else if !differing.isEmpty {
      change.change = "updated"
      change.changedFields = differing
      item.schedules.append(wanted)
    }
    if !schedule.isEnabled && change.change != "deleted" { change.keptFields.append("enabled") }
    changes.append(change)
  }
}

extension Manifest.Handler {
  /// Returns the named schedule, in whichever of the two forms the manifest declares it.
  fileprivate func schedule(_ name: String) -> Schedule? {
    if name == "default", !schedule.isEmpty {
      return Schedule(name: name, timing: .cron(schedule), zone: zone == "UTC" ? "" : zone)
    }
    return schedules.first { $0.name == name }
  }
}

extension MachineSettings {
  /// The settings without the payload limit, which `checkLimits(of:)` applies to the plan as a
  /// whole.
  var forManifests: MachineSettings {
    var settings = self
    settings.payloadLimit = .max
    return settings
  }
}

extension ModulePlan.Item {
  var removedSchedules: [String] {
    schedules.compactMap { if case .remove(let name) = $0 { name } else { nil } }
  }
}
