import Messages
import Sandbox
import Units

/// Decides which processes of jobs with `reuse` are kept, and which attempt gets which process. This is a
/// pure value.
///
/// The supervisor knows a process by the token of its first attempt, called its number, whereas
/// `WorkerState` knows only attempts. The pool translates the commands and reports between them.
struct ProcessPool: Sendable {
  /// The code that a process has loaded.
  struct Key: Hashable, Sendable {
    var job: String
    var version: UInt64
    var bundle: String
  }

  /// Everything else that is fixed when a process starts, and so must be the same for all its attempts.
  struct Setup: Equatable, Sendable {
    private var start: HandlerStart
    private let config: Bytes
    private let masking: MaskingPolicy?

    /// `start.secretFiles` has all secrets of a function.
    init(_ start: HandlerStart, _ lease: Lease) {
      var fixed = start
      (fixed.attempt, fixed.permit, fixed.deadline, fixed.payload) = (0, 0, .zero, [])
      (fixed.arguments, fixed.environment, fixed.readable) = ([], [], [])
      (self.start, config, masking) = (fixed, lease.config, lease.masking)
    }

    var memoryLimit: UInt64 { start.limits.memory.rawValue }
  }

  enum Effect: Equatable, Sendable {
    case send(SupervisorCommand)
    case report(SupervisorReport)
    /// The attempt's function was not called, and the attempt needs another process.
    case restart(token: UInt64)
    case removeFiles(process: UInt64)
  }

  private struct Process: Sendable {
    enum Stage: Equatable {
      case reserved, called, working, returned, idle, ending
    }

    let key: Key
    let setup: Setup
    var environment: [String]
    /// The time from which the process gets no more attempts.
    var expiry: Monotonic
    var token: UInt64?
    var stage = Stage.working
    var attempts = 1
    var idleSince = Monotonic.zero
    /// The memory after the first and after the latest attempt.
    var firstMemory: UInt64?
    var memory: UInt64 = 0
  }

  static let maxIdleTime = TimeSpan.minutes(1)
  /// These two bound slow leaks, and the time until a process sees an upgraded runtime.
  static let maxAge = TimeSpan.minutes(60)
  static let maxAttempts = 10_000
  /// Files in the handlers directory change without a new version of the job.
  static let maxAgeWithoutBundle = TimeSpan.minutes(1)

  private let maxIdle: Int
  private let maxIdleMemory: ByteCount
  private var processes: [UInt64: Process] = [:]
  /// The number of each attempt's process, by token. A reserved process may have ended since.
  private var numbers: [UInt64: UInt64] = [:]

  init(slots: Int, hostMemory: ByteCount) {
    // The supervisor runs at most 1,024 processes, including compilers.
    maxIdle = max(1, min(max(16, slots), 1_000 - slots))
    maxIdleMemory = ByteCount(hostMemory.rawValue / 4)
  }

  var all: [UInt64] { Array(processes.keys) }
  var bundles: [String] { processes.values.map(\.key.bundle).filter { !$0.isEmpty } }
  func contains(_ number: UInt64) -> Bool { processes[number] != nil }
  func number(for token: UInt64) -> UInt64? { numbers[token] }

  // MARK: Starting

  /// Reserves the process that was idle for the shortest time, so that surplus ones reach their timeout.
  @discardableResult
  mutating func reserve(for lease: Lease, now: Monotonic) -> Bool {
    guard let key = Key(lease) else { return false }
    if numbers[lease.token] != nil { return true }
    let usable = processes.lazy.filter {
      $0.value.stage == .idle && $0.value.key == key && now < $0.value.expiry
    }
    guard let number = usable.max(by: { $0.value.idleSince < $1.value.idleSince })?.key else {
      return false
    }
    processes[number]?.stage = .reserved
    processes[number]?.token = lease.token
    numbers[lease.token] = number
    return true
  }

