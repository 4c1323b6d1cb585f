import Messages
import Units

/// The notifications of machine version 10, which announces each kind of problem once and has no
/// incidents.
extension StateMachine {
  /// Returns the time of the next reminder.
  mutating func reportInVersion10(
    _ due: [JobProblem], of job: Int32, _ policy: NotifyPolicy, after ended: LiveExecution?,
    _ output: inout ApplyOutput
  ) -> Instant {
    for problem in due { announce(problem, of: job, policy, after: ended, &output) }
    guard let interval = policy.remindEvery, !due.isEmpty, isInService(job) else {
      return .distantFuture
    }
    return remind(of: due, every: interval, job, policy, &output)
  }

  /// Notifies the recipients that have not been sent this kind of problem yet.
  private mutating func announce(
    _ problem: JobProblem, of job: Int32, _ policy: NotifyPolicy, after ended: LiveExecution?,
    _ output: inout ApplyOutput
  ) {
    var watch = notificationState.watches[jobs[job: job].id]
    let (kind, isNew) = (problem.kind, !watch.alerts.contains(problem.kind))
    let wanted = recipients(of: job, policy) { $0.includes(kind) }
    let known = Set(watch.notified.lazy.filter { $0.kind == kind }.map(\.recipient))
    let unaware = wanted.filter {
      !known.contains($0) && (isNew || !mutations.contains(.notifiesOnce))
    }
    guard isNew || !unaware.isEmpty else { return }
    let notification = notification(about: problem, of: job)
    for recipient in unaware {
      notificationState.outboxes.add(notification, for: recipient, at: time, &output)
    }
    if isNew {
      watch.alerts.append(kind)
      addEvent(
        for: notification, executions.slot(of: problem.execution).map { executions[$0] } ?? ended)
    }
    watch.notified.removeAll { $0.kind == kind }
    watch.notified += wanted.map { JobWatch.Notified(kind: kind, recipient: $0) }
    if isNew || watch.lastNotified == .epoch { watch.lastNotified = time }
    notificationState.watches.set(watch, of: jobs[job: job].id, &output)
  }

  /// Reminds each recipient of the most urgent problem that it is subscribed to. Returns the time
  /// of the next reminder.
  private mutating func remind(
    of problems: [JobProblem], every interval: TimeSpan, _ job: Int32, _ policy: NotifyPolicy,
    _ output: inout ApplyOutput
  ) -> Instant {
    var watch = notificationState.watches[jobs[job: job].id]
    guard watch.lastNotified + interval <= time else { return watch.lastNotified + interval }
    var reminded: Set<String> = []
    for problem in problems {
      var notification = notification(about: problem, of: job)
      notification.reminder = true
      for recipient in recipients(of: job, policy, wants: { $0.includes(problem.kind) })
      where reminded.insert(recipient).inserted {
        notificationState.outboxes.add(notification, for: recipient, at: time, &output)
      }
    }
    watch.lastNotified = time
    notificationState.watches.set(watch, of: jobs[job: job].id, &output)
    return time + interval
  }

  /// - Parameter over: the kinds of the alerts that have ended.
  mutating func recoverInVersion10(
    _ job: Int32, from over: [NotifyPolicy.Kind], with notification: JobNotice,
    _ policy: NotifyPolicy,
    _ output: inout ApplyOutput
  ) {
    let watch = notificationState.watches[jobs[job: job].id]
    // Pagers resolve incidents by job, so a recipient gets no recovery while another of its alerts
    // for the job is still active.
    let relieved = recipients(of: job, policy) { kinds in
      if kinds.alerts == [.recovered] { return watch.alerts.isEmpty }
      return kinds.includes(.recovered) && over.contains(where: kinds.includes)
        && !watch.alerts.contains(where: kinds.includes)
    }
    for recipient in relieved {
      notificationState.outboxes.add(notification, for: recipient, at: time, &output)
    }
  }
}
