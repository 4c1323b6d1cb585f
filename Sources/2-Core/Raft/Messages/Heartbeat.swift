public import Units

/// Sent by the leader every heartbeat interval and once for every round of reads (section 6.4). It
/// carries no entries and is not subject to flow control.
public struct Heartbeat: Hashable, Sendable {
  /// The leader's commit index; followers limit it to the entries known to equal the leader's log.
  public var commit: LogIndex
  /// Increases with each round of reads: a response confirms every round up to its own.
  public var round: UInt64
  /// The leader's clock when it sent this. The response echoes it, to measure the round trip and to
  /// date clock samples.
  public var sentAt: Monotonic
  /// The receiver's rank in the order of succession, counting from 0. Voters are ordered by match
  /// index, and then by node id.
  public var rank: UInt16
  /// The longest smoothed round trip to an active voter.
  public var roundTrip: TimeSpan
  /// As in `AppendRequest`.
  public var epoch: UInt32
  /// Whether entries that reach a majority do not reach the receiver. The replica sets and reads it.
  public var isCutOff = false

  public init(
    commit: LogIndex, round: UInt64, sentAt: Monotonic, rank: UInt16, roundTrip: TimeSpan,
    epoch: UInt32 = 0
  ) {
    self.commit = commit
    self.round = round
    self.sentAt = sentAt
    self.rank = rank
    self.roundTrip = roundTrip
    self.epoch = epoch
  }
}

public struct HeartbeatResponse: Hashable, Sendable {
  public var round: UInt64
  public var sentAt: Monotonic
  /// As in `AppendResponse`.
  public var persisted: LogIndex
  public var matched: LogIndex
  /// The follower's wall clock. The core leaves it at the epoch and never reads it: the replica
  /// sets it when it sends and reads it when it receives.
  public var clock: Instant
  /// Like `clock`, but including a jump that the follower still ignores. The epoch if unknown.
  public var systemClock = Instant.epoch
  /// How full the follower's disk is; also set and read by the replica.
  public var disk: DiskLevel
  public var health = NodeHealth()
  /// The index of the follower's state, if it waits for a converted one. The replica sets and reads it.
  public var stalledAt: LogIndex?
  public var report: FollowerReport

  public init(
    round: UInt64, sentAt: Monotonic, persisted: LogIndex, matched: LogIndex,
    clock: Instant = .epoch, disk: DiskLevel = .normal, report: FollowerReport = FollowerReport()
  ) {
    self.disk = disk
    self.report = report
    self.round = round
    self.sentAt = sentAt
    self.persisted = persisted
    self.matched = matched
    self.clock = clock
  }
}

extension Raft {
  /// Section 3.4, and 3.5 for the commit index, which counts only as far as the logs are known to
  /// be equal.
  mutating func receive(_ heartbeat: Heartbeat, from peer: NodeID) {
    receivedFromLeader(peer)
    epoch = heartbeat.epoch
    election.rank = heartbeat.rank
    election.roundTrip = heartbeat.roundTrip
    if installing == nil {
      let bound = mutations.contains(.commitsUnmatched) ? log.last.index : matched
      advanceCommit(to: min(heartbeat.commit, bound))
    }
    answer(heartbeat, to: peer)
  }

  mutating func answer(_ heartbeat: Heartbeat, to peer: NodeID) {
    let skipsCheck = mutations.contains(.acknowledgesUnmatched)
    send(
      .heartbeatResponse(
        HeartbeatResponse(
          round: heartbeat.round, sentAt: heartbeat.sentAt,
          persisted: skipsCheck ? persistedIndex : min(persistedIndex, matched),
          matched: skipsCheck ? max(matched, persistedIndex) : matched,
          report: FollowerReport(epoch: heartbeat.epoch, damagedFrom: damagedFrom))),
      to: peer)
  }

  /// Section 3.4, with a round number for reads (section 6.4).
  mutating func broadcastHeartbeat() {
    leaderState.heartbeatAt = now + limits.heartbeat
    if mutations.contains(.skipsPeriodicWork) {
      leaderState.periodicWorkAt = leaderState.heartbeatAt
    }
    var roundTrip = TimeSpan.zero
    for peer in tracker.peers where peer.isVoter {
      if peer.isActive(at: now, within: limits.electionTimeout), let measured = peer.roundTrip {
        roundTrip = max(roundTrip, measured)
      }
    }
    for slot in tracker.peers.indices where slot != tracker.own {
      let heartbeat = Heartbeat(
        commit: commitIndex, round: leaderState.round, sentAt: now, rank: rank(of: slot),
        roundTrip: roundTrip, epoch: tracker.peers[slot].epoch)
      send(.heartbeat(heartbeat), to: tracker.peers[slot].member.id)
    }
  }

  /// Returns the number of voters that precede this peer in the order of succession.
  private func rank(of slot: Int) -> UInt16 {
    let match = tracker.peers[slot].match
    var rank: UInt16 = 0
    for other in tracker.peers.indices where other != tracker.own && tracker.peers[other].isVoter {
      let theirs = tracker.peers[other].match
      if theirs > match || (theirs == match && other < slot) { rank += 1 }
    }
    return rank
  }

  mutating func receive(_ response: HeartbeatResponse, at slot: Int?) {
    guard role == .leader, let slot, slot != tracker.own,
      response.persisted <= response.matched, response.matched <= log.last.index,
      response.round <= leaderState.round
    else { return }
    tracker.peers[slot].round = max(tracker.peers[slot].round, response.round)
    tracker.peers[slot].measureRoundTrip(sentAt: response.sentAt, now: now)
    let peer = tracker.peers[slot].member.id
    if accept(response.report, from: slot) { resumeReplication(after: response, at: slot) }
    confirmRounds()
    replicate(to: peer)
  }

  /// Section 3.5 would resend an append until it is answered. Here, the response to a heartbeat
  /// that was sent after the newest append, but does not cover that append, shows that the append
  /// was lost. It also resumes a probe whose response was lost. If messages were reordered this may
  /// be wrong, which costs only a resend.
  private mutating func resumeReplication(after response: HeartbeatResponse, at slot: Int) {
    let peer = tracker.peers[slot]
    switch peer.state {
    case .snapshot: return
    case .replicate:
      if response.matched < peer.next.previous() && peer.appendedAt < response.sentAt {
        tracker.peers[slot].probe(next: response.matched.next())
      }
    case .probe:
      if response.matched >= peer.next.previous() && response.matched > .zero {
        tracker.peers[slot].replicate(next: response.matched.next())
      } else if peer.appendedAt < response.sentAt {
        tracker.peers[slot].isPaused = false
      }
    }
    if response.persisted > peer.match {
      tracker.peers[slot].acknowledge(response.persisted)
      commitAgreedEntries()
    }
  }
}
