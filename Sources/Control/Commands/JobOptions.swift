internal import ArgumentParser
internal import Messages
internal import Units

/// The flags of `job create` and `job update`: one row for each field.
enum JobOptions: FlagTable {
  static let type = StatedJob.type

  static let rows = [
    general, process, ending, PlacementFlags.rows, FlowFlags.ofJob, LimitFlags.ofJob,
    RequestFlags.ofJob,
    notices, reminders,
    AttemptFlags.ofJob,
    protection, limits,
    retention,
  ].flatMap { $0 }

  private static let general: [FlagRow] = [
    FlagRow(
      "handler", "handler",
      "A file of the module, a function in one, or a name that workers offer.",
      valueName: "name"),
    FlagRow(
      "module", "module", "The module whose files it runs.", valueName: "name",
      completion: Completion.modules),
    FlagRow("description", "description", "What it is for."),
    FlagRow("enabled", "enable", "Whether its executions start; a new job is enabled."),
    FlagRow(
      "queue", "queue", "The queue of its executions.", valueName: "name",
      completion: Completion.queues),
    FlagRow("priority", "priority", "1 (highest) to 9 (default: 5)."),
    FlagRow("concurrency.limit", "concurrency", "The most executions at a time; 0 is no limit."),
    FlagRow(
      "schedule", "schedule", "A cron expression, for a schedule named 'default'; or @reboot.",
      valueName: "cron"),
    FlagRow("zone", "zone", "The IANA zone of that schedule (default: UTC).", valueName: "zone"),
    FlagRow("config", "config", "JSON, or @file, that every execution gets."),
    FlagRow(
      "payload_schema", "payload-schema",
      "A JSON Schema that each payload has to satisfy; - is standard input.", valueName: "file",
      completion: .file(), clearFlag: "no-payload-schema"
    ) { ["payload_schema": .bytes(try schema($0[0]))] },
    FlagRow("labels", "label", "A label of the job; may be repeated.", clearFlag: "no-labels"),
    FlagRow(
      "indexed_labels", "index-label",
      "A label that lists find by an index, also taken from the payload; up to four times.",
      valueName: "key[=/pointer]", clearFlag: "no-index-labels"
    ) { ["indexed_labels": .list(try $0.map { FieldValues(of: try indexedLabel($0)) })] },
  ]

  private static let limits: [FlagRow] = [
    FlagRow(
      "resources.memory_bytes", "memory",
      "The most memory of an attempt, as in 512MiB; above it the attempt is killed."),
    FlagRow("resources.cpu_time", "cpu-time", "The most CPU time of an attempt, as in 90s."),
    FlagRow(
      "resources.cpu_permille", "cpu-permille",
      "Its share of CPU, where 1000 is one core."),
    FlagRow("resources.processes", "processes", "The most processes of an attempt."),
    FlagRow("resources.open_files", "open-files", "The most open files of each of its processes."),
    FlagRow(
      "resources.file_bytes", "file-size",
      "The largest file that it may write (default: 1GiB; a command: any)."),
    FlagRow(
      "resources.scratch_bytes", "scratch-size",
      "The most data in its directory."),
    FlagRow(
      "resources.network", "network",
      "Whether it has the network in a sandbox (default: no)."),
    FlagRow(
      "resources.strict", "strict-limits",
      "Whether it waits for a worker that enforces all its limits."),
  ]

  private static let retention: [FlagRow] =
    ["completed", "failed", "cancelled"].flatMap { outcome -> [FlagRow] in
      let (path, flag) = ("retention.\(outcome)", "keep-\(outcome)")
      return [
        FlagRow("\(path).age", flag, "How long its \(outcome) executions are kept, as in 7d."),
        FlagRow("\(path).count", "\(flag)-count", "The most of them that are kept."),
        FlagRow("\(path).bytes", "\(flag)-size", "The most space that they take."),
      ]
    } + [
      FlagRow(
        "retention.keep_last", "keep-last", "So many of its newest executions stay in any case.")
    ]

  /// Also takes `@file`, as `--config` does.
  static func schema(_ file: String, removedBy command: String = "job update --no-payload-schema")
    throws -> Bytes
  {
    let path = file.hasPrefix("@") ? String(file.dropFirst()) : file
    if path.hasPrefix("{") {
      throw Problem(
        "--payload-schema takes a file, not JSON", hint: "- reads standard input", status: .usage)
    }
    guard let bytes = try JSONFile.text(path, limit: 4 << 20) else {
      throw Problem("there is no file \(path)", status: .missing)
    }
    let name = path == "-" ? "standard input" : path
    guard !bytes.isEmpty else {
      throw Problem(
        "\(name) is empty", hint: "to remove a schema: clusterctl \(command)",
        status: .data)
    }
    try JSONFile.check(bytes, of: name)
    return bytes
  }

  static func indexedLabel(_ text: String) throws -> IndexedLabel {
    let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    guard !parts[0].isEmpty, parts.count == 1 || parts[1].hasPrefix("/") else {
      throw Problem(
        "--index-label '\(text)' is neither a key nor key=/pointer",
        hint: "as in customer, or customer=/order/customer for that field of the payload",
        status: .usage)
    }
    return IndexedLabel(key: String(parts[0]), pointer: parts.count == 1 ? "" : String(parts[1]))
  }
}

