import Messages
import Raft
import StateMachine
public import Units

/// Raises the machine version once every member supports a higher one.
extension Replica {
  /// Records the version that a peer's newest connection declares. Earlier connections do not
  /// count, because the node may have been restarted with an older release.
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

  /// Returns the newest version that a member supports, or nil if it has not declared one.
  func knownVersion(of node: NodeID) -> UInt32? {
    node == identity.node
      ? machine.knownVersion : knownVersions.first { $0.node == node }?.version
  }

  /// Whether a member is known to support the version. On a leader, the member must also have
  /// responded recently in this term, because an absent member may come back with an older build.
  private func knows(_ version: UInt32, _ node: NodeID) -> Bool {
    guard node != identity.node else { return machine.knownVersion >= version }
    guard let known = knownVersion(of: node), known >= version else { return false }
    guard isLeader else { return true }
    return leadership.lastAnswer(of: node).map { now - $0 < limits.raft.electionTimeout } ?? false
  }

  /// The members that keep the version below what this build supports, because their builds are
  /// older or because they are not responding.
  public var versionHolders: [NodeID] {
    guard machine.version < machine.knownVersion else { return [] }
    return members.members.map(\.id).filter { !knows(machine.knownVersion, $0) }
  }

  /// Proposes the newest version that all members support. This includes learners, because a node
  /// that does not support the version would have to stop. Waits while a membership change is in
  /// progress.
  mutating func raiseVersion() {
    guard machine.version < machine.knownVersion, !leadership.tasksInProgress.contains(.version),
      !digests.isDisputed, leadership.membership == nil, !members.isJoint,
      raft.configuration.index <= raft.commitIndex
    else { return }
    if limits.awaitsConsentToRaise {
      guard let consent = leadership.consent, now - consent < .seconds(5) else { return }
    }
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

  /// Stops the replica because this build cannot apply the entry. The entry counts as not applied,
  /// nothing more is applied, and the log keeps the entry for a newer build.
  mutating func stop(before entry: LogIndex, _ unknown: UnknownContent) {
    hasUnknownEntry = true
    effects.append(
      .stop(
        .unknownEntry(UnknownEntry(index: entry, unknown: unknown, knows: machine.knownVersion))))
  }

  /// Returns the reason why a node with this version may not join, or nil if it may.
  func refusal(ofVersion known: UInt32) -> Failure? {
    guard known < machine.version else { return nil }
    return Failure(
      .failedPrecondition, .versionMismatch,
      """
      the node's release is too old: it supports machine versions up to \(known), but the \
      cluster is at version \(machine.version); upgrade the node to the cluster's release
      """)
  }
}
