public import Journal
public import Units

/// A backup file, read piece by piece.
public struct BackupFile: Sendable {
  public let path: String
  public let header: BackupHeader
  /// The size of the header in bytes.
  public let headerSize: Int
  private let file: OpenFile
  /// The maximum number of bytes per read.
  public static let chunkLimit = 1 << 20

  /// Reads and verifies only the header.
  ///
  /// - Throws: `missing` if there is no such file, or `damaged` if the file does not begin with a
  ///   backup header that this program can read.
  public init(path: String) throws(StorageError) {
    guard System.exists(path) else {
      throw StorageError(code: .missing, what: "cannot find the backup file", path: path)
    }
    let file = try OpenFile(path, .read)
    do throws(DecodingFailure) {
      let prefix = try BackupFile.read(file, BackupHeader.prefixSize)
      let length = try BackupHeader.length(of: prefix[...])
      header = try BackupHeader(decoding: try BackupFile.read(file, length))
      headerSize = length
    } catch {
      throw StorageError(
        code: .damaged, what: "cannot read the backup", path: path, cause: error.reason,
        advice: "use a different backup; nothing was changed")
    }
    self.path = path
    self.file = file
  }

  private static func read(_ file: OpenFile, _ count: Int) throws(DecodingFailure) -> Bytes {
    do throws(StorageError) {
      return try file.read(count: count, at: 0)
    } catch { throw DecodingFailure(error.description) }
  }

  /// Reads at most `chunkLimit` bytes, starting `offset` bytes after the header. Returns no bytes
  /// at the end of the file.
  public func bytes(at offset: UInt64) throws(StorageError) -> Bytes {
    try file.read(count: BackupFile.chunkLimit, at: headerSize + Int(offset))
  }

  /// Reads and verifies the whole file at `path`. After each chunk, calls `progress` with the
  /// number of bytes read and the total.
  ///
  /// - Throws: Only if the file cannot be read. Damage in its contents is part of the result.
  public static func check(
    path: String, fromDisk: Bool = false, progress: (UInt64, UInt64) -> Void
  ) throws(StorageError) -> (checker: BackupChecker, damages: [BackupDamage]) {
    guard System.exists(path) else {
      throw StorageError(code: .missing, what: "cannot find the backup file", path: path)
    }
    let file = try OpenFile(path, .read)
    if fromDisk { file.dropCache() }
    let size = UInt64(try file.size())
    var checker = BackupChecker()
    var offset: UInt64 = 0
    while true {
      let bytes = try file.read(count: chunkLimit, at: Int(offset))
      if bytes.isEmpty { break }
      checker.update(bytes)
      offset += UInt64(bytes.count)
      progress(offset, max(size, offset))
    }
    let damages = checker.finish()
    return (checker, damages)
  }
}

/// Writes a backup so that a file under the final name is always complete. The data is verified
/// while it is written to a temporary file, which is then synced, read back, verified again and
/// renamed. Not thread-safe.
public final class BackupWriter {
  public let path: String
  /// The temporary file, which is `path` plus `.part`. An unfinished file is removed when the
  /// writer is released.
  public let temporary: String
  private let file: OpenFile
  private var checker = BackupChecker()
  private var isDone = false

  /// - Throws: `foreign` if `path` exists and may not be replaced.
  public init(path: String, replaces: Bool) throws(StorageError) {
    if !replaces && System.exists(path) {
      throw StorageError(
        code: .foreign, what: "refusing to overwrite the existing file", path: path,
        advice: "choose another file name, or use --force to replace it")
    }
    // A rename would replace a device, and would fail on a directory only after the whole backup
    // was written.
    if System.exists(path) && !System.isRegularFile(path) {
      throw StorageError(
        code: .foreign, what: "refusing to replace a directory or special file at", path: path,
        advice: "choose another file name")
    }
    self.path = path
    temporary = path + ".part"
    file = try OpenFile(temporary, .truncate)
  }

  deinit {
    guard !isDone else { return }
    // If the removal fails, the suffix `.part` still shows that the file is incomplete.
    try? System.remove(temporary)
  }

  /// The number of bytes written so far.
  public var count: UInt64 { checker.count }
  public var header: BackupHeader? { checker.header }

  /// Discards what was written and starts again.
  public func restart() throws(StorageError) {
    try file.resize(0)
    checker = BackupChecker()
  }

  /// - Throws: `damaged` if a part that ends in `bytes` does not match its checksum.
  public func append(_ bytes: Bytes) throws(StorageError) {
    try Failpoint.hit(.backupChunk, path)
    try file.write(bytes, at: Int(checker.count))
    checker.update(bytes)
    if let damage = checker.damages.first {
      throw StorageError(
        code: .damaged, what: "received damaged data for the backup", path: path,
        cause: damage.description,
        advice: "take the backup again")
    }
  }

  /// Writing a large backup in one burst at its end would delay the log's writes to the same disk.
  public func sync() throws(StorageError) {
    try file.sync()
    file.dropCache()
  }

  /// Completes the backup and renames the file to `path`. Returns the backup's header and size.
  public func finish(
    progress: (UInt64, UInt64) -> Void
  ) throws(StorageError) -> (header: BackupHeader, size: UInt64) {
    guard let trailer = checker.trailer, let header = checker.header else {
      throw StorageError(
        code: .missing, what: "received only \(checker.count) bytes of the backup", path: path,
        advice: "take the backup again")
    }
    try append(trailer.encoded())
    try file.sync()
    try Failpoint.hit(.backupWritten, path)
    let damages = try BackupFile.check(path: temporary, fromDisk: true, progress: progress).damages
    if let damage = damages.first {
      throw StorageError(
        code: .damaged, what: "verification failed after writing the backup to",
        path: temporary, cause: damage.description,
        advice: "the disk may be failing: write the backup to another disk")
    }
    try System.rename(temporary, to: path)
    isDone = true
    try Failpoint.hit(.backupRenamed, path)
    try System.syncDirectory(System.parent(path))
    return (header, checker.count)
  }
}

/// The bytes of a backup of a checkpoint, up to its trailer.
public struct BackupContents: Sendable {
  private var header: Bytes?
  private let reader: SnapshotReader
  private var position = (file: 0, offset: UInt64(0))

  public init(header: Bytes, _ reader: SnapshotReader) {
    (self.header, self.reader) = (header, reader)
  }

  /// Returns the next piece, or nil at the end.
  public mutating func next() throws(StorageError) -> Bytes? {
    if let header = header.take() { return header }
    let files = reader.manifest.files
    while position.file < files.count, position.offset >= files[position.file].size {
      position = (position.file + 1, 0)
    }
    guard position.file < files.count else { return nil }
    let piece = try reader.chunk(
      file: position.file, offset: position.offset, maxBytes: SnapshotReader.chunkLimit)
    position.offset += UInt64(piece.count)
    return piece.isEmpty ? nil : piece
  }
}

extension OpenFile {
  /// Makes the next read of synced data come from the disk. This is only a hint to the kernel, so a
  /// failure is harmless.
  func dropCache() { _ = System.dropCache(descriptor) }
}
