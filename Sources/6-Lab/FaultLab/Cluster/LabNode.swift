internal import GRPC
internal import Glibc
internal import Synchronization
internal import Units

/// One node's process, with its disk, log and failpoints.
final class LabNode {
  let name: String
  /// The address that the process listens on. `advertised` is the same address, or that of the
  /// node's proxy.
  let listen: Address
  let advertised: Address
  let disk: LabDisk
  let logPath: String
  var binary: String
  /// The failpoint to arm at the next start only.
  var failpoint: String?
  /// Whether the failpoint of the next start must fire, because the scenario relies on it.
  private var mustEndByFailpoint = false
  /// The failpoint of the last start, if it must fire. Firing ends or stalls the process.
  private var armed: String?
  /// The directory in which the process records what its failpoints did. The first `hitsBegan`
  /// bytes of that record are from earlier starts.
  private var control: String { logPath + ".failpoints" }
  private var hitsBegan = 0
  /// Failpoints of earlier starts that did not fire.
  private var missed: [String] = []
  private(set) var pid: Int32?
  var isPaused = false
  private(set) var starts = 0
  /// The size of the log file at the last start.
  private var logBegan = 0

  init(
    name: String, listen: Address, advertised: Address, disk: LabDisk, binary: String,
    logPath: String
  ) {
    self.name = name
    self.listen = listen
    self.advertised = advertised
    self.disk = disk
    self.binary = binary
    self.logPath = logPath
  }

  var data: String { disk.folder + "/data" }

  /// The thread that runs the replica, which is the first event loop that the process creates.
  var loopThread: Int32? {
    guard let pid else { return nil }
    return System.list("/proc/\(pid)/task").filter {
      System.text("/proc/\(pid)/task/\($0)/comm")?.hasPrefix("NIO-ELT") ?? false
    }.compactMap { Int32($0) }.min()
  }

  /// Arms a failpoint that must fire after the next start.
  func arm(failpoint arming: String) {
    if mustEndByFailpoint, let failpoint { missed.append(failpoint) }
    failpoint = arming
    mustEndByFailpoint = true
  }

  /// Starts the node's process, unless it is running.
  /// - Parameters:
  ///   - prefix: a wrapper program and its arguments, or empty for none.
  ///   - network: the descriptor of the node's network namespace, or -1.
  ///   - excused: the exit statuses that the current faults explain.
  func start(
    _ prefix: [String], _ arguments: [String], environment: [String: String], network: Int32,
    ledger: CleanupLedger?, excused: Set<Int32> = []
  ) throws {
    guard pid == nil, !Namespaces.isEnding.load(ordering: .sequentiallyConsistent) else { return }
    logBegan = System.text(logPath)?.utf8.count ?? 0
    let log = try System.log(logPath)
    defer { System.closeDescriptor(log) }
    var environment = environment
    if let armed, !hasStalled(armed) { missed.append(armed) }
    self.excused = excused
    if let status = failpoint.flatMap(FailpointEnd.init)?.status { self.excused.insert(status) }
    armed = mustEndByFailpoint ? failpoint : nil
    if let failpoint {
      environment["CARILLON_FAILPOINT"] = failpoint
      try System.makeDirectory(control)
      environment["CARILLON_FAILPOINT_CONTROL"] = control
      hitsBegan = hits.utf8.count
    }
    failpoint = nil
    mustEndByFailpoint = false
    let started = try System.spawn(
      prefix + [binary] + arguments, environment: environment, output: log, network: network)
    pid = started
    starts += 1
    isPaused = false
    if let ledger, let time = System.startTime(of: started) {
      try ledger.willMake(.process(started, started: time))
    }
  }

  func signal(_ number: Int32) { if let pid { System.signal(pid, number) } }

  /// Returns the exit status once the process has exited or was killed, or nil while it runs.
  func reap() -> Int32? {
    guard let pid, let status = System.reap(pid) else { return nil }
    self.pid = nil
    if let end = armed.flatMap(FailpointEnd.init), status == end.status { armed = nil }
    isPaused = false
    return status
  }

  /// How a process exited on its own. Whether the exit is excused is decided immediately, because
  /// different statuses are excused after the next start.
  struct End {
    var status: Int32
    var isExcused: Bool
    var lastLogLines: String
  }

  /// Exits that `kill` found and that have not been read yet.
  private var unreadEnds: [End] = []

