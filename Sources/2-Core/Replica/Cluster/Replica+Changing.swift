import Messages
import Queries
import Raft
import StateMachine
import Units

/// Membership changes that an operator requests. They are fully validated before anything is
/// written.
extension Replica {
  mutating func changeMembers(_ call: CallID, _ change: MembershipChange) {
    do throws(Failure) {
      guard isLeader else {
        return effects.append(.answer(call, .notLeader(raft.leader)))
      }
      if isDone(change.kind) { return succeed(call) }
      if let wanted = change.basedOn, wanted != raft.configuration.index {
        throw Failure(
          .aborted, .versionMismatch,
          """
          the membership has changed: the current configuration index is \
          \(raft.configuration.index), not \(wanted); list the members again and retry; nothing \
          was changed
          """,
          metadata: [Failure.Entry("configuration_index", "\(raft.configuration.index)")])
      }
      try checkCanChange()
      guard let leaving = change.kind.leavingVoter, members.isVoter(leaving) else {
        return begin(call, change, since: .zero)
      }
      leadership.membership = MembershipWork(
        call: call, kind: .change, stage: .checkingVoters(change, since: now))
    } catch {
      effects.append(.answer(call, failure(error)))
    }
  }

  /// - Parameter since: Only voters that have responded since this time count.
  mutating func begin(_ call: CallID, _ change: MembershipChange, since: Monotonic) {
    do throws(Failure) {
      switch try plan(change.kind, since) {
      case .members(let voters, let learners):
        if change.isDryRun { return succeed(call) }
        leadership.membership = MembershipWork(
          call: call, kind: .change, stage: .proposed(ProposalID(0)))
        proposeMembers(voters: voters, learners: learners)
      case .record(let record):
        if change.isDryRun { return succeed(call) }
        leadership.membership = MembershipWork(
          call: call, kind: .announce, stage: .recording(record))
        proposeRecord(record)
      case .forget(let record):
        if change.isDryRun { return succeed(call) }
        // No node has been given this number. The record is kept so that the number is not assigned
        // again.
        var gone = record
        gone.isGone = true
        gone.incarnation = Incarnation(.max)
        leadership.membership = MembershipWork(
          call: call, kind: .announce, stage: .recording(gone))
        proposeRecord(gone)
      }
    } catch {
      effects.append(.answer(call, failure(error)))
    }
  }

  private mutating func succeed(_ call: CallID) {
    effects.append(.answer(call, .success([], at: machine.index, machine.term)))
  }

  private enum Plan {
    case members(voters: [Member], learners: [Learner])
    case record(MemberRecord)
    case forget(MemberRecord)
  }

  /// Whether an earlier attempt, whose response was lost, has already made the change.
  private func isDone(_ kind: MembershipChange.Kind) -> Bool {
    guard leadership.isReady, !members.isJoint, raft.configuration.index <= raft.commitIndex else {
      return false
    }
    switch kind {
    case .remove(let node):
      return members.member(node) == nil
        && machine.allMembers.contains { $0.node == node && !$0.isAnnounced }
    case .replace(let old, let newcomer): return isInProgress(old, newcomer)
    case .announce(let newcomer):
      return member(named: newcomer.name).map { $0.address == newcomer.address } ?? false
    case .move(let node, let address): return members.member(node)?.address == address
    case .promote: return false
    }
  }

  /// Whether the replacement is complete, or will complete without another request.
  private func isInProgress(_ old: NodeID, _ newcomer: MembershipChange.Announcement) -> Bool {
    if let known = member(named: newcomer.name), known.id != old {
      if members.isVoter(known.id) { return members.member(old) == nil }
      return members.learners.contains {
        $0.member.id == known.id && $0.promotes && $0.replaces == old
      }
    }
    return announced(named: newcomer.name).map {
      $0.replaces == old && $0.address == newcomer.address && $0.promotes
    } ?? false
  }

  private func plan(
    _ kind: MembershipChange.Kind, _ since: Monotonic
  ) throws(Failure) -> Plan {
    switch kind {
    case .promote(let node): try promotion(of: node)
    case .remove(let node): try removal(of: node, since)
    case .announce(let newcomer): .record(try record(for: newcomer, replaces: nil))
    case .replace(let old, let newcomer): try replacement(of: old, newcomer, since)
    case .move(let node, let address): try move(of: node, to: address)
    }
  }

