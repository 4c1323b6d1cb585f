import Messages
import Queries
import Raft
import StateMachine
import Units

/// Cluster membership. The Raft core implements joint consensus, and `Replica+Joining` and
/// `Replica+Changing` decide who may join, leave or replace a member. This file contains their
/// shared code, and continues a change that has begun.
extension Replica {
  var members: Configuration { raft.configuration.configuration }

  /// The highest node number ever assigned. Member records outlive membership, so they count too.
  var highestNode: UInt64 {
    var highest = identity.node.rawValue
    for record in machine.allMembers { highest = max(highest, record.node.rawValue) }
    for member in members.members { highest = max(highest, member.id.rawValue) }
    return highest
  }

  /// Formats the node as `n3 (#3)`, or as just its number if its name is unknown.
  func label(_ node: NodeID) -> String {
    guard let record = machine.allMembers.first(where: { $0.node == node }) else {
      return "\(node)"
    }
    return "\(record.name) (\(node))"
  }

  /// Returns the member of the configuration that has this name.
  func member(named name: String) -> Member? {
    let named = machine.allMembers.filter { $0.name == name }.map(\.node)
    return members.members.last { named.contains($0.id) }
  }

  /// Returns the record of a node that was announced under this name and has not joined yet.
  func announced(named name: String) -> MemberRecord? {
    machine.allMembers.last {
      $0.name == name && $0.isAnnounced && members.member($0.node) == nil
    }
  }

  func checkCanChange() throws(Failure) {
    guard leadership.isReady else {
      throw .notYet(
        .notReady, "the leader has only just been elected: try again", after: .milliseconds(100))
    }
    guard leadership.membership == nil, !members.isJoint,
      raft.configuration.index <= raft.commitIndex
    else {
      throw Failure(
        .aborted, .changeInProgress,
        """
        another membership change is in progress: try again when it has finished; nothing was \
        changed
        """,
        retryAfter: .milliseconds(200))
    }
  }

  /// Whether the voter has responded since `since`, is not impaired, and has caught up.
  private func isHealthy(_ voter: Member, since: Monotonic) -> Bool {
    let cause = voter.id == identity.node ? impairment : peerImpairments[voter.id]
    guard answers(voter, since: since), cause == nil else { return false }
    return raft.peers.contains { peer in
      peer.id == voter.id && peer.isActive
        && peer.match.advanced(by: limits.raft.catchUpEntries) >= raft.commitIndex
    }
  }

  /// Checks that a majority of the remaining voters is responding and has caught up, because they
  /// must decide alone afterwards.
  ///
  /// - Parameter since: Earlier responses do not count. If zero, the Raft core's view of which
  ///   voters are active is used.
  func checkQuorum(
    of voters: [Member], without node: NodeID, since: Monotonic = .zero
  ) throws(Failure) {
    guard !voters.isEmpty else {
      throw .atRisk("\(label(node)) is the last voter, and a cluster needs at least one")
    }
    let healthy = voters.count { isHealthy($0, since: since) }
    guard healthy > voters.count / 2 else {
      // A new leader must first learn each voter's progress.
      if now < leadership.since + limits.raft.electionTimeout * 2 {
        throw .notYet(
          .notReady, "the leader has only just been elected: try again", after: .milliseconds(100))
      }
      let others = voters.filter { !isHealthy($0, since: since) }.map { label($0.id) }
        .joined(separator: ", ")
      throw .atRisk(
        """
        the cluster would have no majority without \(label(node)): only \(healthy) of the \
        \(voters.count) remaining voters \(healthy == 1 ? "is" : "are") responding and caught \
        up (unavailable or behind: \(others))
        """)
    }
  }

  // MARK: The current change

  mutating func proposeMembers(voters: [Member], learners: [Learner]) {
    let id = proposals.newID()
    leadership.membership?.stage = .proposed(id)
    raftStep(
      .proposeConfiguration(
        ConfigurationChange(
          id: id, basedOn: raft.configuration.index, voters: voters, learners: learners)))
  }

  mutating func proposeRecord(_ record: MemberRecord, _ tasks: LeaderTasks = []) {
    propose(Command(CommandHeader(.setMember), body: MemberCommand(record).encoded()), tasks)
  }

  /// Returns whether the proposal was the current membership change.
  mutating func membershipAccepted(_ id: ProposalID, _ position: LogPosition) -> Bool {
    guard case .proposed(id) = leadership.membership?.stage else { return false }
    leadership.membership?.stage = .appended(position.index)
    return true
  }

  mutating func membershipRejected(_ id: ProposalID, _ why: Rejection) {
    guard let work = leadership.membership, case .proposed(id) = work.stage else { return }
    if case .notLeader(let leader) = why {
      leadership.membership = nil
      return effects.append(.answer(work.call, .notLeader(leader)))
    }
    // The newcomer already has a number, so propose it again with the same one.
    if case .join(let learner, _) = work.kind, Replica.isTemporary(why),
      let record = machine.allMembers.first(where: { $0.node == learner.member.id })
    {
      leadership.membership?.stage = .recording(record)
      return
    }
    leadership.membership = nil
    effects.append(.answer(work.call, failure(describe(why))))
  }

