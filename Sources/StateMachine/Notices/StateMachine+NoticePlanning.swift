public import Messages
public import Units

/// A sealed message.
public struct OutgoingNotices: Hashable, Sendable {
  public var id: String
  public var tries: UInt32
  public var seal: SealNoticesCommand
  /// Oldest first.
  public var notices: [JobNotice]
}

/// The state of delivery, for metrics and the doctor.
public struct NoticeFigures: Sendable {
  public var undelivered = 0
  public var delivered: UInt64 = 0
  public var failedTries: UInt64 = 0
  /// The recipients that cannot be reached, the one that has waited longest first.
  public var blocked: [(recipient: String, since: Instant, reason: String)] = []

  public init() {}
}

/// What the leader reads to deliver notices. Apply uses none of it.
extension StateMachine {
  public var noticeSettings: NoticeSettings { noticeState.settings }

  public func noticeChannel(named name: String) -> NoticeChannel? {
    noticeState.channel(named: name)
  }

  /// Why nothing is sent to a recipient, for people; nil if the leader tries.
  public func noticeObstacle(for recipient: String) -> String? {
    if heldSince != nil { return "the cluster is held after a restore: clusterctl release" }
    if recipient == OutboxTable.otherRecipients {
      return "\(OutboxTable.maxRecipients) other recipients had undelivered notices"
    }
    if !recipient.utf8.contains(UInt8(ascii: "@")) {
      guard let channel = noticeState.channel(named: recipient) else {
        return "there is no channel '\(recipient)': clusterctl notice channel create"
      }
      if channel.addresses.isEmpty { return nil }
    }
    return noticeState.settings.smtpUrl.isEmpty
      ? "no mail server is set: clusterctl notice setup" : nil
  }

  func noticeWarnings(for definitions: [JobDefinition]) -> [String] {
    let recipients = definitions.flatMap { $0.policy.notify?.to ?? [] }
    return Set(recipients.compactMap(noticeObstacle(for:))).sorted().map {
      "notices will wait, as \($0)"
    }
  }

  /// Most manifests have no notices, and are not parsed for this.
  public func noticeWarnings(about request: ApplyModuleRequest) -> [String] {
    guard request.manifest.contains("\"notify\"".utf8), let manifest = try? manifest(of: request)
    else { return [] }
    return noticeWarnings(
      for: manifest.handlers.map(\.definition) + manifest.subscriptions.map(\.definition))
  }

  /// Those that have a message to seal or to send, the most overdue first. O(recipients).
  public func dueRecipients(at now: Instant) -> [String] {
    var found: [(Instant, String)] = []
    for (recipient, outbox) in noticeState.outboxes.byRecipient {
      guard let due = outbox.due(window: noticeState.settings.window), due <= max(now, time),
        noticeObstacle(for: recipient) == nil
      else { continue }
      found.append((due, recipient))
    }
    return found.sorted(by: <).map(\.1)
  }

  /// The command for a recipient's next message, to which the leader adds the ends of the logs; nil if
  /// one is under way.
  public func planMessage(for recipient: String) -> SealNoticesCommand? {
    guard let outbox = noticeState.outboxes.byRecipient[recipient], outbox.sending.isEmpty else {
      return nil
    }
    var command = SealNoticesCommand(recipient: recipient)
    command.consoleURL = noticeState.settings.consoleUrl
    for serial in outbox.waiting.values.sorted().prefix(OutboxTable.maxPerMessage)
    where command.details.count < SealNoticesCommand.maxDetails {
      guard let notice = noticeState.outboxes.notices[serial], notice.kind != .recovered,
        let id = RecordID(text: notice.execution)
      else { continue }
      var detail = SealNoticesCommand.Detail(execution: notice.execution, attempt: notice.attempt)
      if let slot = executions.slot(of: id), executions[slot].phase == .waiting {
        detail.waitReason = Rendering.waiting(self, slot).detail.prefix(bytes: 512)
      }
      command.details.append(detail)
    }
    return command
  }

  public func outgoingNotices(for recipient: String) -> OutgoingNotices? {
    guard let outbox = noticeState.outboxes.byRecipient[recipient], let seal = outbox.seal,
      noticeObstacle(for: recipient) == nil
    else { return nil }
    return OutgoingNotices(
      id: outbox.messageID, tries: outbox.tries, seal: seal,
      notices: outbox.sending.compactMap { noticeState.outboxes.notices[$0] })
  }

  /// O(recipients).
  public var noticeFigures: NoticeFigures {
    var figures = NoticeFigures()
    figures.undelivered = noticeState.outboxes.undeliveredCount
    figures.delivered = noticeState.outboxes.deliveredCount
    figures.failedTries = noticeState.outboxes.failedTries
    for (recipient, outbox) in noticeState.outboxes.byRecipient where outbox.count > 0 {
      let failure = outbox.tries > 0 ? outbox.lastError : nil
      guard let reason = noticeObstacle(for: recipient) ?? failure else { continue }
      figures.blocked.append((recipient, outbox.oldestArrival, reason))
    }
    figures.blocked.sort { ($0.since, $0.recipient) < ($1.since, $1.recipient) }
    return figures
  }

  /// Of the oldest jobs in service; the epoch if a job has had none.
  public func lastSuccesses(maxCount: Int) -> [(job: String, time: Instant)] {
    jobs.order.prefix(maxCount).filter { jobs[job: $0].deletion == .none }
      .map { (jobs[job: $0].name, jobs[job: $0].counts.figures.lastSuccess.time) }
  }
}
