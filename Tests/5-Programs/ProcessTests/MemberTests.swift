import Checkers
import Client
import Foundation
import GRPC
import Glibc
import Messages
import NIOPosix
import TestKit
import Testing
import Units

/// Members change under load, by the commands that operators type. Nothing is lost or doubled, and
/// no client sees an error.
extension ProcessTests {
  @Suite(.tags(.underLoad, .fullOnly)) struct MemberTests {
    @Test func replacesADeadNodeUnderLoad() async throws {
      try await LiveCluster.run(spare: 1) { cluster in
        try await cluster.makeJob("load", queue: "load")
        let run = LoadRun(cluster, "load", queue: "load")
        let dead = (try await cluster.leader() + 1) % 3
        // The members' numbers follow the order in which they asked to join.
        let gone = try #require(
          try await cluster.status().members.first { $0.name == "n\(dead + 1)" }?.id)
        let history = try await run.during {
          let load = Task {
            await Load(cluster: cluster, job: "load").run(rate: 300, for: .seconds(6))
          }
          try await Task.sleep(for: .seconds(1))
          cluster.kill(dead)
          try await Task.sleep(for: .milliseconds(500))
          // The new node has the same name, and an empty data directory.
          try FileManager.default.moveItem(atPath: cluster.data[dead], toPath: cluster.data[3])
          try cluster.start(dead)
          try await eventually("the replacement", within: .seconds(30)) {
            let members = try await cluster.status().members
            return members.count == 3 && members.contains { $0.id == 4 && $0.voter }
          }
          return await load.value
        }
        print("a dead node replaced: \(run.samples.statistics)")
        #expect(run.samples.failures.prefix(3) == [])
        run.check(history)
        let status = try await cluster.status()
        #expect(status.members.map(\.id) == [1, 2, 3, 4].filter { $0 != gone })
        #expect(status.members.allSatisfy { $0.voter && $0.up })

        // The removed node returns, learns that it was removed, and does not disturb the cluster.
        let name = "n\(dead + 1)"
        try cluster.start(3, ["--name", name])
        #expect(try await cluster.exitStatus(of: 3, within: .seconds(10)) == 67)
        let sentence = "\(name) (#\(gone)) was removed from cluster"
        #expect(cluster.log(3).contains(sentence), "\(cluster.log(3).suffix(1_000))")
        try cluster.start(3, ["--name", name, "--join", ""])
        #expect(try await cluster.exitStatus(of: 3, within: .seconds(10)) == 67)
        #expect(try await cluster.status().term == status.term)
      }
    }

    @Test func growsAndShrinksUnderLoad() async throws {
      try await LiveCluster.run(isStarted: false, spare: 2) { cluster in
        try cluster.start(0, founding: true, ["--join", ""])
        try await eventually("a leader", within: .seconds(10)) {
          (try? await cluster.status().leader) == "n1"
        }
        try await cluster.makeJob("load", queue: "load")
        let run = LoadRun(cluster, "load", queue: "load")
        let history = try await run.during {
          let load = Task {
            await Load(cluster: cluster, job: "load").run(rate: 150, for: .seconds(9))
          }
          for node in 1...4 {
            try cluster.start(node)
            let result = try await cluster.ctl(
              "member", "add", "n\(node + 1)", cluster.addresses[node].description)
            #expect(result.status == 0 && result.text.contains("is a voter"), "\(result.text)")
          }
          var here = try await cluster.status().members.map(\.name)
          #expect(here == ["n1", "n2", "n3", "n4", "n5"])
          while here.count > 1 {
            let leader = try await cluster.leader()
            let result = try await cluster.ctl("member", "remove", "n\(leader + 1)", "--yes")
            #expect(result.status == 0, "\(result.text)")
            here.removeAll { $0 == "n\(leader + 1)" }
            #expect(result.text.contains("voters " + here.joined(separator: " ")), "\(result.text)")
            #expect(try await cluster.exitStatus(of: leader, within: .seconds(10)) == 67)
          }
          return await load.value
        }
        print("1, 3, 5, 3, 1 nodes: \(run.samples.statistics)")
        #expect(run.samples.failures.prefix(3) == [])
        run.check(history)
        let last = try await cluster.ctl(
          "member", "remove", "n\(try await cluster.leader() + 1)", "--yes")
        #expect(last.status == 65 && last.text.contains("is the last voter"), "\(last.text)")
      }
    }

    @Test func leavesTheJointStateAfterAKill() async throws {
      try await LiveCluster.run { cluster in
        try await cluster.makeJob("load", queue: "nobody")
        let leader = try await cluster.leader()
        let (one, other) = ((leader + 1) % 3, (leader + 2) % 3)
        let before = try await cluster.status()
        let direct = try await Client.connect(
          to: [cluster.addresses[leader]], on: MultiThreadedEventLoopGroup.singleton.any())
        let path = Methods.ClusterService.getStatus.path
        _ = try await direct.unary(path, GetStatusRequest(local: true).encoded(), CallOptions())
        // The stopped nodes read the joint configuration from their sockets when they continue, and
        // cannot commit it before.
        cluster.signal(one, SIGSTOP)
        cluster.signal(other, SIGSTOP)
        let removal = Task {
          try await direct.unary(
            Methods.ClusterService.removeMember.path,
            RemoveMemberRequest(member: "n\(one + 1)").encoded(), CallOptions())
        }
        try await Task.sleep(for: .milliseconds(80))
        cluster.kill(leader)
        cluster.signal(one, SIGCONT)
        cluster.signal(other, SIGCONT)
        await #expect(throws: (any Error).self) { try await removal.value }
        await direct.close()
        #expect(cluster.log(leader).contains("joint with"), "\(cluster.log(leader).suffix(1_000))")
        try cluster.start(leader)
        try await eventually("a settled configuration", within: .seconds(20)) {
          guard let status = try? await cluster.status() else { return false }
          return !status.leader.isEmpty && !status.changeInProgress
            && status.term > before.term && status.votersUp == status.voters
        }
        let after = try await cluster.status()
        #expect(after.voters == 2 || after.voters == 3, "\(after.members.map(\.name))")
        print("killed in the joint state: \(after.voters) voters")
        let request = EnqueueRequest(job: "load")
        let made: EnqueueResponse = try await cluster.write(
          Methods.ExecutionService.enqueue, request)
        #expect(!made.execution.isEmpty)
      }
    }
  }
}
