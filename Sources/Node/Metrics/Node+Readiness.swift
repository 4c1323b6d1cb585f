import GRPC
import NIOCore
import StateMachine
import Units

/// What `/readyz` answers. A rolling restart stops the next node as soon as this one is ready, so a node
/// has to catch up first.
extension Node {
  enum CatchUp { case behind, asking, done }

  /// Nil if it is ready.
  var whyNotReady: String? {
    if isStopping { return "\(options.name) is stopping" }
    if let invalidCertificate { return invalidCertificate }
    guard hasJoined else { return "\(options.name) has not joined a cluster yet" }
    guard let leaderID else { return "\(options.name) knows no leader" }
    guard isServing else {
      return leaderID == id
        ? "\(options.name) is elected, and applies the log before it serves"
        : "\(options.name) cannot reach the leader, \(name(of: leaderID))"
    }
    if snapshots.isInstalling { return "\(options.name) is catching up from a snapshot" }
    return isLeading || metrics?.catchUp == .done ? nil : "\(options.name) is catching up"
  }

  /// Reads until it succeeds once. A linearizable read ends when this node has applied what the leader
  /// had committed.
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
