public import Raft
public import StateMachine
public import Units

/// Every event that a replica handles.
///
/// The first input after a start must be `timer`. Every disk input answers one effect, and each
/// such effect must be answered. A failed write or sync has no input: it ends the process.
public enum ReplicaInput: Sendable {
  // MARK: Peers

  /// From the transport, after the handshake's checks. `payloads` has the payload of each entry of
  /// an append request, in order, and is empty for all other messages. The transport leaves the
  /// clock in a heartbeat's answer as the sender's replica set it.
  case message(Message, payloads: [Bytes])
  /// The newest connection to the peer broke without a goodbye.
  case connectionLost(NodeID)
  /// Messages to the peer may have been dropped.
  case peerUnreachable(NodeID)
  /// A turn of the event loop took this long, and this node received no messages meanwhile.
  case stalled(TimeSpan)
  /// The newest machine version that the peer's build knows, as its connection states. Delivered
  /// before the connection's messages.
  case peerVersion(NodeID, UInt32)
  /// Another member's state digest after `index`: `ReplicaEffect.sendDigest`.
  case peerDigest(from: NodeID, index: LogIndex, digest: Hash128)
  /// Another member asks for entries that its disk lost: `ReplicaEffect.requestEntries`.
  case entriesWanted(from: NodeID, [LogPosition])
  /// Another member's answer to `requestEntries`: `ReplicaEffect.sendEntries`.
  case entriesFound(from: NodeID, [LoggedEntry])
  /// The digest of another member's store after `index`: `ReplicaEffect.sendContents`.
  case peerContents(from: NodeID, index: LogIndex, digest: Hash128)

  // MARK: Space

  /// How full this node's disk is. Until the first report the replica assumes a normal level.
  case disk(DiskLevel)

  // MARK: Time and turns

  /// The alarm rings; early or repeated ones are harmless.
  case timer
  /// All inputs of this turn of the event loop were delivered: its commands become one entry, its
  /// reads one round of heartbeats. Required in every turn that stepped the replica.
  case endOfTurn
  /// Continues after `ReplicaEffect.yield`.
  case resume

  // MARK: Log

  /// This `persist` effect and all before it are durable.
  case persisted(PersistMark)
  /// The result of `readLog`: consecutive entries starting at `from`, at least one; nil if the log
  /// no longer has them.
  case logRead(LogReadID, [LoggedEntry]?)
  /// The bodies that `ReplicaEffect.repair` wrote are durable.
  case repaired([LogIndex])
  /// The log was compacted up to and including the index.
  case logCompactionDone(upTo: LogIndex)

  // MARK: State

  /// The store has the batch with this number: reads that start from now on see it.
  case written(UInt64)
  /// All batches up to and including this number are durable in the store.
  case flushed(UInt64)
  /// The results of `read`, one for each read, in order; nil if a snapshot replaced the store
  /// meanwhile.
  case storeRead(StoreReadID, [StoreReadResult]?)
  /// What the query of `evaluate` needs next, or its answer.
  case evaluated(StoreReadID, QueryStep)

  // MARK: Calls

  /// A command to append to the log. Answered exactly once.
  case command(CallID, Command)
  /// A query of the state. Answered exactly once.
  case query(CallID, Query, ReadConsistency)

  // MARK: Workers, at the leader

  /// A stream or poll of the session can receive leases. `lastGrant` is the number of the last
  /// grant that its worker received, `held` the tokens of the leases that it holds. Later grants
  /// are sent again; earlier ones that it does not hold are returned. A poll is answered once.
  case attach(session: RecordID, lastGrant: UInt64, held: [RecordID], isPoll: Bool = false)
  /// The stream or poll ended. The session gets no grants until another one attaches.
  case detach(session: RecordID)
  /// The worker accepts `count` more grants after the one numbered `lastGrant`. Replaces its
  /// previous credit.
  case credit(session: RecordID, count: Int, lastGrant: UInt64)
  /// The worker is alive and holds these leases. Answered by `renewed`.
  case renew(session: RecordID, RenewalID, lastGrant: UInt64, held: [RecordID])

  // MARK: Membership

  /// A node asks to join the cluster. Answered exactly once, by `joined` or like a command.
  case join(CallID, NodeJoinRequest)
  /// Answered like a command, with empty bytes, once the change is committed and any joint
  /// configuration is left. A replacement is answered as soon as it has started.
  case changeMembers(CallID, MembershipChange)
  /// Transfer leadership to the node, or if nil to the most up-to-date voter. There is no answer:
  /// watch `role`.
  case transferLeadership(to: NodeID?)

