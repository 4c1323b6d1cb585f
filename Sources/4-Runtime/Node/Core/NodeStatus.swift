public import Certificates
public import GRPC
public import Messages
public import Units

/// A node's view of itself and its cluster, for `ClusterService.GetStatus`.
public struct NodeStatus: Sendable {
  public enum Role: Hashable, Sendable {
    /// The node has no identity yet and is waiting to join a cluster.
    case joining
    case learner
    case follower
    /// The node is running an election, or first asking the others whether they would vote for it
    /// (pre-vote).
    case candidate
    case leader
  }

  public var cluster: ClusterID
  public var node: NodeID
  public var name: String
  public var incarnation: Incarnation
  public var address: String
  public var version: String
  public var role: Role
  public var term: Term
  public var leader: NodeID?
  /// How long this node has had the current leader, or has been without one.
  public var leaderFor: TimeSpan
  /// On the leader: whether the first entry of its term is committed and applied.
  public var isReady: Bool
  public var isDraining: Bool
  public var uptime: TimeSpan
  /// The first entry in the log.
  public var firstIndex: LogIndex
  public var lastIndex: LogIndex
  public var commitIndex: LogIndex
  public var appliedIndex: LogIndex
  /// The last entry on this node's disk.
  public var persistedIndex: LogIndex
  /// The timestamp of the last applied entry.
  public var time: Instant
  public var digest: Hash128
  /// On the leader: its clock minus the median of the voters' clocks.
  public var clockOffset: TimeSpan?
  public var logBytes: ByteCount
  public var stateBytes: ByteCount
  /// The free space on the data directory's file system.
  public var freeBytes: ByteCount
  public var disk: DiskLevel
  public var workerSlots: Int
  /// The number of worker sessions that are connected to this node.
  public var attachedSessions: Int
  public var waitingCalls: Int
  /// The number of event loop turns that exceeded `NodeLimits.slowTurn`, and the longest turn.
  public var slowTurns: UInt64
  public var maxTurn: TimeSpan
  /// Slow turns by their main cause, the most frequent first.
  public var slowTurnCauses: [(cause: String, count: UInt64)]
  public var changeInProgress: Bool
  public var configurationIndex: LogIndex
  /// All members including this node, sorted by ID.
  public var members: [MemberStatus]
  /// Nodes that are announced and have not joined yet.
  public var announced: [MemberStatus]
  /// Whether writes have stopped because no majority of the voters agrees on the state.
  public var isDisputed: Bool
  /// When this node's certificate expires, or nil if it has none.
  public var certificateEnd: Instant?
  /// The certificate chains of this node and its console, ordered by expiry, earliest first.
  public var certificates: [CertificateInUse]
  public var transport: Transport
  /// The reason why changed certificate files were not loaded.
  public var certificateProblem: String?
  /// Problems with the certificate files in use that do not prevent the node from running.
  public var certificateWarnings: [String]
  /// How long the recent syncs of the log have taken.
  public var syncTime: TimeSpan
  /// On the leader: how long it has applied none of its waiting entries. Nil while it makes progress.
  public var stall: TimeSpan?

  /// Syncs that take longer than this cause a warning.
  public static let slowSync = TimeSpan.milliseconds(250)

  /// The kinds of connections that a node accepts from clients and other nodes.
  public enum Transport: Hashable, Sendable {
    /// Plaintext only, because the node has no certificates.
    case plaintext
    /// Both TLS and plaintext, while the cluster migrates to TLS.
    case mixed
    case tls
  }
}

/// A member as this node sees it.
public struct MemberStatus: Hashable, Sendable {
  public enum Role: Hashable, Sendable {
    case voter
    /// If `promotes` is set, the learner becomes a voter automatically once it has caught up.
    case learner(promotes: Bool)
    /// The member is being removed, and appears only in the outgoing half of a joint configuration.
    case leaving
    /// The member's name and address were announced, but it has not joined yet.
    case announced(promotes: Bool)
  }

  public var id: NodeID
  /// Empty until this node has applied the member's record.
  public var name: String
  public var address: String
  public var incarnation: Incarnation
  public var role: Role
  /// The voter that is removed when this learner is promoted.
  public var replaces: NodeID?
  /// Whether this node is connected to the member; true for itself.
  public var isConnected: Bool
  /// The reason why this node cannot connect to the member, if known.
  public var connectFailure: String?
  /// On the leader: the member's last entry that is known to match the leader's log. Zero on other
  /// nodes.
  public var match: LogIndex
  /// On the leader: the time since the member's last message. Nil on other nodes.
  public var silence: TimeSpan?
  /// The progress, in percent, of a snapshot that this node is sending to the member.
  public var snapshotPercent: Int?
  public var roundTrip: TimeSpan?
  /// The latest index at which the member's state matched that of a majority, or zero if unknown.
  public var agreed: LogIndex
  /// When the cluster added the member.
  public var since: Instant
  /// A node knows its own impairment, and the leader also knows those of the other members.
  public var impairment = ClusterMember.Impairment.unspecified
  /// On the leader: the estimated time until the member has its snapshot or, after that, has caught up.
  public var remaining: TimeSpan?
  public var move: MovedMember?
}

/// A membership change. Only one can be in progress, and others are rejected with
/// CHANGE_IN_PROGRESS.
public enum MemberChange: Hashable, Sendable {
  /// Reserves an ID and a name for a node that will join from this address.
  case announce(name: String, address: String, promotes: Bool)
  /// Makes a learner a voter. Rejected if the learner has not caught up or does not respond.
  case promote(NodeID)
  /// Removes a member. Rejected with QUORUM_AT_RISK unless a majority of the remaining voters
  /// responds and has caught up.
  case remove(NodeID)
  /// Replaces `old` by the node `name`, which is a learner or will join from `address`. The
  /// replacement takes over automatically once it has caught up.
  case replace(old: NodeID, name: String, address: String)
  /// Records a member's new address. Rejected unless the member responds there.
  case move(NodeID, to: Address)
}
