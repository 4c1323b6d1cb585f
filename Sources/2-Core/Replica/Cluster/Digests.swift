import DequeModule
public import Units

/// A node's digest of its state at an index.
public struct DigestClaim: Hashable, Sendable {
  public enum Kind: UInt8, Hashable, Sendable {
    /// The running digest of everything applied.
    case applied
    /// The digest of everything in the node's store.
    case contents
  }

  public var node: NodeID
  public var index: LogIndex
  public var kind: Kind
  public var digest: Hash128

  public init(node: NodeID, index: LogIndex, kind: Kind, digest: Hash128) {
    self.node = node
    self.index = index
    self.kind = kind
    self.digest = digest
  }
}

/// How this node's state differs from that of a majority of the voters.
public struct Divergence: Hashable, Sendable {
  public var index: LogIndex
  public var kind: DigestClaim.Kind
  public var own: Hash128
  public var majority: Hash128

  public init(index: LogIndex, kind: DigestClaim.Kind, own: Hash128, majority: Hash128) {
    self.index = index
    self.kind = kind
    self.own = own
    self.majority = majority
  }
}

/// The digests that nodes report, at the indexes at which they compare their states.
struct Digests: Sendable {
  private(set) var claims: Deque<DigestClaim> = []
  /// Whether no majority agrees on a digest, in which case no more writes are accepted.
  var isDisputed = false
  /// Set once this node's state differs from the majority's. The node then stops applying entries
  /// and serving queries.
  var divergence: Divergence?
  /// The deadline at which the diverged node stops. Until then it tries to hand over leadership.
  var stopsAt = Monotonic.distantFuture
  var hasStopped = false
  /// The entry at which the state must be frozen before anything more is applied.
  var freezesAt: LogIndex?
  /// The newest index at which each node was found to agree with a majority.
  private var agreed: [(node: NodeID, index: LogIndex)] = []

  /// The maximum number of claims to keep, which covers the last few comparisons.
  private static let claimLimit = 256

  enum Verdict: Hashable, Sendable {
    case open
    case agreed
    /// This node differs from a majority, which has this digest.
    case diverged(Hash128)
    case disputed
  }

  mutating func removeAll() { claims.removeAll() }

  mutating func add(_ claim: DigestClaim) {
    claims.removeAll {
      $0.node == claim.node && $0.index == claim.index && $0.kind == claim.kind
    }
    claims.append(claim)
    if claims.count > Digests.claimLimit { claims.removeFirst() }
  }

  /// Returns the digest that more than half of the voters have at an index, or nil if none is
  /// known.
  func majority(
    at index: LogIndex, _ kind: DigestClaim.Kind, voters: [NodeID]
  ) -> Hash128? {
    let reported = claims.filter {
      $0.index == index && $0.kind == kind && voters.contains($0.node)
    }
    return reported.first { claim in
      reported.count { $0.digest == claim.digest } > voters.count / 2
    }?.digest
  }

  /// Compares the digest of the member `own` at an index with those of the voters.
  func verdict(
    at index: LogIndex, _ kind: DigestClaim.Kind, own: NodeID, voters: [NodeID]
  ) -> Verdict {
    let claims = self.claims.filter { $0.index == index && $0.kind == kind }
    guard let mine = claims.first(where: { $0.node == own }) else { return .open }
    if let majority = majority(at: index, kind, voters: voters) {
      return majority == mine.digest ? .agreed : .diverged(majority)
    }
    let reported = claims.filter { voters.contains($0.node) }
    let best = reported.map { claim in reported.count { $0.digest == claim.digest } }.max() ?? 0
    // Voters that have not reported yet may still complete a majority for one of the digests.
    let silent = voters.count - reported.count
    return best + silent > voters.count / 2 ? .open : .disputed
  }

  /// Records which nodes agree with the majority at an index.
  mutating func recordAgreement(at index: LogIndex, _ kind: DigestClaim.Kind, voters: [NodeID]) {
    guard let majority = majority(at: index, kind, voters: voters) else { return }
    for claim in claims
    where claim.index == index && claim.kind == kind && claim.digest == majority {
      if let position = agreed.firstIndex(where: { $0.node == claim.node }) {
        agreed[position].index = max(agreed[position].index, index)
      } else if agreed.count < 2_048 {
        agreed.append((claim.node, index))
      }
    }
  }

  /// Returns the newest index at which the node agreed with a majority, or zero if none is known.
  func agreement(of node: NodeID) -> LogIndex {
    agreed.first { $0.node == node }?.index ?? .zero
  }
}