  // MARK: Snapshots

  /// The node asks for a checkpoint of the current or a later state for its own use. The replica
  /// requests `checkpoint` with this id, which is one of the node's own (`CheckpointID.own`). It
  /// neither sends nor drops that checkpoint, and expects no answer about it.
  case backup(CheckpointID)
  /// The result of `ReplicaEffect.contents`; nil if the checkpoint could not be made or read.
  case contents(LogIndex, Hash128?)
  /// The checkpoint was made, or could not be.
  case checkpointMade(CheckpointID, isMade: Bool)
  /// The snapshot stream to `to` ended: with a position if the receiver has the whole snapshot,
  /// with nil if the stream failed.
  case snapshotSent(to: NodeID, LogPosition?)
  /// A snapshot was received completely, checked and made durable, but is not installed. Answered
  /// by `install` or `dropSnapshot`.
  case snapshotReceived(ReceivedSnapshotID, SnapshotMeta, from: NodeID, term: Term)
  /// The snapshot is durably installed, and the state was loaded from its store. Indirect, because
  /// otherwise every input would be as large as the state machine.
  indirect case snapshotInstalled(LogPosition, StateMachine)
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

/// What one `StoreRead` found.
public struct StoreReadResult: Hashable, Sendable {
  /// In the order of the scan; none or one for a `get`.
  public var records: [StoreRecord]
  /// Whether a scan ended at the end of its range, and not at a limit.
  public var isComplete: Bool

  public init(records: [StoreRecord], isComplete: Bool) {
    self.records = records
    self.isComplete = isComplete
  }
}

/// How fresh an answer must be.
public enum ReadConsistency: Hashable, Sendable {
  /// As of an instant after the query came in.
  case linearizable
  /// What this node has applied.
  case stale
  /// Once this node has applied the index.
  case atLeast(LogIndex)
}

/// A node's request to join the cluster.
public struct NodeJoinRequest: Hashable, Sendable {
  /// The node's name. A member with this name and another data directory is replaced, if that is
  /// safe.
  public var name: String
  /// The incarnation of its data directory.
  public var incarnation: Incarnation
  /// `host:port`, at most 255 bytes.
  public var address: String
  /// Whether the node has proved its name: by certificate, or because the cluster runs on loopback.
  /// Without proof it replaces a member only if an operator announced that.
  public var isProved: Bool
  /// The newest machine version that its build knows.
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

/// A change of the cluster's members. One at a time; each may be retried.
public struct MembershipChange: Hashable, Sendable {
  public enum Kind: Hashable, Sendable {
    /// Reserves a number and a name for a node that will join from the address.
    case announce(Announcement)
    /// Makes a learner a voter. Refused if it has not caught up or does not answer.
    case promote(NodeID)
    /// Refused with QUORUM_AT_RISK unless a majority of the remaining voters answers and has caught
    /// up.
    case remove(NodeID)
    /// The newcomer replaces `old` automatically once it has joined and caught up. Its name
    /// identifies a learner, or a node that this change announces.
    case replace(old: NodeID, newcomer: Announcement)

    /// The node that leaves, if it may be a voter.
    var leavingVoter: NodeID? {
      switch self {
      case .remove(let node): node
      case .replace(let old, _): old
      case .announce, .promote: nil
      }
    }
  }

  public struct Announcement: Hashable, Sendable {
    public var name: String
    /// Empty for a node that is a learner already.
    public var address: String
    public var promotes: Bool

    public init(name: String, address: String, promotes: Bool = true) {
      self.name = name
      self.address = address
      self.promotes = promotes
    }
  }

  public var kind: Kind
  /// The index of the configuration that the change is based on. Refused with VERSION_MISMATCH if
  /// another one is in force; nil skips the check.
  public var basedOn: LogIndex?
  /// Whether the change is only checked, and not made.
  public var isDryRun: Bool

  public init(_ kind: Kind, basedOn: LogIndex? = nil, isDryRun: Bool = false) {
    self.kind = kind
    self.basedOn = basedOn
    self.isDryRun = isDryRun
  }

  public static func remove(_ node: NodeID) -> MembershipChange { MembershipChange(.remove(node)) }
}
