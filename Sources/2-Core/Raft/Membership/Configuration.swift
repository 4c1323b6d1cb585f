public import Units

/// A node as it is recorded in the log.
public struct Member: Hashable, Sendable {
  public var id: NodeID
  /// Identifies the data directory that the member joined with. Votes and acknowledgements from
  /// another incarnation do not count.
  public var incarnation: Incarnation
  /// The member's address for peers, as `host:port` in at most 255 bytes of UTF-8. The core never
  /// reads it.
  public var address: String

  public init(id: NodeID, incarnation: Incarnation, address: String = "") {
    self.id = id
    self.incarnation = incarnation
    self.address = address
  }
}

/// A member that receives the log but has no vote and does not count for commits (thesis, section
/// 4.2.1).
public struct Learner: Hashable, Sendable {
  public var member: Member
  /// Whether the leader automatically promotes this learner to a voter once it is active and has
  /// caught up.
  public var promotes: Bool
  /// The voter that is removed in the same change that promotes this learner.
  public var replaces: NodeID?

  public init(_ member: Member, promotes: Bool = false, replaces: NodeID? = nil) {
    self.member = member
    self.promotes = promotes
    self.replaces = replaces
  }
}

/// The members of the cluster and their roles. A configuration takes effect when it is appended and
/// is rolled back if its entry is truncated (thesis, section 4.1; joint consensus only, section
/// 4.3).
///
/// Invariants: each list is sorted by id without duplicates; a learner is in neither voter list.
public struct Configuration: Hashable, Sendable {
  public internal(set) var voters: [Member]
  /// The old voters of a joint configuration, otherwise empty. While it is not empty, every
  /// decision needs a majority of `voters` and one of `outgoing`.
  public internal(set) var outgoing: [Member]
  public internal(set) var learners: [Learner]

  /// Sorts the lists by id. A node must not occur twice in one list.
  public init(voters: [Member] = [], outgoing: [Member] = [], learners: [Learner] = []) {
    self.voters = voters.sorted { $0.id < $1.id }
    self.outgoing = outgoing.sorted { $0.id < $1.id }
    self.learners = learners.sorted { $0.member.id < $1.member.id }
  }

  public static let none = Configuration()

  public var isJoint: Bool { !outgoing.isEmpty }

  /// All members, in order of id. If a node is in both voter lists, the newer record is used.
  public var members: [Member] {
    var all = voters + learners.map(\.member)
    for member in outgoing where !all.contains(where: { $0.id == member.id }) { all.append(member) }
    return all.sorted { $0.id < $1.id }
  }

  public func member(_ id: NodeID) -> Member? {
    voters.first { $0.id == id } ?? outgoing.first { $0.id == id }
      ?? learners.first { $0.member.id == id }?.member
  }

  public func isVoter(_ id: NodeID) -> Bool {
    voters.contains { $0.id == id } || outgoing.contains { $0.id == id }
  }

  /// Whether `id` with this `incarnation` is a member. A node that uses a member's id with another
  /// incarnation was wiped or is foreign: its votes and acknowledgements do not count.
  public func admits(_ id: NodeID, _ incarnation: Incarnation) -> Bool {
    voters.contains { $0.id == id && $0.incarnation == incarnation }
      || outgoing.contains { $0.id == id && $0.incarnation == incarnation }
      || learners.contains { $0.member.id == id && $0.member.incarnation == incarnation }
  }
}

/// A requested configuration. If its voters differ from the current ones, the leader automatically
/// goes through a joint configuration.
public struct ConfigurationChange: Hashable, Sendable {
  public var id: ProposalID
  /// The index of the configuration that the change is based on. The change is rejected if that is
  /// not the current configuration.
  public var basedOn: LogIndex
  public var voters: [Member]
  public var learners: [Learner]

  public init(id: ProposalID, basedOn: LogIndex, voters: [Member], learners: [Learner]) {
    self.id = id
    self.basedOn = basedOn
    self.voters = voters
    self.learners = learners
  }
}

extension Configuration {
  /// Whether the invariants hold: no duplicates within a list, no learner that also votes, no
  /// address or list too long.
  public var isWellFormed: Bool {
    func isStrictlySorted(_ ids: [NodeID]) -> Bool {
      zip(ids, ids.dropFirst()).allSatisfy { $0 < $1 }
    }
    let learnerIDs = learners.map(\.member.id)
    return isStrictlySorted(voters.map(\.id)) && isStrictlySorted(outgoing.map(\.id))
      && isStrictlySorted(learnerIDs) && !learnerIDs.contains(where: isVoter)
      && voters.count <= Configuration.memberLimit && outgoing.count <= Configuration.memberLimit
      && learners.count <= Configuration.memberLimit
      && (voters + outgoing + learners.map(\.member)).allSatisfy {
        $0.address.utf8.count <= Configuration.addressLimit
      }
  }
}
