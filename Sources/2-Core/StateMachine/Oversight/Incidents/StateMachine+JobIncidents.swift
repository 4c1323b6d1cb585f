import Messages
import Units

/// Turns a job's problems into the alerts of incidents, from machine version 11 on.
extension StateMachine {
  /// Publishes the events of new problems, which nothing limits or silences, and queues the
  /// notifications that are due. Returns the time of the next check.
  mutating func report(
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
  mutating func noteFailedMembers(of flow: FlowEnd, job: Int32, _ output: inout ApplyOutput) {
    guard flow.kind == .hosts || flow.kind == .steps else { return }
    let failed = flow.failed.filter { flow.kind == .steps || silenceEnd(host: $0) == nil }
    noteFailures(failed, in: IncidentID(.job, jobs[job: job].name), &output)
  }

  /// Records a completed run that has ended some of the job's alerts, and sends the recoveries that are
  /// due.
  mutating func recover(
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
