import Client
import GRPC
import Glibc
import Messages
import NetworkTestKit
import Node
import NodeTestKit
import Recovery
import TestKit
import Testing
import Units

/// Three real nodes of which two are lost.
@Suite(.serialized) struct QuorumTests {
  @Test func survivorOfThreeNodesKeepsAllAcknowledgedWork() async throws {
    try await NodeHost.run { host in
      var nodes: [RunningNode] = []
      for number in 1...3 {
        nodes.append(
          try await host.start("n\(number)", founds: number == 1, join: nodes.map(\.address)))
      }
      let client = try await host.client(nodes[0], nodes[1], nodes[2])
      try await eventually("three voters") {
        try await nodes[0].status().members.count { $0.role == .voter } == 3
      }
      try await client.makeJob("a")
      var acknowledged: [String] = []
      for _ in 0..<50 { acknowledged.append(try await client.enqueue("a")) }
      let keyed = try await client.enqueue("a", key: "k")
      // A majority has every entry. Waits until the node that will survive has them too.
      let last = try await nodes[0].status().lastIndex
      try await eventually("the third has it") {
        try await nodes[2].status().lastIndex >= last
      }
      // The directory of a running node cannot be inspected.
      do throws(RecoveryFailure) {
        _ = try QuorumRecovery.inspect(host.path("n3"))
        Issue.record("inspected while it ran")
      } catch { #expect(error.kind == .inUse) }
      let cluster = try await nodes[2].status().cluster
      let port = nodes[2].address.port
      await client.close()
      for node in nodes { await node.stop() }
      Directory.remove(host.path("n1"))

      let report = try QuorumRecovery.inspect(host.path("n3"))
      #expect(report.cluster == cluster && report.lastIndex >= last)
      #expect(report.members.map(\.name) == ["n1", "n2", "n3"])
      let outcome = try QuorumRecovery(directory: host.path("n3"), note: "fire").run(
        confirmed: "\(cluster)", at: .now)
      #expect(Directory.names(host.path("n3")).contains("origin"))
      // Clients recognize the successor by its ID.
      let (before, after) = ("\(cluster)", "\(outcome.continuation.cluster)")
      #expect(after.suffix(13) == before.suffix(13) && after.prefix(5) > before.prefix(5))

      // The node starts without an option to found or join, since the recovery left it a
      // configuration.
      let third = try await host.start("n3", port: port)
      let other = try await host.client(third)
      #expect(try await other.enqueue("a", key: "k") == keyed)
      let found = Set(try await other.executions().map(\.id))
      #expect(found.isSuperset(of: acknowledged))
      let fresh = try await other.enqueue("a")
      #expect(try #require(RecordID(text: fresh)).index > outcome.continuation.index)
      let event = try #require(try await other.events().first { $0.name == "cluster.recovered" })
      #expect(String(decoding: event.payload, as: UTF8.self).contains("\"note\":\"fire\""))

      // The old directory of n2 belongs to another cluster.
      let old = try await host.start("n2", join: [third.address])
      let end = await old.whenEnded()
      #expect(end.code == .data && end.description.contains("\(cluster)"), "\(end)")
      await old.stop()

      var more: [RunningNode] = []
      for number in 4...5 {
        more.append(try await host.start("n\(number)", join: [third.address]))
      }
      try await eventually("three voters again") {
        try await third.status().members.count { $0.role == .voter } == 3
      }
      // Reads through a follower, which got everything by the log or a snapshot.
      let follower = try await host.client(more[1])
      #expect(Set(try await follower.executions().map(\.id)).isSuperset(of: acknowledged))
      _ = try await follower.enqueue("a")
      await follower.close()
      await other.close()
      for node in more + [third] { await node.stop() }
    }
  }
}
