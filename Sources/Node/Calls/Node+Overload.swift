import GRPC
import Logging
import Messages
import NIOCore
import Replica
public import StateMachine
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

/// Carries out and reports the decisions to reject new work.
extension Node {
  /// Ends the call if the replica would reject its command because of overload, and returns whether it
  /// did. This saves decoding and checking the request.
  ///
  /// - Parameter header: builds the command's header, or returns nil if the call is invalid.
  public func rejectIfOverloaded(
    _ call: NodeCall, _ kind: CommandKind, header: () -> CommandHeader?
  ) -> Bool {
    guard kind.isNewWork, let replicaBox else { return false }
    let now = turn.now
    guard replicaBox.read({ $0.limitsNewWork(at: now) }) else { return false }
    var key: CommandHeader.Idempotency?
    if call.idempotencyKey != nil {
      guard let header = header() else { return false }
      key = header.idempotency
    }
    guard replicaBox.read({ $0.rejectsNewWork(key: key, at: now) }) else { return false }
    rejectAsOverloaded(call)
    return true
  }

  func rejectAsOverloaded(_ call: NodeCall) {
    countOverloadRejection()
    call.finish(.overloaded, trailers: Trailers.overloaded)
  }

  /// Looks for signs of overload in the response to new work that this node has forwarded. The leader
  /// may have rejected the call, or this node may be the bottleneck itself.
  func noteForwardedWork(_ call: NodeCall, status: Status) {
    let isSlow =
      pipeline.forwardedCalls.count > options.replica.overload.minWaiting && !call.isLong
      && turn.now - call.call.start > options.replica.overload.targetWait
    if isSlow || status == .overloaded { pipeline.intake.noteOverload(at: turn.now) }
  }

  /// The warning for the cluster's status, or nil if this node has not rejected new work recently.
  public var overloadWarning: String? {
    pipeline.overload.current.map { episode in
      """
      the cluster is overloaded: \(options.name) has rejected \(episode.rejected) of the calls that \
      submitted executions or events in the last \(Node.roundedUp(turn.now - episode.first)); \
      \(Node.overloadRemedy)
      """
    }
  }

  private static let overloadRemedy =
    "submit less work, use batches, or give the nodes more CPU or faster disks"

  private static func roundedUp(_ duration: TimeSpan) -> TimeSpan {
    .seconds(duration.milliseconds / 1_000 + 1)
  }

  func countOverloadRejection() {
    pipeline.intake.noteOverload(at: turn.now)
    guard pipeline.overload.count(at: turn.now) else { return }
    logger.warning(
      "the cluster is overloaded and is rejecting some new executions and events",
      metadata: [
        "waiting": "\(pipeline.unanswered.count + pipeline.forwardedCalls.count)",
        "meaning": "accepted work and schedules continue; if this lasts, \(Node.overloadRemedy)",
      ])
    awaitEndOfOverload()
  }

  private func awaitEndOfOverload() {
    turn.eventLoop.assumeIsolated().scheduleTask(in: .seconds(1)) { [weak self] in
      guard let self, end == nil else { return }
      guard let episode = pipeline.overload.popEnded(at: turn.now) else {
        return awaitEndOfOverload()
      }
      logger.info(
        "this node has stopped rejecting new work",
        metadata: [
          "rejected": "\(episode.rejected)",
          "duration": "\(Node.roundedUp(episode.last - episode.first))",
        ])
    }
  }
}
