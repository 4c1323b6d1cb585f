public import Certificates
public import Units

/// What a node knows about itself and its cluster, for `ClusterService.GetStatus`.
public struct NodeStatus: Sendable {
  public enum Role: Hashable, Sendable {
    /// Has no identity yet and is asking to join.
    case joining
    case learner
    case follower
    /// Stands for election, or first asks the others whether they would vote for it (pre-vote).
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
  /// How long this node has known the present leader, or has been without one.
  public var leaderFor: TimeSpan
  /// As the leader: the first entry of its term is committed and applied.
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
  /// At the leader: its clock minus the median of the voters' clocks.
  public var clockOffset: TimeSpan?
  public var logBytes: ByteCount
  public var stateBytes: ByteCount
  /// Free on the file system of the data directory.
  public var freeBytes: ByteCount
  public var disk: DiskLevel
  public var workerSlots: Int
  /// Sessions of workers that are connected to this node.
  public var attachedSessions: Int
  public var waitingCalls: Int
  /// Turns of the loop over `NodeLimits.slowTurn`, and the longest one.
  public var slowTurns: UInt64
  public var maxTurn: TimeSpan
  /// Slow turns by their main cause, the most frequent first.
  public var slowTurnCauses: [(cause: String, count: UInt64)]
  public var changeInProgress: Bool
  public var configurationIndex: LogIndex
  /// Sorted by id, this node included.
  public var members: [MemberStatus]
  /// Nodes that are announced and have not joined yet.
  public var announced: [MemberStatus]
  /// No majority of the voters agrees on the state, so nothing is written.
  public var isDisputed: Bool
  /// When this node's certificate ends; nil without one.
  public var certificateEnd: Instant?
  /// The paths of this node and of its console, the certificate that ends first at the front.
  public var certificates: [CertificateInUse]
  public var transport: Transport
  /// Why the certificate files, which have changed, are not used.
  public var certificateProblem: String?
  /// What is wrong with the certificate files in use, although the node runs with them.
  public var certificateWarnings: [String]

  /// What a node accepts from clients and from other nodes.
  public enum Transport: Hashable, Sendable {
    /// It has no certificates.
    case plaintext
    /// Both, while the cluster moves to TLS.
    case mixed
    case tls
  }
}

/// A member as this node sees it.
public struct MemberStatus: Hashable, Sendable {
  public enum Role: Hashable, Sendable {
    case voter
    /// Becomes a voter automatically once it has caught up, if `promotes`.
    case learner(promotes: Bool)
    /// Being removed: only the outgoing part of a joint configuration contains it.
    case leaving
    /// Announced with this name and address, and not joined yet.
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
  /// Why this node cannot connect to the member, if it has tried and knows.
  public var connectFailure: String?
  /// At the leader: the last entry known to match the leader's log. Zero elsewhere.
  public var match: LogIndex
  /// At the leader: the time since its last message. Nil elsewhere.
  public var silence: TimeSpan?
  /// The percentage sent of a snapshot that this node is sending to the member.
  public var snapshotPercent: Int?
  public var roundTrip: TimeSpan?
  /// The newest index at which the member's state was equal to that of a majority; zero if none is
  /// known.
  public var agreed: LogIndex
  /// When the cluster added the member.
  public var since: Instant
}

/// A membership change. Only one can be under way; others are refused with CHANGE_IN_PROGRESS.
public enum MemberChange: Hashable, Sendable {
  /// Reserves a number and a name for a node that will join from this address.
  case announce(name: String, address: String, promotes: Bool)
  /// Makes a learner a voter. Refused if it has not caught up or does not answer.
  case promote(NodeID)
  /// Removes a member. Refused with QUORUM_AT_RISK if the remaining voters have no majority that
  /// answers and has caught up.
  case remove(NodeID)
  /// Replaces `old` by the node `name`, which is a learner or will join from `address`. The
  /// replacement takes over automatically once it has caught up.
  case replace(old: NodeID, name: String, address: String)
}
