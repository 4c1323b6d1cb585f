internal import DequeModule
internal import Units

/// The state that a leader keeps for the duration of its term.
struct LeaderState: Sendable {
  struct Transfer: Sendable {
    var target: NodeID
    var deadline: Monotonic
  }

  /// The term's first entry.
  var noop = LogIndex.zero
  var heartbeatAt = Monotonic.distantFuture
  /// The deadline for `doPeriodicWork`. It is separate from `heartbeatAt`, which every round of
  /// reads postpones, because under steady reads the work would otherwise never be done.
  var periodicWorkAt = Monotonic.distantFuture
  /// The size of the uncommitted entries, as `EntryHeader.weight` counts it.
  var uncommittedBytes: UInt64 = 0
  var transfer: Transfer?
  /// The number of the newest round of heartbeats (section 6.4).
  var round: UInt64 = 0
  /// Reads that no round includes yet.
  var waiting: [Reader] = []
  /// When the oldest waiting read arrived.
  var waitingSince = Monotonic.zero
  /// Rounds in progress, in order.
  var rounds: Deque<ReadRound> = []
  var readers: Int = 0
}

extension Raft {
  /// Section 3.4. The first entry of the term is a no-op (section 6.4); its commit also commits the
  /// entries left over from earlier terms.
  mutating func becomeLeader() {
    role = .leader
    leader = id
    election.isTransfer = false
    election.suspicions = nil
    election.candidacy = nil
    election.skipped = 0
    leaderState = LeaderState()
    let next = log.last.index.next()
    for slot in tracker.peers.indices { tracker.peers[slot].reset(next: next, lastMessageAt: now) }
    leaderState.uncommittedBytes = log.weight(from: commitIndex.next(), through: log.last.index)
    leaderState.noop = next
    appendOwn(kind: .noop, size: 0)
    leaderState.periodicWorkAt = now + limits.heartbeat
    broadcastHeartbeat()
    replicateToAll()
  }

  /// Fails the reads that wait for this leader, so that each reader gets an answer (section 6.4).
  mutating func stopLeading() {
    failLeaderReads()
    leaderState = LeaderState()
  }

  /// Steps down without a newer term, because the leader has lost its quorum, is no longer a
  /// voter, or makes no progress.
  mutating func stepDown() {
    becomeFollower(term: hardState.term, leader: nil)
  }

  /// Appends to the leader's own log. The entry is sent to the followers while the leader writes it
  /// to its own disk (section 10.2.1).
  mutating func appendOwn(kind: EntryKind, size: UInt32) {
    let header = EntryHeader(
      term: hardState.term, index: log.last.index.next(), kind: kind, size: size)
    log.append(header)
    staging.entries.append(header)
    leaderState.uncommittedBytes += header.weight
  }

  /// Section 3.5 sets no bound, but a leader cut off from its followers would accept proposals
  /// until it runs out of memory. If nothing is uncommitted, one proposal of any size is accepted.
  private func isFull(for proposal: Proposal) -> Bool {
    leaderState.uncommittedBytes > 0
      && leaderState.uncommittedBytes + EntryHeader.weight(ofSize: proposal.size)
        > limits.uncommittedBytes.rawValue
  }

  /// Appends clients' commands to the log (section 3.5) and answers each proposal in the same step.
  mutating func propose(_ proposals: [Proposal]) {
    for proposal in proposals {
      if role != .leader {
        emit(.rejected(proposal.id, .notLeader(leader)))
      } else if leaderState.transfer != nil {
        emit(.rejected(proposal.id, .transferring))
      } else if isFull(for: proposal) {
        emit(.rejected(proposal.id, .full))
      } else {
        appendOwn(kind: .command, size: proposal.size)
        emit(.accepted(proposal.id, log.last))
      }
    }
    if role == .leader { replicateToAll() }
  }

  /// Section 3.6.2: an entry is committed once a majority has *synced* it. The leader counts copies
  /// only for entries of its own term; older entries are committed with them.
  mutating func commitAgreedEntries() {
    guard let agreed = agreedMatch, agreed > commitIndex else { return }
    guard log.term(at: agreed) == hardState.term || mutations.contains(.commitsEarlierTerms) else {
      return
    }
    let wasReady = isReady
    leaderState.uncommittedBytes -= min(
      leaderState.uncommittedBytes, log.weight(from: commitIndex.next(), through: agreed))
    advanceCommit(to: agreed)
    // Followers learn the commit index from the next append or, if none follows, from an early
    // heartbeat.
    leaderState.heartbeatAt = min(leaderState.heartbeatAt, now + limits.commitDelay)
    configurationMayBeCommitted()
    if role == .leader, !wasReady, isReady { startRound() }
  }

  private var agreedMatch: LogIndex? {
    var quorum = tracker.quorum
    if mutations.contains(.ignoresOutgoing) { quorum.outgoing = [] }
    return quorum.agreed {
      $0 == tracker.own
        ? mutations.contains(.countsOwnUnsynced) ? log.last.index : persistedIndex
        : tracker.peers[$0].match
    }
  }

  /// The leader's periodic work, due every heartbeat interval (section 3.4) even if rounds of reads
  /// have sent heartbeats in between.
  mutating func doPeriodicWork() {
    guard hasQuorum else { return stepDown() }
    leaderState.periodicWorkAt = now + limits.heartbeat
    failStaleReads()
    if now >= leaderState.heartbeatAt {
      if leaderState.waiting.isEmpty || !isReady { broadcastHeartbeat() } else { startRound() }
    }
    promoteLearners()
    retryTransfer()
    replicateToAll()
  }

  /// CheckQuorum (section 6.2): a leader that has not heard from a majority within an election
  /// timeout steps down, so that clients and proposals look elsewhere.
  var hasQuorum: Bool {
    let own = tracker.own
    return tracker.quorum.isReached {
      $0 == own || tracker.peers[$0].isAlive(at: now, within: limits.electionTimeout)
    }
  }
}