  /// Returns the exits since the last call, except those that `kill` caused.
  func removeEnds() -> [End] {
    noteEnd()
    defer { unreadEnds = [] }
    return unreadEnds
  }

  private func noteEnd() {
    guard let status = reap() else { return }
    unreadEnds.append(End(status: status, isExcused: isExcused(status), lastLogLines: lastLogLines))
  }

  func kill() { LabNode.kill([self]) }

  /// Kills several nodes at once: sends SIGKILL to all of them before waiting for the first.
  static func kill(_ nodes: [LabNode]) {
    for node in nodes { node.noteEnd() }
    for node in nodes { node.signal(SIGKILL) }
    for node in nodes {
      // This exit must not count as the effect of the failpoint.
      let waits = node.armed
      while node.pid != nil, node.reap() == nil { System.pause(.milliseconds(1)) }
      node.armed = waits
    }
  }

  /// The exit statuses of a node that exits on its own, as listed in `clusterd --help`.
  enum Status {
    static let damaged: Int32 = 65
    static let removed: Int32 = 67
    static let diskFailed: Int32 = 74
  }

  /// The exit statuses that the faults injected since the last start explain.
  private var excused: Set<Int32> = []
  /// Whether one of the node's files was damaged. The node notices when it reads the file, which
  /// may be several tries later.
  private var isDamaged = false

  /// Excuses these exit statuses until the next start.
  func mayEnd(with statuses: Set<Int32>) { excused.formUnion(statuses) }

  func markDamaged() { isDamaged = true }
  /// Records that the damaged files are gone.
  func markUndamaged() { isDamaged = false }

  /// Whether the faults injected into the node explain this exit status.
  func isExcused(_ status: Int32) -> Bool {
    excused.contains(status)
      || isDamaged && (status == Status.damaged || status == Status.diskFailed)
  }

  /// How a failpoint ends its node.
  enum FailpointEnd: Hashable {
    case kill
    case error

    /// Returns nil for a failpoint that only stalls.
    init?(_ arming: String) {
      if arming.hasSuffix("=kill") {
        self = .kill
      } else if arming.hasSuffix("=error") {
        self = .error
      } else {
        return nil
      }
    }

    /// The expected exit status: that of SIGKILL, or that of a node whose disk failed.
    var status: Int32 { self == .kill ? 128 + SIGKILL : Status.diskFailed }
  }

  private var hits: String { System.text(control + "/hits") ?? "" }

  /// Whether this failpoint stalled the last start, according to the process's own record. A
  /// failpoint that ends its process is recognized by the exit status.
  private func hasStalled(_ arming: String) -> Bool {
    guard FailpointEnd(arming) == nil else { return false }
    let point = arming.prefix { $0 != ":" && $0 != "=" }
    return hits.utf8.dropFirst(hitsBegan).split(separator: 10).contains {
      String($0)?.hasPrefix("stall \(point) ") ?? false
    }
  }

  /// Returns a message for each failpoint that should have fired but did not, and clears all
  /// failpoints.
  func removeMissed() -> [String] {
    defer {
      missed = []
      armed = nil
      failpoint = nil
      mustEndByFailpoint = false
    }
    let last = armed.flatMap { hasStalled($0) ? nil : $0 }
    var complaints = (missed + (last.map { [$0] } ?? [])).map {
      "failpoint \($0) of \(name) never fired, so the fault had no effect"
    }
    if mustEndByFailpoint, let failpoint {
      complaints.append(
        """
        failpoint \(failpoint) of \(name) was never armed, because the node was not started \
        afterwards
        """)
    }
    return complaints
  }

  /// Whether the node has started listening since its last start.
  var hasListened: Bool {
    (System.text(logPath) ?? "").utf8.dropFirst(logBegan).split(separator: 10).contains {
      String($0)?.contains("listening") ?? false
    }
  }

  /// The last lines of the node's log.
  var lastLogLines: String {
    let text = System.text(logPath) ?? ""
    let lines = text.split(separator: "\n")
    // Asterisks mark the start of a crash report, which is shown with the stacks of all threads.
    let crash = lines.lastIndex { $0.hasPrefix("*** ") }
    return lines[(crash ?? max(0, lines.count - 8))...].map { "  \($0)" }.joined(separator: "\n")
  }
}
