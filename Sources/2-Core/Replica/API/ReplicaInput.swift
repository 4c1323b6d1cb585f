public import Queries
public import Raft
public import StateMachine
public import Units

/// An event that a replica handles.
///
/// The first input after a start must be `timer`. Every disk input is the result of one effect, and
/// each such effect must get its result. There is no input for a failed write or sync, because that
/// ends the process.
public enum ReplicaInput: Sendable {
  // MARK: Peers

  /// A message from the transport, which has already applied the handshake's checks. For an append
  /// request, `payloads` has the payload of each entry, in order. Otherwise it is empty. The
  /// transport must not change the clock in a heartbeat response.
  case message(Message, payloads: [Bytes])
  /// The newest connection to the peer broke without a regular close.
  case connectionLost(NodeID)
  /// Messages to the peer may have been dropped.
  case peerUnreachable(NodeID)
  /// A turn of the event loop took this long, and this node received no messages meanwhile.
  /// `isBlocked` means that the loop hardly ran, as opposed to having had much work.
  case stalled(TimeSpan, isBlocked: Bool = false)
  /// A peer's sign of life. It has no effects, and needs no `endOfTurn`.
  case pulse(Pulse)
  /// The newest machine version that the peer's build supports, as declared by its connection. It
  /// is delivered before that connection's messages.
  case peerVersion(NodeID, UInt32)
  /// Another member's state digest after `index` (see `ReplicaEffect.sendDigest`).
  case peerDigest(from: NodeID, index: LogIndex, digest: Hash128)
  /// Another member requests entries that its disk lost (see `ReplicaEffect.requestEntries`).
  case entriesWanted(from: NodeID, [LogPosition])
  /// Another member's response to `requestEntries` (see `ReplicaEffect.sendEntries`).
  case entriesFound(from: NodeID, [LoggedEntry])
  /// The digest of another member's store after `index` (see `ReplicaEffect.sendContents`).
  case peerContents(from: NodeID, index: LogIndex, digest: Hash128)

  // MARK: Space

  /// How full this node's disk is. Until the first report the replica assumes a normal level.
  case disk(DiskLevel)
  /// The free space above the low threshold. The log that is kept for a member that catches up may be as
  /// large as this, so it takes at most half of the space that would be spare without it.
  case spareSpace(ByteCount)

  // MARK: Time and turns

  /// The alarm has fired. Early or repeated alarms are harmless.
  case timer
  /// All inputs of this turn of the event loop have been delivered. The turn's commands become one
  /// entry, and its reads share one round of heartbeats. This input is required in every turn that
  /// stepped the replica.
  case endOfTurn
  /// Continues after `ReplicaEffect.yield`.
  case resume

  // MARK: Log

  /// This `persist` effect and all before it are durable.
  case persisted(PersistMark)
  /// The result of `readLog`: one or more consecutive entries starting at `from`, or nil if the log
  /// no longer has them.
  case logRead(LogReadID, [LoggedEntry]?)
  /// The bodies that `ReplicaEffect.repair` wrote are durable.
  case repaired([LogIndex])
  /// The log was compacted up to and including the index.
  case logCompactionDone(upTo: LogIndex)

  // MARK: State

  /// The store has the batch with this number, so reads that start from now on see it.
  case written(UInt64)
  /// All batches up to and including this number are durable in the store.
  case flushed(UInt64)
  /// The results of `read`, one for each read and in order. Nil if a snapshot replaced the store in
  /// the meantime.
  case storeRead(StoreReadID, [StoreReadResult]?)
  /// The result of `evaluate`: either the query's next reads or its response.
  case evaluated(StoreReadID, QueryStep)

  // MARK: Calls

  /// A command to append to the log. It gets exactly one response.
  case command(CallID, Command)
  /// A query of the state. It gets exactly one response.
  case query(CallID, Query, ReadConsistency)

  // MARK: Workers, at the leader

  /// A stream or poll of the session is ready to receive leases. `lastGrant` is the number of the
  /// last grant that the worker received, and `held` has the tokens of the leases that it holds.
  /// Later grants are sent again, and earlier ones that the worker does not hold are returned. A
  /// poll gets only one response.
  case attach(session: RecordID, lastGrant: UInt64, held: [RecordID], isPoll: Bool = false)
  /// The stream or poll ended. The session gets no grants until another one attaches.
  case detach(session: RecordID)
  /// The worker accepts `count` more grants after the one numbered `lastGrant`. Replaces its
  /// previous credit.
  case credit(session: RecordID, count: Int, lastGrant: UInt64)
  /// The worker is alive and holds these leases. Answered by `renewed`.
  case renew(session: RecordID, RenewalID, lastGrant: UInt64, held: [RecordID])

  // MARK: Membership

  /// A node asks to join the cluster. It gets exactly one response, either `joined` or an `answer`.
  case join(CallID, NodeJoinRequest)
  /// Changes the members. Like a command, it gets an `answer`, with empty bytes, once the change is
  /// committed and any joint configuration has been left. A replacement is answered as soon as it
  /// has started.
  case changeMembers(CallID, MembershipChange)
  /// Transfers leadership to the node or, if it is nil, to the most up-to-date voter. There is no
  /// response, so watch `role`.
  case transferLeadership(to: NodeID?)
  /// Lets this leader raise the machine version, if `ReplicaLimits.awaitsConsentToRaise` is set.
  case consentToRaise

