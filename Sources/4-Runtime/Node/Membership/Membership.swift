import GRPC
import Raft
import StateMachine
public import Units

/// This node's view of the cluster's members and of its own membership.
struct Membership {
  var configuration = PlacedConfiguration(index: .zero, configuration: .none)
  var records: [MemberRecord] = []
  /// The newest joint configuration that was written to the log and is not known to be committed.
  /// Used by failpoints, and kept only while one is armed.
  var lastJoint: LogIndex?
  /// The running attempt to join a cluster, if any.
  var joinAttempt: JoinAttempt?
  /// Maps each address at which another cluster responded in the last check to that cluster's ID.
  var foreignClusters: [Address: String] = [:]
  /// Whether the marker that keeps this node out of its cluster is being written.
  var isLeaving = false
  var checks: UInt64 = 0
}

extension Node {
  var configuration: PlacedConfiguration { membership.configuration }
  var records: [MemberRecord] { membership.records }

  func address(of member: NodeID) -> String? {
    member == id ? address.description : configuration.configuration.member(member)?.address
  }

  /// The name under which the cluster knows a node, which the node's certificate must contain. Nil
  /// until the node's record has arrived.
  func recordedName(of node: NodeID) -> String? { records.first { $0.node == node }?.name }

  /// Whether a connection from `host` may come from a member or from a node listed in `--join`.
  func isMember(at host: String) -> Bool {
    peers.hosts.values.contains(host) || options.join.contains { $0.host == host }
      || configuration.configuration.members.contains { Address($0.address)?.host == host }
  }

  /// The member's configured name if this node knows it, and otherwise its ID.
  public func name(of member: NodeID) -> String {
    if member == id { return options.name }
    return records.first { $0.node == member }?.name ?? member.description
  }
}
