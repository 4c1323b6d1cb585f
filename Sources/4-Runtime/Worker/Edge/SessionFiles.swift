import Messages
import Sandbox
import Units

/// Manages the `sessions` subdirectory of a worker's directory. The functions block on disk I/O.
///
/// Each session has a `SessionRecord` in a file `NAME`, which its worker keeps locked. An empty
/// file `NAME.TOKEN.PID.START` represents the handler of a running attempt that has
/// `without_contact` set.
struct SessionFiles: Sendable {
  /// The result of examining an earlier worker's session.
  enum Finding: Sendable {
    case crashed(CloseSessionRequest)
    /// A process of the session is still running. The text identifies it.
    case running(String)
    /// The session's state cannot be determined, for the given reason.
    case unknown(session: String, reason: String)
    case unreadable
  }

  /// Records accumulate only while the cluster does not accept the reports, or while a process survives.
  private static let maxRecords = 16

  let site: WorkerSite
  let folder: String

  init(directory: String, declaredBootID: String?, subdirectory: String = "sessions") {
    folder = "\(directory)/\(subdirectory)"
    func text(_ path: String) -> String {
      let bytes = HostFiles.contents(path, limit: 256) ?? []
      return String(decoding: bytes.filter { $0 > 0x20 }, as: UTF8.self)
    }
    let machine = text("/etc/machine-id") + text("/sys/class/dmi/id/product_uuid")
    site = WorkerSite(
      hostName: HostFiles.hostName,
      machine: machine.isEmpty ? "" : Hash128(of: Bytes(machine.utf8)).description,
      kernelBootID: text("/proc/sys/kernel/random/boot_id"), declaredBootID: declaredBootID ?? "",
      pidNamespace: HostProcesses.pidNamespace, user: HostProcesses.userID,
      process: ProcessIdentity(HostFiles.processID), directory: directory)
  }

  // MARK: The worker's own session

  /// Stores a record durably, because it must survive a power failure. The record stays locked for
  /// as long as the returned file exists.
  func create(_ name: String, session: String, workerName: String) throws -> LockedFile? {
    try HostFiles.makeDirectories(folder)
    guard let file = try LockedFile("\(folder)/\(name)", creating: true) else { return nil }
    let record = SessionRecord(
      session: session, workerName: workerName, inode: file.inode, site: site)
    try file.write(record.encoded())
    try HostFiles.sync(folder)
    try HostFiles.sync(site.directory)
    return file
  }

  /// Records a running handler. The file need not be durable, because no process survives a power
  /// failure.
  func addHandler(_ pid: Int32, token: UInt64, to name: String) throws {
    let path = "\(folder)/\(name).\(token).\(pid).\(ProcessIdentity(pid).start)"
    try HostFiles.write([], to: path, mode: 0o600)
  }

  func removeHandler(token: UInt64, from name: String) {
    removeAll(startingWith: "\(name).\(token).")
  }

  /// Removes a session's files. The record goes first, because a record without its handler files
  /// would be incomplete evidence.
  func remove(_ name: String) {
    try? HostFiles.remove("\(folder)/\(name)")
    removeAll(startingWith: name + ".")
  }

  private func removeAll(startingWith prefix: String) {
    for name in HostFiles.names(in: folder) where name.hasPrefix(prefix) {
      try? HostFiles.remove("\(folder)/\(name)")
    }
  }

  // MARK: Earlier sessions

  /// Returns the names of the newest records, and removes the others.
  func newestRecords() -> [String] {
    let names = HostFiles.names(in: folder).filter { !$0.contains(".") }
      .map { (time: HostFiles.modificationTime("\(folder)/\($0)") ?? .epoch, name: $0) }
      .sorted { $0 > $1 }.map(\.name)
    for name in names.dropFirst(SessionFiles.maxRecords) { remove(name) }
    return Array(names.prefix(SessionFiles.maxRecords))
  }

  func isComplete(_ name: String) -> Bool {
    HostFiles.contents("\(folder)/\(name)", limit: 8_192).flatMap { SessionRecord($0) } != nil
  }

  func examine(_ name: String) -> Finding {
    let opened: LockedFile?
    do { opened = try LockedFile("\(folder)/\(name)", creating: false) } catch {
      return .unreadable
    }
    guard let file = opened else { return .running("another worker is using \(site.directory)") }
    guard let record = SessionRecord(file.read()) else { return .unreadable }
    switch record.conclusion(at: site, inode: file.inode) {
    case .unknown(let reason): return .unknown(session: record.session, reason: reason)
    case .rebooted: return .crashed(record.report(.rebooted))
    case .processesGone: return .crashed(record.report(.processesGone))
    case .searchProcesses:
      let survivor = HostProcesses.survivor(
        of: record.site.process, directory: record.site.directory, handlers: handlers(of: name))
      guard let survivor else { return .crashed(record.report(.processesGone)) }
      return .running("process \(survivor) of session \(record.session) still exists")
    }
  }

  private func handlers(of name: String) -> [ProcessIdentity] {
    HostFiles.names(in: folder).compactMap { file in
      let parts = file.split(separator: ".")
      guard parts.count == 4, parts[0] == name, let pid = Int32(parts[2]),
        let start = UInt64(parts[3])
      else { return nil }
      return ProcessIdentity(pid: pid, start: start)
    }
  }
}

extension SessionRecord {
  fileprivate func report(_ evidence: CrashReport.Evidence) -> CloseSessionRequest {
    var request = CloseSessionRequest(session: session)
    request.reason = evidence == .rebooted ? "the host rebooted" : "the worker restarted"
    request.crash = CrashReport(
      evidence: evidence, name: workerName, host: site.hostName,
      process: UInt32(clamping: site.process.pid))
    return request
  }
}
