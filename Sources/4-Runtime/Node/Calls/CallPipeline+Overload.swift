import GRPC
import Messages
import Replica
import Units

extension Status {
  static let overloaded = Status(Failure.overloaded)
}

extension Trailers {
  static let overloaded = {
    var trailers = Metadata()
    trailers.add(pushback, String(Failure.overloadDelay.milliseconds))
    return trailers
  }()
}

/// Rejects new work during an overload, before the request is decoded or forwarded (decision 0059).
extension CallPipeline {
  /// A larger request may belong in the replica's bulk lane, which is known only once it is decoded.
  private static let maxSmallRequest = 2 << 10

  /// Ends the call if this node's event loop or the leader's queue is full, and returns whether it did.
  func rejectIfOverloaded(_ call: NodeCall, by replica: ReplicaBox?) -> Bool {
    guard let replica else { return false }
    let now = call.method.turn.now
    let isTurnFull = intake.rejectsCall(inTurnAt: now)
    // A signed hook's key belongs to its signer, so only the replica can recognize a retry.
    let isQueueFull =
      !isTurnFull && replica.read { $0.limitsNewWork(at: now) }
      && call.request.count <= Self.maxSmallRequest
      && call.method.path != Methods.ModuleService.callHook.path
    guard isTurnFull || isQueueFull else { return false }
    // A retry of an accepted call gets that call's response.
    if let scope = call.keyScope {
      if replica.read({ $0.isKeyPending(scope) }) || possibleKeys(of: call) != nil { return false }
    }
    if !isTurnFull {
      replica.read { $0.rejectedNewWork(at: now) }
      intake.noteOverload(at: now)
    }
    if overload.count(at: now) { node.overloadBegan() }
    call.finish(.overloaded, trailers: Trailers.overloaded)
    return true
  }

  /// Looks for signs of overload in the response to new work that this node has forwarded. The leader
  /// may have rejected the call, or this node may be the bottleneck itself.
  func noteForwardedWork(_ call: NodeCall, status: Status) {
    let (limits, now) = (node.options.replica.overload, node.turn.now)
    if status == .overloaded { return intake.noteOverload(at: now) }
    guard !call.isLong else { return }
    let isSlow =
      forwardedCalls.count > limits.minWaiting && now - call.call.start > limits.targetWait
    intake.noteResponse(isSlow: isSlow, at: now)
  }
}
