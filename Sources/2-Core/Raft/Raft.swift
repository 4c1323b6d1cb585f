public import Units

/// The consensus state of one node, a value that `step` advances. It has no clock, no I/O and no
/// randomness of its own, so equal inputs from equal starting states give equal effects.
///
/// Section numbers refer to Ongaro's thesis, "Consensus: Bridging Theory and Practice" (2014).
/// Where to start: `Input` and `Effect` are the interface; `Election` and `Messages/` hold the
/// rules, one file for each kind of message; `Progress/` holds replication, `Membership/`
/// membership changes. DESIGN.md describes the whole.
///
/// Invariants, checked after every step: base ≤ applied ≤ commit ≤ last; persisted ≤ last; matched
/// ≤ last; a leader follows itself.
public struct Raft: Sendable {
  /// Makes the compiler pass this struct by address: a step reads it a dozen times without a copy.
  private let passedByReference = PassedByReference()

  public let id: NodeID
  public let incarnation: Incarnation
  public let group: GroupID
  public let limits: Limits

  // Persistent state: on disk, or on disk once the emitted effects are durable.
  public internal(set) var hardState: HardState
  var log: HeaderLog
  var configurations: ConfigurationHistory
  var persistence: Persistence

  // Volatile state of every node.
  public internal(set) var role = Role.follower
  /// The leader that this node follows; the node itself if it leads.
  public internal(set) var leader: NodeID?
  public internal(set) var commitIndex: LogIndex
  public internal(set) var appliedIndex: LogIndex
  /// The log is known to equal that of the current term's leader up to this index.
  var matched = LogIndex.zero
  /// The snapshot being installed. Meanwhile this node accepts no entries and starts no election.
  var installing: SnapshotMeta?
  /// Whether the snapshot only replaces damaged entries, so that the log after it is kept.
  var installingKeepsLog = false
  /// Whether the state cannot apply the log, so that a snapshot is of use even if the log has its entry.
  package var needsState = false
  /// Whether `Effect.installSnapshot` has been emitted for `installing`.
  var isInstallEmitted = false
  /// Entries whose bodies the disk has lost.
  var damage: DamagedEntries
  /// The epoch of the leader's last request. Responses echo it, so that the leader can match them
  /// to its requests.
  var epoch: UInt32 = 0
  var election = ElectionTimer()
  var tracker = Tracker()
  var forwarded: ForwardedReads

  // Volatile state of a leader.
  var leaderState = LeaderState()

  /// The latest time that was passed to `step`.
  var now = Monotonic.zero
  var generator: SeededGenerator
  var staging = Staging()
  /// Deliberate bugs that tests switch on. Empty in production.
  package var mutations: RaftMutations = []

  /// Starts from the state on disk. `seed` determines the election jitter and the numbers of
  /// forwarded reads. Use a different seed for each start of a node.
  public init(
    id: NodeID, incarnation: Incarnation, group: GroupID = .main, limits: Limits = Limits(),
    restored: RestoredState, seed: UInt64
  ) {
    self.id = id
    self.incarnation = incarnation
    self.group = group
    self.limits = limits
    hardState = restored.hardState
    log = HeaderLog(base: restored.base, entries: restored.entries)
    configurations = ConfigurationHistory(
      base: restored.baseConfiguration, later: restored.configurations)
    commitIndex = restored.applied
    appliedIndex = restored.applied
    var generator = SeededGenerator(seed: seed)
    // A random first number, so that a late response to a read from before a restart matches no new
    // read.
    forwarded = ForwardedReads(firstNumber: generator.next() >> 1)
    self.generator = generator
    persistence = Persistence(index: log.last.index)
    damage = DamagedEntries(restored.damaged)
    precondition(
      restored.damaged.first.map { $0 > restored.applied } ?? true,
      "the damaged entry \(restored.damaged[0]) is already applied")
    staging.reportedCommit = commitIndex
    staging.reportedRole = Staging.RoleReport(isLeader: false, term: hardState.term, leader: nil)
    precondition(
      hardState.term >= log.last.term,
      "term \(hardState.term) is below that of the last entry \(log.last)")
    adoptConfiguration()
    // The first step emits the configuration.
    staging.effects.removeAll()
    checkInvariants()
  }

