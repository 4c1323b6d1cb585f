import GRPC
import Logging
import Messages
import NIOCore
import Replica
import StateMachine
public import Units

/// Workers that have free slots but ask for no work. Only the leader knows them.
extension Node {
  public var idleWorkers: [(session: RecordID, name: String, span: TimeSpan)] {
    replicaBox?.read { $0.idleWorkers } ?? []
  }

  /// Silent workers whose attempts may go on without contact.
  public var silentWorkers: [(session: RecordID, name: String, span: TimeSpan)] {
    replicaBox?.read { $0.silentWorkers } ?? []
  }

  /// Whether executions wait for a worker.
  public var hasPendingWork: Bool { totals?.queues.contains { $0.pending > 0 } ?? false }

  /// Logs each worker once that asks for no work while some is waiting.
  func watchWorkers() {
    guard end == nil else { return }
    let idle = hasPendingWork ? idleWorkers : []
    for worker in idle where !logged.idleWorkers.contains(worker.session) {
      logger.warning(
        "a worker has room and asks for no work: its own log says why",
        metadata: ["worker": "\(worker.name)", "for": "\(worker.span)"])
    }
    logged.idleWorkers = Set(idle.map { $0.session })
    turn.eventLoop.assumeIsolated().scheduleTask(in: .seconds(2)) { [weak self] in
      self?.watchWorkers()
    }
  }
}
