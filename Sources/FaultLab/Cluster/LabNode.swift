internal import GRPC
internal import Glibc
internal import Synchronization
internal import Units

/// One node's process, and what belongs to it.
final class LabNode {
  let name: String
  /// Where the process listens, and the address that it advertises: the same, or that of a proxy.
  let listen: Address
  let advertised: Address
  let disk: LabDisk
  let logPath: String
  var binary: String
  /// For the next start only.
  var failpoint: String?
  /// Whether the failpoint of the next start must fire, because the scenario counts on it.
  private var mustEndByFailpoint = false
  /// The failpoint of the last start, if it must fire: it then ends or stalls the process.
  private var armed: String?
  /// Where the process records what its failpoints did, and how much of that is from earlier
  /// starts.
  private var control: String { logPath + ".failpoints" }
  private var hitsBegan = 0
  /// Failpoints of earlier starts that did not fire.
  private var missed: [String] = []
  private(set) var pid: Int32?
  var isPaused = false
  private(set) var starts = 0
  /// Size of the log at the last start.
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

  /// Arms a failpoint that must fire after the next start.
  func arm(failpoint arming: String) {
    if mustEndByFailpoint, let failpoint { missed.append(failpoint) }
    failpoint = arming
    mustEndByFailpoint = true
  }

  /// - Parameters:
  ///   - prefix: a program that executes the node's program, with its arguments; or nothing.
  ///   - network: the descriptor of its namespace, or -1.
  ///   - excused: exit statuses that the present faults explain.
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

  /// Its exit status, once it has ended by itself or by a signal; nil while it runs.
  func reap() -> Int32? {
    guard let pid, let status = System.reap(pid) else { return nil }
    self.pid = nil
    if let end = armed.flatMap(FailpointEnd.init), status == end.status { armed = nil }
    isPaused = false
    return status
  }

  /// How a process ended by itself. It is judged at once, because the next start has other excuses.
  struct End {
    var status: Int32
    var isExcused: Bool
    var lastLogLines: String
  }

  /// Ends that `kill` found and nobody has read.
  private var unreadEnds: [End] = []

  /// The ends since the last call, without those that `kill` caused.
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

  /// Sends SIGKILL to all before it waits for the first.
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

  /// Exit statuses of a node that ends by itself, as listed in `clusterd --help`.
  enum Status {
    static let damaged: Int32 = 65
    static let removed: Int32 = 67
    static let diskFailed: Int32 = 74
  }

  /// Exit statuses of this start that are explained by what was done to the node.
  private var excused: Set<Int32> = []
  /// Whether one of its files was damaged. The node notices when it reads the file, which may be
  /// several tries later.
  private var isDamaged = false

  /// Excuses these exit statuses until the next start.
  func mayEnd(with statuses: Set<Int32>) { excused.formUnion(statuses) }

  func markDamaged() { isDamaged = true }
  /// The damaged files are gone.
  func markUndamaged() { isDamaged = false }

  /// Whether what was done to the node explains this exit status.
  func isExcused(_ status: Int32) -> Bool {
    excused.contains(status)
      || isDamaged && (status == Status.damaged || status == Status.diskFailed)
  }

  /// How a failpoint ends its node.
  enum FailpointEnd: Hashable {
    case kill
    case error

    /// Nil for one that only stalls.
    init?(_ arming: String) {
      if arming.hasSuffix("=kill") {
        self = .kill
      } else if arming.hasSuffix("=error") {
        self = .error
      } else {
        return nil
      }
    }

    /// The exit status of the signal, or of a node whose disk failed.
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

  /// Complaints about failpoints that were to fire and did not. Clears all failpoints.
  func removeMissed() -> [String] {
    defer {
      missed = []
      armed = nil
      failpoint = nil
      mustEndByFailpoint = false
    }
    let last = armed.flatMap { hasStalled($0) ? nil : $0 }
    var complaints = (missed + (last.map { [$0] } ?? [])).map {
      "failpoint \($0) of \(name) never fired: the fault did not strike"
    }
    if mustEndByFailpoint, let failpoint {
      complaints.append(
        "failpoint \(failpoint) of \(name) was never armed: the node was not started after it")
    }
    return complaints
  }

  /// Whether it has listened since its last start.
  var hasListened: Bool {
    (System.text(logPath) ?? "").utf8.dropFirst(logBegan).split(separator: 10).contains {
      String($0)?.contains("listening") ?? false
    }
  }

  /// The last lines that it logged.
  var lastLogLines: String {
    let text = System.text(logPath) ?? ""
    return text.split(separator: "\n").suffix(8).map { "  \($0)" }.joined(separator: "\n")
  }
}
