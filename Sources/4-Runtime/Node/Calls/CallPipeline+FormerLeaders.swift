import GRPC
import Messages
import NIOCore
import Units

/// Ends the calls that a former leader will not answer, and that cannot be sent to the new leader.
///
/// They cannot simply end when the leader changes. After a planned transfer the former leader still
/// answers them, and may take hours if a call waits for its execution. So this node checks the former
/// leader's health for as long as it has such calls there.
extension CallPipeline {
  /// Probes are counted instead of time, so that a stall of this node is not blamed on the other one.
  static let maxFailedProbes = 4

  private var probeInterval: TimeSpan { max(.milliseconds(500), node.options.electionTimeout) }

  func watchFormerLeader(_ former: NodeID) {
    if failedProbes.updateValue(0, forKey: former) == nil { keepProbing(former) }
  }

  private func keepProbing(_ former: NodeID) {
    let node = node
    guard node.end == nil, former != node.leaderID,
      forwardedCalls.values.contains(where: { $0.leader == former })
    else {
      failedProbes[former] = nil
      return
    }
    probe(former)
    node.turn.eventLoop.assumeIsolated().scheduleTask(in: .microseconds(probeInterval.microseconds))
    { [weak node] in node?.pipeline.keepProbing(former) }
  }

  /// Sends a health check, or ends the calls if too many have failed. A check counts as failed until
  /// it is answered.
  func probe(_ former: NodeID) {
    guard let failed = failedProbes[former] else { return }
    guard failed < CallPipeline.maxFailedProbes else {
      // `forwardEnded` reports the unknown outcome, or routes the call again if it was never sent.
      for pending in Array(forwardedCalls.values) where pending.leader == former {
        pending.upstream?.cancel()
      }
      return
    }
    failedProbes[former] = failed + 1
    node.peers.link(former)?.connectionForCalls().unary(
      Methods.Health.check.path, [],
      deadline: node.turn.now + probeInterval * Int64(CallPipeline.maxFailedProbes),
      waitForReady: false
    ) { [weak node] reply in
      let isServing = (try? Health.HealthCheckResponse(decoding: reply.message))?.status == .serving
      // A node that accepts no new calls, although the earlier ones are still open, is shutting down.
      // It ends those calls itself.
      let isDraining = reply.wasNotProcessed && reply.status.code == .unavailable
      if isServing || isDraining { node?.pipeline.failedProbes[former]? = 0 }
    }
  }
}
