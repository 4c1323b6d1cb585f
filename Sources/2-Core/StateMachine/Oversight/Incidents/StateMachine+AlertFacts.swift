import Definitions
import Messages
import Units

/// Records the facts about a job's problems, and the leader's decisions about them (decision 0064).
extension StateMachine {
  mutating func changeFacts(
    of id: RecordID, _ output: inout ApplyOutput,
    _ change: (inout AlertSource, StateMachine) -> Void
  ) {
    var source = notificationState.incidents.sources[id] ?? AlertSource()
    change(&source, self)
    for position in source.facts.indices where source.facts[position].index == .zero {
      source.facts[position].index = index
    }
    store(source, of: id, &output)
  }

  /// Records the alerts of a diagnosis, and publishes the events of the new ones.
  mutating func note(
    _ diagnosis: JobDiagnosis, of job: Int32, after ended: RunReference?,
    _ output: inout ApplyOutput
  ) {
    let id = jobs[job: job].id
    guard diagnosis.hasProblems || notificationState.incidents.sources[id] != nil else { return }
    let current = diagnosis.alerts.map(\.notification)
    var (watch, new) = (notificationState.watches[id], [JobNotice]())
    for alert in diagnosis.alerts where !watch.alerts.contains(alert.notification.kind) {
      watch.alerts.append(alert.notification.kind)
      new.append(alert.notification)
      addEvent(for: alert.notification, alert.run ?? ended)
    }
    notificationState.watches.set(watch, of: id, &output)
    changeFacts(of: id, &output) { source, _ in
      source.open = current.map(\.incidentID)
      for notification in new { source.add(.begun, notification) }
      source.noteCheck(due: current)
    }
  }

  /// Records all hosts or steps that have failed, because an alert describes only the first of them.
  mutating func noteFailedParts(_ parts: [String], job: Int32, _ output: inout ApplyOutput) {
    let id = jobs[job: job].id
    guard notificationState.incidents.undecided.contains(id) else { return }
    var names = RecordWriter()
    names.texts(parts)
    changeFacts(of: id, &output) { source, _ in
      source.add(.failedParts, JobNotice(), details: names.bytes)
    }
  }

  /// Records a completed run that has ended some of the job's alerts.
  mutating func recover(
    _ job: Int32, with notification: JobNotice, _ policy: NotifyPolicy, by judge: Judge,
    _ output: inout ApplyOutput
  ) {
    let id = jobs[job: job].id
    guard notificationState.incidents.sources[id] != nil else { return }
    let lasting = notificationState.watches[id].alerts.map { UInt8(clamping: $0.rawValue) }
    changeFacts(of: id, &output) { source, _ in
      source.add(.recovered, notification, details: lasting)
    }
    checkHealth(of: job, policy, by: judge, &output)
  }

  /// Keeps what the leader needs to know of a job that is being removed. A one-off job is removed as soon
  /// as it has failed, which is no news.
  mutating func closeAlerts(ofRemoved job: Int32, _ output: inout ApplyOutput) {
    guard notificationState.incidents.sources[jobs[job: job].id] != nil,
      let policy = notifyPolicy(of: job)
    else { return }
    var notification = JobNotice(kind: .recovered, reason: isOneOff(job: job) ? "" : "DELETED")
    address(&notification, from: job, nil)
    changeFacts(of: jobs[job: job].id, &output) { source, _ in
      source.open = []
      source.add(.removed, notification, details: policy.encoded())
      source.add(.checked, JobNotice())
    }
  }

  /// Stores the leader's decisions, unless something that they would overwrite has changed since. The
  /// facts then remain, and the leader decides again.
  mutating func record(_ decisions: AlertDecisions, _ output: inout ApplyOutput) -> CommandOutcome {
    guard heldSince == nil, decisions.basis == basis(of: decisions) else { return .success([]) }
    for (id, decided) in decisions.sources {
      var source = notificationState.incidents.sources[id] ?? AlertSource()
      source.deliveries = decided.deliveries
      (source.recovery, source.notes) = (decided.recovery, decided.notes)
      source.facts.removeAll { $0.index <= decisions.index }
      _ = notificationState.incidents.set(source, of: id, at: time, &output)
    }
    for (key, thread) in decisions.threads {
      notificationState.incidents.set(thread, key: key, &output)
    }
    for state in decisions.states where notificationState.incidents.states[state.id.key] != nil {
      notificationState.incidents.set(state, &output)
    }
    for (id, due) in decisions.checks where notificationState.incidents.sources[id] != nil {
      var watch = notificationState.watches[id]
      watch.nextCheck = min(watch.nextCheck, due)
      notificationState.watches.set(watch, of: id, &output)
    }
    for notification in decisions.notifications {
      notificationState.outboxes.add(notification, for: notification.recipient, at: time, &output)
    }
    if let due = decisions.summaryTime {
      notificationState.settings.summaryTime = due
      output.put(Keys.key(.noticeSettings), notificationState.settings.encoded())
    }
    return .success([])
  }

  /// Returns a hash of the stored values that the decisions replace.
  func basis(of decisions: AlertDecisions) -> Hash128 {
    var record = RecordWriter()
    let table = notificationState.incidents
    for (id, _) in decisions.sources {
      record.flag(table.undecided.contains(id))
      table.sources[id]?.decided.write(to: &record)
    }
    for (key, _) in decisions.threads { table.threads[key]?.write(to: &record) }
    for state in decisions.states { table.states[state.id.key]?.write(to: &record) }
    if decisions.summaryTime != nil {
      record.flag(notificationState.settings.weeklySummary)
      record.time(notificationState.settings.summaryTime ?? .epoch)
    }
    return Hash128(of: record.bytes)
  }
}
