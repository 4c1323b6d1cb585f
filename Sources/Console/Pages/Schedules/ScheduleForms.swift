import Messages
import Units

/// Actions on a schedule.
enum ScheduleForms {
  private static func form(_ verb: String, _ fields: [Field] = [], _ visit: RequestContext) -> Form
  {
    Form("\(verb) \(visit.schedulePath)", fields, visit, back: visit.scheduleLink)
  }

  static func pause(_ visit: RequestContext) async throws -> Form {
    let until = Field("until_time", "Until", .moment, hint: "Empty is until somebody resumes it.")
      .suggesting("morning")
    var form = form("Pause", [.note, until], visit)
    form.about = "It does not fire until it is resumed. Its live executions go on."
    form.command = CLICommand("schedule pause", visit.schedulePath).option("note", form["note"])
      .option("until", form.values.stamp("until_time"))
    return form.submits("Pause", done: "\(visit.schedulePath) is paused.") { values in
      try await visit.perform(
        Methods.ScheduleService.pauseSchedule,
        PauseScheduleRequest(
          schedule: visit.schedulePath, note: values.text("note"),
          untilTime: try values.moment("until_time")))
    }
  }

  static func resume(_ visit: RequestContext) async throws -> Form {
    var form = form("Resume", [], visit)
    form.about = "It fires again from its next due time on."
    form.command = CLICommand("schedule resume", visit.schedulePath)
    return form.submits("Resume", done: "\(visit.schedulePath) fires again.") { _ in
      try await visit.perform(
        Methods.ScheduleService.resumeSchedule, ResumeScheduleRequest(schedule: visit.schedulePath))
    }
  }

  static func trigger(_ visit: RequestContext) async throws -> Form {
    var form = form("Run", [Field("anyway", "Also if it is still running", .checkbox)], visit)
    form.about = "Runs it once with the schedule's payload. No due time is used up or moved."
    form.command = CLICommand("schedule trigger", visit.schedulePath).option(
      "overlap", form.values.flag("anyway") ? "allow" : "")
    return form.submits("Run now") { values in
      let answer: TriggerScheduleResponse = try await visit.write(
        Methods.ScheduleService.triggerSchedule,
        TriggerScheduleRequest(
          schedule: visit.schedulePath, overlap: values.flag("anyway") ? .allow : .unspecified))
      guard answer.execution.isEmpty else { return .done("", at: .execution(answer.execution)) }
      let notice = answer.skipped ? "It was left out" : "It waits for its turn"
      return .done("\(notice), since the schedule has a live execution.", at: visit.scheduleLink)
    }
  }

  static func skip(_ visit: RequestContext) async throws -> Form {
    guard let due = Instant(stamp: visit.input["due"]) else {
      throw Failure.field("due", .fieldInvalid, "the address names no due time")
    }
    let isUndo = visit.input["undo"] == "true"
    let verb = isUndo ? "Unskip" : "Skip"
    var form = form("\(verb) a due time of", [], visit)
    form.about = """
      The run of <b>\(visit.name)</b> that is due at <b>\(HTML.exactTime(due))</b> \
      \(isUndo ? "takes place" : "is left out" as String). Its other due times stay as they are.
      """
    form.command = CLICommand("schedule skip", visit.schedulePath).option("at", due.stamp).flag(
      "undo", if: isUndo)
    // No single command takes one time out of "the next three".
    if isUndo, try await visit.schedule().skipNext > 0 { form.command = nil }
    let notice =
      "The due time of \(visit.schedulePath) in \((due - visit.now).brief) will "
      + (isUndo ? "run." : "be skipped.")
    return form.submits(verb, done: notice) { _ in
      if isUndo { try await nameCountedSkips(visit) }
      try await visit.perform(
        Methods.ScheduleService.skipDueTimes,
        SkipDueTimesRequest(schedule: visit.schedulePath, dueTimes: [due], undo: isUndo))
    }
  }

  /// "The next three" cannot lose its second. So the count is turned into the times that it stands for.
  private static func nameCountedSkips(_ visit: RequestContext) async throws {
    let schedule = try await visit.schedule()
    guard schedule.skipNext > 0 else { return }
    let maximum = min(1_000, schedule.skipNext + UInt32(schedule.skippedTimes.count))
    let times = try await SchedulePage.coming(schedule, maximum: maximum, visit).filter(\.skipped)
      .compactMap(\.dueTime)
    guard !times.isEmpty else { return }
    try await visit.perform(
      Methods.ScheduleService.skipDueTimes,
      SkipDueTimesRequest(schedule: schedule.id, dueTimes: times))
    try await visit.perform(
      Methods.ScheduleService.skipDueTimes,
      SkipDueTimesRequest(schedule: schedule.id, count: schedule.skipNext, undo: true))
  }

  static func backfill(_ visit: RequestContext) async throws -> Form {
    guard visit.input["skip"].isEmpty else { return try await runExcluded(visit) }
    let range = [
      Field("range.start_time", "From", .moment, FormValues.text(of: visit.now - .hours(24)))
        .required,
      Field("range.end_time", "Until, not including", .moment, FormValues.text(of: visit.now))
        .required,
    ]
    var form = form("Backfill", range, visit)
    form.about =
      "Runs each due time of a past range, one after the other, whether it ran then or not."
    let times = range.map { ((try? form.values.moment($0.name)) ?? nil)?.stamp ?? "" }
    form.command = CLICommand("schedule backfill", visit.schedulePath).option("from", times[0])
      .option(
        "until", times[1])
    return try await BulkForms.counted(form, "Run", of: "due time", visit) { values, isDryRun in
      let range = TimeRange(
        startTime: try values.moment("range.start_time"),
        endTime: try values.moment("range.end_time"))
      return try await visit.write(
        Methods.ScheduleService.backfillSchedule,
        BackfillScheduleRequest(schedule: visit.schedulePath, range: range, validateOnly: isDryRun))
    }
  }

  /// A backfill of their range would leave them out again.
  private static func runExcluded(_ visit: RequestContext) async throws -> Form {
    let skip = visit.input["skip"]
    var form = form("Backfill", [.hidden("skip", skip)], visit)
    form.about = "Runs the due times that were left out, one after the other."
    form.command = CLICommand("schedule backfill", visit.schedulePath).option("skip", skip)
    return try await BulkForms.counted(form, "Run", of: "due time", visit) { _, isDryRun in
      try await visit.write(
        Methods.ScheduleService.backfillSchedule,
        BackfillScheduleRequest(schedule: visit.schedulePath, validateOnly: isDryRun, skip: skip))
    }
  }

  static func delete(_ visit: RequestContext) async throws -> Form {
    let schedule = try await visit.schedule()
    var form = form("Delete", [], visit)
    form.about =
      "The schedule, \(schedule.when), is deleted for good. The job and its executions stay."
    (form.destroys, form.version) = (true, schedule.version)
    form.command = CLICommand("schedule delete", schedule.path)
    return form.submits("Delete") { values in
      try await visit.perform(
        Methods.ScheduleService.deleteSchedule,
        DeleteScheduleRequest(schedule: schedule.id, expectedVersion: values.version))
      return .done("\(schedule.path) is deleted.", at: .job(schedule.job))
    }
  }
}
