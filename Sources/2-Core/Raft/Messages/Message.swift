public import Units

/// A message between two cores. The core does not rely on order or delivery, though a transport
/// that keeps order is faster (thesis, section 3.3: requests are retried and idempotent). Each kind
/// has its own file, which also contains the rule for handling it.
public struct Message: Hashable, Sendable {
  /// The Raft group. A message for another group is dropped.
  public var group: GroupID
  public var from: NodeID
  /// The incarnation of the sender's data directory.
  public var incarnation: Incarnation
  public var to: NodeID
  /// The sender's current term, durable at the sender before the message leaves the core.
  public var term: Term
  public var body: Body

  public init(
    group: GroupID, from: NodeID, incarnation: Incarnation, to: NodeID, term: Term, body: Body
  ) {
    self.group = group
    self.from = from
    self.incarnation = incarnation
    self.to = to
    self.term = term
    self.body = body
  }

  public enum Body: Hashable, Sendable {
    case preVoteRequest(PreVoteRequest)
    case preVoteResponse(PreVoteResponse)
    case voteRequest(VoteRequest)
    case voteResponse(VoteResponse)
    case appendRequest(AppendRequest)
    case appendResponse(AppendResponse)
    case heartbeat(Heartbeat)
    case heartbeatResponse(HeartbeatResponse)
    case readIndexRequest(ReadIndexRequest)
    case readIndexResponse(ReadIndexResponse)
    case timeoutNow(TimeoutNow)
    case installSnapshotResponse(InstallSnapshotResponse)
  }
}
