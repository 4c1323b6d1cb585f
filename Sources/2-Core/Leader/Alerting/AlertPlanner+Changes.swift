import Definitions
import Messages
import Queries
import StateMachine
import Units

/// Finds out how a problem differs from what its recipients know, and applies `AlertChange.rule`.
extension AlertPlanner {
  /// Opens and sends the deliveries of the alerts, and returns their indexes.
  mutating func announce(_ alerts: [IncidentAlert], _ output: FailureOutput?) -> [Int] {
    var opened: [(index: Int, alert: IncidentAlert)] = []
    for var alert in alerts {
      let need = review(&alert, output)
      for recipient in Set(alert.recipients + audience.ofRecoveryOnly).sorted() {
        opened.append((open(alert, for: recipient, need: need), alert))
      }
    }
    store()
    for (index, alert) in opened { send(alert, at: index) }
    return opened.map(\.index)
  }

  // MARK: The incident

  /// Returns what all recipients need, and ends the acknowledgement if the incident has become worse.
  private mutating func review(_ alert: inout IncidentAlert, _ output: FailureOutput?)
    -> AlertDelivery.Need
  {
    var state = table.states[alert.incident.key] ?? IncidentState(id: alert.incident, start: time)
    if alert.incident.kind == .job, notes.incidentStart != state.start {
      notes = AlertNotes(cluster: notes.cluster, incidentStart: state.start)
    }
    if alert.isNew, source.finding != nil { notes.since = time }
    var changes = unseenFailures(in: alert, &state) + longerProblems(in: alert, state)
    if alert.notification.isOwnFailure, let output, notes.learn(output) {
      changes.append(.newOutput)
    }
    let failed = machine.jobs.slot(of: id).map {
      machine.jobs[job: $0].counts.statistics.lastFailure.time
    }
    if alert.notification.isOwnFailure, let failed, failed > notes.lastFailure + AlertTiming.day {
      // Whoever has acknowledged last month's failure has not seen this month's.
      if notes.lastFailure != .epoch, failed > notes.lastFailure + AlertTiming.week * 2 {
        changes.append(.furtherHarm)
      }
      notes.lastFailure = failed
    }
    // The alerts of an earlier release are what their readers have seen.
    if source.notes.isEmpty, !source.deliveries.isEmpty, !alert.isNew { changes = [] }

    // Whatever happened before the acknowledgement is still sent, but does not end it.
    let begun = source.notifications(.begun).first { $0.kind == alert.notification.kind }
    let happened = (alert.notification.isOwnFailure ? failed : begun?.time) ?? .distantFuture
    let isAcknowledged = state.acknowledgement.map { $0.time < happened } ?? false
    if machine.mutations.contains(.keepsAcknowledgements), isAcknowledged { changes = [] }
    var need = AlertDelivery.Need.reminder
    for rule in changes.map(\.rule) {
      need.raise(to: rule.need)
      guard isAcknowledged, let instead = rule.endingAcknowledgement else { continue }
      need.raise(to: instead)
      state.acknowledgement = nil
      alert.notification.incident?.endedAcknowledgement = true
      check(table.byIncident[state.id.key].subtracting([id]))
    }
    set(state)
    return need
  }

  /// Compares what is failing with the labels of the incident, and adds the new ones.
  private func unseenFailures(in alert: IncidentAlert, _ state: inout IncidentState)
    -> [AlertChange]
  {
    var labels: [(AlertChange, String)] = []
    if let cause = alert.cause, !alert.isExplained {
      labels.append((.unseenCause, "cause \(cause.code) \(cause.error)"))
    }
    if let finding = source.finding {
      labels += machine.blockedRecipients(of: finding).map { (.furtherPart, $0) }
    }
    if alert.notification.isOwnFailure,
      let fact = source.facts.first(where: { $0.kind == .failedParts })
    {
      var names = RecordReader(fact.details)
      labels += names.texts().filter { machine.silenceEnd(host: $0) == nil }.map {
        (.furtherPart, $0)
      }
    }
    if let name = alert.notification.incident?.pausedSchedule, !name.isEmpty,
      let index = machine.jobs.slot(of: id).flatMap({ machine.scheduleIndex(of: $0, name) })
    {
      labels.append(
        (.pausedSchedule, "urgent \(machine.schedules[index].pausedSince.microseconds)"))
    }
    // A host that has just returned is given time to work off its backlog.
    if alert.incident.kind != .job, alert.notification.health?.reason == .waitingTooLong,
      machine.workers(onHost: alert.incident.host ?? "").allSatisfy({
        $0.opened + policy.startLimit <= time
      })
    {
      labels.append((.furtherHarm, "backlog"))
    }
    let new = labels.suffix(IncidentState.maxFailures / 2).filter { !state.failures.contains($0.1) }
    state.failures = Array((state.failures + new.map(\.1)).suffix(IncidentState.maxFailures))
    return new.map(\.0)
  }

