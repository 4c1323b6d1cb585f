import GRPC
import Messages
import NetworkTestKit
import Node
import NodeTestKit
import Replica
import TestKit
import Testing
import Units

extension ServicesTests {
  /// Tests membership changes through the API. Each succeeds, or is rejected with a reason and
  /// changes nothing.
  @Suite(.serialized) struct MemberTests {
    typealias Cluster = Methods.ClusterService

    @Test("invalid changes are rejected with a reason, and change nothing")
    func refusals() async throws {
      let cluster = try await ServiceCluster.start()
      let first = try await cluster.leader()
      let (second, third) = ((first + 1) % 3, (first + 2) % 3)
      let before: ListMembersResponse = try await cluster.ask(
        0, Cluster.listMembers, ListMembersRequest())
      func refused(
        _ method: Messages.Method, _ request: some WireMessage, _ code: Status.Code, _ word: String
      ) async throws {
        for node in [second, first] {
          let answer = try await cluster.call(node, method, request)
          #expect(answer.code == code && answer.text.contains(word), "\(answer)")
        }
      }
      try await refused(
        Cluster.addMember, AddMemberRequest(address: "nowhere", name: "n4"), .invalidArgument,
        "invalid address 'nowhere'")
      try await refused(
        Cluster.addMember, AddMemberRequest(address: "127.0.0.1:9", name: "#4"), .invalidArgument,
        "not begin with #")
      try await refused(
        Cluster.addMember, AddMemberRequest(address: "127.0.0.1:9", name: "n1"), .alreadyExists,
        "n1 (#1) at ")
      try await refused(
        Cluster.addMember,
        AddMemberRequest(address: cluster.nodes[1].address.description, name: "n4"), .alreadyExists,
        "is already used by n2 (#2)")
      try await refused(
        Cluster.promoteMember, PromoteMemberRequest(member: "n9"), .notFound,
        "member 'n9' not found; the members are n1 (#1), n2 (#2), n3 (#3)")
      try await refused(
        Cluster.promoteMember, PromoteMemberRequest(member: "n1"), .notFound, "is already a voter")
      try await refused(
        Cluster.promoteMember, PromoteMemberRequest(member: "#77"), .notFound,
        "#77 is not a learner")
      try await refused(
        Cluster.replaceMember, ReplaceMemberRequest(member: "n1", name: "n7"), .invalidArgument,
        "an address is required")
      try await refused(
        Cluster.removeMember,
        RemoveMemberRequest(
          member: "n1", expectedConfigurationIndex: before.configurationIndex + 1),
        .aborted, "the current configuration index is \(before.configurationIndex),")
      // The third node is down. Removing the second would leave two voters, of which only one
      // responds.
      await cluster.nodes[third].stop()
      try await cluster.eventually("a silent voter") {
        let answer = try await cluster.call(
          first, Cluster.removeMember,
          RemoveMemberRequest(member: "n\(second + 1)", validateOnly: true))
        return answer.code == .failedPrecondition
      }
      try await refused(
        Cluster.removeMember, RemoveMemberRequest(member: "n\(second + 1)"), .failedPrecondition,
        "only 1 of the 2 remaining voters is responding and caught up (unavailable or behind: "
          + "n\(third + 1) (#\(third + 1))")
      try await refused(
        Cluster.replaceMember,
        ReplaceMemberRequest(member: "#\(second + 1)", address: "127.0.0.1:9", name: "n4"),
        .failedPrecondition, "the cluster would have no majority without")
      try await refused(
        Cluster.transferLeadership, TransferLeadershipRequest(member: "n\(third + 1)"),
        .failedPrecondition, "is not responding")
      let after: ListMembersResponse = try await cluster.ask(
        first, Cluster.listMembers, ListMembersRequest())
      #expect(after.configurationIndex == before.configurationIndex)
      #expect(after.members.map(\.id) == [1, 2, 3])
      // A dead member can be removed. A repeated request succeeds too.
      for _ in 0..<2 {
        try await cluster.eventually("it is removed") {
          let gone = try await cluster.call(
            second, Cluster.removeMember, RemoveMemberRequest(member: "n\(third + 1)"))
          // An earlier change may still be in progress.
          #expect(gone.code == .ok || gone.code == .aborted, "\(gone.text)")
          return gone.code == .ok
        }
      }
      try await cluster.stop()
    }

