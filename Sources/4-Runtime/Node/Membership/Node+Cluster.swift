import Certificates
import Files
import GRPC
import Logging
public import Messages
import NIOCore
import Raft
import Replica
import StateMachine
public import Units

/// Membership changes and transfers of leadership.
extension Node {
  /// Changes the membership. Call this on the leader. `completion` receives empty bytes once the
  /// change is complete, or for a replacement once it has started. A leader that is to be removed
  /// transfers leadership first.
  ///
  /// - Parameter basedOn: the index of the configuration that the caller saw, or nil to accept any.
  /// - Parameter isDryRun: checks the change without making it.
  public func changeMembers(
    _ change: MemberChange, basedOn: LogIndex?, isDryRun: Bool, for call: NodeCall,
    completion: @escaping NodeCompletion
  ) {
    let kind: MembershipChange.Kind =
      switch change {
      case .announce(let name, let address, let promotes):
        .announce(.init(name: name, address: address, promotes: promotes))
      case .promote(let node): .promote(node)
      case .remove(let node): .remove(node)
      case .replace(let old, let name, let address):
        .replace(old: old, newcomer: .init(name: name, address: address))
      case .move(let node, let address): .move(node, to: address.description)
      }
    let begin = { [unowned self] in
      guard let id = reserveCallID(completion, call) else { return }
      step(.changeMembers(id, MembershipChange(kind, basedOn: basedOn, isDryRun: isDryRun)))
    }
    if case .move(let node, let address) = change {
      return checkMove(of: node, to: address) { failure in
        if let failure { completion(.failure(failure)) } else { begin() }
      }
    }
    guard case .remove(id) = change, !isDryRun, configuration.configuration.voters.count > 1 else {
      return begin()
    }
    // The leader itself is being removed. A dry run comes first, so that it does not transfer
    // leadership for a change that would be rejected.
    let checked: NodeCompletion = { [unowned self] answer in
      guard case .success = answer.result else { return completion(answer) }
      logger.notice("transferring leadership before being removed from the cluster")
      transferLeadership(to: nil) { [unowned self] answer in
        guard case .success = answer.result else { return completion(answer) }
        // The new leader performs the removal.
        pipeline.route(call)
      }
    }
    guard let callID = reserveCallID(checked, call) else { return }
    step(.changeMembers(callID, MembershipChange(kind, basedOn: basedOn, isDryRun: true)))
  }

  /// Returns the node named `text`: a member, an announced node, or the last node that had the
  /// name. `#4` selects a node by its ID, even if that ID is unknown.
  public func member(named text: String) -> NodeID? {
    if let id = NodeID(text: text) { return id }
    let named = records.filter { $0.name == text }
    let present = named.last { configuration.configuration.member($0.node) != nil }
    return (present ?? named.last { $0.isAnnounced } ?? named.last)?.node
      ?? (text == options.name && hasJoined ? id : nil)
  }

  /// A leadership transfer in progress.
  struct Transfer {
    var completion: NodeCompletion
    var startTerm: Term
  }

  /// Transfers leadership to `target`, or by default to the voter with the most recent log. Call
  /// this on the leader. Completes when another node is the leader, or fails after two seconds, two
  /// election timeouts or five syncs of the log, whichever is longest.
  public func transferLeadership(to target: NodeID?, completion: @escaping NodeCompletion) {
    if target == id, isLeading {
      if let transfer = leadership.transfer {
        leadership.transfer = nil
        step(.transferLeadership(to: target))
        transfer.completion(
          .failure(
            Failure(
              .aborted, .changeInProgress,
              "the transfer was cancelled: \(name(of: id)) remains the leader")))
      }
      let position = appliedPosition
      return turn.atEnd { completion(NodeAnswer(.success([]), at: position)) }
    }
    if let failure = transferFailure(to: target) {
      return turn.atEnd { completion(.failure(failure)) }
    }
    let began = term
    leadership.transfer = Transfer(completion: completion, startTerm: began)
    step(.transferLeadership(to: target))
    let syncTime = min(replicaBox?.read { $0.raft.syncTime } ?? .zero, .seconds(2))
    let timeout = max(.seconds(2), options.electionTimeout * 2, syncTime * 5)
    turn.eventLoop.assumeIsolated().scheduleTask(in: .microseconds(timeout.microseconds)) {
      [weak self] in
      // The timeout does not apply to a transfer of a later term.
      guard let self, let transfer = leadership.transfer, transfer.startTerm == began else {
        return
      }
      leadership.transfer = nil
      transfer.completion(
        .failure(
          Failure(
            .deadlineExceeded, .quorumAtRisk,
            """
            no other voter took over leadership within \(timeout): check that the other voters are \
            running and have caught up
            """)))
    }
  }

