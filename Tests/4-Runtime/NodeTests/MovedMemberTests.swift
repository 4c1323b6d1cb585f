import Foundation
import GRPC
import Messages
import Raft
import Replica
import Testing
import Units

@testable import Node

/// Members that restart at other addresses.
@Suite(.serialized) struct MovedMemberTests {
  @Test func membersFindEachOtherAfterAllHaveMoved() async throws {
    let cluster = try await NodeCluster.start(3)
    try await cluster.waitUntilAllHaveApplied()
    await cluster.stopAll()
    for index in 0..<3 { cluster.giveNewAddress(index) }
    for index in 0..<3 { cluster.options[index].join = cluster.options.map(\.listen) }
    for index in 0..<3 { try await cluster.start(index) }
    for index in 0..<3 { try await cluster.recordAddress(index) }
    // The recorded addresses are enough from now on.
    try await cluster.waitUntilAllHaveApplied()
    await cluster.stopAll()
    for index in 0..<3 {
      cluster.options[index].join = []
      try await cluster.start(index)
    }
    for index in 0..<3 { #expect(try await cluster.write(index).code == .ok) }
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  /// Only n3 can win the last election, and it needs the vote of n2, which knows only its old address.
  @Test func memberThatMissedAMoveVotesForTheMovedMember() async throws {
    let cluster = try await NodeCluster.start(3)
    try await cluster.waitUntilAllHaveApplied()
    await cluster.stopAll()
    cluster.giveNewAddress(2)
    cluster.options[0].join = [cluster.options[2].listen]
    for index in [0, 2] { try await cluster.start(index) }
    try await cluster.recordAddress(2)
    await cluster.stop(0)
    cluster.options[1].join = []
    try await cluster.start(1)
    #expect(try await cluster.leader() == 2)
    #expect(try await cluster.write(1).code == .ok)
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  /// A copy has forgotten the votes and entries of its original, so it must not take its place.
  @Test func copyOfADataDirectoryIsNotContacted() async throws {
    let cluster = try await NodeCluster.start(3, NodeCluster.steady)
    try await cluster.makeLeader(0)
    try await cluster.waitUntilAllHaveApplied()
    let id = try #require(try await cluster.status(2)?.node)
    await cluster.stop(2)
    var copy = cluster.options[2]
    copy.dataDirectory += "-copy"
    try FileManager.default.copyItem(
      atPath: cluster.options[2].dataDirectory, toPath: copy.dataDirectory)
    let old = copy.listen
    let new = cluster.giveNewAddress(2)
    try await cluster.start(2)
    try await cluster.expectLink(to: id, at: old, whileItClaims: new)
    try await cluster.recordAddress(2)
    // The old machine returns while the new one is down, and no node has a leader.
    await cluster.stopAll()
    cluster.options[0].join = [old]
    cluster.options[2] = copy
    for index in [0, 2] { try await cluster.start(index) }
    try await cluster.expectLink(to: id, at: new, whileItClaims: old)
    await cluster.stopAll()
    try await cluster.shutDown()
  }
}

extension NodeCluster {
  @discardableResult
  fileprivate func giveNewAddress(_ index: Int) -> Address {
    options[index].listen.host = "127.2" + options[index].listen.host.dropFirst(5)
    return options[index].listen
  }

  /// Does what `member move` does, and waits until the node itself knows.
  fileprivate func recordAddress(_ index: Int) async throws {
    let (id, address) = (try #require(try await status(index)?.node), options[index].listen)
    try await eventually("the new address of \(options[index].name)") {
      nodes[try await leader()]?.onLoop { node in
        node.checkMove(of: id, to: address) { failure in
          guard failure == nil, let call = node.reserveCallID({ _ in }, nil) else { return }
          node.step(.changeMembers(call, MembershipChange(.move(id, to: address.description))))
        }
      }
      return await onLoop(index) { $0.addressIndex > .zero && !$0.isChangingMembers } == true
    }
  }

  /// Checks where n1 sends its messages, once the peer has connected to it.
  fileprivate func expectLink(to peer: NodeID, at address: Address, whileItClaims claim: Address)
    async throws
  {
    try await eventually("a stream from \(claim)") {
      await onLoop(0) { $0.peers.inbound[peer]?.address == claim.description } == true
    }
    #expect(await onLoop(0) { $0.peers.link(peer)?.address == address } == true)
  }
}
