internal import Units

/// Membership changes, always by joint consensus (thesis, section 4.3). The single-server changes
/// of section 4.1 are not used, so their bug of 2015 cannot occur. There is one change at a time,
/// and none before the term's first entry is committed. A configuration takes effect when it is
/// appended, and the current leader leaves a joint configuration as soon as it is committed.
extension Raft {
  /// Section 4.3: appends the first step towards the wanted configuration; the second follows
  /// automatically.
  mutating func propose(_ change: ConfigurationChange) {
    if let rejection = rejection(of: change) { return emit(.rejected(change.id, rejection)) }
    begin(voters: change.voters, learners: change.learners)
    emit(.accepted(change.id, log.last))
    replicateToAll()
  }

  private func rejection(of change: ConfigurationChange) -> Rejection? {
    guard role == .leader else { return .notLeader(leader) }
    guard leaderState.transfer == nil else { return .transferring }
    guard isReady || mutations.contains(.changesInOneStep) else { return .notReady }
    guard isSettled else { return .changeInProgress }
    guard change.basedOn == configuration.index else { return .outdated(configuration.index) }
    return rejection(voters: change.voters, learners: change.learners)
  }

  private func rejection(voters: [Member], learners: [Learner]) -> Rejection? {
    let wanted = Configuration(voters: voters, learners: learners)
    let current = configuration.configuration
    guard !voters.isEmpty, wanted.isWellFormed else { return .malformed }
    for member in wanted.members {
      // A node id belongs to one data directory for ever; a wiped node gets a new id.
      if let known = current.member(member.id), known.incarnation != member.incarnation {
        return .malformed
      }
    }
    // A voter cannot become a learner directly: it is removed first and then added as a learner.
    guard !learners.contains(where: { current.isVoter($0.member.id) }) else { return .malformed }
    for voter in voters where !current.isVoter(voter.id) {
      guard let slot = tracker.slot(of: voter.id), isCaughtUp(slot) else {
        return .notCaughtUp(voter.id)
      }
    }
    return nil
  }

  /// Whether no change is in progress, which means that the current configuration is committed and
  /// not joint.
  private var isSettled: Bool {
    configuration.index <= commitIndex && !configuration.configuration.isJoint
  }

  /// Section 4.2.1: a node that would delay commits must not become a voter. Under load, a distant
  /// learner is always many entries behind, so it is enough to be less than an election timeout behind.
  private func isCaughtUp(_ slot: Int) -> Bool {
    let peer = tracker.peers[slot]
    return peer.state == .replicate
      && (peer.match.advanced(by: limits.catchUpEntries) >= commitIndex || now < peer.keepsUpUntil)
      && peer.isActive(at: now, within: limits.electionTimeout)
  }

  private mutating func begin(voters: [Member], learners: [Learner]) {
    let current = configuration.configuration
    let isSameElectorate =
      voters.map(\.id).sorted() == current.voters.map(\.id)
      || mutations.contains(.changesInOneStep)
    appendConfiguration(
      Configuration(
        voters: voters, outgoing: isSameElectorate ? [] : current.voters, learners: learners))
  }

  private mutating func appendConfiguration(_ wanted: Configuration) {
    appendOwn(kind: .configuration, size: UInt32(wanted.encoded().count))
    configurations.append(
      PlacedConfiguration(index: log.last.index, configuration: wanted))
    adoptConfiguration()
    // Tell new members about their leader immediately.
    broadcastHeartbeat()
    // Read rounds no longer wait for removed members, so some rounds may now be confirmed.
    confirmRounds()
  }

  /// Section 4.3, called after the commit index has advanced. A leader leaves a joint configuration
  /// as soon as it is committed, even if an earlier leader appended it. A leader that is no longer
  /// a voter steps down once that configuration is committed (section 4.2.2).
  mutating func configurationMayBeCommitted() {
    guard isReady, configuration.index <= commitIndex else { return }
    let current = configuration.configuration
    if current.isJoint {
      guard !mutations.contains(.staysJoint) else { return }
      appendConfiguration(Configuration(voters: current.voters, learners: current.learners))
      replicateToAll()
      commitAgreedEntries()
    } else if !tracker.isVoter {
      // The target of a transfer in progress may not be responding.
      leaderState.transfer = nil
      transferLeadership(to: nil)
      broadcastHeartbeat()
      stepDown()
    }
  }

  /// Section 4.2.1: promotes learners marked for promotion once they have caught up.
  mutating func promoteLearners() {
    guard isReady, isSettled, leaderState.transfer == nil, !mutations.contains(.leavesLearners)
    else { return }
    let current = configuration.configuration
    for learner in current.learners {
      guard let slot = tracker.slot(of: learner.member.id) else { continue }
      tracker.peers[slot].updateGoal(commit: commitIndex, now: now, limits)
      guard learner.promotes, isCaughtUp(slot) else { continue }
      let voters = current.voters.filter { $0.id != learner.replaces } + [learner.member]
      let others = current.learners.filter { $0.member.id != learner.member.id }
      guard rejection(voters: voters, learners: others) == nil else { continue }
      return begin(voters: voters, learners: others)
    }
  }

  /// Section 4.1: the newest configuration in the log is in effect, whether or not it is committed.
  mutating func adoptConfiguration() {
    let placed = configurations.current
    tracker.adopt(
      placed.configuration, id: id, incarnation: incarnation, next: log.last.index.next())
    // New members get time to answer, as all members do when a leader starts.
    if role == .leader {
      for slot in tracker.peers.indices where tracker.peers[slot].contact == nil {
        tracker.peers[slot].contact = Contact(messageAt: now)
      }
    }
    emit(.configurationChanged(placed))
  }
}