  private func transferFailure(to target: NodeID?) -> Failure? {
    guard isLeading else { return notLeader(leaderID) }
    guard leadership.transfer == nil else {
      return Failure(
        .aborted, .changeInProgress, "a leadership transfer is already in progress",
        retryAfter: .seconds(1))
    }
    let voters = configuration.configuration.voters.map(\.id).filter { $0 != id }
    guard let target else {
      guard voters.isEmpty else { return nil }
      return Failure(
        .failedPrecondition, .quorumAtRisk,
        "cannot transfer leadership: \(name(of: id)) is the only voter")
    }
    guard voters.contains(target) else {
      let others = voters.map { name(of: $0) }.joined(separator: ", ")
      return Failure(
        .failedPrecondition, .memberUnknown,
        "cannot transfer leadership to \(name(of: target)) because it is not a voter; "
          + (others.isEmpty
            ? "\(options.name) is the only voter" : "the other voters are \(others)"))
    }
    guard peers.link(target)?.isConnected == true else {
      return Failure(
        .failedPrecondition, .quorumAtRisk,
        """
        cannot transfer leadership to \(name(of: target)) because it is not responding; \
        \(options.name) remains the leader
        """)
    }
    return nil
  }

  func checkTransfer() {
    guard let transfer = leadership.transfer, let leaderID, leaderID != id,
      term > transfer.startTerm
    else { return }
    leadership.transfer = nil
    transfer.completion(NodeAnswer(.success([]), at: appliedPosition))
  }

  /// Calls a method on another member on behalf of `call`, for example to gather every node's
  /// status. The new call is marked as forwarded, so that the member handles it itself.
  /// `completion` receives a failure if the member cannot be reached.
  public func callMember(
    _ member: NodeID, _ method: Messages.Method, _ request: Bytes, for call: NodeCall,
    deadline: Monotonic, completion: @escaping (Result<Bytes, Failure>) -> Void
  ) {
    guard let link = peers.link(member), link.isReachable else {
      let why = "\(name(of: member)) cannot be reached from \(options.name)"
      return turn.atEnd { completion(.failure(Failure(.unavailable, .notReady, why))) }
    }
    let name = name(of: member)
    link.connectionForCalls().unary(
      method.path, request, metadata: pipeline.forwarded(Metadata(), for: call.requester),
      deadline: deadline
    ) { reply in
      if reply.status.isOK { return completion(.success(reply.message)) }
      completion(.failure(Failure(.unavailable, .notReady, "\(name): \(reply.status)")))
    }
  }

