import Gateway
import Messages
import Units

/// The forms that create and edit a schedule.
enum ScheduleEditor {
  static func create(_ context: RequestContext) async throws -> Form {
    var blank = Schedule(overlap: .skip, catchUp: .latest)
    blank.timing = .cron("0 2 * * *")
    let schema = try? await context.payloadSchema(ofJob: context.input["job"].trimmed)
    let input = PayloadInput(schema: schema ?? [], stored: [], context)
    let definition = ScheduleFields(base: blank, input: input)
    let names = [try await jobField(context), Field("name", "Name", hint: "For example, nightly.")]
    var form = Form(
      "New schedule", names.map(\.required) + definition.fields, context, back: .schedules)
    form.about = .line(await overwriteWarning(forJob: form["job"], context), input.link)
    try await form.tryOut(context) {
      try await CronFields.preview(of: definition.read($0).schedule, context)
    }
    form.command = definition.command(
      CLICommand("schedule create", form["name"]).option("job", form["job"]), form.values)
    return form.submits("Create") { values in
      var schedule = try definition.read(values).schedule
      (schedule.job, schedule.name) = (values.text("job"), values.text("name"))
      do {
        let made: Schedule = try await context.write(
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

  static func edit(_ context: RequestContext) async throws -> Form {
    let stored = try await context.schedule()
    let schema = try await context.payloadSchema(ofJob: stored.job)
    let input = PayloadInput(schema: schema, stored: stored.payload, context)
    let definition = ScheduleFields(base: stored, input: input)
    var form = Form("Edit \(stored.path)", definition.fields, context, back: stored.link)
    form.about = .line(await overwriteWarning(forJob: stored.job, context), input.link)
    form.version = stored.version
    form.command = definition.command(CLICommand("schedule update", stored.path), form.values)
    try await form.tryOut(context) {
      try await CronFields.preview(of: definition.read($0).schedule, context)
    }
    return form.submits("Save") { values in
      let (schedule, mask) = try definition.read(values)
      guard !mask.isEmpty else { return .done("No changes to save.", at: stored.link) }
      try await context.perform(
        Methods.ScheduleService.updateSchedule,
        UpdateScheduleRequest(schedule: schedule, updateMask: mask, expectedVersion: values.version)
      )
      return .done("Saved.", at: stored.link)
    }
  }

  /// An unknown job has no warning here, because submitting the form reports it.
  static func overwriteWarning(forJob name: String, _ context: RequestContext) async -> HTML {
    guard !name.isEmpty, context.purpose != .submit else { return "" }
    let job: Job? = try? await context.readIfServed(
      Methods.JobService.getJob, GetJobRequest(job: name))
    return job?.overwriteWarning ?? ""
  }

  /// Returns a drop-down list of the jobs that the user may schedule.
  private static func jobField(_ context: RequestContext) async throws -> Field {
    let typed = Field("job", "Job", hint: "Enter the job's name. There are too many jobs to list.")
    // Submissions and previews do not show the field, so they need no list.
    guard context.purpose != .submit, context.input[Form.previewName].isEmpty else { return typed }
    let list: ListJobsResponse = try await context.read(
      Methods.JobService.listJobs, ListJobsRequest(pageSize: ScheduleCatalog.pageSize))
    guard list.nextPageToken.isEmpty else { return typed }
    let jobs = list.jobs.filter { context.over($0).may(.operator) }.sorted { $0.name < $1.name }
    let choices = jobs.map { ($0.name, $0.module.isEmpty ? $0.name : "\($0.name) (\($0.module))") }
    return Field(
      "job", "Job", .choice([("", "Choose a job")] + choices),
      hint: jobs.isEmpty
        ? "There are no jobs that you can schedule. Create one on the Jobs page." : "")
  }
}
