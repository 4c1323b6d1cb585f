import Raft
import Replica
import Testing
import Units

@testable import Node

/// What the log says when a node knows no leader any more.
struct LostLeaderTests {
  @Test(arguments: [
    (leader: 2, isDisconnected: false, isVoter: true, term: 5, why: "no message from the leader"),
    (2, true, true, 5, "the connection to the leader was lost"),
    (2, false, true, 6, "an election has started"),
    (1, false, true, 6, "an election has started"),
    (1, false, true, 5, "no response from a majority of the voters for 300ms"),
    (1, false, false, 5, "this node is no longer a voter"),
  ])
  func reasonFollowsFromWhatTheNodeKnew(
    leader: Int, isDisconnected: Bool, isVoter: Bool, term: Int, why: String
  ) {
    var known = KnownLeader(term: Term(5), id: NodeID(UInt64(leader)), since: .zero)
    known.isDisconnected = isDisconnected
    let said = known.whyLost(
      at: NodeID(1), isVoter: isVoter, newTerm: Term(UInt64(term)), timeout: .milliseconds(300))
    #expect(said.hasPrefix(why))
  }

  @Test func leaderWithoutFollowersSaysSo() async throws {
    let cluster = try await NodeCluster.start(2)
    let index = try await cluster.leader()
    await cluster.stop(1 - index)
    try await cluster.eventually("it steps down") {
      cluster.log.lines(of: index).contains {
        $0.contains("leader=none") && $0.contains("why=no response from a majority")
      }
    }
    await cluster.stopAll()
    try await cluster.shutDown()
  }
}
