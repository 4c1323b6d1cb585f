import Definitions
public import Messages
import Queries
public import StateMachine
public import Units

/// Plans the delivery of notifications.
extension StateMachine {
  public func noticeChannel(named name: String) -> NoticeChannel? {
    notificationState.channel(named: name)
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

  /// Returns the time of the last success for the oldest jobs in service. The time is the epoch if
  /// a job has never succeeded.
  public func lastSuccesses(maxCount: Int) -> [(job: String, time: Instant)] {
    jobs.order.prefix(maxCount).filter { jobs[job: $0].deletion == .none }
      .map { (jobs[job: $0].name, jobs[job: $0].counts.statistics.lastSuccess.time) }
  }
}
