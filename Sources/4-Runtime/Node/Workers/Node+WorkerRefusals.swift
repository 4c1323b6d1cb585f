import GRPC
import Logging

extension Node {
  /// Logs why a worker may not open a session. The same reason is logged at most once a minute.
  public func logRefusedWorker(_ why: String) {
    guard logged.workerRefusals.isDue(why, at: turn.now, repeats: true) else { return }
    logged.workerRefusals.add(why, at: turn.now)
    logger.warning("rejected a worker", metadata: ["why": "\(why)"])
  }
}
