public import Journal
internal import Synchronization
public import Units

/// The threads that access the state. One writer thread writes, flushes, creates checkpoints and
/// drops files, in the order of the calls. Two threads serve reads. Two "slow" threads do work that
/// takes as long as reading or compacting the whole state, so that no read has to wait for it.
///
/// Completions run on these threads and must only hand work over to another thread. A failed write,
/// flush or drop is fatal: `onFailure` is called once, and every later completion receives an
/// error.
public final class StateThreads: Sendable {
  public typealias Completion<Value> = @Sendable (Result<Value, StorageError>) -> Void

  /// The maximum number of queued reads. Beyond it, the completion is called immediately with code
  /// `tooLarge`.
  public static let readLimit = 4_096
  /// The maximum number of queued flushes, checkpoints and drops. Beyond it, the completion is
  /// called immediately with code `tooLarge`.
  public static let commandLimit = 1_024

  private let store: SharedStore
  private let writer: WorkThreads
  private let readers: WorkThreads
  private let slow: WorkThreads
  /// Whether `stopReclaiming` is currently blocking manual compaction.
  private let isReclaimingStopped = Mutex(false)
  private let progress: Progress
  private let checksums = SnapshotChecksums()

  /// - Parameters:
  ///   - applied: The last entry that the store has applied and flushed when it is handed over.
  ///   - queueLimit: The maximum size of all queued batches. See `write`.
  public init(
    _ store: consuming StateStore, applied: LogIndex, queueLimit: ByteCount = .mebibytes(64),
    onFailure: @escaping @Sendable (StorageError) -> Void
  ) {
    self.store = SharedStore(store)
    let directory = self.store.directory
    progress = Progress(applied: applied) { error in
      if error.code == .damaged { StateStore.recordDamage(directory, error.finding) }
      onFailure(error)
    }
    writer = WorkThreads(
      name: "state-writer", threads: 1, limit: StateThreads.commandLimit,
      byteLimit: Int(queueLimit.rawValue))
    readers = WorkThreads(
      name: "state-read", threads: 2, limit: StateThreads.readLimit, byteLimit: .max)
    slow = WorkThreads(
      name: "state-slow", threads: 2, limit: StateThreads.commandLimit, byteLimit: .max)
    do throws(StorageError) {
      try writer.start()
      try readers.start()
      try slow.start()
    } catch { progress.fail(error) }
  }

  /// Queues `batch`, which holds all changes up to and including the entry at `applied`. That entry
  /// must be durable in this node's log, since RocksDB may flush by itself. When `completion` is
  /// called, reads see the changes, and the overlay can drop its copy.
  ///
  /// Returns false and queues nothing if the batch would exceed `queueLimit` and the queue is not
  /// empty. The caller then keeps the batch in the overlay and tries again after a completion. Also
  /// returns false after a failure.
  public func write(
    _ batch: StateBatch, applied: LogIndex, completion: @escaping @Sendable (LogIndex) -> Void
  ) -> Bool {
    write(bytes: batch.byteCount, applied: applied, completion) { [store] () throws(StorageError) in
      try store.store.write(batch)
    }
  }

  /// Like the method above, but for changes that the writer thread reads in place.
  public func write(
    _ changes: SortedChanges, applied: LogIndex, completion: @escaping @Sendable (LogIndex) -> Void
  ) -> Bool {
    write(bytes: changes.bytes, applied: applied, completion) { [store] () throws(StorageError) in
      try store.store.write(changes)
    }
  }

  private func write(
    bytes: Int, applied: LogIndex, _ completion: @escaping @Sendable (LogIndex) -> Void,
    _ work: @escaping @Sendable () throws(StorageError) -> Void
  ) -> Bool {
    guard progress.failure == nil else { return false }
    return writer.add(bytes: bytes + 64) { [progress] in
      guard progress.failure == nil else { return }
      do throws(StorageError) {
        try work()
        progress.written(applied)
        completion(applied)
      } catch { progress.fail(error) }
    }
  }

  /// Flushes the state. The completion receives the applied index of the last write before this
  /// call. The log can be compacted up to that index.
  public func flush(completion: @escaping Completion<LogIndex>) {
    runOnWriter(completion) { [store, progress] () throws(StorageError) in
      let applied = progress.applied
      try store.store.flush()
      return applied
    }
  }

