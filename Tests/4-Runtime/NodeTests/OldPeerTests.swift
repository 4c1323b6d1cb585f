import GRPC
import Messages
import NetworkTestKit
import Raft
import Storage
import Testing
import Units

@testable import Node
@testable import StateMachine

/// A node of a release before 0.6.0 exchanges no Raft message with this build.
@Suite(.serialized) struct OldPeerTests {
  private static let steps = "first upgrade all nodes to 0.6.0; otherwise, stop all nodes"

  @Test(
    arguments: [
      (2, 2, ["runs release 0.1.0", steps]), (8, 1, ["runs release 0.2.0", steps]),
      (9, 9, ["runs release 0.3.0", steps]), (10, 11, ["runs release 0.4.0", steps]),
      (11, 11, ["runs release 0.5.0", steps]), (5, 5, ["runs an unreleased build", steps]),
      (11, 12, ["runs release 0.5.0", "upgrade the node to the cluster's release"]),
      (12, 13, ["runs release 0.6.0", "upgrade the node to the cluster's release"]),
      (12, 2, []), (12, 12, []), (13, 2, []), (13, 11, []), (13, 13, []), (14, 13, []),
    ] as [(UInt32, UInt32, [String])])
  func theAnnouncedReleaseDecides(peer: UInt32, inForce: UInt32, words: [String]) {
    let rejection = PeerVersions(machineVersion: peer)
      .rejection(own: PeerVersions(machineVersion: 13), inForce: inForce)
    #expect((rejection == nil) == words.isEmpty)
    for word in words { #expect(rejection?.contains(word) == true, "\(rejection ?? "")") }
  }

  @Test func anAnswerWithoutAnAddressComesFromAnOldRelease() {
    let old = PeerVersions.objection(to: Internal.JoinResponse(node: 1))
    #expect(old?.contains("runs a release before 0.6.0") == true)
    #expect(PeerVersions.objection(to: Internal.JoinResponse(address: "10.0.0.1:7600")) == nil)
  }

  @Test func anOldNodeCannotJoinOrOpenAStream() async throws {
    let cluster = try await NodeCluster.start(1)
    let own = try #require(try await cluster.status(0))
    let request = Internal.JoinRequest(
      name: "n2", address: "127.0.0.1:1", incarnation: 9, machineVersion: 11,
      protocol: Handshake.version)
    let reply = try await cluster.client.call(
      cluster.options[0].listen, Methods.PeerService.join.path, request.encoded())
    #expect(reply.contains("runs release 0.5.0"), "\(reply)")
    let handshake = Handshake(
      cluster: own.cluster, from: NodeID(2), incarnation: Incarnation(9), to: own.node,
      address: "127.0.0.1:1", versions: PeerVersions(machineVersion: 11))
    typealias Peer = Methods.PeerService
    for path in [Peer.replicate.path, Peer.sendPulses.path, Peer.sendSnapshot.path] {
      let end = try await cluster.client.openPeerStream(
        cluster.options[0].listen, handshake.metadata, path: path)
      #expect(end.code == .failedPrecondition && end.message.contains("0.5.0"), "\(end)")
    }
    let lines = cluster.log.lines(of: 0).filter { $0.contains("runs release 0.5.0") }
    #expect(lines.contains { $0.contains("rejected a join") })
    #expect(lines.contains { $0.contains("rejected a stream") })
    #expect(try await cluster.status(0)?.members.count == 1)
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  /// Makes the state of a stopped node look like that of an earlier release.
  private static func setVersion(_ version: UInt32, in path: String) throws {
    let directory = try DataDirectory(path: path, incarnation: Incarnation(1))
    let store = try StateStore(directory: try directory.stateDirectory())
    var machine = try OpenState.load(store, path, StateMachine.newestVersion)
    machine.version = version
    var batch = StateBatch()
    batch.put(Keys.meta, machine.metaRecord())
    try store.write(batch)
    try store.flush()
  }

  @Test func anOldMemberReceivesNothingUntilItRunsThisBuild() async throws {
    let cluster = try await NodeCluster.start(3) { $0.machineVersion = StateMachine.oldestVersion }
    #expect(try await cluster.write(0).code == .ok)
    try await cluster.waitUntilAllHaveApplied()
    // Only a clean stop leaves the state in the store.
    for node in cluster.nodes.reversed() { await node?.drain() }
    await cluster.stopAll()
    for index in 0..<3 {
      try Self.setVersion(11, in: cluster.options[index].dataDirectory)
      cluster.options[index].machineVersion = index == 2 ? 11 : StateMachine.newestVersion
    }
    try await cluster.start(2)
    let term = try #require(try await cluster.status(2)).term
    try await cluster.start(0)
    try await cluster.eventually("both logs name the release and the steps") {
      [(0, "not sending to a peer"), (0, "rejected a stream"), (2, "a peer rejected")].allSatisfy {
        index, event in
        cluster.log.lines(of: index).contains {
          $0.contains(event) && $0.contains("runs release 0.5.0") && $0.contains(Self.steps)
        }
      }
    }
    try await cluster.start(1)
    try await cluster.eventually("the two new nodes convert the data and commit a write") {
      try await cluster.write(0).code == .ok
    }
    // Any message from the new leader would have raised the old node's term.
    let (old, new) = (try await cluster.status(2), try await cluster.status(0))
    #expect(old?.term == term && old?.leader == nil && new?.term != term)
    try await cluster.eventually("the old member holds back the version") {
      await cluster.machineVersion(0) == StateMachine.oldestVersion
    }

    await cluster.stop(2)
    cluster.options[2].machineVersion = StateMachine.newestVersion
    try await cluster.start(2)
    try await cluster.eventually("the leader raises the version") {
      await cluster.machineVersion(2) == StateMachine.newestVersion
    }
    await cluster.stopAll()
    try await cluster.shutDown()
  }
}
