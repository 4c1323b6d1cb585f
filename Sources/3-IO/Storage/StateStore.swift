internal import CRocksDB
public import Units

/// Owns one RocksDB database, which holds the applied state. It has no write-ahead log, so after a
/// crash it holds exactly the state of its last flush.
///
/// Only one thread may call `write`, `flush` and `checkpoint`. Any thread may call `get` and
/// `scan`. RocksDB also flushes by itself when its write buffer is full, so a change must not be
/// written before its log entry is durable.
///
/// `@unchecked` and `@safe` are justified because a rocksdb_t may be used by any number of threads
/// (RocksDB wiki, "Basic operations"), and lives as long as its owner.
@safe public struct StateStore: ~Copyable, @unchecked Sendable {

  public struct Options: Hashable, Sendable {
    /// The size of the block cache, at most 64 MiB.
    public var blockCache: ByteCount
    /// The size of one write buffer. At most three are kept in memory.
    public var writeBuffer: ByteCount

    /// Whether RocksDB compacts files in the background. `setAutomaticCompaction` changes this
    /// later.
    public var compactsAutomatically: Bool

    public init(
      blockCache: ByteCount = .mebibytes(32), writeBuffer: ByteCount = .mebibytes(16),
      compactsAutomatically: Bool = true
    ) {
      self.blockCache = blockCache
      self.writeBuffer = writeBuffer
      self.compactsAutomatically = compactsAutomatically
    }
  }

  public let directory: String
  private let database: OpaquePointer
  private let storeOptions: OpaquePointer
  private let writeBuffer: Int
  private let writeOptions: OpaquePointer
  private let readOptions: OpaquePointer
  private let flushOptions: OpaquePointer
  let pacer = CompactionPacer()

  /// Opens the store in `directory`, or creates an empty one.
  ///
  /// - Throws: `damaged` if RocksDB reports damage, or if an earlier process found some
  ///   (`recordDamage`).
  public init(directory: String, options: Options = Options()) throws(StorageError) {
    try System.makeDirectories(directory)
    try StateStore.checkHasNoRecordedDamage(directory)
    let filled: OpaquePointer = unsafe rocksdb_options_create()
    let opened: OpaquePointer
    do {
      unsafe opened = try Rocks.open(directory, options, pacer, into: filled)
    } catch {
      unsafe rocksdb_options_destroy(filled)
      throw error
    }
    // A leftover file only wastes space, and the next ingestion tries to remove it again.
    try? TableIngestion.removeLeftover(in: directory)
    unsafe storeOptions = filled
    writeBuffer = Int(options.writeBuffer.rawValue)
    self.directory = directory
    unsafe database = opened
    unsafe writeOptions = rocksdb_writeoptions_create()
    unsafe rocksdb_writeoptions_disable_WAL(writeOptions, 1)
    unsafe readOptions = rocksdb_readoptions_create()
    unsafe rocksdb_readoptions_set_verify_checksums(readOptions, 1)
    unsafe flushOptions = rocksdb_flushoptions_create()
    unsafe rocksdb_flushoptions_set_wait(flushOptions, 1)
  }

  deinit {
    // Without a write-ahead log RocksDB flushes on close. That is harmless, since only durable
    // entries were written.
    unsafe rocksdb_flushoptions_destroy(flushOptions)
    unsafe rocksdb_readoptions_destroy(readOptions)
    unsafe rocksdb_writeoptions_destroy(writeOptions)
    unsafe rocksdb_close(database)
    unsafe rocksdb_options_destroy(storeOptions)
  }

  /// Applies the batch to memory, atomically. It is durable after the next `flush`.
  public func write(_ batch: StateBatch) throws(StorageError) {
    try beginWrite()
    let changes = unsafe rocksdb_writebatch_create()
    defer { unsafe rocksdb_writebatch_destroy(changes) }
    unsafe batch.arena.withUnsafeBytes { buffer in
      guard let base = unsafe buffer.baseAddress?.assumingMemoryBound(to: CChar.self) else {
        return
      }
      var start = 0
      for row in batch.rows {
        let key = unsafe base + start
        let keyCount = row.keyEnd - start
        // These calls only append to memory and cannot fail.
        switch row.kind {
        case .put:
          unsafe rocksdb_writebatch_put(
            changes, key, keyCount, base + row.keyEnd, row.valueEnd - row.keyEnd)
        case .delete: unsafe rocksdb_writebatch_delete(changes, key, keyCount)
        case .deleteRange:
          unsafe rocksdb_writebatch_delete_range(
            changes, key, keyCount, base + row.keyEnd, row.valueEnd - row.keyEnd)
        }
        start = row.valueEnd
      }
    }
    unsafe try write(batch: changes)
  }

