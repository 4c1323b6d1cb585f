import Glibc

/// Identifies a process within one boot and one PID namespace, even if its pid is reused.
public struct ProcessIdentity: Hashable, Sendable {
  public var pid: Int32
  /// The start time in clock ticks since boot, or 0 if the process had already exited.
  public var start: UInt64

  public init(pid: Int32, start: UInt64) {
    self.pid = pid
    self.start = start
  }

  /// Identifies the process that currently has this pid.
  public init(_ pid: Int32) { self.init(pid: pid, start: ProcessTable.entry(pid)?.start ?? 0) }
}

/// Looks for the processes of a worker that ran earlier on this host. The calls read /proc, and may
/// block.
public enum HostProcesses {
  /// The name of this process's PID namespace, or empty if /proc does not show it.
  public static var pidNamespace: String { Kernel.target(ofLink: "/proc/self/ns/pid") ?? "" }
  /// The kernel gives the host's own PID namespace this fixed number.
  public static let hostPIDNamespace = "pid:[4026531836]"

  public static var userID: UInt32 { geteuid() }

  /// Returns a process that may still belong to an earlier worker or to one of its attempts, or nil
  /// if there is none. That worker must have run in this PID namespace since the last boot.
  ///
  /// - Parameters:
  ///   - directory: the worker's directory, exactly as it was given to its supervisor.
  ///   - handlers: the first process of each attempt that was running. Each is a session leader, so
  ///     its session reveals descendants that have no keeper, control group or environment marker.
  public static func survivor(
    of worker: ProcessIdentity, directory: String, handlers: [ProcessIdentity]
  ) -> Int32? {
    let alive = ProcessTable.all().compactMap(ProcessTable.entry).filter(\.isAlive)
    // The pid of a session leader is not reused while the session exists, so a reused pid means
    // that the session has ended.
    let sessions = handlers.filter { handler in
      !alive.contains { $0.pid == handler.pid && $0.start != handler.start }
    }.map(\.pid)
    let own = SupervisorID(directory: directory)
    let background = BackgroundProcesses(supervisor: own, workerDirectory: directory)
    // A run may have finished and left background processes just before its worker could record
    // that.
    let drains = alive.filter {
      !sessions.isEmpty && $0.isFork
        && ProcessTable.arguments(of: $0.pid) == [background.drainTitle]
    }
    let released = Set(drains.flatMap { ProcessTable.tree(from: $0.pid).map(\.pid) })
    let found = alive.first {
      ProcessIdentity(pid: $0.pid, start: $0.start) == worker
        || sessions.contains($0.session) && !released.contains($0.pid)
        || isOtherSupervisor($0, of: directory)
    }
    if let found { return found.pid }
    // Check for orphans last, because a process counts as an orphan only after its supervisor has
    // exited.
    return OrphanedProcesses.found(own, background.orphanedMarkers).first
  }

  /// Whether the process is a supervisor for `directory` that another worker started.
  private static func isOtherSupervisor(_ entry: ProcessTable.Entry, of directory: String) -> Bool {
    // Forks of a supervisor have the same arguments.
    guard !entry.isFork, entry.parent != Kernel.processID else { return false }
    let arguments = ProcessTable.arguments(of: entry.pid)
    return arguments.dropFirst().starts(with: [SupervisorMain.argument, directory])
  }
}
