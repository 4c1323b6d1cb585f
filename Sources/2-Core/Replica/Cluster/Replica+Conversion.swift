import Raft
import StateMachine
import Units

/// The steps by which a leader gets a state that it can continue, before it is ready.
enum Preparation: Sendable, Equatable {
  case none
  case founding
  /// The node converts a copy of its state, and discards it.
  case trial
  /// The trial has succeeded, and has found the timestamp of the log's last batch.
  case checked(Instant)
  case barrier(LogIndex)
}

/// Founds a new cluster's state, or converts that of an earlier release.
///
/// A node is *stalled* if only `Converter` can continue its state. It still takes part in Raft. The
/// result of a conversion depends on where it begins, and the nodes' stores end at different entries, so
/// only a leader converts. It commits a barrier, converts up to it, and sends the result as a snapshot.
/// Every node that reaches a barrier by applying entries is stalled too. So if a leader dies and the next
/// one converts again, no node continues with the first result.
extension Replica {
  /// How long a stalled leader tries to hand over to a node that has less to replay.
  private static let handoverTimeout = TimeSpan.seconds(10)

  package internal(set) var isStalled: Bool {
    get { raft.needsState }
    set { raft.needsState = newValue }
  }

  /// Called in every turn of a leader that is not ready.
  mutating func prepareState() {
    guard min(committed.index, raft.persistedIndex) >= leadership.noop, !snapshots.isInstalling
    else { return }
    switch leadership.preparation {
    case .none where isStalled:
      guard isBestToConvert() else { return }
      leadership.preparation = .trial
      effects.append(.tryConversion(through: leadership.noop, raft.term))
    case .none where !machine.isFounded && machine.index >= leadership.noop:
      let version = min(limits.foundingVersion, machine.knownVersion)
      if proposeAlone(CommandBatch.founding(at: version)) != nil {
        leadership.preparation = .founding
      }
    case .checked(let time):
      // An earlier release cannot read the barrier, so it is written only after the trial.
      // A better node may have started during the trial.
      guard isBestToConvert(), let index = proposeAlone(CommandBatch.barrier(after: time)) else {
        return
      }
      leadership.preparation = .barrier(index)
    case .barrier(let index) where min(committed.index, raft.persistedIndex) >= index:
      snapshots.isInstalling = true
      effects.append(.convert(through: index))
    case .none, .founding, .trial, .barrier: break
    }
  }

  /// Hands over to the voter whose state is furthest ahead, because the earlier release's own results
  /// are better than a replay. Returns true if this node should convert.
  private mutating func isBestToConvert() -> Bool {
    let voters = raft.peers.filter { $0.isVoter && $0.id != identity.node }
    let positions = voters.filter(\.isActive).compactMap { peer in
      leadership.progress.followers[peer.id].flatMap { follower in
        follower.health.map { _ in (node: peer.id, index: follower.stalledAt ?? LogIndex(.max)) }
      }
    }
    let waited = now - leadership.since
    guard positions.count == voters.count || waited >= limits.raft.electionTimeout else {
      return false
    }
    // The previous release would stop at the barrier.
    let hasOlderBuild = positions.contains {
      knownVersion(of: $0.node) ?? .max < StateMachine.newestVersion
    }
    guard let best = positions.max(by: { $0.index < $1.index }), best.index > machine.index,
      waited < Replica.handoverTimeout || hasOlderBuild
    else { return !hasOlderBuild }
    if now >= leadership.progress.nextTransferAt {
      leadership.progress.nextTransferAt = now + .seconds(1)
      raftStep(.transferLeadership(to: best.node))
    }
    return false
  }

  /// Proposes a batch ahead of the queued commands. Returns its index, or nil if Raft rejects it.
  private mutating func proposeAlone(_ batch: Bytes) -> LogIndex? {
    let index = raft.last.index.next()
    (log.offered, proposals.offered) = ((index, batch), nil)
    raftStep(.propose([Proposal(id: proposals.newID(), size: UInt32(batch.count))]))
    log.offered = nil
    return raft.last.index >= index ? index : nil
  }

  mutating func conversionTried(in term: Term, _ time: Instant) {
    if leadership.term == term, leadership.preparation == .trial {
      leadership.preparation = .checked(time)
    }
  }

  /// Continues with the state that this node has converted. It may have lost its office meanwhile, but
  /// the barrier is committed, so the state is valid.
  mutating func converted(_ machine: StateMachine) {
    replaceState(with: machine)
    raftStep(.applied(machine.index))
    if isLeader, machine.index >= leadership.noop { becameReady() }
  }

  /// Sends a snapshot to a follower that reports that it is stalled.
  mutating func sendState(to peer: NodeID, ifStalled response: HeartbeatResponse) {
    guard isReady, let index = response.stalledAt, index < machine.index,
      snapshots.checkpoint?.peers.contains(peer) != true,
      // An earlier response does not reflect the last snapshot yet.
      response.sentAt >= leadership.progress.followers[peer]?.snapshotArrivedAt ?? .zero
    else { return }
    snapshots.request(for: peer, minimum: index.next())
  }
}
