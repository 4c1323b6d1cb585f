import Raft
import StateMachine
import Units

/// Snapshots that are being sent or received.
struct Snapshots: Sendable {
  struct Checkpoint: Sendable {
    var id: CheckpointID
    var meta: SnapshotMeta
    /// The peers that are receiving the checkpoint or waiting for it to be created.
    var peers: [NodeID] = []
    var isMade = false
    /// The value of `StoreProgress.logged` at the checkpoint's position.
    var logged: UInt64
  }

  /// The peers that need a snapshot, each with the minimum index that it needs.
  var wanted: [(peer: NodeID, minimum: LogIndex)] = []
  var checkpoint: Checkpoint?
  /// Checkpoints that the node requested for its own use.
  var backups: [CheckpointID] = []
  var lastID: UInt64 = 0
  /// The last snapshot received, until the Raft core has decided what to do with it.
  var received: ReceivedSnapshotID?
  var isInstalling = false
  /// Whether the snapshot being installed only replaces damaged entries.
  var keepsLog = false

  mutating func request(for peer: NodeID, minimum: LogIndex) {
    wanted.removeAll { $0.peer == peer }
    wanted.append((peer, minimum))
  }
}

extension Replica {
  // MARK: Sending

  /// Creates and streams snapshots. There is one checkpoint at a time, and it serves all peers that
  /// need a snapshot while it exists.
  mutating func continueSnapshots() {
    guard !snapshots.isInstalling else { return }
    if !snapshots.backups.isEmpty { makeBackups() }
    // Return early, because there is usually nothing to do and a closure that captures the replica
    // copies it.
    guard !snapshots.wanted.isEmpty else { return }
    let (leadership, now) = (leadership, now)
    let due = snapshots.wanted.filter { leadership.nextSnapshot(to: $0.peer) <= now }
    guard !due.isEmpty else { return }
    if var checkpoint = snapshots.checkpoint {
      for want in due
      where want.minimum <= checkpoint.meta.position.index
        && !checkpoint.peers.contains(want.peer)
      {
        checkpoint.peers.append(want.peer)
        keepLog(after: checkpoint, for: want.peer)
        if checkpoint.isMade { stream(checkpoint, to: want.peer) }
      }
      let peers = checkpoint.peers
      snapshots.wanted.removeAll { peers.contains($0.peer) }
      snapshots.checkpoint = checkpoint
      // Peers that need a newer checkpoint wait until this one is deleted.
      return
    }
    makeCheckpoint(for: due.map(\.peer))
  }

  /// When the next delayed snapshot is due.
  var snapshotDeadline: Monotonic {
    var next = Monotonic.distantFuture
    for want in snapshots.wanted {
      let time = leadership.nextSnapshot(to: want.peer)
      if time > now { next = min(next, time) }
    }
    return next
  }

  /// Freezes the overlay at this entry, writes and flushes it, and requests a checkpoint of the
  /// result.
  private mutating func makeCheckpoint(for peers: [NodeID]) {
    guard let meta = raft.snapshotMeta(at: machine.index), write() else { return }
    flush()
    snapshots.lastID += 1
    let id = CheckpointID(snapshots.lastID)
    let checkpoint = Snapshots.Checkpoint(id: id, meta: meta, peers: peers, logged: store.logged)
    snapshots.checkpoint = checkpoint
    for peer in peers { keepLog(after: checkpoint, for: peer) }
    snapshots.wanted.removeAll { peers.contains($0.peer) }
    effects.append(.checkpoint(id, meta))
  }

  /// Creates all requested backups from the same state. If the state cannot be frozen yet, the next
  /// result from the disk triggers another turn.
  private mutating func makeBackups() {
    guard let meta = raft.snapshotMeta(at: machine.index), write() else { return }
    flush()
    for id in snapshots.backups { effects.append(.checkpoint(id, meta)) }
    snapshots.backups.removeAll()
  }

  private mutating func stream(_ checkpoint: Snapshots.Checkpoint, to peer: NodeID) {
    effects.append(
      .sendSnapshot(checkpoint.id, to: peer, term: raft.term, checkpoint.meta))
  }

  mutating func checkpointMade(_ id: CheckpointID, _ isMade: Bool) {
    guard var checkpoint = snapshots.checkpoint, checkpoint.id == id else { return }
    guard isMade, isLeader else {
      snapshots.checkpoint = nil
      if isMade { effects.append(.dropCheckpoint(id)) }
      for peer in checkpoint.peers { snapshotSent(to: peer, nil) }
      return
    }
    checkpoint.isMade = true
    snapshots.checkpoint = checkpoint
    for peer in checkpoint.peers { stream(checkpoint, to: peer) }
  }

  mutating func snapshotSent(to peer: NodeID, _ position: LogPosition?) {
    if var checkpoint = snapshots.checkpoint {
      checkpoint.peers.removeAll { $0 == peer }
      snapshots.checkpoint = checkpoint
      if checkpoint.isMade && checkpoint.peers.isEmpty {
        snapshots.checkpoint = nil
        effects.append(.dropCheckpoint(checkpoint.id))
      }
    }
    if position != nil {
      leadership.snapshotArrived(at: peer)
      leadership.progress.followers[peer]?.snapshotArrivedAt = now
    } else if isLeader {
      leadership.snapshotFailed(to: peer, at: now)
      leadership.catchUps.removeAll { $0.peer == peer }
    }
    raftStep(.snapshotSent(to: peer, position))
  }

  // MARK: Receiving

  mutating func snapshotReceived(
    _ id: ReceivedSnapshotID, _ meta: SnapshotMeta, from peer: NodeID, term: Term
  ) {
    guard !snapshots.isInstalling, snapshots.received == nil else {
      return effects.append(.dropSnapshot(id))
    }
    snapshots.received = id
    raftStep(.snapshotReceived(meta, from: peer, term: term))
    // The core may hold the snapshot back until its term is durable.
    guard snapshots.received != nil, !raft.isInstalling else { return }
    snapshots.received = nil
    effects.append(.dropSnapshot(id))
  }

  mutating func install(_ meta: SnapshotMeta, keepsLog: Bool) {
    guard let id = snapshots.received else {
      preconditionFailure("the core wants to install a snapshot that was never received")
    }
    snapshots.received = nil
    snapshots.isInstalling = true
    snapshots.keepsLog = keepsLog
    machine.discardKeys()
    effects.append(.install(id, meta, keepsLog: keepsLog))
  }

  /// Replaces the whole state with the snapshot's state.
  mutating func snapshotInstalled(_ position: LogPosition, _ machine: StateMachine) {
    precondition(
      machine.index == position.index && machine.term == position.term,
      "the snapshot at \(position) holds the state at \(machine.index)/\(machine.term)")
    replaceState(with: machine)
    if position.index > committed.index { committed = position }
    if !snapshots.keepsLog { log.window.reset(next: position.index.next()) }
    raftStep(.snapshotInstalled(position))
  }

  mutating func replaceState(with machine: StateMachine) {
    snapshots.isInstalling = false
    let state = self.machine.mutations
    self.machine = machine
    self.machine.mutations = state
    isStalled = machine.needsConversion
    if !mutations.contains(.keepsOldChanges) { overlay.removeAll() }
    let number = store.number
    store = StoreProgress(index: machine.index)
    store.number = number
    log.forgetReplay()
    digests.removeAll()
    digests.freezesAt = nil
  }
}
