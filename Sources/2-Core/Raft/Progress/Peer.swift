public import Units

/// The state that a node keeps for one member, which may be the node itself. A candidate uses the
/// vote, and a leader uses the rest (thesis, section 3.5: nextIndex, matchIndex).
struct Peer: Sendable {
  enum State: Hashable, Sendable {
    /// The match index is unknown: the leader sends one append at a time until one is accepted.
    case probe
    /// Appends are pipelined, as far as the window allows.
    case replicate
    /// The follower needs compacted entries: nothing is sent until the end of the snapshot is
    /// reported.
    case snapshot
  }

  let member: Member
  /// Whether the member is a voter in the current configuration.
  var isVoter: Bool
  var state = State.probe
  /// Every entry up to this index is durable at the member and equal to the leader's. Invariant:
  /// `match < next`.
  var match = LogIndex.zero
  /// The next entry to send.
  var next: LogIndex
  /// Whether a probe is in flight. The next probe is sent only after a response to this one or to a
  /// heartbeat.
  var isPaused = false
  var inflight = Inflight()
  /// When the last append was sent to the member. If the response to a later heartbeat does not
  /// cover that append, the append was lost.
  var appendedAt = Monotonic.zero
  /// When the member's last message and last pulse in the current term arrived.
  var contact: Contact?
  /// The newest heartbeat round that the member answered (section 6.4).
  var round: UInt64 = 0
  /// The first damaged entry in the member's last report, or zero if it reported none.
  var damagedFrom = LogIndex.zero
  /// Responses with an earlier epoch do not count: see `FollowerReport`.
  var epoch: UInt32 = 0
  /// The round-trip time, smoothed over about eight heartbeats.
  var roundTrip: TimeSpan?
  /// When the newest heartbeat with a measured response was sent, so that a duplicated response is
  /// not measured.
  var measuredAt = Monotonic.zero
  /// The commit index that a learner has to reach in its current round, and when the round began
  /// (section 4.2.1).
  var goal: (index: LogIndex, at: Monotonic)?
  /// Until this time, the learner counts as caught up because it has completed a round quickly.
  var keepsUpUntil = Monotonic.zero
  /// Whether the member has granted this node's latest vote request, and (below) PreVote request.
  var hasVoted = false
  var hasPreVoted = false

  init(_ member: Member, isVoter: Bool, next: LogIndex) {
    self.member = member
    self.isVoter = isVoter
    self.next = next
  }

  /// Clears everything known from an earlier leadership.
  mutating func reset(next: LogIndex, lastMessageAt: Monotonic) {
    self = Peer(member, isVoter: isVoter, next: next)
    contact = Contact(messageAt: lastMessageAt)
  }

  mutating func probe(next: LogIndex, isPaused: Bool = false) {
    state = .probe
    self.next = max(next, match.next())
    self.isPaused = isPaused
    inflight.removeAll()
  }

  /// The follower has lost the end of its log, so its acknowledgements beyond `last` do not count.
  /// Section 3.8 assumes that this never happens, but it does if an intact tail is truncated or an
  /// older copy of the directory is restored. The leader sends those entries again.
  mutating func loseEntries(after last: LogIndex) {
    epoch += 1
    match = min(match, last)
    probe(next: last.next())
  }

  mutating func replicate(next: LogIndex) {
    state = .replicate
    self.next = max(next, match.next())
    isPaused = false
    inflight.removeAll()
  }

  mutating func awaitSnapshot() {
    state = .snapshot
    inflight.removeAll()
  }

  mutating func acknowledge(_ persisted: LogIndex) {
    match = max(match, persisted)
    next = max(next, match.next())
    inflight.free(upTo: match)
  }

  /// Whether the member lacks entries and its window has capacity for them. This is a method of
  /// `Peer` because a copy of the peer would force the next append to copy its window.
  func canSend(from log: HeaderLog, _ limits: Limits) -> Bool {
    switch state {
    case .snapshot: false
    case .probe: !isPaused
    case .replicate:
      (!inflight.isFull(limits) && next <= log.last.index) || needsSnapshot(base: log.base.index)
    }
  }

  /// Begins a learner's next round if it has reached its goal.
  mutating func updateGoal(commit: LogIndex, now: Monotonic, _ limits: Limits) {
    if let goal {
      guard match >= goal.index else { return }
      keepsUpUntil = goal.at + limits.electionTimeout
    }
    goal = (commit, now)
  }

  mutating func measureRoundTrip(sentAt: Monotonic, now: Monotonic) {
    guard sentAt > measuredAt, sentAt <= now else { return }
    measuredAt = sentAt
    let sample = now - sentAt
    guard let smoothed = roundTrip else {
      roundTrip = sample
      return
    }
    roundTrip = TimeSpan(
      microseconds: smoothed.microseconds + (sample.microseconds - smoothed.microseconds) / 8)
  }

  func isActive(at now: Monotonic, within duration: TimeSpan) -> Bool {
    guard let contact else { return false }
    return now < contact.messageAt + duration
  }

  /// Like `isActive`, but pulses count too. A member that is merely alive keeps its leader in office,
  /// but may be too busy to take over from it.
  func isAlive(at now: Monotonic, within duration: TimeSpan) -> Bool {
    guard let contact else { return false }
    return now < contact.aliveAt + duration
  }
}

/// A member as the leader sees it, for status pages and scripts.
public struct PeerStatus: Hashable, Sendable {
  public enum Replication: String, Hashable, Sendable {
    case probe, replicate, snapshot
  }
  public var id: NodeID
  public var isVoter: Bool
  public var replication: Replication
  /// Every entry up to this index is durable at the member.
  public var match: LogIndex
  public var next: LogIndex
  public var isActive: Bool
  /// Like `isActive`, but pulses count too.
  public var isAlive: Bool
  public var roundTrip: TimeSpan?
}
