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

/// The queries that the leader uses to deliver notifications. Apply never depends on their wording.
extension StateMachine {
  public var noticeSettings: NoticeSettings { notificationState.settings }

  public func noticeChannel(named name: String) -> NoticeChannel? {
    notificationState.channel(named: name)
  }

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

  /// Returns whether these recipients are valid, and must be reachable if they are new.
  public func mustReach(_ recipients: [String]) -> Bool {
    version.follows(.reachableRecipients)
      && (try? NotifyCheck.check(recipients: recipients, "")) != nil
  }

  /// Returns the settings that an update results in, or nil if apply rejects it.
  public func noticeSettings(after request: UpdateNoticeSettingsRequest) -> NoticeSettings? {
    var settings = notificationState.settings
    let given = request.settings ?? NoticeSettings()
    return (try? settings.merge(given, mask: request.updateMask, at: version)).map { settings }
  }

  /// Returns the channel that a write results in and the one that it replaces, or nil if apply rejects
  /// its fields.
  public func noticeChannel(after given: NoticeChannel, mask: [String])
    -> (new: NoticeChannel, old: NoticeChannel?)?
  {
    let old = notificationState.channels.index(nameOrID: given.name.isEmpty ? given.id : given.name)
      .map { notificationState.channels[$0] }
    var new = old ?? ChannelState()
    return (try? new.merge(given, mask: mask)).map { (new.message, old?.message) }
  }

  /// Returns warnings about the stored recipients that cannot be reached, for example because the mail
  /// server was removed.
  func notificationWarnings(for definition: JobDefinition) -> [Warning] {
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

  /// Returns the recipients that have a message to seal or to send, most overdue first. O(waiting
  /// notifications).
  public func dueRecipients(at now: Instant) -> [String] {
    var found: [(Instant, String)] = []
    for (recipient, outbox) in notificationState.outboxes.byRecipient {
      guard let due = due(outbox, of: recipient), due <= max(now, time),
        notificationObstacle(for: recipient) == nil
      else { continue }
      found.append((due, recipient))
    }
    return found.sorted(by: <).map(\.1)
  }

  func due(_ outbox: Outbox, of recipient: String) -> Instant? {
    outbox.due(
      window: notificationState.settings.window, isSeparate: sendsSeparately(to: recipient))
  }

  /// Returns the command for a recipient's next message, or nil if a message is already being sent.
  /// The leader adds the logs and the job definitions. Alerts that are due at `now` take precedence
  /// over output.
  public func planMessage(for recipient: String, at now: Instant = .distantFuture)
    -> SealNotificationsCommand?
  {
    guard let outbox = notificationState.outboxes.byRecipient[recipient], outbox.sending.isEmpty
    else {
      return nil
    }
    var command = SealNotificationsCommand(recipient: recipient)
    command.consoleURL = notificationState.settings.consoleUrl
    var serials = Array(outbox.waitingAlerts.prefix(OutboxTable.maxPerMessage))
    let oldestOutput = outbox.waiting.filter(\.key.isOutput).values.min()
    if sendsSeparately(to: recipient) {
      command.single = serials.first ?? oldestOutput ?? 0
    } else if serials.isEmpty
      || outbox.digestTime(window: notificationState.settings.window) > max(now, time)
    {
      command.single = oldestOutput ?? 0
    }
    if command.single != 0 {
      serials = [command.single]
    } else {
      command.lastPlanned = serials.last ?? 0
    }
    for notification in serials.lazy.compactMap({ notificationState.outboxes.notifications[$0] }) {
      if command.jobs.count < SealNotificationsCommand.maxJobs, !notification.jobId.isEmpty,
        !command.jobs.contains(where: { $0.job == notification.jobId })
      {
        command.jobs.append(SealNotificationsCommand.JobDetail(job: notification.jobId))
      }
      guard command.details.count < SealNotificationsCommand.maxDetails,
        notification.kind != .recovered,
        let id = RecordID(text: notification.execution)
      else { continue }
      var detail = SealNotificationsCommand.Detail(
        execution: notification.execution, attempt: notification.attempt)
      if let slot = executions.slot(of: id), executions[slot].phase == .waiting {
        detail.waitReason = Rendering.waiting(self, slot).detail.prefix(bytes: 512)
      }
      if carriesOutput(notification) { detail.logPart = .output }
      command.details.append(detail)
    }
    return command
  }

  /// Returns whether a notification is an email that includes the run's whole output. A FAILED
  /// notification replaces that run's OUTPUT notification, so it includes the output if the
  /// recipient is subscribed to it.
  private func carriesOutput(_ notification: JobNotice) -> Bool {
    guard notificationState.channel(named: notification.recipient) == nil else { return false }
    guard notification.kind == .failed, let job = jobs.slot(nameOrID: notification.jobId),
      let policy = notifyPolicy(of: job)
    else { return notification.kind == .output }
    return notificationState.recipients(of: policy, module: notification.module) {
      $0.contains(.output)
    }
    .contains(notification.recipient)
  }

  /// Returns a job's current definition for use in a message, with its zone, and with the cluster's
  /// masking rules added to its own.
  public func definitionForNotification(ofJob id: String) -> Job? {
    guard let slot = RecordID(text: id).flatMap(jobs.slot(of:)) else { return nil }
    let state = jobs[job: slot]
    var job = jobs[version: state.current].definition.message
    job.version = state.number
    job.masking = settings.masking(with: job.masking)
    if let index = scheduleIndex(of: slot, "default")
      ?? state.schedules.first.flatMap(schedules.index(of:))
    {
      job.zone = schedules[index].zone
    }
    return job
  }

  public func outgoingNotifications(for recipient: String) -> OutgoingNotifications? {
    guard let outbox = notificationState.outboxes.byRecipient[recipient], let seal = outbox.seal,
      notificationObstacle(for: recipient) == nil
    else { return nil }
    return OutgoingNotifications(
      id: outbox.messageID, tries: outbox.tries, isShortened: outbox.isShortened, seal: seal,
      notifications: outbox.sending.compactMap { notificationState.outboxes.notifications[$0] })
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

  /// Returns the time of the last success for the oldest jobs in service. The time is the epoch if
  /// a job has never succeeded.
  public func lastSuccesses(maxCount: Int) -> [(job: String, time: Instant)] {
    jobs.order.prefix(maxCount).filter { jobs[job: $0].deletion == .none }
      .map { (jobs[job: $0].name, jobs[job: $0].counts.statistics.lastSuccess.time) }
  }
}
