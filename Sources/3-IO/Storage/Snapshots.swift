public import Journal
public import Units

/// A snapshot in a directory, read file by file.
public struct SnapshotReader: Sendable {
  public let directory: String
  public let manifest: SnapshotManifest
  /// The maximum number of bytes in one chunk.
  public static let chunkLimit = 1 << 20
  /// The name of the manifest's file.
  public static let manifestName = "snapshot"

  /// Reads the manifest that `StateThreads.checkpoint` left in `directory`.
  ///
  /// - Throws: `missing` if there is no manifest, or `damaged` if it cannot be decoded.
  public init(directory: String) throws(StorageError) {
    self.directory = directory
    let path = directory + "/" + SnapshotReader.manifestName
    guard let bytes = try System.contents(path) else {
      throw StorageError(code: .missing, what: "cannot find a snapshot in", path: directory)
    }
    do throws(DecodingFailure) {
      manifest = try SnapshotManifest(decoding: bytes)
    } catch {
      throw StorageError(code: .damaged, what: "cannot read", path: path, cause: error.reason)
    }
  }

  /// Reads `manifest.files[file]` from `offset` on. The chunk is limited by both `maxBytes` and
  /// `chunkLimit`.
  public func chunk(file: Int, offset: UInt64, maxBytes: Int) throws(StorageError) -> Bytes {
    guard manifest.files.indices.contains(file), offset <= manifest.files[file].size else {
      throw StorageError(
        code: .missing, what: "byte \(offset) of file \(file) does not exist in the snapshot",
        path: directory)
    }
    let entry = manifest.files[file]
    let count = min(UInt64(min(maxBytes, SnapshotReader.chunkLimit)), entry.size - offset)
    let source = try OpenFile(directory + "/" + entry.name, .read)
    let bytes = try source.read(count: Int(count), at: Int(offset))
    guard bytes.count == Int(count) else {
      throw StorageError(
        code: .damaged,
        what:
          "file \(entry.name) is truncated at byte \(Int(offset) + bytes.count) in the snapshot",
        path: directory)
    }
    return bytes
  }
}

/// Writes an incoming snapshot into its own directory. Not thread-safe.
public struct SnapshotWriter: ~Copyable {
  public let manifest: SnapshotManifest
  private let directory: String
  /// The first byte that is still missing, or nil when all files are complete.
  public private(set) var next: (file: Int, offset: UInt64)?
  private var open: OpenFile?

  /// Resumes from the files that an earlier writer of the same manifest left in `directory`, or
  /// starts empty.
  public init(directory: String, manifest: SnapshotManifest) throws(StorageError) {
    let start = try SnapshotWriter.prepare(directory, manifest)
    self.directory = directory
    self.manifest = manifest
    next = start
    open = nil
  }

  private static func prepare(
    _ directory: String, _ manifest: SnapshotManifest
  ) throws(StorageError) -> (file: Int, offset: UInt64)? {
    let path = directory + "/" + SnapshotReader.manifestName
    let encoded = manifest.encoded()
    if try System.contents(path) != encoded {
      try System.removeDirectory(directory)
      try System.makeDirectories(directory)
      try System.replace(
        path, with: encoded, written: .snapshotChunk, renamed: .snapshotChunk)
    }
    try reuseFiles(for: manifest, directory)
    return try firstMissingByte(from: 0, manifest, directory)
  }

  /// Moves the files that this snapshot shares with interrupted transfers into `directory`, whether
  /// or not they are complete. A table file is identified by its name, size and checksum. Removes
  /// everything else that those transfers left.
  private static func reuseFiles(
    for manifest: SnapshotManifest, _ directory: String
  ) throws(StorageError) {
    let parent = System.parent(directory)
    let wanted = Dictionary(
      manifest.files.map { ($0.name, $0) }, uniquingKeysWith: { first, _ in first })
    for name in try System.list(parent) where name.hasPrefix("incoming-") {
      let other = parent + "/" + name
      guard other != directory else { continue }
      if let bytes = try System.contents(other + "/" + SnapshotReader.manifestName),
        let old = try? SnapshotManifest(decoding: bytes)
      {
        for file in old.files where wanted[file.name] == file {
          let (source, target) = (other + "/" + file.name, directory + "/" + file.name)
          guard System.exists(source), !System.exists(target) else { continue }
          try System.rename(source, to: target)
        }
      }
      try System.removeDirectory(other)
    }
  }

  /// Finds the first missing byte in the files from `index` on, and creates any zero-length files
  /// on the way.
  private static func firstMissingByte(
    from index: Int, _ manifest: SnapshotManifest, _ directory: String
  ) throws(StorageError) -> (file: Int, offset: UInt64)? {
    for index in index..<manifest.files.count {
      let file = manifest.files[index]
      let path = directory + "/" + file.name
      if file.size == 0 {
        try OpenFile(path, .truncate).sync()
        continue
      }
      guard System.exists(path) else { return (index, 0) }
      let size = UInt64(try OpenFile(path, .read).size())
      if size < file.size { return (index, size) }
      if size == file.size, try checksum(path, file) == file.checksum { continue }
      try System.remove(path)
      return (index, 0)
    }
    return nil
  }

  private static func checksum(
    _ path: String, _ file: SnapshotManifest.File
  ) throws(StorageError) -> UInt32 {
    try SnapshotChecksums.checksum(of: try OpenFile(path, .read), size: Int(file.size))
  }

