import Definitions

/// Jobs, executions and modules can create queues and schedules implicitly. These count against the
/// same limits as queues and schedules that are created directly.
extension StateMachine {
  /// Refuses a command that would create too many queues or schedules. The command's handler must
  /// call this before it changes anything.
  ///
  /// - Parameter names: The queues that the command uses. An empty name means the job's own queue.
  /// - Parameter added: The net number of schedules that the command adds.
  func checkLimits(queues names: [String], schedules added: Int = 0) throws(Refusal) {
    // Earlier versions check only requests that create a queue or a schedule directly.
    guard version.follows(settled: .indirectCreationsAreLimited) else { return }
    let new = Set(names.filter { !$0.isEmpty && queues.slot(named: $0) == nil })
    guard new.isEmpty || queues.queues.count + new.count <= StateMachine.maxQueues else {
      throw .quota(.queue, count: queues.queues.count)
    }
    guard added <= 0 || UInt64(schedules.schedules.count + added) <= settings.schedules else {
      throw .quota(.schedule, count: schedules.schedules.count)
    }
  }

  /// - Parameter isEnabled: Whether the module is enabled after the plan has been carried out.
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

  /// The maximum number of records that one event about a job or its schedule creates.
  var recordsPerJobChange: Int {
    recordsPerEvent(
      of: "job.created", "job.updated", "job.deleted", "schedule.created", "schedule.updated",
      "schedule.deleted")
  }

  /// Whether `setDefaultSchedule` would create a schedule rather than change an existing one.
  ///
  /// - Parameter job: Nil for a new job.
  func lacksDefaultSchedule(_ job: Int32?) -> Bool {
    guard let job else { return true }
    return scheduleIndex(of: job, "default") == nil
  }

  /// The maximum number of labels on a resource, or of headers on an event.
  public static let labelLimit = Bounds.labels
}
