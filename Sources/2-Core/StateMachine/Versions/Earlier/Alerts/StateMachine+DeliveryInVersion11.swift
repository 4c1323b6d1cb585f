import Messages
import Units

/// Decides inside apply which notifications are queued, as machine version 11 does. This code is frozen.
/// `AlertPlanner` has replaced it.
extension StateMachine {
  /// Compares a source's current alerts with what each recipient has been sent, and queues what is due.
  /// Returns the time of the next check.
  ///
  /// - Parameter alerts: the alerts, most urgent first.
  mutating func deliver(
    _ alerts: [IncidentAlert], of id: RecordID, to audience: AlertAudience,
    _ output: inout ApplyOutput
  ) -> Instant {
    var source = notificationState.incidents.sources[id] ?? AlertSource()
    source.open = alerts.map(\.incident)
    source.deliveries.removeAll { !audience.all.contains($0.recipient) }
    store(source, of: id, &output)
    var current: [(index: Int, alert: IncidentAlert)] = []
    for alert in alerts {
      for recipient in Set(alert.recipients + audience.ofRecoveryOnly).sorted() {
        current.append((open(alert, for: recipient, in: &source, &output), alert))
      }
    }
    let matched = Set(current.map(\.index))
    for (index, delivery) in source.deliveries.enumerated() where !matched.contains(index) {
      if delivery.phase == .open || delivery.phase == .inherited {
        (source.deliveries[index].phase, source.deliveries[index].ended) = (.lapsed, time)
      }
    }
    store(source, of: id, &output)

    // A problem can end without anything that triggers a check.
    var next = alerts.isEmpty ? Instant.distantFuture : time + AlertThread.day
    for (index, alert) in current {
      next = min(next, send(alert, at: index, in: &source, audience, &output))
    }
    source.deliveries.removeAll { $0.phase != .open && $0.sent == .epoch }
    for recipient in audience.all {
      next = min(next, sendRecovery(to: recipient, in: &source, audience, &output))
    }
    next = min(next, expireDeliveries(in: &source))
    store(source, of: id, &output)
    return next
  }

  // MARK: Problems

  /// Records what a recipient needs to be sent about an alert. Returns the index of the delivery.
  private mutating func open(
    _ alert: IncidentAlert, for recipient: String, in source: inout AlertSource,
    _ output: inout ApplyOutput
  ) -> Int {
    let found = source.deliveries.firstIndex {
      $0.recipient == recipient && $0.kind == alert.notification.kind
        && ($0.phase == .inherited || $0.incident == alert.incident && $0.topic == alert.topic)
    }
    let index = found ?? source.deliveries.count
    if found == nil {
      source.deliveries.append(AlertDelivery(recipient: recipient, kind: alert.notification.kind))
    }
    var delivery = source.deliveries[index]
    let (key, isShared) = thread(of: alert.incident, job: alert.notification.job, for: recipient)
    var thread = notificationState.incidents.threads[key] ?? AlertThread(isShared: isShared)

    // A job that has not run since can keep an incident open until its cause returns weeks later.
    if let began = alert.incident.host.flatMap({ awayTime(ofHost: $0) }) ?? alert.causeStart,
      let state = notificationState.incidents.states[alert.incident.key]
    {
      if let acknowledged = state.acknowledgement?.time, acknowledged < began {
        notificationState.incidents.set(IncidentState(id: state.id, start: state.start), &output)
        checkSoon(sources: notificationState.incidents.byIncident[state.id.key], &output)
      }
      let isRecurrence = began > max(thread.lastMessage, state.start + AlertThread.day)
      if found == nil, isRecurrence { thread.messages = 0 }
    }
    // A run that has a worker but still waits is a new problem, which nobody has acknowledged.
    if alert.incident.kind != .job, alert.notification.health?.reason == .waitingTooLong {
      noteFailures(["backlog"], in: alert.incident, &output)
    }
    if delivery.phase == .closed { (delivery.need, delivery.sent) = (.update, .epoch) }
    if delivery.isUnresolved, delivery.need == .reminder, alert.isNew { delivery.need = .update }
    // The recipient believes that the problem is over, which must be corrected at once.
    if thread.hasSentRecovery,
      delivery.phase == .closed || notificationState.incidents.unresolvedByThread[key].isEmpty
    {
      delivery.need = .urgent
      if delivery.phase == .closed || !thread.isCollecting {
        thread.isFlapping = true
      }
    }
    // The earlier messages about an outage let the recipient expect that the work would only be late.
    if found == nil, alert.notification.reason == "ATTEMPT_LOST" { delivery.need = .urgent }
    if alert.isUrgent {
      delivery.need = .urgent
      noteFailures(["urgent \(time.microseconds)"], in: alert.incident, &output)
    }
    if let cause = alert.cause ?? (isShared ? nil : AlertCause(alert.incident.text)),
      thread.learn(cause), !alert.isExplained, delivery.phase != .inherited
    {
      // An error or exit code that keeps changing is one cause, so only its first change is urgent.
      switch thread.errorCount(of: cause) {
      case 1: (delivery.need, thread.messages, thread.isFlapping) = (.urgent, 0, false)
      case 2: delivery.need = .urgent
      default: if delivery.need == .reminder { delivery.need = .update }
      }
      if alert.cause != nil {
        noteFailures(["cause \(cause.code) \(cause.error)"], in: alert.incident, &output)
      }
    }
    if delivery.phase == .inherited, thread.messages == 0 {
      (thread.messages, thread.lastMessage) = (1, delivery.sent)
    }
    (delivery.incident, delivery.topic, delivery.thread) = (alert.incident, alert.topic, key)
    delivery.phase = .open
    source.deliveries[index] = delivery
    notificationState.incidents.set(thread, key: key, &output)
    return index
  }

