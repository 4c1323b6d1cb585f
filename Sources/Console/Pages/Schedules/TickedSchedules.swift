import Messages
import Units

/// Pauses or resumes the schedules that were ticked in the list.
enum TickedSchedules {
  static let parameter = "schedule"

  static func pause(_ visit: RequestContext) async throws -> Form {
    try await form(pauses: true, visit)
  }

  static func resume(_ visit: RequestContext) async throws -> Form {
    try await form(pauses: false, visit)
  }

  private static func form(pauses: Bool, _ visit: RequestContext) async throws -> Form {
    let paths = visit.input.ticked(parameter)
    guard (1...Int(Listing.pageSize)).contains(paths.count) else {
      var form = Form(pauses ? "Pause schedules" : "Resume schedules", [], visit, back: .schedules)
      form.about = "Tick 1 to \(Listing.pageSize) schedules in the list, not \(paths.count)."
      return form
    }
    var (affected, rows) = ([String](), [HTML]())
    for path in paths {
      let schedule: Schedule? = try await visit.readIfServed(
        Methods.ScheduleService.getSchedule, GetScheduleRequest(schedule: path))
      var remark: HTML = pauses ? "is paused already, and keeps its note" : "is not paused"
      if let schedule, (schedule.pause == nil) == pauses {
        affected.append(path)
        remark = schedule.when
      }
      rows.append("<li><b>\(path)</b> \(schedule == nil ? "does not exist" : remark)</li>")
    }
    let verb = pauses ? "Pause" : "Resume"
    var form = Form(
      "\(verb) \(affected.count.of("schedule"))", pauses ? [.note] : [], visit, back: .schedules)
    form.about =
      pauses
      ? "They do not fire until they are resumed. Their live executions go on."
      : "They fire again from their next due times on."
    form.preview = "<ul>\(rows)</ul>"
    guard !affected.isEmpty || visit.purpose == .submit else { return form }
    // After a refusal the form comes back with those that are left.
    return form.submits(verb, done: "\(verb)d \(affected.count.of("schedule")).") {
      [affected] values in
      for path in affected {
        if pauses {
          try await visit.perform(
            Methods.ScheduleService.pauseSchedule,
            PauseScheduleRequest(schedule: path, note: values.text("note")))
        } else {
          try await visit.perform(
            Methods.ScheduleService.resumeSchedule, ResumeScheduleRequest(schedule: path))
        }
      }
    }
  }
}
