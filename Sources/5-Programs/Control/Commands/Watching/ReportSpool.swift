internal import Files
internal import Glibc
internal import Messages
internal import Sandbox
internal import Units

/// The reports of one job that the cluster has not accepted yet, one file for each run. The process that
/// reports a run locks its file, so a run that has neither an end nor a lock was killed with its host.
struct ReportSpool: Sendable {
  static let maxReports = 100

  let folder: String

  /// Returns nil if the user has no directory that is both private and writable.
  init?(job: String) {
    func status(_ path: String) -> stat? {
      var status = stat()
      return unsafe lstat(path, &status) == 0 && status.st_uid == geteuid() ? status : nil
    }
    // Under sudo, HOME may belong to another user.
    let home = Terminal.variable("HOME").flatMap { status($0 + "/.") == nil ? nil : $0 }
    let name = "job-" + job.map { $0 == "/" ? "%" : String($0) }.joined()
    let roots = [
      home.map { $0 + "/.local/state/carillon-watch" }, "/var/tmp/carillon-watch-\(geteuid())",
    ]
    for case let root? in roots {
      try? HostFiles.makeDirectories(Files.parent(of: root))
      _ = unsafe mkdir(root, 0o700)
      guard let mode = status(root)?.st_mode, mode & (S_IFMT | 0o077) == S_IFDIR else { continue }
      _ = unsafe mkdir("\(root)/\(name)", 0o700)
      guard unsafe access("\(root)/\(name)/.", W_OK) == 0 else { continue }
      folder = "\(root)/\(name)"
      return
    }
    return nil
  }

  /// The IDs of the kept runs, oldest first.
  var runs: [String] { Files.names(in: folder).filter { !$0.hasSuffix(".part") }.sorted() }

  /// Stores a report in place of the run's earlier one, and returns the lock that shows that the run's
  /// reporter is alive. Returns nil if the report cannot be stored.
  func save(_ report: ReportRunRequest) -> LockedFile? {
    let path = "\(folder)/\(report.runId)"
    let others = Files.names(in: folder).filter { $0 != report.runId }.sorted()
    for name in others.dropLast(Self.maxReports - 1) { remove(name) }
    defer { remove(report.runId + ".part") }
    guard let file = try? LockedFile(path + ".part", creating: true),
      (try? file.write(report.encoded())) != nil,
      (try? HostFiles.rename(file.path, to: path)) != nil
    else { return nil }
    return file
  }

  func read(_ run: String) -> ReportRunRequest? {
    // The lock is tested first, because the reporter may store the end and exit at any time.
    let isAbandoned = (try? LockedFile("\(folder)/\(run)", creating: false)) != nil
    guard let bytes = Files.readRegular("\(folder)/\(run)", limit: 1 << 20),
      var report = try? ReportRunRequest(decoding: bytes)
    else { return nil }
    if isAbandoned, !report.hasEnded { report.markLost() }
    return report
  }

  func remove(_ run: String) { try? HostFiles.remove("\(folder)/\(run)") }
}

extension ReportRunRequest {
  var hasEnded: Bool { duration != nil || lost }

  mutating func markLost() {
    (lost, error) = (
      true, "the outcome is unknown: the wrapper was killed, or its host went down"
    )
  }
}
