import GRPC
import Raft
import StateMachine
public import Units

/// What this node knows of its cluster's members, and of its own place among them.
struct Membership {
  var configuration = PlacedConfiguration(index: .zero, configuration: .none)
  var records: [MemberRecord] = []
  /// The newest joint configuration that was written to the log and is not known to be committed.
  /// Used by failpoints, and kept only while one is armed.
  var lastJoint: LogIndex?
  /// Asks a cluster to add this node.
  var joinAttempt: JoinAttempt?
  /// The addresses at which nodes of another cluster answered the last check, and their clusters.
  var foreignClusters: [Address: String] = [:]
  /// The mark that keeps this node out of its cluster is being written.
  var isLeaving = false
}

extension Node {
  var configuration: PlacedConfiguration { membership.configuration }
  var records: [MemberRecord] { membership.records }

  func address(of member: NodeID) -> String? {
    member == id ? address.description : configuration.configuration.member(member)?.address
  }

  /// The name under which the cluster knows a node, and which its certificate has to have. Nil
  /// until the node's record has arrived.
  func recordedName(of node: NodeID) -> String? { records.first { $0.node == node }?.name }

  /// Whether a member, or a node that is to be asked to join, may be connecting from `host`.
  func isMember(at host: String) -> Bool {
    peers.hosts.values.contains(host) || options.join.contains { $0.host == host }
      || configuration.configuration.members.contains { Address($0.address)?.host == host }
  }

  /// The member's configured name if this node knows it, otherwise its number.
  public func name(of member: NodeID) -> String {
    if member == id { return options.name }
    return records.first { $0.node == member }?.name ?? member.description
  }
}
