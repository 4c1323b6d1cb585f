import Messages
import Units

/// Actions on a schedule.
enum ScheduleForms {
  private static func form(_ verb: String, _ fields: [Field] = [], _ context: RequestContext)
    -> Form
  {
    Form("\(verb) \(context.schedulePath)", fields, context, back: context.scheduleLink)
  }

  private static func plan(_ effect: String, in form: inout Form, _ context: RequestContext)
    async throws
  {
    let filter = FilterText.all(
      zip(["job", "name"], context.names).map { FilterText.term($0, $1) })
    try await form.tryOut(context) {
      try await context.plan([.scheduled(effect)], of: filter, until: $0.stopEnd())
    }
  }

  static func pause(_ context: RequestContext) async throws -> Form {
    let until = Field(
      "until_time", "Until", .moment,
      hint: "Leave empty to pause until someone resumes the schedule."
    )
    var form = form("Pause", [.note, until, .permanent], context)
    form.about = "The schedule starts no runs until it is resumed. Its active executions continue."
    form.command = CLICommand("schedule pause", context.schedulePath).stopOptions(form.values)
    try await plan("will be skipped", in: &form, context)
    return form.submits("Pause", done: "Paused \(context.schedulePath).") { values in
      try await context.perform(
        Methods.ScheduleService.pauseSchedule,
        PauseScheduleRequest(
          schedule: context.schedulePath, note: values.text("note"),
          untilTime: try values.stopEnd(), permanent: values.isPermanent))
    }
  }

  static func resume(_ context: RequestContext) async throws -> Form {
    var form = form("Resume", [], context)
    form.about = "The schedule continues with its next scheduled run."
    form.command = CLICommand("schedule resume", context.schedulePath)
    try await form.tryOut(context) { _ in
      try await CronFields.preview(of: context.schedule(), context)
    }
    return form.submits("Resume", done: "Resumed \(context.schedulePath).") { _ in
      try await context.perform(
        Methods.ScheduleService.resumeSchedule,
        ResumeScheduleRequest(schedule: context.schedulePath))
    }
  }

  static func trigger(_ context: RequestContext) async throws -> Form {
    let stored = try await context.schedule()
    let schema = try await context.payloadSchema(ofJob: stored.job)
    let input = PayloadInput(schema: schema, stored: stored.payload, context)
    let overlap = try await OverlapCheck(PreviewRunRequest(schedule: stored.id), context)
    var form = form("Run", input.fields + [OverlapCheck.field], context)
    form.about = .line(
      "Runs the job once. The schedule and its values are not changed.",
      stored.owedTimes > 0
        ? "With unchanged values, the run may be for the latest time, if that is owed." : nil,
      input.link)
    form.command = CLICommand("schedule trigger", context.schedulePath)
      .option("payload", input.shown(form.values))
      .option("overlap", form.values.flag("anyway") ? "allow" : "")
    try await form.tryOut(context) { values in
      let run = EnqueueRequest(payload: (try? input.replacement(values.restoringPasswords())) ?? [])
      return try await context.preview(PreviewRunRequest(request: run, schedule: stored.id))
    }
    return form.submits("Run now") { values in
      try overlap.check(values)
      let answer: TriggerScheduleResponse = try await context.write(
        Methods.ScheduleService.triggerSchedule,
        TriggerScheduleRequest(
          schedule: context.schedulePath, overlap: values.flag("anyway") ? .allow : .unspecified,
          payload: input.replacement(values),
          contentType: input.isChanged(values) ? stored.contentType : ""))
      guard answer.execution.isEmpty else { return .done("", at: .execution(answer.execution)) }
      let notice = answer.skipped ? "The run was skipped" : "The run was queued"
      return .done("\(notice), because another run is still active.", at: context.scheduleLink)
    }
  }

  static func skip(_ context: RequestContext) async throws -> Form {
    guard let due = Instant(stamp: context.input["due"]) else {
      throw Failure.field("due", .fieldInvalid, "the URL does not contain a valid scheduled time")
    }
    let isUndo = context.input["undo"] == "true"
    let verb = isUndo ? "Undo skip" : "Skip"
    var form = form("\(isUndo ? "Restore" : verb) a scheduled run of", [], context)
    form.about = """
      The run of <b>\(context.name)</b> scheduled for <b>\(HTML.exactTime(due))</b> will \
      \(isUndo ? "take place" : "be skipped" as String). Other scheduled runs are not affected.
      """
    form.command = CLICommand("schedule skip", context.schedulePath).option("at", due.stamp).flag(
      "undo", if: isUndo)
    // No single command can remove one run from "skip the next three".
    if isUndo, try await context.schedule().skipNext > 0 { form.command = nil }
    let notice =
      "The run of \(context.schedulePath) in \((due - context.now).brief) will "
      + (isUndo ? "run." : "be skipped.")
    return form.submits(verb, done: notice) { _ in
      if isUndo { try await nameCountedSkips(context) }
      try await context.perform(
        Methods.ScheduleService.skipDueTimes,
        SkipDueTimesRequest(schedule: context.schedulePath, dueTimes: [due], undo: isUndo))
    }
  }

