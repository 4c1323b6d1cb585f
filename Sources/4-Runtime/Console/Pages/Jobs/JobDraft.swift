import Gateway
import Messages
import Units

/// The job that a form describes. Saving may take several writes, so everything is validated before
/// the first one.
struct JobDraft: Sendable {
  private static let paths = Set(JobRow.all.map(\.path) + [ParametersField.name])

  private let context: RequestContext
  private let values: FormValues
  /// The stored job, or the initial values of a new job, which has no ID.
  private let base: Job
  private var job: Job
  private let secret: NewSecret?
  /// Extra schedules copied from the source job, which the job's own `schedule` field cannot
  /// express.
  private var schedules: [Schedule]
  private let existing: JobSchedules
  /// All values of the form, which include those of an existing schedule.
  private let form: FormValues

  private var isNew: Bool { base.id.isEmpty }
  private var hasWork: Bool {
    ["command", "handler"].contains { !values.text($0).isEmpty }
      || ![StepCard](text: values["steps"]).filled.isEmpty
  }
  var changesNothing: Bool {
    !isNew && values.changed.isEmpty && secret == nil && existing.mask(form).isEmpty
  }

  init(
    _ form: FormValues, from base: Job, schedules: [Schedule] = [],
    existing: JobSchedules = JobSchedules(), _ context: RequestContext
  )
    throws(Failure)
  {
    (self.context, self.base, values, secret) = (
      context, base, Self.jobValues(existing.jobPart(of: form)), NewSecret(form)
    )
    (self.existing, self.form) = (existing, form)
    var kept = Self.keptFields(of: base)
    if values.changed.contains("steps") { kept.steps = base.steps }
    job = try JobEditor.read(values, into: base.id.isEmpty ? base : kept)
    self.schedules = schedules.filter { $0.name != "default" && form.flag("named_schedules") }
    if isNew { job.name = form.text("name") }
    if var own = schedules.first(where: { $0.name == "default" }),
      !["", Job.bootSchedule].contains(job.schedule)
    {
      if job.schedule != base.schedule { own.timing = .cron(job.schedule) }
      (own.zone, job.schedule) = (job.zone, "")
      self.schedules.append(own)
    }
  }

  /// Returns the fields that an edit sends as a whole, although the user may change only a part.
  static func keptFields(of base: Job) -> Job {
    var kept = Job(
      name: base.name, retry: base.retry, concurrency: base.concurrency, rate: base.rate)
    (kept.target, kept.approval) = (base.target, base.approval)
    return kept
  }

  /// Returns only the job's own fields, with the new secret added to its secrets.
  static func jobValues(_ form: FormValues) -> FormValues {
    var values = form
    values.fields.removeAll { !paths.contains($0.name) }
    for name in ["placement.required", "placement.preferred"] where form.changed.contains(name) {
      let text = form.text(name)
      let selector = HostSelector.text([text])
      if selector != text { values.input.set(name, selector) }
    }
    let lines = form.lines("secrets")
    if let name = NewSecret(form)?.name, !name.isEmpty,
      !lines.contains(where: { SecretReference(text: $0.trimmed)?.name == name })
    {
      values.input.set("secrets", (lines + [NewSecret.reference(to: name)]).joined(separator: "\n"))
    }
    return values
  }

  // MARK: Saving

  func save() async throws -> Job {
    guard hasWork else {
      if values.fields.contains(where: { $0.isSteps && $0.group.isEmpty }) {
        throw Failure.field("steps", .fieldInvalid, "enter at least one step")
      }
      throw Failure.field("command", .fieldInvalid, "enter a command, a handler or steps")
    }
    try await secret?.check(context)
    try await existing.save(form, isDryRun: true, context)
    if let own = schedules.first(where: { $0.name == "default" }) {
      do { _ = try await CronFields.preview(of: own, context) } catch let problem as HTTPProblem {
        let isZone = problem.failure.violations.contains { $0.field.hasSuffix("zone") }
        throw problem.at(isZone ? "zone" : "schedule")
      }
    }
    do {
      _ = try await check()
    } catch let problem as HTTPProblem
      where [.alreadyExists, .aborted].contains(problem.failure.code)
    {
      // The form may have been submitted before. Only the real write can detect that, by its
      // idempotency key.
      _ = try await send(isDryRun: false)
    }
    let queueWarnings = try await queueWarnings()
    // The secret is created first, because the job may be due immediately.
    let made = try await secret?.create(context)
    let saved: Job
    do {
      saved = try await send(isDryRun: false)
    } catch let problem as HTTPProblem
      where ![.unavailable, .deadlineExceeded].contains(problem.failure.code)
    {
      if let made { try await made.delete(version: made.version, context) }
      throw problem
    }
    try await existing.save(form, isDryRun: false, context)
    try await copySchedules()
    context.warnings.add(queueWarnings + saved.warnings)
    return saved
  }

  private func copySchedules() async throws {
    for var schedule in schedules {
      schedule.job = job.name
      do {
        try await context.perform(
          Methods.ScheduleService.createSchedule, CreateScheduleRequest(schedule: schedule))
      } catch let problem as HTTPProblem
        where ![.unavailable, .deadlineExceeded].contains(problem.failure.code)
      {
        context.warnings.add([
          "schedule \(schedule.name) was not copied: \(problem.failure.message)"
        ])
      }
    }
  }

