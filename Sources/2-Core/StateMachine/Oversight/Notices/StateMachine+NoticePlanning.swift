public import Messages
public import Units

/// A sealed message that is ready to be sent.
public struct OutgoingNotices: Hashable, Sendable {
  public var id: String
  public var tries: UInt32
  /// Whether the message must omit all text that comes from the job.
  public var isShortened = false
  public var seal: SealNoticesCommand
  /// The notifications in the message, oldest first.
  public var notices: [JobNotice]
}

/// The state of notification delivery, for metrics and for `clusterctl doctor`.
public struct NoticeStatistics: Sendable {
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
  public var noticeSettings: NoticeSettings { noticeState.settings }

  public func noticeChannel(named name: String) -> NoticeChannel? {
    noticeState.channel(named: name)
  }

  /// Returns a human-readable reason why nothing can be sent to a recipient, or nil if the leader
  /// will attempt delivery.
  public func noticeObstacle(for recipient: String) -> String? {
    if heldSince != nil {
      return "the cluster is on hold after a restore: run 'clusterctl release' to resume it"
    }
    if recipient == OutboxTable.otherRecipients {
      return """
        the limit of \(OutboxTable.maxRecipients) recipients with undelivered notifications was \
        reached
        """
    }
    if !recipient.utf8.contains(UInt8(ascii: "@")) {
      if noticeState.channel(named: recipient)?.addresses.isEmpty == true { return nil }
      if noticeState.settings.deletedChannels.contains(recipient) {
        return """
          the channel '\(recipient)' was deleted: create it again with 'clusterctl notification \
          channel create', or name another recipient and run 'clusterctl notification discard \
          \(recipient)'
          """
      }
      if lacksMailDomain(for: recipient) {
        return
          """
          there is no channel '\(recipient)' and no mail domain is set: to send email to \
          \(recipient)@DOMAIN, run 'clusterctl notification setup --mail-domain DOMAIN', or create \
          the channel with 'clusterctl notification channel create'
          """
      }
    }
    return noticeState.settings.smtpUrl.isEmpty
      ? "no mail server is configured: run 'clusterctl notification setup --smtp URL --from ADDRESS'"
      : nil
  }

  /// Returns whether the recipient is a local user name and no mail domain is set to complete it.
  private func lacksMailDomain(for recipient: String) -> Bool {
    !recipient.utf8.contains(UInt8(ascii: "@")) && noticeState.channel(named: recipient) == nil
      && noticeState.settings.mailDomain.isEmpty
  }

  func noticeWarnings(for definitions: [JobDefinition]) -> [Warning] {
    let recipients = definitions.flatMap { $0.policy.notify?.to ?? [] }
    let warnings = recipients.compactMap { recipient -> Warning? in
      guard let obstacle = noticeObstacle(for: recipient) else { return nil }
      let text = "notifications cannot be sent yet, because \(obstacle)"
      return heldSince == nil && lacksMailDomain(for: recipient)
        ? Warning(.noMailDomain, about: recipient, message: text)
        : Warning(.notificationsBlocked, message: text)
    }
    return Set(warnings).sorted { $0.message < $1.message }
  }

  /// Returns warnings about a manifest's recipients.
  public func noticeWarnings(about request: ApplyModuleRequest) -> [Warning] {
    guard let manifest = try? manifest(of: request) else { return [] }
    return noticeWarnings(
      for: manifest.handlers.map(\.definition) + manifest.subscriptions.map(\.definition))
  }

  /// Returns the recipients that have a message to seal or to send, most overdue first. O(waiting
  /// notifications).
  public func dueRecipients(at now: Instant) -> [String] {
    var found: [(Instant, String)] = []
    for (recipient, outbox) in noticeState.outboxes.byRecipient {
      guard let due = due(outbox, of: recipient), due <= max(now, time),
        noticeObstacle(for: recipient) == nil
      else { continue }
      found.append((due, recipient))
    }
    return found.sorted(by: <).map(\.1)
  }

  func due(_ outbox: Outbox, of recipient: String) -> Instant? {
    outbox.due(window: noticeState.settings.window, isSeparate: sendsSeparately(to: recipient))
  }

