internal import CRocksDB
internal import Glibc
import Journal
public import Units

/// Looks at a data directory without changing it, also while a node uses it.
extension DataDirectory {
  /// The error that a start would get because another process holds the directory, or nil.
  public static func lockConflict(in path: String) -> StorageError? {
    // A node that starts in this moment tries the lock more than once.
    guard let file = try? OpenFile(path + "/LOCK", .read),
      flock(file.descriptor, LOCK_SH | LOCK_NB) != 0
    else { return nil }
    return lockedError(file, path)
  }

  /// - Throws: `foreignFormat` and `foreign` as a start does. Damage is left to the start, which may
  ///   repair it.
  public static func checkFormat(of path: String) throws(StorageError) {
    guard !System.exists(path + "/" + StagedDirectory.folder) else { return }
    do {
      _ = try storedIdentity(path)
    } catch {
      if error.code != .unreadable { throw error }
    }
  }

  /// A value of the state as it was last flushed. Nil also if the state cannot be read in this way,
  /// for example because a running node has just replaced a file.
  public static func flushedValue(of key: Bytes, in path: String) -> Bytes? {
    guard let bytes = try? System.contents(path + "/state/current"),
      let pointer = try? CurrentPointer(decoding: bytes)
    else { return nil }
    let options = unsafe rocksdb_options_create()
    defer { unsafe rocksdb_options_destroy(options) }
    unsafe rocksdb_options_set_max_open_files(options, 64)
    var text: Rocks.ErrorText?
    defer { unsafe rocksdb_free(text) }
    // This takes no lock and writes no file.
    let opened = unsafe rocksdb_open_for_read_only(
      options, "\(path)/state/db-\(pointer.number)", 0, &text)
    guard let database = unsafe opened else { return nil }
    defer { unsafe rocksdb_close(database) }
    let reading = unsafe rocksdb_readoptions_create()
    defer { unsafe rocksdb_readoptions_destroy(reading) }
    var count = 0
    let chars = key.map { CChar(truncatingIfNeeded: $0) }
    guard let value = unsafe rocksdb_get(database, reading, chars, chars.count, &count, &text)
    else { return nil }
    defer { unsafe rocksdb_free(value) }
    return unsafe Bytes(UnsafeRawBufferPointer(start: value, count: count))
  }
}
