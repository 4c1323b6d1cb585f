public import Units

/// Identifies a proposal from `Input` to `accepted` or `rejected`. The replica assigns it, unique
/// in a run.
public struct ProposalID: Hashable, Sendable {
  public var rawValue: UInt64
  public init(_ rawValue: UInt64) { self.rawValue = rawValue }
}

/// Identifies a read from `Input.read` to `readReady` or `readFailed`; unique in a run.
public struct ReadID: Hashable, Sendable {
  public var rawValue: UInt64
  public init(_ rawValue: UInt64) { self.rawValue = rawValue }
}

/// A batch of commands to append as one entry.
public struct Proposal: Hashable, Sendable {
  public var id: ProposalID
  /// Payload bytes.
  public var size: UInt32

  public init(id: ProposalID, size: UInt32) {
    self.id = id
    self.size = size
  }
}

/// Identifies a `persist` effect. The caller returns it in `Input.persisted` once that effect and
/// all before it are durable.
public struct PersistMark: Hashable, Sendable {
  /// 1, 2, 3 ... since the core was created.
  public var number: UInt64
  /// The last entry of the effect; zero if it has none. Entries that were truncated meanwhile do
  /// not become durable by this mark.
  public var last: LogPosition

  public init(number: UInt64, last: LogPosition) {
    self.number = number
    self.last = last
  }
}

/// Every input of the core.
public enum Input: Sendable {
  /// From the transport, after the checks of the handshake and the limits of the receiving
  /// endpoint.
  case message(Message)
  /// The alarm requested by `Effect.alarm`; early or repeated ones are harmless.
  case timerFired
  /// In the order given; each is answered by `accepted` or `rejected` in the same step.
  case propose([Proposal])
  /// Answered by `accepted` or `rejected` in the same step.
  case proposeConfiguration(ConfigurationChange)
  /// This effect and all before it are durable. There is no input for a failed write: the process
  /// ends, so that no (term, index) is ever written again with another payload.
  case persisted(PersistMark)
  /// The bodies of these entries were damaged at the start. They were fetched from other nodes,
  /// match their headers and are durable again.
  case repaired([LogIndex])
  /// The state machine has applied every entry up to here.
  case applied(LogIndex)
  /// Requests an index at or above every entry committed before this input. Always answered, by
  /// `readReady` or `readFailed`, at the latest after twice the election timeout.
  case read(ReadID)
  /// The newest connection to `peer` broke without a regular close. If `peer` is the leader, this
  /// node suspects it.
  case connectionLost(NodeID)
  /// Messages to `peer` may have been dropped: the leader probes before it resumes streaming.
  case peerUnreachable(NodeID)
  /// This node processed no input for this long, so the silence of its peers in that time does not
  /// count.
  case stalled(TimeSpan)
  /// Transfer leadership to `to` or, if it is nil, to the active voter with the highest match
  /// index. Followers ignore this input.
  case transferLeadership(to: NodeID?)
  /// The log is compacted up to and including `upTo`, which must be applied and flushed in the
  /// state.
  case logCompacted(upTo: LogIndex)
  /// A snapshot streamed by `from`, leader of `term`, is complete, verified and durable, but not
  /// yet installed.
  case snapshotReceived(SnapshotMeta, from: NodeID, term: Term)
  /// `Effect.installSnapshot` is done and durable.
  case snapshotInstalled(LogPosition)
  /// How `Effect.sendSnapshot` ended: the snapshot's position if the receiver has all of it, nil if
  /// it failed.
  case snapshotSent(to: NodeID, LogPosition?)
}
