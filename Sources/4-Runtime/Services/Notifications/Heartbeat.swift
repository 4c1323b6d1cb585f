internal import GRPC
internal import Leader
internal import Logging
internal import Messages
internal import Node
internal import Notifications
internal import StateMachine
internal import Units

/// Requests the heartbeat URL while this node is the leader. Each request follows an entry that was
/// committed just before it, so the requests stop when the cluster loses its quorum or can no
/// longer write. They also stop while there is a `HeartbeatObstacle`.
final class Heartbeat {
  /// Retry soon, so that one lost request does not look like a dead cluster to a monitor with a
  /// long interval.
  private static let retryDelay = TimeSpan.seconds(15)

  private let node: Node
  private let transfers: NotificationTransfers
  private var isBusy = false
  private var loggedReason: String?
  /// When the next request is due, and for which version of the settings.
  private var next: (time: Monotonic, version: UInt64)?

  init(_ node: Node, _ transfers: NotificationTransfers) {
    self.node = node
    self.transfers = transfers
  }

  /// The heartbeat's settings, or nil if this node has no heartbeat to send.
  private var settings: NoticeSettings? {
    guard node.isLeading else { return nil }
    return node.readMachine { $0.noticeSettings.hasHeartbeat ? $0.noticeSettings : nil }
  }

  func startIfDue() {
    guard !isBusy, let current = settings else { return }
    if let next, next.version == current.version, node.turn.now < next.time { return }
    if withhold(current) { return }
    isBusy = true
    node.submit(Command(CommandHeader(.tick)), for: nil) { [self] answer in
      guard case .success = answer.result, let settings, !withhold(settings) else {
        isBusy = false
        return
      }
      let started = node.turn.now
      transfers.pingHeartbeat(of: settings) { [self] in record($0, settings, started: started) }
    }
  }

  /// Returns whether the request must be withheld, and records the reason if it is new.
  private func withhold(_ settings: NoticeSettings) -> Bool {
    let (now, isDiskLow, isClockWrong) = (node.wallClock, node.isShortOfSpace, node.isTimeWrong)
    let reason: String? = node.readMachine {
      $0.heartbeatObstacle(at: now, isDiskLow: isDiskLow, isClockWrong: isClockWrong)?.reason
    }
    defer { loggedReason = reason }
    guard let reason else { return false }
    next = (node.turn.now + min(settings.heartbeatPeriod, Heartbeat.retryDelay), settings.version)
    if reason != loggedReason {
      node.logger.warning("the heartbeat is withheld", metadata: ["reason": "\(reason)"])
    }
    if reason != settings.heartbeatWithheldReason {
      var command = RecordHeartbeatCommand(settingsVersion: settings.version, error: "")
      command.withheldReason = reason
      submit(command)
    }
    return true
  }

  private func record(_ failure: SendFailure?, _ settings: NoticeSettings, started: Monotonic) {
    let interval = settings.heartbeatPeriod
    let delay = failure == nil ? interval : min(interval, Heartbeat.retryDelay)
    (isBusy, next) = (false, (started + delay, settings.version))
    let error = failure?.message.withoutNUL ?? ""
    let isKnown = error == settings.heartbeatError && settings.heartbeatWithheldReason.isEmpty
    guard node.isLeading, error.isEmpty || !isKnown else { return }
    if !error.isEmpty {
      node.logger.warning("the heartbeat was not delivered", metadata: ["error": "\(error)"])
    }
    submit(RecordHeartbeatCommand(settingsVersion: settings.version, error: error))
  }

  /// If this entry is lost, the next request records its own result.
  private func submit(_ command: RecordHeartbeatCommand) {
    node.submit(Command(CommandHeader(.recordHeartbeat), body: command.encoded()), for: nil) { _ in
    }
  }
}