  // MARK: Snapshots

  /// The node requests a checkpoint of the current or a later state for its own use. The id must
  /// come from `CheckpointID.own`. The replica emits `checkpoint` with this id, but neither sends
  /// nor drops that checkpoint and expects no result for it.
  case backup(CheckpointID)
  /// The result of `ReplicaEffect.contents`, or nil if the checkpoint could not be created or read.
  case contents(LogIndex, Hash128?)
  /// The result of `ReplicaEffect.checkpoint`. `isMade` is false if the checkpoint could not be
  /// created.
  case checkpointMade(CheckpointID, isMade: Bool)
  /// The snapshot stream to `to` ended: with a position if the receiver has the whole snapshot,
  /// with nil if the stream failed.
  case snapshotSent(to: NodeID, LogPosition?)
  /// A snapshot was received completely, verified and made durable, but is not installed. The
  /// replica responds with `install` or `dropSnapshot`.
  case snapshotReceived(ReceivedSnapshotID, SnapshotMeta, from: NodeID, term: Term)
  /// The snapshot is durably installed, and the state was loaded from its store. The case is
  /// indirect because otherwise every input would be as large as the state machine.
  indirect case snapshotInstalled(LogPosition, StateMachine)
  /// The trial of a conversion has succeeded, and the last batch had this timestamp.
  case conversionTried(Term, Instant)
  /// The converted state is durably installed, and was loaded from its store.
  indirect case converted(StateMachine)
  /// The node is about to stop. See `Replica.isAtRest`.
  case stop
}

/// An entry with its payload.
public struct LoggedEntry: Hashable, Sendable {
  public var header: EntryHeader
  public var payload: Bytes

  public init(header: EntryHeader, payload: Bytes) {
    self.header = header
    self.payload = payload
  }
}

/// The result of one `StoreRead`.
public struct StoreReadResult: Hashable, Sendable {
  /// The records in the order of the scan. A `get` yields at most one.
  public var records: [StoreRecord]
  /// Whether a scan reached the end of its range instead of stopping at a limit.
  public var isComplete: Bool

  public init(records: [StoreRecord], isComplete: Bool) {
    self.records = records
    self.isComplete = isComplete
  }
}

/// How fresh the response to a query must be.
public enum ReadConsistency: Hashable, Sendable {
  /// The response reflects the state at some instant after the query arrived.
  case linearizable
  /// The response reflects whatever this node has applied.
  case stale
  /// The query waits until this node has applied the index.
  case atLeast(LogIndex)
}

/// A node's request to join the cluster.
public struct NodeJoinRequest: Hashable, Sendable {
  /// The node's name. If a member has this name but a different data directory, the node replaces
  /// it, provided that this is safe.
  public var name: String
  /// The incarnation of the node's data directory.
  public var incarnation: Incarnation
  /// The node's `host:port`, at most 255 bytes.
  public var address: String
  /// Whether the node has proved its name, either by a certificate or because the cluster runs on
  /// loopback. Without proof, it replaces a member only if an operator announced the replacement.
  public var isProved: Bool
  /// The newest machine version that the node's build supports.
  public var knownVersion: UInt32

  public init(
    name: String, incarnation: Incarnation, address: String, isProved: Bool,
    knownVersion: UInt32 = StateMachine.firstVersion
  ) {
    self.name = name
    self.incarnation = incarnation
    self.address = address
    self.isProved = isProved
    self.knownVersion = knownVersion
  }
}

/// A change of the cluster's members. Only one runs at a time, and each is safe to retry.
public struct MembershipChange: Hashable, Sendable {
  public enum Kind: Hashable, Sendable {
    /// Reserves a number and a name for a node that will join from the address.
    case announce(Announcement)
    /// Promotes a learner to a voter. Rejected if the learner has not caught up or is not
    /// responding.
    case promote(NodeID)
    /// Removes a member. Rejected with QUORUM_AT_RISK unless a majority of the remaining voters is
    /// responding and has caught up.
    case remove(NodeID)
    /// The newcomer replaces `old` automatically once it has joined and caught up. The newcomer's
    /// name identifies either an existing learner or a node that this change announces.
    case replace(old: NodeID, newcomer: Announcement)
    /// Records a member's new address. The caller has checked that the member runs there.
    case move(NodeID, to: String)

    /// The node that this change removes, which may be a voter.
    var leavingVoter: NodeID? {
      switch self {
      case .remove(let node): node
      case .replace(let old, _): old
      case .announce, .promote, .move: nil
      }
    }
  }

  public struct Announcement: Hashable, Sendable {
    public var name: String
    /// The node's address. Empty for a node that is already a learner.
    public var address: String
    public var promotes: Bool

    public init(name: String, address: String, promotes: Bool = true) {
      self.name = name
      self.address = address
      self.promotes = promotes
    }
  }

  public var kind: Kind
  /// The index of the configuration that the change is based on. The change is rejected with
  /// VERSION_MISMATCH if that is not the current configuration. Nil skips the check.
  public var basedOn: LogIndex?
  /// Whether the change is only validated, without being made.
  public var isDryRun: Bool

  public init(_ kind: Kind, basedOn: LogIndex? = nil, isDryRun: Bool = false) {
    self.kind = kind
    self.basedOn = basedOn
    self.isDryRun = isDryRun
  }

  public static func remove(_ node: NodeID) -> MembershipChange { MembershipChange(.remove(node)) }
}
