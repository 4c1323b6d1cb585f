import Gateway
import Messages
import Units

/// The forms that create and edit a schedule.
enum ScheduleEditor {
  static func create(_ visit: RequestContext) async throws -> Form {
    var blank = Schedule(overlap: .skip, catchUp: .latest)
    blank.timing = .cron("0 2 * * *")
    let schema = try? await visit.payloadSchema(ofJob: visit.input["job"].trimmed)
    let input = PayloadInput(schema: schema ?? [], stored: [], visit)
    let definition = ScheduleFields(base: blank, input: input)
    let names = [try await jobField(visit), Field("name", "Name", hint: "For example, nightly.")]
    var form = Form(
      "New schedule", names.map(\.required) + definition.fields, visit, back: .schedules)
    form.about = .line(await overwriteWarning(forJob: form["job"], visit), input.link)
    try await form.tryOut(visit) {
      try await CronFields.preview(of: definition.read($0).schedule, visit)
    }
    form.command = definition.command(
      CLICommand("schedule create", form["name"]).option("job", form["job"]), form.values)
    return form.submits("Create") { values in
      var schedule = try definition.read(values).schedule
      (schedule.job, schedule.name) = (values.text("job"), values.text("name"))
      do {
        let made: Schedule = try await visit.write(
          Methods.ScheduleService.createSchedule, CreateScheduleRequest(schedule: schedule))
        return .done("Created.", at: made.link)
      } catch let problem as HTTPProblem where problem.failure.violations.isEmpty {
        switch problem.failure.code {
        case .alreadyExists: throw problem.at("name")
        case .notFound, .permissionDenied: throw problem.at("job")
        default: throw problem
        }
      }
    }
  }

  static func edit(_ visit: RequestContext) async throws -> Form {
    let stored = try await visit.schedule()
    let schema = try await visit.payloadSchema(ofJob: stored.job)
    let input = PayloadInput(schema: schema, stored: stored.payload, visit)
    let definition = ScheduleFields(base: stored, input: input)
    var form = Form("Edit \(stored.path)", definition.fields, visit, back: stored.link)
    form.about = .line(await overwriteWarning(forJob: stored.job, visit), input.link)
    form.version = stored.version
    form.command = definition.command(CLICommand("schedule update", stored.path), form.values)
    try await form.tryOut(visit) {
      try await CronFields.preview(of: definition.read($0).schedule, visit)
    }
    return form.submits("Save") { values in
      let (schedule, mask) = try definition.read(values)
      guard !mask.isEmpty else { return .done("No changes to save.", at: stored.link) }
      try await visit.perform(
        Methods.ScheduleService.updateSchedule,
        UpdateScheduleRequest(schedule: schedule, updateMask: mask, expectedVersion: values.version)
      )
      return .done("Saved.", at: stored.link)
    }
  }

  /// An unknown job has no warning here, because submitting the form reports it.
  static func overwriteWarning(forJob name: String, _ visit: RequestContext) async -> HTML {
    guard !name.isEmpty, visit.purpose != .submit else { return "" }
    let job: Job? = try? await visit.readIfServed(
      Methods.JobService.getJob, GetJobRequest(job: name))
    return job?.overwriteWarning ?? ""
  }

  /// Returns a drop-down list of the jobs that the user may schedule.
  private static func jobField(_ visit: RequestContext) async throws -> Field {
    let typed = Field("job", "Job", hint: "Enter the job's name. There are too many jobs to list.")
    // Submissions and previews do not show the field, so they need no list.
    guard visit.purpose != .submit, visit.input[Form.previewName].isEmpty else { return typed }
    let list: ListJobsResponse = try await visit.read(
      Methods.JobService.listJobs, ListJobsRequest(pageSize: ScheduleCatalog.pageSize))
    guard list.nextPageToken.isEmpty else { return typed }
    let jobs = list.jobs.filter { visit.over($0).may(.operator) }.sorted { $0.name < $1.name }
    let choices = jobs.map { ($0.name, $0.module.isEmpty ? $0.name : "\($0.name) (\($0.module))") }
    return Field(
      "job", "Job", .choice([("", "Choose a job")] + choices),
      hint: jobs.isEmpty
        ? "There are no jobs that you can schedule. Create one on the Jobs page." : "")
  }
}
