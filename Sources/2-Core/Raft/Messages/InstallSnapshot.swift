public import Units

/// The result of installing a snapshot that the leader streamed. The core has no request message
/// for this: the bytes travel on a separate stream, and a complete, verified snapshot enters the
/// receiver's core as `Input.snapshotReceived`.
public struct InstallSnapshotResponse: Hashable, Sendable {
  /// Every entry up to this index is durable at the sender and equal to the leader's. Nil if the
  /// snapshot was rejected or failed. The leader then probes from this index or, if it is nil, from
  /// the match index that it knew.
  public var persisted: LogIndex?

  public init(persisted: LogIndex?) { self.persisted = persisted }
}

extension Raft {
  /// Section 5.3. The snapshot contains committed entries only. If the log already has its last
  /// entry, nothing is installed; otherwise the snapshot replaces the whole log.
  mutating func snapshotReceived(_ meta: SnapshotMeta, from peer: NodeID, term: Term) {
    guard term >= hardState.term else {
      return send(.installSnapshotResponse(InstallSnapshotResponse(persisted: nil)), to: peer)
    }
    guard peer != id, installing == nil else { return }
    if term > hardState.term { becomeFollower(term: term, leader: peer) }
    receivedFromLeader(peer)
    let index = meta.position.index
    let isHeld = index <= commitIndex || log.term(at: index) == meta.position.term
    // The log has the entry but is damaged, and there may be no other way to restore the missing
    // bodies.
    let needsRepair = damage.first.map { $0 <= index } ?? false
    guard !isHeld || needsRepair || needsState && index > appliedIndex else {
      if index > commitIndex {
        matched = max(matched, index)
        advanceCommit(to: index)
      }
      let response = InstallSnapshotResponse(persisted: min(persistedIndex, commitIndex))
      return send(.installSnapshotResponse(response), to: peer)
    }
    installing = meta
    installingKeepsLog = isHeld
    isInstallEmitted = false
  }

  /// Section 5.3. The snapshot is installed only once the term that it came with is durable
  /// (section 3.8): otherwise a crash could leave a log that begins in a term unknown to the disk.
  mutating func beginInstall() {
    guard let installing, !isInstallEmitted, persistence.isHardStateDurable else { return }
    isInstallEmitted = true
    emit(.installSnapshot(installing, keepsLog: installingKeepsLog))
  }

  /// Section 5.3: the disk has switched to the snapshot atomically, and the log starts right after
  /// `position`.
  mutating func snapshotInstalled(_ position: LogPosition) {
    guard let meta = installing, meta.position == position else { return }
    installing = nil
    if installingKeepsLog {
      log.compact(upTo: position.index)
      configurations.compact(upTo: position.index)
      damage.compact(upTo: position.index)
      persistence.index = max(persistence.index, position.index)
    } else {
      log.reset(to: position)
      damage.truncate(from: .zero)
      persistence.reset(to: position.index)
      configurations.reset(to: meta.configuration)
    }
    commitIndex = max(commitIndex, position.index)
    appliedIndex = position.index
    // The state already contains this entry, so there is nothing to apply.
    staging.reportedCommit = max(staging.reportedCommit, position.index)
    // The entry is committed, so every later leader has it.
    matched = max(matched, position.index)
    adoptConfiguration()
    resetElectionTimer()
    guard let leader else { return }
    let response = InstallSnapshotResponse(persisted: position.index)
    send(.installSnapshotResponse(response), to: leader)
  }

  /// Section 5.3. The response only tells the leader where to probe, and is not an acknowledgement.
  /// It carries no epoch (see `FollowerReport`), so it may date from before the peer's disk was
  /// damaged. Only the response to the probe counts.
  mutating func receive(_ response: InstallSnapshotResponse, at slot: Int?) {
    guard role == .leader, let slot, slot != tracker.own, tracker.peers[slot].state != .replicate
    else { return }
    let peer = tracker.peers[slot].member.id
    if let persisted = response.persisted {
      guard persisted <= log.last.index else { return }
      tracker.peers[slot].repaired(upTo: persisted)
      tracker.peers[slot].probe(next: persisted.next())
    } else {
      tracker.peers[slot].probe(next: tracker.peers[slot].match.next(), isPaused: true)
    }
    replicate(to: peer)
  }

  /// Handles the end of a snapshot stream. The receiver may still be installing the snapshot, so
  /// the probe waits for the receiver's response to the snapshot or to a heartbeat.
  mutating func snapshotSent(to peer: NodeID, _ position: LogPosition?) {
    guard role == .leader, let slot = tracker.slot(of: peer),
      tracker.peers[slot].state == .snapshot
    else { return }
    let next = position?.index.next() ?? tracker.peers[slot].match.next()
    tracker.peers[slot].probe(next: min(next, log.last.index.next()), isPaused: true)
  }
}