  /// Queues the notification of an open delivery if it is due. Returns when the next one is due.
  private mutating func send(
    _ alert: IncidentAlert, at index: Int, in source: inout AlertSource, _ audience: AlertAudience,
    _ output: inout ApplyOutput
  ) -> Instant {
    let delivery = source.deliveries[index]
    if alert.isSilenced {
      let isKnown = isAcknowledged(delivery) || alert.canLeaveSilence && delivery.sent != .epoch
      if !isKnown || delivery.need == .urgent {
        source.deliveries[index].need = .afterSilence
      }
      return .distantFuture
    }
    guard alert.isRepeated || delivery.need != .reminder else { return .distantFuture }
    let due = dueTime(of: delivery, in: source, audience)
    guard due <= time else { return due }
    var notification = alert.notification
    notification.reminder = delivery.need == .reminder
    if alert.recipients.contains(delivery.recipient) {
      queue(notification, for: delivery, &output)
    }
    if delivery.need == .urgent || delivery.need == .afterSilence {
      notificationState.incidents.update(thread: delivery.thread, &output) {
        $0.hasSentRecovery = false
      }
    }
    (source.deliveries[index].need, source.deliveries[index].sent) = (.reminder, time)
    return dueTime(of: source.deliveries[index], in: source, audience)
  }

  private func dueTime(
    of delivery: AlertDelivery, in source: AlertSource, _ audience: AlertAudience
  )
    -> Instant
  {
    let thread = notificationState.incidents.threads[delivery.thread] ?? AlertThread()
    switch delivery.need {
    case .urgent, .afterSilence: return time
    case .update, .news:
      // Whoever acknowledged the incident could not know which other jobs it would affect.
      let isKnown =
        source.finding != nil
        || source.deliveries.contains { $0.thread == delivery.thread && $0.sent != .epoch }
      if isKnown, isAcknowledged(delivery), thread.messages > 0 { return .distantFuture }
      return min(thread.nextUpdate, thread.lastMessage + (audience.remindEvery ?? AlertThread.day))
    case .reminder:
      guard audience.sendsReminders, !isAcknowledged(delivery) else { return .distantFuture }
      // Only the job's most urgent problem is repeated.
      let sent = source.deliveries.filter { $0.thread == delivery.thread }.map(\.sent).max() ?? time
      if let interval = audience.remindEvery { return sent + interval }
      if thread.mustRepeat(sent: sent, at: time) { return time }
      // Counting from the last message makes the reminders of all jobs due together.
      return max(sent, thread.lastMessage) + AlertThread.day
    }
  }

