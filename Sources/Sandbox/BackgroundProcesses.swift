import CLinux
import Glibc
import Units

/// What a supervisor needs for attempts that keep their background processes.
///
/// At the end of such an attempt its keeper is released and becomes a *drain*: it stays the parent of
/// the remaining processes and discards their output, whatever becomes of the worker.
struct BackgroundProcesses {
  /// Replaces `SupervisorID.variable`, because the end of the supervisor alone does not make such a
  /// process an orphan.
  static let variable = "CARILLON_BACKGROUND"

  private let supervisor: SupervisorID
  /// Has an entry for each such attempt until it has ended.
  private let runningDirectory: String
  private var userNamespace: Int32?
  /// The children of the supervisor that belong to no attempt, and must not be killed.
  private(set) var drains: Set<Int32> = []

  init(supervisor: SupervisorID, workerDirectory: String) {
    self.supervisor = supervisor
    runningDirectory = workerDirectory + "/unreleased"
  }

  /// Whether `/tmp` is that of a unit with `PrivateTmp=yes`, which systemd deletes at each stop.
  static let hasPrivateTmp = MountTable.current.entries.contains {
    $0.path == "/tmp"
      && String(decoding: $0.root, as: UTF8.self).split(separator: "/")
        .contains { $0.hasPrefix("systemd-private-") }
  }

  /// The command line of this worker's drains.
  var drainTitle: String { "carillon-drain \(supervisor.owner)" }

  // MARK: Attempts that have not ended

  /// Records that the next supervisor has to kill the attempt's processes, if this one is killed.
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

  /// Returns whether the process was a drain.
  mutating func reaped(_ pid: Int32) -> Bool { drains.remove(pid) != nil }

  // MARK: The user namespace

  /// The user namespace that these attempts share under a worker that is not root. A process can inspect
  /// only those in its own namespace, and a watchdog has to find the daemon that its last run started.
  /// Drains hold the namespace open for the next supervisor. Returns nil if there can be none.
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
      // A job can take the title, but cannot leave its user namespace for the supervisor's.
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
