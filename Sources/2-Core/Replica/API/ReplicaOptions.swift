public import Raft
import StateMachine
public import Units

/// The identity of this node.
public struct ReplicaIdentity: Hashable, Sendable {
  public var node: NodeID
  public var incarnation: Incarnation
  public var group: GroupID

  public init(node: NodeID, incarnation: Incarnation, group: GroupID = .main) {
    self.node = node
    self.incarnation = incarnation
    self.group = group
  }
}

/// The limits of a replica. None of them affects the result of applying an entry.
public struct ReplicaLimits: Hashable, Sendable {
  public var raft = Limits()
  public var pacing = PacingLimits()
  public var overload = OverloadLimits()
  /// The maximum number of pending calls. Further calls are rejected with RESOURCE_EXHAUSTED.
  public var waitingCalls = 65_536
  /// The maximum size of the commands that wait to be proposed in each `Lane`. Further commands are
  /// rejected with RESOURCE_EXHAUSTED.
  public var waitingBytes = ByteCount.mebibytes(32)
  /// The maximum number of command entries in flight. At the limit, further commands join the next
  /// batch.
  public var entriesInFlight = 4
  /// For this long after an ordinary call, only one entry in flight may hold large batches of
  /// executions.
  public var bulkYield = TimeSpan.seconds(1)
  /// The maximum total `Command.weight` of one entry.
  public var batchCommands = 512
  /// The maximum number of commands that one turn applies before it yields.
  public var applyCommands = 512
  /// The size of the recent payloads that are kept in memory. Older ones are read from the log.
  public var windowBytes = ByteCount.mebibytes(32)
  /// The size at which a follower also drops committed payloads that it has not applied yet.
  public var backlogBytes = 128 << 20
  /// The number of bytes requested in one read of the log.
  public var logReadBytes = 1 << 20
  /// The maximum number of concurrent store reads. Further reads are queued.
  public var storeReads = 64
  /// The number of changes, and (below) of bytes, that are collected before they are written to the
  /// store.
  public var overlayChanges = 200_000
  public var overlayBytes = ByteCount.mebibytes(16)
  /// The age at which collected changes are written even if they are few.
  public var overlayAge = TimeSpan.seconds(3)
  /// The store is flushed after this many bytes have been written, or (below) after this much time.
  public var flushBytes = ByteCount.mebibytes(64)
  public var flushAge = TimeSpan.seconds(30)
  /// The store is flushed after this many bytes of entries have been applied, regardless of what
  /// they changed. Records that are overwritten repeatedly produce a lot of log but little state.
  public var flushLogBytes = ByteCount.mebibytes(256)
  /// When more entries than this are kept for a member that catches up from a snapshot, the leader
  /// writes fewer and larger ones. See `Replica.entryPause`.
  public var retainedEntries = 2_000_000
  /// The store is flushed after this many entries have been applied. Together with `tailEntries`,
  /// this bounds the length of the log, which the header ring must cover.
  public var flushEntries: UInt64 = 65_536
  /// If a start replays at least this many entries, the store is flushed as soon as the replay
  /// ends.
  public var replayEntries = 1_024
  /// The amount of log that is kept behind a flush for members that lag.
  public var tailEntries = 16_384
  public var tailBytes = ByteCount.mebibytes(128)
  /// The maximum bytes of entries that a follower accepts while its disk is at the critical level.
  public var criticalBytes = ByteCount.mebibytes(1)
  /// How long a read waits for a leader, or for its index, before it fails.
  public var readTimeout = TimeSpan.seconds(2)
  /// How much longer a list query may wait for other list queries.
  public var listWait = TimeSpan.seconds(8)
  /// A member that is silent for this long may be replaced by a node with its name.
  public var replaceAfter = TimeSpan.seconds(10)
  /// The maximum difference between the leader's clock and the time that a majority confirms.
  public var clockTolerance = TimeSpan.milliseconds(500)
  /// Whether a large jump of the system clock is ignored at first. See `ClockGuard`.
  public var guardsClock = true
  /// Clock samples older than this are ignored.
  public var clockSampleAge = TimeSpan.seconds(5)
  /// The pauses between two retention steps: if nothing was due (`retentionInterval`), if the last
  /// step finished all due work (`retentionRest`), and while more work is due (`retentionPause`).
  public var retentionInterval = TimeSpan.seconds(5)
  public var retentionRest = TimeSpan.seconds(1)
  public var retentionPause = TimeSpan.milliseconds(5)
  /// The pause between two steps of operations, which leaves time for other work.
  public var operationPause = TimeSpan.milliseconds(5)
  /// How long another member has to answer a request for entries that this node lost.
  public var repairTimeout = TimeSpan.milliseconds(500)
  /// The number of entries between two digests that voters compare.
  public var digestInterval: UInt64 = 1_024

  /// Whether the machine version of an existing cluster rises only just after
  /// `ReplicaInput.consentToRaise`.
  public var awaitsConsentToRaise = false
  /// The machine version of a new cluster. Only tests lower it, to `oldestVersion`.
  package var foundingVersion = StateMachine.newestVersion

  public init() {}

  /// How long an operation may wait before its node counts as impaired. Together with an election, this
  /// stays well below the two thirds of the default session TTL after which workers stop their attempts.
  public var progressTimeout: TimeSpan { max(.milliseconds(2_500), raft.electionTimeout * 2) }
}

/// A replica's state, for status reports.
public struct ReplicaStatus: Hashable, Sendable {
  public var node: NodeID
  public var term: Term
  public var role: Role
  public var leader: NodeID?
  public var isReady: Bool
  /// The entry before the first one in the log.
  public var base: LogIndex
  public var last: LogIndex
  public var commit: LogIndex
  public var applied: LogIndex
  public var persisted: LogIndex
  /// The state is durable up to this index.
  public var flushed: LogIndex
  /// The stamped time of the last entry applied.
  public var time: Instant
  public var digest: Hash128
  /// The leader's clock minus the time that a majority confirms. Nil unless this node is the leader
  /// and has enough samples.
  public var clockOffset: TimeSpan?
  /// The number of pending calls.
  public var waitingCalls: Int
  /// The number of changes that are not yet in the store.
  public var overlayChanges: Int
  /// The number of sessions with a stream or poll on this node.
  public var attachedSessions: Int
  /// The number of entries whose bodies are damaged on this node and not yet refetched, and (below)
  /// the first of them.
  public var damaged: Int
  public var firstDamaged: LogIndex?
  /// The members. Only the leader knows their progress, and other nodes know just their identities.
  public var peers: [PeerStatus]
  /// Whether no majority of the voters agrees on a digest, in which case no more writes are
  /// accepted.
  public var isDisputed: Bool
  /// The reason why this node makes no progress, and (below) what a leader knows of the others.
  public var impairment: Impairment?
  public var peerImpairments: [NodeID: Impairment]
  /// How long the syncs of this node's log take.
  public var syncTime: TimeSpan
  /// Like `syncTime`, but unaffected by a single slow sync. Warnings use this value.
  public var sustainedSyncTime: TimeSpan
}
