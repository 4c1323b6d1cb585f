import GRPC
import Logging
import Messages
import Raft
import Replica
public import Units

/// What this node knows of its cluster's leader.
struct KnownLeader {
  var term = Term.zero
  /// This node's own id if it leads.
  var id: NodeID?
  /// Whether this node leads and has applied the first entry of its term.
  var isThisNode = false
  /// When `id` last changed.
  var since: Monotonic
  /// A transfer of leadership that is under way.
  var transfer: Node.Transfer?
  /// Whether a connection with `id` has broken.
  var isDisconnected = false

  /// Why the node `own`, which knew this leader, knows none in `newTerm`.
  func whyLost(at own: NodeID, isVoter: Bool, newTerm: Term, timeout: TimeSpan) -> String {
    if id != own, isDisconnected { return "the connection with the leader broke" }
    if newTerm > term { return "an election has begun" }
    if id != own { return "the leader was silent for more than \(timeout)" }
    return isVoter ? "no majority answered for \(timeout)" : "this node is no voter any more"
  }
}

extension Node {
  public var term: Term { leadership.term }
  /// The leader that this node follows; its own id if it leads.
  public var leaderID: NodeID? { leadership.id }
  /// Whether this node leads and has applied the first entry of its term.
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
      logger.info("leading", metadata: ["term": "\(term)"])
      proposeInitialRecords()
    }
    checkTransfer()
    if before != leader || wasLeading != isLeading {
      turn.atEnd { [weak self] in self?.pipeline.routeWaiting() }
      notifyListeners()
    }
  }

  private func logLeader(after known: KnownLeader) {
    var metadata: Logger.Metadata = [
      "leader": "\(leaderID.map { name(of: $0) } ?? "none")", "term": "\(term)",
    ]
    if leaderID == nil {
      let why = known.whyLost(
        at: id, isVoter: configuration.configuration.isVoter(id), newTerm: term,
        timeout: options.replica.raft.electionTimeout)
      metadata["why"] = "\(why)"
    }
    logger.info("leader", metadata: metadata)
  }

  /// The newest connection to or from `peer` broke without a clean end.
  func connectionLost(_ peer: NodeID) {
    if peer == leaderID { leadership.isDisconnected = true }
    step(.connectionLost(peer))
  }
}

// MARK: Failures that name the leader

extension Node {
  func notLeader(_ leader: NodeID?) -> Failure {
    guard let leader else { return .noLeader("there is no leader") }
    var failure = Failure.noLeader("\(options.name) does not lead: \(name(of: leader)) does")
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
      "the leader changed: open the stream again; \(name(of: leader)) leads",
      metadata: [Failure.Entry("leader", name(of: leader))], retryAfter: .milliseconds(20))
    if let address = address(of: leader) {
      failure.metadata.append(Failure.Entry("leader_address", address))
    }
    return failure
  }

  /// Why a call has waited in vain.
  var whyNoLeader: String {
    guard let leader = leaderID else {
      let members = configuration.configuration
      let absent = members.members.filter { member in
        members.isVoter(member.id) && member.id != id
          && peers.link(member.id)?.isConnected != true
      }
      if absent.isEmpty { return "there is no leader: the voters are electing one" }
      return "there is no leader, and \(options.name) does not reach "
        + absent.map { "\(name(of: $0.id)) (\($0.id))" }.joined(separator: ", ")
        + ": without a majority of the voters nobody is elected"
    }
    return leader == id
      ? "\(options.name) has just been elected and cannot confirm its first entry yet"
      : "the leader, \(name(of: leader)), cannot be reached from \(options.name)"
  }
}