  /// Returns the command for a recipient's next message, or nil if a message is already being sent.
  /// The leader adds the logs and the job definitions. Alerts that are due at `now` take precedence
  /// over output.
  public func planMessage(for recipient: String, at now: Instant = .distantFuture)
    -> SealNoticesCommand?
  {
    guard let outbox = noticeState.outboxes.byRecipient[recipient], outbox.sending.isEmpty else {
      return nil
    }
    var command = SealNoticesCommand(recipient: recipient)
    command.consoleURL = noticeState.settings.consoleUrl
    var serials = Array(outbox.waitingAlerts.prefix(OutboxTable.maxPerMessage))
    let oldestOutput = outbox.waiting.filter(\.key.isOutput).values.min()
    if sendsSeparately(to: recipient) {
      command.single = serials.first ?? oldestOutput ?? 0
    } else if serials.isEmpty
      || outbox.digestTime(window: noticeState.settings.window) > max(now, time)
    {
      command.single = oldestOutput ?? 0
    }
    if command.single != 0 { serials = [command.single] }
    for notice in serials.lazy.compactMap({ noticeState.outboxes.notices[$0] }) {
      if version.follows(.notificationDetails), command.jobs.count < SealNoticesCommand.maxJobs,
        !notice.jobId.isEmpty,
        !command.jobs.contains(where: { $0.job == notice.jobId })
      {
        command.jobs.append(SealNoticesCommand.JobDetail(job: notice.jobId))
      }
      guard command.details.count < SealNoticesCommand.maxDetails, notice.kind != .recovered,
        let id = RecordID(text: notice.execution)
      else { continue }
      var detail = SealNoticesCommand.Detail(execution: notice.execution, attempt: notice.attempt)
      if let slot = executions.slot(of: id), executions[slot].phase == .waiting {
        detail.waitReason = Rendering.waiting(self, slot).detail.prefix(bytes: 512)
      }
      if carriesOutput(notice) { detail.logPart = .output }
      command.details.append(detail)
    }
    return command
  }

  /// Returns whether a notification is an email that includes the run's whole output. A FAILED
  /// notification replaces that run's OUTPUT notification, so it includes the output if the
  /// recipient is subscribed to it.
  private func carriesOutput(_ notice: JobNotice) -> Bool {
    guard noticeState.channel(named: notice.recipient) == nil else { return false }
    guard notice.kind == .failed, !notice.reminder || version.follows(.incidents),
      let job = jobs.slot(nameOrID: notice.jobId),
      let policy = notifyPolicy(of: job)
    else { return notice.kind == .output }
    return noticeState.recipients(of: policy, module: notice.module) { $0.contains(.output) }
      .contains(notice.recipient)
  }

  /// Returns a job's current definition for use in a message, with its zone, and with the cluster's
  /// masking rules added to its own.
  public func definitionForNotice(ofJob id: String) -> Job? {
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

  public func outgoingNotices(for recipient: String) -> OutgoingNotices? {
    guard let outbox = noticeState.outboxes.byRecipient[recipient], let seal = outbox.seal,
      noticeObstacle(for: recipient) == nil
    else { return nil }
    return OutgoingNotices(
      id: outbox.messageID, tries: outbox.tries, isShortened: outbox.isShortened, seal: seal,
      notices: outbox.sending.compactMap { noticeState.outboxes.notices[$0] })
  }

  /// O(recipients + rejected notifications).
  public var noticeStatistics: NoticeStatistics {
    var statistics = NoticeStatistics()
    statistics.undelivered = noticeState.outboxes.undeliveredCount
    statistics.delivered = noticeState.outboxes.deliveredCount
    statistics.failedTries = noticeState.outboxes.failedTries
    statistics.heartbeatError = noticeState.settings.heartbeatError
    for (recipient, outbox) in noticeState.outboxes.byRecipient where outbox.count > 0 {
      let failure = outbox.tries > 0 ? outbox.lastError : nil
      let rejected = outbox.rejected.values.min().flatMap { noticeState.outboxes.notices[$0] }
      let rejectedSince = rejected?.firstTime ?? .distantFuture
      if outbox.count > outbox.rejected.count,
        let reason = noticeObstacle(for: recipient) ?? failure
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
