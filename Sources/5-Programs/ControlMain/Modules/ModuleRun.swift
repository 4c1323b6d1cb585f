internal import ArgumentParser
internal import Control
internal import Functions
internal import Messages
internal import Units
internal import Worker

struct ModuleRun: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "run",
    abstract: "Run a module's job or listener locally, without a cluster.",
    discussion: """
      Runs one attempt as a worker would, but as your user and with your PATH. Events that the \
      handler emits are printed instead of published. Exits with status 1 if the attempt does \
      not complete successfully.

      Examples:
        clusterctl module run ./billing invoice --payload '{"customer": 7}'
        clusterctl module run ./vmware on-vm-created --payload @vm.json -o json
        clusterctl module run ./fleet restart --step check --host web1
      """)

  @Argument(help: "The directory that contains module.yaml or module.json.", completion: .directory)
  var directory: String
  @Argument(help: "The job or listener to run. Can be omitted if the manifest has only one job.")
  var job: String?
  @Argument(help: ParameterFlags.valueHelp) var parameters: [String] = []
  @Option(
    help: ArgumentHelp(
      """
      The payload: JSON, @FILE, or @- for standard input. For a listener, this is the payload of \
      the event.
      """, valueName: "json"))
  var payload = ""
  @Option(
    help: ArgumentHelp(
      "The config to use instead of the manifest's: JSON or @FILE.", valueName: "json"))
  var config: String?
  @Option(
    help: ArgumentHelp(
      "The name of the event for a listener (default: the event that it listens to).",
      valueName: "name"))
  var event: String?
  @Option(
    help: ArgumentHelp(
      "The scheduled time that the handler sees (default: now).", valueName: "time"))
  var due: String?
  @Option(
    help: ArgumentHelp(
      "Read the value of one of the job's secrets from a file. Can be repeated.",
      valueName: "name=file")
  )
  var secret: [String] = []
  @Option(
    help: ArgumentHelp(
      "The result of a step that the job depends on. Can be repeated.", valueName: "step=json"))
  var result: [String] = []
  @Option(help: ArgumentHelp("The step to run, if the job has steps.", valueName: "name"))
  var step: String?
  @Option(
    help: ArgumentHelp("The item for a step with forEach: JSON or @FILE.", valueName: "json"))
  var item = ""
  @Option(
    help: ArgumentHelp(
      "The host that the job or step runs for, as in a run on several hosts.", valueName: "name"))
  var host = ""
  @Option(
    name: [.customShort("o"), .customLong("output")],
    help: ArgumentHelp("The output format: table, json or yaml.", valueName: "format"))
  var output = OutputFormat.table

  mutating func validate() throws {
    // The job can be omitted, and its name never contains an equals sign.
    if let first = job, first.contains("=") { (job, parameters) = (nil, [first] + parameters) }
    try ParameterFlags.check(parameters)
  }

  func run() async throws {
    let manifest = try ModuleManifest(in: directory)
    var local = try LocalLease(job: job, of: manifest)
    try local.select(step: step, item: ModuleRun.json(item, "--item"))
    guard event == nil || local.pattern != nil else {
      throw Problem("--event applies only to listeners, not to jobs", status: .usage)
    }
    let now = TimeText.now()
    let parser = MomentText.local(.past, now: now)
    let scheduled = try due.map { try parser.read($0, "--due").local }
    var lease = local.lease(
      payload: try local.payload(ModuleRun.json(payload, "--payload"), adding: parameters),
      config: try config.map { try ModuleRun.json($0, "--config") }, event: event,
      due: scheduled ?? now,
      now: now)
    // The handler sees the date and the time of day that were given.
    if let scheduled, let text = due?.replacing(#/(Z|[+-]\d\d:\d\d)$/#, with: ""),
      case .wall(let wall)? = DurationText.moment(text, now: now)
    {
      lease.due?.utcOffset = wall - scheduled
    }
    lease.host = host
    lease.children = try result.map {
      let given = try Label(flag: $0, of: "--result")
      return ChildResult(
        job: given.key, state: .completed, result: try ModuleRun.json(given.value, "--result"),
        step: given.key)
    }
    if let mistake = manifest.mistakes.first(where: { $0.handler == lease.handler }) {
      throw mistake.problem
    }
    let path = Terminal.variable("PATH") ?? WorkerOptions.defaultPath
    try ModuleRun.checkRuntime(of: lease.handler, in: manifest, path: path)
    let schemas = try EmitterSchemas(of: manifest)
    var attempt = LocalAttempt(
      lease, folder: manifest.root, path: path, secrets: try secrets(of: lease))
    let end: LocalAttempt.End
    Interruption.observe()
    do {
      end = try attempt.run(isCancelled: { Interruption.hasCome }, show: show)
    } catch {
      throw Problem("\(error)", status: .failed)
    }
    try report(schemas.checked(end))
  }

  /// Reads the job's secrets from files, because the cluster gives their values only to workers.
  private func secrets(of lease: Lease) throws(Problem) -> [String: Bytes] {
    var values: [String: Bytes] = [:]
    for text in secret {
      let parts = text.split(separator: "=", maxSplits: 1).map(String.init)
      guard parts.count == 2, lease.secrets.contains(where: { $0.name == parts[0] }) else {
        let names = lease.secrets.map(\.name).joined(separator: ", ")
        throw Problem(
          "--secret must be NAME=FILE, where NAME is one of the job's secrets",
          hint: "the job's secrets: \(names.isEmpty ? "none" : names)", status: .usage)
      }
      do {
        values[parts[0]] = TextFileDecoder.password(try SmallFile.read(parts[1], limit: 64 << 10))
      } catch {
        // Do not print the file name, which may be the secret itself, passed by mistake.
        throw Problem("cannot read the file for --secret \(parts[0]): \(error)", status: .usage)
      }
    }
    if let missing = lease.secrets.first(where: { values[$0.name] == nil }) {
      throw Problem(
        "the job needs the secret \(missing.name)",
        hint: "provide its value with --secret \(missing.name)=FILE", status: .usage)
    }
    // As in `secret set`, remove the trailing newline of a single line.
    return values.mapValues { $0.firstIndex(of: 0x0A) == $0.count - 1 ? Bytes($0.dropLast()) : $0 }
  }

  private static func json(_ text: String, _ flag: String) throws -> Bytes {
    let bytes = try Payload.read(text, as: String(flag.dropFirst(2)))
    if !bytes.isEmpty { try JSONFile.check(bytes, of: flag) }
    return bytes
  }

  private static func checkRuntime(of handler: String, in manifest: ModuleManifest, path: String)
    throws
  {
    var probe = RuntimeProbe(path: path)
    guard
      let runtime = manifest.functions.first(where: { $0.handler == handler })?.function.runtime,
      !probe.has(runtime)
    else { return }
    throw Problem(
      "\(handler) is a \(runtime.rawValue) function, which requires \(runtime.programs) in PATH",
      hint: "on Debian: apt install \(runtime == .python ? "python3" : "nodejs esbuild")",
      status: .unavailable)
  }

  private func show(_ update: LocalAttempt.Update) {
    let text =
      switch update {
      case .line(let line): LogText.line(line)
      case .progress(let percent, let message): "  \(percent) %  \(message)"
      }
    if output == .table || output == .wide {
      Terminal.print(text)
    } else {
      Terminal.printError(text)
    }
  }

  private func report(_ end: LocalAttempt.End) throws {
    let printer = Printer(format: output)
    switch end {
    case .completed(let complete):
      let took = TimeText.duration(complete.report?.duration ?? .zero)
      let result = complete.result.isEmpty ? "" : ", result \(JSONLine.payload(complete.result))"
      printer.tree(
        ModuleRun.tree("COMPLETED", complete.json, ["result", "events"]), name: "COMPLETED"
      ) {
        ["COMPLETED in \(took)\(result)"]
          + complete.events.map { "event \($0.name)  \(JSONLine.payload($0.payload))" }
          + (complete.report?.outputs ?? []).map(\.onOneLine).map {
            LogText.printable("output \($0.key)=\($0.value)")
          }
      }
    case .failed(let fail):
      let state = fail.outcome.protoName ?? "FAILED"
      printer.tree(ModuleRun.tree(state, fail.json, ["error", "exitCode", "signal"]), name: state) {
        ["\(state) after \(TimeText.duration(fail.report?.duration ?? .zero)): \(fail.error)"]
      }
      throw ExitCode(ExitStatus.failed.rawValue)
    }
  }

  /// Returns the state and those fields of the report that are meaningful without a cluster.
  private static func tree(_ state: String, _ report: String, _ keys: [String]) -> JSON {
    let all = try? JSON(parsing: report)
    let outputs = all?["report"]?["outputs"].map { [JSON.Member("outputs", $0)] } ?? []
    return .object(
      [.init("state", .string(state))] + keys.compactMap { key in all?[key].map { .init(key, $0) } }
        + outputs
    )
  }
}
