internal import GRPC
internal import NIOCore
internal import Node
internal import Synchronization

/// Runs network transfers off the event loop. The loop polls for their results, because a transfer may
/// outlive the loop and could then not call back into it.
final class BackgroundTasks<Outcome: Sendable> {
  private final class Results: Sendable {
    let outcomes = Mutex<[(id: UInt64, outcome: Outcome)]>([])
  }

  private let node: Node
  private let results = Results()
  private var running: [UInt64: (task: Task<Void, Never>, done: (Outcome) -> Void)] = [:]
  private var lastID: UInt64 = 0
  private var timer: Scheduled<Void>?

  init(_ node: Node) { self.node = node }

  var count: Int { running.count }

  func start(
    _ work: @escaping @Sendable () async -> Outcome, then done: @escaping (Outcome) -> Void
  ) {
    lastID += 1
    let task = Task { [results, id = lastID] in
      let outcome = await work()
      results.outcomes.withLock { $0.append((id, outcome)) }
    }
    running[lastID] = (task, done)
    setTimer()
  }

  func cancelAll() { for transfer in running.values { transfer.task.cancel() } }

  private func setTimer() {
    guard timer == nil, !running.isEmpty else { return }
    timer = node.turn.eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(10)) {
      [weak self] in
      self?.collect()
    }
  }

  private func collect() {
    timer = nil
    for (id, outcome) in results.outcomes.withLock({ exchange(&$0, with: []) }) {
      running.removeValue(forKey: id)?.done(outcome)
    }
    setTimer()
  }
}
