import Masking
import Messages
import Units

/// Actions on a job.
enum JobForms {
  static func run(_ context: RequestContext) async throws -> Form {
    let job = try await context.job()
    guard context.over(job).may(.operator) else { return try SelfService.run(job, context) }
    let input = PayloadInput(schema: job.payloadSchema, context)
    let options = [
      Field.priority(job.priority),
      Field("labels", "Labels", .lines(2), hint: "Enter one KEY=VALUE per line."),
      Field(
        "placement.required", "Hosts",
        hint: "A host name such as db1, or a filter on worker labels such as rack = a1."),
    ]
    let force =
      job.deduplication == nil ? [] : [Field("force", "Run even if this is a duplicate", .checkbox)]
    let target = JobRow.target
    let folded =
      options.map { $0.under("Priority, labels and hosts") } + target.map { $0.field(job) }
    let overlap = try await OverlapCheck(
      PreviewRunRequest(request: EnqueueRequest(job: job.name)), context)
    var form = Form(
      "Run \(job.name)", overlap.fields + input.fields + force + folded, context, back: job.link)
    form.about = .line(.excerpt(job.description, bytes: 1_000), job.target?.html, input.link)
    /// The preview does without a payload that is still incomplete.
    @Sendable func planned(_ values: FormValues) throws(Failure) -> EnqueueRequest {
      let on = HostSelector.text([values.text("placement.required")])
      let hosts = try target.read(values, into: job).target
      if values.changed.contains("target"), values.text("target").isEmpty {
        throw .field("target", .fieldInvalid, "enter one, all or a number")
      }
      return EnqueueRequest(
        job: job.name, payload: (try? input.payload(values)) ?? [],
        priority: values.changed.contains("priority") ? try values.number("priority") ?? 0 : 0,
        placement: on.isEmpty ? nil : Placement(required: on),
        target: hosts == job.target ? nil : hosts)
    }
    @Sendable func request(_ values: FormValues) throws(Failure) -> ExecuteJobRequest {
      let run = try planned(values)
      return ExecuteJobRequest(
        job: job.name, payload: try input.payload(values),
        priority: run.priority, placement: run.placement, target: run.target,
        labels: try values.labels("labels"), force: values.flag("force"))
    }
    let shown = (try? request(form.values)) ?? ExecuteJobRequest()
    form.command = target.command(CLICommand("run", job.name), form.values)
      .payload(Passwords(schemas: [job.payloadSchema]).hiding(in: shown.payload), of: job)
      .option("priority", shown.priority == 0 ? "" : String(shown.priority))
      .option("on", shown.placement?.required ?? "")
      .options("label", shown.labels.map { "\($0.key)=\($0.value)" })
      .flag("force", if: shown.force)
    try await form.tryOut(context) {
      try await context.preview(PreviewRunRequest(request: planned($0.restoringPasswords())))
    }
    return form.submits("Run") { values in
      try overlap.check(values)
      let execution: Execution = try await context.write(
        Methods.JobService.executeJob, request(values))
      return .done(execution.disposition.notice, at: .execution(execution.id))
    }
  }

  static func rename(_ context: RequestContext) async throws -> Form {
    // A repeated submission would no longer find the job.
    if context.purpose == .view { _ = try await context.job() }
    let fields = [Field("new_name", "New name", .text, context.name).required]
    var form = Form("Rename \(context.name)", fields, context, back: .job(context.name))
    form.about = """
      The job keeps its schedules, versions and executions, and the flows that run it are updated. \
      Your own scripts and programs must use the new name.
      """
    let name = form.values.text("new_name")
    form.command = CLICommand("job rename", context.name, name)
    return form.submits("Rename") { _ in
      guard name != context.name else { return .done("No changes to save.", at: .job(name)) }
      try await context.perform(
        Methods.JobService.renameJob, RenameJobRequest(job: context.name, newName: name))
      return .done("Renamed \(context.name) to \(name).", at: .job(name))
    }
  }

  static func enable(_ context: RequestContext) async throws -> Form {
    var form = Form("Enable \(context.name)", [], context, back: .job(context.name))
    form.about = "The job's schedules become active again, and its waiting executions start."
    form.command = CLICommand("job enable", context.name)
    try await form.plan(AffectedWork.resume, by: "job", context)
    return form.submits("Enable", done: "Enabled \(context.name).") { _ in
      try await context.perform(Methods.JobService.enableJob, EnableJobRequest(job: context.name))
    }
  }

  static func disable(_ context: RequestContext) async throws -> Form {
    var form = Form(
      "Disable \(context.name)", [.note, .permanent], context, back: .job(context.name))
    form.about =
      """
      No executions start until the job is enabled again. Waiting executions stay queued, and \
      running executions continue.
      """
    form.command = CLICommand("job disable", context.name).stopOptions(form.values)
    try await form.plan(AffectedWork.stop, by: "job", context)
    return form.submits("Disable", done: "Disabled \(context.name).") { values in
      try await context.perform(
        Methods.JobService.disableJob,
        DisableJobRequest(
          job: context.name, note: values.text("note"), permanent: values.isPermanent)
      )
    }
  }

  static func delete(_ context: RequestContext) async throws -> Form {
    let job = try await context.job()
    let choices = [
      ("REFUSE", "Do not delete the job"), ("CANCEL", "Cancel them"),
      ("ORPHAN", "Let them finish"),
    ]
    let live = Field(
      "live_executions", "If executions are waiting or running", .choice(choices), "REFUSE")
    var form = Form("Delete \(job.name)", [live], context, back: job.link)
    let broken = Warning(removing: job.name, usedBy: job.usedBy).map { " Note that \($0.message)." }
    form.about = """
      The job and its schedules are deleted permanently. It has \(job.count("RUNNING").grouped) \
      running and \(job.count("WAITING").grouped) waiting executions.\(broken ?? "")
      """
    (form.destroys, form.version) = (true, job.version)
    form.command = CLICommand("job delete", job.name)
      .option("live", form.values.changed.isEmpty ? "" : form["live_executions"].lowercased())
    try await form.plan([.scheduled("will not take place")], by: "job", context)
    return form.submits("Delete") { values in
      try await context.perform(
        Methods.JobService.deleteJob,
        DeleteJobRequest(
          job: job.name, liveExecutions: values.choice("live_executions"),
          expectedVersion: values.version))
      return .done("Deleted \(job.name).", at: .jobs)
    }
  }
}
