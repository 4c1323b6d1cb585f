import GRPC
import Messages
import Units

/// A call that was forwarded to a leader.
final class ForwardedCall {
  let call: NodeCall
  let leader: NodeID
  var upstream: ClientCall?
  /// Set when the call is sent to another leader, so that a response from this one is ignored.
  var isAbandoned = false

  init(_ call: NodeCall, to leader: NodeID) {
    self.call = call
    self.leader = leader
  }
}

/// Forwards calls to the leader as bytes (decision 0004).
extension CallPipeline {
  func forward(_ call: NodeCall, to leader: NodeID) {
    guard let link = node.peers.link(leader) else { return wait(call) }
    if call.method.isStream { return passThrough(call, over: link) }
    // The closures below reach each other's call through this object, which lives until the call
    // ends.
    let pending = ForwardedCall(call, to: leader)
    forwardedCalls[ObjectIdentifier(pending)] = pending
    let upstream = link.connectionForCalls().unary(
      call.method.path, call.request, metadata: forwarded(call.metadata, for: call.requester),
      deadline: call.deadline, waitForReady: false
    ) { [unowned self] reply in
      forwardedCalls[ObjectIdentifier(pending)] = nil
      pending.upstream = nil
      if !pending.isAbandoned { forwardEnded(call, reply) }
    }
    pending.upstream = upstream
    call.onCancel { _ in upstream.cancel() }
  }

  private func forwardEnded(_ call: NodeCall, _ reply: Reply) {
    if call.isEnded { return call.release() }
    if call.method.isNewWork { noteForwardedWork(call, status: reply.status) }
    let outcome = reply.status.isOK ? nil : reply.trailers[Trailers.outcome]
    if (reply.isFromServer || reply.wasRefusedHere) && outcome == nil {
      let trailers = Trailers.withoutNodeFields(reply.trailers)
      return reply.status.isOK
        ? call.respond(reply.message, trailers: trailers)
        : call.finish(reply.status, trailers: trailers)
    }
    let hadNoEffect = outcome == "none" || reply.wasNotProcessed
    if hadNoEffect || call.mayRepeat { return wait(call) }
    call.failWithUnknownOutcome()
  }

  /// Handles a change or loss of the leader. Pending calls that are safe to retry are sent to the
  /// new leader, because a frozen or partitioned old leader would hold them until the caller's
  /// deadline. The other calls wait while the old leader is healthy.
  /// Streams that were proxied to an earlier leader are ended.
  func leaderChanged(to leader: NodeID?) {
    for stream in Array(passedStreams) where stream.leader != leader {
      stream.end(node.leaderChanged(to: leader))
    }
    guard let leader else { return }
    for pending in Array(forwardedCalls.values) where pending.leader != leader {
      guard pending.call.mayRepeat else {
        watchFormerLeader(pending.leader)
        continue
      }
      pending.isAbandoned = true
      pending.upstream?.cancel()
      wait(pending.call)
    }
  }
}
