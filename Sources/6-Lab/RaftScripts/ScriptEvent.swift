package import Raft
package import Units

/// An action or message of one of a script's cores.
package enum ScriptEvent {
  case accepted(NodeID, ProposalID, LogPosition)
  case rejected(NodeID, ProposalID, Rejection)
  case truncates(NodeID, LogIndex)
  case commits(NodeID, LogPosition)
  case readReady(NodeID, ReadID, LogIndex)
  case readFailed(NodeID, ReadID)
  case leads(NodeID, Term, noop: LogIndex)
  case follows(NodeID, Term, NodeID?)
  case configuration(NodeID, PlacedConfiguration)
  case lostEntries(NodeID, NodeID, acknowledged: LogIndex, has: LogIndex)
  case needsSnapshot(NodeID, of: NodeID, LogIndex)
  case installs(NodeID, LogPosition, keepsLog: Bool)
  case delivered(Message)
  /// A message in flight, with its index among those messages.
  case underWay(Int, Message)
  /// Part of the trace: a core's state after an input that changed it.
  case state(NodeID, Monotonic, String, CoreState)
  /// Part of the trace: the node's process ended.
  case down(NodeID, Monotonic)
  /// The output of a command that shows something.
  case shown(String)
  /// The reason why a command cannot be run.
  case refused(String)
}

/// The state of a core as it is recorded in a trace.
package struct CoreState: Hashable, Sendable {
  package var hardState: HardState
  package var role: Role
  package var leader: NodeID?
  package var last: LogPosition
  package var base: LogIndex
  package var durable: LogIndex
  package var commit: LogIndex
  package var applied: LogIndex
  package var configuration: LogIndex

  package init(_ raft: Raft) {
    hardState = raft.hardState
    role = raft.role
    leader = raft.leader
    last = raft.last
    base = raft.base.index
    durable = raft.persistedIndex
    commit = raft.commitIndex
    applied = raft.appliedIndex
    configuration = raft.configuration.index
  }
}

extension Role {
  package var text: String {
    switch self {
    case .follower: "follower"
    case .preCandidate: "pre-candidate"
    case .candidate: "candidate"
    case .leader: "leader"
    }
  }
}

extension Input {
  /// The input's name in a trace, such as `append_request from n1` or `timer`.
  package var text: String {
    switch self {
    case .message(let message): "\(message.body.kind) from \(message.from)"
    case .pulse(let pulse): "pulse from \(pulse.from)"
    case .timerFired: "timer"
    case .propose: "propose"
    case .proposeConfiguration: "change"
    case .persisted: "durable"
    case .repaired: "repaired"
    case .applied: "applied"
    case .read: "read"
    case .connectionLost(let peer): "connection to \(peer) lost"
    case .peerUnreachable(let peer): "\(peer) unreachable"
    case .stalled: "stalled"
    case .transferLeadership: "transfer"
    case .stepDown: "step down"
    case .impaired: "impaired"
    case .logCompacted: "compact"
    case .snapshotReceived(_, let from, _): "snapshot from \(from)"
    case .snapshotInstalled: "snapshot installed"
    case .snapshotSent(let peer, _): "snapshot sent to \(peer)"
    }
  }
}

extension Message.Body {
  /// The kind's name in a trace.
  package var kind: String {
    switch self {
    case .preVoteRequest: "pre_vote_request"
    case .preVoteResponse: "pre_vote_response"
    case .voteRequest: "vote_request"
    case .voteResponse: "vote_response"
    case .appendRequest: "append_request"
    case .appendResponse: "append_response"
    case .heartbeat: "heartbeat"
    case .heartbeatResponse: "heartbeat_response"
    case .readIndexRequest: "read_index_request"
    case .readIndexResponse: "read_index_response"
    case .timeoutNow: "timeout_now"
    case .installSnapshotResponse: "install_snapshot_response"
    }
  }
}
