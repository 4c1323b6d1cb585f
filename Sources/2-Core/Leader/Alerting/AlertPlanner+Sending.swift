import Messages
import Queries
public import StateMachine
public import Units

/// Queues the notifications that `AlertTiming` allows, and sets the timers of the others.
extension AlertPlanner {
  private func thread(of delivery: AlertDelivery) -> AlertThread {
    table.threads[delivery.thread] ?? AlertThread()
  }

  private func isAcknowledged(_ delivery: AlertDelivery) -> Bool {
    delivery.incident.flatMap { table.states[$0.key]?.acknowledgement } != nil
  }

  // MARK: Problems

  mutating func send(_ alert: IncidentAlert, at index: Int) {
    let delivery = source.deliveries[index]
    guard !alert.isSilenced else {
      let isKnown = isAcknowledged(delivery) || alert.canLeaveSilence && delivery.sent != .epoch
      if !isKnown || delivery.need == .urgent { source.deliveries[index].need = .afterSilence }
      return
    }
    if dueTime(of: delivery, alert) <= time {
      var notification = alert.notification
      notification.reminder = delivery.need == .reminder
      if notification.isOwnFailure { notification.incident?.newOutput = notes.newOutput }
      if alert.recipients.contains(delivery.recipient),
        alert.isNew || !machine.mutations.contains(.notifiesOnce)
      {
        queue(notification, for: delivery)
      }
      if delivery.need == .urgent || delivery.need == .afterSilence {
        var thread = thread(of: delivery)
        thread.hasSentRecovery = false
        set(thread, key: delivery.thread)
      }
      (source.deliveries[index].need, source.deliveries[index].sent) = (.reminder, time)
    }
    check([id], at: dueTime(of: source.deliveries[index], alert))
  }

  private func dueTime(of delivery: AlertDelivery, _ alert: IncidentAlert) -> Instant {
    let (thread, isAcknowledged) = (thread(of: delivery), isAcknowledged(delivery))
    if delivery.need == .urgent || delivery.need == .afterSilence { return time }
    if delivery.need == .news
      || delivery.need == .update && (!isAcknowledged || thread.messages == 0)
    {
      var latest = thread.lastMessage + (audience.remindEvery ?? AlertTiming.day)
      if alert.notification.isOwnFailure, !notes.newOutput.isEmpty {
        latest = min(
          latest, thread.lastMessage + AlertTiming.pause(afterNewOutputs: notes.newOutputCount))
      }
      return min(AlertTiming.nextUpdate(in: thread), latest)
    }
    guard alert.isRepeated, audience.sendsReminders, !isAcknowledged || alert.hasVerdict else {
      return .distantFuture
    }
    // Only the job's most urgent problem is repeated.
    let sent = source.deliveries.filter { $0.thread == delivery.thread }.map(\.sent).max() ?? time
    if let interval = audience.remindEvery, !isAcknowledged { return sent + interval }
    if AlertTiming.mustRepeat(sent: sent, in: thread, at: time) { return time }
    // Counting from the last message makes the reminders of all jobs due together.
    return max(sent, thread.lastMessage) + (isAcknowledged ? AlertTiming.week : AlertTiming.day)
  }

  private mutating func queue(_ notification: JobNotice, for delivery: AlertDelivery) {
    var (notification, thread) = (notification, thread(of: delivery))
    var details =
      notification.incident ?? NoticeIncident(id: IncidentID(.job, notification.job).text)
    if let incident = delivery.incident {
      let affected = table.unresolvedByThread[delivery.thread]
      (details.id, details.startTime) = (incident.text, table.states[incident.key]?.start)
      details.jobCount = UInt32(affected.count - (affected.contains(incident.findingID) ? 1 : 0))
      // The later jobs of an outage wait for the next message, so the first one names them.
      if let host = incident.host, thread.isShared, thread.messages == 0, !thread.isCollecting {
        details.threatenedJobs = jobs(of: delivery.recipient, needing: host)
      }
    }
    (details.flapping, details.cluster) = (thread.isFlapping, notes.cluster)
    details.afterSilence = delivery.need == .afterSilence && delivery.phase == .open
    (notification.incident, notification.recipient) = (details, delivery.recipient)
    decisions.notifications.append(notification)

    // The thread's other jobs add their news and reminders to a new message. Otherwise frequent messages
    // about one job would postpone those of the others forever.
    guard table.threads[delivery.thread] != nil, !thread.isCollecting else { return }
    thread.isCollecting = true
    set(thread, key: delivery.thread)
    let repeated = table.unresolvedByThread[delivery.thread].filter { [table, time, thread] id in
      table.sources[id]?.deliveries.contains {
        $0.thread == delivery.thread && $0.phase == .open
          && AlertTiming.mustRepeat(sent: $0.sent, in: thread, at: time)
      } == true
    }
    check(table.heldByThread[delivery.thread].union(repeated).subtracting([id]))
  }