  /// Starts an attempt in its reserved process, or else in a new one.
  mutating func start(_ start: HandlerStart, _ lease: Lease, now: Monotonic) -> [Effect] {
    guard let key = Key(lease) else { return [.send(.start(start))] }
    let (token, setup) = (lease.token, Setup(start, lease))
    guard let number = numbers[token] else {
      let outdated = retire {
        $0.key.job == key.job && $0.key != key && $0.key.version <= key.version
      }
      let age = key.bundle.isEmpty ? ProcessPool.maxAgeWithoutBundle : ProcessPool.maxAge
      processes[token] = Process(
        key: key, setup: setup, environment: start.environment, expiry: now + age, token: token)
      numbers[token] = token
      return outdated + [.send(.start(start))]
    }
    guard let process = processes[number], process.setup == setup else {
      return retire { $0.key == key && $0.setup != setup } + restart(token)
    }
    processes[number]?.stage = .called
    processes[number]?.attempts += 1
    processes[number]?.environment = start.environment
    let changes = ProcessPool.changes(from: process.environment, to: start.environment)
    var call = HandlerCall(
      process: number, variables: changes, payload: start.payload, deadline: start.deadline)
    call.permit = start.permit
    return [.send(.call(call))]
  }

  /// Gives up the process that is reserved for an attempt.
  mutating func restart(_ token: UInt64) -> [Effect] {
    let number = numbers.removeValue(forKey: token)
    return (number.map { end($0) } ?? []) + [.restart(token: token)]
  }

  /// Only changes are sent, so that the variables which a module has set during its import remain.
  private static func changes(from old: [String], to new: [String]) -> [String] {
    func name(_ entry: String) -> Substring {
      Substring(entry.utf8.prefix { $0 != UInt8(ascii: "=") })
    }
    var earlier = Dictionary(old.map { (name($0), $0) }) { $1 }
    let changed = new.filter {
      earlier.removeValue(forKey: name($0))?.utf8.elementsEqual($0.utf8) != true
    }
    return changed + earlier.keys.map(String.init).sorted()
  }

  // MARK: Translating

  /// Returns the command for the supervisor, or nil if the attempt no longer has its process.
  mutating func translate(_ command: SupervisorCommand) -> SupervisorCommand? {
    switch command {
    case .start, .call, .lease: return command
    case .terminate(let token, let grace):
      guard let number = target(of: token) else { return nil }
      processes[number]?.expiry = .zero
      return .terminate(attempt: number, grace: grace)
    case .extend(let token, let time):
      return target(of: token).map { .extend(attempt: $0, deadline: time) }
    case .outputConsumed(let token, let bytes):
      return target(of: token).map { .outputConsumed(attempt: $0, bytes: bytes) }
    }
  }

  private func target(of token: UInt64) -> UInt64? {
    numbers[token] ?? (contains(token) ? nil : token)
  }

  mutating func receive(_ report: SupervisorReport) -> [Effect] {
    guard let number = report.attempt, var process = processes[number] else {
      return [.report(report)]
    }
    if case .started = report, process.stage == .called { process.stage = .working }
    var effects: [Effect] = []
    if let token = process.token, process.stage == .working {
      effects = [.report(report.about(token))]
    }
    switch report {
    case .ended(let exit) where exit.idleMemory != nil:
      guard let token = process.token, let memory = exit.idleMemory else { break }
      (process.stage, process.memory) = (.returned, memory.rawValue)
      process.firstMemory = process.firstMemory ?? process.memory
      guard memory > maxIdleMemory else { break }
      let message =
        "the process is not reused, because it takes over a quarter of the host's memory"
      effects.insert(.report(.warning(attempt: token, message: message)), at: 0)
      process.expiry = .zero
    case .ended, .refused:
      processes[number] = nil
      if let token = process.token, process.stage == .called {
        effects = ProcessPool.explain(report, to: token) + restart(token)
      }
      return [.removeFiles(process: number)] + effects
    default: break
    }
    processes[number] = process
    return effects
  }