  /// Processes `input` and appends the resulting effects to `effects`. The first step after a start
  /// must be `timerFired`, which sets the alarm. If `now` goes backwards, the previous value is
  /// used.
  public mutating func step(_ input: Input, now: Monotonic, into effects: inout Effects) {
    self.now = max(self.now, now)
    swap(&staging.effects, &effects)
    if !election.isSet { startElectionTimer() }
    process(input)
    finish()
    swap(&staging.effects, &effects)
  }

  private mutating func process(_ input: Input) {
    switch input {
    case .message(let message): receive(message)
    case .pulse(let pulse): receive(pulse)
    case .timerFired: timerFired()
    case .propose(let proposals): propose(proposals)
    case .proposeConfiguration(let change): propose(change)
    case .persisted(let mark): persisted(mark)
    case .repaired(let indexes): repaired(indexes)
    case .applied(let index): applied(index)
    case .read(let id): read(id)
    case .connectionLost(let peer): connectionLost(to: peer)
    case .peerUnreachable(let peer): peerUnreachable(peer)
    case .stalled(let duration): stalled(for: duration)
    case .transferLeadership(let target): transferLeadership(to: target)
    case .stepDown: if role == .leader { stepDown() }
    case .impaired(let isImpaired): election.isImpaired = isImpaired
    case .logCompacted(let index): logCompacted(upTo: index)
    case .snapshotReceived(let meta, let from, let term):
      snapshotReceived(meta, from: from, term: term)
    case .snapshotInstalled(let position): snapshotInstalled(position)
    case .snapshotSent(let to, let position): snapshotSent(to: to, position)
    }
  }

  private mutating func applied(_ index: LogIndex) {
    precondition(
      index <= commitIndex, "the applied index \(index) exceeds the commit index \(commitIndex)")
    appliedIndex = max(appliedIndex, index)
  }

  /// Section 5.1: only entries that are applied and durable are compacted.
  private mutating func logCompacted(upTo index: LogIndex) {
    guard index > log.base.index else { return }
    precondition(
      index <= appliedIndex, "compacted up to \(index), but applied only up to \(appliedIndex)")
    precondition(
      index <= persistence.index,
      "compacted up to \(index), but durable only up to \(persistence.index)")
    damage.compact(upTo: index)
    log.compact(upTo: index)
    configurations.compact(upTo: index)
  }

  /// Section 3.5: a majority of disks holds everything up to `index`, and so does this node's log.
  mutating func advanceCommit(to index: LogIndex) {
    guard index > commitIndex else { return }
    precondition(
      index <= log.last.index, "the commit index \(index) is beyond the last entry \(log.last)")
    commitIndex = index
  }

  private func checkInvariants() {
    let last = log.last.index
    precondition(
      log.base.index <= appliedIndex, "compacted \(log.base.index), applied \(appliedIndex)")
    precondition(appliedIndex <= commitIndex, "applied \(appliedIndex), commit \(commitIndex)")
    precondition(commitIndex <= last, "commit \(commitIndex), last \(last)")
    precondition(persistedIndex <= last, "persisted \(persistedIndex), last \(last)")
    precondition(matched <= last, "matched \(matched), last \(last)")
    precondition(role != .leader || leader == id, "a leader must follow itself")
  }

  /// Emits what the step staged, in the order that `Effect` promises.
  private mutating func finish() {
    reportRole()
    flushPersist()
    flushMessages()
    beginInstall()
    if commitIndex > staging.reportedCommit {
      staging.reportedCommit = commitIndex
      if let term = log.term(at: commitIndex) {
        emit(.commit(LogPosition(term: term, index: commitIndex)))
      }
    }
    setAlarm()
    checkInvariants()
  }
}