  private mutating func queue(
    _ notification: JobNotice, for delivery: AlertDelivery, _ output: inout ApplyOutput
  ) {
    var (notification, details) = (notification, notification.incident ?? NoticeIncident())
    if let id = delivery.incident {
      let affected = notificationState.incidents.unresolvedByThread[delivery.thread]
      (details.id, details.startTime) = (id.text, notificationState.incidents.states[id.key]?.start)
      details.jobCount = UInt32(affected.count - (affected.contains(id.findingID) ? 1 : 0))
    }
    details.flapping = notificationState.incidents.threads[delivery.thread]?.isFlapping == true
    details.afterSilence = delivery.need == .afterSilence && delivery.phase == .open
    notification.incident = details
    notificationState.outboxes.add(notification, for: delivery.recipient, at: time, &output)
    beginMessage(in: delivery.thread, &output)
  }

  /// Lets a thread's other jobs add their news and reminders to a new message. Otherwise frequent
  /// messages about one job would postpone those of the others forever. O(jobs of the thread).
  private mutating func beginMessage(in key: UInt64, _ output: inout ApplyOutput) {
    guard var thread = notificationState.incidents.threads[key], !thread.isCollecting else {
      return
    }
    thread.isCollecting = true
    notificationState.incidents.set(thread, key: key, &output)
    let repeated = notificationState.incidents.unresolvedByThread[key].filter { id in
      notificationState.incidents.sources[id]?.deliveries.contains {
        $0.thread == key && $0.phase == .open && thread.mustRepeat(sent: $0.sent, at: time)
      } == true
    }
    checkSoon(sources: notificationState.incidents.heldByThread[key].union(repeated), &output)
  }

  // MARK: Recoveries

  /// Queues a recipient's recovery if it is due, and otherwise returns when it will be. Pagers resolve
  /// by job, so there is no recovery while the recipient has another alert for the job.
  private mutating func sendRecovery(
    to recipient: String, in source: inout AlertSource, _ audience: AlertAudience,
    _ output: inout ApplyOutput
  ) -> Instant {
    let own = source.deliveries.enumerated().filter {
      $1.recipient == recipient && $1.phase != .closed
    }
    guard let notification = source.recovery, own.allSatisfy({ $1.phase == .recovering }),
      let latest = own.map(\.element).max(by: { recoveryRank($0) < recoveryRank($1) })
    else { return .distantFuture }
    if let due = own.compactMap({ recoveryTime(of: $1) }).max(), due > time { return due }
    if audience.ofRecovery.contains(recipient) { queue(notification, for: latest, &output) }
    for (index, delivery) in own {
      source.deliveries[index].phase = .closed
      notificationState.incidents.update(thread: delivery.thread, &output) {
        $0.hasSentRecovery = true
      }
    }
    return .distantFuture
  }

  private func recoveryTime(of delivery: AlertDelivery) -> Instant? {
    notificationState.incidents.threads[delivery.thread]?.recoveryTime(
      after: delivery.ended,
      isLast: notificationState.incidents.unresolvedByThread[delivery.thread].isEmpty)
  }

  /// A job that was in several incidents recovers in the one with the highest rank: one that is sending
  /// a message anyway, or else the one that held the recovery longest. The end of the others may already
  /// have been announced.
  private func recoveryRank(_ delivery: AlertDelivery) -> (release: Instant, sent: Instant) {
    let thread = notificationState.incidents.threads[delivery.thread] ?? AlertThread()
    let release = max(recoveryTime(of: delivery) ?? .epoch, thread.resolved)
    return (thread.isCollecting ? .distantFuture : release, delivery.sent)
  }

  /// Sends the held recoveries of a job that is being removed, and resolves its alerts in pagers,
  /// because no run can do so any more. A one-off job is removed as soon as it has failed.
  mutating func closeAlertsInVersion11(ofRemoved job: Int32, _ output: inout ApplyOutput) {
    guard let source = notificationState.incidents.sources[jobs[job: job].id], !isOneOff(job: job),
      let policy = notifyPolicy(of: job)
    else { return }
    for recipient in recoveryRecipients(of: job, policy) {
      let own = source.deliveries.filter { $0.recipient == recipient && $0.phase != .closed }
      guard let announced = own.last(where: { $0.sent != .epoch }) else { continue }
      if let recovery = source.recovery, !own.contains(where: \.isUnresolved) {
        queue(recovery, for: announced, &output)
      }
    }
    resolvePagers(of: job, policy, reason: "DELETED", &output)
  }

