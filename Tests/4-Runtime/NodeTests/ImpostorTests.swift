import Foundation
import GRPC
import Logging
import Messages
import NIOCore
import NetworkTestKit
import Raft
import Replica
import Testing
import Units

@testable import Node

/// Nodes that answer at a member's address or with its identity, but with other data.
@Suite(.serialized) struct ImpostorTests {
  /// The founder has lost its disk, and its options still say to found a cluster and name no node
  /// to join. So an empty second cluster answers at a member's address. The nodes that have the
  /// data must go on.
  @Test func founderThatFoundsAgainDoesNotEndNodesThatHaveTheData() async throws {
    let cluster = try await NodeCluster.start(3)
    for _ in 0..<3 { #expect(try await cluster.write(0).code == .ok) }
    let original = try await cluster.status(1)?.cluster
    await cluster.stop(0)
    cluster.wipe(0)
    cluster.options[0].founds = true
    cluster.options[0].join = []
    try await cluster.start(0)
    try await cluster.eventually("another cluster") {
      guard let status = try await cluster.status(0) else { return false }
      return status.leader != nil && status.cluster != original
    }
    // Restarts one of the two nodes, then the other. Each has no leader until it reaches the other
    // one, and meanwhile it meets the second cluster.
    for index in [1, 2] {
      await cluster.stop(index)
      try await cluster.start(index)
      try await cluster.eventually("n\(index + 1) logs the other cluster") {
        cluster.log.lines(of: index).contains {
          $0.contains("belongs to a node of another cluster")
        }
      }
      #expect(try await cluster.write(index).code == .ok)
      #expect(try await cluster.status(index)?.cluster == original)
    }
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  @Test func nodeEndsIfMostOfItsMembersServeAnotherCluster() async throws {
    let cluster = try await NodeCluster.start(3)
    #expect(try await cluster.write(0).code == .ok)
    await cluster.stopAll()
    for index in [0, 1] { cluster.wipe(index) }
    cluster.options[0].founds = true
    cluster.options[0].join = []
    try await cluster.start(0)
    cluster.options[1].join = [cluster.options[0].listen]
    try await cluster.start(1)
    try await cluster.eventually("a cluster of two") {
      try await cluster.status(0)?.members.count { $0.role == .voter } == 2
    }
    try await cluster.start(2)
    let node = try #require(cluster.nodes[2])
    let end = try await cluster.waitForEnd(of: node)
    #expect(end.code == .data && end.description.contains("to cluster"), "\(end)")
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  /// A data directory was restored from an older copy, so entries that the node acknowledged since
  /// then are missing. The leader stays in office, stops counting them as stored there, and sends
  /// them again.
  @Test func leaderRefillsADirectoryRestoredFromAnOlderCopy() async throws {
    let cluster = try await NodeCluster.start(3, NodeCluster.steady)
    try await cluster.makeLeader(0)
    for _ in 0..<5 { #expect(try await cluster.write(0).code == .ok) }
    let data = cluster.options[2].dataDirectory
    await cluster.stop(2)
    try FileManager.default.copyItem(atPath: data, toPath: data + "-older")
    try await cluster.start(2)
    for _ in 0..<20 { #expect(try await cluster.write(0).code == .ok) }
    try await cluster.waitUntilAllHaveApplied()
    let term = try await cluster.status(0)?.term
    await cluster.stop(2)
    cluster.wipe(2)
    try FileManager.default.moveItem(atPath: data + "-older", toPath: data)
    try await cluster.start(2)
    try await cluster.waitUntilAllHaveApplied()
    #expect(cluster.log.lines(of: 0).contains { $0.contains("a member lost log entries") })
    #expect(try await cluster.status(0)?.term == term)
    // The restored node counts: with n2 stopped, it is needed for the majority.
    await cluster.stop(1)
    #expect(try await cluster.write(0).code == .ok)
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  @Test func copiedDirectoryIsRefusedWhileItsOriginalRuns() async throws {
    let cluster = try await NodeCluster.start(3, NodeCluster.steady)
    try await cluster.makeLeader(0)
    #expect(try await cluster.write(0).code == .ok)
    let data = cluster.options[1].dataDirectory
    await cluster.stop(1)
    try FileManager.default.copyItem(atPath: data, toPath: data + "-copy")
    try await cluster.start(1)
    try await cluster.waitUntilAllHaveApplied()
    cluster.add {
      $0.name = "n2"
      $0.dataDirectory = data + "-copy"
    }
    try await cluster.start(3)
    try await cluster.eventually("the leader and the copy log why") {
      cluster.log.lines(of: 0).contains { $0.contains("two nodes have the same identity") }
        && cluster.log.lines(of: 3).contains {
          $0.contains("a peer rejected") && $0.contains("its data directory was copied")
        }
    }
    for _ in 0..<20 { #expect(try await cluster.write(0).code == .ok) }
    // The original goes on as before, at the same address.
    try await cluster.eventually("the original has everything") {
      let newest = try await cluster.status(0)?.appliedIndex
      return try await cluster.status(1)?.appliedIndex == newest
    }
    let known = try await cluster.status(0)?.members.first { $0.name == "n2" }
    #expect(known?.address == cluster.options[1].listen.description)
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  // MARK: Certificates

  @Test(
    "the stream of a member needs the certificate of that member",
    arguments: [Methods.PeerService.replicate.path, Methods.PeerService.sendPulses.path])
  func streams(_ path: String) async throws {
    let certificates = try TestCertificates(nodes: ["n1", "n2", "n3"], clients: ["alice"])
    let cluster = try await NodeCluster.start(2, with: certificates)
    let second = try #require(try await cluster.status(1))
    let handshake = Handshake(
      cluster: second.cluster, from: second.node, incarnation: second.incarnation, to: NodeID(1),
      address: second.address)
    for (name, words) in [
      (nil, "n2 did not present a node certificate"),
      ("alice", "n2 did not present a node certificate"),
      ("n3", "the certificate of n3 is not valid for node n2"),
      ("n1", "the certificate of n1 is not valid for node n2"), ("n2", nil),
    ] as [(String?, String?)] {
      try cluster.client.show(name, of: certificates)
      let end = try await cluster.client.openPeerStream(
        cluster.options[0].listen, handshake.metadata, path: path)
      if let words {
        #expect(end.code == .permissionDenied && end.message.contains(words), "\(end)")
      } else {
        #expect(end.isOK, "\(end)")
      }
    }
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  @Test("a node joins under the name in its certificate, whichever member it asks")
  func joining() async throws {
    let certificates = try TestCertificates(nodes: ["n1", "n2"], clients: ["alice"])
    let cluster = try await NodeCluster.start(2, with: certificates)
    let request = Internal.JoinRequest(name: "n9", address: "127.0.0.1:1", incarnation: 9).encoded()
    for (name, words) in [
      (nil, "n9 did not present a node certificate"),
      ("alice", "n9 did not present a node certificate"),
      ("n1", "the certificate of n1 is not valid for node n9"),
    ] as [(String?, String)] {
      try cluster.client.show(name, of: certificates)
      for index in 0..<2 {
        let answer = try await cluster.client.call(
          cluster.options[index].listen, Methods.PeerService.join.path, request)
        #expect(answer.contains(words), "\(answer)")
      }
    }
    #expect(try await cluster.status(0)?.members.count == 2)
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  @Test("a member that starts under another name is refused, and each reason has both names")
  func renamed() async throws {
    let certificates = try TestCertificates(nodes: ["n1", "n2", "n3", "other"])
    let cluster = try await NodeCluster.start(3, with: certificates)
    await cluster.stop(1)
    cluster.options[1].name = "other"
    cluster.options[1].tls = NodeTLS(files: certificates.files("other"))
    try await cluster.start(1)
    try await cluster.eventually("the node and the others say why") {
      for index in [0, 2] {
        let member = try await cluster.status(index)?.members.first { $0.id == NodeID(2) }
        let why = member?.connectFailure ?? ""
        guard why.contains("other") && why.contains("n2") else { return false }
      }
      return cluster.log.lines(of: 1).contains {
        $0.contains("a peer rejected")
          && $0.contains("the certificate of other is not valid for node n2")
      }
    }
    await cluster.stopAll()
    try await cluster.shutDown()
  }
}

extension TestClient {
  /// Opens the stream on which a node sends its messages. Returns OK if it is accepted, otherwise how
  /// it ended.
  func openPeerStream(_ address: Address, _ metadata: Metadata, path: String)
    async throws -> Status
  {
    try await loop.flatSubmit { [loop, options] in
      let promise = loop.makePromise(of: Status.self)
      let turn = Turn(eventLoop: loop)
      let connection = ClientConnection(turn: turn, address: address, options: options)
      connection.connect()
      _ = connection.stream(
        path, metadata: metadata, deadline: turn.now + .seconds(10),
        waitForReady: true,
        handlers: ClientStreamHandlers(
          onMetadata: { _ in promise.succeed(.ok) },
          onEnd: { reply in
            promise.succeed(reply.status)
            connection.close()
          }))
      return promise.futureResult
    }.get()
  }
}
