import Messages
import Units

/// The forms that create and change a schedule. The node says in words what the expression means.
enum ScheduleEditor {
  private static let overlaps: [(value: String, label: String)] = [
    ("SKIP", "Skip the due time"), ("ALLOW", "Run both"), ("BUFFER_ONE", "Run once afterwards"),
    ("BUFFER_ALL", "Run each afterwards"), ("CANCEL_OTHER", "Cancel the other, then run"),
    ("TERMINATE_OTHER", "Terminate the other"),
  ]
  private static let catchUps: [(value: String, label: String)] = [
    ("LATEST", "Run once for all"), ("EACH", "Run each"), ("NOTHING", "Only record it"),
  ]

  static func label(of value: some WireEnum) -> String {
    (overlaps + catchUps).first { $0.value == value.word }?.label ?? value.word
  }

  static func create(_ visit: Visit) async throws -> Form {
    var blank = Schedule(zone: "UTC", overlap: .skip, catchUp: .latest)
    blank.timing = .cron("0 2 * * *")
    let names = [
      Field("job", "Job").required, Field("name", "Name", hint: "Such as nightly.").required,
    ]
    var form = Form("New schedule", names + fields(blank), visit, back: .schedules)
    try await form.tryOut(visit) { try await preview(read($0, into: blank), visit) }
    form.command = Command("schedule create", form["name"]).option("job", form["job"])
      .option("cron", form["cron"]).option("zone", form["zone"]).option(
        "payload", form.values.text("payload")
      )
      .option("overlap", word(form, "overlap")).option("catch-up", word(form, "catch_up"))
      .option("max-runs", form["max_runs"]).option("description", form["description"])
    return form.submits("Create") { [blank] values in
      var schedule = try read(values, into: blank)
      (schedule.job, schedule.name) = (values.text("job"), values.text("name"))
      let made: Schedule = try await visit.write(
        Methods.ScheduleService.createSchedule, CreateScheduleRequest(schedule: schedule))
      return .done("Created.", at: made.link)
    }
  }

  static func edit(_ visit: Visit) async throws -> Form {
    let stored = try await visit.schedule()
    let passwords = try await visit.passwords(ofJob: stored.job)
    let shown = fields(stored).map { $0.name == "payload" ? $0.hiding(passwords.hiding(in:)) : $0 }
    var form = Form("Edit \(stored.path)", shown, visit, back: stored.link)
    form.version = stored.version
    form.command = Command("schedule update", stored.path).options(
      changedIn: form.values,
      [
        "cron": "cron", "zone": "zone", "payload": "payload", "max_runs": "max-runs",
        "description": "description",
      ]
    ).option("overlap", word(form, "overlap")).option("catch-up", word(form, "catch_up"))
    try await form.tryOut(visit) { try await preview(read($0, into: stored), visit) }
    return form.submits("Save") { values in
      guard !values.changed.isEmpty else { return .done("Nothing was changed.", at: stored.link) }
      var schedule = try read(values, into: stored)
      schedule.name = stored.name
      try await visit.perform(
        Methods.ScheduleService.updateSchedule,
        UpdateScheduleRequest(
          schedule: schedule, updateMask: values.changed, expectedVersion: values.version))
      return .done("Saved.", at: stored.link)
    }
  }

  private static func fields(_ schedule: Schedule) -> [Field] {
    var cron = Field("cron", "Expression", .cron, hint: "Empty keeps its present timing.")
    if case .cron(let expression) = schedule.timing {
      cron =
        Field(
          "cron", "Expression", .cron, expression,
          hint: "Also @hourly, or six fields with seconds first."
        )
        .required
    }
    let runs = schedule.maxRuns == 0 ? "" : String(schedule.maxRuns)
    var more = [
      Field("catch_up", "If a due time was missed", .choice(catchUps), schedule.catchUp.word),
      Field("max_runs", "Runs at most", .number, runs),
      Field("description", "Description", .lines(2), schedule.description),
    ]
    if let text = Payload(schedule.payload).text {
      more.insert(Field("payload", "Payload", .lines(4), text), at: 0)
    }
    return [
      cron, Field("zone", "Time zone", .text, schedule.zone).suggesting("zones"),
      Field("overlap", "If it is still running", .choice(overlaps), schedule.overlap.word),
    ] + more.map { $0.under("Payload and more") }
  }

  private static func read(_ values: FormValues, into base: Schedule) throws(Failure) -> Schedule {
    var schedule = Schedule(job: base.job, zone: values.text("zone"))
    schedule.timing = values.text("cron").isEmpty ? base.timing : .cron(values.text("cron"))
    (schedule.startTime, schedule.endTime) = (base.startTime, base.endTime)
    schedule.overlap = values.choice("overlap")
    schedule.catchUp = values.choice("catch_up")
    schedule.maxRuns = try values.number("max_runs") ?? 0
    schedule.description = values.text("description")
    (schedule.payload, schedule.contentType) = (values.bytes("payload"), base.contentType)
    return schedule
  }

  private static func preview(_ schedule: Schedule, _ visit: Visit) async throws -> HTML {
    var timing = schedule
    timing.payload = []
    let preview: PreviewScheduleResponse = try await visit.read(
      Methods.ScheduleService.previewSchedule, PreviewScheduleRequest(definition: timing, count: 10)
    )
    let times = preview.items.map { item -> HTML in
      "<li>\(item.local) \(if: !item.note.isEmpty, Badge.html(item.note, .warning))</li>"
    }
    return """
      <p><b>\(preview.words)</b></p>\(HTML.warnings(preview.warnings))<ol class="times">\(times)</ol>
      """
  }

  /// A choice as `clusterctl` spells it; empty if it is the default.
  private static func word(_ form: Form, _ name: String) -> String {
    form.values.changed.contains(name) ? form[name].lowercased().replacing("_", with: "-") : ""
  }
}
