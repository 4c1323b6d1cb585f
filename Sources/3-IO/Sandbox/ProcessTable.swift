import Units

/// Reads /proc for information about processes.
enum ProcessTable {
  struct Entry: Hashable {
    var pid: Int32
    var parent: Int32
    var group: Int32
    var session: Int32
    /// The state letter. `Z` and `X` mean that the main thread has exited.
    var state: UInt8
    /// The start time in clock ticks since boot. Together with the pid, it uniquely identifies a
    /// process.
    var start: UInt64
    /// The number of threads.
    var threads: UInt64
    /// The number of resident pages.
    var resident: UInt64
    /// The size of the address space, in bytes.
    var size: UInt64
    /// Whether the process has not called `execve` since it was forked.
    var isFork: Bool
    /// Whether the process has begun to exit, and so will never return to its program.
    var isExiting = false
    /// The CPU time of the process and of the children that it waited for.
    var cpu: TimeSpan

    var hasMainThread: Bool { state != UInt8(ascii: "Z") && state != UInt8(ascii: "X") }
    /// Whether any thread is alive. `state` describes only the main thread, which may exit before
    /// the others.
    var isAlive: Bool { hasMainThread || threads > 1 }
    /// Whether SIGKILL can have no further effect. The process is either in an uninterruptible
    /// wait, or is exiting and waiting for a thread or a process in its PID namespace that is in
    /// such a wait.
    var isBeyondSignals: Bool { state == UInt8(ascii: "D") || isExiting || !hasMainThread }
  }

  /// The kernel's `PF_FORKNOEXEC`.
  private static let forkFlag: UInt64 = 0x40
  /// The kernel's `PF_EXITING`.
  private static let exitingFlag: UInt64 = 0x4

  /// Returns the entry for a process, or nil if the process does not exist.
  static func entry(_ pid: Int32) -> Entry? {
    guard let bytes = Kernel.contents("/proc/\(pid)/stat", limit: 2_048),
      // The name is in parentheses and may contain any character, including parentheses and spaces.
      let close = bytes.lastIndex(of: UInt8(ascii: ")"))
    else { return nil }
    let fields = bytes[(close + 1)...].split(separator: UInt8(ascii: " "), maxSplits: 22)
      .map { String(decoding: $0, as: UTF8.self) }
    // proc(5) counts fields from 1. The first one here is number 3, the state.
    guard fields.count > 21, let state = fields[0].utf8.first, let parent = Int32(fields[1]),
      let group = Int32(fields[2]), let session = Int32(fields[3]),
      let threads = UInt64(fields[17]),
      let start = UInt64(fields[19]), let resident = Int64(fields[21]),
      let flags = UInt64(fields[6]), let size = UInt64(fields[20])
    else { return nil }
    let ticks = fields[11...14].reduce(Int64(0)) { $0 + (Int64($1) ?? 0) }
    return Entry(
      pid: pid, parent: parent, group: group, session: session, state: state, start: start,
      threads: threads,
      resident: UInt64(max(0, resident)), size: size, isFork: flags & forkFlag != 0,
      isExiting: flags & exitingFlag != 0, cpu: Kernel.clockTick * ticks)
  }

  /// The name that a process gave itself, at most 15 bytes.
  static func name(of pid: Int32) -> String {
    String(
      decoding: Kernel.contents("/proc/\(pid)/comm")?.dropLast() ?? [], as: UTF8.self)
  }

  static func arguments(of pid: Int32) -> [String] {
    (Kernel.contents("/proc/\(pid)/cmdline") ?? []).split(separator: 0)
      .map { String(decoding: $0, as: UTF8.self) }
  }

  static func all() -> [Int32] { Kernel.names(in: "/proc").compactMap { Int32($0) } }

  /// Returns the children of a process, including zombies.
  static func children(of pid: Int32) -> [Int32] {
    var children: [Int32] = []
    for task in Kernel.names(in: "/proc/\(pid)/task") {
      guard let bytes = Kernel.contents("/proc/\(pid)/task/\(task)/children", limit: 1 << 20) else {
        // The kernel lacks these lists, or the task has just ended. Search all processes instead.
        return all().filter { entry($0)?.parent == pid }
      }
      children += String(decoding: bytes, as: UTF8.self).split(separator: " ").compactMap {
        Int32($0)
      }
    }
    return children
  }

  /// Whether `child` is the only child of a single-threaded process. Returns false if the kernel does
  /// not list children.
  static func isOnlyChild(_ child: Int32, of pid: Int32) -> Bool {
    Kernel.contents("/proc/\(pid)/task/\(pid)/children", limit: 64) == Bytes("\(child) ".utf8)
  }

  /// Returns a process and its live descendants, at most `limit` entries in all.
  static func tree(from pid: Int32, limit: Int = 65_536) -> [Entry] {
    var found: [Entry] = []
    var open = [pid]
    while let next = open.popLast(), found.count < limit {
      guard let entry = entry(next) else { continue }
      if entry.isAlive { found.append(entry) }
      open += children(of: next)
    }
    return found
  }

  /// The value of a variable in the environment that a process was started with.
  static func variable(_ name: String, of pid: Int32) -> String? {
    guard let bytes = Kernel.contents("/proc/\(pid)/environ", limit: 1 << 20) else { return nil }
    let wanted = Bytes(name.utf8) + [UInt8(ascii: "=")]
    for item in bytes.split(separator: 0) where item.starts(with: wanted) {
      return String(decoding: item.dropFirst(wanted.count), as: UTF8.self)
    }
    return nil
  }
}

/// Identifies a supervisor by owner, pid and start time. Its handlers and control groups are marked
/// with this ID.
struct SupervisorID: Hashable {
  /// The environment variable that every handler is started with.
  static let variable = "CARILLON_SANDBOX"
  /// The name that CLinux gives to keepers.
  static let keeperName = "carillon-keeper"

  /// A hash of the worker's directory. A supervisor cleans up only after supervisors with the same
  /// owner.
  var owner: String
  var pid: Int32
  var start: UInt64

  static func owner(of directory: String) -> String {
    String(Hash128(of: Bytes(directory.utf8)).description.prefix(16))
  }

  init(directory: String) {
    owner = SupervisorID.owner(of: directory)
    pid = Kernel.processID
    start = ProcessTable.entry(pid)?.start ?? 0
  }

  /// Parses `owner.pid.start`. Anything after another dot is ignored.
  init?(_ text: some StringProtocol) {
    let parts = text.split(separator: ".", omittingEmptySubsequences: false)
    guard parts.count >= 3, let pid = Int32(parts[1]), let start = UInt64(parts[2]) else {
      return nil
    }
    owner = String(parts[0])
    self.pid = pid
    self.start = start
  }

  var groupName: String { ControlGroups.prefix + "\(owner).\(pid).\(start)" }

  func marker(_ attempt: UInt64) -> String { "\(owner).\(pid).\(start).\(attempt)" }

  /// Whether this exact process is still running, as opposed to another process that reuses its
  /// pid.
  var isAlive: Bool {
    guard let entry = ProcessTable.entry(pid) else { return false }
    return entry.isAlive && entry.start == start
  }
}
