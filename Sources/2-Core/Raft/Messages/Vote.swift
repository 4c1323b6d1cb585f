public import Units

/// RequestVote (section 3.4).
public struct VoteRequest: Hashable, Sendable {
  public var last: LogPosition
  /// The leader itself requested this election, so receivers may vote although it is alive (section
  /// 4.2.3).
  public var isTransfer: Bool

  public init(last: LogPosition, isTransfer: Bool) {
    self.last = last
    self.isTransfer = isTransfer
  }
}

public struct VoteResponse: Hashable, Sendable {
  public var granted: Bool

  public init(granted: Bool) { self.granted = granted }
}

extension Raft {
  /// Section 3.4 (one vote per term, sent once it is durable) and 3.6.1 (only for a log that is at
  /// least as up to date). A node without a configuration, or not in it, votes as well: it may not
  /// know the newest configuration yet (section 4.2.2), and the candidate knows whose votes count.
  mutating func receive(_ request: VoteRequest, from peer: NodeID) {
    let isFree =
      hardState.vote == peer || mutations.contains(.votesTwice) && role != .leader
      || (hardState.vote == nil && leader == nil && role != .leader)
    let granted =
      isFree
      && (request.last.isUpToDate(with: log.last) || mutations.contains(.votesForShortLogs))
    if granted {
      setHardState(HardState(term: hardState.term, vote: peer))
      if role == .preCandidate { role = .follower }
      resetElectionTimer()
    }
    send(.voteResponse(VoteResponse(granted: granted)), to: peer)
  }

  mutating func receive(_ response: VoteResponse, at slot: Int?) {
    guard election.candidacy == hardState.term, let slot else { return }
    tracker.peers[slot].hasVoted = response.granted
    if hasVotes { becomeLeader() }
  }
}

extension LogPosition {
  /// Whether a log that ends here is at least as up to date as one that ends at `other`
  /// (section 3.6.1).
  func isUpToDate(with other: LogPosition) -> Bool {
    term != other.term ? term > other.term : index >= other.index
  }
}