  /// Converts "skip the next N runs" to explicit times, so that one of them can be restored.
  private static func nameCountedSkips(_ context: RequestContext) async throws {
    let schedule = try await context.schedule()
    guard schedule.skipNext > 0 else { return }
    let maximum = min(1_000, schedule.skipNext + UInt32(schedule.skippedTimes.count))
    let times = try await SchedulePage.coming(schedule, maximum: maximum, context).filter(\.skipped)
      .compactMap(\.dueTime)
    guard !times.isEmpty else { return }
    try await context.perform(
      Methods.ScheduleService.skipDueTimes,
      SkipDueTimesRequest(schedule: schedule.id, dueTimes: times))
    try await context.perform(
      Methods.ScheduleService.skipDueTimes,
      SkipDueTimesRequest(schedule: schedule.id, count: schedule.skipNext, undo: true))
  }

  private static var stopField: Field {
    Field("stop_on_failure", "Stop at the first failed run", .checkbox)
  }

  static func backfill(_ context: RequestContext) async throws -> Form {
    guard context.input["skip"].isEmpty else { return try await runExcluded(context) }
    let range = [
      Field("range.start_time", "From", .moment, FormValues.text(of: context.now - .hours(24)))
        .required,
      Field("range.end_time", "Until (exclusive)", .moment, FormValues.text(of: context.now))
        .required,
    ]
    var form = form("Backfill", range + [TimeForms.againField, stopField], context)
    form.about =
      """
      Runs the job for the times in a past range that are not done, one after the other. A failed run \
      is continued.
      """
    let times = range.map { ((try? form.values.moment($0.name)) ?? nil)?.stamp ?? "" }
    form.command = CLICommand("schedule backfill", context.schedulePath).option("from", times[0])
      .option(
        "until", times[1]
      ).flag("stop-on-failure", if: form.values.flag(stopField.name))
      .flag("again", if: form.values.flag(TimeForms.againField.name))
    return try await backfill(form, context) {
      values, isDryRun in
      let range = TimeRange(
        startTime: try values.moment("range.start_time"),
        endTime: try values.moment("range.end_time"))
      return try await context.write(
        Methods.ScheduleService.backfillSchedule,
        BackfillScheduleRequest(
          schedule: context.schedulePath, range: range, validateOnly: isDryRun,
          stopOnFailure: values.flag(stopField.name), again: values.flag(TimeForms.againField.name))
      )
    }
  }

  /// Returns the form that runs times which were skipped on purpose. A backfill of their range would
  /// leave them out.
  private static func runExcluded(_ context: RequestContext) async throws -> Form {
    let skip = context.input["skip"]
    var form = form("Backfill", [.hidden("skip", skip), stopField], context)
    form.about = "Runs the job for each scheduled time that was skipped, one after the other."
    form.command = CLICommand("schedule backfill", context.schedulePath).option("skip", skip)
      .flag("stop-on-failure", if: form.values.flag(stopField.name))
    return try await backfill(form, context) {
      values, isDryRun in
      try await context.write(
        Methods.ScheduleService.backfillSchedule,
        BackfillScheduleRequest(
          schedule: context.schedulePath, validateOnly: isDryRun, skip: skip,
          stopOnFailure: values.flag(stopField.name)))
    }
  }

  private static func backfill(
    _ form: Form, _ context: RequestContext,
    _ start: @escaping @Sendable (FormValues, _ isDryRun: Bool) async throws -> Operation
  ) async throws -> Form {
    var form = try await BulkForms.counted(form, "Run", of: "scheduled run", context, start)
    var plan = await context.situation(of: PreviewRunRequest(schedule: context.schedulePath))
    // A backfill continues the failed runs of its range.
    plan.codedWarnings.removeAll { $0.code == .failureOpen }
    form.preview = form.preview.map { $0 + plan.situation }
    return form
  }

  static func delete(_ context: RequestContext) async throws -> Form {
    let schedule = try await context.schedule()
    var form = form("Delete", [], context)
    let warning = await ScheduleEditor.overwriteWarning(forJob: schedule.job, context)
    form.about =
      """
      The schedule (\(schedule.when)) is deleted permanently. The job and its executions are \
      kept. \(warning)
      """
    (form.destroys, form.version) = (true, schedule.version)
    form.command = CLICommand("schedule delete", schedule.path)
    try await plan("will not take place", in: &form, context)
    return form.submits("Delete") { values in
      try await context.perform(
        Methods.ScheduleService.deleteSchedule,
        DeleteScheduleRequest(schedule: schedule.id, expectedVersion: values.version))
      return .done("Deleted \(schedule.path).", at: .job(schedule.job))
    }
  }
}
