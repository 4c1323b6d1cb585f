import Raft
import StateMachine
public import Units

/// Compares states between nodes, and takes this node out of service if its state is wrong.
extension Replica {
  /// Sends the digest of the state after the entry just applied to the other members.
  mutating func reportDigest() {
    let index = machine.index
    effects.append(.sendDigest(index: index, digest: machine.digest))
    compare(
      DigestClaim(node: identity.node, index: index, kind: .applied, digest: machine.digest))
  }

  mutating func compare(_ claim: DigestClaim) {
    digests.add(claim)
    let voters = raft.configuration.configuration.voters.map(\.id)
    digests.recordAgreement(at: claim.index, claim.kind, voters: voters)
    switch digests.verdict(at: claim.index, claim.kind, own: identity.node, voters: voters) {
    case .open, .agreed: break
    case .disputed:
      guard !digests.isDisputed else { return }
      digests.isDisputed = true
      effects.append(.disputed(claim.index, claims(at: claim.index)))
    case .diverged(let majority):
      let own = digests.claims.first {
        $0.node == identity.node && $0.index == claim.index && $0.kind == claim.kind
      }
      diverge(
        Divergence(
          index: claim.index, kind: claim.kind, own: own?.digest ?? .zero, majority: majority))
    }
  }

  /// Returns the digests that the nodes have reported for the index.
  public func claims(at index: LogIndex) -> [DigestClaim] {
    digests.claims.filter { $0.index == index }.sorted {
      ($0.node, $0.kind.rawValue) < ($1.node, $1.kind.rawValue)
    }
  }

  /// The newest claim of each kind that this node sent. A member that reconnects may have missed
  /// them.
  public var ownClaims: [DigestClaim] {
    [DigestClaim.Kind.applied, .contents].compactMap { kind in
      digests.claims.last { $0.node == identity.node && $0.kind == kind }
    }
  }

  /// Returns the newest index at which the node's state was found to equal a majority's, or zero if
  /// that is unknown.
  public func agreement(of node: NodeID) -> LogIndex { digests.agreement(of: node) }

  // MARK: Stopping a diverged node

  /// Takes this node out of service. Its state may be wrong, so it no longer serves anything from
  /// it. The other nodes need a leader that has their state, so a diverged leader hands over before
  /// it stops.
  private mutating func diverge(_ divergence: Divergence) {
    guard digests.divergence == nil else { return }
    digests.divergence = divergence
    guard raft.role == .leader, raft.configuration.configuration.voters.count > 1 else {
      return stopDiverged()
    }
    digests.stopsAt = now + limits.raft.electionTimeout * 2
    becameFollower(raft.term, nil)
    raftStep(.transferLeadership(to: nil))
  }

  /// Stops the diverged node as soon as it is not the leader, or if no other node has taken over in
  /// time.
  mutating func stopIfDiverged() {
    guard let divergence = digests.divergence, !digests.hasStopped else { return }
    if raft.role == .leader && now < digests.stopsAt { return }
    digests.hasStopped = true
    effects.append(.stop(.diverged(divergence)))
  }

  private mutating func stopDiverged() {
    digests.stopsAt = now
    stopIfDiverged()
  }

  // MARK: Full checks

  /// Handles an entry that requests a comparison.
  mutating func check(_ command: CheckCommand) {
    if machine.index.rawValue % limits.digestInterval != 0 { reportDigest() }
    if command.isFull { digests.freezesAt = machine.index }
  }

  /// Freezes the state at the entry that requested the check. Nothing more is applied until then.
  /// If the state cannot be frozen yet, the next result from the disk triggers another turn.
  mutating func freezeForCheck() {
    guard let index = digests.freezesAt, index == machine.index,
      let meta = raft.snapshotMeta(at: index), write()
    else { return }
    flush()
    digests.freezesAt = nil
    effects.append(.contents(index, meta))
    // Apply what was committed meanwhile.
    effects.append(.yield)
  }

  /// Reports the digest of the store's contents at the entry. `digest` is nil if the contents could
  /// not be read.
  mutating func contentsHashed(_ index: LogIndex, _ digest: Hash128?) {
    guard let digest else { return }
    effects.append(.sendContents(index: index, digest: digest))
    compare(DigestClaim(node: identity.node, index: index, kind: .contents, digest: digest))
  }
}
