import Functions
import Messages
import Sandbox
import Units

/// Turns a lease into what the supervisor starts: program, environment, files (`docs/handlers.md`).
struct HandlerPlan: Sendable {
  var lease: Lease
  var grant: Grant
  /// The unpacked bundle; nil if the handler belongs to no module.
  var bundle: String?
  var handlers: String?
  var path: String
  var deadline: Monotonic
  var shortPaths = ShortPaths()

  /// The handler's current directory within that of its attempt.
  static let work = "work"

  enum Step: Sendable {
    case start(HandlerStart, warning: String?)
    /// `prepare` follows when the function is compiled.
    case compile(HandlerFunction, Compilations.Request)
  }

  /// Prepares the attempt unless it has to wait for the compiler. Blocks on the disk.
  func firstStep(_ scratch: ScratchSpace, _ store: BundleStore) throws -> Step {
    let program = try program()
    // The worker's own handlers may change at any time, so their launcher compiles them.
    if case .function(let function) = program, function.runtime == .typescript, let bundle {
      let directory = store.compiledDirectory(of: function.file, inBundleAt: bundle)
      return .compile(
        function, Compilations.Request(file: function.file, bundle: bundle, directory: directory))
    }
    return .start(try prepare(program, in: scratch.make(grant.token)), warning: program.warning)
  }

  /// Blocks on the disk.
  func program() throws(HandlerProgram.Refusal) -> HandlerProgram {
    guard lease.secrets.isEmpty else {
      throw HandlerProgram.Refusal(
        description: "the job wants secrets (\(lease.secrets[0].name)), and this worker cannot "
          + "resolve any yet")
    }
    guard let root = bundle ?? handlers else {
      throw HandlerProgram.Refusal(
        description: "the handler '\(name)' belongs to no module, and this worker was given no "
          + "directory of handlers")
    }
    return try HandlerProgram(name, in: root, named: bundle == nil ? root : "the bundle")
  }

  private var name: String { lease.handlerPath.isEmpty ? lease.handler : lease.handlerPath }

  /// Writes payload and config into `scratch` and returns what to start. Blocks on the disk.
  ///
  /// - Parameter compiled: the folder with a TypeScript function's JavaScript, if there is one.
  func prepare(
    _ program: HandlerProgram, compiled: String? = nil, in scratch: String
  ) throws -> HandlerStart {
    let arguments =
      switch program {
      case .command(let arguments, _): arguments
      case .function(let function):
        try Launcher.call(
          function, in: bundle ?? handlers ?? "", compiled: compiled, from: scratch + "/launcher")
      }
    let payload = scratch + "/payload"
    let config = scratch + "/config"
    let work = "\(scratch)/\(HandlerPlan.work)"
    try HostFiles.write(lease.payload, to: payload, mode: 0o600)
    try HostFiles.write(lease.config, to: config, mode: 0o600)
    try HostFiles.makeDirectories(work)
    let environment = environment(
      payload: payload, config: config, work: work,
      temporary: shortPaths.path(to: HandlerPlan.work, in: scratch))
    var start = HandlerStart(
      attempt: grant.token, arguments: arguments, environment: environment, directory: work,
      scratch: scratch, payload: lease.payload, limits: limits, deadline: deadline,
      grace: grant.killGrace)
    start.beyondLease = grant.withoutContact
    return start
  }

  // MARK: Environment

  private func environment(
    payload: String, config: String, work: String, temporary: String
  ) -> [String] {
    var list: [String] = []
    func set(_ name: String, _ value: String) {
      if !value.isEmpty { list.append("\(name)=\(value)") }
    }
    func set(_ name: String, _ time: Instant?) { if let time { set(name, time.description) } }
    set("PATH", path)
    set("HOME", work)
    set("TMPDIR", temporary)
    set("LANG", "C.UTF-8")
    set("TZ", "UTC")
    // Python buffers what it prints into a pipe: a killed handler would have no log.
    set("PYTHONUNBUFFERED", "1")
    set("CARILLON_EXECUTION", lease.execution)
    set("CARILLON_TOKEN", String(lease.token))
    set("CARILLON_ATTEMPT", String(lease.attempt))
    set("CARILLON_MAX_ATTEMPTS", String(lease.maxAttempts))
    set("CARILLON_JOB", lease.job)
    set("CARILLON_MODULE", lease.module)
    set("CARILLON_HANDLER", lease.handler)
    set("CARILLON_QUEUE", lease.queue)
    set("CARILLON_ORIGIN", lease.origin.protoName ?? "")
    set("CARILLON_BUNDLE", bundle ?? "")
    set("CARILLON_PAYLOAD", payload)
    set("CARILLON_CONTENT_TYPE", lease.contentType)
    set("CARILLON_CONFIG", config)
    set("CARILLON_RESULT_FD", "3")
    set("CARILLON_EVENTS_FD", "4")
    set("CARILLON_DEADLINE", lease.deadlineTime)
    set("CARILLON_TIMEOUT_MS", String(grant.timeout.milliseconds))
    set("CARILLON_SCHEDULE", lease.schedule.isEmpty ? lease.due?.schedule ?? "" : lease.schedule)
    set("CARILLON_DUE", lease.due?.dueTime)
    set("CARILLON_JITTERED_DUE", lease.due?.jitteredTime)
    set("CARILLON_RANGE_START", lease.due?.range?.startTime)
    set("CARILLON_RANGE_END", lease.due?.range?.endTime)
    set("CARILLON_PREVIOUS_SUCCESS", lease.due?.previousSuccessTime)
    set("CARILLON_BACKFILL", lease.due?.backfill ?? "")
    set(
      "CARILLON_LAST_OUTCOME",
      lease.lastOutcome == .unspecified ? "" : lease.lastOutcome.protoName ?? "")
    set("CARILLON_LAST_ERROR", String(lease.lastError.prefix(1_000)))
    set("CARILLON_REQUEUED_FROM", lease.requeuedFrom)
    set("CARILLON_PARENT", lease.parent)
    set("CARILLON_EVENT", lease.event)
    set("CARILLON_EVENT_NAME", eventName)
    set("CARILLON_CORRELATION", lease.correlation)
    set("TRACEPARENT", lease.trace?.traceparent ?? "")
    set("TRACESTATE", lease.trace?.tracestate ?? "")
    return list
  }

  /// The payload of a listener is the event that started it.
  private var eventName: String {
    guard lease.eventName.isEmpty, !lease.event.isEmpty else { return lease.eventName }
    return (try? JSON(parsing: lease.payload))?["event"]?.text ?? ""
  }

  private var limits: HandlerLimits {
    var limits = HandlerLimits()
    limits.output = grant.logLimit
    // Without contact nothing is consumed, and a handler that has written this much is blocked.
    limits.unconsumedOutput = grant.withoutContact > .zero ? .mebibytes(4) : .kibibytes(64)
    limits.endsAtOutputLimit = lease.logs?.overflow == .fail
    guard let wanted = lease.resources else { return limits }
    limits.memory = ByteCount(wanted.memoryBytes)
    // Rounded up: a limit below a second is one second.
    if let time = wanted.cpuTime {
      limits.cpuSeconds = UInt64(max(0, time.milliseconds + 999) / 1_000)
    }
    if wanted.processes > 0 { limits.processes = UInt64(wanted.processes) }
    if wanted.openFiles > 0 { limits.openFiles = UInt64(wanted.openFiles) }
    if wanted.fileBytes > 0 { limits.fileSize = ByteCount(wanted.fileBytes) }
    return limits
  }
}