  /// Creates the snapshot `manifest` in the new directory `directory`, after all earlier writes,
  /// and fills in its `files`. A slow thread computes the checksums. The checksums of table files,
  /// which never change, are reused from the previous snapshot.
  ///
  /// A failure is fatal only if the store itself failed.
  public func checkpoint(
    into directory: String, manifest: SnapshotManifest,
    completion: @escaping Completion<SnapshotManifest>
  ) {
    let listed: Completion<SnapshotManifest> = { result in
      // A failed checkpoint is never used, and its files would pin space that compaction frees.
      if case .failure = result { try? System.removeDirectory(directory) }
      completion(result)
    }
    let linked: Completion<Void> = { [self] result in
      if case .failure(let error) = result { return completion(.failure(error)) }
      runSlowWork(listed) { [checksums] () throws(StorageError) in
        try checksums.complete(manifest, in: directory)
      }
    }
    link(into: directory, completion: linked)
  }

  /// Creates a checkpoint in the new directory `directory`, after all earlier writes.
  public func link(into directory: String, completion: @escaping Completion<Void>) {
    runOnWriter(completion) { [store] () throws(StorageError) in
      try System.makeDirectories(System.parent(directory))
      try System.removeDirectory(directory)
      try store.store.checkpoint(into: directory)
    }
  }

  /// Compacts the files of `lower ..< upper` on a slow thread, which it occupies for a long time.
  public func compact(
    from lower: Bytes, to upper: Bytes, completion: @escaping Completion<Void>
  ) {
    runSlowWork(completion) { [store] () throws(StorageError) in
      store.store.compact(from: lower, to: upper)
    }
  }

  /// Flushes, then compacts all files to free the space of deleted rows, on a slow thread, which it
  /// occupies for a long time. A compaction needs space for its output until it is done, so the
  /// caller must watch the disk and call `stopReclaiming`.
  public func reclaim(completion: @escaping Completion<Void>) {
    isReclaimingStopped.withLock { isReclaimingStopped in
      if isReclaimingStopped { store.store.allowCompacting() }
      isReclaimingStopped = false
    }
    let flushed: Completion<Void> = { [self] result in
      if case .failure(let error) = result { return completion(.failure(error)) }
      compact(from: [], to: Bytes(repeating: .max, count: 64), completion: completion)
    }
    runOnWriter(flushed) { [store] () throws(StorageError) in try store.store.flush() }
  }

  /// Calls `StateStore.setAutomaticCompaction`. May block briefly.
  public func setAutomaticCompaction(_ isAllowed: Bool) throws(StorageError) {
    try store.store.setAutomaticCompaction(isAllowed)
  }

  /// The total size of the live table files. May block briefly.
  public var tableBytes: ByteCount { store.store.size }

  /// Stops `reclaim` early, even if its compaction has not begun. Work that is already done is
  /// kept. Blocks briefly until the compaction has stopped.
  public func stopReclaiming() {
    isReclaimingStopped.withLock { isReclaimingStopped in
      if !isReclaimingStopped { store.store.stopCompacting() }
      isReclaimingStopped = true
    }
  }

  /// Reads the values in the order of the keys, with nil for a key that does not exist. At most
  /// `readLimit` reads can be queued.
  public func get(_ keys: [Bytes], completion: @escaping Completion<[Bytes?]>) {
    readState(completion) { [store] () throws(StorageError) in
      var values: [Bytes?] = []
      values.reserveCapacity(keys.count)
      for key in keys { values.append(try store.store.get(key)) }
      return values
    }
  }

  /// Reads a range. The same limit applies as for `get`.
  public func scan(_ scan: StateScan, completion: @escaping Completion<StateScan.Page>) {
    readState(completion) { [store] () throws(StorageError) in try store.store.scan(scan) }
  }

  /// Runs one step of a slow scan over all blocks (see `StateStore.verify`). The same limit applies
  /// as for `get`.
  public func verify(
    from lower: Bytes, byteLimit: Int, completion: @escaping Completion<Bytes?>
  ) {
    readState(completion) { [store] () throws(StorageError) in
      try store.store.verify(from: lower, byteLimit: byteLimit)
    }
  }

