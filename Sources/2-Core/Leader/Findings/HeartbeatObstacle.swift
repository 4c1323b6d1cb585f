import Messages
public import StateMachine
public import Units

/// A reason why the leader withholds the heartbeat, although it may be able to commit.
public enum HeartbeatObstacle: Sendable {
  /// A restored cluster runs no jobs, and may be a copy of a cluster that has died.
  case held
  case clockWrong
  case diskLow
  case schedulesStalled
  case alertsUndeliverable

  /// The text contains no measurements, because each change of it is written to the log.
  public var reason: String {
    switch self {
    case .held: "the cluster is on hold after a restore"
    case .clockWrong: "the leader's clock disagrees with the cluster's time or with the other nodes"
    case .diskLow: "schedules cannot fire while disk space is low"
    case .schedulesStalled: "schedules are not firing at their scheduled times"
    case .alertsUndeliverable: "every configured way of sending alerts is failing"
    }
  }
}

extension StateMachine {
  /// Returns why no heartbeat may be sent, or nil if one may.
  public func heartbeatObstacle(
    at now: Instant, isDiskLow: Bool = false, isClockWrong: Bool = false
  )
    -> HeartbeatObstacle?
  {
    if heldSince != nil { return .held }
    if isClockWrong { return .clockWrong }
    if isDiskLow { return .diskLow }
    if areSchedulesStalled(at: now) || hasUnexplainedMisses { return .schedulesStalled }
    // The first retries of a message are given time to succeed.
    let grace = min(notificationState.settings.heartbeatPeriod * 5, .minutes(5))
    return areAlertsUndeliverable(since: now - grace) ? .alertsUndeliverable : nil
  }

  /// Whether a scheduled time has passed without being fired or skipped, for whatever reason.
  func areSchedulesStalled(at now: Instant) -> Bool {
    !dueSchedules(at: now - .minutes(2), limit: 1).isEmpty
  }

  /// Returns the recipients that have been failing since `start` or longer. A recipient that has
  /// rejected one message and accepted a later one is not failing.
  func failingRecipients(since start: Instant) -> Set<String> {
    let blocked = notificationStatistics.blocked.filter { $0.since <= start }.map(\.recipient)
    guard !blocked.isEmpty else { return [] }
    let delivered = newestDeliveries
    return Set(blocked.filter { newestUndelivered(to: $0) > delivered[$0] ?? 0 })
  }

  /// A channel counts as working until it fails. When the operators cannot be reached, that finding is
  /// sent to every channel, which puts each of them to the test.
  private func areAlertsUndeliverable(since start: Instant) -> Bool {
    let failing = failingRecipients(since: start)
    guard !failing.isEmpty else { return false }
    if hasOperators { return notificationState.operatorsAndChannels.allSatisfy(failing.contains) }
    let webhooks = notificationState.operatorsAndChannels.filter { !notificationState.isMail($0) }
    guard webhooks.allSatisfy(failing.contains) else { return false }
    guard !notificationState.settings.smtpUrl.isEmpty else { return !webhooks.isEmpty }
    // One mistyped address is not a failure of the mail server, as long as other email gets through.
    let delivered = newestDeliveries.filter { notificationState.isMail($0.key) }.values.max() ?? 0
    return failing.contains {
      notificationState.isMail($0) && notificationObstacle(for: $0) == nil
        && newestUndelivered(to: $0) > delivered
    }
  }

  /// The serial number of each recipient's newest delivered notification. O(notifications).
  private var newestDeliveries: [String: UInt64] {
    let delivered = notificationState.outboxes.notifications.lazy.filter {
      $0.value.state == .delivered
    }
    return Dictionary(delivered.map { ($0.value.recipient, $0.key) }) { max($0, $1) }
  }

  /// Returns the serial number of the newest notification that could not be delivered.
  private func newestUndelivered(to recipient: String) -> UInt64 {
    guard let outbox = notificationState.outboxes.byRecipient[recipient] else { return 0 }
    guard notificationObstacle(for: recipient) == nil else { return .max }
    return max(outbox.tries > 0 ? outbox.sending.last ?? 0 : 0, outbox.rejected.values.max() ?? 0)
  }
}
