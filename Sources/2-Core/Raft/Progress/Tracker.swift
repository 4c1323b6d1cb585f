internal import Units

/// The members of the current configuration, in order of id, and the quorum they form: two
/// majorities in a joint configuration (thesis, section 4.3).
struct Tracker: Sendable {
  var peers: [Peer] = []
  private(set) var quorum = Quorum(voters: [])
  /// This node's own slot, or nil if it is not a member under this incarnation.
  private(set) var own: Int?

  /// Adopts `configuration` and keeps the state of members that remain.
  mutating func adopt(
    _ configuration: Configuration, id: NodeID, incarnation: Incarnation, next: LogIndex
  ) {
    let known = peers
    peers = configuration.members.map { member in
      let isVoter = configuration.isVoter(member.id)
      guard
        var peer = known.first(where: {
          $0.member.id == member.id && $0.member.incarnation == member.incarnation
        })
      else { return Peer(member, isVoter: isVoter, next: next) }
      peer.isVoter = isVoter
      return peer
    }
    quorum = Quorum(
      voters: configuration.voters.compactMap { slot(of: $0.id) },
      outgoing: configuration.outgoing.compactMap { slot(of: $0.id) })
    own = peers.firstIndex { $0.member.id == id && $0.member.incarnation == incarnation }
  }

  /// Returns the slot of a member. A linear search is enough, because there are few members.
  func slot(of id: NodeID) -> Int? { peers.firstIndex { $0.member.id == id } }

  /// Whether this node has a vote.
  var isVoter: Bool {
    guard let own else { return false }
    return peers[own].isVoter
  }
}