  /// Sends the output of a relapse whose alert is held back, because the relapse may end first.
  mutating func sendOutput(_ notification: JobNotice) {
    let wanted = subscribers { $0.includes(.output) }
    for delivery in source.deliveries
    where delivery.kind == .failed && wanted.contains(delivery.recipient) {
      let isQueued = decisions.notifications.contains {
        $0.recipient == delivery.recipient && $0.jobId == notification.jobId
          && $0.kind != .recovered
      }
      guard !isQueued, !isAcknowledged(delivery), delivery.phase != .closed else { continue }
      decisions.notifications.append(notification)
      decisions.notifications[decisions.notifications.count - 1].recipient = delivery.recipient
    }
  }

  // MARK: Recoveries

  /// Pagers resolve by job, so there is no recovery while the recipient has another alert for the job.
  mutating func sendRecovery(to recipient: String, atOnce: Bool) {
    let own = source.deliveries.enumerated().filter {
      $1.recipient == recipient && $1.phase != .closed
    }
    guard let notification = source.recovery, own.allSatisfy({ $1.phase == .recovering }),
      let latest = own.map(\.element).max(by: { recoveryRank($0) < recoveryRank($1) })
    else { return }
    if let due = own.compactMap({ recoveryTime(of: $1) }).max(), due > time, !atOnce {
      return check([id], at: due)
    }
    if audience.ofRecovery.contains(recipient) { queue(notification, for: latest) }
    for (index, delivery) in own {
      source.deliveries[index].phase = .closed
      guard var thread = table.threads[delivery.thread] else { continue }
      thread.hasSentRecovery = true
      set(thread, key: delivery.thread)
    }
  }

  private func recoveryTime(of delivery: AlertDelivery) -> Instant? {
    table.threads[delivery.thread].map {
      AlertTiming.recovery(
        after: delivery.ended, in: $0, isLast: table.unresolvedByThread[delivery.thread].isEmpty)
    }
  }

  /// A job that was in several incidents recovers in one that is sending a message anyway, or else in the
  /// one that held the recovery longest. The end of the others may already have been announced.
  private func recoveryRank(_ delivery: AlertDelivery) -> (release: Instant, sent: Instant) {
    let thread = thread(of: delivery)
    let release = max(recoveryTime(of: delivery) ?? .epoch, thread.resolved)
    return (thread.isCollecting ? .distantFuture : release, delivery.sent)
  }

  /// Resolves the alerts that pagers hold for a job that will not run again. If it does, any problem that
  /// it still has is announced to them anew.
  mutating func resolvePagers(with notification: JobNotice) {
    for pager in audience.ofRecovery where machine.sendsSeparately(to: pager) {
      let own = source.deliveries.filter { $0.recipient == pager && $0.phase != .closed }
      guard own.contains(where: \.isUnresolved),
        let announced = own.last(where: { $0.sent != .epoch })
      else { continue }
      queue(notification, for: announced)
      source.deliveries.removeAll { $0.recipient == pager }
    }
  }

  /// Takes the problems that have been gone for a day out of their incidents. A job that runs again but
  /// fails leaves a shared incident at once, because it would hold back the end of the outage.
  mutating func expireDeliveries(isFailing: Bool) {
    var kept: [AlertDelivery] = []
    let alerted = Set(source.deliveries.filter(\.isUnresolved).map(\.recipient))
    for var delivery in source.deliveries {
      // A recovery that waits only for its thread stays in it, to be sent together with the others.
      let expires =
        delivery.phase == .recovering
        ? alerted.contains(delivery.recipient) : delivery.phase != .open
      let hasLeft = isFailing && delivery.phase == .lapsed && delivery.incident?.kind != .job
      if hasLeft || expires && delivery.ended + AlertTiming.day <= time {
        let isDuplicate = kept.contains {
          $0.incident == nil && $0.recipient == delivery.recipient && $0.kind == delivery.kind
            && $0.phase == delivery.phase
        }
        if delivery.phase == .closed || isDuplicate { continue }
        (delivery.incident, delivery.thread) = (nil, 0)
      } else if expires {
        check([id], at: delivery.ended + AlertTiming.day)
      }
      kept.append(delivery)
    }
    source.deliveries = kept
    if !kept.contains(where: { $0.phase == .recovering }) { source.recovery = nil }
  }
}

extension StateMachine {
  /// Returns the command that queues the answer to `QueryKind.weeklySummary`, or nil if none is due.
  public func sendSummary(_ text: Bytes, at now: Instant) -> Command? {
    guard let due = dueSummary(at: now) else { return nil }
    var notification = JobNotice(kind: .summary, time: now, count: 1, firstTime: now)
    notification.summary = String(decoding: text, as: UTF8.self)
    var decisions = AlertDecisions(index: index, summaryTime: due)
    for recipient in summaryRecipients {
      notification.recipient = recipient
      decisions.notifications.append(notification)
    }
    return decisions.command(for: self)
  }
}