  /// Without this warning, a job whose every process dies would only seem slow.
  private static func explain(_ report: SupervisorReport, to token: UInt64) -> [Effect] {
    guard case .ended(let exit) = report, exit.exitCode > 0 || exit.reason == .terminated else {
      return []
    }
    let message = """
      starting a new process, because the reused one \(exit.exitCode > 0 ? "failed" : "was killed") \
      before this attempt: check whether the function leaves unfinished work or unremovable files
      """
    return [.report(.warning(attempt: token, message: message))]
  }

  // MARK: Ending

  /// Keeps or ends the process of an attempt that is over.
  mutating func release(_ token: UInt64, now: Monotonic) -> [Effect] {
    guard let number = numbers.removeValue(forKey: token), let process = processes[number] else {
      return []
    }
    // A leak must not build up until some later attempt fails at the memory limit.
    let limit = process.setup.memoryLimit
    let hasGrown = limit > 0 && process.memory > (process.firstMemory ?? 0) / 2 + limit / 2
    guard process.stage == .returned || process.stage == .reserved, now < process.expiry,
      process.attempts < ProcessPool.maxAttempts, !hasGrown
    else { return end(number) }
    processes[number]?.stage = .idle
    processes[number]?.token = nil
    processes[number]?.idleSince = now
    return evict()
  }

  /// Ends the idle processes now, and the others after their attempts.
  mutating func drain() -> [Effect] { retire { _ in true } }

  /// Forgets all processes, because their supervisor has exited. Reservations then lead to restarts.
  mutating func removeAll() { processes = [:] }

  private mutating func retire(where isOutdated: (Process) -> Bool) -> [Effect] {
    var effects: [Effect] = []
    for number in processes.filter({ isOutdated($0.value) }).keys.sorted() {
      processes[number]?.expiry = .zero
      if processes[number]?.stage == .idle { effects += end(number) }
    }
    return effects
  }

  /// Ends the processes that have been idle for the longest time, until the rest are within the limits.
  private mutating func evict() -> [Effect] {
    let idle = processes.compactMap { number, process in
      process.stage == .idle
        ? (since: process.idleSince, number: number, memory: process.memory) : nil
    }
    var (effects, memory) = ([Effect](), UInt64(0))
    for (index, process) in idle.sorted(by: >).enumerated() {
      memory += process.memory
      if index >= maxIdle || memory > maxIdleMemory.rawValue { effects += end(process.number) }
    }
    return effects
  }

  private mutating func end(_ number: UInt64) -> [Effect] {
    processes[number]?.stage = .ending
    processes[number]?.token = nil
    return contains(number) ? [.send(.terminate(attempt: number, grace: .zero))] : []
  }
}

extension ProcessPool.Key {
  /// Returns nil if the job does not reuse its processes.
  fileprivate init?(_ lease: Lease) {
    guard let launch = lease.launch, launch.reuse else { return nil }
    self.init(job: launch.jobId, version: lease.jobVersion, bundle: lease.bundle)
  }
}

extension SupervisorReport {
  var attempt: UInt64? {
    switch self {
    case .ready: nil
    case .ended(let exit): exit.attempt
    case .started(let number, _), .refused(let number, _), .warning(let number, _),
      .output(let number, _, _, _, _), .skipped(let number, _, _), .waiting(let number, _):
      number
    }
  }

  fileprivate func about(_ token: UInt64) -> SupervisorReport {
    switch self {
    case .ready: return self
    case .started(_, let pid): return .started(attempt: token, pid: pid)
    case .refused(_, let message): return .refused(attempt: token, message: message)
    case .warning(_, let message): return .warning(attempt: token, message: message)
    case .output(_, let stream, let offset, let time, let bytes):
      return .output(attempt: token, stream: stream, offset: offset, at: time, bytes: bytes)
    case .skipped(_, let stream, let bytes):
      return .skipped(attempt: token, stream: stream, bytes: bytes)
    case .waiting(_, let processes): return .waiting(attempt: token, processes: processes)
    case .ended(var exit):
      exit.attempt = token
      return .ended(exit)
    }
  }
}
