internal import CRocksDB
internal import Glibc
internal import Units

/// Opens RocksDB for `StateStore` and translates its errors.
///
/// A call reports errors through an `errptr`, which is nil on success and otherwise a message that
/// the caller must free. After any error the store cannot be trusted, and the process ends.
enum Rocks {
  typealias ErrorText = UnsafeMutablePointer<CChar>

  /// Throws the message in a call's `errptr` as an error, and frees the message.
  static func check(
    _ text: ErrorText?, _ what: String, _ path: String
  ) throws(StorageError) {
    guard let text = unsafe text else { return }
    let message = unsafe String(cString: text)
    unsafe rocksdb_free(text)
    throw error(message, what, path)
  }

  /// Classifies a RocksDB error message. While a store is being opened, a missing file also counts
  /// as damage, because something must have removed it.
  ///
  /// RocksDB's messages contain file names. The path is removed before the search for keywords, so
  /// that a directory name cannot match one.
  static func error(
    _ message: String, _ what: String, _ path: String, isOpening: Bool = false
  ) -> StorageError {
    var error = StorageError(code: .io, what: what, path: path)
    error.cause = "RocksDB: \(message)"
    let message = message.replacing(path, with: "")
    if message.contains("newer version") {
      (error.code, error.advice) = (.foreignFormat, "use the release that wrote this state")
    } else if message.hasPrefix("Corruption")
      || isOpening && message.contains("No such file or directory")
    {
      error.code = .damaged
      error.advice = """
        restart the node to recover its state from its log or from the other nodes, or restore \
        a backup
        """
    } else if message.contains("No space left") {
      error.code = .full
      error.advice = "free up space on this file system, or move the data directory to a larger one"
    } else if message.contains("While lock file")
      || message.contains("lock hold by current process")
    {
      // Both messages come from `LockFile` in RocksDB's env_posix.cc. The first means that another
      // process has the lock, and the second that this process has it.
      (error.code, error.advice) = (.locked, "stop the other process that has this state open")
    }
    return error
  }

  /// Opens a store with one column family, no write-ahead log, block verification and a small
  /// memory budget. Fills in `options`, which the caller owns.
  static func open(
    _ directory: String, _ limits: StateStore.Options, _ pacer: CompactionPacer,
    into options: OpaquePointer?, compressed: Bool = true
  ) throws(StorageError) -> OpaquePointer {
    unsafe try setOptionsByName(options, directory)
    unsafe rocksdb_options_set_create_if_missing(options, 1)
    unsafe rocksdb_options_set_paranoid_checks(options, 1)
    unsafe rocksdb_options_set_write_buffer_size(options, Int(limits.writeBuffer.rawValue))
    // At most three write buffers are kept in memory. While all of them are waiting for a flush,
    // writes wait too.
    unsafe rocksdb_options_set_max_write_buffer_number(options, 3)
    unsafe rocksdb_options_set_max_background_jobs(options, 2)
    // Every flush holds keys of all kinds, so each compaction of level 0 rewrites all of level 1.
    // That level is therefore small, and a compaction waits for several files of level 0. Filters
    // keep the reads of those files cheap.
    let levelOne = limits.writeBuffer.rawValue * 4
    unsafe rocksdb_options_set_max_bytes_for_level_base(options, levelOne)
    // Deeper levels have larger files, so that a large state needs few file descriptors.
    unsafe rocksdb_options_set_target_file_size_base(options, levelOne / 8)
    unsafe rocksdb_options_set_target_file_size_multiplier(options, 2)
    unsafe rocksdb_options_set_level0_file_num_compaction_trigger(
      options, Int32(CompactionPace.beginsAtFiles))
    unsafe rocksdb_options_set_level0_slowdown_writes_trigger(
      options, Int32(CompactionPace.delaysWritesAtFiles))
    unsafe pacer.install(in: options)
    unsafe rocksdb_options_set_disable_auto_compactions(
      options, limits.compactsAutomatically ? 0 : 1)
    // A stopped compaction leaves its output files behind. By default RocksDB looks for such files
    // every six hours. With 0 it looks after every flush and compaction.
    unsafe rocksdb_options_set_delete_obsolete_files_period_micros(options, 0)
    // Make RocksDB send a file's bytes to the disk while it is still writing the file. Otherwise
    // the final sync would delay the syncs of the log, which shares the disk.
    unsafe rocksdb_options_set_bytes_per_sync(options, 1 << 19)
    unsafe rocksdb_options_set_max_open_files(options, 256)
    unsafe rocksdb_options_set_max_file_opening_threads(options, 2)
    unsafe rocksdb_options_set_keep_log_file_num(options, 2)
    unsafe rocksdb_options_set_max_log_file_size(options, 1 << 20)
    // Log only warnings and errors (WARN_LEVEL).
    unsafe rocksdb_options_set_info_log_level(options, 2)
    unsafe rocksdb_options_set_max_manifest_file_size(options, 4 << 20)
    // Both constants come from the enumeration in rocksdb/c.h.
    let compression = compressed ? rocksdb_lz4_compression : rocksdb_no_compression
    unsafe rocksdb_options_set_compression(options, Int32(compression))
    let table = unsafe rocksdb_block_based_options_create()
    // By default RocksDB splits a cache of this size into 64 shards, each too small for the index
    // and the filter of a large file, so that every read loads and verifies both again. Few shards,
    // with indexes and filters partitioned into blocks, avoid that.
    let shape = unsafe rocksdb_lru_cache_options_create()
    defer { unsafe rocksdb_lru_cache_options_destroy(shape) }
    unsafe rocksdb_lru_cache_options_set_capacity(
      shape, Int(min(limits.blockCache, .mebibytes(64)).rawValue))
    unsafe rocksdb_lru_cache_options_set_num_shard_bits(shape, 2)
    let cache = unsafe rocksdb_cache_create_lru_opts(shape)
    unsafe rocksdb_block_based_options_set_block_cache(table, cache)
    unsafe rocksdb_block_based_options_set_index_type(
      table, Int32(rocksdb_block_based_table_index_type_two_level_index_search))
    unsafe rocksdb_block_based_options_set_partition_filters(table, 1)
    unsafe rocksdb_block_based_options_set_cache_index_and_filter_blocks(table, 1)
    unsafe rocksdb_block_based_options_set_pin_top_level_index_and_filter(table, 1)
    // The table options own the filter after this.
    let filter = unsafe rocksdb_filterpolicy_create_bloom_full(10)
    unsafe rocksdb_block_based_options_set_filter_policy(table, filter)
    unsafe rocksdb_block_based_options_set_format_version(table, 5)
    unsafe rocksdb_options_set_block_based_table_factory(options, table)
    defer {
      // The database keeps its own references to these.
      unsafe rocksdb_block_based_options_destroy(table)
      unsafe rocksdb_cache_destroy(cache)
    }
    var text: ErrorText?
    let database = unsafe rocksdb_open(options, directory, &text)
    if compressed, let message = unsafe text {
      let reason = unsafe String(cString: message)
      if reason.contains("Compression type") {
        unsafe rocksdb_free(message)
        return unsafe try open(directory, limits, pacer, into: options, compressed: false)
      }
    }
    if let message = unsafe text {
      let reason = unsafe String(cString: message)
      unsafe rocksdb_free(message)
      throw error(reason, "cannot open the state in", directory, isOpening: true)
    }
    guard let database = unsafe database else {
      throw StorageError(
        code: .io, what: "RocksDB failed, without giving a reason, to open the state in",
        path: directory)
    }
    return unsafe database
  }

