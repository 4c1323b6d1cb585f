internal import ArgumentParser
internal import MessageSchema
internal import Messages
internal import Units

/// The flags of `job create` and `job update`. They are derived from the fields of `Job` in `proto/`, so
/// only a field with a syntax of its own is named here.
enum JobOptions: FlagTable {
  static let type = StatedJob.type

  static let rows: [FlagRow] = FieldInfo.job.filter(\.isEditable).flatMap { info -> [FlagRow] in
    switch info.path {
    case "command": [row(for: info), scriptRow(beside: info)]
    case "resources.cpu_permille": [cpuRow(for: info)]
    default: [row(for: info)]
    }
  }

  /// Returns the flag of a job's field, for another message that has the same field.
  static func row(_ path: String) -> FlagRow { row(for: FieldInfo.job(path)) }

  /// Returns the flags of the fields at or inside `paths` for one execution. Their help omits the
  /// defaults, because an execution takes its defaults from its job.
  static func rowsOfExecution(_ paths: String...) -> [FlagRow] {
    FieldInfo.job.filter { $0.isEditable && paths.contains(where: $0.path.isOrIsIn) }
      .map { row(for: $0, showsDefault: false) }
  }

  private static func row(for info: FieldInfo, showsDefault: Bool = true) -> FlagRow {
    var row = FlagRow(info, showsDefault: showsDefault)
    switch info.path {
    case "schedule": row = row.alsoNamed("cron")
    case "retry.multiplier_permille":
      row = multiplierRow(info.path, showsDefault: showsDefault)
      row.group = info.group
    case "module": row.completion = Completion.modules
    case "queue": row.completion = Completion.queues
    case "config": row.help += " Give the JSON itself, or @file."
    // Recipients may also be separated by commas.
    case "notify.to": row.read = nil
    case "placement.required", "placement.preferred":
      row = PlacementFlags.adapting(
        row, canClear: showsDefault || info.path == "placement.preferred")
    case "payload_schema":
      row.help += " Use - to read it from standard input."
      row.completion = .file()
      row.read = { ["payload_schema": .bytes(try schema($0[0]))] }
    case "indexed_labels":
      row.read = { ["indexed_labels": .list(try $0.map { FieldValues(of: try indexedLabel($0)) })] }
    case "secrets":
      row.completion = Secret.completion
      row.help +=
        """
         NAME alone puts the value in the file $CARILLON_SECRETS/NAME. NAME=VAR puts it in the \
        environment variable VAR, NAME=file:VAR puts the file's path in VAR, and NAME=fd:5 passes the \
        value on file descriptor 5.
        """
      row.read = { ["secrets": .list(try $0.map { FieldValues(of: try secret($0)) })] }
    case "steps":
      row.completion = Completion.steps
      row.help = StepFlags.help
      row.read = { ["steps": .list(try StepFlags.steps($0).map { FieldValues(of: $0) })] }
    case "target.wave", "target.wave_percent": row = FlowFlags.adapting(wave: row)
    case "target":
      row.completion = .list(["all", "one"])
      row.read = { try ShortForm.target($0[0]) }
    case let path where Job.switches[path] != nil: row.clearFlag = "unset-" + row.flag
    case "rate": row.read = { try LimitFlags.rate($0[0]) }
    case "pools":
      row.completion = Pool.completion
      row.read = { try LimitFlags.pools($0) }
    case "deduplication":
      row = rule(row, "conflict", FieldInfo.job("deduplication.conflict").choices.map(\.word))
    case "approval": row = rule(row, "by", ["operator", "admin"])
    default: break
    }
    return row
  }

  /// Returns `--cpu`, which takes cores, whereas its field holds thousandths.
  private static func cpuRow(for info: FieldInfo) -> FlagRow {
    var row = FlagRow(
      info.path, "cpu", "The maximum CPU use of an attempt in cores, such as 0.5 or 2.",
      valueName: "cores"
    ) { [path = info.path] texts in
      guard let value = Thousandths.parse(texts[0]) else {
        throw Problem(
          "--cpu: invalid number of cores '\(Table.cut(texts[0], to: 80))'",
          hint: "use a number with at most three decimals, such as 0.5", status: .usage)
      }
      return [path: .number(value)]
    }
    row.group = info.group
    return row
  }

  /// Returns `--retry-multiplier`, which takes a factor, whereas its field holds thousandths.
  static func multiplierRow(_ path: String, showsDefault: Bool = true) -> FlagRow {
    let help = "The factor by which exponential backoff increases each retry delay, from 1 to 100."
    return FlagRow(
      path, "retry-multiplier", help + (showsDefault ? " Default: 2.0." : ""), valueName: "factor"
    ) { texts in
      let parsed = Thousandths.parse(texts[0])
      guard let value = parsed, value == 0 || (1_000...100_000).contains(value) else {
        throw Problem(
          "--retry-multiplier: invalid factor '\(Table.cut(texts[0], to: 80))'",
          hint: "use a number from 1 to 100, such as 1.5", status: parsed == nil ? .usage : .data)
      }
      return [path: .number(value)]
    }
  }

