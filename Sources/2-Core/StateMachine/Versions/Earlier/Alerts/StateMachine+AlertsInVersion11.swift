import Messages
import Units

/// Turns problems into alerts, as machine version 11 does. This code is frozen.
extension StateMachine {
  /// Publishes the events of new problems, which nothing limits or silences, and queues the
  /// notifications that are due. Returns the time of the next check.
  mutating func reportInVersion11(
    _ due: [JobProblem], among all: [JobProblem], of job: Int32, _ policy: NotifyPolicy,
    after ended: LiveExecution?, _ output: inout ApplyOutput
  ) -> Instant {
    let id = jobs[job: job].id
    guard !due.isEmpty || notificationState.incidents.sources[id] != nil else {
      return .distantFuture
    }
    let begun = all.filter { $0.begins <= time }
    var (watch, alerts) = (notificationState.watches[id], [IncidentAlert]())
    // No run will make up for the work that a permanently stopped job has missed.
    let isRetired = isRetired(job)
    var waived: [JobHealth.Reason] = isRetired ? [.runsSkipped] : []
    if isRetired, !runsDespiteRetirement(job) { waived += [.hostLeftOut, .workSkipped] }
    for problem in due where !waived.contains(problem.reason) {
      var alert = alert(for: problem, among: begun, of: job, policy)
      alert.isNew = !watch.alerts.contains(problem.kind)
      if alert.isNew {
        watch.alerts.append(problem.kind)
        addEvent(
          for: alert.notification,
          executions.slot(of: problem.execution).map { executions[$0] } ?? ended)
      }
      // Whoever has resumed a schedule needs to know that the same failure has paused it again.
      if problem.kind == .failed, let ended, let index = schedules.index(of: ended.schedule) {
        alert.isUrgent = schedules[index].isPaused && schedules[index].pausedSince == time
      }
      let isCovered = alerts.contains {
        $0.notification.kind == problem.kind && $0.incident == alert.incident
          && ($0.topic == alert.topic || problem.isSymptom)
      }
      if !isCovered { alerts.append(alert) }
    }
    notificationState.watches.set(watch, of: id, &output)
    if isRetired, alerts.isEmpty { resolvePagers(of: job, policy, reason: "STOPPED", &output) }
    let audience = AlertAudience(
      all: Set(recipients(of: job, policy) { _ in true } + notificationState.operators).sorted(),
      ofRecovery: recoveryRecipients(of: job, policy),
      ofRecoveryOnly: recipients(of: job, policy) { $0.alerts == [.recovered] },
      sendsReminders: !policy.once, remindEvery: policy.remindEvery)
    return deliver(alerts, of: id, to: audience, &output)
  }

  private func alert(
    for problem: JobProblem, among begun: [JobProblem], of job: Int32, _ policy: NotifyPolicy
  ) -> IncidentAlert {
    var alert = IncidentAlert(
      notification: notification(about: problem, of: job),
      incident: incident(of: problem, among: begun, of: job),
      recipients: recipients(of: job, policy) {
        // A cleanup step that cannot start leaves things as broken as one that has failed.
        $0.includes(problem.kind) || problem.detail == JobProblem.cleanup && $0.includes(.failed)
      })
    alert.recipients += substitutes(for: alert.recipients, ofJob: jobs[job: job].id)
    alert.isSilenced =
      silenceEnd(job: jobs[job: job].id, host: alert.incident.host ?? problem.host) != nil
    if problem.kind == .failed {
      alert.notification.incident = NoticeIncident(pausedSchedule: problem.subject)
    }
    guard alert.incident.kind == .job else { return alert }
    alert.isRepeated = policy.remindEvery != nil || needsReminders(problem, of: job, policy)
    alert.canLeaveSilence = problem.kind == .failed && silenceEnd(job: jobs[job: job].id) == nil
    // A hung run delays the following runs, then runs too long, and finally times out.
    let delay = AlertCause("delay")
    if problem.isSymptom || problem.reason == .noWorker {
      // One wait shows as several problems over time, so they share a topic.
      let hasWorker = !begun.contains { $0.reason == .noWorker }
      let symptom = problem.kind == .didNotStart ? delay : AlertCause("no success")
      alert.cause = hasWorker ? symptom : AlertCause("no worker")
      alert.isExplained =
        problem.isSymptom && (begun.contains { $0.explains(problem) && $0.notifyTime <= time })
    } else {
      alert.topic = UInt64(problem.reason.rawValue)
      let isHang = problem.reason == .runningTooLong || problem.detail == "TIMEOUT"
      let code = "\(alert.topic) \(problem.detail)"
      alert.cause =
        isHang
        ? delay
        : AlertCause(code, error: alert.notification.error, exitCode: alert.notification.exitCode)
    }
    return alert
  }

