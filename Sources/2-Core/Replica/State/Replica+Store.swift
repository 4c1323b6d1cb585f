import Raft
import StateMachine
import Units

/// Tracks how far the store lags behind the state in memory, and whether the log is being
/// compacted.
struct StoreProgress: Sendable {
  /// The number of the last batch that was requested.
  var number: UInt64 = 0
  /// The number of the batch that is being written.
  var writing: UInt64?
  /// The state's index in the last batch that was requested.
  var requestedIndex: LogIndex
  /// The time of the oldest change that is not in a batch yet.
  var dirtySince: Monotonic?
  /// The bytes of batches since the last flush was requested, and (below) the time of the oldest
  /// applied entry that no flush covers. Entries that change nothing, such as ticks, count too,
  /// because a log of them would otherwise grow forever.
  var unflushedBytes = 0
  var unflushedSince: Monotonic?
  /// The bytes of entries applied since the start, and (below) that number when the last flush was
  /// requested.
  var logged: UInt64 = 0
  var loggedAtFlush: UInt64 = 0
  /// The flush in progress, and the index that it makes durable.
  var flushing: (number: UInt64, index: LogIndex)?
  var flushedIndex: LogIndex
  /// The end of the log at startup. Entries up to this index are replayed.
  let replayEnd: LogIndex
  var isCompacting = false
  /// Whether the node is about to stop, so that it proposes nothing more and writes all that it applies.
  var isClosing = false
  /// The last entry that changed access control. It is flushed immediately, because a node that
  /// restarts without a leader serves its flushed state, in which a revoked token would be valid
  /// again.
  var accessIndex = LogIndex.zero

  init(index: LogIndex, replayEnd: LogIndex = .zero) {
    requestedIndex = index
    flushedIndex = index
    self.replayEnd = replayEnd
  }
}

/// Writes the applied state to the store. The store never receives anything that this node's own
/// log might lose. Since the store may flush by itself, a batch is requested only at an entry
/// boundary at or below `Raft.persistedIndex`.
extension Replica {
  mutating func writeAndFlushIfDue() {
    guard !snapshots.isInstalling else { return }
    if isWriteDue { _ = write() }
    if isFlushDue { flush() }
  }

  /// Whether the store has everything that this node can apply, so that a start has nothing to replay.
  package var isAtRest: Bool {
    guard !isStalled, digests.divergence == nil else { return true }
    // A leader waits for its last entries as long as a majority responds.
    let commits =
      isLeader && raft.isQuorum(raft.peers.filter(\.isActive).map(\.id) + [identity.node])
    return store.writing == nil && store.requestedIndex == (commits ? raft.last : committed).index
  }

  private var isWriteDue: Bool {
    // Write before a flush, or the flush would be due again at once.
    if isFlushDue && store.requestedIndex < machine.index { return true }
    if wantsSmallWrite || store.isClosing && store.requestedIndex < machine.index { return true }
    return overlay.count >= limits.overlayChanges
      || overlay.bytes >= Int(limits.overlayBytes.rawValue)
      || !overlay.isEmpty && now >= (store.dirtySince ?? now) + limits.overlayAge
  }

  /// Whether apply has to wait for the store, so that unwritten changes do not grow without bound.
  var isOverlayFull: Bool {
    overlay.count > 4 * limits.overlayChanges
      || overlay.bytes > 4 * Int(limits.overlayBytes.rawValue)
  }

  private var wantsSmallWrite: Bool {
    limits.pacing.isOn && overlay.count >= limits.pacing.overlayChanges && !load.isHeavy(at: now)
  }

  /// Requests a batch up to the state's index; returns false if that is not possible yet.
  mutating func write() -> Bool {
    guard !overlay.isFrozen,
      machine.index <= raft.persistedIndex || mutations.contains(.writesAhead)
    else { return false }
    store.number += 1
    store.writing = store.number
    store.requestedIndex = machine.index
    store.dirtySince = nil
    store.unflushedBytes += overlay.bytes
    let changes = StoreChanges(
      meta: machine.metaRecord(), layer: overlay.freeze(),
      losesDeletes: mutations.contains(.losesDeletes))
    effects.append(.write(store.number, changes))
    return true
  }

  private var isFlushDue: Bool {
    guard store.flushing == nil, let since = store.unflushedSince else { return false }
    return store.unflushedBytes >= Int(limits.flushBytes.rawValue)
      || store.logged - store.loggedAtFlush >= limits.flushLogBytes.rawValue
      || isLogLong
      || isReplayed
      || store.flushedIndex < store.accessIndex
      || now >= since + flushAge
  }

  /// Whether a long replay after a start has just ended. The state is then flushed without waiting
  /// for `flushAge`, because a process that keeps dying before the flush would have more to replay
  /// each time.
  private var isReplayed: Bool {
    store.requestedIndex >= store.replayEnd
      && store.replayEnd.distance(from: store.flushedIndex) >= limits.replayEntries
  }

  /// Whether at least `flushEntries` entries are waiting for a flush, and a flush would allow some
  /// of them to be compacted.
  private var isLogLong: Bool {
    guard machine.index.distance(from: store.flushedIndex) >= Int(limits.flushEntries) else {
      return false
    }
    return store.requestedIndex > store.flushedIndex
      || overlay.isEmpty && machine.index <= raft.persistedIndex
  }

  /// Makes all batches that were requested so far durable.
  mutating func flush() {
    guard store.number > 0 else { return }
    store.flushing = (store.number, store.requestedIndex)
    store.unflushedBytes = 0
    store.loggedAtFlush = store.logged
    // Entries applied since the last batch wait for the next flush.
    store.unflushedSince = store.requestedIndex < machine.index ? now : nil
    effects.append(.flush(store.number))
  }

  mutating func written(_ number: UInt64) {
    // Ignore batches of a store that a snapshot replaced.
    guard store.writing == number else { return }
    store.writing = nil
    overlay.markWritten()
  }

  mutating func flushed(_ number: UInt64) {
    guard let flushing = store.flushing, flushing.number == number else { return }
    store.flushing = nil
    store.flushedIndex = max(store.flushedIndex, flushing.index)
    compactLog()
  }

  /// Compacts the flushed part of the log, except for a tail for members that lag.
  mutating func compactLog() {
    // A conversion reads the log from an earlier copy of the store.
    guard !store.isCompacting, !isStalled else { return }
    var index = store.flushedIndex
    for catchUp in leadership.catchUps { index = min(index, catchUp.index) }
    if mutations.contains(.compactsUnflushed) { index = min(machine.index, raft.persistedIndex) }
    var bytes: UInt64 = 0
    var entries = 0
    let tail = tail
    while index > raft.base.index, entries < tail.entries, bytes < tail.bytes,
      let header = raft.header(at: index)
    {
      bytes += UInt64(header.size)
      entries += 1
      index = index.previous()
    }
    if snapshots.lastID > 0 { index = compactionStep(toward: index) }
    guard index > raft.base.index else { return }
    store.isCompacting = true
    effects.append(.compactLog(upTo: index))
  }

  /// The time at which a write or a flush becomes due because of its age.
  var storeDeadline: Monotonic {
    var deadline = Monotonic.distantFuture
    // Blocked work needs no alarm, because the next result from the disk triggers another turn.
    if let since = store.dirtySince, !overlay.isFrozen, machine.index <= raft.persistedIndex {
      deadline = since + limits.overlayAge
    }
    if let since = store.unflushedSince, store.flushing == nil, !overlay.isFrozen,
      machine.index <= raft.persistedIndex
    {
      deadline = min(deadline, since + flushAge)
    }
    return deadline
  }
}
