public import Units

/// Identifies a proposal from its `Input` to `accepted` or `rejected`. The replica assigns ids that
/// are unique while the process runs.
public struct ProposalID: Hashable, Sendable {
  public var rawValue: UInt64
  public init(_ rawValue: UInt64) { self.rawValue = rawValue }
}

/// Identifies a read from `Input.read` to `readReady` or `readFailed`. Ids are unique while the
/// process runs.
public struct ReadID: Hashable, Sendable {
  public var rawValue: UInt64
  public init(_ rawValue: UInt64) { self.rawValue = rawValue }
}

/// A batch of commands to append as one entry.
public struct Proposal: Hashable, Sendable {
  public var id: ProposalID
  /// The size of the payload in bytes.
  public var size: UInt32

  public init(id: ProposalID, size: UInt32) {
    self.id = id
    self.size = size
  }
}

/// Identifies a `persist` effect. The caller returns it in `Input.persisted` once that effect and
/// all before it are durable.
public struct PersistMark: Hashable, Sendable {
  /// The effect's sequence number, counting from 1 since the core was created.
  public var number: UInt64
  /// The last entry of the effect, or zero if it has no entries. This mark does not make entries
  /// durable that have been truncated in the meantime.
  public var last: LogPosition

  public init(number: UInt64, last: LogPosition) {
    self.number = number
    self.last = last
  }
}

/// An input to the core.
public enum Input: Sendable {
  /// A message from the transport, which has already applied the handshake's checks and the
  /// receiving endpoint's limits.
  case message(Message)
  /// A peer's sign of life, which has no effects of its own.
  case pulse(Pulse)
  /// The alarm requested by `Effect.alarm` has fired. Early or repeated alarms are harmless.
  case timerFired
  /// Proposes entries in the order given. Each proposal is answered by `accepted` or `rejected` in
  /// the same step.
  case propose([Proposal])
  /// Proposes a configuration change, which is answered by `accepted` or `rejected` in the same
  /// step.
  case proposeConfiguration(ConfigurationChange)
  /// This effect and all before it are durable. There is no input for a failed write. The process
  /// ends instead, so that no (term, index) is ever written again with a different payload.
  case persisted(PersistMark)
  /// The bodies of these entries, which were damaged at startup, have been fetched from other
  /// nodes, match their headers and are durable again.
  case repaired([LogIndex])
  /// The state machine has applied every entry up to this index.
  case applied(LogIndex)
  /// Requests an index at or above every entry committed before this input. It is always answered
  /// by `readReady` or `readFailed`, within twice the election timeout unless pulses extend it.
  case read(ReadID)
  /// The newest connection to `peer` broke without a regular close. If `peer` is the leader, this
  /// node suspects it.
  case connectionLost(NodeID)
  /// Messages to `peer` may have been dropped, so the leader probes before it resumes streaming.
  case peerUnreachable(NodeID)
  /// This node processed no input for this long, so the silence of its peers in that time does not
  /// count.
  case stalled(TimeSpan)
  /// Transfer leadership to `to` or, if it is nil, to the active voter with the highest match
  /// index. Followers ignore this input.
  case transferLeadership(to: NodeID?)
  /// Give up leadership without a successor. Followers ignore this input.
  case stepDown
  /// Whether this node is impaired, in which case it lets the others campaign first.
  case impaired(Bool)
  /// The log is compacted up to and including `upTo`, which must be applied and flushed in the
  /// state.
  case logCompacted(upTo: LogIndex)
  /// A snapshot streamed by `from`, leader of `term`, is complete, verified and durable, but not
  /// yet installed.
  case snapshotReceived(SnapshotMeta, from: NodeID, term: Term)
  /// `Effect.installSnapshot` has completed and is durable.
  case snapshotInstalled(LogPosition)
  /// The result of `Effect.sendSnapshot`: the snapshot's position if the receiver has all of it, or
  /// nil if the transfer failed.
  case snapshotSent(to: NodeID, LogPosition?)
}