  /// Records all hosts or steps that have failed, because an alert describes only the first of them.
  mutating func noteFailedMembersInVersion11(
    of flow: FlowEnd, job: Int32, _ output: inout ApplyOutput
  ) {
    guard flow.kind == .hosts || flow.kind == .steps else { return }
    let failed = flow.failed.filter { flow.kind == .steps || silenceEnd(host: $0) == nil }
    noteFailures(failed, in: IncidentID(.job, jobs[job: job].name), &output)
  }

  /// Records a completed run that has ended some of the job's alerts, and sends the recoveries that are
  /// due.
  mutating func recoverInVersion11(
    _ job: Int32, with notification: JobNotice, _ policy: NotifyPolicy, _ output: inout ApplyOutput
  ) {
    let id = jobs[job: job].id
    guard var source = notificationState.incidents.sources[id] else { return }
    var notification = notification
    notification.incident = NoticeIncident(id: IncidentID(.job, notification.job).text)
    source.recover(with: notification, lasting: notificationState.watches[id].alerts, at: time)
    store(source, of: id, &output)
    checkHealth(of: job, policy, &output)
  }

  /// Records what is failing in an incident. An acknowledgement covers only the failures that were
  /// known when it was given, so any other failure withdraws it.
  mutating func noteFailures(_ labels: [String], in id: IncidentID, _ output: inout ApplyOutput) {
    guard var state = notificationState.incidents.states[id.key] else { return }
    let added = labels.suffix(IncidentState.maxFailures / 2).filter { label in
      !state.failures.contains { $0.utf8.elementsEqual(label.utf8) }
    }
    guard !added.isEmpty else { return }
    if state.acknowledgement != nil {
      checkSoon(sources: notificationState.incidents.byIncident[id.key], &output)
    }
    state.failures = Array((state.failures + added).suffix(IncidentState.maxFailures))
    state.acknowledgement = nil
    notificationState.incidents.set(state, &output)
  }

  /// Opens a finding, or replaces its text. An open finding is announced again when it first becomes
  /// severe.
  mutating func raiseInVersion11(_ finding: ClusterFinding, _ output: inout ApplyOutput) {
    let id = IncidentID(finding.key)
    var source = notificationState.incidents.sources[id.findingID] ?? AlertSource()
    let isWorse = finding.isSevere && source.finding?.isSevere == false
    let start = source.finding == nil ? time : nil
    (source.finding, source.open) = (finding, [id])
    store(source, of: id.findingID, &output)
    if finding.check == "notices" {
      let blocked = notificationStatistics.blocked.map(\.recipient).filter {
        notificationState.route(to: $0) == finding.subject
      }
      noteFailures(blocked, in: id, &output)
      for recipient in blocked { escalateAlerts(of: recipient, &output) }
    }
    checkInVersion11(finding, isWorse: isWorse, start: start, &output)
  }

  mutating func endFindingInVersion11(key: String, _ output: inout ApplyOutput) {
    let id = IncidentID(key).findingID
    guard let finding = notificationState.incidents.openFindings[id],
      var source = notificationState.incidents.sources[id]
    else { return }
    source.open = []
    source.recover(with: notification(.recovered, about: finding), lasting: [], at: time)
    store(source, of: id, &output)
    checkInVersion11(finding, &output)
  }

  /// Sends the notifications that are due for an open or ended finding, and sets its timer.
  mutating func checkInVersion11(
    _ finding: ClusterFinding, isWorse: Bool = false, start: Instant? = nil,
    _ output: inout ApplyOutput
  ) {
    let (id, operators) = (IncidentID(finding.key), notificationState.recipients(of: finding))
    // An alert about a broken channel skips that channel, where it would arrive after the repair.
    let reachable = operators.filter {
      finding.check != "notices" || notificationState.route(to: $0) != finding.subject
        || !isRetrying($0)
    }
    let alert = IncidentAlert(
      notification: notification(.cluster, about: finding), incident: id, recipients: reachable,
      cause: finding.isSevere ? AlertCause("severe") : nil, isExplained: !isWorse,
      isSilenced: silenceEnd(host: finding.host) != nil, causeStart: start)
    let next = deliver(
      notificationState.incidents.openFindings[id.findingID] == nil ? [] : [alert],
      of: id.findingID,
      to: AlertAudience(all: operators, ofRecovery: operators), &output)
    notificationState.watches.set(JobWatch(nextCheck: next), of: id.findingID, &output)
  }
}