  private static func scriptRow(beside command: FieldInfo) -> FlagRow {
    var row = FlagRow(
      command.path, "script",
      "A script file of up to 64 KiB to store as the command. Use - to read standard input.",
      valueName: "file", completion: .file()
    ) { ["command": .text(try script($0[0]))] }
    row.group = command.group
    return row
  }

  /// Makes the flag of a message field set one enum field in that message. An empty value removes
  /// the whole message.
  private static func rule(_ row: FlagRow, _ field: String, _ words: [String]) -> FlagRow {
    let (path, flag, list) = ("\(row.path).\(field)", row.flag, words.joined(separator: ", "))
    var row = row
    row.help += " One of \(list)."
    (row.valueName, row.completion) = ("choice", .list(words))
    row.read = { texts in
      guard words.contains(texts[0].lowercased()), let kind = type[path]?.kind else {
        throw Problem(
          "--\(flag): invalid value '\(Table.cut(texts[0], to: 80))': use one of \(list)",
          status: .usage)
      }
      return [path: try FieldValue(texts[0], as: kind, for: "--\(flag)")]
    }
    return row
  }

  /// Reads a schema from a file. The name may start with `@`, as for `--config`.
  static func schema(
    _ file: String, removedBy command: String = "clusterctl job update JOB --no-payload-schema"
  )
    throws -> Bytes
  {
    let path = file.hasPrefix("@") ? String(file.dropFirst()) : file
    if path.hasPrefix("{") {
      throw Problem(
        "--payload-schema takes a file name, not JSON",
        hint: "use - to read the schema from standard input", status: .usage)
    }
    guard let bytes = try JSONFile.text(path, limit: 4 << 20) else {
      throw Problem("file \(path) does not exist", status: .missing)
    }
    let name = path == "-" ? "standard input" : path
    guard !bytes.isEmpty else {
      throw Problem(
        "\(name) is empty", hint: "to remove a schema, use '\(command)'",
        status: .data)
    }
    try JSONFile.check(bytes, of: name)
    return bytes
  }

  static func indexedLabel(_ text: String) throws -> IndexedLabel {
    let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    guard !parts[0].isEmpty, parts.count == 1 || parts[1].hasPrefix("/") else {
      throw Problem(
        "invalid --index-label '\(text)'",
        hint: """
          use a key such as customer, or customer=/order/customer to take the value from the \
          payload
          """,
        status: .usage)
    }
    return IndexedLabel(key: String(parts[0]), pointer: parts.count == 1 ? "" : String(parts[1]))
  }

  static func script(_ path: String, instead: String = "use --command") throws -> String {
    guard let bytes = try JSONFile.text(path, limit: 1 << 20) else {
      throw Problem(
        "file \(path) does not exist",
        hint: "to give a command line instead of a file, \(instead)", status: .missing)
    }
    let name = path == "-" ? "standard input" : path
    guard !bytes.isEmpty else { throw Problem("\(name) is empty", status: .data) }
    guard let text = String(validating: bytes, as: UTF8.self), !bytes.contains(0) else {
      throw Problem(
        "\(name) is not valid UTF-8 text",
        hint: "put binary programs in a module, or install them on the host",
        status: .data)
    }
    return text.replacing("\r\n", with: "\n")
  }

  private static func secret(_ text: String) throws -> SecretReference {
    guard let secret = SecretReference(text: text) else {
      throw Problem(
        "--secret takes \(SecretReference.textForms)",
        hint: "for example, --secret db/password=PGPASSWORD",
        status: .usage)
    }
    return secret
  }
}

extension GivenFields {
  /// Returns the job that results from applying the given flags to `values`.
  func job(_ values: FieldValues, isNew: Bool = false) async throws -> Job {
    let stated = try await applied(to: values) { try MomentText.local(.future).read($0, $1).local }
    if isNew { try StatedJob.checkNetwork(stated) }
    return try StatedJob.job(stated)
  }
}

