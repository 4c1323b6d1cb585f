import Messages
import Units

/// Actions on a job.
enum JobForms {
  static func run(_ visit: RequestContext) async throws -> Form {
    let job = try await visit.job()
    let made = PayloadFields(schema: job.payloadSchema)
    let bySchema = visit.input["as"] == "json" ? nil : made
    let options = [
      Field.priority(job.priority),
      Field("labels", "Labels", .lines(2), hint: "KEY=VALUE, one a line."),
      Field("placement.required", "Only on", hint: "Labels of workers, as in host = db1."),
    ]
    let force =
      job.deduplication == nil ? [] : [Field("force", "Even if it is a duplicate", .checkbox)]
    let target = job.steps.isEmpty ? JobRow.target : []
    let folded =
      options.map { $0.under("Priority, labels and host") } + target.map { $0.field(job) }
    let whole = Field("payload", "Payload", .lines(6), hint: "JSON, or nothing.")
    var form = Form(
      "Run \(job.name)",
      (bySchema?.fields ?? [whole]) + force + folded, visit, back: job.link)
    let other = HTML.link(
      bySchema == nil ? "Fill in fields instead" : "Write the payload as JSON instead",
      visit.here.with("as", bySchema == nil ? "" : "json"))
    form.about = .line(
      .excerpt(job.description, bytes: 1_000), job.target?.html, made == nil ? nil : other)
    @Sendable func request(_ values: FormValues) throws(Failure) -> ExecuteJobRequest {
      let on = values.text("placement.required")
      let hosts = try target.read(values, into: job).target
      return ExecuteJobRequest(
        job: job.name, payload: try bySchema?.payload(values) ?? values.bytes("payload"),
        priority: values.changed.contains("priority") ? try values.number("priority") ?? 0 : 0,
        placement: on.isEmpty ? nil : Placement(required: on),
        target: hosts == job.target ? nil : hosts,
        labels: try values.labels("labels"), force: values.flag("force"))
    }
    let shown = (try? request(form.values)) ?? ExecuteJobRequest()
    form.command = target.command(CLICommand("execution run", job.name), form.values)
      .option(
        "payload",
        String(
          decoding: Passwords(schemas: [job.payloadSchema]).hiding(in: shown.payload), as: UTF8.self
        )
      )
      .option("priority", shown.priority == 0 ? "" : String(shown.priority))
      .option("on", shown.placement?.required ?? "")
      .options("label", shown.labels.map { "\($0.key)=\($0.value)" })
      .flag("force", if: shown.force)
    return form.submits("Run") { values in
      let execution: Execution = try await visit.write(
        Methods.JobService.executeJob, request(values))
      return .done(execution.disposition.notice, at: .execution(execution.id))
    }
  }

  static func enable(_ visit: RequestContext) async throws -> Form {
    var form = Form("Enable \(visit.name)", [], visit, back: .job(visit.name))
    form.about = "Its schedules fire again, and what waits starts."
    form.command = CLICommand("job enable", visit.name)
    return form.submits("Enable", done: "\(visit.name) is enabled.") { _ in
      try await visit.perform(Methods.JobService.enableJob, EnableJobRequest(job: visit.name))
    }
  }

  static func disable(_ visit: RequestContext) async throws -> Form {
    var form = Form("Disable \(visit.name)", [.note], visit, back: .job(visit.name))
    form.about =
      "Nothing of it starts until it is enabled. Waiting executions stay, and running ones go on."
    form.command = CLICommand("job disable", visit.name).option("note", form["note"])
    return form.submits("Disable", done: "\(visit.name) is disabled.") { values in
      try await visit.perform(
        Methods.JobService.disableJob, DisableJobRequest(job: visit.name, note: values.text("note"))
      )
    }
  }

  static func delete(_ visit: RequestContext) async throws -> Form {
    let job = try await visit.job()
    let choices = [
      ("REFUSE", "Do not delete the job then"), ("CANCEL", "Cancel them"),
      ("ORPHAN", "Let them end"),
    ]
    let live = Field(
      "live_executions", "If executions of it wait or run", .choice(choices), "REFUSE")
    var form = Form("Delete \(job.name)", [live], visit, back: job.link)
    form.about = """
      The job and its schedules are deleted for good. \(job.count("RUNNING").grouped) of its \
      executions run, and \(job.count("WAITING").grouped) wait.
      """
    (form.destroys, form.version) = (true, job.version)
    form.command = CLICommand("job delete", job.name)
      .option("live", form.values.changed.isEmpty ? "" : form["live_executions"].lowercased())
    return form.submits("Delete") { values in
      try await visit.perform(
        Methods.JobService.deleteJob,
        DeleteJobRequest(
          job: job.name, liveExecutions: values.choice("live_executions"),
          expectedVersion: values.version))
      return .done("\(job.name) is deleted.", at: .jobs)
    }
  }
}
