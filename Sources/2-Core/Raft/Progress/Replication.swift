package import Units

/// The leader's half of section 3.5, pipelined (section 10.2.1).
extension Raft {
  mutating func replicateToAll() {
    var shared = SharedSlice()
    for slot in tracker.peers.indices { replicate(to: slot, sharing: &shared) }
  }

  /// Takes an id, not a slot: the step may have just committed a configuration, which moves the
  /// slots.
  mutating func replicate(to peer: NodeID) {
    guard let slot = tracker.slot(of: peer) else { return }
    var shared = SharedSlice()
    replicate(to: slot, sharing: &shared)
  }

  /// Followers with the same next index share one array, which is copied out of the log once.
  private struct SharedSlice {
    var first = LogIndex.zero
    var slice = HeaderLog.Slice()
  }

  private mutating func replicate(to slot: Int, sharing shared: inout SharedSlice) {
    guard role == .leader, slot != tracker.own else { return }
    while tracker.peers[slot].canSend(from: log, limits) {
      let next = tracker.peers[slot].next
      if tracker.peers[slot].needsSnapshot(base: log.base.index) {
        return requestSnapshot(for: slot)
      }
      guard next > log.base.index, let previous = log.term(at: next.previous()) else {
        return requestSnapshot(for: slot)
      }
      if shared.first != next {
        shared.slice = log.slice(from: next, bytes: limits.appendBytes, count: limits.appendEntries)
        shared.first = next
      }
      send(shared.slice, previous: previous, to: slot)
    }
  }

  private mutating func send(_ slice: HeaderLog.Slice, previous: Term, to slot: Int) {
    let next = tracker.peers[slot].next
    let last = next.advanced(by: slice.entries.count).previous()
    let request = AppendRequest(
      previous: LogPosition(term: previous, index: next.previous()), commit: commitIndex,
      entries: slice.entries,
      configurations: slice.entries.isEmpty
        ? [] : configurations.within(first: next, last: last),
      epoch: tracker.peers[slot].epoch)
    send(.appendRequest(request), to: tracker.peers[slot].member.id)
    tracker.peers[slot].appendedAt = now
    if tracker.peers[slot].state == .probe {
      tracker.peers[slot].isPaused = true
    } else {
      tracker.peers[slot].next = last.next()
      tracker.peers[slot].inflight.add(last: last, bytes: slice.bytes)
    }
  }

  /// Section 5.3: the follower needs compacted entries. If the follower is not active, the snapshot
  /// is postponed until it is.
  private mutating func requestSnapshot(for slot: Int) {
    guard tracker.peers[slot].isActive(at: now, within: limits.electionTimeout) else {
      tracker.peers[slot].isPaused = true
      return
    }
    tracker.peers[slot].awaitSnapshot()
    emit(.sendSnapshot(to: tracker.peers[slot].member.id, minimum: log.base.index))
  }

  /// Section 3.5: advances matchIndex and nextIndex.
  mutating func acknowledged(_ persisted: LogIndex, matched: LogIndex, at slot: Int) {
    switch tracker.peers[slot].state {
    case .probe: tracker.peers[slot].replicate(next: matched.next())
    case .replicate: break
    case .snapshot:
      // The follower's log has advanced past the compacted entries without the snapshot.
      guard matched >= log.base.index,
        !tracker.peers[slot].needsSnapshot(base: log.base.index)
      else { break }
      tracker.peers[slot].probe(next: matched.next())
    }
    tracker.peers[slot].acknowledge(persisted)
    let isSuccessor = leaderState.transfer?.target == tracker.peers[slot].member.id
    commitAgreedEntries()
    if isSuccessor { retryTransfer() }
  }

  /// Records that an append has waited for its payloads until now. Heartbeats have overtaken it, so their
  /// responses do not show that it was lost. Otherwise the whole window would be sent again.
  package mutating func appendIsLate(to peer: NodeID, now: Monotonic) {
    if let slot = tracker.slot(of: peer) { tracker.peers[slot].appendedAt = now }
  }

  /// Section 3.5: appends in flight may be lost, so the leader probes before it sends more.
  mutating func peerUnreachable(_ peer: NodeID) {
    guard role == .leader, let slot = tracker.slot(of: peer), slot != tracker.own,
      tracker.peers[slot].state == .replicate
    else { return }
    tracker.peers[slot].probe(next: tracker.peers[slot].match.next(), isPaused: true)
  }
}
