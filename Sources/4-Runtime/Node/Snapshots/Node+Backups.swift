import GRPC
import Journal
public import Messages
import NIOCore
import NIOPosix
import Queries
import Replica
import Sealing
import StateMachine
public import Storage
public import Units

/// A checkpoint that can be read as a backup file: first the file's header, then the checkpoint's
/// files.
///
/// Call `Node.beginReading` before reading it, and `Node.endReading` exactly once afterwards, even
/// after an error.
public final class Backup {
  let header: BackupHeader
  /// The encoded `header`, which forms the first bytes of the file.
  public let encodedHeader: Bytes
  /// Identifies the backup, so that a client can resume it after its stream broke.
  public let token: String
  let id: CheckpointID
  let reader: SnapshotReader
  /// The offset at which each file begins, counted from the first one.
  let fileStarts: [UInt64]
  var readers = 0

  init(_ id: CheckpointID, _ header: BackupHeader, _ reader: SnapshotReader) {
    self.id = id
    self.header = header
    encodedHeader = header.encoded()
    self.reader = reader
    token = "\(header.manifest.position.index)-\(header.manifest.position.term)-\(id.number)"
    var start: UInt64 = 0
    fileStarts = header.manifest.files.map { file in
      defer { start += file.size }
      return start
    }
  }

  /// The size of the whole backup file, including its trailer.
  public var size: UInt64 { header.archiveSize(headerSize: encodedHeader.count) }
  /// Where the files end and the trailer begins. The client that writes the file adds the trailer.
  public var trailerOffset: UInt64 { UInt64(encodedHeader.count) + header.manifest.totalSize }

  public var contents: BackupContents { BackupContents(header: encodedHeader, reader) }

  /// The first message of the backup's stream.
  public var headerMessage: SaveSnapshotResponse.Header {
    let manifest = header.manifest
    var message = SaveSnapshotResponse.Header()
    message.index = manifest.position.index.rawValue
    message.term = manifest.position.term.rawValue
    message.cluster = header.cluster.description
    message.version = header.software
    message.time = header.taken
    message.digest.append(bigEndian: manifest.digest.high)
    message.digest.append(bigEndian: manifest.digest.low)
    message.files = manifest.files.map {
      SaveSnapshotResponse.File(name: $0.name, size: $0.size, crc32c: $0.checksum)
    }
    message.configuration = manifest.configuration
    message.configurationIndex = manifest.configurationIndex.rawValue
    message.archive = encodedHeader
    message.size = size
    message.token = token
    message.node = header.nodeName
    return message
  }

  /// The file that contains byte `offset` of the backup, and the offset in that file. Nil for
  /// offsets before or after the files.
  func filePosition(at offset: UInt64) -> (file: Int, offset: UInt64)? {
    guard offset >= UInt64(encodedHeader.count), offset < trailerOffset else { return nil }
    let wanted = offset - UInt64(encodedHeader.count)
    // An empty file begins at the same offset as the next one, so the last match contains the byte.
    guard let file = fileStarts.lastIndex(where: { $0 <= wanted }) else { return nil }
    return (file, wanted - fileStarts[file])
  }
}

extension CheckpointID {
  /// The number of a checkpoint that the node made for itself.
  var number: UInt64 { rawValue & ~(1 << 63) }
}

/// Backups that are being created or read, or that are kept for a while after their stream broke.
struct BackupSessions {
  /// The maximum number of concurrent backups. Each one keeps files on the disk that compaction
  /// would otherwise delete.
  static let limit = 4
  /// How long an interrupted backup waits for a client to resume it.
  static let resumeTimeout = TimeAmount.seconds(60)

  var lastCheckpoint: UInt64 = 0
  /// Backups that wait until this node has applied everything acknowledged before them.
  var waitingForState = 0
  /// Backups that wait for their checkpoint.
  var waitingForCheckpoint: [CheckpointID: (Result<Backup, Failure>) -> Void] = [:]
  var ready: [Backup] = []

  var count: Int { waitingForState + waitingForCheckpoint.count + ready.count }
}

extension Node {
  /// Creates a checkpoint of this node's state that contains every write acknowledged before the
  /// call. Writes continue in the meantime.
  public func beginBackup(_ completion: @escaping (Result<Backup, Failure>) -> Void) {
    guard snapshots.backups.count < BackupSessions.limit else {
      return turn.atEnd { [self] in
        completion(
          .failure(
            Failure(
              .resourceExhausted, .quotaExceeded,
              """
              \(options.name) is at its limit of \(BackupSessions.limit) concurrent backups: \
              use another node, or try again later
              """, retryAfter: .seconds(10))))
      }
    }
    // The query's answer is not used. Once it arrives, this node has applied everything that was
    // acknowledged before.
    snapshots.backups.waitingForState += 1
    query(Query(.getSettings, []), for: nil) { [weak self] answer in
      guard let self else { return }
      snapshots.backups.waitingForState -= 1
      if case .failure(let failure) = answer.result { return completion(.failure(failure)) }
      snapshots.backups.lastCheckpoint += 1
      let id = CheckpointID.own(snapshots.backups.lastCheckpoint)
      snapshots.backups.waitingForCheckpoint[id] = completion
      step(.backup(id))
    }
  }

