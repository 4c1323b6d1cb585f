internal import Units

/// The leader transfers leadership: the receiver campaigns at once (section 3.10).
public struct TimeoutNow: Hashable, Sendable {
  public init() {}
}

extension Raft {
  /// Section 3.10: there is no PreVote, and the vote requests say that the leader itself wants the
  /// election.
  mutating func receiveTimeoutNow(from peer: NodeID) {
    guard leader == peer, role == .follower, mayCampaign else { return }
    campaign(isTransfer: true)
  }

  /// Section 3.10: proposals are rejected until the successor has campaigned or the transfer times
  /// out. A repeated request does not extend that time, and a request for the leader itself cancels
  /// the transfer.
  mutating func transferLeadership(to wanted: NodeID?) {
    guard role == .leader else { return }
    if wanted == id {
      leaderState.transfer = nil
      return
    }
    if let transfer = leaderState.transfer, wanted == nil || wanted == transfer.target { return }
    guard let target = wanted ?? successor, let slot = tracker.slot(of: target),
      tracker.peers[slot].isVoter
    else { return }
    // The successor needs up to two syncs to catch up, and one for its vote. An entry that was accepted
    // in that time would cost it the election.
    let syncs = min(persistence.syncTime * 3, limits.transferSyncs)
    leaderState.transfer = LeaderState.Transfer(
      target: target, deadline: now + limits.electionTimeout + syncs)
    retryTransfer()
    replicate(to: target)
  }

  /// Sends `TimeoutNow` once the successor has the whole log, and repeats it with each heartbeat
  /// until the successor campaigns or the transfer times out. Then proposals are accepted again.
  mutating func retryTransfer() {
    guard role == .leader, let transfer = leaderState.transfer,
      let slot = tracker.slot(of: transfer.target),
      tracker.peers[slot].match == log.last.index
    else { return }
    send(.timeoutNow(TimeoutNow()), to: transfer.target)
  }

  /// The active voter with the highest match index.
  private var successor: NodeID? {
    let active = tracker.peers.filter { $0.isActive(at: now, within: limits.electionTimeout) }
    return active.filter { $0.isVoter && $0.member.id != id }.max { $0.match < $1.match }?.member.id
  }
}
