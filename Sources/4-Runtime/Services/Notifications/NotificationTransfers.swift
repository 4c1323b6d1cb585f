internal import Messages
internal import Node
internal import Notifications
internal import Units

/// Runs individual delivery attempts off the event loop.
final class NotificationTransfers {
  private let node: Node
  private let sender = NotificationSender()
  private let tasks: BackgroundTasks<SendOutcome>

  init(_ node: Node) { (self.node, tasks) = (node, BackgroundTasks(node)) }

  /// - Parameter done: receives nil if the receiver accepted the message. It may be called
  ///   immediately.
  func send(
    to recipient: String, _ compose: @escaping @Sendable () -> NotificationMessage,
    then done: @escaping (SendFailure?) -> Void
  ) {
    let route: NotificationRoute
    do throws(Failure) {
      route = try NotificationRoute(to: recipient, at: node)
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
    tasks.start(work) { outcome in
      let failure: SendFailure? =
        switch outcome {
        case .failed(let failure): failure
        case .sent(let refused):
          refused.first.map {
            SendFailure(message: "the mail server rejected \($0.address): \($0.reply)")
          }
        }
      done(failure)
    }
  }

  func cancelAll() { tasks.cancelAll() }
}
