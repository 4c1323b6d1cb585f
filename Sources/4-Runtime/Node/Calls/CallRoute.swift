import Units

/// The routing step: decides whether this node or the leader handles a call (decision 0004).
enum CallRoute: Hashable, Sendable {
  /// The call is handled on this node.
  case here
  case leader(NodeID)
  /// The call waits until a leader is reachable.
  case wait
  /// This node is not a member of a cluster. The call fails instead of waiting, because joining
  /// nodes would otherwise wait for each other.
  case notJoined
  /// Another node forwarded the call, but this node is not the leader either. The call fails,
  /// because nodes that disagree about the leader would otherwise pass it back and forth.
  case misdirected

  /// - Parameter reaches: whether a call to that node is likely to arrive.
  init(
    _ kind: MethodKind, isForwarded: Bool, at node: NodeID, hasJoined: Bool,
    _ known: KnownLeader, reaches: (NodeID) -> Bool
  ) {
    switch kind {
    case .local: self = .here
    case .read: self = hasJoined ? .here : .notJoined
    case .write, .leader, .handover:
      if known.isThisNode {
        self = .here
      } else if !hasJoined {
        self = .notJoined
      } else if known.id == node {
        // An elected leader becomes ready within a round trip.
        self = .wait
      } else if isForwarded {
        self = .misdirected
      } else if let leader = known.id, reaches(leader) {
        self = .leader(leader)
      } else {
        self = .wait
      }
    }
  }
}
