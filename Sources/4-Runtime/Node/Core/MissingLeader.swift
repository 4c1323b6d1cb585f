import Raft
import Units

/// Explains why a node knows no leader. It blames missing voters only if no majority is connected.
struct MissingLeader {
  let node: NodeID
  let configuration: Configuration
  /// The members that the node is not connected to.
  let absent: [NodeID]
  let syncTime: TimeSpan

  func text(name: (NodeID) -> String) -> String {
    let hasMajority = [configuration.voters, configuration.outgoing].allSatisfy { voters in
      voters.isEmpty || voters.count { !absent.contains($0.id) } > voters.count / 2
    }
    guard hasMajority else {
      let names = absent.filter(configuration.isVoter).map { "\(name($0)) (\($0))" }
      return """
        the cluster has no leader, and \(name(node)) cannot reach \(names.joined(separator: ", ")): \
        electing a leader requires a majority of the voters
        """
    }
    let delay =
      syncTime > NodeStatus.slowSync
      ? ", delayed by disk syncs that take \(syncTime.milliseconds) ms on \(name(node))" : ""
    return """
      the cluster has no leader, although \(name(node)) is connected to enough voters: an election \
      is in progress\(delay); if this persists, run 'clusterctl doctor'
      """
  }
}