  /// Writes bytes at the position `next`, up to the end of that file. Bytes before `next` are
  /// ignored, because the sender goes through all files and does not know what was reused from an
  /// interrupted transfer. Bytes after `next` are rejected with `missing`. A complete file is
  /// synced. If its checksum is wrong, the file is removed, `damaged` is thrown, and `next` returns
  /// to the start of the file.
  public mutating func write(
    file: Int, offset: UInt64, _ sent: Bytes
  ) throws(StorageError) {
    let size = manifest.files.indices.contains(file) ? manifest.files[file].size : 0
    let isWithin = offset <= size && UInt64(sent.count) <= size - offset
    if isWithin, file < next?.file ?? .max { return }
    var (offset, bytes) = (offset, sent)
    if isWithin, let next, next.file == file, offset < next.offset {
      let known = next.offset - offset
      guard known < UInt64(sent.count) else { return }
      bytes.removeFirst(Int(known))
      offset = next.offset
    }
    guard isWithin, let next, next.file == file, next.offset == offset else {
      throw StorageError(
        code: .missing,
        what: """
          received an out-of-order chunk (\(bytes.count) bytes at offset \(offset) of file \
          \(file)) for the snapshot
          """,
        path: directory)
    }
    try Failpoint.hit(.snapshotChunk, directory)
    let entry = manifest.files[file]
    let path = directory + "/" + entry.name
    let target: OpenFile
    if let open { target = open } else { target = try OpenFile(path, .create) }
    open = target
    try target.write(bytes, at: Int(offset))
    target.beginSync(bytes.count, at: Int(offset))
    let end = offset + UInt64(bytes.count)
    guard end == entry.size else {
      let step = SnapshotWriter.syncStep
      if offset / step != end / step { try sync(target) }
      self.next = (file, end)
      return
    }
    open = nil
    try sync(target, .snapshotFile)
    guard try SnapshotWriter.checksum(path, entry) == entry.checksum else {
      try System.remove(path)
      self.next = (file, 0)
      throw StorageError(
        code: .damaged,
        what: "the received file \(entry.name) does not match its checksum in the snapshot",
        path: directory, advice: "the file will be fetched again")
    }
    self.next = try SnapshotWriter.firstMissingByte(from: file + 1, manifest, directory)
  }

  /// A file is synced in steps of this many bytes. A single sync of the whole file would delay all
  /// other syncs on that disk, most importantly those of the log.
  private static let syncStep: UInt64 = 4 << 20

  private func sync(_ file: OpenFile, _ point: Failpoint? = nil) throws(StorageError) {
    do throws(StorageError) {
      try file.sync()
      if let point { try Failpoint.hit(point, directory) }
    } catch {
      // After a failed sync, the page cache may show data that never reaches the disk, so a later
      // transfer must not resume from these files.
      try? System.removeDirectory(directory)
      throw error
    }
  }

  /// Verifies the size and checksum of every file once more, and syncs the files and the directory.
  /// The snapshot is then durable but not yet active.
  ///
  /// - Throws: `missing` if `next` is not nil, or `damaged` if a file is damaged.
  public consuming func finish() throws(StorageError) {
    do throws(StorageError) { try check() } catch {
      if error.code == .io { try? System.removeDirectory(directory) }
      throw error
    }
  }

  private func check() throws(StorageError) {
    if let next {
      throw StorageError(
        code: .missing,
        what: "file \(next.file) is incomplete from byte \(next.offset) on in the snapshot",
        path: directory)
    }
    for file in manifest.files {
      let opened = try OpenFile(directory + "/" + file.name, .update)
      try opened.sync()
      guard try opened.size() == Int(file.size),
        try SnapshotChecksums.checksum(of: opened, size: Int(file.size)) == file.checksum
      else {
        throw StorageError(
          code: .damaged, what: "the received file \(file.name) is damaged in the snapshot",
          path: directory,
          advice: "remove this directory, so that the snapshot is fetched again")
      }
    }
    try System.syncDirectory(directory)
    try Failpoint.hit(.snapshotFinished, directory)
  }
}

/// Computes the checksums of a snapshot's files. The contents of a table file never change, so its
/// checksum from the previous snapshot is reused.
final class SnapshotChecksums: @unchecked Sendable {
  // `@unchecked` is safe because the lock of `condition` guards `known`.
  private let condition = Condition()
  private var known: [String: SnapshotManifest.File] = [:]

  /// Fills in the manifest's `files`, writes the manifest next to them, and syncs it.
  func complete(
    _ manifest: SnapshotManifest, in directory: String
  ) throws(StorageError) -> SnapshotManifest {
    condition.lock()
    let before = known
    condition.unlock()
    var files: [SnapshotManifest.File] = []
    for name in try System.list(directory) where name != SnapshotReader.manifestName {
      let file = try OpenFile(directory + "/" + name, .read)
      let size = try file.size()
      if let old = before[name], name.hasSuffix(".sst"), old.size == UInt64(size) {
        files.append(old)
      } else {
        files.append(
          SnapshotManifest.File(
            name: name, size: UInt64(size),
            checksum: try SnapshotChecksums.checksum(of: file, size: size)))
      }
    }
    // The manifest's decoder requires this order, which does not depend on the locale.
    files.sort { $0.name < $1.name }
    var result = manifest
    result.files = files
    condition.lock()
    known = [:]
    for file in files where file.name.hasSuffix(".sst") { known[file.name] = file }
    condition.unlock()
    try System.replace(
      directory + "/" + SnapshotReader.manifestName, with: result.encoded(),
      written: .checkpointListed, renamed: .checkpointListed)
    return result
  }

  /// Returns the checksum of the first `size` bytes. A shorter file yields a different checksum.
  static func checksum(of file: OpenFile, size: Int) throws(StorageError) -> UInt32 {
    var checksum = CRC32C()
    var offset = 0
    while offset < size {
      let bytes = try file.read(count: min(1 << 20, size - offset), at: offset)
      if bytes.isEmpty { break }
      checksum.update(bytes)
      offset += bytes.count
    }
    return checksum.value
  }
}