  /// Runs a read, and records any damage that it finds before the completion reports it. The
  /// process then ends, and the next start must not serve the damaged state.
  private func readState<Value: Sendable>(
    _ completion: @escaping Completion<Value>,
    _ body: @escaping @Sendable () throws(StorageError) -> Value
  ) {
    read(completion) { [store] () throws(StorageError) in
      do throws(StorageError) { return try body() } catch {
        if error.code == .damaged { StateStore.recordDamage(store.directory, error.finding) }
        throw error
      }
    }
  }

  private func read<Value: Sendable>(
    _ completion: @escaping Completion<Value>,
    _ body: @escaping @Sendable () throws(StorageError) -> Value
  ) {
    run(completion, in: readers, body)
  }

  /// Runs work that takes as long as reading the whole state, off the event loop. At most
  /// `commandLimit` calls can be queued.
  public func runSlowWork<Value: Sendable>(
    _ completion: @escaping Completion<Value>,
    _ body: @escaping @Sendable () throws(StorageError) -> Value
  ) {
    run(completion, in: slow, body)
  }

  private func run<Value: Sendable>(
    _ completion: @escaping Completion<Value>, in threads: WorkThreads,
    _ body: @escaping @Sendable () throws(StorageError) -> Value
  ) {
    let directory = store.directory
    let isQueued = threads.add(
      bytes: 0, dropped: { completion(.failure(WorkThreads.closed(directory))) }
    ) {
      completion(Result { () throws(StorageError) in try body() })
    }
    if !isQueued { completion(.failure(threads.refusal(directory))) }
  }

  private func runOnWriter<Value: Sendable>(
    _ completion: @escaping Completion<Value>,
    _ body: @escaping @Sendable () throws(StorageError) -> Value
  ) {
    // A flush must not be rejected because a large batch is queued, since the node would mistake
    // that for a failed disk.
    let isQueued = writer.add(bytes: 0) { [progress] in
      if let failure = progress.failure { return completion(.failure(failure)) }
      let result = Result { () throws(StorageError) in try body() }
      if case .failure(let error) = result { progress.fail(error) }
      completion(result)
    }
    if !isQueued { completion(.failure(progress.failure ?? writer.refusal(store.directory))) }
  }

  /// Writes what is queued, ends the threads, waits for them, and flushes. Reads and slow work that
  /// have not begun complete with an error. The store closes when the last reference to this object
  /// is released. Must not be called from a completion.
  public func stop() {
    stopReclaiming()
    // The slow threads stop first, so that the writer's last checkpoints cannot give them more
    // work.
    slow.stop()
    readers.stop()
    writer.stop()
    guard progress.failure == nil else { return }
    do throws(StorageError) { try store.store.flush() } catch { progress.fail(error) }
  }
}

/// Shares the store between the threads.
private final class SharedStore: Sendable {
  let store: StateStore
  let directory: String

  init(_ store: consuming StateStore) {
    directory = store.directory
    self.store = store
  }
}

/// The writer's progress, and its failure if there was one.
private final class Progress: @unchecked Sendable {
  // `@unchecked` is safe because the lock of `condition` guards the mutable fields.
  private let condition = Condition()
  private var index: LogIndex
  private var error: StorageError?
  private let onFailure: @Sendable (StorageError) -> Void

  init(applied: LogIndex, onFailure: @escaping @Sendable (StorageError) -> Void) {
    index = applied
    self.onFailure = onFailure
  }

  private func locked<Value>(_ body: () -> Value) -> Value {
    condition.lock()
    defer { condition.unlock() }
    return body()
  }

  var applied: LogIndex { locked { index } }
  var failure: StorageError? { locked { error } }

  func written(_ applied: LogIndex) {
    locked {
      precondition(
        applied >= index, "the state for index \(applied) was written after index \(index)")
      index = applied
    }
  }

  func fail(_ cause: StorageError) {
    let isFirst = locked {
      guard error == nil else { return false }
      error = cause.laterError("the state is closed")
      return true
    }
    if isFirst { onFailure(cause) }
  }
}
