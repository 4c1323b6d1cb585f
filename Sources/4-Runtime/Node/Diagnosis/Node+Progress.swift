import GRPC
import Logging
import Messages
import NIOCore
import Raft
import Replica
import Units

/// Reports a lack of progress to health checks and in the log. It reads only memory, so that it works
/// while the disk hangs.
extension Node {
  /// The reason why this node makes no progress, and what to do, or nil if it makes progress.
  public var progressProblem: String? {
    guard let replica = replicaBox?.status else { return nil }
    let (name, cause) = (options.name, ClusterMember.Impairment(replica.impairment))
    if cause != .unspecified { return "\(cause.problem(of: name)): \(cause.remedy(for: name))" }
    if replicaBox?.read({ $0.isBehind }) == true {
      return "\(name) is catching up with the leader: if this persists, \(stallAdvice)"
    }
    return stall(of: replica).map {
      "\(name) has applied none of its waiting log entries for \($0.exactText): \(stallAdvice)"
    }
  }

  private var stallAdvice: String {
    replicaBox?.read { $0.isStalled } == true
      ? "the leader must first convert the data of an earlier release; upgrade all nodes, and then wait"
      : "run 'clusterctl doctor' to find the cause"
  }

  func stall(of replica: ReplicaStatus) -> TimeSpan? {
    // Without a leader, entries are expected to wait, and the missing leader is reported instead.
    guard replica.leader != nil else { return nil }
    let syncTime = replica.impairment == nil ? replica.sustainedSyncTime : .zero
    return stallWatch.duration(applied: replica.applied, syncTime: syncTime, at: turn.now)?
      .truncated(to: .seconds(1))
  }

  /// Samples the replica once a second, which adds no work to any request.
  func watchProgress() {
    guard end == nil else { return peers.pulses.stopLoggingHangs() }
    // A turn shows the pulse thread that the loop is alive, even if the replica has set no timer.
    turn.atEnd {}
    if let replica = replicaBox?.status {
      stallWatch.sample(applied: replica.applied, last: replica.last, at: turn.now)
      let problem = progressProblem
      logImpairments(replica)
      logStall(replica)
      logSlowSyncs(replica)
      if exchange(&logged.progressProblem, with: problem) != problem { notifyListeners() }
    }
    turn.eventLoop.assumeIsolated().scheduleTask(in: .seconds(1)) { [weak self] in
      self?.watchProgress()
    }
  }

  private func logImpairments(_ replica: ReplicaStatus) {
    var current = replica.peerImpairments
    current[id] = replica.impairment
    for (node, impairment) in current where logged.impairments[node] != impairment {
      let (name, cause) = (name(of: node), ClusterMember.Impairment(impairment))
      logger.error(
        node == id ? "this node is impaired" : "a member is impaired",
        metadata: ["why": "\(cause.problem(of: name))", "what": "\(cause.remedy(for: name))"])
    }
    // Only a node itself reports its recovery, because a leader also forgets members that are down.
    if logged.impairments[id] != nil, current[id] == nil {
      logger.notice("this node is no longer impaired")
    }
    logged.impairments = current
  }

  private func logStall(_ replica: ReplicaStatus) {
    let isStalled = stall(of: replica) != nil
    guard isStalled != logged.isStalled else { return }
    logged.isStalled = isStalled
    guard let leader = replica.leader else { return }
    guard isStalled else { return logger.notice("log entries are being applied again") }
    logger.error(
      "no progress: log entries are waiting, but none are being applied",
      metadata: [
        "leader": "\(name(of: leader))", "last": "\(replica.last)",
        "committed": "\(replica.commit)", "applied": "\(replica.applied)",
        "what": "\(stallAdvice)",
      ])
  }

  private func logSlowSyncs(_ replica: ReplicaStatus) {
    guard replica.sustainedSyncTime > NodeStatus.slowSync, replica.impairment == nil,
      turn.now >= logged.nextSlowSyncs
    else { return }
    logged.nextSlowSyncs = turn.now + .minutes(10)
    logger.warning(
      "disk syncs are slow",
      metadata: [
        "ms": "\(replica.sustainedSyncTime.milliseconds)",
        "what": "check what else is using the disk (iostat -x 1)",
      ])
  }
}
