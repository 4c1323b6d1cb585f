import Gateway
import Messages

/// The existing schedules of a job in its form. The job's own fields `schedule` and `zone` stand for the
/// schedule named `default`, so an only schedule with another name needs a request of its own.
struct JobSchedules: Sendable {
  private var list = ListSchedulesResponse()
  /// The schedule that the fields edit in place of `default`.
  private var own: Schedule?

  init() {}

  init(of job: Job, _ context: RequestContext) async throws {
    list = try await context.schedules(of: job, limit: 10)
    guard job.schedule.isEmpty, list.schedules.count == 1, list.nextPageToken.isEmpty else {
      return
    }
    own = list.schedules.first { !$0.expression.isEmpty }
  }

  /// Returns the job with the times that the form shows.
  func shown(in job: Job) -> Job {
    var shown = job
    if let own { (shown.schedule, shown.zone) = (own.expression, own.zone) }
    return shown
  }

  /// Lists the schedules above their fields. If the fields edit none of them, they are folded.
  func add(to fields: inout [Field], of job: Job) {
    guard let index = fields.firstIndex(where: { $0.name == "schedule" }),
      let first = list.schedules.first,
      list.schedules.count > 1 || first.name != "default" || first.expression.isEmpty
    else { return }
    let edited = own?.name ?? (["", Job.bootSchedule].contains(job.schedule) ? "" : "default")
    let items = list.schedules.sorted { $0.name < $1.name }.map { schedule -> HTML in
      let name: HTML = #"<a href="\#(schedule.link)" target="_blank">\#(schedule.name)</a>"#
      let state = schedule.pause != nil ? "paused" : schedule.enabled == false ? "disabled" : ""
      let note: HTML = schedule.name == edited ? "edited below" : ""
      return "<li>\(HTML.line(name, schedule.when, .text(state), .muted(note)))</li>"
    }
    var summary = Field.hidden("_schedules")
    summary.markup = """
      <b>Schedules</b><ul id="job-schedules">\(items)\(if: !list.nextPageToken.isEmpty, "<li>The job's page lists the others.</li>")</ul>
      """
    fields.insert(summary, at: index)
    guard edited.isEmpty, job.schedule.isEmpty else { return }
    let times = fields.filter { ["schedule", "zone"].contains($0.name) }
    fields.removeAll { ["schedule", "zone"].contains($0.name) }
    fields.insert(
      contentsOf: times.map { $0.under("Add another schedule") },
      at: fields.prefix(while: \.group.isEmpty).count)
  }

  /// Returns the values without those that belong to the schedule's own request.
  func jobPart(of form: FormValues) -> FormValues {
    guard own != nil else { return form }
    var values = form
    values.fields.removeAll {
      $0.name == "zone" || $0.name == "schedule" && form.text($0.name) != Job.bootSchedule
    }
    return values
  }

  /// The fields of the schedule that the user has changed.
  func mask(_ form: FormValues) -> [String] {
    own == nil ? [] : form.changed.compactMap { ["schedule": "cron", "zone": "zone"][$0] }
  }

  private func isDeleted(_ form: FormValues) -> Bool {
    ["", Job.bootSchedule].contains(form.text("schedule"))
  }

  func command(_ form: FormValues) -> CLICommand? {
    guard let own, !mask(form).isEmpty else { return nil }
    if isDeleted(form) { return CLICommand("schedule delete", own.path) }
    return CLICommand("schedule update", own.path).options(
      changedIn: form, ["schedule": "cron", "zone": "zone"])
  }

  func save(_ form: FormValues, isDryRun: Bool, _ context: RequestContext) async throws {
    guard var schedule = own, !mask(form).isEmpty else { return }
    if form.fields.contains(where: { ["schedule", "zone"].contains($0.name) && form.conflicts($0) })
    {
      throw Failure(.aborted, .versionMismatch, "the schedule has changed")
    }
    let key = isDryRun ? "" : context.input[Form.keyName]
    guard !isDeleted(form) else {
      let request = DeleteScheduleRequest(schedule: schedule.id, validateOnly: isDryRun)
      let _: Empty = try await context.node.write(
        Methods.ScheduleService.deleteSchedule, request, form: key)
      return
    }
    (schedule.timing, schedule.zone) = (.cron(form.text("schedule")), form.text("zone"))
    let request = UpdateScheduleRequest(
      schedule: schedule, updateMask: mask(form), expectedVersion: schedule.version,
      validateOnly: isDryRun)
    do {
      let _: Schedule = try await context.node.write(
        Methods.ScheduleService.updateSchedule, request, form: key)
    } catch let problem as HTTPProblem where !problem.failure.violations.isEmpty {
      throw problem.at(problem.failure.violations[0].field.hasSuffix("zone") ? "zone" : "schedule")
    }
  }
}

extension RequestContext {
  func schedules(of job: Job, limit: Int) async throws -> ListSchedulesResponse {
    try await read(
      Methods.ScheduleService.listSchedules,
      ListSchedulesRequest(pageSize: UInt32(limit), job: job.name))
  }
}