  private func send(isDryRun: Bool) async throws -> Job {
    let key = isDryRun ? "" : context.input[Form.keyName]
    do {
      if isNew {
        return try await context.node.write(
          Methods.JobService.createJob, CreateJobRequest(job: job, validateOnly: isDryRun),
          form: key)
      }
      // An empty mask would mean every field.
      guard !values.changed.isEmpty else { return base }
      let request = UpdateJobRequest(
        job: job, updateMask: JobEditor.mask(values),
        expectedVersion: context.purpose == .submit ? values.version : 0, validateOnly: isDryRun)
      return try await context.node.write(Methods.JobService.updateJob, request, form: key)
    } catch let problem as HTTPProblem
      where !values.changed.contains("payload_schema") && !values.text(ParametersField.name).isEmpty
      && problem.failure.violations.first?.field.hasPrefix("job.payload_schema") == true
    {
      throw Failure.field(
        ParametersField.name, problem.failure.reason, problem.failure.violations[0].description)
    } catch let problem as HTTPProblem where problem.failure.violations.isEmpty {
      if problem.failure.code == .alreadyExists { throw problem.at("name") }
      let module = values.text("module")
      let isForeign = !context.over(module: module, queue: nil, name: nil).may(.operator)
      if isForeign, !context.ownModules.isEmpty {
        var failure = problem.failure
        failure.message =
          """
          your role covers only jobs in these modules: \
          \(context.ownModules.joined(separator: ", "))
          """
        throw HTTPProblem(problem.status, failure).at("module")
      }
      let isMissing = problem.failure.code == .notFound && module != base.module
      throw isMissing ? problem.at("module") : problem
    }
  }

  /// Returns the warnings of a dry run. The API only warns about a missing handler file, but the
  /// form treats that as an error.
  private func check() async throws -> [Warning] {
    let warnings = try await send(isDryRun: true).codedWarnings
    if isNew || values.changed.contains(where: ["handler", "module"].contains),
      let missing = warnings.first(where: { $0.code == .handlerNotInBundle })
    {
      throw Failure.field("handler", .fieldInvalid, missing.message)
    }
    return warnings
  }

  private func queueWarnings() async throws -> [String] {
    let name = values.text("queue")
    guard !["", "default", base.queue].contains(name) else { return [] }
    guard context.over(queue: name).may(.viewer) else {
      let users: ListJobsResponse = try await context.read(
        Methods.JobService.listJobs,
        ListJobsRequest(pageSize: 1, filter: FilterText.term("queue", name)))
      return users.jobs.isEmpty
        ? ["none of your jobs uses queue '\(name)', so this may create a new queue"] : []
    }
    let queue: Queue? = try await context.readIfServed(
      Methods.QueueService.getQueue, GetQueueRequest(queue: name))
    return queue == nil ? ["queue '\(name)' does not exist yet and will be created"] : []
  }

  // MARK: Preview

  static func preview(
    in form: inout Form, from base: Job, schedules: [Schedule] = [],
    existing: JobSchedules = JobSchedules(), _ context: RequestContext
  ) async throws {
    form.rareGroups = JobLayout.rareGroups(of: form.values.fields)
    var times = HTML()
    try await form.tryOut(context) { values in
      times = try await dueTimes(values, existing.shown(in: base), context)
      guard values.isPosted else { return "" }
      // A marker in place of a default may not satisfy the schema.
      var values = values
      values.restored["payload_schema"] = try values.restoringPasswords().restored["payload_schema"]
      return try await JobDraft(
        values, from: base, schedules: schedules, existing: existing, context
      ).remarks()
    }
    // The next scheduled runs stay visible even if another field is invalid.
    form.preview = form.preview.map { $0 + times }
  }

  private static func dueTimes(_ values: FormValues, _ base: Job, _ context: RequestContext)
    async throws
    -> HTML
  {
    var schedule = Schedule(zone: values.text("zone"))
    switch values.text("schedule") {
    case "" where !base.id.isEmpty && !base.schedule.isEmpty:
      return .warnings(["the schedule will be deleted"])
    case "" where values.fields.contains(where: { $0.markup != nil }): return ""
    case "": return #"<p class="muted">Choose a schedule to preview its next runs.</p>"#
    case Job.bootSchedule: return "<p>The job runs on each host when the host boots.</p>"
    case let text: schedule.timing = .cron(text)
    }
    return try await CronFields.preview(of: schedule, context)
  }

  /// Returns the warnings for the preview, or nothing while required fields are empty.
  private func remarks() async throws -> HTML {
    guard !job.name.isEmpty, hasWork else {
      return ""
    }
    // The secret does not exist yet, because the form creates it.
    let aboutJob = try await check().filter {
      $0.code != .secretUnavailable || $0.subjects.first != secret?.name
    }
    let warnings = context.callouts(aboutJob) + .warnings(try await queueWarnings())
    guard let secret, !secret.name.isEmpty else { return warnings }
    return warnings
      + """
      <p>This also creates the secret \(HTML.code(secret.name)), available to \
      \(secret.audience).</p>
      """
  }
}
