internal import Certificates
internal import Journal
internal import Messages
internal import Queries
internal import Raft
public import Sealing
internal import StateMachine
internal import Storage
public import Units

/// Restores a backup into the data directory of a new cluster's only node.
public struct BackupRestore: Sendable {
  public var backup: String
  /// The data directory to create. It must be empty or not exist yet.
  public var directory: String
  /// The node's name.
  public var name: String
  /// The `host:port` that the node listens on or advertises.
  public var address: String
  /// The index at which the log continues. If nil, the index is derived from the clock.
  public var index: LogIndex?
  /// A note to store in the entry that records the restore. At most 1,024 bytes.
  public var note: String
  /// Whether the cluster starts on hold, so that no schedule fires and no work is assigned until an
  /// operator releases it.
  public var holds: Bool
  /// Opens the cluster's private keys in the backup. Without it, the node makes new ones.
  public var recoveryKey: RecoveryKey?
  package var logSize = LogSize.usual

  public init(
    backup: String, directory: String, name: String, address: String, index: LogIndex? = nil,
    note: String = "", holds: Bool = true
  ) {
    self.backup = backup
    self.directory = directory
    self.name = name
    self.address = address
    self.index = index
    self.note = note
    self.holds = holds
  }

  public struct Outcome: Hashable, Sendable {
    public var report: BackupReport
    public var continuation: Continuation
  }

  /// The newest machine version that this program can restore.
  public static let machineVersion = StateMachine.newestVersion

  /// Verifies the whole backup and then creates the directory. If the process is killed, the
  /// directory is left either empty or complete (see `StagedDirectory`).
  ///
  /// - Parameter clock: The current wall-clock time.
  /// - Throws: `RecoveryFailure`, in which case the restored data has not been activated.
  public func run(
    at clock: Instant, progress: RecoveryProgress = { _, _ in }
  ) throws(RecoveryFailure) -> Outcome {
    let member = MemberAddress(name: name, address: address)
    try member.check()
    // Verify all checksums before touching the directory. The files' checksums are verified again
    // as the files are written.
    let report = try Backups.verify(backup) { done, all in progress(done, 2 * all) }
    let keys = try privateKeys(in: report)
    let last = LogPosition(term: report.term, index: report.index)
    // Reject an impossible index before anything is created.
    _ = try Continuation(
      after: last, term: last.term, highestNode: report.node, clock: clock, wanted: index)
    var target = try onDisk { () throws(StorageError) in try DataDirectory(emptyAt: directory) }
    let staged = try onDisk { () throws(StorageError) in try target.stage() }
    do throws(RecoveryFailure) {
      let (continuation, hadOwnCA) = try fill(staged, report, member, clock, progress)
      var origin = Origin(
        cause: "restore", cluster: report.cluster, last: last, continuation: continuation,
        done: clock, note: note, more: [("backup", backup), ("taken_time", "\(report.taken)")])
      if hadOwnCA { origin.more.append(("authority", "own")) }
      if let keys { try store(keys) }
      _ = try onDisk { () throws(StorageError) in
        try target.commit(staged, as: continuation.identity, origin: origin.text)
      }
      return Outcome(report: report, continuation: continuation)
    } catch {
      target.discard(staged)
      throw error
    }
  }

  private func privateKeys(in report: BackupReport) throws(RecoveryFailure) -> Internal.PrivateKeys?
  {
    guard let recoveryKey else { return nil }
    guard !report.sealedKeys.isEmpty else {
      throw RecoveryFailure(
        .data, "the backup \(backup) contains no keys, because its cluster had no recovery key",
        advice: "restore it without one; nothing was changed")
    }
    do { return try Internal.PrivateKeys(decoding: recoveryKey.open(report.sealedKeys)) } catch {
      throw RecoveryFailure(
        .data, "cannot open the keys in \(backup): \(error)",
        advice: "check the recovery key and the backup; nothing was changed")
    }
  }

  /// Runs before the data is activated, so that a node never starts with only one of the two.
  private func store(_ keys: Internal.PrivateKeys) throws(RecoveryFailure) {
    let machine = MachineDirectory(data: directory)
    do {
      for file in [MachineDirectory.File.record, .certificate, .key] { try machine.remove(file) }
      if !keys.secrets.isEmpty { try machine.write(keys.secrets, to: .secretKeys) }
      if !keys.authority.isEmpty { try machine.write(keys.authority, to: .authorityKey) }
    } catch { throw RecoveryFailure(.disk, error.description) }
  }

  private func fill(
    _ staged: StagedDirectory, _ report: BackupReport, _ member: MemberAddress, _ clock: Instant,
    _ progress: RecoveryProgress
  ) throws(RecoveryFailure) -> (Continuation, hadOwnCA: Bool) {
    let manifest = try Backups.unpack(backup, into: staged.stateDirectory) { done in
      progress(report.size + done, 2 * report.size)
    }
    let store = try onDisk { () throws(StorageError) in
      try StateStore(directory: staged.stateDirectory)
    }
    let machine = try Backups.state(in: store, of: report)
    let members = Configuration(decoding: manifest.configuration)?.members ?? []
    let continuation = try Continuation(
      after: manifest.position, term: manifest.position.term,
      highestNode: StoredState.highestNode(machine.allMembers, members, report.node), clock: clock,
      wanted: index)
    let hadOwnCA = !machine.access.nodeKeys.isEmpty
    try continuation.write(
      StoreReplay(machine), store,
      RecoveryRecord(
        cause: .restore, from: report.cluster, last: manifest.position, done: clock, note: note,
        member: member, holds: holds), log: staged.logDirectory, logSize)
    return (continuation, hadOwnCA)
  }
}

/// The file `origin` of a data directory, which tells operators where the data came from.
struct Origin {
  var cause: String
  var cluster: ClusterID
  var last: LogPosition
  var continuation: Continuation
  var done: Instant
  var note: String
  var more: [(name: String, value: String)]

  /// The contents of the file: one JSON object followed by a newline.
  var text: String {
    var members = [
      JSON.Member("cause", .string(cause)), JSON.Member("done_time", .string("\(done)")),
      JSON.Member("from_cluster", .string("\(cluster)")),
      JSON.Member("from_index", .number("\(last.index)")),
      JSON.Member("from_term", .number("\(last.term)")),
      JSON.Member("cluster", .string("\(continuation.cluster)")),
      JSON.Member("node", .string("\(continuation.node)")),
      JSON.Member("index", .number("\(continuation.index)")),
      JSON.Member("term", .number("\(continuation.term)")),
    ]
    for (name, value) in more { members.append(JSON.Member(name, .string(value))) }
    if !note.isEmpty { members.append(JSON.Member("note", .string(note))) }
    return JSON.object(members).encoded + "\n"
  }
}
