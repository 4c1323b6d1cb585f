internal import Units

/// The state of the election timer (thesis, sections 3.4 and 9.3).
struct ElectionTimer: Sendable {
  var isSet = false
  var deadline = Monotonic.distantFuture
  /// The duration for which the timer was last set. It starts again when a vote becomes durable.
  var timeout = TimeSpan.zero
  /// When the leader was last heard from. Nil if there is no leader or it is suspected to be dead.
  var leaderContact: Contact?
  /// This node's rank in the order of succession, from the leader's last heartbeat.
  var rank: UInt16 = 0
  var roundTrip = TimeSpan.zero
  /// The number of elections started since this node began to suspect the leader, or nil if it
  /// suspects no leader.
  var suspicions: Int64?
  /// Whether the leader itself requested the current election (leadership transfer).
  var isTransfer = false
  /// The term in which this node has campaigned without a result. Its votes still count during the next
  /// PreVote, so an election succeeds however long the voters' disks take.
  var candidacy: Term?
  var isImpaired = false
  /// The number of timeouts that this node has let pass since it last had a leader.
  var skipped = 0

  /// The number of timeouts that an impaired node lets pass. It then campaigns after all, because it may
  /// be the only node that can win.
  static let maxSkipped = 3

  mutating func start(_ timeout: TimeSpan, at now: Monotonic) {
    self.timeout = timeout
    deadline = now + timeout
  }
}

extension Raft {
  /// Whether this node may start an election. A voter campaigns only if no snapshot is being
  /// installed and none of its entries is damaged. A node that the current configuration removes
  /// may still campaign until that configuration is committed (section 4.2.2). It may be the only
  /// node with that entry, and its longer log prevents it from voting for the remaining nodes.
  var mayCampaign: Bool {
    guard installing == nil else { return false }
    guard damage.first == nil || mutations.contains(.campaignsDamaged) else { return false }
    if tracker.isVoter { return true }
    return configuration.index > commitIndex
      && configurations.isVoter(id, incarnation, since: commitIndex)
  }

  /// Leader stickiness (sections 4.2.3 and 6.4.1): a node that hears from a leader supports no
  /// other candidate. A leader supports itself until it loses its quorum or sees a newer term.
  var hasLiveLeader: Bool {
    if mutations.contains(.ignoresStickiness) { return false }
    if role == .leader { return true }
    guard leader != nil, let last = election.leaderContact?.aliveAt else { return false }
    return now < last + limits.electionTimeout
  }

  /// Whether a new term or vote is on its way to the disk. An election is then in progress, and this
  /// node neither starts nor supports another one.
  var isSyncingVote: Bool {
    !persistence.isHardStateDurable && !mutations.contains(.fixedElectionTimeout)
  }

  mutating func startElectionTimer() {
    election.isSet = true
    emit(.configurationChanged(configuration))
    resetElectionTimer()
    // A single voter does not need to wait for anyone.
    let voters = configuration.configuration
    if voters.voters.count == 1 && !voters.isJoint && tracker.isVoter { election.deadline = now }
  }

  /// Section 3.4: a randomized timeout. The jitter is strictly positive, so that the other voters
  /// have given up on the old leader by the time this node campaigns.
  mutating func resetElectionTimer() {
    let jitter = 1 + generator.below(UInt64(max(1, limits.electionJitter.microseconds)))
    election.start(limits.electionTimeout + .microseconds(Int64(jitter)), at: now)
  }

  /// Section 3.4: a term has one leader. A message from it makes this node its follower and resets
  /// the election timer.
  mutating func receivedFromLeader(_ from: NodeID) {
    precondition(role != .leader, "\(from) and \(id) are both leaders of term \(hardState.term)")
    if role != .follower || leader != from { follow(from) }
    election.leaderContact = Contact(messageAt: now)
    election.suspicions = nil
    election.skipped = 0
    resetElectionTimer()
  }

  /// Adopts a newer term, or learns who leads this one (section 3.3).
  mutating func becomeFollower(term: Term, leader newLeader: NodeID?) {
    if term > hardState.term {
      setHardState(HardState(term: term, vote: nil))
      matched = .zero
    }
    follow(newLeader)
  }

  private mutating func follow(_ newLeader: NodeID?) {
    let wasFollower = role == .follower
    if role == .leader { stopLeading() }
    role = .follower
    election.candidacy = nil
    election.isTransfer = false
    if leader != newLeader {
      failForwardedReads()
      leader = newLeader
      election.leaderContact = nil
    }
    if !wasFollower { resetElectionTimer() }
  }

  /// Section 3.4: a leader's heartbeat is due, or another node's election timeout has passed.
  mutating func timerFired() {
    staging.alarm = .distantFuture
    if role == .leader {
      if now >= min(leaderState.heartbeatAt, leaderState.periodicWorkAt) { doPeriodicWork() }
      if let transfer = leaderState.transfer, now >= transfer.deadline {
        leaderState.transfer = nil
      }
    } else if now >= election.deadline {
      if !mayCampaign {
        resetElectionTimer()
      } else if isSyncingVote {
        election.deadline = now + limits.electionTimeout
      } else if election.isImpaired, election.skipped < ElectionTimer.maxSkipped {
        election.skipped += 1
        resetElectionTimer()
      } else if mutations.contains(.skipsPreVote) {
        campaign(isTransfer: false)
      } else {
        beginPreVote()
      }
    }
    if now >= forwarded.deadline { failForwardedReads() }
  }

