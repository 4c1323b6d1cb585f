internal import Journal
internal import Raft
public import StateMachine
internal import Storage
internal import Units

/// Reads the state that a backup contains.
extension Backups {
  /// Verifies a backup and loads its state, which stays at the backup's machine version.
  ///
  /// - Parameter directory: A directory to unpack the backup into. It must not exist yet, and the
  ///   caller removes it.
  public static func load(
    _ backup: String, through directory: String, progress: RecoveryProgress = { _, _ in }
  ) throws(RecoveryFailure) -> (report: BackupReport, machine: StateMachine) {
    let report = try verify(backup) { done, all in progress(done, 2 * all) }
    _ = try unpack(backup, into: directory) { done in progress(report.size + done, 2 * report.size)
    }
    let store = try onDisk { () throws(StorageError) in try StateStore(directory: directory) }
    return (report, try state(in: store, of: report))
  }

  /// Checks that the backup is whole, and that this program knows its machine version.
  static func verify(_ backup: String, progress: RecoveryProgress) throws(RecoveryFailure)
    -> BackupReport
  {
    let report = try inspect(backup, progress: progress)
    guard report.damages.isEmpty else {
      throw RecoveryFailure(
        .data, "the backup \(backup) is damaged", details: report.damages.map(\.text),
        advice: "use a different backup; nothing was changed")
    }
    guard report.machineVersion <= BackupRestore.machineVersion else {
      throw RecoveryFailure(
        .data,
        """
        the backup \(backup) was written by release \(report.software) with machine version \
        \(report.machineVersion), but this program (release \(Release.version)) only supports \
        machine versions up to \(BackupRestore.machineVersion)
        """,
        advice: "use release \(report.software) or newer; nothing was changed")
    }
    return report
  }

  static func unpack(_ backup: String, into directory: String, progress: (UInt64) -> Void)
    throws(RecoveryFailure) -> SnapshotManifest
  {
    try onDisk { () throws(StorageError) in
      let file = try BackupFile(path: backup)
      try extract(file, to: directory, progress: progress)
      return file.header.manifest
    }
  }

  /// Loads the state of an unpacked backup, and checks it against the backup's header.
  static func state(in store: borrowing StateStore, of report: BackupReport)
    throws(RecoveryFailure) -> StateMachine
  {
    let machine = try StoredState.load(store)
    guard machine.index == report.index, machine.term == report.term,
      machine.digest == report.digest
    else {
      throw RecoveryFailure(
        .data,
        """
        the state in the backup \(report.path) does not match its header: the state is at \
        \(machine.index)/\(machine.term) with digest \(machine.digest), but the header records \
        \(report.index)/\(report.term) with digest \(report.digest)
        """,
        advice: "use a different backup; nothing was changed")
    }
    return machine
  }

  private static func extract(
    _ file: BackupFile, to directory: String, progress: (UInt64) -> Void
  ) throws(StorageError) {
    var writer = try SnapshotWriter(directory: directory, manifest: file.header.manifest)
    var starts: [UInt64] = []
    var start: UInt64 = 0
    for entry in file.header.manifest.files {
      starts.append(start)
      start += entry.size
    }
    while let next = writer.next {
      let left = file.header.manifest.files[next.file].size - next.offset
      let bytes = try file.bytes(at: starts[next.file] + next.offset)
      guard !bytes.isEmpty else { break }
      let piece = UInt64(bytes.count) > left ? Bytes(bytes.prefix(Int(left))) : bytes
      try writer.write(file: next.file, offset: next.offset, piece)
      progress(starts[next.file] + next.offset + UInt64(piece.count))
    }
    try writer.finish()
  }
}
