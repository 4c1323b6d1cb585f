import GRPC
import Logging
import Messages
import Raft
import Replica
import StateMachine
public import Units

/// This node's view of the cluster's leader.
struct KnownLeader {
  var term = Term.zero
  /// The leader's ID, which is this node's own ID if it is the leader.
  var id: NodeID?
  /// Whether this node is the leader and has applied the first entry of its term.
  var isThisNode = false
  /// When `id` last changed.
  var since: Monotonic
  /// The leadership transfer in progress, if any.
  var transfer: Node.Transfer?
  /// Whether a connection to the leader has broken.
  var isDisconnected = false

  /// Explains why node `own` lost this leader and has none in `newTerm`.
  func whyLost(at own: NodeID, isVoter: Bool, newTerm: Term, timeout: TimeSpan) -> String {
    if id != own, isDisconnected { return "the connection to the leader was lost" }
    if newTerm > term { return "an election has started" }
    if id != own { return "no message from the leader for more than \(timeout)" }
    return isVoter
      ? "no response from a majority of the voters for \(timeout)"
      : "this node is no longer a voter"
  }
}

extension Node {
  public var term: Term { leadership.term }
  /// The leader that this node follows, or its own ID if it is the leader.
  public var leaderID: NodeID? { leadership.id }
  /// Whether this node is the leader and has applied the first entry of its term.
  public var isLeading: Bool { leadership.isThisNode }

  /// The address of the leader, if one is known.
  public var leaderAddress: String? {
    leaderID.flatMap { address(of: $0) }
  }

  func roleChanged(_ term: Term, leader: NodeID?, isLeading: Bool) {
    let known = leadership
    let before = leaderID
    let wasLeading = self.isLeading
    leadership.term = term
    leadership.id = leader
    leadership.isThisNode = isLeading
    updatePulseRole()
    pipeline.cachedTrailers = nil
    if before != leader {
      leadership.since = turn.now
      metrics?.leaderChanged(to: leader)
      awaitCatchUp()
      leadership.isDisconnected = false
      logLeader(after: known)
      pipeline.leaderChanged(to: leader)
    }
    if isLeading && !wasLeading {
      logger.info("this node is now leading the cluster", metadata: ["term": "\(term)"])
      proposeInitialRecords()
      checkElectionTimeout()
    }
    checkTransfer()
    pipeline.checkImpairment()
    if before != leader || wasLeading != isLeading {
      turn.atEnd { [weak self] in self?.pipeline.routeWaiting() }
      notifyListeners()
    }
  }

  /// Warns if a raised election timeout could outlast the workers' leases.
  private func checkElectionTimeout() {
    let timeout = options.electionTimeout
    guard timeout > Limits().electionTimeout,
      let ttl = replicaBox?.read({ $0.machine.settings.ttl }),
      ttl < timeout * 5
    else { return }
    logger.warning(
      "workers may stop their attempts during an election",
      metadata: [
        "why": "electionTimeout is \(timeout), but session_ttl is only \(ttl)",
        "what": "raise the cluster setting session_ttl to \(timeout * 5)",
      ])
  }

  private func logLeader(after known: KnownLeader) {
    var metadata: Logger.Metadata = [
      "leader": "\(leaderID.map { name(of: $0) } ?? "none")", "term": "\(term)",
    ]
    if leaderID == nil {
      let why = known.whyLost(
        at: id, isVoter: configuration.configuration.isVoter(id), newTerm: term,
        timeout: options.replica.raft.electionTimeout)
      let hasYielded = known.id == id && replicaBox?.read({ $0.impairment }) != nil
      metadata["why"] = hasYielded ? "this node made no progress as the leader" : "\(why)"
    }
    logger.info("leader changed", metadata: metadata)
  }

  /// Called when the latest connection to or from `peer` breaks without being closed cleanly.
  ///
  /// The peer is not suspected while its stream of pulses is open, because the death of a process breaks
  /// that stream too. A Raft connection alone also breaks if its receiver is too busy to read it for the
  /// TCP user timeout.
  func connectionLost(_ peer: NodeID) {
    guard peers.inboundPulses[peer] == nil else { return step(.peerUnreachable(peer)) }
    if peer == leaderID { leadership.isDisconnected = true }
    step(.connectionLost(peer))
  }
}

// MARK: Failures that name the leader

extension Node {
  func notLeader(_ leader: NodeID?) -> Failure {
    guard let leader else { return .noLeader("the cluster has no leader") }
    var failure = Failure.noLeader(
      "\(options.name) is not the leader: the leader is \(name(of: leader))")
    failure.metadata = [Failure.Entry("leader", name(of: leader))]
    if let address = address(of: leader) {
      failure.metadata.append(Failure.Entry("leader_address", address))
    }
    return failure
  }

  /// The failure that ends a stream after a leader change. It names the new leader and its address.
  func leaderChanged(to leader: NodeID?) -> Failure {
    guard let leader else { return .leaderLost }
    var failure = Failure(
      .unavailable, .leaderChanged,
      "the leader changed to \(name(of: leader)): open the stream again",
      metadata: [Failure.Entry("leader", name(of: leader))], retryAfter: .milliseconds(20))
    if let address = address(of: leader) {
      failure.metadata.append(Failure.Entry("leader_address", address))
    }
    return failure
  }

  /// Explains why a call timed out waiting for a leader.
  var whyNoLeader: String {
    guard let leader = leaderID else {
      let members = configuration.configuration
      let absent = members.members.map(\.id).filter {
        $0 != id && peers.link($0)?.isConnected != true
      }
      let syncTime = replicaBox?.status.syncTime ?? .zero
      return MissingLeader(node: id, configuration: members, absent: absent, syncTime: syncTime)
        .text { name(of: $0) }
    }
    return leader == id
      ? "\(options.name) has just been elected leader and has not committed its first entry yet"
      : "\(options.name) cannot reach the leader, \(name(of: leader))"
  }
}
