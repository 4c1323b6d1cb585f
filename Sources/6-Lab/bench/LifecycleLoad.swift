import GRPC
import Messages
import Units

/// Closed-loop load that takes jobs from enqueue to completion: a client enqueues an execution, and
/// a worker in this process receives the lease and completes it immediately. The operation ends
/// when the completion is acknowledged. There is one worker per connection. Confined to one event
/// loop.
final class LifecycleLoad: Load {
  static let queue = "bench-life"
  static let handler = "bench"

  private struct Operation {
    var client: Int
    var since: Monotonic
  }

  private let turn: Turn
  private let connections: [ClientConnection]
  private let callers: [any Caller]
  private let path = Work.life.path
  private let request: Bytes
  private let clients: Int
  private(set) var meter = Meter()
  private var workers: [LifecycleWorker] = []
  /// Executions that were enqueued and are not completed yet.
  private var running: [RecordID: Operation] = [:]
  /// Executions that completed before their enqueue response arrived. This can happen because the
  /// two calls use different streams.
  private var early: Set<RecordID> = []
  private var isRunning = true
  private var open = 0
  private var onIdle: (() -> Void)?

  /// - Parameter request: an encoded `EnqueueRequest` for a job with the handler and queue above.
  init(
    turn: Turn, callers: [any Caller], connections: [ClientConnection], clients: Int, request: Bytes
  ) {
    self.turn = turn
    self.connections = connections
    self.callers = callers
    self.clients = clients
    self.request = request
  }

  /// Opens the workers' sessions. `body` is called when all are open, or with the first error.
  func open(_ body: @escaping (String?) -> Void) {
    var waiting = connections.count
    for (number, connection) in connections.enumerated() {
      let worker = LifecycleWorker(
        name: "bench-\(number)", queue: LifecycleLoad.queue, connection: connection,
        capacity: UInt32(max(256, clients * 2)))
      worker.onCompleted = { [unowned self] execution, error in completed(execution, error) }
      worker.onEnd = { [unowned self] status in
        guard isRunning || open > 0 else { return }
        meter.fail("a worker's stream ended: \(status)")
        halt()
      }
      workers.append(worker)
      worker.open { error in
        waiting -= 1
        if error != nil || waiting == 0 { body(error) }
      }
    }
  }

  func start() {
    for client in 0..<clients { begin(client) }
  }

  func measure(_ isOpen: Bool) { meter.isOpen = isOpen }

  func stop(_ body: @escaping () -> Void) {
    isRunning = false
    onIdle = body
    if open == 0 { idle() }
  }

  /// Sends credits, because a session expires if the node receives nothing from it.
  func keepAlive() {
    for worker in workers { worker.credit() }
  }

  private func begin(_ client: Int) {
    open += 1
    let since = turn.now
    callers[client % callers.count].call(path, request) { [self] result in
      guard let id = meter.execution(in: result) else { return end(client) }
      if early.remove(id) != nil {
        meter.record(turn.now - since)
        end(client)
      } else {
        running[id] = Operation(client: client, since: since)
      }
    }
  }

  private func completed(_ execution: RecordID, _ error: String?) {
    if let error { meter.fail("Complete: \(error)") }
    guard let operation = running.removeValue(forKey: execution) else {
      early.insert(execution)
      return
    }
    if error == nil { meter.record(turn.now - operation.since) }
    end(operation.client)
  }

  private func end(_ client: Int) {
    open -= 1
    if isRunning {
      if meter.errors > 10_000 { isRunning = false } else { return begin(client) }
    }
    if open == 0 { idle() }
  }

  /// Ends the run immediately, because operations in flight cannot finish without their worker.
  private func halt() {
    isRunning = false
    open = 0
    idle()
  }

  private func idle() {
    guard let body = onIdle else { return }
    onIdle = nil
    for worker in workers { worker.close() }
    body()
  }
}
