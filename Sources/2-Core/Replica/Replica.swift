import DequeModule
import Queries
public import Raft
import Scheduler
public import StateMachine
public import Units

/// The core logic of one node as a single value: consensus, the replicated state, and the decisions
/// based on that state.
///
/// `step` takes an input and appends the effects to carry out. It has no I/O, clock, threads or
/// randomness of its own, so equal inputs from equal starting states give equal effects.
///
/// The inputs of one turn of the event loop are collected. `ReplicaInput.endOfTurn` then applies
/// committed entries, runs the scheduler, proposes, reads, and writes to the store. A turn
/// therefore does each of these once, no matter how many calls arrived.
public struct Replica: Sendable {
  public let identity: ReplicaIdentity
  public let limits: ReplicaLimits

  package internal(set) var raft: Raft
  /// The applied state.
  public internal(set) var machine: StateMachine
  var scheduler = Scheduler()
  var generator: SeededGenerator

  // MARK: The current step

  var now = Monotonic.zero
  var systemClock = Instant.epoch
  var clockGuard = ClockGuard()
  var effects = ReplicaEffects()
  private var hasStarted = false
  private var spareRaftEffects = Effects()

  /// Bugs that tests inject. Empty in production.
  var mutations: ReplicaMutations = []

  // MARK: Parts

  /// The last entry that this node knows to be committed.
  var committed: LogPosition
  var log: LogPayloads
  var overlay = Overlay()
  var store: StoreProgress
  var proposals: Proposals
  var reads = Reads()
  var snapshots = Snapshots()
  var digests = Digests()
  var repair: Repair
  var space = DiskLevels()
  var load: LoadGauge
  var pacing: Pacing
  /// The leader's state, or `.none` while this node is not the leader.
  var leadership = Leadership.none
  var alarms = Alarms()
  var progress = ProgressWatch()
  var output = ApplyOutput()
  /// The largest command that was applied and that `popLargestCommand` has not yet returned.
  var maxCommand: (kind: CommandKind, size: Int)?
  /// The leader effects of this turn.
  var leaderEffects: [LeaderEffect] = []
  /// The report for metrics, or nil if the node has no metrics.
  var authored: AuthoredEntries?
  var reportedMembers: [MemberRecord] = []
  /// The machine versions that other nodes' builds support, as declared by their newest
  /// connections.
  var knownVersions: [(node: NodeID, version: UInt32)] = []
  /// Whether this build has reached a committed entry that it cannot apply. The replica then does
  /// nothing more.
  package internal(set) var hasUnknownEntry = false

  /// Creates the replica when a node starts.
  ///
  /// - Parameters:
  ///   - restored: The contents of the log on disk. `restored.applied` must equal `machine.index`.
  ///   - damaged: The checksums of the bodies that `restored.damaged` lists, in the same order.
  ///   - machine: The state that `StateMachine.Loader` loaded from the store, which may be empty.
  ///   - seed: Determines jitter and the entries' seeds. Use a different seed for every start.
  public init(
    identity: ReplicaIdentity, limits: ReplicaLimits = ReplicaLimits(), restored: RestoredState,
    damaged: [UInt32] = [], machine: StateMachine, seed: UInt64
  ) {
    precondition(
      damaged.count == restored.damaged.count,
      "\(damaged.count) checksums for \(restored.damaged.count) damaged entries")
    precondition(
      restored.applied == machine.index,
      """
      the log's applied index \(restored.applied) differs from the state's index \
      \(machine.index)
      """)
    var generator = SeededGenerator(seed: seed)
    self.identity = identity
    self.limits = limits
    self.machine = machine
    raft = Raft(
      id: identity.node, incarnation: identity.incarnation, group: identity.group,
      limits: limits.raft, restored: restored, seed: generator.next())
    self.generator = generator
    committed = LogPosition(term: machine.term, index: machine.index)
    log = LogPayloads(next: raft.last.index.next())
    store = StoreProgress(index: machine.index, replayEnd: raft.last.index)
    proposals = Proposals()
    load = LoadGauge(commandsPerSecond: limits.pacing.heavyLoad)
    pacing = Pacing(limits.pacing)
    repair = Repair(checksums: Dictionary(uniqueKeysWithValues: zip(restored.damaged, damaged)))
    reportedMembers = machine.allMembers
    isStalled = machine.needsConversion
  }

