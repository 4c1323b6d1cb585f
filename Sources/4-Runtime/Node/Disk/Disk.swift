import DequeModule
import Journal
import Queries
import Raft
import Replica
import StateMachine
import Storage
import Units

/// The node's access to its disk. It queues operations for the log thread and the state threads,
/// which run them in order and report back through the inbox. Confined to the event loop, and never
/// blocks.
///
/// If a thread's queue is full, the operation stays here until the next completion. The backlog is
/// bounded because the replica stops proposing while its entries wait for the disk.
final class Disk {
  let log: LogWriter
  /// The state's threads. Unlike `state`, this is also available while a snapshot replaces the
  /// state.
  private(set) var stateThreads: StateThreads
  /// True between `releaseState` and `replaceState`, while the threads are stopping and return
  /// errors.
  private var isReplacing = false
  let inbox: Inbox
  private(set) var generation: UInt64 = 0
  var timers: DiskTimers?

  /// An operation that was sent to the log thread.
  enum LogOperation {
    case persist(PersistMark)
    case compact(LogIndex)
    case repair([LogIndex])
    case reset(LogPosition)
    /// The first entry of a new cluster.
    case foundCluster
  }

  private var lastOperation: UInt64 = 0
  private var unfinishedOperations: Deque<(number: UInt64, operation: LogOperation)> = []
  private var logBacklog: Deque<(batch: LogBatch, number: UInt64)> = []
  private var terms: TermRuns
  private var configurations: StoredConfigurations
  private var stateBacklog: Deque<StateOperation> = []
  /// Whether rows were deleted whose space a compaction can free. Initially true, because deletions
  /// from before the node started are unknown.
  var hasDeletedRows = true

  private enum StateOperation {
    case write(UInt64, StateWrite)
    case flush(UInt64)
    case checkpoint(UInt64, directory: String, SnapshotManifest)
  }

  init(
    log: LogWriter, state: StateThreads, inbox: Inbox, terms: TermRuns,
    configurations: StoredConfigurations
  ) {
    self.log = log
    stateThreads = state
    self.inbox = inbox
    self.terms = terms
    self.configurations = configurations
  }

  // MARK: Log

  func persist(_ persist: Persist, _ payloads: [Bytes]) {
    precondition(
      payloads.count == persist.entries.count,
      "\(payloads.count) payloads for \(persist.entries.count) entries")
    var batch = LogBatch()
    batch.hardState = persist.hardState.map { HardState(term: $0.term, vote: $0.vote) }
    batch.truncateFrom = persist.truncateFrom
    if let from = persist.truncateFrom {
      terms.truncate(from: from)
      configurations.truncate(from: from)
    }
    configurations.append(persist.configurations)
    batch.entries.reserveCapacity(payloads.count)
    for (index, header) in persist.entries.enumerated() {
      terms.append(header.index, header.term)
      batch.entries.append(
        JournalEntry(
          term: header.term, index: header.index, kind: header.kind.rawValue,
          payload: payloads[index]))
    }
    append(batch, .persist(persist.mark))
  }

  func compactLog(upTo index: LogIndex) {
    guard let term = terms.term(at: index) else { return inbox.post(.logCompactionDone(index)) }
    terms.compact(upTo: index)
    configurations.compact(upTo: index)
    append(LogBatch(compactUpTo: LogPosition(term: term, index: index)), .compact(index))
  }

  /// Rewrites damaged entries with copies that were fetched from another node.
  func repair(_ entries: [LoggedEntry]) {
    let batch = LogBatch(
      repaired: entries.map { entry in
        JournalEntry(
          term: entry.header.term, index: entry.header.index, kind: entry.header.kind.rawValue,
          payload: entry.payload)
      })
    append(batch, .repair(entries.map(\.header.index)))
  }

  /// Compacts the log up to a snapshot that replaces damaged entries. The log contains `position`
  /// and keeps the entries after it.
  func compactLog(under position: LogPosition) {
    terms.compact(upTo: position.index)
    configurations.compact(upTo: position.index)
    append(
      LogBatch(compactUpTo: LogPosition(term: position.term, index: position.index)),
      .reset(position))
  }

  /// Resets the log to start after a snapshot.
  func resetLog(to position: LogPosition, _ configuration: PlacedConfiguration) {
    configurations = StoredConfigurations([configuration])
    terms = TermRuns()
    terms.append(position.index, position.term)
    append(
      LogBatch(reset: LogPosition(term: position.term, index: position.index)),
      .reset(position))
  }

  /// Writes the first entries of a new cluster.
  func writeFirstEntries(of founding: RestoredState) {
    var batch = LogBatch()
    batch.hardState = HardState(term: founding.hardState.term)
    for (entry, placed) in zip(founding.entries, founding.configurations) {
      terms.append(entry.index, entry.term)
      batch.entries.append(
        JournalEntry(
          term: entry.term, index: entry.index, kind: entry.kind.rawValue,
          payload: placed.configuration.encoded()))
    }
    configurations.append(founding.configurations)
    append(batch, .foundCluster)
  }

  private func append(_ batch: LogBatch, _ operation: LogOperation) {
    lastOperation += 1
    timers?.queued(lastOperation, at: Clock.monotonic)
    unfinishedOperations.append((lastOperation, operation))
    if !logBacklog.isEmpty || !log.append(batch, mark: lastOperation) {
      logBacklog.append((batch, lastOperation))
    }
  }

  /// Returns the operations up to `number`, which are now durable, oldest first. Also submits the
  /// batches that were waiting for space in the log thread's queue.
  func finishOperations(upTo number: UInt64) -> [LogOperation] {
    timers?.synced(upTo: number, at: Clock.monotonic)
    var done: [LogOperation] = []
    while let first = unfinishedOperations.first, first.number <= number {
      done.append(first.operation)
      unfinishedOperations.removeFirst()
    }
    while let first = logBacklog.first, log.append(first.batch, mark: first.number) {
      logBacklog.removeFirst()
    }
    return done
  }

