import Sandbox
import Units

/// Where a worker process runs.
struct WorkerSite: Hashable, Sendable {
  var hostName = ""
  /// A hash of the machine id and the firmware's UUID; empty if the host has neither.
  var machine = ""
  var kernelBootID = ""
  /// The value of `--worker-boot-id`; empty if it is not set.
  var declaredBootID = ""
  var pidNamespace = ""
  var user: UInt32 = 0
  var process = ProcessIdentity(pid: 0, start: 0)
  var directory = ""
}

/// What a worker stores about its session, so that its successor can report a crash.
struct SessionRecord: Hashable, Sendable {
  var session: String
  var workerName: String
  /// The inode of the file that the record was written to.
  var inode: UInt64
  var site: WorkerSite

  /// What a successor can conclude about the processes of the session's attempts.
  enum Conclusion: Hashable, Sendable {
    /// Any that survive are in the successor's own process table.
    case searchProcesses
    case processesGone
    case rebooted
    /// They may still run where the successor cannot see them, for this reason.
    case unknown(String)
  }

  /// - Parameter inode: that of the file which the record was read from.
  /// - Precondition: no process holds the lock of that file.
  func conclusion(at current: WorkerSite, inode: UInt64) -> Conclusion {
    guard inode == self.inode else { return .unknown("the data directory is a copy") }
    guard
      ![site, current].contains(where: { $0.kernelBootID.isEmpty || $0.pidNamespace.isEmpty })
    else { return .unknown("/proc does not show the boot id or the PID namespace") }
    let declaresReboot =
      site.declaredBootID != current.declaredBootID && !site.declaredBootID.isEmpty
      && !current.declaredBootID.isEmpty
    guard site.kernelBootID == current.kernelBootID else {
      guard site.hostName == current.hostName, site.machine == current.machine else {
        return .unknown("the data directory was last used on another machine")
      }
      // A container without a machine id may have moved to another machine together with its volume.
      let isIdentified =
        !current.machine.isEmpty || current.pidNamespace == HostProcesses.hostPIDNamespace
      return isIdentified || declaresReboot ? .rebooted : .unknown(SessionRecord.otherContainer)
    }
    // The process table is better evidence than a declared boot id. If a new namespace has reused the
    // number of the old one, the old one has no processes left.
    if site.pidNamespace == current.pidNamespace {
      return current.user == 0 || current.user == site.user
        ? .searchProcesses : .unknown("its worker ran as another user")
    }
    // The kernel kills all processes of a namespace when the first one ends.
    if site.process.pid == 1 { return .processesGone }
    return declaresReboot ? .rebooted : .unknown(SessionRecord.otherContainer)
  }

  private static let otherContainer =
    "its worker ran in another container; give each start of a container a new --worker-boot-id"
}

/// The stored form is a list of texts, each followed by a zero byte, which no argument or path can
/// contain.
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
