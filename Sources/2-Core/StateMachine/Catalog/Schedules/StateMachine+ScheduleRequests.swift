import Definitions
package import Messages
import Units

extension Schedule {
  /// The id or name of the schedule that an update with this message applies to.
  package var reference: String { !id.isEmpty ? id : job.isEmpty ? name : "\(job)/\(name)" }
}

extension StateMachine {
  mutating func createSchedule(
    _ request: CreateScheduleRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard var message = request.schedule else {
      throw .required("schedule")
    }
    let slot = try job(message.job, "schedule.job")
    if message.zone.isEmpty, ["", "default"].contains(message.name) {
      message.zone = jobs[version: jobs[job: slot].current].definition.message.zone
    }
    var definition = try ScheduleState.definition(message, settings, "schedule")
    if version.follows(settled: .furtherSchedulesAreNamed), message.name.isEmpty,
      scheduleIndex(of: slot, definition.name) != nil
    {
      message.name = name(forFurther: definition, of: slot)
      definition = try ScheduleState.definition(message, settings, "schedule")
    }
    try checkReferences(of: definition)
    guard scheduleIndex(of: slot, definition.name) == nil else {
      throw .scheduleExists(definition.name, job: jobs[job: slot].name)
    }
    guard UInt64(schedules.schedules.count) < settings.schedules else {
      throw .quota(.schedule, count: schedules.schedules.count)
    }
    if request.validateOnly { return answer(output) { message.encoded() } }
    let index = createSchedule(
      definition, job: slot, principal: command.principal, &output)
    return answer(.schedule(index), &output)
  }

  /// Returns a name for an unnamed schedule of a job that already has a default one. A repeated
  /// request gets the name of the existing schedule, so that it is rejected instead of doubling runs.
  private func name(forFurther new: ScheduleState, of job: Int32) -> String {
    for id in jobs[job: job].schedules {
      guard let index = schedules.index(of: id) else { continue }
      if schedules[index].hasSameDueTimes(as: new), schedules[index].payload == new.payload {
        return schedules[index].name
      }
    }
    var number = jobs[job: job].schedules.count + 1
    while scheduleIndex(of: job, "schedule-\(number)") != nil { number += 1 }
    return "schedule-\(number)"
  }

  mutating func updateSchedule(
    _ request: UpdateScheduleRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let message = request.schedule else {
      throw .required("schedule")
    }
    let index = try scheduleIndex(message.reference, "schedule")
    try expect(request.expectedVersion, ofSchedule: index)
    var merged = try ScheduleValidation.merge(
      Rendering.definition(of: schedules[index]), message, request.updateMask, at: version)
    merged.name = schedules[index].name
    var isEnabledByOmission =
      request.updateMask.isEmpty && message.enabled == nil && !schedules[index].isEnabled
    if isEnabledByOmission, version.follows(.omissionKeepsDisabled) {
      (merged.enabled, isEnabledByOmission) = (false, false)
    }
    if schedules[index].hasEachByUpgrade, request.updateMask.isEmpty, merged.catchUp == .unspecified
    {
      merged.catchUp = .each
    }
    let definition = try ScheduleState.definition(merged, settings, "schedule")
    try checkReferences(of: definition)
    if request.validateOnly {
      return answer(
        .plannedSchedule(
          index, merged, mask: request.updateMask, isEnabledByOmission: isEnabledByOmission),
        &output)
    }
    updateSchedule(at: index, to: definition, principal: command.principal, &output)
    if schedules[index].isDisabledByFile, request.updateMask.contains("enabled") {
      schedules[index].isDisabledByFile = false
      putSchedule(index, &output)
    }
    return answer(.schedule(index, isEnabledByOmission: isEnabledByOmission), &output)
  }

  mutating func deleteSchedule(
    _ request: DeleteScheduleRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let index = try scheduleIndex(request.schedule)
    try expect(request.expectedVersion, ofSchedule: index)
    if !request.validateOnly {
      removeSchedule(at: index, principal: command.principal, &output)
    }
    return answer(output) { Empty().encoded() }
  }

  mutating func pauseSchedule(
    _ request: PauseScheduleRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    try Bounds.check(text: request.note, "note")
    let index = try scheduleIndex(request.schedule)
    let until = try checkedEnd(request.untilTime)
    let isPermanent = try checkedPermanence(request.permanent, until: until)
    noteStop(isPermanent: isPermanent, &output)
    pauseSchedule(
      at: index, note: request.note, until: until ?? .epoch, isPermanent: isPermanent,
      principal: command.principal, &output)
    return answer(.schedule(index), &output)
  }

  mutating func resumeSchedule(
    _ request: ResumeScheduleRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let index = try scheduleIndex(request.schedule)
    resumeSchedule(at: index, principal: command.principal, &output)
    return answer(.schedule(index), &output)
  }

  mutating func triggerSchedule(
    _ request: TriggerScheduleRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let index = try scheduleIndex(request.schedule)
    try checkNotWatched(job: schedules[index].job)
    let overlap = try ScheduleState.overlap(request.overlap, "overlap")
    guard UInt64(request.payload.count) <= settings.payloadLimit else {
      throw .tooLarge(
        "payload", bytes: UInt64(request.payload.count), maximum: settings.payloadLimit)
    }
    try Bounds.check(text: request.contentType, "content_type", 255)
    entry.triggeredBy = command.principal
    defer { entry.triggeredBy = "" }
    let result = trigger(
      index, overlap: overlap, payload: request.payload.isEmpty ? nil : request.payload,
      contentType: request.contentType, &output)
    let owed = schedules.times.claims[result.execution]?.time
    return answer(output) {
      TriggerScheduleResponse(
        execution: result.execution == .none ? "" : result.execution.text,
        skipped: result.reason != nil, reason: result.reason?.name ?? "", dueTime: owed
      ).encoded()
    }
  }
}
