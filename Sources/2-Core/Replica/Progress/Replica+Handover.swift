import Raft
import Units

/// A leader watches replication, and gives up its office if a healthier voter can lead.
extension Replica {
  /// The impairments of the members that are in contact with this leader.
  var peerImpairments: [NodeID: Impairment] {
    var found: [NodeID: Impairment] = [:]
    for (node, follower) in leadership.progress.followers
    where leadership.silence(of: node, at: now) < limits.progressTimeout * 2 {
      let isCutOff = leadership.progress.cutOff.contains(node)
      found[node] = follower.health?.impairment ?? (isCutOff ? .replication : nil)
    }
    return found
  }

  private func health(of peer: PeerStatus) -> NodeHealth? {
    leadership.progress.followers[peer.id]?.health
  }

  /// Returns the voter with the longest log among those that respond, are unimpaired and have caught up.
  func successor(among peers: [PeerStatus]) -> NodeID? {
    peers.filter {
      $0.isVoter && $0.isActive && $0.id != identity.node && health(of: $0)?.impairment == nil
        && $0.match.advanced(by: limits.raft.catchUpEntries) >= raft.commitIndex
        && !leadership.progress.cutOff.contains($0.id)
    }.max { $0.match < $1.match }?.id
  }

  /// Without a target, this passes over impaired voters if there are others.
  mutating func transferLeadership(to target: NodeID?) {
    let best = peerImpairments.isEmpty ? nil : successor(among: raft.peers)
    raftStep(.transferLeadership(to: target ?? best))
  }

  /// Whether the member would acknowledge entries if they reached it. If it would not, another leader
  /// could do no better.
  private func awaitsEntries(_ peer: PeerStatus) -> Bool {
    guard peer.isAlive, let follower = leadership.progress.followers[peer.id] else { return false }
    return follower.health?.fitness != .unfit && !follower.isBusy && follower.received <= peer.match
      && leadership.level(of: peer.id) != .critical
      && (peer.replication != .snapshot || leadership.hasSnapshotFailed(to: peer.id))
  }

  /// Whether the other voters might commit without this leader. Those that it cannot reach may be
  /// healthy, but cannot win an election while the rest still follow it.
  private var othersMayCommit: Bool {
    raft.isQuorum(raft.peers.filter { !$0.isAlive || awaitsEntries($0) }.map(\.id))
  }

  /// Whether uncommitted entries wait for this leader's links, and not for voters that work on them.
  private var isNetworkToBlame: Bool {
    let (peers, own) = (raft.peers, raft.persistedIndex > raft.commitIndex ? [identity.node] : [])
    if raft.isQuorum(own + peers.filter(awaitsEntries).map(\.id)) { return true }
    let working = peers.filter { peer in
      let cause =
        peer.id == identity.node ? progress.health.impairment : health(of: peer)?.impairment
      return peer.isAlive && cause != .log && cause != .loop
        && leadership.level(of: peer.id) != .critical
    }
    return !raft.isQuorum(working.map(\.id)) && othersMayCommit
  }

  mutating func sampleReplication(after elapsed: TimeSpan) {
    let commit = raft.commitIndex
    var isCatchingUp = false
    leadership.progress.cutOff = []
    leadership.progress.ownLog.sample(raft.persistedIndex, toward: commit, after: elapsed)
    for peer in raft.peers where peer.id != identity.node {
      var follower = leadership.progress.followers[peer.id] ?? LeaderProgress.Follower()
      let awaits = awaitsEntries(peer)
      if peer.isVoter, follower.match < peer.match, peer.match < max(commit, leadership.noop) {
        isCatchingUp = true
      }
      follower.match = peer.match
      let earlier = leadership.progress.ownLog.age > .zero ? follower.syncTime : .zero
      follower.syncTime = max(earlier, follower.health?.syncTime ?? .zero)
      follower.replication.sample(peer.match, toward: commit, after: awaits ? elapsed : .zero)
      if peer.replication == .snapshot { follower.replication = Probe() }
      if follower.replication.age >= limits.progressTimeout {
        leadership.progress.cutOff.append(peer.id)
      }
      leadership.progress.followers[peer.id] = follower
    }
    let isStuck = leadership.progress.commit.target > commit.rawValue && isNetworkToBlame
    leadership.progress.commit.sample(
      commit, toward: raft.last.index,
      after: isStuck ? elapsed : .zero)
    if isCatchingUp || raft.mutations.contains(.ignoresStuckCommits) {
      leadership.progress.commit = Probe()
    }
  }

  /// Called in every turn of a leader, because a limping loop has few of them.
  mutating func handOverIfSlow() {
    guard let cause = progress.health.impairment else {
      leadership.progress.impairedSince = nil
      if leadership.progress.ownLog.age > .zero { handOverToFasterDisk() }
      return
    }
    let since = leadership.progress.impairedSince ?? now
    leadership.progress.impairedSince = since
    if leadership.progress.commit.age >= limits.progressTimeout, othersMayCommit {
      // A request to take over would be stuck like the entries.
      return raftStep(.stepDown)
    }
    guard cause != .replication else { return }
    // Older reports do not count, because the fault may have struck all nodes. Recovering nodes are the
    // second choice, so that a load that overwhelms any leader does not keep moving the office.
    let healthy = raft.peers.filter { peer in
      guard peer.isActive, leadership.hasAnswered(peer.id, since: since) else { return false }
      let fitness = health(of: peer)?.fitness
      return fitness == .fit || fitness == .recovering && now >= since + limits.progressTimeout
    }
    handOver(toOneOf: healthy)
    // A transfer spares the clients an election, but needs a leader that still works a little.
    if now >= since + limits.raft.electionTimeout, raft.isQuorum(healthy.map(\.id)) {
      raftStep(.stepDown)
    }
  }

  /// A log that is far slower than a follower's is a reason to hand over long before it is overdue. On an
  /// overloaded machine, however, its thread may only be waiting for a core.
  private mutating func handOverToFasterDisk() {
    let lag = leadership.progress.ownLog.age - limits.raft.electionTimeout
    guard lag >= .zero, now >= progress.overloadedUntil else { return }
    handOver(
      toOneOf: raft.peers.filter { peer in
        guard let follower = leadership.progress.followers[peer.id], let health = follower.health
        else { return false }
        return health.fitness != .unfit && max(health.syncTime, follower.syncTime) * 4 <= lag
      })
  }

  /// Proposals wait during a transfer, so one that fails is not repeated at once.
  private mutating func handOver(toOneOf peers: [PeerStatus]) {
    guard now >= leadership.progress.nextTransferAt else { return }
    guard let best = successor(among: peers) else { return }
    leadership.progress.nextTransferAt = now + limits.progressTimeout
    raftStep(.transferLeadership(to: best))
  }
}
