import Sandbox
import Units

/// Identifies the machine, container and process in which a worker runs.
struct WorkerSite: Hashable, Sendable {
  var hostName = ""
  /// A hash of the machine ID and the firmware's UUID, or empty if the host has neither.
  var machine = ""
  var kernelBootID = ""
  /// The value of `--worker-boot-id`; empty if it is not set.
  var declaredBootID = ""
  var pidNamespace = ""
  var user: UInt32 = 0
  var process = ProcessIdentity(pid: 0, start: 0)
  var directory = ""
}

/// The record that a worker stores about its session, so that the next worker can report a crash.
struct SessionRecord: Hashable, Sendable {
  var session: String
  var workerName: String
  /// The inode of the file that the record was written to.
  var inode: UInt64
  var site: WorkerSite

  /// The conclusion that the next worker can draw about the processes of the session's attempts.
  enum Conclusion: Hashable, Sendable {
    /// Any surviving processes are visible in the new worker's process table.
    case searchProcesses
    case processesGone
    case rebooted
    /// The processes may still be running where the new worker cannot see them, for the given
    /// reason.
    case unknown(String)
  }

  /// - Parameter inode: the inode of the file that the record was read from.
  /// - Precondition: no process holds the lock on that file.
  func conclusion(at current: WorkerSite, inode: UInt64) -> Conclusion {
    guard inode == self.inode else { return .unknown("the data directory is a copy") }
    guard
      ![site, current].contains(where: { $0.kernelBootID.isEmpty || $0.pidNamespace.isEmpty })
    else { return .unknown("/proc does not show the boot ID or the PID namespace") }
    let declaresReboot =
      site.declaredBootID != current.declaredBootID && !site.declaredBootID.isEmpty
      && !current.declaredBootID.isEmpty
    guard site.kernelBootID == current.kernelBootID else {
      guard site.hostName == current.hostName, site.machine == current.machine else {
        return .unknown("the data directory was last used on another machine")
      }
      // A container without a machine ID may have moved to another machine together with its
      // volume.
      let isIdentified =
        !current.machine.isEmpty || current.pidNamespace == HostProcesses.hostPIDNamespace
      return isIdentified || declaresReboot ? .rebooted : .unknown(SessionRecord.otherContainer)
    }
    // The process table is better evidence than a declared boot ID. If a new namespace has reused
    // the old namespace's number, the old namespace has no processes left.
    if site.pidNamespace == current.pidNamespace {
      return current.user == 0 || current.user == site.user
        ? .searchProcesses : .unknown("the previous worker ran as a different user")
    }
    // The kernel kills all processes in a PID namespace when its first process exits.
    if site.process.pid == 1 { return .processesGone }
    return declaresReboot ? .rebooted : .unknown(SessionRecord.otherContainer)
  }

  private static let otherContainer =
    """
    the previous worker ran in another container; pass a new --worker-boot-id each time the \
    container starts
    """
}

/// A record is stored as a list of strings. Each is terminated by a zero byte, which no argument or
/// path can contain.
extension SessionRecord {
  private static let format = "carillon-session-1"

  func encoded() -> Bytes {
    let fields = [
      SessionRecord.format, session, workerName, String(inode), site.hostName, site.machine,
      site.kernelBootID, site.declaredBootID, site.pidNamespace, String(site.user),
      String(site.process.pid), String(site.process.start), site.directory,
    ]
    return fields.flatMap { Bytes($0.utf8) + [0] }
  }

  /// Returns nil if the bytes are incomplete or have another format.
  init?(_ bytes: Bytes) {
    let fields = bytes.split(separator: 0, omittingEmptySubsequences: false).map {
      String(decoding: $0, as: UTF8.self)
    }
    guard fields.count == 14, fields[0] == SessionRecord.format, fields[13].isEmpty,
      let inode = UInt64(fields[3]), let user = UInt32(fields[9]), let pid = Int32(fields[10]),
      let start = UInt64(fields[11])
    else { return nil }
    let site = WorkerSite(
      hostName: fields[4], machine: fields[5], kernelBootID: fields[6], declaredBootID: fields[7],
      pidNamespace: fields[8], user: user, process: ProcessIdentity(pid: pid, start: start),
      directory: fields[12])
    self.init(session: fields[1], workerName: fields[2], inode: inode, site: site)
  }
}