  /// Handles `input` and appends the resulting operations to `effects`.
  ///
  /// - Parameters:
  ///   - now: The monotonic time. If it goes backwards, the previous value is used.
  ///   - clock: The wall-clock time, for stamps and for the comparison of the voters' clocks.
  public mutating func step(
    _ input: ReplicaInput, now: Monotonic, clock: Instant, into effects: inout ReplicaEffects
  ) {
    // Later steps of a turn have the same `now`, so a long turn would look like a drifting clock.
    if now > self.now, limits.guardsClock {
      clockGuard.observe(clock, now: now, stamp: machine.time)
    }
    self.now = max(self.now, now)
    systemClock = clock
    guard !hasUnknownEntry else { return }
    swap(&self.effects, &effects)
    if !hasStarted {
      hasStarted = true
      raftStep(.timerFired)
    }
    process(input)
    swap(&self.effects, &effects)
  }

  private mutating func process(_ input: ReplicaInput) {
    switch input {
    case .command(let call, let command): receiveCommand(call, command)
    case .message(let message, let payloads): receive(message, payloads)
    case .persisted(let mark): raftStep(.persisted(mark))
    case .disk(let level): disk(level)
    case .spareSpace(let bytes): space.spare = bytes
    case .endOfTurn: endTurn()
    case .timer: timer()
    case .resume: break
    case .query(let call, let query, let consistency): receiveQuery(call, query, consistency)
    case .connectionLost(let peer): raftStep(.connectionLost(peer))
    case .peerUnreachable(let peer): raftStep(.peerUnreachable(peer))
    case .stalled(let duration, let isBlocked): stalled(for: duration, isBlocked: isBlocked)
    case .pulse(let pulse): receive(pulse)
    case .peerVersion(let peer, let version): recordVersion(version, of: peer)
    case .entriesWanted(let from, let positions): entriesWanted(positions, by: from)
    case .entriesFound(let from, let entries): entriesFound(entries, by: from)
    case .repaired(let indexes): repaired(indexes)
    case .peerDigest(let from, let index, let digest):
      compare(DigestClaim(node: from, index: index, kind: .applied, digest: digest))
    case .peerContents(let from, let index, let digest):
      compare(DigestClaim(node: from, index: index, kind: .contents, digest: digest))
    case .contents(let index, let digest): contentsHashed(index, digest)
    case .logRead(let id, let entries): logRead(id, entries)
    case .logCompactionDone(let index): logCompactionDone(upTo: index)
    case .written(let number): written(number)
    case .flushed(let number): flushed(number)
    case .storeRead(let id, let results): storeRead(id, results)
    case .evaluated(let id, let step): evaluated(id, step)
    case .attach(let session, let lastGrant, let held, let isPoll):
      attach(session, lastGrant: lastGrant, held: held, isPoll: isPoll)
    case .detach(let session): detach(session)
    case .credit(let session, let count, let lastGrant):
      credit(session, count, lastGrant: lastGrant)
    case .renew(let session, let id, let lastGrant, let held):
      renew(session, id, lastGrant: lastGrant, held: held)
    case .join(let call, let request): join(call, request)
    case .changeMembers(let call, let change): changeMembers(call, change)
    case .transferLeadership(let target): transferLeadership(to: target)
    case .consentToRaise: leadership.consent = now
    case .backup(let id): snapshots.backups.append(id)
    case .checkpointMade(let id, let isMade): checkpointMade(id, isMade)
    case .snapshotSent(let peer, let position): snapshotSent(to: peer, position)
    case .snapshotReceived(let id, let meta, let from, let term):
      snapshotReceived(id, meta, from: from, term: term)
    case .snapshotInstalled(let position, let machine): snapshotInstalled(position, machine)
    case .conversionTried(let term, let time): conversionTried(in: term, time)
    case .converted(let machine): converted(machine)
    case .stop: store.isClosing = true
    }
  }

  private mutating func timer() {
    alarms.requested = .distantFuture
    guard now >= alarms.raft else { return }
    alarms.raft = .distantFuture
    raftStep(.timerFired)
  }