  /// Returns this node's view of itself and its cluster. O(members).
  public func status() -> NodeStatus {
    let now = turn.now
    let replica = replicaBox?.status
    let role: NodeStatus.Role =
      switch replica?.role {
      case nil: .joining
      case .leader: .leader
      case .candidate, .preCandidate: .candidate
      case .follower: configuration.configuration.isVoter(id) ? .follower : .learner
      }
    return NodeStatus(
      cluster: cluster, node: id, name: options.name, incarnation: incarnation,
      address: address.description, version: options.version, role: role,
      term: replica?.term ?? .zero, leader: replica?.leader, leaderFor: now - leadership.since,
      isReady: isLeading, isDraining: isStopping, uptime: now - started,
      firstIndex: replica?.base.next() ?? .zero, lastIndex: replica?.last ?? .zero,
      commitIndex: replica?.commit ?? .zero, appliedIndex: replica?.applied ?? .zero,
      persistedIndex: replica?.persisted ?? .zero, time: replica?.time ?? .epoch,
      digest: replica?.digest ?? .zero, clockOffset: replica?.clockOffset,
      logBytes: maintenance.usage.log, stateBytes: maintenance.usage.state,
      freeBytes: maintenance.gauge.free,
      disk: maintenance.gauge.level, workerSlots: options.workerSlots,
      attachedSessions: replica?.attachedSessions ?? 0,
      waitingCalls: (replica?.waitingCalls ?? 0) + pipeline.waiting.count,
      slowTurns: turnStatistics.slowTurns,
      maxTurn: turnStatistics.longest, slowTurnCauses: turnStatistics.frequent,
      changeInProgress: isChangingMembers,
      configurationIndex: configuration.index,
      members: configuration.configuration.members.map { status(of: $0, replica) },
      announced: announced,
      isDisputed: replica?.isDisputed ?? false, certificateEnd: certificateEnd,
      certificates: certificatesInUse, transport: transport,
      certificateProblem: certificates?.problem?.description,
      certificateWarnings: certificateWarnings, syncTime: replica?.sustainedSyncTime ?? .zero,
      stall: role == .leader ? replica.flatMap(stall(of:)) : nil)
  }

  private var announced: [MemberStatus] {
    records.filter { $0.isAnnounced && configuration.configuration.member($0.node) == nil }.map {
      MemberStatus(
        id: $0.node, name: $0.name, address: $0.address, incarnation: $0.incarnation,
        role: .announced(promotes: $0.promotes), replaces: $0.replaces, isConnected: false,
        match: .zero, silence: nil, snapshotPercent: nil, roundTrip: nil, agreed: .zero,
        since: $0.since)
    }
  }

  private func status(of member: Member, _ replica: ReplicaStatus?) -> MemberStatus {
    let all = configuration.configuration
    let learner = all.learners.first { $0.member.id == member.id }
    let role: MemberStatus.Role =
      if let learner {
        .learner(promotes: learner.promotes)
      } else if all.voters.contains(where: { $0.id == member.id }) {
        .voter
      } else {
        .leaving
      }
    let record = records.first { $0.node == member.id }
    let peer = replica?.peers.first { $0.id == member.id }
    let isSelf = member.id == id
    return MemberStatus(
      id: member.id, name: record?.name ?? (isSelf ? options.name : ""),
      address: member.address, incarnation: member.incarnation, role: role,
      replaces: learner?.replaces,
      isConnected: isSelf || peers.link(member.id)?.isConnected == true,
      connectFailure: peers.link(member.id).flatMap { connectFailure(of: $0) },
      match: isSelf ? replica?.persisted ?? .zero : isLeading ? peer?.match ?? .zero : .zero,
      silence: isSelf || !isLeading ? nil : replicaBox?.read { $0.silence(of: member.id) },
      snapshotPercent: snapshots.senders[member.id]?.percent, roundTrip: peer?.roundTrip,
      agreed: replicaBox?.read { $0.agreement(of: member.id) } ?? .zero,
      since: record?.since ?? .epoch,
      impairment: .init(isSelf ? replica?.impairment : replica?.peerImpairments[member.id]),
      remaining: snapshots.senders[member.id]?.countdown.remaining(at: turn.now)
        ?? replicaBox?.read { $0.catchUpTime(of: member.id) }, move: move(of: member))
  }
}

/// The disk space that the log and the state use, measured every few seconds off the event loop.
struct DiskUsage: Hashable, Sendable {
  var log = ByteCount.zero
  var state = ByteCount.zero
  /// The bytes of snapshots that have been received but not installed.
  var incoming: UInt64 = 0

  /// Walks the directories; may block.
  init(measuring path: String) {
    log = ByteCount(Files.size(below: path + "/log"))
    state = ByteCount(Files.size(below: path + "/state"))
    for name in Files.names(in: path + "/snapshots") where name.hasPrefix("incoming-") {
      incoming += Files.size(below: path + "/snapshots/" + name)
    }
  }

  init() {}
}
