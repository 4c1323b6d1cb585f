import Functions
import JSONSchema
import Messages
import Sandbox
import Units

/// Turns a lease into the program, environment and files that the supervisor starts (see
/// `docs/reference/handler-interface.md`).
struct HandlerPlan: Sendable {
  var lease: Lease
  var grant: Grant
  /// The directory of the unpacked bundle, or nil if the handler is not part of a module.
  var bundle: String?
  var options: WorkerOptions
  var deadline: Monotonic
  var shortPaths = ShortPaths()
  /// Whether handlers outside a sandbox have their own view of the host's files.
  var hidesFiles = false
  var workspaces: Workspaces?
  /// The values of the lease's secrets, by name.
  var secrets: [String: Bytes] = [:]
  /// Set if the job has a launcher.
  var launcherCall: LauncherCall?
  /// The worker's launchers for functions. If nil, they are written into the attempt's directory.
  var functionLaunchers: LauncherStore?
  /// Whether the attempt runs in the process of an earlier one.
  var hasProcess = false

  /// The name of the handler's working directory within the attempt's directory.
  static let work = "work"

  enum Step: Sendable {
    /// `byteCode` is compiled for later attempts, so that this one does not wait.
    case start(HandlerStart, warning: String?, byteCode: Compilations.Request?)
    /// The function must be compiled before `prepare` is called.
    case compile(HandlerFunction, Compilations.Request)
  }

  /// Prepares the attempt, unless it has to wait for the compiler. Blocks on disk I/O.
  ///
  /// - Parameter found: the result of `program`, if it is already known.
  func firstStep(_ found: HandlerProgram?, _ scratch: ScratchSpace, _ store: BundleStore) throws
    -> Step
  {
    let program = try found ?? program()
    // Files in the handlers directory may change at any time, so the launcher compiles those
    // itself.
    if case .function(let function) = program, function.runtime == .typescript, let bundle {
      let directory = store.compiledDirectory(of: function.file, inBundleAt: bundle)
      return .compile(
        function, Compilations.Request(file: function.file, bundle: bundle, directory: directory))
    }
    var request: Compilations.Request?
    if case .function(let function) = program, function.runtime == .python, let bundle,
      let python = HostProgram("python3", in: options.path)
    {
      let directory = store.compiledDirectory(of: "\(python.identity)", inBundleAt: bundle)
      request = Compilations.Request(file: function.file, bundle: bundle, directory: directory)
    }
    let compiled = request.flatMap { store.isIntact($0.directory) ? $0.directory : nil }
    let (start, warning) = try prepare(program, compiled: compiled, in: scratch.make(grant.token))
    let compiles = compiled == nil && request.map(store.claimByteCode) == true
    return .start(start, warning: warning, byteCode: compiles ? request : nil)
  }

  /// Determines which program to run. Blocks on disk I/O.
  func program() throws(HandlerProgram.Refusal) -> HandlerProgram {
    if let only = options.onlyLauncher, launch.launcher != only || !isCommand {
      throw .init(description: "this worker runs only jobs with the launcher '\(only)'")
    }
    if isCommand { return try commandProgram() }
    guard let root = bundle ?? options.handlers else {
      throw HandlerProgram.Refusal(
        description:
          "handler '\(name)' is not part of a module, and this worker has no handlers directory")
    }
    return try HandlerProgram(name, in: root, named: bundle == nil ? root : "the module")
  }

  /// Whether `program` reads the worker's handlers directory, which may be on a network share.
  var readsHandlersDirectory: Bool { !isCommand && bundle == nil && options.handlers != nil }

  var name: String { lease.handlerPath.isEmpty ? lease.handler : lease.handlerPath }