  private mutating func endTurn() {
    if digests.divergence == nil {
      applyCommitted()
      guard !hasUnknownEntry else { return }
      if now >= progress.nextSampleAt { sampleProgress() }
      if isLeader { handOverIfSlow() }
      if !store.isClosing {
        if isLeader { lead() }
        propose()
      }
      startReads()
      runReads()
      freezeForCheck()
      continueSnapshots()
    }
    stopIfDiverged()
    writeAndFlushIfDue()
    requestRepairs()
    reportMembers()
    if !leaderEffects.isEmpty {
      effects.append(.leaderEffects(leaderEffects))
      leaderEffects.removeAll()
    }
    setAlarm()
  }

  /// Steps the Raft core and carries out its effects in order.
  mutating func raftStep(_ input: Input) {
    var list = Effects()
    swap(&list, &spareRaftEffects)
    raft.step(input, now: now, into: &list)
    for effect in list.list { run(effect) }
    list.removeAll()
    swap(&list, &spareRaftEffects)
  }

  mutating func reportMembers() {
    guard machine.allMembers != reportedMembers else { return }
    reportedMembers = machine.allMembers
    effects.append(.members(raft.configuration, reportedMembers))
  }
}

/// The times at which the replica must be stepped again.
struct Alarms: Sendable {
  var raft = Monotonic.distantFuture
  /// The alarm that was last requested. It may fire early, but never late.
  var requested = Monotonic.distantFuture
}

extension Replica {
  mutating func setAlarm() {
    var next = min(alarms.raft, repairDeadline)
    // Neither deadline can be handled while a snapshot is being installed. An overdue alarm that
    // nothing handles would fire again immediately and starve the event loop.
    if !snapshots.isInstalling { next = min(next, min(storeDeadline, reads.deadline)) }
    if !snapshots.wanted.isEmpty { next = min(next, snapshotDeadline) }
    if isLeader, isStalled { next = min(next, now + .milliseconds(20)) }
    if isLeader, mayProposeOwnWork, !store.isClosing { next = min(next, leadership.deadline) }
    if isLeader, !store.isClosing {
      if pacing.holdsDefinitions(at: now) { next = min(next, pacing.nextDefinitionsAt) }
      if leadership.nextEntryAt > now { next = min(next, leadership.nextEntryAt) }
      if leadership.nextGrantsAt > now { next = min(next, leadership.nextGrantsAt) }
    }
    if digests.divergence != nil && !digests.hasStopped { next = min(next, digests.stopsAt) }
    guard next < alarms.requested else { return }
    alarms.requested = next
    effects.append(.alarm(next))
  }

  var isLeader: Bool { leadership.isLeading }

  /// Whether this node is the leader and has applied its term's first entry.
  public var isReady: Bool { leadership.isReady }

  public var status: ReplicaStatus {
    var clock = leadership.clock
    return ReplicaStatus(
      node: identity.node, term: raft.term, role: raft.role, leader: raft.leader,
      isReady: isReady, base: raft.base.index, last: raft.last.index, commit: raft.commitIndex,
      applied: machine.index, persisted: raft.persistedIndex, flushed: store.flushedIndex,
      time: machine.time, digest: machine.digest,
      clockOffset: isLeader ? read(&clock)?.offset : nil, waitingCalls: waitingCalls,
      overlayChanges: overlay.total, attachedSessions: leadership.sessions.attached,
      damaged: raft.damaged.count, firstDamaged: raft.firstDamaged,
      peers: raft.peers, isDisputed: digests.isDisputed, impairment: impairment,
      peerImpairments: peerImpairments, syncTime: progress.health.syncTime,
      sustainedSyncTime: raft.sustainedSyncTime)
  }

  /// The state is durable up to this index.
  package var flushedIndex: LogIndex { store.flushedIndex }

  /// Returns how long a member has been silent during this leader's term, or nil on other nodes.
  public func silence(of node: NodeID) -> TimeSpan? {
    isLeader ? leadership.silence(of: node, at: now) : nil
  }

  var waitingCalls: Int { proposals.calls + reads.calls }
}
