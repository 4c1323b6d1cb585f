internal import GRPC
internal import Messages
internal import NIOCore
internal import Node
internal import Notices
internal import StateMachine
internal import Synchronization
internal import Units

/// Makes single tries off the event loop. The loop collects their results, because a transfer may outlive
/// the loop and could then not call it.
final class NoticeTransfers {
  private final class Results: Sendable {
    let outcomes = Mutex<[(id: UInt64, outcome: SendOutcome)]>([])
  }

  private let node: Node
  private let sender = NoticeSender()
  private let results = Results()
  private var running: [UInt64: (task: Task<Void, Never>, done: (SendFailure?) -> Void)] = [:]
  private var lastID: UInt64 = 0
  private var timer: Scheduled<Void>?

  init(_ node: Node) { self.node = node }

  /// - Parameter done: gets nil if the receiver took the message. It may be called at once.
  func send(
    to recipient: String, _ compose: @escaping @Sendable () -> NoticeMessage,
    then done: @escaping (SendFailure?) -> Void
  ) {
    let route: NoticeRoute
    do throws(Failure) {
      route = try NoticeRoute(to: recipient, at: node)
    } catch {
      return done(SendFailure(message: error.message))
    }
    lastID += 1
    let task = Task { [sender, results, id = lastID, now = node.wallClock] in
      let outcome = await sender.send(
        compose(), to: route.destination, policy: route.policy, now: now)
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
      let failure: SendFailure? =
        switch outcome {
        case .failed(let failure): failure
        case .sent(let refused):
          refused.first.map { SendFailure(message: "\($0.address) was refused: \($0.reply)") }
        }
      running.removeValue(forKey: id)?.done(failure)
    }
    setTimer()
  }
}
