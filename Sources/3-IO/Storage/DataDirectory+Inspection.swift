internal import CRocksDB
internal import Glibc
import Journal
public import Units

/// Inspects a data directory without changing it, even while a node is using it.
extension DataDirectory {
  /// Returns the error that a starting node would get because another process has locked the
  /// directory, or nil if it is not locked.
  public static func lockConflict(in path: String) -> StorageError? {
    // Taking the lock briefly is harmless, because a node that starts at this moment retries.
    guard let file = try? OpenFile(path + "/LOCK", .read),
      flock(file.descriptor, LOCK_SH | LOCK_NB) != 0
    else { return nil }
    return lockedError(file, path)
  }

  /// - Throws: `foreignFormat` and `foreign`, as a starting node would. Damage is not reported,
  ///   because the node may repair it when it starts.
  public static func checkFormat(of path: String) throws(StorageError) {
    guard !System.exists(path + "/" + StagedDirectory.folder) else { return }
    do {
      _ = try storedIdentity(path)
    } catch {
      if error.code != .unreadable { throw error }
    }
  }

  /// Returns a value from the state as of the last flush. Returns nil if the key is missing, and
  /// also if the state cannot be read this way, for example because a running node has just
  /// replaced a file.
  public static func flushedValue(of key: Bytes, in path: String) -> Bytes? {
    guard let bytes = try? System.contents(path + "/state/current"),
      let pointer = try? CurrentPointer(decoding: bytes)
    else { return nil }
    let options = unsafe rocksdb_options_create()
    defer { unsafe rocksdb_options_destroy(options) }
    unsafe rocksdb_options_set_max_open_files(options, 64)
    var text: Rocks.ErrorText?
    defer { unsafe rocksdb_free(text) }
    // A read-only open takes no lock and writes no file.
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