  /// Applies the changes atomically. They are durable after the next `flush` at the latest.
  public func write(_ changes: SortedChanges) throws(StorageError) {
    try beginWrite()
    guard !isWorthATable(changes) else {
      try flush()
      unsafe try TableIngestion.add(changes, to: database, storeOptions, in: directory)
      return unsafe pacer.review(database)
    }
    let batch = unsafe rocksdb_writebatch_create()
    defer { unsafe rocksdb_writebatch_destroy(batch) }
    unsafe changes.forEachRow { key, keySize, value, valueSize in
      if unsafe value == nil {
        unsafe rocksdb_writebatch_delete(batch, key, keySize)
      } else {
        unsafe rocksdb_writebatch_put(batch, key, keySize, value, valueSize)
      }
    }
    unsafe try write(batch: batch)
  }

  /// Whether to ingest the changes as a table file. Their size is compared with the write buffer,
  /// in which each row takes about 32 extra bytes. While compaction is behind, all changes use
  /// ordinary writes, because RocksDB throttles only those.
  private func isWorthATable(_ changes: SortedChanges) -> Bool {
    let size = changes.bytes + 32 * changes.count
    // Buffered rows are flushed first, so writes of mixed sizes would fill level 0 with small files.
    guard size >= writeBuffer / 4, size >= writeBuffer || isBufferEmpty else { return false }
    return unsafe Rocks.levelZeroFiles(of: database) ?? .max < CompactionPace.delaysWritesAtFiles
      - 2
  }

  private var isBufferEmpty: Bool {
    unsafe Rocks.property("rocksdb.num-entries-active-mem-table", of: database) == 0
  }

  private func beginWrite() throws(StorageError) {
    try Failpoint.hit(.stateWrite, directory)
    if Failpoint.isArmed && isCompacting { try Failpoint.hit(.stateCompacting, directory) }
    StateStore.stopCounting()
  }

  private func write(batch changes: OpaquePointer?) throws(StorageError) {
    var text: Rocks.ErrorText?
    unsafe rocksdb_write(database, writeOptions, changes, &text)
    unsafe try Rocks.check(text, "cannot write the state in", directory)
    unsafe pacer.review(database)
  }

  /// Whether a background compaction is running or pending.
  var isCompacting: Bool {
    let running = unsafe Rocks.property("rocksdb.num-running-compactions", of: database)
    let pending = unsafe Rocks.property("rocksdb.compaction-pending", of: database)
    return running + pending > 0
  }

  /// Returns when everything written so far is on disk.
  public func flush() throws(StorageError) {
    try Failpoint.hit(.stateFlush, directory)
    var text: Rocks.ErrorText?
    unsafe rocksdb_flush(database, flushOptions, &text)
    unsafe try Rocks.check(text, "cannot flush the state in", directory)
    try Failpoint.hit(.stateFlushed, directory)
    if Failpoint.isArmed && isCompacting { try Failpoint.hit(.stateCompacting, directory) }
  }

  /// Disables RocksDB's performance counters for the calling thread. They count every key
  /// comparison, which costs about a seventh of a write, and nothing reads them.
  static func stopCounting() { rocksdb_set_perf_level(Int32(rocksdb_disable)) }

  /// Returns the value of `key`, or nil if there is none.
  public func get(_ key: Bytes) throws(StorageError) -> Bytes? {
    StateStore.stopCounting()
    var text: Rocks.ErrorText?
    let value = unsafe withChars(key) { chars, count in
      // A nil result without an error message means that the key was not found.
      unsafe rocksdb_get_pinned(database, readOptions, chars, count, &text)
    }
    unsafe try Rocks.check(text, "cannot read the state in", directory)
    guard let value = unsafe value else { return nil }
    defer { unsafe rocksdb_pinnableslice_destroy(value) }
    var count = 0
    let base = unsafe rocksdb_pinnableslice_value(value, &count)
    return unsafe StateStore.bytes(base, count)
  }

  private static func bytes(_ base: UnsafePointer<CChar>?, _ count: Int) -> Bytes {
    unsafe Bytes(UnsafeRawBufferPointer(start: base, count: base == nil ? 0 : count))
  }

