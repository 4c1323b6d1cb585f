import Messages
import Units

/// The forms that create and change a job.
enum JobEditor {
  private static let defaultJitter: UInt32 = 20
  /// These depend on each other, and are sent together.
  private static let waits = [
    "retry.backoff", "retry.delay", "retry.max_delay", "retry.jitter_percent",
  ]

  static func create(_ visit: Visit) async throws -> Form {
    let name = Field(
      "name", "Name", hint: "Lower-case letters, digits, dots, dashes and underscores.")
    let blank = Job(queue: "default")
    var form = Form("New job", [name.required] + fields(blank), visit, back: .jobs)
    form.command = command(Command("job create", form["name"]), form.values)
    return form.submits("Create") { values in
      let job: Job = try await visit.write(
        Methods.JobService.createJob,
        CreateJobRequest(job: try read(values, into: Job(name: values.text("name")))))
      return .done("Created.", at: job.link)
    }
  }

  static func edit(_ visit: Visit) async throws -> Form {
    let job = try await visit.job()
    var form = Form("Edit \(job.name)", fields(job), visit, back: job.link)
    form.about = "Executions that exist keep the definition that they were created with."
    if !job.module.isEmpty {
      form.about = "What you set here stays until a deploy of \(job.module) changes the same field."
    }
    form.version = job.version
    form.command = command(Command("job update", job.name), form.values)
    let base = Job(name: job.name, retry: job.retry, concurrency: job.concurrency)
    return form.submits("Save") { values in
      // An empty mask would mean every field.
      guard !values.changed.isEmpty else { return .done("Nothing was changed.", at: job.link) }
      try await visit.perform(
        Methods.JobService.updateJob,
        UpdateJobRequest(
          job: try read(values, into: base), updateMask: mask(values),
          expectedVersion: values.version))
      return .done("Saved.", at: job.link)
    }
  }

  static func fields(_ job: Job) -> [Field] {
    var shown = job
    // A policy that says nothing about waits has the default jitter.
    if !job.setsWaits { shown.retry.orEmpty.jitterPercent = defaultJitter }
    // Saving such a field would also change the lines that the person has not touched.
    let isEditable = [
      "labels": FormValues.canEdit(job.labels), "environment": FormValues.canEdit(job.environment),
      "masking.rules": !job.masking.orEmpty.rules.contains { $0.contains(where: \.isNewline) },
    ]
    return JobRow.all.filter { isEditable[$0.path] ?? true }
      .map { hidingPasswords($0.field(shown)) }
  }

  private static func hidingPasswords(_ field: Field) -> Field {
    switch field.name {
    case "config": field.hiding(Passwords().hiding(in:))
    case "environment": field.hiding(Passwords.hiding(inVariables:))
    case "command", "input": field.hiding(Passwords.hiding(inText:))
    default: field
    }
  }

  /// The job with what the person has changed.
  static func read(_ values: FormValues, into base: Job) throws(Failure) -> Job {
    var job = try JobRow.all.read(values, into: base)
    guard values.changed.contains(where: waits.contains) else { return job }
    job.retry.orEmpty.jitterPercent = try values.number("retry.jitter_percent") ?? defaultJitter
    // A jitter of 0 is absent on the wire, so another field has to show that waits are meant.
    if !job.setsWaits { job.retry.orEmpty.backoff = .exponential }
    return job
  }

  static func mask(_ values: FormValues) -> [String] {
    let changed = values.changed
    let together = changed.contains(where: waits.contains) ? waits : []
    // A cluster that is being upgraded takes only the whole of `concurrency`.
    return (changed.filter { !together.contains($0) } + together)
      .map { $0 == "concurrency.limit" ? "concurrency" : $0 }
  }

  static func command(_ start: Command, _ values: FormValues) -> Command {
    JobRow.all.command(start, values)
  }
}

extension Job {
  fileprivate var setsWaits: Bool {
    guard let retry else { return false }
    return retry.backoff != .unspecified || retry.delay != nil || retry.maxDelay != nil
      || retry.jitterPercent != 0
  }
}
