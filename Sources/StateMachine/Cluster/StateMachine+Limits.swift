/// Jobs, executions and modules bring queues and schedules along, which count against the same
/// limits as those that are created by themselves.
extension StateMachine {
  /// Refuses a command that would create too many queues or schedules. Its handler calls this before
  /// it changes anything.
  ///
  /// - Parameters:
  ///   - names: the queues that the command uses; an empty name stands for the queue of a job.
  ///   - added: by how many the number of schedules grows.
  func checkLimits(queues names: [String], schedules added: Int = 0) throws(Refusal) {
    // Earlier versions only check requests that create a queue or a schedule by itself.
    guard version >= .v4 else { return }
    let new = Set(names.filter { !$0.isEmpty && queues.slot(named: $0) == nil })
    guard new.isEmpty || queues.queues.count + new.count <= StateMachine.maxQueues else {
      throw .quota(.queue, count: queues.queues.count)
    }
    guard added <= 0 || UInt64(schedules.schedules.count + added) <= settings.schedules else {
      throw .quota(.schedule, count: schedules.schedules.count)
    }
  }

  /// - Parameter isEnabled: whether the module is enabled once the plan is carried out.
  func checkLimits(of plan: ModulePlan, isEnabled: Bool) throws(Refusal) {
    try checkClaims(of: plan)
    // The new jobs of a disabled module are created when it is enabled.
    let items = plan.items.filter { isEnabled || $0.slot != nil }
    var added = 0
    var names = items.map(\.definition.queue)
    for item in items {
      for change in item.schedules {
        if case .set(let schedule) = change, UInt64(schedule.payload.count) > settings.payloadLimit
        {
          throw .tooLarge(
            "manifest: the payload of '\(item.definition.name)/\(schedule.name)'",
            bytes: UInt64(schedule.payload.count), maximum: settings.payloadLimit)
        }
        if case .set(let schedule) = change {
          try checkCalendars(
            of: schedule, "manifest: the calendars of '\(item.definition.name)/\(schedule.name)'")
          names.append(schedule.options.queue)
        }
        if case .remove = change {
          added -= 1
        } else if item.slot.flatMap({ scheduleIndex(of: $0, change.name) }) == nil {
          added += 1
        }
      }
    }
    // `checkRegistration` has counted only one schedule for each job.
    let further = items.reduce(0) { $0 + $1.schedules.count { $0.name != "default" } }
    let records = (further + 2 * (plan.items.count + plan.omitted.count)) * recordsPerJobChange
    guard further == 0 || entry.room >= StateMachine.margin + records else {
      throw .entryFull
    }
    try checkLimits(queues: names, schedules: added)
  }

  /// The most records that the event about a job or its schedule makes.
  var recordsPerJobChange: Int {
    recordsPerEvent(
      of: "job.created", "job.updated", "job.deleted", "schedule.created", "schedule.updated",
      "schedule.deleted")
  }

  /// Whether `setDefaultSchedule` would create a schedule and not change one.
  ///
  /// - Parameter job: nil for a new job.
  func lacksDefaultSchedule(_ job: Int32?) -> Bool {
    guard let job else { return true }
    return scheduleIndex(of: job, "default") == nil
  }
}
