import Journal
import Raft
import Replica
import StateMachine
import Units

/// Everything that a node has on disk: its log, its store, and checkpoints of the store.
struct SimulatedDisk {
  var log: SimulatedLog
  var store = SimulatedStore()
  /// Checkpoints by number.
  var checkpoints: [UInt64: SimulatedStore] = [:]
  /// The configurations in the log and at its base, kept beside the log as `Node` does.
  private(set) var configurations = StoredConfigurations()

  /// Deliberate bugs to switch on.
  let mutations: DiskMutations

  init(_ mix: FaultMix, _ mutations: DiskMutations, seed: UInt64) {
    log = SimulatedLog(mix, mutations, seed: seed)
    self.mutations = mutations
    store.flushesApart = mutations.contains(.flushesApart)
  }

  /// Writes the log of a node that founds a cluster.
  mutating func writeFoundingLog(_ founding: RestoredState, followedBy tail: [JournalEntry] = []) {
    _ = log.open(applied: .zero)
    var batch = LogBatch()
    batch.hardState = HardState(term: founding.hardState.term)
    for (entry, placed) in zip(founding.entries, founding.configurations) {
      batch.entries.append(
        JournalEntry(
          term: entry.term, index: entry.index, kind: entry.kind.rawValue,
          payload: placed.configuration.encoded()))
    }
    batch.entries += tail
    log.append(batch, nil)
    while true {
      switch log.proceed() {
      case .syncing: log.completeSync()
      case .done, .opened: break
      case .idle: return log.kill()
      }
    }
  }

  // MARK: Effects of the replica

  mutating func persist(_ persist: Persist, _ payloads: [Bytes]) {
    precondition(
      payloads.count == persist.entries.count,
      "\(payloads.count) payloads for \(persist.entries.count) entries")
    var batch = LogBatch()
    batch.hardState = persist.hardState.map { HardState(term: $0.term, vote: $0.vote) }
    batch.truncateFrom = persist.truncateFrom
    if let from = persist.truncateFrom { configurations.truncate(from: from) }
    configurations.append(persist.configurations)
    batch.entries.reserveCapacity(payloads.count)
    for (index, header) in persist.entries.enumerated() {
      batch.entries.append(
        JournalEntry(
          term: header.term, index: header.index, kind: header.kind.rawValue,
          payload: payloads[index]))
    }
    log.append(batch, .persist(persist.mark))
  }

  mutating func compact(upTo position: LogPosition) {
    configurations.compact(upTo: position.index)
    log.append(
      LogBatch(compactUpTo: LogPosition(term: position.term, index: position.index)),
      .compact(position.index))
  }

  /// Rewrites damaged bodies that were fetched from other nodes.
  mutating func repair(_ entries: [LoggedEntry]) {
    let batch = LogBatch(
      repaired: entries.map { entry in
        JournalEntry(
          term: entry.header.term, index: entry.header.index, kind: entry.header.kind.rawValue,
          payload: entry.payload)
      })
    log.append(batch, .repair(entries.map(\.header.index)))
  }

  /// Replaces the log with a snapshot. If `keepsLog` is true, the log is only compacted up to the
  /// snapshot's position and keeps the later entries.
  mutating func reset(to meta: SnapshotMeta, keepsLog: Bool) {
    let position = LogPosition(term: meta.position.term, index: meta.position.index)
    if keepsLog {
      configurations.compact(upTo: meta.position.index)
      log.append(LogBatch(compactUpTo: position), .reset(meta.position))
    } else {
      configurations = StoredConfigurations([meta.configuration])
      var batch = LogBatch(reset: position)
      if mutations.contains(.snapshotForgetsVote) {
        batch.hardState = HardState(term: meta.position.term)
      }
      log.append(batch, .reset(meta.position))
    }
  }

  /// Writes the batch to the store, together with the configurations up to `applied`.
  mutating func write(_ changes: [Change], applied: LogIndex) {
    store.write(changes, configurations.list.filter { $0.index <= applied })
  }

  // MARK: Starting

  /// Opens the disk as a starting process does. The log must complete its pending steps before it
  /// may be used.
  mutating func open(
    knows version: UInt32
  ) throws -> (SimulatedLog.Found, StateMachine) {
    checkpoints = [:]
    let machine = try store.load(knows: version)
    let found = log.open(applied: LogPosition(term: machine.term, index: machine.index))
    return (found, machine)
  }

  /// Returns the state that consensus starts from once the log is open, or nil if an entry cannot
  /// be decoded.
  mutating func restore(_ recovered: RecoveredLog, applied: LogIndex) -> RestoredState? {
    var state = RestoredState(
      hardState: HardState(term: recovered.hardState.term, vote: recovered.hardState.vote),
      base: LogPosition(term: recovered.base.term, index: recovered.base.index),
      applied: applied)
    for entry in recovered.entries {
      guard let kind = EntryKind(rawValue: entry.kind) else { return nil }
      state.entries.append(
        EntryHeader(term: entry.term, index: entry.index, kind: kind, size: entry.size))
      guard kind == .configuration else { continue }
      guard let index = log.replay.location(of: entry.index), let payload = log.payload(of: index),
        let configuration = Configuration(decoding: payload)
      else { return nil }
      state.configurations.append(
        PlacedConfiguration(index: entry.index, configuration: configuration))
    }
    var standing = state.configurations
    if state.base.index > .zero {
      guard
        let stored = store.configurations.last(where: { $0.index <= recovered.base.index })
      else { return nil }
      state.baseConfiguration = stored
      standing.insert(stored, at: 0)
    }
    configurations = StoredConfigurations(standing)
    if case .bodiesDamaged(let indexes) = recovered.decision {
      state.damaged = indexes.filter { $0 > applied }
    }
    return state
  }

  /// Returns the checksums that the headers record for the damaged bodies.
  func checksums(of damaged: [LogIndex]) -> [UInt32] {
    damaged.compactMap { log.replay.location(of: $0)?.checksum }
  }

  // MARK: Crashes

  mutating func kill() {
    log.kill()
    store.crash()
    checkpoints = [:]
  }

  mutating func losePower(torn: UInt64) -> Int {
    let tornSectors = log.losePower(torn: torn)
    store.crash()
    checkpoints = [:]
    return tornSectors
  }
}
