import GRPC
import Messages
import Raft
import Replica
import Units

/// Keeps clients from waiting for the state of an impaired follower. Plain reads go to the leader, and
/// other reads fail at once, so that their clients try another node.
extension CallPipeline {
  /// Called once per heartbeat interval and when the role changes, so that calls only test a flag.
  func checkImpairment() {
    let cause = node.replicaBox?.read { $0.impairment ?? ($0.isBehind ? .replication : nil) }
    let impairment = node.leaderID == node.id ? nil : cause
    guard impairment != followerImpairment else { return }
    followerImpairment = impairment
    divertReads(for: impairment)
  }

  func divertReads(for impairment: Impairment?) {
    // A slow event loop still completes reads, and would forward them no faster.
    readObstacle = impairment == .loop ? nil : impairment
    guard readObstacle != nil else { return }
    for pending in unanswered.removeAll(where: { $0.clientRead != nil }) {
      pending.complete(.failure(impairedFailure(mayRepeat: pending.clientRead == .repeatable)))
    }
    let proxied = Set(forwardedCalls.values.map(\.call.call))
    for call in directory.principals.flatMap({ $0.openCalls.values })
    where call.followsState && !proxied.contains(call.call) {
      call.call.refuse(Status(impairedFailure(mayRepeat: call.mayRepeat)))
    }
  }

  /// Whether a read of this node's state could hang. A stale read needs no new entries.
  func blocksReads(_ freshness: Freshness) -> Bool {
    guard let readObstacle else { return false }
    return readObstacle == .stateRead || freshness != .stale
  }

  /// Routes a call of a `.read` method while `readObstacle` is set.
  func routeImpairedRead(_ call: NodeCall) {
    if call.followsState { return call.fail(impairedFailure(mayRepeat: true)) }
    let forwards =
      call.method.isForwardable && blocksReads((try? Freshness(call.metadata)) ?? .linearizable)
    route(call, as: forwards ? .leader : .read)
  }

  func impairedFailure(mayRepeat: Bool) -> Failure {
    let cause =
      readObstacle == .replication
      ? "it lacks the leader's recent log entries" : "its disk is not responding in time"
    let text = "\(node.options.name) cannot serve reads because \(cause)"
    guard mayRepeat else {
      // Not UNAVAILABLE, on which clients would repeat the write.
      return Failure(
        .aborted, .notReady, "\(text), and the write may have taken effect: check on another node",
        metadata: [Failure.Entry("outcome", "unknown")])
    }
    return Failure(
      .unavailable, .notReady, "\(text): use another node", retryAfter: .milliseconds(50))
  }
}

extension NodeCall {
  /// Whether the call stays open to wait for changes of the state, unlike a download.
  fileprivate var followsState: Bool {
    isLong && method.kind != .leader && method.kind != .local
      && method.definition != Methods.MaintenanceService.saveSnapshot
      && method.definition != Methods.ModuleService.downloadBundle
  }
}