  /// Suspicion (not in the thesis): a node that loses the connection to its leader forgets the
  /// leader, but still accepts its appends. It soon starts a PreVote, with a delay that depends on
  /// its rank in the order of succession. Nodes that still hear from the leader reject the PreVote.
  /// This is safe because reads never rely on the leases of section 6.4.1.
  mutating func connectionLost(to peer: NodeID) {
    peerUnreachable(peer)
    guard role == .follower, leader == peer else { return }
    failForwardedReads()
    leader = nil
    election.leaderContact = nil
    election.suspicions = 0
    let unit = suspicionUnit
    let jitter = Int64(generator.below(UInt64(max(1, unit.microseconds))))
    election.start(unit * Int64(election.rank) + .microseconds(jitter), at: now)
  }

  /// Not in the thesis. Time during which this node processed nothing does not count as silence of
  /// its peers, because their messages are still unread and the leader may have stalled on the same
  /// entry. Otherwise the node would abandon a working leader.
  mutating func stalled(for duration: TimeSpan) {
    election.leaderContact?.discount(duration, at: now)
    if election.isSet && election.suspicions == nil && election.deadline < .distantFuture {
      let maxTimeout = limits.electionTimeout + limits.electionJitter
      election.deadline = min(
        election.deadline + duration, max(election.deadline, now + maxTimeout))
    }
    for slot in tracker.peers.indices { tracker.peers[slot].contact?.discount(duration, at: now) }
    extendForwardedReads(busy: duration)
    // The disk's results are still unread too. A part counts, or many stalls would hide a hung disk.
    let excused = max(.zero, duration - limits.electionTimeout)
    persistence.syncingSince = min(now, persistence.syncingSince + excused)
  }

  private var suspicionUnit: TimeSpan { max(limits.suspicionUnit, election.roundTrip * 2) }

  /// After a suspicion, the other nodes may notice the leader's failure a little later. The first
  /// retries therefore follow quickly; then the usual election timeout applies.
  private mutating func setRetryTimer() {
    resetElectionTimer()
    guard let count = election.suspicions else { return }
    election.suspicions = count + 1
    let duration = suspicionUnit * Int64(max(2, tracker.peers.count)) * (1 << min(count, 16))
    guard duration < limits.electionTimeout else {
      election.suspicions = nil
      return
    }
    let jitter = Int64(generator.below(UInt64(max(1, suspicionUnit.microseconds))))
    election.start(duration + .microseconds(jitter), at: now)
  }

  /// Section 9.6: asks whether it could win an election before it disturbs the others with a new
  /// term.
  private mutating func beginPreVote() {
    if leader != nil { failForwardedReads() }
    role = .preCandidate
    leader = nil
    election.leaderContact = nil
    election.isTransfer = false
    setRetryTimer()
    if mutations.contains(.fixedElectionTimeout) { election.candidacy = nil }
    for slot in tracker.peers.indices { tracker.peers[slot].hasPreVoted = slot == tracker.own }
    let request = PreVoteRequest(candidateTerm: hardState.term.next(), last: log.last)
    for peer in tracker.peers where peer.isVoter && peer.member.id != id {
      send(.preVoteRequest(request), to: peer.member.id)
    }
    if hasPreVotes { campaign(isTransfer: false) }
  }

  /// Section 3.4. The requests are sent, and the node's own vote counts, only once term and vote
  /// are durable: otherwise it could campaign again in the same term after a crash, with a
  /// different log.
  mutating func campaign(isTransfer: Bool) {
    precondition(mayCampaign, "\(id) campaigns although it is not eligible")
    failForwardedReads()
    setHardState(HardState(term: hardState.term.next(), vote: id))
    matched = .zero
    role = .candidate
    leader = nil
    election.leaderContact = nil
    election.isTransfer = isTransfer
    setRetryTimer()
    election.candidacy = hardState.term
    for slot in tracker.peers.indices { tracker.peers[slot].hasVoted = false }
    let request = VoteRequest(last: log.last, isTransfer: isTransfer)
    for peer in tracker.peers where peer.isVoter && peer.member.id != id {
      send(.voteRequest(request), to: peer.member.id)
    }
    if mutations.contains(.votesBeforeSync) { countOwnVote() }
  }

  /// Section 3.4: a candidate votes for itself and counts that vote once it is durable (section
  /// 3.8).
  mutating func countOwnVote() {
    guard let own = tracker.own else { return }
    tracker.peers[own].hasVoted = true
    if hasVotes { becomeLeader() }
  }

  var hasVotes: Bool { electorate.isReached { tracker.peers[$0].hasVoted } }
  var hasPreVotes: Bool { electorate.isReached { tracker.peers[$0].hasPreVoted } }

  private var electorate: Quorum {
    var quorum = tracker.quorum
    if mutations.contains(.ignoresOutgoing) { quorum.outgoing = [] }
    return quorum
  }
}
