import Messages
import Sandbox
import Units

/// Records the attempts that a launcher has not stopped yet, so that the next worker can stop them.
/// The functions block on disk I/O.
///
/// Each attempt has a `SessionRecord` in `launches/ID`, which shows whether its worker's processes are
/// gone, and its lease in `launches/ID.lease`. Secret values are never stored.
struct LaunchFiles: Sendable {
  let records: SessionFiles
  private let workerName: String

  init(_ options: WorkerOptions) {
    records = SessionFiles(
      directory: options.directory, declaredBootID: options.bootID, subdirectory: "launches")
    workerName = options.name
  }

  /// Stores an attempt durably. Its launcher must not run before this has succeeded.
  func create(_ id: String, _ lease: Lease, session: String) throws -> LockedFile? {
    do {
      try HostFiles.makeDirectories(records.folder)
      try HostFiles.write(lease.forStop.encoded(), to: path(ofLease: id), mode: 0o600)
      try HostFiles.sync(path(ofLease: id))
      return try records.create(id, session: session, workerName: workerName)
    } catch {
      records.remove(id)
      throw error
    }
  }

  /// Returns the stored leases by launch ID, and removes the records that a crash left incomplete.
  func all() -> [String: Lease] {
    var leases: [String: Lease] = [:]
    for id in Set(HostFiles.names(in: records.folder).map { String($0.prefix { $0 != "." }) }) {
      if let bytes = HostFiles.contents(path(ofLease: id), limit: 1 << 20),
        let lease = try? Lease(decoding: bytes), records.isComplete(id)
      {
        leases[id] = lease
      } else if !id.isEmpty {
        records.remove(id)
      }
    }
    return leases
  }

  /// Stores how the command ended, so that the next worker does not report finished work as lost.
  func store(_ end: WorkRequest, of id: String) throws {
    let path = "\(records.folder)/\(id).end"
    try HostFiles.write(end.encoded(), to: path, mode: 0o600)
    try HostFiles.sync(path)
    try HostFiles.sync(records.folder)
  }

  /// The file holds one length-prefixed field, so it does not decode if a crash has cut it off.
  func end(of id: String) -> WorkRequest.Message? {
    HostFiles.contents("\(records.folder)/\(id).end", limit: 8 << 20)
      .flatMap { try? WorkRequest(decoding: $0) }?.message
  }

  private func path(ofLease id: String) -> String { "\(records.folder)/\(id).lease" }
}

extension Lease {
  /// The launch ID that the cluster chose, if it is safe to use as a file name.
  var launchID: String? {
    guard let id = launch?.launchId, LauncherName.isValid(id) else { return nil }
    return id
  }

  /// The part of the lease that a launcher's `stop` receives. It has no payload and no resource limits.
  var forStop: Lease {
    let own = launch ?? Launch()
    var settings = Launch(command: own.command, environment: own.environment, user: own.user)
    (settings.launcher, settings.launcherOptions) = (own.launcher, own.launcherOptions)
    settings.keepBackground = own.keepBackground
    settings.waitForBackground = own.waitForBackground
    var lease = Lease(execution: execution, token: token, job: job, attempt: attempt)
    (lease.launch, lease.secrets, lease.masking) = (settings, secrets, masking)
    return lease
  }
}
