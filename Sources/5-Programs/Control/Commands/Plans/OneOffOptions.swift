internal import ArgumentParser
internal import Messages
internal import Units

/// The command after `--` in `clusterctl run`, and the flags that only such a command has.
struct OneOffOptions: ParsableArguments {
  /// The fields of an execution that a one-off command can set.
  private static let fields = [
    "placement", "target", "queue", "priority", "labels", "timeouts.attempt",
  ]

  @Option(
    help: ArgumentHelp("The user to run as. Default: the worker's user.", valueName: "name"))
  var user = ""
  @Option(
    help: ArgumentHelp("The working directory. Default: the user's home.", valueName: "path"))
  var directory = ""
  @Option(
    help: ArgumentHelp("An environment variable. Can be repeated.", valueName: "key=value"))
  var env: [String] = []
  @OptionGroup var edition: EditionOption
  @Flag(help: "The command reboots its host. Succeed when the host is back with a new boot ID.")
  var expectReboot = false
  @Flag(help: "Print the execution's ID and exit, instead of waiting for the output.")
  var noWait = false
  @Argument(
    parsing: .postTerminator,
    help: ArgumentHelp(
      """
      A one-off command to run instead of a job. A single argument is a shell command line. Several \
      arguments are passed to the program unchanged.
      """, valueName: "command"))
  var words: [String] = []

  /// Joins the arguments into a shell command line.
  static func commandLine(_ words: [String]) -> String {
    words.count == 1 ? words[0] : words.map(JoinLine.quoted).joined(separator: " ")
  }

  /// Rejects these flags in a run of a job.
  func checkUnused() throws(Problem) {
    let flags = [
      ("user", !user.isEmpty), ("directory", !directory.isEmpty), ("env", !env.isEmpty),
      ("edition", edition.stated != nil), ("expect-reboot", expectReboot), ("no-wait", noWait),
    ]
    guard let flag = flags.first(where: \.1)?.0 else { return }
    let setter = flag == "env" ? "--set-env" : "--" + flag
    let forJob =
      FlagNames.isJobSetting("--" + flag)
      ? "for a job, use 'clusterctl job update JOB \(setter)'; otherwise " : ""
    throw Problem(
      "--\(flag) applies only to a one-off command",
      hint: forJob + "put the command after --, as in 'clusterctl run --on db1 -- uptime'",
      status: .usage)
  }

  func request(with shared: ExecutionRun) async throws -> RunCommandRequest {
    guard shared.job.isEmpty else {
      throw Problem(
        "cannot run both the job '\(Table.cut(shared.job, to: 80))' and a one-off command",
        hint:
          "omit the job to run the command, or use KEY=VALUE or --payload to pass values to the job",
        status: .usage)
    }
    let given = shared.settings.given
    let other = given.paths.first { !Self.fields.contains(where: $0.isOrIsIn) }
    if let flag = other.map({ given.flag(for: $0) ?? $0 }) ?? (shared.force ? "--force" : nil) {
      throw Problem(
        "\(flag) cannot be used with a one-off command",
        hint: "to use it, create a job with 'clusterctl job create NAME --command …'",
        status: .usage)
    }
    if !given.paths.contains(where: { $0.isOrIsIn("placement") }),
      words.contains(where: { $0 == "--on" || $0.hasPrefix("--on=") })
    {
      throw Problem(
        "--on comes after --, so it is part of the command, which would run on any host",
        hint: "put --on before --; if it does belong to the command, quote the whole command",
        status: .usage)
    }
    guard !(noWait && shared.wait) else {
      throw Problem("--wait and --no-wait cannot be used together", status: .usage)
    }
    let fields: EnqueueRequest = try await given.message([:])
    return RunCommandRequest(
      command: Self.commandLine(words), placement: fields.placement, target: fields.target,
      user: user, directory: directory,
      environment: try env.map { try Label(flag: $0, of: "--env") },
      timeout: fields.timeouts?.attempt, queue: fields.queue, priority: fields.priority,
      labels: fields.labels, validateOnly: shared.dryRun, edition: edition.stated ?? 0,
      expectReboot: expectReboot)
  }

  func run(with shared: ExecutionRun, on cluster: Cluster) async throws {
    let request = try await request(with: shared)
    let made: Execution = try await cluster.write(Methods.ExecutionService.runCommand, request)
    guard shared.dryRun else {
      return try await shared.report(made, waits: !noWait, on: cluster)
    }
    let plan = try await cluster.plan(
      Methods.ExecutionService.previewRun, PreviewRunRequest(command: request))
    try Printer(format: cluster.output).dryRun(made, plan, headline: "this command would run")
  }
}
