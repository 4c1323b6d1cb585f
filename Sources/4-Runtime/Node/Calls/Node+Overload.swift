import GRPC
import Logging
import NIOCore
import Units

/// Reports the rejections of new work in the status, the log and the metrics.
extension Node {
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

  /// Counts a call that this node's HTTP server has rejected.
  public func countOverloadRejection() {
    if pipeline.overload.count(at: turn.now) { overloadBegan() }
  }

  func overloadBegan() {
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
