internal import GRPC
internal import Messages
internal import NIOCore
internal import Node
internal import Notices
internal import StateMachine
internal import Synchronization
internal import Units

/// Runs individual delivery attempts off the event loop. The loop polls for their results, because
/// a transfer may outlive the loop and could then not call back into it.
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

  /// - Parameter done: receives nil if the receiver accepted the message. It may be called
  ///   immediately.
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
    start(then: done) { [sender, now = node.wallClock] in
      await sender.send(compose(), to: route.destination, policy: route.policy, now: now)
    }
  }

  /// - Parameter done: receives nil if the receiver responded with success. It may be called
  ///   immediately.
  func pingHeartbeat(of settings: NoticeSettings, then done: @escaping (SendFailure?) -> Void) {
    let url: String
    do throws(Failure) {
      url = try node.line(ofSecret: settings.heartbeatUrlSecret) ?? settings.heartbeatUrl
    } catch {
      return done(SendFailure(message: error.message))
    }
    var policy = SendPolicy(settings)
    // Like the mail server, this host was named by an admin in these settings.
    policy.allowedHosts = ["*"]
    start(then: done) { [sender, policy] in await sender.ping(url, policy: policy) }
  }

  private func start(
    then done: @escaping (SendFailure?) -> Void, _ work: @escaping @Sendable () async -> SendOutcome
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
      let failure: SendFailure? =
        switch outcome {
        case .failed(let failure): failure
        case .sent(let refused):
          refused.first.map {
            SendFailure(message: "the mail server rejected \($0.address): \($0.reply)")
          }
        }
      running.removeValue(forKey: id)?.done(failure)
    }
    setTimer()
  }
}
