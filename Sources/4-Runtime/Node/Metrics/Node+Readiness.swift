import GRPC
import NIOCore
import Queries
import StateMachine
import Units

/// Determines the response of `/readyz`. A rolling restart stops the next node as soon as this one
/// is ready, so a node has to catch up first.
extension Node {
  enum CatchUp { case behind, asking, done }

  /// The reason why this node is not ready, or nil if it is.
  var whyNotReady: String? {
    if isStopping { return "\(options.name) is stopping" }
    if let invalidCertificate { return invalidCertificate }
    guard hasJoined else { return "\(options.name) has not joined a cluster yet" }
    if snapshots.isInstalling { return "\(options.name) is catching up from a snapshot" }
    if let progressProblem { return progressProblem }
    guard let leaderID else { return "\(options.name) has no leader" }
    guard isServing else {
      return leaderID == id
        ? "\(options.name) has been elected leader and is still applying the log"
        : "\(options.name) cannot reach the leader, \(name(of: leaderID))"
    }
    return isLeading || metrics?.catchUp == .done ? nil : "\(options.name) is catching up"
  }

  /// Retries a linearizable read until it succeeds. Such a read completes when this node has
  /// applied everything that the leader had committed.
  func awaitCatchUp() {
    guard let metrics, metrics.catchUp == .behind, end == nil, leaderID != nil else { return }
    metrics.catchUp = .asking
    query(Query(.barrier, []), for: nil) { [weak self] answer in
      if case .success = answer.result {
        metrics.catchUp = .done
        return
      }
      metrics.catchUp = .behind
      guard let self, end == nil else { return }
      turn.eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(200)) { [weak self] in
        self?.awaitCatchUp()
      }
    }
  }
}
