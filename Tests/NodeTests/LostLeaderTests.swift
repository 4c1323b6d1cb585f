import Raft
import Replica
import Testing
import Units

@testable import Node

/// What the log says when a node knows no leader any more.
struct LostLeaderTests {
  @Test(arguments: [
    (leader: 2, isDisconnected: false, isVoter: true, term: 5, why: "the leader was silent"),
    (2, true, true, 5, "the connection with the leader broke"),
    (2, false, true, 6, "an election has begun"),
    (1, false, true, 6, "an election has begun"),
    (1, false, true, 5, "no majority answered for 300ms"),
    (1, false, false, 5, "this node is no voter"),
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
        $0.contains("leader=none") && $0.contains("why=no majority answered")
      }
    }
    await cluster.stopAll()
    try await cluster.shutDown()
  }
}
