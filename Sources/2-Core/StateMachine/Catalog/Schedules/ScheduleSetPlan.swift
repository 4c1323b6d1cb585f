import Definitions
package import Messages
import Units

/// The validated changes that give a job exactly the schedules of a file or of an earlier version.
package struct ScheduleSetPlan {
  /// The maximum number of schedules that one command sets, and the maximum that it removes from a job.
  package static let maxSchedules = 5_000

  var written: [ScheduleState] = []
  var removed: [String] = []
  /// The change in the number of schedules.
  var growth = 0
  var changedFields: [String] = []

  var count: Int { written.count + removed.count }
  var queues: [String] { written.map(\.options.queue) }
}

extension StateMachine {
  typealias WantedSchedule = (state: ScheduleState, path: String)

  package func schedule(named name: String, ofJob slot: Int32?) -> ScheduleState? {
    slot.flatMap { scheduleIndex(of: $0, name) }.map { schedules[$0] }
  }

  /// Validates the schedules of a request, and groups them by the names of their jobs.
  func wantedSchedules(of request: ApplyJobsRequest, _ onProgress: (@Sendable () -> Void)?)
    throws(Refusal) -> [String: [WantedSchedule]]
  {
    guard request.schedules.count <= ScheduleSetPlan.maxSchedules else {
      throw .tooMany(
        "schedules", count: request.schedules.count, maximum: ScheduleSetPlan.maxSchedules)
    }
    var wanted: [String: [WantedSchedule]] = [:]
    for job in request.jobs where request.withSchedules { wanted[job.name] = [] }
    for (index, message) in request.schedules.enumerated() {
      onProgress?()
      let path = "schedules[\(index)]"
      guard request.withSchedules else { throw .required("with_schedules") }
      guard wanted[message.job] != nil else {
        throw .unknownReference("\(path).job", kind: .job, name: message.job)
      }
      var state = try ScheduleState.definition(message, settings, path)
      let slot = jobs.slot(named: message.job).flatMap { jobs[job: $0].isHidden ? nil : $0 }
      let old = schedule(named: state.name, ofJob: slot)
      state.enabledState = (old?.enabledState ?? .enabled).applying(message.enabled)
      if old?.hasEachByUpgrade == true, message.catchUp == .unspecified { state.catchUp = .all }
      wanted[message.job]?.append((state, path))
    }
    return wanted
  }

  /// - Parameter slot: the job, or nil if it does not exist yet.
  func planSchedules(_ wanted: [WantedSchedule], ofJob slot: Int32?) throws(Refusal)
    -> ScheduleSetPlan
  {
    let ids = slot.map { jobs[job: $0].schedules } ?? []
    guard ids.count <= ScheduleSetPlan.maxSchedules else {
      throw .tooMany("schedules", count: ids.count, maximum: ScheduleSetPlan.maxSchedules)
    }
    var (plan, names) = (ScheduleSetPlan(), Set<String>())
    for (new, path) in wanted {
      guard names.insert(new.name).inserted else {
        throw .givenTwice("\(path).name", name: new.name)
      }
      try checkCalendars(of: new, "\(path).calendars")
      var fields = [""]
      if let old = schedule(named: new.name, ofJob: slot) {
        fields = FieldTable.schedule.differences(
          Rendering.definition(of: old), Rendering.definition(of: new), at: version
        ).map { ".\($0)" }
      }
      if !fields.isEmpty { plan.written.append(new) }
      plan.changedFields += fields.map { "schedules.\(new.name)\($0)" }
    }
    plan.removed = ids.compactMap { schedule($0)?.name }.filter { !names.contains($0) }
    try checkNothingIsOwed(by: plan.removed, ofJob: slot, adding: plan.written.map(\.name))
    plan.changedFields += plan.removed.map { "schedules.\($0)" }
    plan.growth = wanted.count - ids.count
    return plan
  }

  mutating func setSchedules(
    _ plan: ScheduleSetPlan, ofJob slot: Int32, principal: String, _ output: inout ApplyOutput
  ) {
    let past = firstTime(of: plan.removed, ofJob: slot)
    for name in plan.removed {
      guard let index = scheduleIndex(of: slot, name) else { continue }
      removeSchedule(at: index, principal: principal, &output)
    }
    for new in plan.written {
      if let index = scheduleIndex(of: slot, new.name) {
        updateSchedule(at: index, to: new, principal: principal, &output)
      } else {
        createSchedule(new, job: slot, principal: principal, &output)
      }
    }
    inheritPast(since: past, ofJob: slot, &output)
  }

  /// Returns the schedules that an apply or a rollback gives to its jobs, or nil if the command does not
  /// replace all their schedules.
  package func scheduleSet(of command: Invocation) -> [Schedule]? {
    if command.kind == .rollbackJob { return (try? JobRollback(command))?.scheduleMessages }
    guard command.kind == .applyJobs, let request: ApplyJobsRequest = try? command.request(),
      request.withSchedules
    else { return nil }
    return Array(request.schedules.prefix(ScheduleSetPlan.maxSchedules))
  }
}