  /// The voters stay the same, so the change is a single entry.
  private func move(of node: NodeID, to address: String) throws(Failure) -> Plan {
    try Replica.check(address: address)
    guard members.member(node) != nil else { throw unknown(node, "member") }
    var (voters, learners) = (members.voters, members.learners)
    for index in voters.indices where voters[index].id == node { voters[index].address = address }
    for index in learners.indices where learners[index].member.id == node {
      learners[index].member.address = address
    }
    return .members(voters: voters, learners: learners)
  }

  private func promotion(of node: NodeID) throws(Failure) -> Plan {
    guard let learner = members.learners.first(where: { $0.member.id == node }) else {
      if members.isVoter(node) {
        throw Failure(
          .notFound, .memberUnknown,
          "\(label(node)) is already a voter, not a learner")
      }
      if machine.allMembers.contains(where: { $0.node == node && $0.isAnnounced }) {
        throw .atRisk(
          """
          \(label(node)) has been announced but has not joined yet: start the node, which then \
          becomes a voter automatically unless it was announced as a learner
          """)
      }
      throw unknown(node, "learner")
    }
    guard let peer = raft.peers.first(where: { $0.id == node }), peer.isActive else {
      throw .atRisk(
        """
        \(label(node)) is not responding, and promoting it would reduce the cluster's fault \
        tolerance
        """)
    }
    let lag = raft.commitIndex.rawValue - min(raft.commitIndex.rawValue, peer.match.rawValue)
    guard peer.replication == .replicate, lag <= UInt64(limits.raft.catchUpEntries) else {
      throw .atRisk(
        """
        \(label(node)) is \(lag) entries behind: wait until it has caught up, and then promote \
        it
        """)
    }
    let voters = members.voters.filter { $0.id != learner.replaces } + [learner.member]
    return .members(
      voters: voters, learners: members.learners.filter { $0.member.id != node })
  }

  private func removal(of node: NodeID, _ since: Monotonic) throws(Failure) -> Plan {
    guard members.member(node) != nil else {
      if let record = machine.allMembers.first(where: { $0.node == node && $0.isAnnounced }) {
        return .forget(record)
      }
      throw unknown(node, "member")
    }
    let voters = members.voters.filter { $0.id != node }
    if members.isVoter(node) { try checkQuorum(of: voters, without: node, since: since) }
    var learners = members.learners.filter { $0.member.id != node }
    for index in learners.indices where learners[index].replaces == node {
      learners[index].replaces = nil
    }
    return .members(voters: voters, learners: learners)
  }

  private func replacement(
    of old: NodeID, _ newcomer: MembershipChange.Announcement, _ since: Monotonic
  ) throws(Failure) -> Plan {
    guard members.isVoter(old) else { throw unknown(old, "voter") }
    try checkQuorum(
      of: members.voters.filter { $0.id != old }, without: old, since: since)
    guard let known = member(named: newcomer.name), known.id != old else {
      return .record(try record(for: newcomer, replaces: old))
    }
    guard let index = members.learners.firstIndex(where: { $0.member.id == known.id }) else {
      throw Failure(
        .failedPrecondition, .alreadyExists,
        "\(label(known.id)) is already a voter: remove \(label(old)) instead of replacing it")
    }
    var learners = members.learners
    if learners[index].replaces != old { try checkUnreplaced(old) }
    learners[index].promotes = true
    learners[index].replaces = old
    return .members(voters: members.voters, learners: learners)
  }

  /// Returns the record for a node that is expected to join. A node that was announced before keeps
  /// its number.
  private func record(
    for newcomer: MembershipChange.Announcement, replaces old: NodeID?
  ) throws(Failure) -> MemberRecord {
    try Replica.check(name: newcomer.name)
    try Replica.check(address: newcomer.address)
    try checkRoom()
    if let old { try checkUnreplaced(old) }
    if let known = member(named: newcomer.name), known.id != old {
      throw Failure(
        .alreadyExists, .alreadyExists,
        """
        \(label(known.id)) at \(known.address) is already a member: choose another name, or \
        replace that member
        """)
    }
    if let other = members.members.first(where: {
      $0.address == newcomer.address && $0.id != old
    }) {
      throw Failure(
        .alreadyExists, .alreadyExists,
        """
        the address \(newcomer.address) is already used by \(label(other.id)): choose another \
        address
        """)
    }
    let node = announced(named: newcomer.name)?.node ?? NodeID(1 + highestNode)
    return MemberRecord(
      node: node, name: newcomer.name, address: newcomer.address, promotes: newcomer.promotes,
      replaces: old)
  }

  private func unknown(_ node: NodeID, _ what: String) -> Failure {
    Failure(
      .notFound, .memberUnknown,
      "\(label(node)) is not a \(what) of this cluster; the members are "
        + members.members.map { label($0.id) }.joined(separator: ", "))
  }
}
