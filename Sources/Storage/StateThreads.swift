public import Journal
internal import Synchronization
public import Units

/// The state's threads. One writes, flushes, makes checkpoints and drops files, in the order of the
/// calls. Two read. Two more do work that takes as long as reading or compacting the whole state,
/// so that no read waits for it.
///
/// Completions run on those threads and must only hand work over. A failed write, flush or drop is
/// final: `onFailure` is called once, and every later completion gets an error.
public final class StateThreads: Sendable {
  public typealias Completion<Value> = @Sendable (Result<Value, StorageError>) -> Void

  /// The largest number of reads that may wait; beyond it a completion is called at once with code
  /// `tooLarge`.
  public static let readLimit = 4_096
  /// The largest number of flushes, checkpoints and drops that may wait; beyond it a completion is
  /// called in the same way.
  public static let commandLimit = 1_024

  private let store: SharedStore
  private let writer: WorkThreads
  private let readers: WorkThreads
  private let slow: WorkThreads
  /// Whether `stopReclaiming` holds compaction back.
  private let isReclaimingStopped = Mutex(false)
  private let progress: Progress
  private let checksums = SnapshotChecksums()

  /// - Parameters:
  ///   - applied: the last entry that the store has applied and flushed when it is handed over.
  ///   - queueLimit: the most bytes of batches that may wait; see `write`.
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

  /// As above, for changes that the writing thread reads in place.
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

  /// Flushes the state. The completion gets the applied index of the last write before this call,
  /// up to which the log can be compacted.
  public func flush(completion: @escaping Completion<LogIndex>) {
    runOnWriter(completion) { [store, progress] () throws(StorageError) in
      let applied = progress.applied
      try store.store.flush()
      return applied
    }
  }

  /// Makes the snapshot `manifest` in the new directory `directory`, after all earlier writes, and
  /// fills in its `files`. A slow thread computes the checksums. Those of table files, which never
  /// change, are remembered from the previous snapshot.
  ///
  /// A failure is final only if the store itself failed.
  public func checkpoint(
    into directory: String, manifest: SnapshotManifest,
    completion: @escaping Completion<SnapshotManifest>
  ) {
    let listed: Completion<SnapshotManifest> = { result in
      // Nobody uses such a checkpoint, and its files would keep space that compaction frees.
      if case .failure = result { try? System.removeDirectory(directory) }
      completion(result)
    }
    let linked: Completion<Void> = { [self] result in
      if case .failure(let error) = result { return completion(.failure(error)) }
      runSlowWork(listed) { [checksums] () throws(StorageError) in
        try checksums.complete(manifest, in: directory)
      }
    }
    runOnWriter(linked) { [store] () throws(StorageError) in
      try System.makeDirectories(System.parent(directory))
      try System.removeDirectory(directory)
      try store.store.checkpoint(into: directory)
    }
  }

  /// Runs after all earlier writes. Only for ranges whose deletion is flushed.
  public func deleteFilesInRange(
    from lower: Bytes, to upper: Bytes, completion: @escaping Completion<Void>
  ) {
    runOnWriter(completion) { [store] () throws(StorageError) in
      try store.store.deleteFilesInRange(from: lower, to: upper)
    }
  }

  /// Bytes of the live table files, as RocksDB counts them. Runs on a reading thread.
  public func size(completion: @escaping Completion<ByteCount>) {
    read(completion) { [store] in store.store.size }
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

  /// Bytes of the live table files. May block briefly.
  public var tableBytes: ByteCount { store.store.size }

  /// Stops `reclaim` early, even if its compaction has not begun. What was compacted stays so.
  /// Blocks briefly until it has stopped.
  public func stopReclaiming() {
    isReclaimingStopped.withLock { isReclaimingStopped in
      if !isReclaimingStopped { store.store.stopCompacting() }
      isReclaimingStopped = true
    }
  }

  /// Reads the values in the order of the keys; nil for a key that does not exist. At most
  /// `readLimit` reads wait.
  public func get(_ keys: [Bytes], completion: @escaping Completion<[Bytes?]>) {
    readState(completion) { [store] () throws(StorageError) in
      var values: [Bytes?] = []
      values.reserveCapacity(keys.count)
      for key in keys { values.append(try store.store.get(key)) }
      return values
    }
  }

  /// Reads a range. Limited like `get`.
  public func scan(_ scan: StateScan, completion: @escaping Completion<StateScan.Page>) {
    readState(completion) { [store] () throws(StorageError) in try store.store.scan(scan) }
  }

  /// One step of a slow scan over all blocks (`StateStore.verify`). Limited like `get`.
  public func verify(
    from lower: Bytes, byteLimit: Int, completion: @escaping Completion<Bytes?>
  ) {
    readState(completion) { [store] () throws(StorageError) in
      try store.store.verify(from: lower, byteLimit: byteLimit)
    }
  }

  /// Records damage that a read finds before the completion reports it. The process then ends, and
  /// the next start must not serve the damaged state.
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
  /// `commandLimit` calls wait.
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
    // A flush must not be refused behind a large batch: the node would take that for a failed disk.
    let isQueued = writer.add(bytes: 0) { [progress] in
      if let failure = progress.failure { return completion(.failure(failure)) }
      let result = Result { () throws(StorageError) in try body() }
      if case .failure(let error) = result { progress.fail(error) }
      completion(result)
    }
    if !isQueued { completion(.failure(progress.failure ?? writer.refusal(store.directory))) }
  }

  /// Writes what is queued, ends the threads, waits for them, and flushes. Reads and slow work that
  /// have not begun are answered with an error. The store closes with the last reference to this
  /// object. Must not be called from a completion.
  public func stop() {
    stopReclaiming()
    // The slow threads end first: the writer's last checkpoints must not give them more to do.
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

/// How far the writer has come, and whether it failed.
private final class Progress: @unchecked Sendable {
  // Unchecked: the lock of `condition` guards the mutable fields.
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
      precondition(applied >= index, "state of \(applied) written after \(index)")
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
