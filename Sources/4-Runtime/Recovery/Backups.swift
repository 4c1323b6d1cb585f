internal import Journal
internal import Raft
internal import Storage
public import Units

/// Reports the number of bytes that are done and the total number.
public typealias RecoveryProgress = (_ done: UInt64, _ all: UInt64) -> Void

/// The contents of a backup's header, and any damage that was found in the backup.
public struct BackupReport: Hashable, Sendable {
  public struct File: Hashable, Sendable {
    public enum Condition: Sendable {
      case intact
      /// The file does not match its checksum.
      case damaged
      /// The backup ends inside this file.
      case truncated
      /// The backup ends before this file.
      case missing
    }

    public var name: String
    public var size: UInt64
    public var checksum: UInt32
    public var condition: Condition
  }

  public struct Member: Hashable, Sendable {
    public var node: NodeID
    public var address: String
    public var isVoter: Bool
  }

  public struct Damage: Hashable, Sendable {
    public var part: String
    /// The damaged byte range of the backup file.
    public var range: Range<UInt64>
    public var reason: String

    public var text: String {
      "\(part), bytes \(range.lowerBound) to \(range.upperBound): \(reason)"
    }
  }

  public var path: String
  public var size: UInt64
  public var cluster: ClusterID
  public var node: NodeID
  public var nodeName: String
  public var taken: Instant
  public var stateTime: Instant
  public var software: String
  public var machineVersion: UInt32
  public var index: LogIndex
  public var term: Term
  public var digest: Hash128
  public var members: [Member]
  public var totals: [(name: String, count: UInt64)] {
    totalList.map { ($0.name, $0.count) }
  }
  /// The ids of the keys that are needed to decrypt the secrets in the backup.
  public var secretKeys: [String] {
    let prefix = BackupHeader.secretKeyPrefix
    return totalList.filter { $0.name.hasPrefix(prefix) }.map {
      String($0.name.dropFirst(prefix.count))
    }
  }
  /// The cluster's private keys, encrypted for its recovery key. Empty if it had none.
  public var sealedKeys: Bytes
  public var files: [File]
  /// The damage that was found. Empty if all checksums match.
  public var damages: [Damage]
  private var totalList: [BackupHeader.Total]

  init(_ path: String, _ size: UInt64, _ header: BackupHeader, _ damages: [BackupDamage]) {
    self.path = path
    self.size = size
    cluster = header.cluster
    node = header.node
    nodeName = header.nodeName
    taken = header.taken
    stateTime = header.stateTime
    software = header.software
    machineVersion = header.machineVersion
    index = header.manifest.position.index
    term = header.manifest.position.term
    digest = header.manifest.digest
    let configuration = Configuration(decoding: header.manifest.configuration) ?? .none
    members = configuration.members.map {
      Member(node: $0.id, address: $0.address, isVoter: configuration.isVoter($0.id))
    }
    files = BackupReport.files(header, damages)
    self.damages = damages.map { Damage(part: $0.part, range: $0.range, reason: $0.reason) }
    (totalList, sealedKeys) = (header.totals, header.sealedKeys)
  }

  init(_ path: String, _ checker: BackupChecker, _ damages: [BackupDamage]) throws(RecoveryFailure)
  {
    guard let header = checker.header else {
      throw RecoveryFailure(
        .data, "cannot read the backup \(path)", details: damages.map(\.description),
        advice: "the file is not a backup, or its header is damaged: use a different backup")
    }
    self.init(path, checker.count, header, damages)
  }

  private static func files(_ header: BackupHeader, _ damages: [BackupDamage]) -> [File] {
    var hasEnded = false
    return header.manifest.files.map { file in
      var condition = hasEnded ? File.Condition.missing : .intact
      if let damage = damages.first(where: { $0.part == BackupDamage.part(file: file.name) }) {
        // The damaged range covers the bytes of this file that are present in the backup.
        let present = damage.range.upperBound - damage.range.lowerBound
        hasEnded = present < file.size
        condition = !hasEnded ? .damaged : present > 0 ? .truncated : .missing
      }
      return File(
        name: file.name, size: file.size, checksum: file.checksum, condition: condition)
    }
  }
}

/// Reads and checks backup files.
public enum Backups {
  /// Whether a backup contains the cluster's keys. It reads only the header.
  public static func hasKeys(_ path: String) -> Bool {
    (try? BackupFile(path: path))?.header.sealedKeys.isEmpty == false
  }

  /// Reads the whole file at `path` and verifies every checksum in it.
  ///
  /// - Throws: A failure of kind `missing` if there is no such file, or `data` if even the header
  ///   is unreadable, so that nothing is known about the backup.
  public static func inspect(
    _ path: String, progress: RecoveryProgress = { _, _ in }
  ) throws(RecoveryFailure) -> BackupReport {
    let (checker, damages) = try onDisk { () throws(StorageError) in
      try BackupFile.check(path: path, progress: progress)
    }
    return try BackupReport(path, checker, damages)
  }
}

/// Writes a backup to a file as it arrives from a node. Not thread-safe.
public final class BackupDownload {
  private let writer: BackupWriter

  /// - Throws: A failure of kind `data` if the file exists and `replaces` is false.
  public init(path: String, replaces: Bool) throws(RecoveryFailure) {
    writer = try onDisk { () throws(StorageError) in
      try BackupWriter(path: path, replaces: replaces)
    }
  }

  /// The number of bytes written so far, which is the offset at which to continue.
  public var count: UInt64 { writer.count }

  public func append(_ bytes: Bytes) throws(RecoveryFailure) {
    try onDisk { () throws(StorageError) in try writer.append(bytes) }
  }

  public func restart() throws(RecoveryFailure) {
    try onDisk { () throws(StorageError) in try writer.restart() }
  }

  /// Completes the backup: syncs it, reads it back, checks it and moves it into place.
  public func finish(progress: RecoveryProgress) throws(RecoveryFailure) -> BackupReport {
    let (header, size) = try onDisk { () throws(StorageError) in
      try writer.finish(progress: progress)
    }
    return BackupReport(writer.path, size, header, [])
  }
}
