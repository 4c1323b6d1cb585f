public import Raft
public import Units

/// Who this node is.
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

/// Limits of a replica. The result of applying an entry depends on none of them.
public struct ReplicaLimits: Hashable, Sendable {
  public var raft = Limits()
  public var pacing = PacingLimits()
  /// Calls that may wait for an answer; more are refused with RESOURCE_EXHAUSTED.
  public var waitingCalls = 65_536
  /// Bytes of commands that may wait to be proposed, in each `Lane`; more are refused likewise.
  public var waitingBytes = ByteCount.mebibytes(32)
  /// Entries of commands in flight. While there are so many, further commands join the next batch.
  public var entriesInFlight = 4
  /// For this long after any other call, only one of them holds large batches of executions.
  public var bulkYield = TimeSpan.seconds(1)
  /// The highest total `Command.weight` of one entry.
  public var batchCommands = 512
  /// Commands applied in one turn before it yields.
  public var applyCommands = 512
  /// Payloads of recent entries kept in memory; older ones are read from the log.
  public var windowBytes = ByteCount.mebibytes(32)
  /// Bytes requested in one read of the log.
  public var logReadBytes = 1 << 20
  /// Reads of the store in progress; further ones queue.
  public var storeReads = 64
  /// Changes, or bytes of changes, collected before they are written to the store.
  public var overlayChanges = 200_000
  public var overlayBytes = ByteCount.mebibytes(16)
  /// The age at which collected changes are written even if they are few.
  public var overlayAge = TimeSpan.seconds(3)
  /// Bytes written, or time passed, before the store is flushed.
  public var flushBytes = ByteCount.mebibytes(64)
  public var flushAge = TimeSpan.seconds(30)
  /// Bytes of entries applied before the store is flushed, whatever they changed: records that are
  /// overwritten again and again make much log and little state.
  public var flushLogBytes = ByteCount.mebibytes(256)
  /// How much log is kept for a member while a snapshot streams to it. Beyond that the log is
  /// compacted, and the member, which was too slow, needs another snapshot.
  public var streamBytes = ByteCount.gibibytes(1)
  public var streamEntries: UInt64 = 1_000_000
  /// Entries applied before the store is flushed. With `tailEntries` they bound the log, which the
  /// ring of headers must span.
  public var flushEntries: UInt64 = 65_536
  /// Entries replayed after a start before the store is flushed, once the whole log is replayed.
  public var replayEntries = 1_024
  /// How much log is kept behind a flush for members that lag.
  public var tailEntries = 16_384
  public var tailBytes = ByteCount.mebibytes(128)
  /// Bytes of entries that a follower accepts while its disk is critical.
  public var criticalBytes = ByteCount.mebibytes(1)
  /// How long a read waits for a leader, or for its index, before it fails.
  public var readTimeout = TimeSpan.seconds(2)
  /// How much longer a list may wait for other lists.
  public var listWait = TimeSpan.seconds(8)
  /// A member that is silent for this long may be replaced by a node with its name.
  public var replaceAfter = TimeSpan.seconds(10)
  /// How far the leader's clock may be from the voters' median.
  public var clockTolerance = TimeSpan.milliseconds(500)
  /// Clock samples older than this are ignored.
  public var clockSampleAge = TimeSpan.seconds(5)
  /// The time between two steps of retention: if nothing was due, if the last one did all that was due,
  /// and while more is due.
  public var retentionInterval = TimeSpan.seconds(5)
  public var retentionRest = TimeSpan.seconds(1)
  public var retentionPause = TimeSpan.milliseconds(5)
  /// The pause between two steps of operations, which leaves time for other work.
  public var operationPause = TimeSpan.milliseconds(5)
  /// How long another member has to answer a request for entries that this node lost.
  public var repairTimeout = TimeSpan.milliseconds(500)
  /// Entries between two digests that voters compare.
  public var digestInterval: UInt64 = 1_024

  public init() {}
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
  /// The state is durable up to here.
  public var flushed: LogIndex
  /// The stamped time of the last entry applied.
  public var time: Instant
  public var digest: Hash128
  /// On a leader with enough samples: its clock minus the voters' median.
  public var clockOffset: TimeSpan?
  /// Calls that wait for an answer.
  public var waitingCalls: Int
  /// Changes not yet in the store.
  public var overlayChanges: Int
  /// Sessions with a stream or poll here.
  public var attachedSessions: Int
  /// Entries whose bodies are damaged here and not yet fetched; the first of them.
  public var damaged: Int
  public var firstDamaged: LogIndex?
  /// On a leader with what it knows of them, on other nodes only their identities.
  public var peers: [PeerStatus]
  /// No majority of the voters' digests agrees: no more writes are accepted.
  public var isDisputed: Bool
}