  /// Returns the backup with this token, if it still exists.
  public func backup(_ token: String) -> Backup? {
    snapshots.backups.ready.first { $0.token == token }
  }

  /// Registers a reader; it calls `endReading` when it is done.
  public func beginReading(_ backup: Backup) { backup.readers += 1 }

  /// Ends a reader's use. A complete backup is dropped; others are kept for a minute, so that a
  /// client can resume them.
  public func endReading(_ backup: Backup, isComplete: Bool) {
    backup.readers -= 1
    if isComplete { return drop(backup) }
    turn.eventLoop.assumeIsolated().scheduleTask(in: BackupSessions.resumeTimeout) { [weak self] in
      if backup.readers == 0 { self?.drop(backup) }
    }
  }

  /// Reads at most `count` bytes at `offset` of the backup, all from one file.
  public func read(
    _ backup: Backup, at offset: UInt64, count: Int,
    completion: @escaping (Result<Bytes, Failure>) -> Void
  ) {
    guard let position = backup.filePosition(at: offset) else {
      return turn.atEnd {
        completion(
          .failure(
            .field("offset", .fieldInvalid, "offset \(offset) is outside the backup's files")))
      }
    }
    let reader = backup.reader
    pool.runIfActive(eventLoop: turn.eventLoop) {
      Result<Bytes, StorageError> { () throws(StorageError) in
        try reader.chunk(file: position.file, offset: position.offset, maxBytes: count)
      }
    }.assumeIsolated().whenComplete { result in
      switch result {
      case .success(.success(let bytes)): completion(.success(bytes))
      case .success(.failure(let error)):
        completion(.failure(Failure(.dataLoss, .internalError, "\(error)")))
      case .failure: completion(.failure(.shuttingDown))
      }
    }
  }

  private func drop(_ backup: Backup) {
    guard let index = snapshots.backups.ready.firstIndex(where: { $0 === backup }) else { return }
    snapshots.backups.ready.remove(at: index)
    dropCheckpoint(backup.id)
  }

  // MARK: Creating

  /// The header for a backup of the current state, without the list of files.
  func backupHeader(_ manifest: SnapshotManifest) -> BackupHeader {
    BackupHeader(
      cluster: cluster, node: id, nodeName: options.name, taken: Clock.now,
      stateTime: replicaBox?.read { $0.machine.time } ?? .epoch, software: options.version,
      machineVersion: machineVersion,
      totals: replicaBox?.read { $0.machine.backupTotals } ?? [], manifest: manifest)
  }

  func backupMade(_ id: CheckpointID) {
    guard let completion = snapshots.backups.waitingForCheckpoint.removeValue(forKey: id) else {
      return dropCheckpoint(id)
    }
    guard let checkpoint = snapshots.checkpoints[id], var header = checkpoint.header,
      let manifest = checkpoint.manifest,
      let reader = try? SnapshotReader(directory: checkpoint.directory)
    else {
      dropCheckpoint(id)
      return completion(.failure(Node.backupFailure("the checkpoint's files are missing")))
    }
    header.manifest = manifest
    if let key = settings?.backups.recoveryPublicKey, !key.isEmpty, hasPrivateKeys {
      do { header.sealedKeys = try RecoveryKey.seal(keyWatch.files.encoded(), for: key) } catch {
        dropCheckpoint(id)
        return completion(.failure(Node.backupFailure(error.description)))
      }
    }
    let backup = Backup(id, header, reader)
    snapshots.backups.ready.append(backup)
    completion(.success(backup))
  }

  func backupFailed(_ id: CheckpointID, _ why: String) {
    snapshots.backups.waitingForCheckpoint.removeValue(forKey: id)?(
      .failure(Node.backupFailure(why)))
  }

  /// Fails all backups that wait for their checkpoint.
  func failBackups(_ why: String) {
    let waiting = snapshots.backups.waitingForCheckpoint.sorted {
      $0.key.rawValue < $1.key.rawValue
    }
    snapshots.backups.waitingForCheckpoint = [:]
    for (_, completion) in waiting { completion(.failure(Node.backupFailure(why))) }
  }

  private static func backupFailure(_ why: String) -> Failure {
    Failure(.unavailable, .notReady, "cannot create a backup: \(why)", retryAfter: .seconds(1))
  }
}

extension StateMachine {
  fileprivate var backupTotals: [BackupHeader.Total] {
    let keys = secretKeys.map {
      BackupHeader.Total("\(BackupHeader.secretKeyPrefix)\($0.id)", UInt64($0.count))
    }
    return (totals.backupTotals + keys).sorted { $0.name < $1.name }
  }
}

extension StateTotals {
  /// The totals for a backup header, sorted by name.
  var backupTotals: [BackupHeader.Total] {
    var list = executions.map { BackupHeader.Total("executions." + $0.name.lowercased(), $0.count) }
    list += [
      .init("dead_letters", UInt64(deadLetters)), .init("events", events),
      .init("jobs", UInt64(jobs)), .init("queues", UInt64(queues.count)),
      .init("schedules", UInt64(schedules)), .init("workers", UInt64(workers)),
    ]
    return list.sorted { $0.name < $1.name }
  }
}