  private static func isTemporary(_ why: Rejection) -> Bool {
    switch why {
    case .transferring, .notReady, .changeInProgress, .outdated, .full: true
    case .notLeader, .malformed, .notCaughtUp: false
    }
  }

  private func describe(_ why: Rejection) -> Failure {
    switch why {
    case .notCaughtUp(let node):
      .atRisk(
        "\(label(node)) cannot become a voter until it is responding and has caught up")
    case .malformed:
      Failure(
        .failedPrecondition, .fieldInvalid,
        "a cluster must have at least one voter, and cannot list a node twice"
      )
    case .full, .transferring, .notReady, .changeInProgress, .outdated, .notLeader:
      Failure(
        .aborted, .changeInProgress,
        """
        the leader is busy with another change or is transferring leadership: try again; \
        nothing was changed
        """,
        retryAfter: .milliseconds(200))
    }
  }

  /// Continues the current membership change if the event that it was waiting for has happened.
  mutating func continueMembershipChange() {
    guard let work = leadership.membership else { return cleanUpRecords() }
    switch (work.stage, work.kind) {
    case (.recording(let record), let kind):
      guard isRecorded(record) else { return failUnrecordedChange(work) }
      guard case .join(let learner, let leaving) = kind else {
        leadership.membership = nil
        // Publish the record first, so that a caller that has the response can find it.
        reportMembers()
        return effects.append(.answer(work.call, .success([], at: machine.index, machine.term)))
      }
      proposeMembers(
        voters: members.voters,
        learners: members.learners.filter { $0.member.id != leaving } + [learner])
    case (.appended(let index), let kind):
      guard raft.commitIndex >= index, !members.isJoint,
        raft.configuration.index <= raft.commitIndex
      else { return }
      leadership.membership = nil
      if case .join(let learner, _) = kind {
        effects.append(.joined(work.call, learner.member.id))
      } else {
        effects.append(.answer(work.call, .success([], at: machine.index, machine.term)))
      }
    case (.checkingVoters(let change, let since), _): decide(change, of: work.call, since: since)
    case (.proposed, _): break
    }
  }

  /// Fails a change whose record can no longer be written.
  private mutating func failUnrecordedChange(_ work: MembershipWork) {
    guard digests.isDisputed else { return }
    leadership.membership = nil
    effects.append(.answer(work.call, failure(Replica.disputed)))
  }

  /// Whether the voter has responded since `since`.
  private func answers(_ voter: Member, since: Monotonic) -> Bool {
    since == .zero || voter.id == identity.node
      || leadership.hasAnswered(voter.id, since: since)
  }

  /// Decides a change that removes a voter, based on which voters have responded since it was
  /// requested. The decision is made as soon as all remaining voters have responded, or after an
  /// election timeout.
  private mutating func decide(_ change: MembershipChange, of call: CallID, since: Monotonic) {
    let leaving = change.kind.leavingVoter
    let staying = members.voters.filter { $0.id != leaving }
    var haveAllAnswered = true
    for voter in staying where !answers(voter, since: since) { haveAllAnswered = false }
    guard haveAllAnswered || now >= since + limits.raft.electionTimeout else { return }
    leadership.membership = nil
    begin(call, change, since: since)
  }

  private func isRecorded(_ record: MemberRecord) -> Bool {
    machine.allMembers.contains { known in
      var known = known
      known.since = record.since
      return known == record
    }
  }

  /// Aborts the change because leadership was lost. A retry is harmless, because the incarnation or
  /// the name shows what was already done.
  mutating func abortMembershipChange(_ work: MembershipWork, _ leader: NodeID?) {
    switch work.stage {
    case .checkingVoters, .recording, .proposed:
      effects.append(.answer(work.call, .notLeader(leader)))
    case .appended: effects.append(.answer(work.call, .lost(hasKey: false)))
    }
  }

  // MARK: Records

  /// The maximum number of records of former members to keep.
  private static let formerMemberLimit = 256

  /// Copies changed addresses into the members' records, marks the records of former members as
  /// gone, and deletes the oldest of them beyond `formerMemberLimit`.
  private mutating func cleanUpRecords() {
    guard !leadership.tasksInProgress.contains(.members), !members.isJoint,
      raft.configuration.index <= raft.commitIndex,
      leadership.keptRecords?.index != raft.configuration.index
        || leadership.keptRecords?.records != machine.allMembers
    else { return }
    for var record in machine.allMembers {
      guard let member = members.member(record.node), member.address != record.address else {
        continue
      }
      record.address = member.address
      return proposeRecord(record, .members)
    }
    let left = machine.allMembers.first {
      !$0.isAnnounced && !$0.isGone && members.member($0.node) == nil
    }
    if var left {
      left.isGone = true
      return proposeRecord(left, .members)
    }
    let gone = machine.allMembers.filter(\.isGone)
    guard gone.count > Replica.formerMemberLimit, let oldest = gone.first else {
      leadership.keptRecords = (raft.configuration.index, machine.allMembers)
      return
    }
    propose(
      Command(CommandHeader(.setMember), body: MemberCommand(oldest, isRemoved: true).encoded()),
      .members)
  }
}
