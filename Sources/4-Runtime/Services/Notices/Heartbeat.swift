internal import GRPC
internal import Logging
internal import Messages
internal import Node
internal import Notices
internal import StateMachine
internal import Units

/// Requests the heartbeat URL while this node is the leader. Each request follows an entry that was
/// committed just before it, so the requests stop when the cluster loses its quorum or can no
/// longer write.
final class Heartbeat {
  private static let defaultInterval = TimeSpan.minutes(1)
  /// Retry soon, so that one lost request does not look like a dead cluster to a monitor with a
  /// long interval.
  private static let retryDelay = TimeSpan.seconds(15)

  private let node: Node
  private let transfers: NoticeTransfers
  private var isBusy = false
  /// When the next request is due, and for which version of the settings.
  private var next: (time: Monotonic, version: UInt64)?

  init(_ node: Node, _ transfers: NoticeTransfers) {
    self.node = node
    self.transfers = transfers
  }

  /// The heartbeat's settings, or nil if none should be sent. A cluster that is on hold after a
  /// restore sends none, because it runs no jobs and may be a copy of a cluster that has died.
  /// Neither does a leader whose clock disagrees with the cluster's time.
  private var settings: NoticeSettings? {
    guard node.isLeading, node.heldSince == nil, node.clockWarning == nil else { return nil }
    return node.readMachine { $0.noticeSettings.hasHeartbeat ? $0.noticeSettings : nil }
  }

  func startIfDue() {
    guard !isBusy, let version = settings?.version else { return }
    if let next, next.version == version, node.turn.now < next.time { return }
    isBusy = true
    node.submit(Command(CommandHeader(.tick)), for: nil) { [self] answer in
      guard case .success = answer.result, let settings else {
        isBusy = false
        return
      }
      let started = node.turn.now
      transfers.pingHeartbeat(of: settings) { [self] in record($0, settings, started: started) }
    }
  }

  private func record(_ failure: SendFailure?, _ settings: NoticeSettings, started: Monotonic) {
    let interval = settings.heartbeatInterval ?? Heartbeat.defaultInterval
    let delay = failure == nil ? interval : min(interval, Heartbeat.retryDelay)
    (isBusy, next) = (false, (started + delay, settings.version))
    let error = failure?.message.withoutNUL ?? ""
    guard node.isLeading, error.isEmpty || error != settings.heartbeatError else { return }
    if !error.isEmpty {
      node.logger.warning("the heartbeat was not delivered", metadata: ["error": "\(error)"])
    }
    // If this entry is lost, the next request records its own result.
    let command = RecordHeartbeatCommand(settingsVersion: settings.version, error: error)
    node.submit(Command(CommandHeader(.recordHeartbeat), body: command.encoded()), for: nil) { _ in
    }
  }
}
