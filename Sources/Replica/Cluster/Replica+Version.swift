import Messages
import Raft
import StateMachine
public import Units

/// The machine version goes up once every member knows a higher one.
extension Replica {
  /// Records the version that a peer's newest connection states. Earlier ones do not count: the
  /// node may have been restarted with an older release.
  mutating func recordVersion(_ version: UInt32, of peer: NodeID) {
    if let index = knownVersions.firstIndex(where: { $0.node == peer }) {
      knownVersions[index].version = version
      return
    }
    // Drop former members to make room.
    if knownVersions.count >= Configuration.memberLimit {
      let members = members
      knownVersions.removeAll { members.member($0.node) == nil }
    }
    guard knownVersions.count < Configuration.memberLimit else { return }
    knownVersions.append((peer, version))
  }

  /// The newest version that a member knows; nil if it has not said.
  private func knownVersion(of node: NodeID) -> UInt32? {
    node == identity.node
      ? machine.knownVersion : knownVersions.first { $0.node == node }?.version
  }

  /// Whether a member is known to know the version. For a leader it must also have answered
  /// recently in this term: a member that is away may come back with an older build.
  private func knows(_ version: UInt32, _ node: NodeID) -> Bool {
    guard node != identity.node else { return machine.knownVersion >= version }
    guard let known = knownVersion(of: node), known >= version else { return false }
    guard isLeader else { return true }
    return leadership.lastAnswer(of: node).map { now - $0 < limits.raft.electionTimeout } ?? false
  }

  /// Members that keep the version below what this build knows, because their builds are older or
  /// because they do not answer.
  public var versionHolders: [NodeID] {
    guard machine.version < machine.knownVersion else { return [] }
    return members.members.map(\.id).filter { !knows(machine.knownVersion, $0) }
  }

  /// Proposes the newest version that all members know, learners too: one that does not know it
  /// would have to stop. Waits while a membership change is in progress.
  mutating func raiseVersion() {
    guard machine.version < machine.knownVersion, !leadership.tasksInProgress.contains(.version),
      !digests.isDisputed, leadership.membership == nil, !members.isJoint,
      raft.configuration.index <= raft.commitIndex
    else { return }
    var common = machine.knownVersion
    for member in members.members where member.id != identity.node {
      if mutations.contains(.raisesEarly) { continue }
      guard let known = knownVersion(of: member.id), knows(known, member.id) else { return }
      common = min(common, known)
    }
    guard common > machine.version else { return }
    propose(
      Command(
        CommandHeader(.raiseVersion, principal: Release.version),
        body: RaiseVersionCommand(common).encoded()), .version)
  }

  /// Stops the replica: this build does not know the entry. It counts as not applied, nothing more
  /// is applied, and the log keeps it for a build that knows it.
  mutating func stop(before entry: LogIndex, _ unknown: UnknownContent) {
    hasUnknownEntry = true
    effects.append(
      .stop(
        .unknownEntry(UnknownEntry(index: entry, unknown: unknown, knows: machine.knownVersion))))
  }

  /// Why a node with this version may not join; nil if it may.
  func refusal(ofVersion known: UInt32) -> Failure? {
    guard known < machine.version else { return nil }
    return Failure(
      .failedPrecondition, .versionMismatch,
      "the node is older: it knows machine versions up to \(known), and the cluster is at "
        + "\(machine.version); run the cluster's release on it")
  }
}