  func readLog(_ id: LogReadID, from: LogIndex, through: LogIndex, bytes: Int) {
    log.read(from: from, through: through, maxBytes: bytes) { [inbox] result in
      inbox.post(.logRead(id.rawValue, result))
    }
  }

  // MARK: State

  /// Nil while a snapshot replaces the state; callers have to try again later.
  var state: StateThreads? { isReplacing ? nil : stateThreads }

  /// Every batch also stores the configurations of the log up to `applied`, because the log loses
  /// them when it is compacted up to the flushed state.
  func write(_ number: UInt64, _ changes: StoreChanges, applied: LogIndex) {
    let write = StateWrite(configurations: configurations.encoded(upTo: applied), changes: changes)
    hasDeletedRows = hasDeletedRows || changes.deletes
    submit(.write(number, write))
  }

  func encodedConfigurations(upTo index: LogIndex) -> Bytes { configurations.encoded(upTo: index) }

  func flush(_ number: UInt64) {
    timers?.flushing(number, at: Clock.monotonic)
    submit(.flush(number))
  }

  func checkpoint(_ id: CheckpointID, into directory: String, _ manifest: SnapshotManifest) {
    submit(.checkpoint(id.rawValue, directory: directory, manifest))
  }

  private func submit(_ operation: StateOperation) {
    if !stateBacklog.isEmpty || !start(operation) { stateBacklog.append(operation) }
  }

  /// Returns false if the state thread's queue is full or the state is being replaced.
  private func start(_ operation: StateOperation) -> Bool {
    guard let state else { return false }
    let inbox = inbox
    switch operation {
    case .write(let number, let write):
      // The threads only return the index without using it, so the batch number is passed instead.
      return state.write(write.sorted, applied: LogIndex(number)) {
        inbox.post(.written($0.rawValue))
      }
    case .flush(let number):
      state.flush { inbox.post(.flushed(number, $0)) }
    case .checkpoint(let id, let directory, let manifest):
      state.checkpoint(into: directory, manifest: manifest) { inbox.post(.checkpoint(id, $0)) }
    }
    return true
  }

  /// Called when the state thread's queue has space again.
  func stateHasRoom() {
    while let first = stateBacklog.first, start(first) { stateBacklog.removeFirst() }
  }

  func read(_ id: StoreReadID, _ reads: [StoreRead]) {
    guard let state else {
      // The old generation makes the replica discard this answer.
      return inbox.post(
        .stateRead(id.rawValue, StateReads(generation: generation - 1, result: .success([]))))
    }
    CombinedRead.start(reads, state) { [inbox, generation] result in
      inbox.post(.stateRead(id.rawValue, StateReads(generation: generation, result: result)))
    }
  }

  /// Hashes the contents of the checkpoint in `directory` on a thread for slow reads.
  func hashContents(_ id: CheckpointID, of directory: String) {
    guard let state else {
      return inbox.post(.contents(id.rawValue, .failure(.replaced(directory))))
    }
    state.runSlowWork({ [inbox] in inbox.post(.contents(id.rawValue, $0)) }) {
      () throws(StorageError) in
      try ContentsHash.of(directory)
    }
  }

  // MARK: Snapshots

  /// Returns the state's threads so that they can be stopped on another thread. Until
  /// `replaceState`, no operation reaches a store, and the replica ignores the results of the old
  /// threads.
  func releaseState() -> StateThreads {
    generation += 1
    isReplacing = true
    dropQueuedOperations()
    return stateThreads
  }

  func replaceState(with threads: StateThreads) {
    dropQueuedOperations()
    isReplacing = false
    stateThreads = threads
  }

  /// Drops the queued operations. Backups and checks that wait for a checkpoint receive an error.
  private func dropQueuedOperations() {
    for case .checkpoint(let id, let directory, _) in stateBacklog {
      inbox.post(.checkpoint(id, .failure(.replaced(directory))))
    }
    stateBacklog.removeAll()
  }
}

extension StorageError {
  fileprivate static func replaced(_ directory: String) -> StorageError {
    StorageError(
      code: .missing, what: "a snapshot replaced the state before it could be copied to",
      path: directory, advice: "try again")
  }
}

/// The result of reading the state, with the generation that was read. Results from a state that a
/// snapshot has replaced are discarded.
struct StateReads: Sendable {
  var generation: UInt64
  var result: Result<[StoreReadResult], StorageError>
}

/// The terms of the log's entries, stored as runs. Compacting the log needs the term at an index.
struct TermRuns: Sendable {
  private var runs: Deque<(from: LogIndex, term: Term)> = []
  private var last = LogIndex.zero

  init() {}

  init(_ recovered: RecoveredLog) {
    if recovered.base.index > .zero { append(recovered.base.index, recovered.base.term) }
    for entry in recovered.entries { append(entry.index, entry.term) }
  }

  mutating func append(_ index: LogIndex, _ term: Term) {
    last = index
    if runs.last?.term != term { runs.append((index, term)) }
  }

  mutating func truncate(from index: LogIndex) {
    while let run = runs.last, run.from >= index { runs.removeLast() }
    last = index.previous()
  }

  mutating func compact(upTo index: LogIndex) {
    while runs.count > 1, runs[1].from <= index { runs.removeFirst() }
  }

  /// Returns nil if the log has no such entry. O(runs), with one run for each term in the log.
  func term(at index: LogIndex) -> Term? {
    guard index <= last else { return nil }
    for run in runs.reversed() where run.from <= index { return run.term }
    return nil
  }
}
