import Messages
import Queries
import Raft
import StateMachine
import Units

/// Handles nodes with an empty data directory that ask to join.
///
/// All checks that can reject a join run before anything is written, and an assigned number is
/// found again by its node's incarnation. A rejected join therefore does not use up a number.
extension Replica {
  mutating func join(_ call: CallID, _ request: NodeJoinRequest) {
    do throws(Failure) {
      guard isLeader else {
        return effects.append(.answer(call, .notLeader(raft.leader)))
      }
      // An uncommitted configuration may be rolled back, so a node is told its number only after
      // the commit.
      try checkCanChange()
      if let refusal = refusal(ofVersion: request.knownVersion) { throw refusal }
      guard !leadership.tasksInProgress.contains(.version) else {
        throw .notYet(.notReady, "the cluster is upgrading its machine version: try again")
      }
      try check(request)
      if let known = members.members.first(where: {
        $0.incarnation == request.incarnation && $0.address == request.address
      }) {
        return effects.append(.joined(call, known.id))
      }
      try checkRoom()
      if let known = members.members.first(where: { $0.incarnation == request.incarnation }) {
        throw Failure(
          .failedPrecondition, .fieldInvalid,
          """
          this data directory belongs to \(label(known.id)) at \(known.address), but the node's \
          address is \(request.address): start the node at its old address, or with an empty \
          directory
          """)
      }
      let (record, old) = try assignment(for: request)
      let member = Member(
        id: record.node, incarnation: request.incarnation, address: request.address)
      let replaced = old.flatMap { voter(leftBy: $0.id) }
      if let replaced { try checkUnreplaced(replaced, but: old?.id) }
      leadership.membership = MembershipWork(
        call: call,
        kind: .join(
          learner: Learner(member, promotes: record.promotes, replaces: replaced),
          leaving: old.flatMap { members.isVoter($0.id) ? nil : $0.id }),
        stage: .recording(record))
      proposeRecord(record)
    } catch {
      effects.append(.answer(call, failure(error)))
    }
  }

  /// Returns the voter to be replaced if `node` is gone. That is `node` itself or, if `node` is a
  /// learner that was lost too, the voter that it was meant to replace.
  private func voter(leftBy node: NodeID) -> NodeID? {
    if members.isVoter(node) { return node }
    let replacement = members.learners.first { $0.member.id == node }
    return replacement?.replaces.flatMap { members.isVoter($0) ? $0 : nil }
  }

  /// Returns the record under which the node joins, and the member that it replaces.
  private func assignment(for request: NodeJoinRequest) throws(Failure) -> (
    MemberRecord, old: Member?
  ) {
    // An earlier leader assigned a number but could not finish. The node never learned the number,
    // or it would not ask again.
    if var assigned = machine.allMembers.first(where: {
      $0.incarnation == request.incarnation && $0.name == request.name
        && members.member($0.node) == nil
    }) {
      assigned.isGone = false
      assigned.address = request.address
      return (assigned, try oldMember(assigned.replaces))
    }
    if var record = announced(named: request.name) {
      guard record.address == request.address else {
        throw Failure(
          .failedPrecondition, .nameInvalid,
          """
          '\(request.name)' was announced with the address \(record.address), but this node's \
          address is \(request.address): start the node at the announced address, or announce \
          it again
          """)
      }
      record.incarnation = request.incarnation
      return (record, try oldMember(record.replaces))
    }
    let old = member(named: request.name)
    if let old { try checkReplaces(old, request) }
    return (
      MemberRecord(
        node: NodeID(1 + highestNode), name: request.name, address: request.address,
        incarnation: request.incarnation, replaces: old?.id), old
    )
  }

  /// Checks the replaced member again. It was checked when the replacement was requested, but it
  /// may have left since then, or other voters may have failed.
  private func oldMember(_ node: NodeID?) throws(Failure) -> Member? {
    guard let old = node.flatMap({ members.member($0) }) else { return nil }
    if members.isVoter(old.id) {
      try checkQuorum(of: members.voters.filter { $0.id != old.id }, without: old.id)
    }
    return old
  }

  private func check(_ request: NodeJoinRequest) throws(Failure) {
    try Replica.check(name: request.name)
    try Replica.check(address: request.address)
  }

  func checkRoom() throws(Failure) {
    guard members.members.count < Configuration.memberLimit, machine.allMembers.count < 990 else {
      throw Failure(
        .resourceExhausted, .quotaExceeded,
        """
        the cluster has reached its member limit (\(members.members.count) members and \
        \(machine.allMembers.count) member records)
        """
      )
    }
  }

  static func check(name: String) throws(Failure) {
    let bytes = Array(name.utf8)
    guard (1...128).contains(bytes.count), bytes.allSatisfy({ (0x21...0x7E).contains($0) }),
      bytes.first != UInt8(ascii: "#")
    else {
      throw .field(
        "name", .nameInvalid,
        """
        a node name must have 1 to 128 printable ASCII characters, contain no spaces, and not \
        begin with #
        """
      )
    }
  }

  static func check(address: String) throws(Failure) {
    guard (1...Configuration.addressLimit).contains(address.utf8.count) else {
      throw .field(
        "address", .fieldInvalid, "an address must be 1 to \(Configuration.addressLimit) bytes long"
      )
    }
  }

  /// Checks a join under the name of a member that has a different data directory. Either that
  /// member was wiped, or this is a different node.
  private func checkReplaces(_ old: Member, _ request: NodeJoinRequest) throws(Failure) {
    guard request.isProved else {
      throw Failure(
        .permissionDenied, .permissionDenied,
        """
        \(label(old.id)) is already a member with a different data directory: to replace it, \
        this node needs a certificate with that name, or an operator must first run 'clusterctl \
        member remove \(request.name)'
        """)
    }
    guard old.id != identity.node else {
      throw Failure(
        .failedPrecondition, .nameInvalid,
        """
        \(label(old.id)) is the current leader and has a different data directory: choose \
        another name, because two nodes cannot share one
        """)
    }
    let silence = leadership.silence(of: old.id, at: now)
    guard silence >= limits.replaceAfter else {
      throw .notYet(
        .quorumAtRisk,
        """
        \(label(old.id)) was active \(silence) ago with a different data directory, and can \
        only be replaced after \(limits.replaceAfter) of silence
        """)
    }
    guard let voter = voter(leftBy: old.id) else { return }
    try checkUnreplaced(voter, but: old.id)
    // Require a majority of all voters, including the lost one, because it may be the only one that
    // has seen a vote.
    let healthy = raft.peers.count { peer in
      peer.isVoter && peer.id != voter && peer.isActive
        && peer.match.advanced(by: limits.raft.catchUpEntries) >= raft.commitIndex
    }
    guard healthy > members.voters.count / 2 else {
      throw .notYet(
        .quorumAtRisk,
        """
        cannot replace \(label(voter)) until a majority of the voters is responding and has \
        caught up (currently \(healthy) of \(members.voters.count))
        """)
    }
  }

  /// - Parameter leaving: A learner that is about to leave and therefore does not count.
  func checkUnreplaced(_ old: NodeID, but leaving: NodeID? = nil) throws(Failure) {
    let other = members.learners.first { $0.replaces == old && $0.member.id != leaving }
    guard let other else { return }
    throw .notYet(
      .changeInProgress,
      """
      \(label(old)) is already being replaced by \(label(other.member.id)): remove that \
      replacement first
      """)
  }
}
