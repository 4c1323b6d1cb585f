import Messages
import Units

/// The bookkeeping of deliveries.
extension StateMachine {
  /// Stores a source, and releases the recoveries that have been waiting for it.
  mutating func store(_ source: AlertSource, of id: RecordID, _ output: inout ApplyOutput) {
    for thread in notificationState.incidents.set(source, of: id, at: time, &output) {
      notificationState.incidents.update(thread: thread, &output) { [time] in $0.resolved = time }
      // The recoveries of a flapping thread wait for another day, and their timers fire before then.
      if notificationState.incidents.threads[thread]?.isFlapping == true { continue }
      checkSoon(sources: notificationState.incidents.heldByThread[thread], &output)
    }
  }

  mutating func checkSoon(sources: some Sequence<RecordID>, _ output: inout ApplyOutput) {
    for id in sources.sorted() {
      var watch = notificationState.watches[id]
      watch.nextCheck = min(watch.nextCheck, time)
      notificationState.watches.set(watch, of: id, &output)
    }
  }

  /// Counts a message that has just been sealed, once for each incident in it.
  mutating func countMessage(to recipient: String, _ output: inout ApplyOutput) {
    let serials = notificationState.outboxes.byRecipient[recipient]?.sending ?? []
    let keys = serials.compactMap { notificationState.outboxes.notifications[$0] }.compactMap {
      notification in
      notification.incident.map {
        thread(of: IncidentID($0.id), job: notification.job, for: recipient).key
      }
    }
    for key in Set(keys).sorted() {
      notificationState.incidents.update(thread: key, &output) { [time] in
        ($0.messages, $0.lastMessage, $0.isCollecting) = ($0.messages + 1, time, false)
      }
    }
  }

  /// Takes back the unsent messages that have only reminders, which a wrong time may have made due. The
  /// next check of their sources queues those that really are.
  mutating func withdrawReminders(_ output: inout ApplyOutput) {
    let waiting = notificationState.outboxes.notifications.filter {
      $1.state == .waiting && $1.incident != nil
    }
    let byThread = Dictionary(grouping: waiting) {
      thread(of: IncidentID($1.incident?.id ?? ""), job: $1.job, for: $1.recipient).key
    }
    for (key, notifications) in byThread.sorted(by: { $0.key < $1.key }) {
      guard notifications.allSatisfy(\.value.reminder),
        let last = notificationState.incidents.threads[key]?.lastMessage, last > .epoch
      else { continue }
      for serial in notifications.map(\.key).sorted() {
        notificationState.outboxes.withdraw(serial, &output)
      }
      notificationState.incidents.update(thread: key, &output) { $0.isCollecting = false }
      for id in notificationState.incidents.unresolvedByThread[key].sorted() {
        guard var source = notificationState.incidents.sources[id] else { continue }
        for (index, delivery) in source.deliveries.enumerated() where delivery.thread == key {
          source.deliveries[index].sent = min(delivery.sent, last)
        }
        store(source, of: id, &output)
      }
    }
  }

  /// A pager opens and resolves its alerts by job, so it has a thread for each job, whatever the cause.
  package func thread(of incident: IncidentID, job: String, for recipient: String)
    -> (key: UInt64, isShared: Bool)
  {
    let id = !job.isEmpty && sendsSeparately(to: recipient) ? IncidentID(.job, job) : incident
    return (Hash128(of: Bytes("\(recipient) \(id.text)".utf8)).low, id.kind != .job)
  }

  func isAcknowledged(_ delivery: AlertDelivery) -> Bool {
    delivery.incident.flatMap { notificationState.incidents.states[$0.key]?.acknowledgement } != nil
  }

  /// Takes over the alerts that are open at the upgrade, so that they are not announced again, but are
  /// repeated and followed by their recovery. O(jobs).
  mutating func inheritAlerts(_ output: inout ApplyOutput) {
    for job in jobs.order {
      let id = jobs[job: job].id
      var (watch, source) = (notificationState.watches[id], AlertSource())
      guard !watch.alerts.isEmpty || !watch.lapsed.isEmpty, let policy = notifyPolicy(of: job)
      else { continue }
      let sent =
        policy.remindEvery == nil || watch.lastNotified == .epoch ? time : watch.lastNotified
      for kind in watch.alerts + watch.lapsed.filter({ !watch.alerts.contains($0) }) {
        let isOpen = watch.alerts.contains(kind)
        // The recipients are not recorded for a lapsed alert, or before machine version 10.
        let known = watch.notified.filter { $0.kind == kind }.map(\.recipient)
        let others = recipients(of: job, policy) {
          $0.alerts == [.recovered]
            || (!isOpen || watch.lastNotified == .epoch) && $0.includes(kind)
        }
        source.deliveries += Set(known + others).sorted().map {
          AlertDelivery(
            recipient: $0, kind: kind, phase: isOpen ? .inherited : .lapsed, need: .reminder,
            sent: sent, ended: time)
        }
      }
      (watch.notified, watch.lastNotified, watch.nextCheck) = ([], .epoch, time)
      notificationState.watches.set(watch, of: id, &output)
      store(source, of: id, &output)
    }
  }
}