extension GivenFields {
  /// The job that has `values` and what was typed.
  func job(_ values: FieldValues, isNew: Bool = false) async throws -> Job {
    let stated = try await applied(to: values) { try MomentText.local(.future).read($0, $1).local }
    if isNew { Terminal.warn(StatedJob.warnings(stated)) }
    return try StatedJob.job(stated)
  }

  /// In the API and in manifests, `timeout` is the job's limit, so people expect that of the flag too.
  func warnings(about global: GlobalOptions) -> [String] {
    guard let timeout = global.timeout, self["timeouts.attempt"] == nil else { return [] }
    return [
      "--timeout only limits how long this command waits for the cluster; "
        + "to limit how long the job runs, use --attempt-timeout \(timeout)"
    ]
  }
}

struct JobUpdate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "update",
    abstract: "Change the settings of a job that are given; the others stay.",
    discussion: """
      An empty value, as in --retry-delay '', puts a setting back to its default. --label replaces all
      labels of the job, --env all variables, and so does each flag that may be repeated. --set-env and
      --unset-env change single variables.

      Examples:
        clusterctl job update invoice --payload-schema invoice.json --index-label customer=/customer
        clusterctl job update invoice --retries 5 --retry-delay 30s --keep-failed 90d --memory ''
        clusterctl job update backup --set-env LANG=C --unset-env DEBUG
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Name or id.", completion: Completion.jobs) var job: String
  @OptionGroup var settings: FieldFlags<Updating<JobOptions>>
  @Option(
    help: ArgumentHelp(
      "Set one variable, and keep the others; may be repeated.", valueName: "key=value"))
  var setEnv: [String] = []
  @Option(
    help: ArgumentHelp(
      "Remove one variable, and keep the others; may be repeated.", valueName: "key"))
  var unsetEnv: [String] = []
  @Flag(help: "Check the definition, and change nothing.") var dryRun = false

  /// The fields that the flags change.
  private var paths: [String] {
    let given = settings.given.paths
    return given
      + (setEnv.isEmpty && unsetEnv.isEmpty || given.contains("environment") ? [] : ["environment"])
  }

  func run(on cluster: Cluster) async throws {
    Terminal.warn(settings.given.warnings(about: global))
    let stored: Job = try await cluster.read(Methods.JobService.getJob, GetJobRequest(job: job))
    let changed = try await cluster.update(request(for: stored))
    Terminal.warn(warnings(from: stored, to: changed))
    let fields = paths.joined(separator: ", ")
    Printer(format: cluster.output).object(changed, name: changed.name) {
      if dryRun { return ["job \(changed.name) would be updated: \(fields)"] }
      return changed.version == stored.version && changed.schedule == stored.schedule
        && changed.zone == stored.zone
        ? ["job \(changed.name) unchanged"]
        : ["job \(changed.name) updated to version \(changed.version): \(fields)"]
    }
  }

  func request(for stored: Job) async throws -> UpdateJobRequest {
    let mask = StatedJob.mask(for: paths)
    // An empty mask would replace the whole definition.
    guard !mask.isEmpty else {
      throw Problem("no setting is given", hint: "see clusterctl job update --help", status: .usage)
    }
    let touched = Set(mask.map(\.topLevelField) + ["name"])
    let kept = StatedJob.values(of: stored).filter { touched.contains($0.key.topLevelField) }
    var job = try await settings.given.job(kept)
    job.environment.removeAll { unsetEnv.contains($0.key) }
    for variable in try setEnv.map({ try Label(flag: $0, of: "--set-env") }) {
      job.environment = job.environment.filter { $0.key != variable.key } + [variable]
    }
    return UpdateJobRequest(
      job: job, updateMask: mask, expectedVersion: stored.version, validateOnly: dryRun)
  }

  /// Names what `--env` and `--label` drop, since they look as if they only added something.
  func warnings(from stored: Job, to changed: Job) -> [String] {
    func dropped(_ member: KeyPath<Job, [Label]>, _ path: String, except: [String] = []) -> String?
    {
      guard settings.given[path]?.isEmpty == false else { return nil }
      let kept = changed[keyPath: member].map(\.key) + except
      let names = stored[keyPath: member].map(\.key).filter { !kept.contains($0) }
      return names.isEmpty ? nil : names.joined(separator: ", ")
    }
    let verb = dryRun ? "would remove" : "removed"
    let variables = dropped(\.environment, "environment", except: unsetEnv).map {
      "--env replaces all variables, and \(verb) \($0); --set-env changes one and keeps the others"
    }
    let labels = dropped(\.labels, "labels").map {
      "--label replaces all labels, and \(verb) \($0)"
    }
    let unknown = unsetEnv.filter { name in !stored.environment.contains { $0.key == name } }
    return [variables, labels].compactMap { $0 }
      + unknown.map { "--unset-env: the job has no variable '\($0)'" }
  }
}