struct JobUpdate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "update",
    abstract: "Change the given settings of a job.",
    discussion: """
      An empty value, such as --retry-delay '', resets a setting to its default. A flag that \
      can be repeated replaces the whole list. To drop existing entries with --label, --env or --with, \
      also give --no-labels, --no-env or --no-launcher-options. To change a single variable, use \
      --set-env or --unset-env. To change \
      a single step, use --set-step or --unset-step. --param is an exception: it adds or replaces one \
      parameter and keeps the others.

      Examples:
        clusterctl job update backup --schedule '0 3 * * *' --zone Europe/Berlin
        clusterctl job update backup --set-env LANG=C --unset-env DEBUG
        clusterctl job update invoice --retries 5 --retry-delay 30s --keep-failed 90d --memory \
      ''
        clusterctl job update invoice --payload-schema invoice.json --index-label \
      customer=/customer
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the job.", completion: Completion.jobs) var job: String
  @OptionGroup var settings: FieldFlags<Updating<JobOptions>>
  @OptionGroup var edition: EditionOption
  @Option(
    help: ArgumentHelp(
      "Set one environment variable and keep the others. Can be repeated.", valueName: "key=value"))
  var setEnv: [String] = []
  @Option(
    help: ArgumentHelp(
      "Remove one environment variable and keep the others. Can be repeated.", valueName: "key"))
  var unsetEnv: [String] = []
  @Option(
    help: ArgumentHelp(
      """
      Replace the step of this name or add it, written as for --step. To drop some of its settings, \
      also give --unset-step. Can be repeated.
      """,
      valueName: "step"))
  var setStep: [String] = []
  @Option(
    help: ArgumentHelp("Remove one step and keep the others. Can be repeated.", valueName: "name"))
  var unsetStep: [String] = []
  @Option(help: ParameterFlags.definitionHelp) var param: [String] = []
  @Option(
    help: ArgumentHelp(
      "Remove one parameter and keep the others. Can be repeated.", valueName: "name"))
  var unsetParam: [String] = []
  @Flag(help: "Validate the change without applying it.") var dryRun = false

  /// The fields that the flags change.
  private var paths: [String] {
    let given = settings.given.paths
    let edits: [(path: String, texts: [String])] = [
      ("environment", setEnv + unsetEnv), ("steps", setStep + unsetStep),
      ("payload_schema", param + unsetParam),
    ]
    return given + edits.filter { !$0.texts.isEmpty && !given.contains($0.path) }.map(\.path)
      + (edition.stated == nil ? [] : ["edition"])
  }

  func run(on cluster: Cluster) async throws {
    let stored: Job = try await cluster.read(Methods.JobService.getJob, GetJobRequest(job: job))
    let update = try await request(for: stored)
    let changed: Job = try await cluster.write(Methods.JobService.updateJob, update)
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
      throw Problem(
        "no settings to change were given",
        hint: "run 'clusterctl job update --help' to see the settings", status: .usage)
    }
    let touched = Set(mask.map(\.topLevelField) + ["name"])
    let kept = StatedJob.values(of: stored).filter { touched.contains($0.key.topLevelField) }
    var job = try await settings.given.job(kept)
    job.edition = edition.stated
    job.environment.removeAll { unsetEnv.contains($0.key) }
    for variable in try setEnv.map({ try Label(flag: $0, of: "--set-env") }) {
      job.environment = job.environment.filter { $0.key != variable.key } + [variable]
    }
    // A job has only one kind of work, so steps would silently replace its command or handler.
    guard setStep.isEmpty || !job.steps.isEmpty else {
      throw Problem(
        "--set-step: job \(stored.name) has no steps",
        hint: "to replace its command or handler with steps, use --step", status: .usage)
    }
    job.steps = try StepFlags.steps(job.steps, setting: setStep, unsetting: unsetStep)
    job.payloadSchema = try ParameterFlags.schema(
      job.payloadSchema, setting: param, removing: unsetParam)
    try checkRemovals(from: stored, in: job)
    if !param.isEmpty { try ParameterFlags.checkChoices(from: stored, to: job, except: unsetParam) }
    return UpdateJobRequest(
      job: job, updateMask: mask, expectedVersion: stored.version, validateOnly: dryRun)
  }

  /// `--env`, `--label` and `--with` look as if they only add values, so they remove none unasked.
  private func checkRemovals(from stored: Job, in job: Job) throws(Problem) {
    let changesLauncher = paths.contains("launcher") && job.launcher != stored.launcher
    for (path, old, new) in [
      ("environment", stored.environment.filter { !unsetEnv.contains($0.key) }, job.environment),
      ("labels", stored.labels, job.labels),
      ("launcher_options", changesLauncher ? [] : stored.launcherOptions, job.launcherOptions),
    ] {
      let lost = old.map(\.key).filter { key in !new.contains { $0.key == key } }
      guard !lost.isEmpty, let row = settings.given.rowWithoutClearFlag(for: path) else { continue }
      let keep = path == "environment" ? "use --set-env instead" : "repeat them"
      throw Problem(
        "--\(row.flag) replaces the whole list, and would remove \(lost.joined(separator: ", "))",
        hint: "to keep them, \(keep); to remove them, add --\(row.clearFlag ?? "")", status: .usage)
    }
  }

  func warnings(from stored: Job, to changed: Job) -> [String] {
    let verb = dryRun ? "would remove" : "removed"
    let unknown = unsetEnv.filter { name in !stored.environment.contains { $0.key == name } }
    let kept = (changed.parameters?.names ?? []) + unsetParam
    let lost = (stored.parameters?.names ?? []).filter { !kept.contains($0) }.joined(
      separator: ", ")
    let parameters =
      lost.isEmpty ? nil : "changing the payload schema \(verb) these parameters: \(lost)"
    return [parameters].compactMap { $0 }
      + unknown.map { "--unset-env: the job has no variable '\($0)'" }
  }
}
