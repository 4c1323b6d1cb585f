import GRPC
import Logging
import Messages
import NIOCore
import Queries
import Replica
import StateMachine
public import Units

/// Tracks workers that have free slots but request no work. Only the leader knows about them.
extension Node {
  public var idleWorkers: [(session: RecordID, name: String, span: TimeSpan)] {
    replicaBox?.read { $0.idleWorkers } ?? []
  }

  /// Unresponsive workers whose attempts are allowed to continue without contact.
  public var silentWorkers: [(session: RecordID, name: String, span: TimeSpan)] {
    replicaBox?.read { $0.silentWorkers } ?? []
  }

  /// Why workers cannot start attempts, by session.
  public var workerProblems: [RecordID: String] { sessions.problems }

  /// Records `Beat.problem`, without the control characters that could disturb a terminal.
  public func note(problem: String, of session: RecordID) {
    guard !problem.isEmpty, sessions.sinks[session] != nil else {
      sessions.problems[session] = nil
      return
    }
    let text = problem.prefix(bytes: 512).unicodeScalars
    sessions.problems[session] = String(text.filter { $0.properties.generalCategory != .control })
  }

  /// Whether any executions are waiting for a worker.
  public var hasPendingWork: Bool { totals?.queues.contains { $0.pending > 0 } ?? false }

  /// Logs a warning, once per worker, if a worker requests no work while executions are waiting.
  func watchWorkers() {
    guard end == nil else { return }
    let idle = hasPendingWork ? idleWorkers : []
    for worker in idle where !logged.idleWorkers.contains(worker.session) {
      logger.warning(
        """
        a worker has free slots but is not requesting work; check the worker's log for the \
        reason
        """,
        metadata: ["worker": "\(worker.name)", "for": "\(worker.span)"])
    }
    logged.idleWorkers = Set(idle.map { $0.session })
    turn.eventLoop.assumeIsolated().scheduleTask(in: .seconds(2)) { [weak self] in
      self?.watchWorkers()
    }
  }
}