extension Raft {
  public var term: Term { hardState.term }
  /// The newest entry of the log, durable or not.
  public var last: LogPosition { log.last }
  /// The position right before the first entry of the log in memory.
  public var base: LogPosition { log.base }
  /// Every entry up to this index is durable on this node and undamaged.
  public var persistedIndex: LogIndex {
    guard let first = damage.first, !mutations.contains(.acknowledgesDamaged) else {
      return persistence.index
    }
    return min(persistence.index, first.previous())
  }
  /// Every entry up to this index was made durable on this node, though a body may have been
  /// damaged since.
  public var durableIndex: LogIndex { persistence.index }
  /// The current configuration, whether or not it is committed.
  public var configuration: PlacedConfiguration { configurations.current }

  /// Returns the term of the entry at `index`, or nil if it was compacted or is not in the log.
  public func term(at index: LogIndex) -> Term? { log.term(at: index) }

  /// Returns the header at `index`, or nil if it was compacted or is not in the log.
  public func header(at index: LogIndex) -> EntryHeader? { log.header(at: index) }

  /// Returns the newest configuration at or below `index` that the log still knows.
  package func configuration(at index: LogIndex) -> PlacedConfiguration {
    configurations.newest(atOrBefore: index)
  }

  /// Returns the metadata for a snapshot at `index`, or nil unless that entry is applied and still
  /// in the log.
  public func snapshotMeta(at index: LogIndex) -> SnapshotMeta? {
    guard index <= appliedIndex, let term = log.term(at: index) else { return nil }
    return SnapshotMeta(
      position: LogPosition(term: term, index: index),
      configuration: configurations.newest(atOrBefore: index))
  }

  /// Whether a snapshot was received and is not installed yet. `Effect.installSnapshot` has been or
  /// will be emitted.
  public var isInstalling: Bool { installing != nil }

  /// Whether this node is the leader and its term's first entry is committed, so that it knows the
  /// newest commit index.
  public var isReady: Bool { role == .leader && commitIndex >= leaderState.noop }

  /// The members as the leader sees them, in order of id. On other nodes, only the ids and roles
  /// are meaningful.
  public var peers: [PeerStatus] {
    tracker.peers.enumerated().map { slot, peer in
      let isSelf = slot == tracker.own
      return PeerStatus(
        id: peer.member.id, isVoter: peer.isVoter,
        replication: isSelf
          ? .replicate
          : peer.state == .probe
            ? .probe : peer.state == .replicate ? .replicate : .snapshot,
        match: isSelf ? persistedIndex : peer.match,
        next: isSelf ? log.last.index.next() : peer.next,
        isActive: isSelf || peer.isActive(at: now, within: limits.electionTimeout),
        isAlive: isSelf || peer.isAlive(at: now, within: limits.electionTimeout),
        roundTrip: peer.roundTrip)
    }
  }

  /// Whether these nodes include a majority of the voters, and of both sets in a joint configuration.
  public func isQuorum(_ nodes: [NodeID]) -> Bool {
    tracker.quorum.isReached { nodes.contains(tracker.peers[$0].member.id) }
  }

  /// How long recent syncs of the log took.
  public var syncTime: TimeSpan { persistence.syncTime }
  /// The shortest of the last three syncs, or zero after a minute without any. Reports use it, so that
  /// one slow sync does not leave a warning on an idle node.
  public var sustainedSyncTime: TimeSpan {
    let last = persistence.lastSyncs
    return now < persistence.syncingSince + .minutes(1) ? min(last.0, last.1, last.2) : .zero
  }
  /// How long the sync in progress has lasted, or zero if there is none.
  public var syncWait: TimeSpan {
    persistence.pending.isEmpty ? .zero : now - persistence.syncingSince
  }
}