  // MARK: Damage

  private static func damageRecordPath(_ directory: String) -> String { directory + "/condemned" }

  /// Records for the next start that a read found damage. RocksDB opens a store without reading its
  /// tables, so it would otherwise serve the state until it reads the same block again.
  static func recordDamage(_ directory: String, _ why: String) {
    // If this fails, the next read of the block reports the damage again.
    try? OpenFile(damageRecordPath(directory), .truncate).write(Array(why.utf8), at: 0)
    try? OpenFile(damageRecordPath(directory), .update).sync()
    try? System.syncDirectory(directory)
  }

  private static func checkHasNoRecordedDamage(_ directory: String) throws(StorageError) {
    guard let text = try System.contents(damageRecordPath(directory), limit: 1 << 20) else {
      return
    }
    throw StorageError(
      code: .damaged,
      what: "an earlier read found damage in the state directory",
      path: directory, cause: String(decoding: text, as: UTF8.self),
      advice:
        """
        recover this node from the other nodes or from a backup; to try the same files again, \
        delete \(damageRecordPath(directory))
        """)
  }

  /// Reads about `byteLimit` bytes of rows from `lower` on and verifies the checksum of every block
  /// that it reads from the files, without filling the block cache. Returns the key at which to
  /// continue, or nil at the end. (The C API of RocksDB 7.8.3 has no VerifyChecksum, so filters are
  /// not checked, and cached blocks are not read from the disk.)
  public func verify(from lower: Bytes, byteLimit: Int) throws(StorageError) -> Bytes? {
    let options = unsafe rocksdb_readoptions_create()
    defer { unsafe rocksdb_readoptions_destroy(options) }
    unsafe rocksdb_readoptions_set_verify_checksums(options, 1)
    unsafe rocksdb_readoptions_set_fill_cache(options, 0)
    let iterator = unsafe rocksdb_create_iterator(database, options)
    defer { unsafe rocksdb_iter_destroy(iterator) }
    unsafe withChars(lower) { lower, count in unsafe rocksdb_iter_seek(iterator, lower, count) }
    var total = 0
    var next: Bytes?
    while unsafe rocksdb_iter_valid(iterator) != 0 {
      var count = 0
      let key = unsafe rocksdb_iter_key(iterator, &count)
      if total >= byteLimit {
        next = unsafe StateStore.bytes(key, count)
        break
      }
      total += count
      _ = unsafe rocksdb_iter_value(iterator, &count)
      total += count
      unsafe rocksdb_iter_next(iterator)
    }
    var text: Rocks.ErrorText?
    unsafe rocksdb_iter_get_error(iterator, &text)
    unsafe try Rocks.check(text, "cannot verify the state in", directory)
    return next
  }

  // MARK: Ranges

  /// Returns the rows of a range, as of the moment of the call.
  public func scan(_ scan: StateScan) throws(StorageError) -> StateScan.Page {
    guard scan.lower.lexicographicallyPrecedes(scan.upper) else {
      return StateScan.Page(rows: [], hasMore: false)
    }
    let options = unsafe rocksdb_readoptions_create()
    defer { unsafe rocksdb_readoptions_destroy(options) }
    unsafe rocksdb_readoptions_set_verify_checksums(options, 1)
    // RocksDB does not copy the bounds, so their bytes must live as long as the iterator.
    let result = unsafe withChars(scan.lower) { lower, lowerCount in
      unsafe withChars(scan.upper) { upper, upperCount in
        unsafe rocksdb_readoptions_set_iterate_lower_bound(options, lower, lowerCount)
        unsafe rocksdb_readoptions_set_iterate_upper_bound(options, upper, upperCount)
        return unsafe readPage(options, scan)
      }
    }
    return try result.get()
  }