  /// Writes the payload and config into `scratch`, and returns the process to start. Blocks on disk
  /// I/O.
  ///
  /// - Parameter compiled: the directory with the function's compiled code, if any.
  func prepare(
    _ program: HandlerProgram, compiled: String? = nil, in scratch: String
  ) throws -> (start: HandlerStart, warning: String?) {
    let launch = launch
    let (parameters, payload) = try lease.resolveParameters()
    var start = HandlerStart(
      attempt: grant.token, arguments: try arguments(of: program, compiled, in: scratch),
      environment: [],
      directory: "\(scratch)/\(HandlerPlan.work)", scratch: scratch,
      payload: launch.input.isEmpty ? payload : Bytes(launch.input.utf8), limits: limits,
      deadline: deadline, grace: grant.killGrace)
    start.beyondLease = grant.withoutContact
    start.user = try options.rules.user(of: launch)
    start.sandbox = try options.rules.sandbox(of: lease)
    if launcherCall?.verb == .run { try options.checkVolumes(of: launch) }
    (start.isCommand, start.waitsForBackground) = (isCommand, launch.waitForBackground)
    start.keepsBackground = launch.keepBackground
    start.readable = [bundle, compiled].compactMap(\.self)
    if bundle == nil, !isCommand, let handlers = options.handlers,
      start.sandbox != nil || handlers.isPath(within: options.directory)
    {
      start.readable.append(handlers)
    }
    try writeInput(payload: payload, for: start.user, in: scratch)
    // A plain command starts in another directory and uses the host's /tmp, so it never sees this one.
    let usesWork =
      !isCommand || launch.workspace || launcherCall != nil || start.limits.scratch != .zero
    if usesWork, !hasProcess { try HostFiles.makeDirectories(start.directory) }

    var host = defaultVariables(of: start, in: scratch)
    for one in options.environment { host[one.key] = one.value }
    var variables = launcherCall == nil ? host : [:]
    for one in launch.environment + parameters {
      variables[one.key] = one.value
    }
    variables.merge(attemptVariables(input: inputDirectory(scratch))) { $1 }
    try chooseDirectory(of: &start, home: variables["HOME"] ?? "/")
    var warnings: [String] = []
    if launch.workspace {
      start.writable = try openWorkspace(for: start, warnings: &warnings).map { [$0] } ?? []
      variables["CARILLON_WORKSPACE_LOST"] = warnings.isEmpty ? nil : "1"
      let path = start.writable.first ?? "\(scratch)/\(HandlerPlan.work)"
      variables["CARILLON_WORKSPACE"] = launch.outsideWorkspace ? nil : path
      if start.directoryIsHome { (start.directory, start.directoryIsHome) = (path, false) }
    }
    if case .script = program {
      start.programRole = "script's interpreter"
    } else if isCommand {
      start.programRole = "shell"
    }
    let isFunction = if case .function = program { true } else { false }
    if isFunction, let functionLaunchers { start.readable.append(functionLaunchers.directory) }
    variables["CARILLON_REUSE"] =
      launch.reuse ? try allowReuse(of: &start, program, in: scratch) : nil
    try deliverSecrets(to: &start, &variables, in: scratch, allAsFiles: isFunction)
    if let launcherCall {
      variables = handOver(to: launcherCall, &start, job: variables, host: host, in: scratch)
    }
    // If nothing reads the outputs, the handler's first write creates the file, which costs other
    // handlers nothing. /dev/null would not do, because a root command might move a file over it.
    let outputs = HandlerStart.outputFile(in: scratch)
    variables[FlowStep.outputVariable] = outputs
    // A reused process may serve a step later. It empties the file itself between attempts.
    if launch.collectOutputs || launch.reuse {
      if !hasProcess { try HostFiles.write([], to: outputs, mode: 0o600) }
      start.collectsOutputs = true
    }
    start.environment = variables.map { "\($0)=\($1)" }.sorted()
    let isBlind = hidesFiles && !HostFiles.isRoot && start.sandbox == nil && launcherCall == nil
    let blindTool =
      isBlind ? HostHint.blindTool(in: launch.command, keepsBackground: launch.keepBackground) : nil
    if let blindTool { warnings.append(blindTool) }
    return (start, warnings.isEmpty ? nil : warnings.joined(separator: "; "))
  }

  private func arguments(of program: HandlerProgram, _ compiled: String?, in scratch: String) throws
    -> [String]
  {
    switch program {
    case .command(let arguments): return arguments
    case .script(let interpreter, let text):
      try HostFiles.write(text, to: scratch + "/script", mode: 0o700)
      return interpreter + [scratch + "/script"]
    case .function(let function):
      let store = functionLaunchers ?? LauncherStore(directory: scratch + "/launcher")
      if !hasProcess { try store.prepare() }
      return Launcher.call(
        function, in: bundle ?? options.handlers ?? "", compiled: compiled,
        scratch: scratch, from: store.directory)
    }
  }

  // MARK: Environment

  /// Returns the variables that the worker's settings and the job may override.
  private func defaultVariables(of start: HandlerStart, in scratch: String) -> [String: String] {
    // Python buffers output to a pipe, so a killed handler would otherwise have no log.
    var variables = ["PATH": options.path, "LANG": "C.UTF-8", "PYTHONUNBUFFERED": "1"]
    let user = isCommand || !launch.user.isEmpty ? start.user ?? HostUser.current : nil
    (variables["USER"], variables["LOGNAME"]) = (user?.name, user?.name)
    if isCommand {
      (variables["HOME"], variables["SHELL"]) = (user?.home ?? "/", shell)
      // Otherwise every LVM command warns about file descriptors 3 and 4.
      if !launch.keepBackground { variables["LVM_SUPPRESS_FD_WARNINGS"] = "1" }
    } else {
      (variables["HOME"], variables["TZ"]) = (start.directory, "UTC")
    }
    // A command uses the host's /tmp, so that its next run finds its lock files.
    if start.sandbox != nil {
      variables["TMPDIR"] = "/tmp"
    } else if !isCommand || start.limits.scratch != .zero {
      variables["TMPDIR"] = shortPaths.path(to: HandlerPlan.work, in: scratch)
    }
    return variables
  }

