import Gateway
import Messages
import Units

/// What a job's form holds. It may take several writes, so it is checked before the first.
struct JobDraft: Sendable {
  private static let paths = Set(JobRow.all.map(\.path))

  private let visit: RequestContext
  private let values: FormValues
  /// The stored job, or what a new one begins with, which has no id.
  private let base: Job
  private var job: Job
  private let secret: NewSecret?
  /// Those of a copy, which the job's own `schedule` cannot express.
  private var schedules: [Schedule]

  private var isNew: Bool { base.id.isEmpty }
  private var hasWork: Bool {
    ["command", "handler", "steps"].contains { !values.text($0).isEmpty }
  }
  var changesNothing: Bool { !isNew && values.changed.isEmpty && secret == nil }

  init(_ form: FormValues, from base: Job, schedules: [Schedule] = [], _ visit: RequestContext)
    throws(Failure)
  {
    (self.visit, self.base, values, secret) = (visit, base, Self.jobValues(form), NewSecret(form))
    var kept = Job(
      name: base.name, retry: base.retry, concurrency: base.concurrency, rate: base.rate)
    kept.target = base.target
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

  /// Only the fields of the job, with the new secret among its secrets.
  static func jobValues(_ form: FormValues) -> FormValues {
    var values = form
    values.fields.removeAll { !paths.contains($0.name) }
    // A bare name is no selector, and can only mean a host.
    for name in ["placement.required", "placement.preferred"] where !form.text(name).isEmpty {
      let text = form.text(name)
      guard text.allSatisfy({ $0.isLetter || $0.isNumber || "._-".contains($0) }) else { continue }
      values.input.set(name, FilterText.term("host", text))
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
      throw Failure.field("command", .fieldInvalid, "a job needs a command, a handler or steps")
    }
    try await secret?.check(visit)
    if let own = schedules.first(where: { $0.name == "default" }) {
      do { _ = try await CronFields.preview(of: own, visit) } catch let problem as HTTPProblem {
        let isZone = problem.failure.violations.contains { $0.field.hasSuffix("zone") }
        throw problem.at(isZone ? "zone" : "schedule")
      }
    }
    do {
      _ = try await check()
    } catch let problem as HTTPProblem
      where [.alreadyExists, .aborted].contains(problem.failure.code)
    {
      // The form may have been sent before. Only the write itself can tell, by its idempotency key.
      _ = try await send(isDryRun: false)
    }
    let queueWarnings = try await queueWarnings()
    // The secret comes first, since the job may be due at once.
    let made = try await secret?.create(visit)
    let saved: Job
    do {
      saved = try await send(isDryRun: false)
    } catch let problem as HTTPProblem
      where ![.unavailable, .deadlineExceeded].contains(problem.failure.code)
    {
      if let made { try await made.delete(version: made.version, visit) }
      throw problem
    }
    try await copySchedules()
    visit.warnings.add(queueWarnings + saved.warnings)
    return saved
  }

  private func copySchedules() async throws {
    for var schedule in schedules {
      schedule.job = job.name
      do {
        try await visit.perform(
          Methods.ScheduleService.createSchedule, CreateScheduleRequest(schedule: schedule))
      } catch let problem as HTTPProblem
        where ![.unavailable, .deadlineExceeded].contains(problem.failure.code)
      {
        visit.warnings.add([
          "the schedule \(schedule.name) is not copied: \(problem.failure.message)"
        ])
      }
    }
  }

  private func send(isDryRun: Bool) async throws -> Job {
    let key = isDryRun ? "" : visit.input[Form.keyName]
    do {
      if isNew {
        return try await visit.node.write(
          Methods.JobService.createJob, CreateJobRequest(job: job, validateOnly: isDryRun),
          form: key)
      }
      // An empty mask would mean every field.
      guard !values.changed.isEmpty else { return base }
      let request = UpdateJobRequest(
        job: job, updateMask: JobEditor.mask(values),
        expectedVersion: visit.purpose == .submit ? values.version : 0, validateOnly: isDryRun)
      return try await visit.node.write(Methods.JobService.updateJob, request, form: key)
    } catch let problem as HTTPProblem where problem.failure.violations.isEmpty {
      if problem.failure.code == .alreadyExists { throw problem.at("name") }
      let module = values.text("module")
      let isForeign = !visit.over(module: module, queue: nil, name: nil).may(.operator)
      if isForeign, !visit.ownModules.isEmpty {
        var failure = problem.failure
        failure.message =
          "your role covers only the jobs of \(visit.ownModules.joined(separator: ", "))"
        throw HTTPProblem(problem.status, failure).at("module")
      }
      let isMissing = problem.failure.code == .notFound && module != base.module
      throw isMissing ? problem.at("module") : problem
    }
  }

  /// Returns the warnings of a dry run. The API only warns of a missing file, and the form refuses it.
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
    guard visit.over(queue: name).may(.viewer) else {
      let users: ListJobsResponse = try await visit.read(
        Methods.JobService.listJobs,
        ListJobsRequest(pageSize: 1, filter: FilterText.term("queue", name)))
      return users.jobs.isEmpty
        ? ["none of your jobs has the queue '\(name)', so it may be new"] : []
    }
    let queue: Queue? = try await visit.readIfServed(
      Methods.QueueService.getQueue, GetQueueRequest(queue: name))
    return queue == nil ? ["this makes a new queue, '\(name)'"] : []
  }

  // MARK: Preview

  static func preview(
    in form: inout Form, from base: Job, schedules: [Schedule] = [], _ visit: RequestContext
  ) async throws {
    var times = HTML()
    try await form.tryOut(visit) { values in
      times = try await dueTimes(values, base, visit)
      guard values.isPosted else { return "" }
      return try await JobDraft(values, from: base, schedules: schedules, visit).remarks()
    }
    // A mistake in another field leaves the due times in place.
    form.preview = form.preview.map { $0 + times }
  }

  private static func dueTimes(_ values: FormValues, _ base: Job, _ visit: RequestContext)
    async throws
    -> HTML
  {
    var schedule = Schedule(zone: values.text("zone"))
    switch values.text("schedule") {
    case "" where !base.id.isEmpty && !base.schedule.isEmpty:
      return .warnings(["this deletes its schedule named default"])
    case "": return #"<p class="muted">Choose a schedule to see its next due times here.</p>"#
    case Job.bootSchedule: return "<p>It runs on each host that has booted.</p>"
    case let text: schedule.timing = .cron(text)
    }
    return try await CronFields.preview(of: schedule, visit)
  }

  /// A form that is not filled in yet gets none.
  private func remarks() async throws -> HTML {
    guard !job.name.isEmpty, hasWork else {
      return ""
    }
    // The secret does not exist yet, because the form creates it.
    let aboutJob = try await check().filter {
      $0.code != .secretUnavailable || $0.subjects.first != secret?.name
    }
    let warnings = try await aboutJob.map(\.message) + queueWarnings()
    guard let secret, !secret.name.isEmpty else { return .warnings(warnings) }
    return .warnings(warnings)
      + "<p>It makes the secret \(HTML.code(secret.name)), which \(secret.audience) may use.</p>"
  }
}
