import Messages
import Units

/// The job fields that give an execution children: the steps of a flow, or runs on several hosts.
extension FieldTable<Job> {
  static let flows: [JobField] = [
    steps,
    row("child_policy", \.childPolicy, "childPolicy", .choice),
    row("workspace", \.workspace, "workspace", .flag),
    target,
    row("target.mode", \.target.orEmpty.mode, "target/mode", .choice),
    row("target.count", \.target.orEmpty.count, "target/count", .number(1...10_000)),
    wave,
    row(
      "target.wave_pause", \.target.orEmpty.wavePause, "target/wavePause",
      .durationOrZero(max: maxDuration)),
    row("target.stop_after", \.target.orEmpty.stopAfter, "target/stopAfter", .number(0...10_000)),
    row(
      "target.wait_for_host", \.target.orEmpty.waitForHost, "target/waitForHost",
      .durationOrZero(max: maxDuration)),
    row(
      "target.seen_within", \.target.orEmpty.seenWithin, "target/seenWithin",
      .durationOrZero(max: maxDuration)),
    row(
      "target.wave_percent", \.target.orEmpty.wavePercent, "target/wavePercent", .number(0...100)),
    row("target.canary", \.target.orEmpty.canary, "target/canary", .number(0...10_000)),
  ]

  /// In a manifest, `wave` is a number of hosts or a percentage such as `"25%"`.
  private static var wave: JobField {
    var field = JobField("target.wave", \.target.orEmpty.wave)
    let key = ManifestKey("wave", .numberOrPercent(0...10_000), "", "")
    field.manifest = JobField.InManifest(objects: ["target"], key: key) {
      object, job throws(Refusal) in
      if let percent = try object.percent(key.name) {
        if object.gives("wavePercent") {
          throw .exclusive(object.field("wavePercent"), other: "wave")
        }
        job.target.orEmpty.wavePercent = percent
      } else if let hosts = try object.number(key.name) {
        if hosts > 0, try object.number("wavePercent") ?? 0 > 0 {
          throw .exclusive(object.field("wavePercent"), other: "wave")
        }
        job.target.orEmpty.wave = UInt32(hosts)
      }
    }
    return field
  }

  private static var steps: JobField {
    var field = row("steps", \.steps, "steps", .steps)
    field.check = FlowCheck.steps(of:_:)
    return field
  }

  private static var target: JobField {
    var field = row("target", \.target, "target", .object(.target))
    field.check = { job, path throws(Refusal) in try FlowCheck.target(job.target, path) }
    return field
  }
}

extension ManifestValue<[FlowStep]> {
  fileprivate static var steps: Self {
    Self(kind: .list(.step)) { object, key throws(Refusal) in
      try object.objects(key).map { item throws(Refusal) in
        var step = FlowStep(
          name: try item.text("name") ?? "", job: try item.text("job") ?? "",
          needs: try item.texts("needs") ?? [],
          payload: item.gives("payload") ? try item.json("payload") : [])
        step.needsNothing =
          item.gives("needs") && step.needs.isEmpty && item.version.follows(.listedOrder)
        step.command = try item.text("command") ?? ""
        if item.gives("command"), step.runsJob {
          throw .badLaunch(item.field("command"), rule: .blank, text: "")
        }
        step.when = try ManifestValue<FlowStep.When>.choice.read(item, "when") ?? .unspecified
        step.allowFailure = try item.flag("allowFailure") ?? false
        step.forEach = try item.text("forEach") ?? ""
        step.parallel = UInt32(try item.number("parallel") ?? 0)
        step.on = try item.text("on") ?? ""
        step.timeout = try item.duration("timeout", min: .milliseconds(1))
        step.retries = try item.number("retries").map { UInt32($0) }
        step.retryDelay = try item.duration("retryDelay", min: .zero)
        step.condition = try item.text("condition") ?? ""
        let word = try? item.string("undoes")
        let isAll = word == "all"
        let undone = isAll ? nil : word == "none" ? [] : try item.texts("undoes")
        step.undoes = undone ?? []
        step.undoesAll = try item.flag("undoesAll") == true || isAll
        step.undoesNothing = try item.flag("undoesNothing") == true || undone == []
        (step.user, step.launcher) = (try item.text("user") ?? "", try item.text("launcher") ?? "")
        step.secrets = try ManifestValue<[SecretReference]>.secrets.read(item, "secrets") ?? []
        let variables = ManifestValue<[Label]>.variables
        step.environment = try variables.read(item, "environment") ?? []
        step.launcherOptions = try variables.read(item, "launcherOptions") ?? []
        step.spread = try item.flag("spread")
        step.shareWorkspace = try item.flag("shareWorkspace")
        step.repeatOnChange = try item.flag("repeatOnChange")
        step.retryScope =
          try ManifestValue<FlowStep.RetryScope>.choice.read(item, "retryScope") ?? .unspecified
        step.inputs = try variables.read(item, "inputs") ?? []
        step.expectReboot = try item.flag("expectReboot") ?? false
        step.keepBackground = try item.flag("keepBackground") ?? false
        step.stopOnError = try item.flag("stopOnError")
        return step
      }
    }
  }
}