  private func readPage(
    _ options: OpaquePointer?, _ scan: StateScan
  ) -> Result<StateScan.Page, StorageError> {
    // The iterator is never nil. It reports a failure through its error.
    let iterator = unsafe rocksdb_create_iterator(database, options)
    defer { unsafe rocksdb_iter_destroy(iterator) }
    var page = StateScan.Page(rows: [], hasMore: false)
    var total = 0
    if scan.reversed {
      unsafe rocksdb_iter_seek_to_last(iterator)
    } else {
      unsafe rocksdb_iter_seek_to_first(iterator)
    }
    while unsafe rocksdb_iter_valid(iterator) != 0 {
      if page.rows.count >= scan.limit || total >= scan.byteLimit {
        page.hasMore = true
        break
      }
      var count = 0
      let key = unsafe rocksdb_iter_key(iterator, &count)
      let keyBytes = unsafe StateStore.bytes(key, count)
      let value = unsafe rocksdb_iter_value(iterator, &count)
      let valueBytes = unsafe StateStore.bytes(value, count)
      page.rows.append(StateRow(key: keyBytes, value: valueBytes))
      total += keyBytes.count + valueBytes.count
      if scan.reversed {
        unsafe rocksdb_iter_prev(iterator)
      } else {
        unsafe rocksdb_iter_next(iterator)
      }
    }
    // An iterator also becomes invalid at a damaged block. Only this call distinguishes that from
    // the end.
    var text: Rocks.ErrorText?
    unsafe rocksdb_iter_get_error(iterator, &text)
    do throws(StorageError) {
      unsafe try Rocks.check(text, "cannot scan the state in", directory)
      return .success(page)
    } catch { return .failure(error) }
  }

  /// Flushes, and then hard-links all files into the new directory `target`. The parent of `target`
  /// must exist on the same file system.
  public func checkpoint(into target: String) throws(StorageError) {
    try flush()
    var text: Rocks.ErrorText?
    let checkpoint = unsafe rocksdb_checkpoint_object_create(database, &text)
    unsafe try Rocks.check(text, "cannot begin a checkpoint of the state in", directory)
    defer { unsafe rocksdb_checkpoint_object_destroy(checkpoint) }
    // With 0, RocksDB always flushes instead of linking a write-ahead log, which this store does
    // not have.
    unsafe rocksdb_checkpoint_create(checkpoint, target, 0, &text)
    unsafe try Rocks.check(
      text, "cannot create the checkpoint \(target) of the state in", directory)
    try Failpoint.hit(.checkpointLinked, directory)
  }

  /// Compacts the files of `lower ..< upper` and drops deleted rows. It blocks until that is done,
  /// so do not call it on the writing thread.
  public func compact(from lower: Bytes, to upper: Bytes) {
    let options = unsafe rocksdb_compactoptions_create()
    defer { unsafe rocksdb_compactoptions_destroy(options) }
    // 0 is kSkip. By default, any compaction filter, even the pacer, causes the last level to be
    // rewritten too.
    unsafe rocksdb_compactoptions_set_bottommost_level_compaction(options, 0)
    // This call cannot report an error. The next write or flush reports it.
    unsafe withChars(lower) { lower, lowerCount in
      // With two bounds, RocksDB first loads blocks of the files that it is about to replace into its
      // cache, where they stay.
      let lower = unsafe lowerCount == 0 ? nil : lower
      unsafe withChars(upper) { upper, upperCount in
        unsafe rocksdb_compact_range_opt(database, options, lower, lowerCount, upper, upperCount)
      }
    }
  }

  /// The maximum disk space that one background compaction may need until it is done: either all of
  /// levels 0 and 1, or one file of a deeper level plus the files that it overlaps.
  public static let maxCompaction = ByteCount.mebibytes(768)

  /// Allows or stops background compaction. A compaction that is already running continues,
  /// without pauses.
  public func setAutomaticCompaction(_ isAllowed: Bool) throws(StorageError) {
    pacer.setHurried(!isAllowed)
    var text: Rocks.ErrorText?
    unsafe "disable_auto_compactions".withCString { key in
      unsafe (isAllowed ? "false" : "true").withCString { value in
        var keys: UnsafePointer<CChar>? = unsafe key
        var values: UnsafePointer<CChar>? = unsafe value
        unsafe rocksdb_set_options(database, 1, &keys, &values, &text)
      }
    }
    unsafe try Rocks.check(text, "cannot change the RocksDB options for the state in", directory)
  }

  /// Safely stops a `compact` that is running in another thread, and waits until it has ended.
  /// Later calls of `compact` do nothing until `allowCompacting`, which undoes one call of this
  /// method.
  public func stopCompacting() { unsafe rocksdb_disable_manual_compaction(database) }

  public func allowCompacting() { unsafe rocksdb_enable_manual_compaction(database) }

  var cachedBytes: UInt64 { unsafe Rocks.property("rocksdb.block-cache-usage", of: database) }

  /// The total size of the live table files.
  public var size: ByteCount {
    ByteCount(unsafe Rocks.property("rocksdb.live-sst-files-size", of: database))
  }
}