  private func attemptVariables(input: String) -> [String: String] {
    var variables: [String: String] = [:]
    func set(_ name: String, _ value: String) { if !value.isEmpty { variables[name] = value } }
    func set(_ name: String, _ time: Instant?) { if let time { set(name, time.description) } }
    set("CARILLON_EXECUTION", lease.execution)
    set("CARILLON_TOKEN", String(lease.token))
    set("CARILLON_ATTEMPT", String(lease.attempt))
    set("CARILLON_MAX_ATTEMPTS", String(lease.maxAttempts))
    set("CARILLON_IS_LAST_ATTEMPT", lease.isLastAttempt ? "1" : "0")
    set("CARILLON_MAX_RESULT_BYTES", String(lease.resultLimit))
    set("CARILLON_JOB", lease.job)
    set("CARILLON_MODULE", lease.module)
    set("CARILLON_HANDLER", lease.handler)
    set("CARILLON_QUEUE", lease.queue)
    set("CARILLON_ORIGIN", lease.origin.protoName ?? "")
    set("CARILLON_BUNDLE", bundle ?? "")
    set("CARILLON_PAYLOAD", input + "/payload")
    set("CARILLON_CONTENT_TYPE", lease.contentType)
    set("CARILLON_CONFIG", input + "/config")
    if !launch.keepBackground {
      set("CARILLON_RESULT_FD", "3")
      set("CARILLON_EVENTS_FD", "4")
    }
    set("CARILLON_DEADLINE", lease.deadlineTime)
    set("CARILLON_TIMEOUT_MS", String(grant.timeout.milliseconds))
    set("CARILLON_SCHEDULE", lease.schedule.isEmpty ? lease.due?.schedule ?? "" : lease.schedule)
    set("CARILLON_DUE", lease.due?.localText ?? "")
    let offset = lease.due?.utcOffset ?? .zero
    set("CARILLON_JITTERED_DUE", lease.due?.jitteredTime?.description(withOffset: offset) ?? "")
    set("CARILLON_BACKFILL", lease.due?.backfill ?? "")
    set(
      "CARILLON_LAST_OUTCOME",
      lease.lastOutcome == .unspecified ? "" : lease.lastOutcome.protoName ?? "")
    set("CARILLON_LAST_ERROR", String(lease.lastError.prefix(1_000)))
    set("CARILLON_REQUEUED_FROM", lease.requeuedFrom)
    set("CARILLON_PARENT", lease.parent)
    set("CARILLON_RUN", lease.run)
    set("CARILLON_STARTED_BY", lease.startedBy)
    set("CARILLON_STARTED_BY_NAME", lease.startedByName)
    set("CARILLON_STEP", lease.step)
    // Only the cluster can set this variable, which it does for a command on another host.
    let named = launch.environment.last { $0.key == Lease.hostVariable }?.value
    set(Lease.hostVariable, named ?? options.labels.hostLabel)
    for variable in lease.partVariables { variables[variable.key] = variable.value }
    if !lease.children.isEmpty {
      set("CARILLON_CHILDREN", input + "/children")
      set("CARILLON_RESULTS", input + "/results")
    }
    set("CARILLON_EVENT", lease.event)
    set("CARILLON_EVENT_NAME", eventName)
    set("CARILLON_CORRELATION", lease.correlation)
    set("TRACEPARENT", lease.trace?.traceparent ?? "")
    return variables
  }

  /// The name of the event that started the attempt. A listener's payload is that event.
  private var eventName: String {
    guard !lease.event.isEmpty else { return "" }
    return (try? JSON(parsing: lease.payload))?["event"]?.text ?? ""
  }

  private var limits: HandlerLimits {
    var limits = HandlerLimits()
    limits.output = grant.logLimit
    limits.result = ByteCount(lease.resultLimit)
    // No output is consumed while the cluster is unreachable, and the handler blocks once it has
    // written this much.
    limits.unconsumedOutput = grant.withoutContact > .zero ? .mebibytes(4) : .kibibytes(64)
    limits.endsAtOutputLimit = grant.failsAtLogLimit
    if !grant.failsAtLogLimit {
      limits.outputTail = ByteCount(
        AttemptLog.tailBytes(of: grant.logLimit) + UInt64(AttemptLog.maskingContext))
    }
    if isCommand { (limits.fileSize, limits.processes, limits.openFiles) = (.zero, 0, 0) }
    guard let wanted = lease.resources else { return limits }
    limits.cpuPermille = UInt64(wanted.cpuPermille)
    limits.scratch = ByteCount(wanted.scratchBytes)
    limits.memory = ByteCount(wanted.memoryBytes)
    // Round up, so that a limit below one second becomes one second.
    if let time = wanted.cpuTime {
      limits.cpuSeconds = UInt64(max(0, time.milliseconds + 999) / 1_000)
    }
    if wanted.processes > 0 { limits.processes = UInt64(wanted.processes) }
    if wanted.openFiles > 0 { limits.openFiles = UInt64(wanted.openFiles) }
    if wanted.fileBytes > 0 { limits.fileSize = ByteCount(wanted.fileBytes) }
    return limits
  }
}
