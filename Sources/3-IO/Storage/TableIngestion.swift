internal import CRocksDB

/// Writes sorted changes as one table file and adds it to a store. This takes a third of the CPU
/// time of going through the write buffer, which sorts the rows again and then flushes them.
enum TableIngestion {
  /// Returns the path of the new table. It is in the store's directory because RocksDB hard-links
  /// the file. RocksDB ignores names that it did not create.
  static func path(in directory: String) -> String { directory + "/incoming" }

  /// Removes the file of an earlier ingestion. After a crash, it may still be a link to a table
  /// that is in use, so it must not be overwritten.
  static func removeLeftover(in directory: String) throws(StorageError) {
    try System.remove(path(in: directory))
  }

  /// Ingests the changes, which are durable when this returns. The write buffer must be empty,
  /// because otherwise a crash could leave the store with these changes but without earlier ones.
  static func add(
    _ changes: SortedChanges, to database: OpaquePointer, _ options: OpaquePointer?,
    in directory: String
  ) throws(StorageError) {
    try removeLeftover(in: directory)
    let path = path(in: directory)
    unsafe try writeTable(changes, options, to: path)
    let ingestion = unsafe rocksdb_ingestexternalfileoptions_create()
    defer { unsafe rocksdb_ingestexternalfileoptions_destroy(ingestion) }
    unsafe rocksdb_ingestexternalfileoptions_set_move_files(ingestion, 1)
    var text: Rocks.ErrorText?
    unsafe path.withCString { path in
      var paths: UnsafePointer<CChar>? = unsafe path
      unsafe rocksdb_ingest_external_file(database, &paths, 1, ingestion, &text)
    }
    unsafe try Rocks.check(text, "cannot add a table to the state in", directory)
  }

  private static func writeTable(
    _ changes: SortedChanges, _ options: OpaquePointer?, to path: String
  ) throws(StorageError) {
    let environment = unsafe rocksdb_envoptions_create()
    defer { unsafe rocksdb_envoptions_destroy(environment) }
    let writer = unsafe rocksdb_sstfilewriter_create(environment, options)
    defer { unsafe rocksdb_sstfilewriter_destroy(writer) }
    var text: Rocks.ErrorText?
    unsafe rocksdb_sstfilewriter_open(writer, path, &text)
    unsafe changes.forEachRow { key, keySize, value, valueSize in
      guard unsafe text == nil else { return }
      if unsafe value == nil {
        unsafe rocksdb_sstfilewriter_delete(writer, key, keySize, &text)
      } else {
        unsafe rocksdb_sstfilewriter_put(writer, key, keySize, value, valueSize, &text)
      }
    }
    if unsafe text == nil { unsafe rocksdb_sstfilewriter_finish(writer, &text) }
    unsafe try Rocks.check(text, "cannot write the table file", path)
  }
}
