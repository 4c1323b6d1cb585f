import JobFiles
import Messages
import Units

/// The forms that create, copy and edit a job.
enum JobEditor {
  static let defaultJitter: UInt32 = 20
  /// The console sends this with new jobs and one-off commands. Without it, a cluster that is still
  /// being upgraded from 0.6.0 would give them other defaults than the forms show.
  static let newEdition = Edition.only
  private static let blank = Job(queue: "default")

  static func create(_ context: RequestContext) async throws -> Form {
    try await create(asFlow: false, context)
  }

  static func createFlow(_ context: RequestContext) async throws -> Form {
    try await create(asFlow: true, context)
  }

  /// Returns the initial values of a new job.
  static func newJob(_ context: RequestContext) -> Job {
    let own = context.ownModules
    var start = blank
    if let first = own.first {
      let covered = context.over(module: context.module, queue: nil, name: nil).may(.operator)
      start.module = covered && !context.module.isEmpty ? context.module : first
      // With several teams, the node chooses the queue for whichever module the user enters.
      if own.count == 1, context.ownTeams == own { start.queue = first }
    }
    return start
  }

  private static func create(asFlow: Bool, _ context: RequestContext) async throws -> Form {
    var start = newJob(context)
    start.edition = newEdition
    let fields = try await JobLayout.fields(start, isNew: true, asFlow: asFlow, context)
    var form = Form(asFlow ? "New flow" : "New job", fields, context, back: .jobs)
    form.addTabs(yaml: Link.jobs / "-" / (asFlow ? "new-flow" : "new") / "yaml")
    form.command = creation(form.values)
    try await JobDraft.preview(in: &form, from: start, context)
    return form.submits("Create") { [start] values in
      .done("Created.", at: try await JobDraft(values, from: start, context).save().link)
    }
  }

  static func copy(_ context: RequestContext) async throws -> Form {
    let original = try await PortableJob(context)
    let source = try original.copy()
    var start = source.job
    start.name += "-copy"
    var fields = try await JobLayout.fields(start, isNew: true, context)
    let others = source.schedules.filter { $0.name != "default" }
    if !others.isEmpty, let index = fields.firstIndex(where: { $0.name == "zone" }) {
      let box = Field(
        "named_schedules", "Also copy \(others.count.of("named schedule"))", .checkbox, "true",
        hint: others.map(\.name).joined(separator: ", "))
      fields.insert(box, at: index + 1)
    }
    var form = Form("Copy \(source.job.name)", fields, context, back: original.job.link)
    form.about = """
      The copy has its own history. It is not managed by a manifest, and events do not trigger \
      it.
      """
    // A single command can express neither the schedules' settings nor hidden passwords.
    if source.schedules.isEmpty, fields.allSatisfy({ $0.hiddenText == nil }) {
      form.command = creation(form.values)
    }
    try await JobDraft.preview(in: &form, from: start, schedules: source.schedules, context)
    return form.submits("Create") { [start] values in
      let draft = try JobDraft(values, from: start, schedules: source.schedules, context)
      return .done("Created.", at: try await draft.save().link)
    }
  }

  static func edit(_ context: RequestContext) async throws -> Form {
    let job = try await context.job()
    try context.over(job).requireForForm(.operator)
    let existing = try await JobSchedules(of: job, context)
    var fields = try await JobLayout.fields(existing.shown(in: job), isNew: false, context)
    existing.add(to: &fields, of: job)
    var form = Form("Edit \(job.name)", fields, context, back: job.link)
    (form.about, form.version) = (job.editNote, job.version)
    form.addTabs(yaml: job.link / "yaml")
    let own = JobDraft.jobValues(existing.jobPart(of: form.values))
    let update = command(CLICommand("job update", job.name), own).after(
      NewSecret(form.values)?.command)
    form.command =
      existing.command(form.values)?.after(own.changed.isEmpty ? nil : update) ?? update
    if form.values.changed.contains("steps"), !canSpellSteps(form.values) { form.command = nil }
    try await JobDraft.preview(in: &form, from: job, existing: existing, context)
    return form.submits("Save") { values in
      let draft = try JobDraft(values, from: job, existing: existing, context)
      _ = try await draft.save()
      return .done(draft.changesNothing ? "No changes to save." : "Saved.", at: job.link)
    }
  }

  /// Returns the command that creates the job, including the form's prefilled values.
  private static func creation(_ values: FormValues) -> CLICommand? {
    guard canSpellSteps(values) else { return nil }
    let shown = JobDraft.jobValues(values)
    var all = FormValues(fields: fields(blank), input: Parameters(), isPosted: false)
    for field in shown.fields { all.input.set(field.name, shown[field.name]) }
    if JobParameters(schema: shown.bytes("payload_schema"))?.isWholeSchema == true,
      !shown.changed.contains("payload_schema")
    {
      all.input.set("payload_schema", "")
    }
    return command(CLICommand("job create", values["name"]), all).after(NewSecret(values)?.command)
  }

  private static func canSpellSteps(_ values: FormValues) -> Bool {
    [StepCard](text: values["steps"]).flagValues != nil
  }

  static func fields(_ job: Job) -> [Field] {
    var shown = job
    // The cron builder would fill an empty field with the page's zone, which would shift the
    // schedule.
    if !job.schedule.isEmpty, job.zone.isEmpty { shown.zone = "UTC" }
    // A policy that sets no backoff field has the default jitter.
    if !job.setsWaits { shown.retry.orEmpty.jitterPercent = defaultJitter }
    var fields = JobRow.all.map { hidingPasswords($0.field(shown)) }
    fields.insert(ParametersField.field(job), at: fields.prefix(while: \.group.isEmpty).count)
    return fields
  }

  /// Returns `base` with the user's changes applied.
  static func read(_ values: FormValues, into base: Job) throws(Failure) -> Job {
    var job = try JobRow.all.read(values, into: base)
    if values.changed.contains(ParametersField.name) {
      job.payloadSchema = try ParametersField.schema(values)
    }
    guard values.changed.contains(where: StatedJob.waits.contains) else { return job }
    job.retry.orEmpty.jitterPercent = try values.number("retry.jitter_percent") ?? defaultJitter
    // A jitter of 0 is absent on the wire, so another field must show that the backoff is set.
    if !job.setsWaits { job.retry.orEmpty.backoff = .exponential }
    return job
  }

  static func mask(_ values: FormValues) -> [String] {
    var changed = values.changed.filter { $0 != ParametersField.name }
    if changed != values.changed, !changed.contains("payload_schema") {
      changed.append("payload_schema")
    }
    let together = changed.contains(where: StatedJob.waits.contains) ? StatedJob.waits : []
    return changed.filter { !together.contains($0) } + together
  }

  static func command(_ start: CLICommand, _ values: FormValues) -> CLICommand {
    ParametersField.adding(to: JobRow.all.command(start, values), values)
  }
}

extension Job {
  var setsWaits: Bool {
    guard let retry else { return false }
    return retry.backoff != .unspecified || retry.delay != nil || retry.maxDelay != nil
      || retry.jitterPercent != 0
  }
}