  /// Resolves the alerts that pagers hold for a job that will not run again. If it does, any problem
  /// that it still has is announced to them anew.
  mutating func resolvePagers(
    of job: Int32, _ policy: NotifyPolicy, reason: String, _ output: inout ApplyOutput
  ) {
    guard var source = notificationState.incidents.sources[jobs[job: job].id] else { return }
    var notification = JobNotice(kind: .recovered, reason: reason)
    address(&notification, from: job, nil)
    notification.incident = NoticeIncident(id: IncidentID(.job, notification.job).text)
    for pager in recoveryRecipients(of: job, policy) where sendsSeparately(to: pager) {
      let own = source.deliveries.filter { $0.recipient == pager && $0.phase != .closed }
      guard own.contains(where: \.isUnresolved),
        let announced = own.last(where: { $0.sent != .epoch })
      else { continue }
      queue(notification, for: announced, &output)
      source.deliveries.removeAll { $0.recipient == pager }
    }
    store(source, of: jobs[job: job].id, &output)
  }

  /// Takes the problems that have been gone for a day out of their incidents. Returns when the next one
  /// expires.
  private func expireDeliveries(in source: inout AlertSource) -> Instant {
    var (kept, next) = ([AlertDelivery](), Instant.distantFuture)
    let alerted = Set(source.deliveries.filter(\.isUnresolved).map(\.recipient))
    for var delivery in source.deliveries {
      // A recovery that waits only for its thread stays in it, to be sent together with the others.
      let expires =
        delivery.phase == .recovering
        ? alerted.contains(delivery.recipient) : delivery.phase != .open
      if expires, delivery.ended + AlertThread.day <= time {
        let isDuplicate = kept.contains {
          $0.incident == nil && $0.recipient == delivery.recipient && $0.kind == delivery.kind
            && $0.phase == delivery.phase
        }
        if delivery.phase == .closed || isDuplicate { continue }
        (delivery.incident, delivery.thread) = (nil, 0)
      } else if expires {
        next = min(next, delivery.ended + AlertThread.day)
      }
      kept.append(delivery)
    }
    source.deliveries = kept
    if !kept.contains(where: { $0.phase == .recovering }) { source.recovery = nil }
    return next
  }
}

extension AlertThread {
  /// How long the further jobs of a shared incident are collected for its second message.
  private static let updateDelay = TimeSpan.hours(1)
  /// How long a recovery waits at least for those of the incident's other jobs.
  private static let recoveryDelay = TimeSpan.minutes(15)
  /// A problem that was announced more recently than this is not repeated beside the news of other jobs.
  private static let repeatDelay = TimeSpan.hours(2)

  /// When more news about a known cause may be sent. Of the first day's three messages, the last is
  /// reserved for the recovery.
  fileprivate var nextUpdate: Instant {
    if messages == 0 || isCollecting { return .epoch }
    if messages > 1 { return lastMessage + AlertThread.day }
    return isShared ? lastMessage + AlertThread.updateDelay : .epoch
  }

  /// Returns whether the message that is being collected must repeat a problem last announced at `sent`.
  /// Every message postpones the reminders by a day, so it has to take their place.
  fileprivate func mustRepeat(sent: Instant, at time: Instant) -> Bool {
    isShared && isCollecting && sent <= lastMessage && sent + AlertThread.repeatDelay <= time
  }

  /// Returns when the recovery from a problem that ended at `end` may be sent.
  ///
  /// - Parameter isLast: whether the thread has no unresolved problem left.
  fileprivate func recoveryTime(after end: Instant, isLast: Bool) -> Instant {
    if messages == 0 { return end }
    // Counting from `resolved` makes the recoveries of all jobs due together.
    if isLast { return isFlapping ? max(end, resolved) + AlertThread.day : end }
    return max(end + (isFlapping ? AlertThread.day : AlertThread.recoveryDelay), nextUpdate)
  }
}
