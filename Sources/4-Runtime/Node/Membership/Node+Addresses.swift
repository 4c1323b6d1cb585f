import GRPC
import Logging
import Messages
import Raft
import Replica
import Units

/// A member that runs at another address than the recorded one. The log, `clusterd check`, the
/// status and `doctor` share its wording.
public struct MovedMember: Hashable, Sendable {
  public let problem: String
  public let remedy: String

  /// Returns nil if the addresses are the same.
  init?(_ name: String, at actual: Address, recorded: String) {
    guard Address(recorded) != actual else { return nil }
    problem = "\(name) has the address \(actual), but the cluster has recorded \(recorded)"
    remedy = """
      while \(name) is running, run 'clusterctl member move \(name) \(actual)'; if no node has a \
      leader, first restart the nodes with the new addresses in their 'join' setting
      """
  }
}

/// Members whose addresses change (docs/internals/decisions/0089-addresses.md).
extension Node {
  /// A log index at which the cluster records this node's address, or zero if it records another.
  var addressIndex: LogIndex {
    guard configuration.configuration.member(id).flatMap({ Address($0.address) }) == address else {
      return .zero
    }
    return max(configuration.index, replicaBox?.summary.commit ?? .zero)
  }

  func move(of member: Member) -> MovedMember? {
    let claim = peers.inbound[member.id] == nil ? nil : peers.claims[member.id]
    let actual = member.id == id ? address : claim?.index == .zero ? claim?.address : nil
    return actual.flatMap { MovedMember(name(of: member.id), at: $0, recorded: member.address) }
  }

  var ownMove: MovedMember? { configuration.configuration.member(id).flatMap { move(of: $0) } }

  /// Returns the address at which this node contacts a peer. A member's own word is not enough,
  /// because a copy of its data directory would say the same. It counts if the member knows of a
  /// newer configuration, or if the operator has listed the address and no leader can record it.
  private func linkAddress(of peer: NodeID) -> Address? {
    let (claim, link) = (peers.claims[peer], peers.link(peer))
    guard let member = configuration.configuration.member(peer) else { return claim?.address }
    guard let claim else { return Address(member.address) }
    let isListed =
      claim.index == .zero && options.join.contains(claim.address)
      && (link?.address == claim.address || leaderID == nil && link?.isConnected != true)
    return claim.index > configuration.index || isListed ? claim.address : Address(member.address)
  }

  func updateLink(to peer: NodeID) {
    guard let address = linkAddress(of: peer) else { return }
    if let link = peers.link(peer), link.address == address, !isOutdated(link) { return }
    connect(peer, address)
  }

  /// Looks for members at the addresses in `--join`. If all members have moved, none of them would
  /// otherwise hear from another.
  func findMovedMembers() {
    for other in options.join where other != address {
      if peers.links.contains(where: { $0.address == other && $0.isConnected }) { continue }
      identify(other) { [unowned self] answer, problem in
        let peer = NodeID(answer.node)
        guard problem == nil, !isStopping, peer != id, peers.link(peer) != nil else { return }
        if peers.inbound[peer] == nil {
          peers.claims[peer] = (other, LogIndex(answer.addressIndex))
        }
        updateLink(to: peer)
      }
    }
  }

  /// Asks which node runs at an address. There is no problem if that node belongs to this cluster and
  /// advertises the address.
  private func identify(
    _ other: Address, _ completion: @escaping (Internal.JoinResponse, _ problem: String?) -> Void
  ) {
    sendJoinRequest(to: other, Internal.JoinRequest(onlyAsks: true).encoded()) {
      [weak self] reply in
      guard let self else { return }
      guard reply.status.isOK, let answer = try? Internal.JoinResponse(decoding: reply.message)
      else { return completion(Internal.JoinResponse(), reply.status.message) }
      let theirs = ClusterID(high: answer.clusterHigh, low: answer.clusterLow)
      if theirs != cluster { return completion(answer, "that node is not in this cluster") }
      if answer.address.isEmpty { return completion(answer, "that node must be upgraded first") }
      let problem = "that node advertises \(answer.address.prefix(255))"
      completion(answer, Address(answer.address) == other ? nil : problem)
    }
  }

  /// Checks on the leader that the member runs at the address, and nowhere else.
  func checkMove(of node: NodeID, to other: Address, _ completion: @escaping (Failure?) -> Void) {
    // The replica rejects an unknown member, and accepts a repeated request.
    guard let member = configuration.configuration.member(node), Address(member.address) != other
    else { return completion(nil) }
    identify(other) { [unowned self] answer, problem in
      func reject(_ why: String) {
        let text = "cannot move \(name(of: node)) to \(other): \(why); "
        let advice = "run the node only there, and check that the leader can connect to it"
        completion(Failure(.failedPrecondition, .memberUnknown, text + advice))
      }
      if let problem { return reject(problem) }
      let found = NodeID(answer.node)
      if found != node { return reject("\(name(of: found)) runs there") }
      let old = node == id ? address.description : peers.alive(node, at: turn.now)?.address
      if let old, Address(old) != other { return reject("it is still running at \(old)") }
      completion(nil)
    }
  }
}
