import CLinux
import Glibc
import Units

/// The supervisor's state for attempts that keep their background processes.
///
/// When such an attempt ends, its keeper is released and becomes a *drain*. The drain remains the
/// parent of the remaining processes and discards their output, whatever happens to the worker.
struct BackgroundProcesses {
  /// Used instead of `SupervisorID.variable`, because such a process does not count as an orphan
  /// merely because its supervisor has exited.
  static let variable = "CARILLON_BACKGROUND"

  private let supervisor: SupervisorID
  /// A directory with an entry for each such attempt that has not ended yet.
  private let runningDirectory: String
  private var userNamespace: Int32?
  /// The children of the supervisor that belong to no attempt, and must not be killed.
  private(set) var drains: Set<Int32> = []

  init(supervisor: SupervisorID, workerDirectory: String) {
    self.supervisor = supervisor
    runningDirectory = workerDirectory + "/unreleased"
  }

  /// Whether `/tmp` belongs to a unit with `PrivateTmp=yes`. systemd deletes it whenever the unit
  /// stops.
  static let hasPrivateTmp = MountTable.current.entries.contains {
    $0.path == "/tmp"
      && String(decoding: $0.root, as: UTF8.self).split(separator: "/")
        .contains { $0.hasPrefix("systemd-private-") }
  }

  /// The command line of this worker's drains.
  var drainTitle: String { "carillon-drain \(supervisor.owner)" }

  // MARK: Attempts that have not ended

  /// Records that the next supervisor must kill the attempt's processes if this supervisor is
  /// killed.
  func begin(_ attempt: UInt64) throws(Kernel.Failure) {
    _ = Kernel.makeDirectory(runningDirectory)
    let path = "\(runningDirectory)/\(supervisor.marker(attempt))"
    let result = Kernel.makeFile(path, [], mode: 0o600)
    guard result == 0 || result == EEXIST else {
      throw Kernel.Failure(what: "cannot create \(path)", number: result)
    }
  }

  func end(_ attempt: UInt64) {
    _ = Kernel.removeFile("\(runningDirectory)/\(supervisor.marker(attempt))")
  }

  /// The markers of the attempts that had not ended when their supervisor died.
  var orphanedMarkers: Set<String> {
    Set(Kernel.names(in: runningDirectory).filter { OrphanedProcesses.isDead($0, supervisor) })
  }

  func forget(_ markers: Set<String>) {
    for marker in markers { _ = Kernel.removeFile("\(runningDirectory)/\(marker)") }
  }

  // MARK: Drains

  mutating func add(drains pids: some Sequence<Int32>) { drains.formUnion(pids) }

  /// Forgets a reaped process, and returns whether it was a drain.
  mutating func reaped(_ pid: Int32) -> Bool { drains.remove(pid) != nil }

  // MARK: The user namespace

  /// Returns the user namespace that these attempts share on a non-root worker, or nil if none can
  /// be created. It is shared because a process can inspect only processes in its own namespace,
  /// and a watchdog must find the daemon that its last run started. Drains hold the namespace open
  /// for the next supervisor.
  mutating func sharedUserNamespace() -> Int32? {
    if userNamespace == nil { userNamespace = namespaceOfADrain() }
    if userNamespace == nil {
      let made = carillon_make_user_namespace()
      if made >= 0 { userNamespace = made }
    }
    return userNamespace
  }

  private func namespaceOfADrain() -> Int32? {
    guard let own = Kernel.target(ofLink: "/proc/self/ns/user") else { return nil }
    for pid in ProcessTable.all() where ProcessTable.arguments(of: pid) == [drainTitle] {
      // A job can imitate the title, but it cannot move to the supervisor's user namespace.
      let held = "/proc/\(pid)/fd/\(CARILLON_HELD_NAMESPACE)"
      guard Kernel.target(ofLink: "/proc/\(pid)/ns/user") == own,
        Kernel.target(ofLink: held)?.hasPrefix("user:") == true,
        let descriptor = Kernel.open(held)
      else { continue }
      return descriptor
    }
    return nil
  }
}