extension ManifestPart {
  static let stepKeys = [
    ManifestKey("name", .text(maximum: 255), "", "The name of the step."),
    ManifestKey("job", .text(maximum: 255), "the step's name", "The job that the step runs."),
    ManifestKey(
      "needs", .texts, "the steps listed before it, if no step has `needs`",
      """
      The steps that must complete first. The step receives their results. With `[]`, it starts at once.
      """),
    ManifestKey(
      "payload", .json(maximum: FlowCheck.maxStepPayloadBytes), "the flow's payload",
      "The payload for the step's job or command."),
    ManifestKey(
      "command", .text(maximum: LaunchCheck.maxTextBytes), "none",
      """
      A shell command to run instead of another job. It uses the settings of the job that defines \
      the step, such as its user, environment, secrets and placement.
      """),
    ManifestKey(
      "when", ManifestValue<FlowStep.When>.choice.kind, "success",
      """
      The outcome of the earlier steps under which the step runs. A `failure` or `always` step \
      without `needs` waits for the flow's other steps.
      """),
    ManifestKey(
      "allowFailure", .flag, "false",
      "Count a failure of this step as a success, for the flow and for the steps that need it."),
    ManifestKey(
      "forEach", .text(maximum: 1_024), "none",
      """
      Run the step once for each item of the list at `/payload/KEY`, `/results/STEP/KEY` or \
      `/outputs/STEP/NAME`. An output is a JSON list, or has one item on each line.
      """),
    ManifestKey(
      "parallel", .number(0...Int64(FlowCheck.maxWidth)), "no limit",
      "The maximum number of the items of `forEach` that run at the same time."),
    ManifestKey(
      "on", .text(maximum: LabelSelector.maxBytes),
      "the run's host, or the `on` of the steps that it undoes",
      """
      A host name or a label selector for the workers that run this step. In a flow that runs host \
      by host, the step runs there on behalf of the current host.
      """),
    ManifestKey(
      "timeout", .duration(maximum: FlowCheck.maxDuration), "the job's timeout",
      "The time limit for each attempt of the step."),
    ManifestKey(
      "retries", .number(0...1_000), "the job's retries",
      "The number of retries of the step. A sub-flow is retried as a whole."),
    ManifestKey(
      "retryDelay", .duration(maximum: FlowCheck.maxDuration), "the job's delay",
      "The delay before the step's first retry."),
    ManifestKey(
      "condition", .text(maximum: 1_024), "none",
      "A filter, such as `params.env = prod`. The step is skipped unless it matches."),
    ManifestKey(
      "undoes", .texts, "none; a cleanup step requires the key",
      """
      The steps whose work this cleanup step undoes. Instead of the list, write `none`, or `all` for \
      all steps that it depends on.
      """),
    ManifestKey("undoesNothing", .flag, "false", "The same as `undoes: none`."),
    ManifestKey(
      "user", .text(maximum: LaunchCheck.maxUserBytes), "the job's user",
      "The user that the command runs as."),
    ManifestKey("environment", .labels, "none", "Variables that add to or override the job's."),
    ManifestKey(
      "secrets", .list(.secret), "none", "Secrets that only this step's command receives."),
    ManifestKey(
      "launcher", .text(maximum: LauncherName.maxBytes), "the job's launcher",
      "The launcher of the command. It replaces the job's launcher and all its options."),
    ManifestKey("launcherOptions", .labels, "none", "Options for the command's launcher."),
    ManifestKey("undoesAll", .flag, "", "").removed,
    ManifestKey(
      "inputs", .labels, "none",
      """
      Values that the step receives under these names. Each comes from `outputs.STEP.NAME`, \
      `params.NAME`, `payload.PATH`, `item` or `item.PATH`.
      """),
    ManifestKey(
      "spread", .flag, "false, unless the step's job chooses its own workers",
      "Run the step and its items on any host that the flow's placement selects."),
    ManifestKey(
      "shareWorkspace", .flag, "false for a job with steps",
      "Let the step's job use the run's workspace, if both jobs have `workspace`."),
    ManifestKey(
      "repeatOnChange", .flag, "true",
      "Make a requeue repeat this step if its inputs then differ."),
    ManifestKey("retryScope", ManifestValue<FlowStep.RetryScope>.choice.kind, "", "")
      .removed,
    ManifestKey(
      "expectReboot", .flag, "false",
      "The command reboots its host. The step succeeds when the host is back with a new boot ID."),
    ManifestKey(
      "keepBackground", .flag, "the job's setting",
      "Leave the command's background processes running after it has exited."),
    ManifestKey(
      "stopOnError", .flag, "the job's setting", "Stop the command at its first failure.",
      since: .v13),
  ]
}

extension Manifest {
  /// Returns whether any step of the job has a command. It does not validate the steps, because
  /// their errors must be reported in the order of the field table.
  static func hasStepCommands(_ item: ManifestObject) -> Bool {
    (try? item.objects("steps"))?.contains { $0.gives("command") } == true
  }

  /// Fills in the default mode of the job's target, and validates the target and the steps.
  static func completeFlow(of job: inout Job, _ item: ManifestObject) throws(Refusal) {
    if item.gives("target"), job.target.orEmpty.mode == .unspecified {
      job.target.orEmpty.mode = job.target.orEmpty.count > 0 ? .count : .all
    }
    try FlowCheck.target(job.target, item.field("target"))
    try FlowCheck.steps(of: job, item.field("steps"))
    guard item.gives("steps"), job.handler.isEmpty, !job.isCommand else { return }
    if job.steps.isEmpty { throw .required(item.field("steps")) }
    if job.name.isEmpty { throw .required(item.field("name")) }
  }
}