  /// Returns a numeric property, or 0 if RocksDB does not know the name.
  static func property(_ name: String, of database: OpaquePointer) -> UInt64 {
    var value: UInt64 = 0
    _ = unsafe rocksdb_property_int(database, name, &value)
    return value
  }

  static func levelZeroFiles(of database: OpaquePointer) -> Int? {
    // This property is only available as text.
    let text = unsafe rocksdb_property_value(database, "rocksdb.num-files-at-level0")
    defer { unsafe rocksdb_free(text) }
    return unsafe text.flatMap { unsafe Int(String(cString: $0)) }
  }

  /// Options that the C API can only set from text.
  private static let namedOptions = [
    // By default a compaction preallocates the size of its entire input. On a disk that is filling
    // up, this takes all remaining space, although deleted rows need almost none.
    "allow_fallocate=false",
    // By default the file with the least overlap moves down a level first. Deletions of large rows
    // overlap the most, so they would stay above those rows for as long as new rows are appended.
    "compaction_pri=kOldestSmallestSeqFirst",
    // By default a failed write or sync of the options file is only logged.
    "fail_if_options_file_error=true",
    // With any compaction filter installed, RocksDB by default rewrites files after thirty days.
    "periodic_compaction_seconds=0",
  ].joined(separator: ";")

  private static func setOptionsByName(
    _ options: OpaquePointer?, _ directory: String
  ) throws(StorageError) {
    let base = unsafe rocksdb_options_create()
    defer { unsafe rocksdb_options_destroy(base) }
    var text: ErrorText?
    unsafe rocksdb_get_options_from_string(base, namedOptions, options, &text)
    unsafe try check(text, "cannot set the RocksDB options for the state in", directory)
  }
}

/// Passes `bytes` to a C call that reads them and keeps no pointer. An empty array has no address,
/// but RocksDB needs one.
func withChars<Value>(
  _ bytes: Bytes, _ body: (UnsafePointer<CChar>, Int) -> Value
) -> Value {
  unsafe bytes.withUnsafeBytes { buffer in
    if let base = buffer.baseAddress {
      return unsafe body(base.assumingMemoryBound(to: CChar.self), buffer.count)
    }
    let nothing: CChar = 0
    return unsafe withUnsafePointer(to: nothing) { pointer in unsafe body(pointer, 0) }
  }
}