  /// Finds the problems that have lasted longer, or lost more, than their readers know.
  private mutating func longerProblems(in alert: IncidentAlert, _ state: IncidentState)
    -> [AlertChange]
  {
    var changes: [AlertChange] = []
    let (notification, isOwn) = (alert.notification, alert.incident.kind == .job)
    let isKnown = source.deliveries.contains {
      $0.kind == notification.kind && $0.incident == alert.incident && $0.topic == alert.topic
        && $0.phase == .open
    }
    let isVerdict = notification.health?.reason.isVerdict == true
    if isVerdict, !isKnown { changes.append(isOwn ? .verdict : .sharedVerdict) }
    let acknowledged = state.acknowledgement?.time ?? .distantFuture
    if source.finding?.lastLoss ?? .epoch > acknowledged { changes.append(.furtherHarm) }

    guard let since = isOwn ? notification.health?.sinceTime : outageStart(of: alert) else {
      return changes
    }
    var deadline = Instant.distantFuture
    if isOwn, notification.health?.state == .overdue || notification.health?.state == .stuck {
      notes.seenDelay = max(notes.seenDelay, min(time, acknowledged) - since)
      deadline = since + AlertTiming.coveredDelay(after: notes.seenDelay)
    }
    guard state.acknowledgement != nil else { return changes }
    if since > acknowledged {
      // The reader accepted a problem that comes and goes, but not one that stays.
      deadline = min(deadline, since + AlertTiming.day)
      let isFlapping = machine.openIncident(alert.incident.text)?.isFlapping == true
      if !isOwn, !isFlapping, since > acknowledged + AlertTiming.day {
        changes.append(.furtherHarm)
      }
    }
    if deadline <= time { changes.append(.longerDelay) } else { check([id], at: deadline) }
    return changes
  }

  /// Returns when the host last went away, or when the finding last began.
  private func outageStart(of alert: IncidentAlert) -> Instant? {
    if let host = alert.incident.host { return machine.awayTime(ofHost: host) }
    return source.finding == nil ? nil : min(notes.since, time)
  }

  // MARK: One recipient

  /// Records what a recipient needs to be sent about an alert. Returns the index of the delivery.
  private mutating func open(
    _ alert: IncidentAlert, for recipient: String, need: AlertDelivery.Need
  )
    -> Int
  {
    let kind = alert.notification.kind
    let found = source.deliveries.firstIndex {
      $0.recipient == recipient && $0.kind == kind
        && ($0.phase == .inherited || $0.incident == alert.incident && $0.topic == alert.topic)
    }
    if found == nil { source.deliveries.append(AlertDelivery(recipient: recipient, kind: kind)) }
    let index = found ?? source.deliveries.count - 1
    var delivery = source.deliveries[index]
    let (key, isShared) = machine.thread(
      of: alert.incident, job: alert.notification.job, for: recipient)
    var (thread, changes) = (table.threads[key] ?? AlertThread(isShared: isShared), [AlertChange]())

    if delivery.phase == .closed { (delivery.need, delivery.sent) = (.update, .epoch) }
    if delivery.phase == .inherited, thread.messages == 0 {
      (thread.messages, thread.lastMessage) = (1, delivery.sent)
    }
    let isKnown = source.deliveries.contains { $0.thread == key && $0.sent != .epoch }
    if !isKnown, source.finding == nil, delivery.phase != .inherited { changes.append(.firstAlert) }
    if alert.isNew { changes.append(.repetition) }
    if thread.hasSentRecovery, delivery.phase == .closed || table.unresolvedByThread[key].isEmpty {
      changes.append(.relapse)
      if delivery.phase == .closed || !thread.isCollecting {
        thread.isFlapping = !machine.mutations.contains(.announcesEveryFlap)
      }
    }
    if found == nil, alert.notification.reason == "ATTEMPT_LOST" { changes.append(.lostRun) }
    if found == nil, let began = outageStart(of: alert),
      let start = table.states[alert.incident.key]?.start,
      began > max(thread.lastMessage, start + AlertTiming.day)
    {
      changes.append(.recurrence)
    }
    if let cause = alert.cause ?? (isShared ? nil : AlertCause(alert.incident.text)),
      thread.learn(cause), !alert.isExplained, delivery.phase != .inherited,
      !source.notes.isEmpty || found == nil || alert.isNew
    {
      let count = thread.errorCount(of: cause)
      changes.append(count == 1 ? .newCause : count == 2 ? .secondError : .furtherError)
    }

    delivery.need.raise(to: need)
    for rule in changes.map(\.rule) {
      delivery.need.raise(to: rule.need)
      if rule.restarts { (thread.messages, thread.isFlapping) = (0, false) }
    }
    (delivery.incident, delivery.topic, delivery.thread) = (alert.incident, alert.topic, key)
    delivery.phase = .open
    source.deliveries[index] = delivery
    set(thread, key: key)
    return index
  }
}

extension AlertCause {
  private static let separators = Bytes(#""',;=()[]{}"#.utf8)
  private static let statusLabels = ["http", "status", "code", "err", "signal"]

  /// Ignores the words of the error that contain a digit, because times, process IDs and temporary
  /// names differ from run to run. A status code, as in `HTTP 404`, is kept.
  init(_ code: String, error: String = "", exitCode: Int32 = 0) {
    func isDigit(_ byte: UInt8) -> Bool { byte >= UInt8(ascii: "0") && byte <= UInt8(ascii: "9") }
    var (kept, followsLabel) = (Bytes("\(exitCode) ".utf8), false)
    let words = Bytes(error.utf8).split { $0 <= UInt8(ascii: " ") || Self.separators.contains($0) }
    for word in words {
      let digits = word.count(where: isDigit)
      let isStatus = followsLabel && digits <= 3 && word.count <= digits + 1
      if digits == 0 || isStatus { kept += word }
      let lowercased = word.map { $0 | 0x20 }
      followsLabel = Self.statusLabels.contains { lowercased.starts(with: $0.utf8) }
    }
    self.init(code: Hash128(of: Bytes(code.utf8)).low, error: Hash128(of: kept).low)
  }
}
