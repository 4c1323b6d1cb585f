import Messages
import Units

/// The forms that create and change a job.
enum JobEditor {
  static func create(_ visit: Visit) async throws -> Form {
    let name = Field(
      "name", "Name", hint: "Lower-case letters, digits, dots, dashes and underscores.")
    let blank = Job(
      queue: "default", retry: RetryPolicy(retries: 3), timeouts: Timeouts(attempt: .minutes(5)))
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
    return form.submits("Save") { values in
      // An empty mask would mean every field.
      guard !values.changed.isEmpty else { return .done("Nothing was changed.", at: job.link) }
      let mask = values.changed.map { $0 == "concurrency.limit" ? "concurrency" : $0 }
      try await visit.perform(
        Methods.JobService.updateJob,
        UpdateJobRequest(
          job: try read(values, into: job), updateMask: mask, expectedVersion: values.version))
      return .done("Saved.", at: job.link)
    }
  }

  private static func fields(_ job: Job) -> [Field] {
    let limit = job.concurrency?.limit ?? 0
    let indexed = FormValues.text(of: job.indexedLabels.map { Label($0.key, $0.pointer) })
    let more = [
      Field(
        "labels", "Labels", .lines(2), FormValues.text(of: job.labels),
        hint: "KEY=VALUE, one a line."),
      Field(
        "config", "Configuration", .lines(4), Payload(job.config).text ?? "",
        hint: "JSON that every execution gets."),
      Field(
        "payload_schema", "Schema of the payload", .lines(6), Payload(job.payloadSchema).text ?? "",
        hint: "JSON Schema. The Run form is made from it."),
      Field(
        "indexed_labels", "Indexed labels", .lines(2), indexed,
        hint: "KEY=/place/in/the/payload, one a line. Lists find executions by them."),
    ]
    return [
      Field(
        "handler", "Handler", .text, job.handler,
        hint: "A file of the module, a function as jobs/sync.py#run, or a name that workers know."
      )
      .required,
      Field("module", "Module", .text, job.module),
      Field("description", "Description", .lines(2), job.description),
      Field("queue", "Queue", .text, job.queue), .priority(job.priority),
      Field("timeouts.attempt", "Timeout of an attempt", .text, job.timeouts?.attempt?.exact ?? ""),
      Field("retry.retries", "Retries", .number, String(job.retry?.retries ?? 0)),
      Field(
        "concurrency.limit", "At a time", .number, limit == 0 ? "" : String(limit),
        hint: "Empty is any number."),
    ]
      + more.filter { $0.name != "labels" || FormValues.canEdit(job.labels) }.map {
        $0.under("Labels, configuration and schema")
      }
  }

  private static func read(_ values: FormValues, into base: Job) throws(Failure) -> Job {
    var job = Job(name: base.name)
    job.handler = values.text("handler")
    job.module = values.text("module")
    job.description = values.text("description")
    job.queue = values.text("queue")
    job.priority = try values.number("priority") ?? 0
    job.timeouts = Timeouts(attempt: try values.span("timeouts.attempt"))
    job.retry = RetryPolicy(retries: try values.number("retry.retries"))
    let limit: UInt32 = try values.number("concurrency.limit") ?? 0
    job.concurrency = base.concurrency ?? (limit == 0 ? nil : Concurrency())
    job.concurrency?.limit = limit
    job.labels = try values.labels("labels")
    job.config = values.bytes("config")
    job.payloadSchema = values.bytes("payload_schema")
    job.indexedLabels = try values.labels("indexed_labels").map {
      IndexedLabel(key: $0.key, pointer: $0.value)
    }
    return job
  }

  private static func command(_ start: Command, _ values: FormValues) -> Command {
    let options: KeyValuePairs<String, StaticString> = [
      "handler": "handler", "module": "module", "description": "description", "queue": "queue",
      "priority": "priority", "timeouts.attempt": "attempt-timeout", "retry.retries": "retries",
      "concurrency.limit": "concurrency", "config": "config",
    ]

    let changed = values.changed
    func isSet(_ name: String) -> Bool { changed.contains(name) && !values.text(name).isEmpty }
    func isCleared(_ name: String) -> Bool { changed.contains(name) && !isSet(name) }
    func words(_ name: String) -> [String] {
      let labels = isSet(name) ? (try? values.labels(name)) ?? [] : []
      return labels.map { $0.value.isEmpty && name != "labels" ? $0.key : "\($0.key)=\($0.value)" }
    }
    return start.options(changedIn: values, options)
      .options("label", words("labels"))
      .flag("no-labels", if: isCleared("labels"))
      .option("payload-schema", isSet("payload_schema") ? "SCHEMA.json" : "")
      .flag("no-payload-schema", if: isCleared("payload_schema"))
      .options("index-label", words("indexed_labels")).flag(
        "no-index-labels", if: isCleared("indexed_labels"))
  }
}
