import Messages
import Units

/// Pauses or resumes the schedules that are selected in the list.
enum TickedSchedules {
  static let parameter = "schedule"

  static func pause(_ context: RequestContext) async throws -> Form {
    try await form(pauses: true, context)
  }

  static func resume(_ context: RequestContext) async throws -> Form {
    try await form(pauses: false, context)
  }

  private static func form(pauses: Bool, _ context: RequestContext) async throws -> Form {
    let paths = context.input.ticked(parameter)
    guard (1...Int(Listing.pageSize)).contains(paths.count) else {
      var form = Form(
        pauses ? "Pause schedules" : "Resume schedules", [], context, back: .schedules)
      form.about = """
        Select between 1 and \(Listing.pageSize) schedules in the list. You selected \
        \(paths.count).
        """
      return form
    }
    var (affected, rows) = ([String](), [HTML]())
    for path in paths {
      let schedule: Schedule? = try await context.readIfServed(
        Methods.ScheduleService.getSchedule, GetScheduleRequest(schedule: path))
      var remark: HTML = pauses ? "is already paused, and keeps its reason" : "is not paused"
      if let schedule, (schedule.pause == nil) == pauses {
        affected.append(path)
        remark = .line(schedule.when, schedule.nextRunTime.map { "next run \(HTML.time($0))" })
      }
      rows.append("<li><b>\(path)</b> \(schedule == nil ? "does not exist" : remark)</li>")
    }
    let verb = pauses ? "Pause" : "Resume"
    var form = Form(
      "\(verb) \(affected.count.of("schedule"))", pauses ? [.note, .permanent] : [], context,
      back: .schedules)
    form.about =
      pauses
      ? "These schedules start no runs until they are resumed. Their active executions continue."
      : "These schedules continue with their next scheduled runs."
    form.preview = "<ul>\(rows)</ul>"
    guard !affected.isEmpty || context.purpose == .submit else { return form }
    // After an error, the form is shown again with the remaining schedules.
    return form.submits(verb, done: "\(verb)d \(affected.count.of("schedule")).") {
      [affected] values in
      for path in affected {
        if pauses {
          try await context.perform(
            Methods.ScheduleService.pauseSchedule,
            PauseScheduleRequest(
              schedule: path, note: values.text("note"), permanent: values.isPermanent))
        } else {
          try await context.perform(
            Methods.ScheduleService.resumeSchedule, ResumeScheduleRequest(schedule: path))
        }
      }
    }
  }
}
