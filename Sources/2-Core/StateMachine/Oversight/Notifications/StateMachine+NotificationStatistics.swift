package import Definitions
public import Messages
public import Units

/// A sealed message that is ready to be sent.
public struct OutgoingNotifications: Hashable, Sendable {
  public var id: String
  public var tries: UInt32
  /// Whether the message must omit all text that comes from the job.
  public var isShortened = false
  public var seal: SealNotificationsCommand
  /// The notifications in the message, oldest first.
  public var notifications: [JobNotice]

  package init(
    id: String, tries: UInt32, isShortened: Bool = false, seal: SealNotificationsCommand,
    notifications: [JobNotice]
  ) {
    self.id = id
    self.tries = tries
    self.isShortened = isShortened
    self.seal = seal
    self.notifications = notifications
  }
}

/// The state of notification delivery, for metrics and for `clusterctl doctor`.
public struct NotificationStatistics: Sendable {
  public var undelivered = 0
  public var delivered: UInt64 = 0
  public var failedTries: UInt64 = 0
  /// The recipients that are unreachable or have rejected a message, starting with the one that has
  /// waited longest.
  public var blocked: [(recipient: String, since: Instant, reason: String)] = []
  /// The error of the last request to the heartbeat URL, or empty if it succeeded.
  public var heartbeatError = ""

  public init() {}
}

extension StateMachine {
  public var noticeSettings: NoticeSettings { notificationState.settings }

  /// Returns a human-readable reason why nothing can be sent to a recipient, or nil if the leader
  /// will attempt delivery.
  public func notificationObstacle(for recipient: String) -> String? {
    if heldSince != nil {
      return "the cluster is on hold after a restore: run 'clusterctl release' to resume it"
    }
    if recipient == OutboxTable.otherRecipients {
      return """
        the limit of \(OutboxTable.maxRecipients) recipients with undelivered notifications was \
        reached
        """
    }
    return missingTransport(for: recipient, with: notificationState.settings)
  }

  /// Returns what must be set up before a recipient can be reached, or nil if nothing is missing.
  public func missingTransport(for recipient: String, with settings: NoticeSettings) -> String? {
    if !recipient.utf8.contains(UInt8(ascii: "@")) {
      if notificationState.channel(named: recipient)?.addresses.isEmpty == true { return nil }
      if settings.deletedChannels.contains(recipient) {
        return """
          the channel '\(recipient)' was deleted: create it again with 'clusterctl notification \
          channel create', or name another recipient and run 'clusterctl notification discard \
          \(recipient)'
          """
      }
      if settings.mailDomain.isEmpty, notificationState.channel(named: recipient) == nil {
        return
          """
          there is no channel '\(recipient)' and no mail domain is set: to send email to \
          \(recipient)@DOMAIN, run 'clusterctl notification setup --mail-domain DOMAIN', or create \
          the channel with 'clusterctl notification channel create'
          """
      }
    }
    return settings.smtpUrl.isEmpty
      ? "no mail server is configured: run 'clusterctl notification setup --smtp URL --from ADDRESS'"
      : nil
  }

  /// Returns warnings about the stored recipients that cannot be reached, for example because the mail
  /// server was removed.
  package func notificationWarnings(for definition: JobDefinition) -> [Warning] {
    let warnings = (definition.policy.notify?.to ?? []).compactMap { recipient -> Warning? in
      guard let obstacle = notificationObstacle(for: recipient) else { return nil }
      let text = "notifications cannot be sent yet, because \(obstacle)"
      let isLocal =
        !recipient.utf8.contains(UInt8(ascii: "@")) && notificationState.isMail(recipient)
      return heldSince == nil && isLocal && notificationState.settings.mailDomain.isEmpty
        ? Warning(.noMailDomain, about: recipient, message: text)
        : Warning(.notificationsBlocked, message: text)
    }
    return Set(warnings).sorted { $0.message < $1.message }
  }

  package func due(_ outbox: Outbox, of recipient: String) -> Instant? {
    outbox.due(
      window: notificationState.settings.window, isSeparate: sendsSeparately(to: recipient))
  }

  /// O(recipients + rejected notifications).
  public var notificationStatistics: NotificationStatistics {
    var statistics = NotificationStatistics()
    statistics.undelivered = notificationState.outboxes.undeliveredCount
    statistics.delivered = notificationState.outboxes.deliveredCount
    statistics.failedTries = notificationState.outboxes.failedTries
    statistics.heartbeatError = notificationState.settings.heartbeatError
    for (recipient, outbox) in notificationState.outboxes.byRecipient where outbox.count > 0 {
      let failure = outbox.tries > 0 ? outbox.lastError : nil
      let rejected = outbox.rejected.values.min().flatMap {
        notificationState.outboxes.notifications[$0]
      }
      let rejectedSince = rejected?.firstTime ?? .distantFuture
      if outbox.count > outbox.rejected.count,
        let reason = notificationObstacle(for: recipient) ?? failure
      {
        statistics.blocked.append((recipient, min(outbox.oldestArrival, rejectedSince), reason))
      } else if let rejected {
        statistics.blocked.append((recipient, rejectedSince, rejected.lastError))
      }
    }
    statistics.blocked.sort { ($0.since, $0.recipient) < ($1.since, $1.recipient) }
    return statistics
  }
}