    @Test("an announced learner joins by a snapshot, keeps its number, and is promoted on request")
    func learner() async throws {
      let cluster = try await ServiceCluster.start { options in
        options.replica.overlayAge = .milliseconds(5)
        options.replica.flushAge = .milliseconds(20)
        options.replica.tailEntries = 2
      }
      try await ServicesTests.job(cluster)
      let payload = Bytes("\"\(String(repeating: "x", count: 200_000))\"".utf8)
      for number in 0..<100 {
        let _: EnqueueResponse = try await cluster.ask(
          0, Methods.ExecutionService.enqueue, EnqueueRequest(job: "a", payload: payload),
          key: "k\(number)")
      }
      let address = try #require(try await Ports.free(1).first)
      let announced: ClusterMember = try await cluster.ask(
        1, Cluster.addMember,
        AddMemberRequest(address: address.description, name: "n4", learner: true))
      #expect(announced.role == .announced && announced.id == 4, "\(announced)")
      let unready = try await cluster.call(
        2, Cluster.promoteMember, PromoteMemberRequest(member: "n4"))
      #expect(unready.code == .failedPrecondition, "\(unready.text)")
      #expect(unready.text.contains("announced but has not joined yet"), "\(unready.text)")

      var options = cluster.host.options("n4", join: [cluster.nodes[0].address])
      options.listen = address
      // Another node with this name but a different address is rejected, and does not use up a
      // member number.
      var stranger = options
      stranger.listen = Address(host: "127.0.0.1", port: 0)
      stranger.dataDirectory = cluster.host.path("stranger")
      let other = try await cluster.host.start(stranger)
      try await Task.sleep(for: .milliseconds(300))
      await other.stop()
      let node = try await cluster.host.start(options)
      var percents: [UInt32] = []
      try await cluster.eventually("a learner that has caught up") {
        let status = try await cluster.status(try await cluster.leader())
        guard let member = status.members.first(where: { $0.name == "n4" }) else { return false }
        percents.append(member.snapshotPercent)
        return member.role == .learner && member.up && member.lag < 64 && member.match > 0
      }
      print("a snapshot of 20 MB, by percent: \(percents.filter { $0 > 0 }.prefix(9))")
      let joined = try await cluster.status(0)
      #expect(joined.members.map(\.id) == [1, 2, 3, 4] && joined.voters == 3)
      let stale = PromoteMemberRequest(member: "n4", expectedConfigurationIndex: 1)
      #expect(try await cluster.call(2, Cluster.promoteMember, stale).code != .ok)
      let dryRun: ClusterMember = try await cluster.ask(
        2, Cluster.promoteMember, PromoteMemberRequest(member: "n4", validateOnly: true))
      #expect(!dryRun.voter)
      let promoted: ClusterMember = try await cluster.ask(
        2, Cluster.promoteMember, PromoteMemberRequest(member: "#4"))
      #expect(promoted.voter && promoted.name == "n4")
      let report: CheckConsistencyResponse = try await cluster.ask(
        1, Cluster.checkConsistency, CheckConsistencyRequest(full: true))
      #expect(report.consistent && report.digests.count == 4, "\(report.json)")
      #expect(Set(report.digests.map(\.contents)).count == 1)
      try await cluster.eventually("every member has agreed") {
        try await cluster.status(0).members.allSatisfy { $0.agreedIndex >= report.index }
      }
      await node.stop()
      try await cluster.stop()
    }

    /// A wiped node responds at the member's address, but it is not that member.
    @Test("a member that has lost its disk is not up, even if a node responds at its address")
    func wipedIsNotUp() async throws {
      let cluster = try await ServiceCluster.start { $0.replica.replaceAfter = .minutes(10) }
      if try await cluster.leader() == 2 {
        let _: TransferLeadershipResponse = try await cluster.ask(
          0, Cluster.transferLeadership, TransferLeadershipRequest(member: "n1"))
      }
      await cluster.nodes[2].stop()
      Directory.remove(cluster.host.path("n3"))
      var options = cluster.host.options(
        "n3", join: [cluster.nodes[0].address, cluster.nodes[1].address])
      options.listen = cluster.nodes[2].address
      let wiped = try await cluster.host.start(options)
      try await cluster.eventually("n3 is missed") { try await cluster.status(0).votersUp == 2 }
      // The wiped node is rejected and retries every 50 ms. The status is read often enough to
      // cover several of these requests.
      for _ in 0..<300 {
        for node in 0..<2 {
          let status = try await cluster.status(node)
          #expect(status.votersUp == 2 && status.members[2].up == false, "\(status.json)")
        }
      }
      await wiped.stop()
      try await cluster.stop()
    }

    @Test("a leader that is being removed transfers its leadership first")
    func leaderIsRemoved() async throws {
      let cluster = try await ServiceCluster.start()
      try await cluster.eventually("nothing is in progress") {
        !(try await cluster.status(0).changeInProgress)
      }
      let leader = try await cluster.leader()
      let request = RemoveMemberRequest(member: "n\(leader + 1)")
      var removed = try await cluster.call((leader + 1) % 3, Cluster.removeMember, request)
      // A new leader must commit its own first entry before it changes members.
      while removed.code == .aborted {
        removed = try await cluster.call((leader + 1) % 3, Cluster.removeMember, request)
      }
      #expect(removed.code == .ok, "\(removed.text)")
      let end = await cluster.nodes[leader].whenEnded()
      #expect(end.code == .removed, "\(end)")
      let left = try await cluster.status((leader + 1) % 3)
      #expect(left.voters == 2 && !left.leader.isEmpty)
      try await cluster.stop()
    }
  }
}
