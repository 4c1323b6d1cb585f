import Masking
import Messages
import Units

/// The form that runs a one-off command. With `?like=ID`, it starts with the values of an earlier one.
enum OneOffForm {
  static let link = Link.executions / "-" / "command"

  static func button(_ context: RequestContext) -> HTML {
    context.overCluster.button("Run a command…", link)
  }

  static func againButton(_ execution: Execution, isMain: Bool, _ context: RequestContext) -> HTML {
    context.overCluster.button("Run again…", link.with("like", execution.id), isMain: isMain)
  }

  static func make(_ context: RequestContext) async throws -> Form {
    try context.overCluster.requireForForm(.operator)
    let (start, earlier) = try await startingValues(context)
    let rows = JobRow.target
    let main = [
      Field(
        "command", "Command", .lines(3), start.command, hint: "A shell command line or a script."
      )
      .hiding(Passwords.hiding(inText:)).required,
      Field(
        "placement.required", "Hosts", .text, earlier.placement?.required ?? "",
        hint: "Host names such as db1,db2, or a filter on worker labels such as role = web."),
    ]
    let reboot = Field(
      "expect_reboot", "Expect a reboot", .checkbox,
      hint: "The command reboots its host, and succeeds when the host is back with a new boot ID.")
    let process = [
      Field("user", "User", hint: "Default: the worker's user."),
      Field(
        "directory", "Working directory", hint: "Default: the user's home."),
      Field(
        "environment", "Environment variables", .lines(2),
        hint: "Enter one KEY=VALUE per line."),
      Field(
        "timeout", "Timeout",
        hint: "The time limit on each host, such as 5m. Default: no limit."),
      Field("queue", "Queue", .text, earlier.queue, hint: "Default: the queue named default."),
      Field.priority(earlier.priority),
      Field("labels", "Labels", .lines(2), hint: "Enter one KEY=VALUE per line."),
    ]
    let target = rows.map { $0.field(start).under($0.path == "target" ? "" : "Waves") }
    var form = Form(
      "Run a command",
      main + [reboot] + target + process.map { $0.under("User, environment and limits") },
      context, back: .executions)
    form.about = "Runs a command once, without creating a job. The audit log records the command."
    if !earlier.id.isEmpty {
      form.about +=
        " <b>The user, directory, environment, timeout and reboot setting were not copied.</b>"
    }
    @Sendable func request(_ values: FormValues) throws(Failure) -> RunCommandRequest {
      let on = HostSelector.text([values.text("placement.required")])
      let priority: UInt32 = try values.number("priority") ?? 0
      return RunCommandRequest(
        command: values.text("command"), placement: on.isEmpty ? nil : Placement(required: on),
        target: try rows.read(values, into: start).target, user: values.text("user"),
        directory: values.text("directory"), environment: try values.labels("environment"),
        timeout: try values.duration("timeout"), queue: values.text("queue"),
        priority: priority == 5 ? 0 : priority, labels: try values.labels("labels"),
        edition: JobEditor.newEdition, expectReboot: values.flag("expect_reboot"))
    }
    if main[0].hiddenText == nil, let shown = try? request(form.values) {
      form.command = command(shown, rows, form.values)
    }
    try await form.tryOut(context) { values in
      values.text("command").isEmpty
        ? "" : try await context.preview(PreviewRunRequest(command: request(values)))
    }
    return form.submits("Run") { values in
      let execution: Execution = try await context.write(
        Methods.ExecutionService.runCommand, request(values))
      return .done("", at: .execution(execution.id))
    }
  }

  /// Returns the earlier execution, and a job with its command and its target.
  private static func startingValues(_ context: RequestContext) async throws -> (Job, Execution) {
    guard !context.input["like"].isEmpty else { return (Job(), Execution()) }
    let earlier = try await context.execution(context.input["like"], withPayload: true)
    var job = Job(command: earlier.command)
    job.target = earlier.target
    return (job, earlier)
  }

  private static func command(_ request: RunCommandRequest, _ rows: [JobRow], _ values: FormValues)
    -> CLICommand
  {
    let start = CLICommand("run").option("on", request.placement?.required ?? "")
    return rows.filter { !values.text($0.path).isEmpty }
      .reduce(start) { $1.adding(to: $0, values) }
      .option("user", request.user).option("directory", request.directory)
      .options("env", request.environment.map { "\($0.key)=\($0.value)" })
      .option("attempt-timeout", request.timeout?.exact ?? "").option("queue", request.queue)
      .option("priority", request.priority == 0 ? "" : String(request.priority))
      .options("label", request.labels.map { "\($0.key)=\($0.value)" })
      .flag("expect-reboot", if: request.expectReboot).ending(with: request.command)
  }
}
