import Definitions
package import Messages
package import Units

/// Queues notifications and publishes their events. `Health` decides when an alert begins and ends.
extension StateMachine {
  /// Returns the job's notification policy, or nil if neither the job nor any channel requests
  /// notifications for it. This is called for every execution, so it must be fast.
  @inline(__always)
  package func notifyPolicy(of job: Int32) -> NotifyPolicy? {
    let current = jobs[job: job].current
    if let policy = jobs[version: current].definition.policy.notify { return policy }
    guard notificationState.hasSubscriptions, !isOneOff(job: job) else { return nil }
    return notificationState.isSubscribed(to: jobs[version: current].definition.module)
      ? NotifyPolicy() : nil
  }

  /// Handles the end of an execution. Call it after the execution has left the tables, and while
  /// its job still exists.
  mutating func noteEnd(
    of execution: LiveExecution, _ ended: FinishedExecution, _ output: inout ApplyOutput
  ) {
    guard version.follows(settled: .jobHealth) else {
      return noteEndUpToVersion9(of: execution, ended, &output)
    }
    updateHealth(after: execution, ended, &output)
  }

  /// Records that scheduled runs were skipped.
  ///
  /// - Parameter count: the number of skipped runs, or zero for a manual trigger.
  mutating func noteSkip(
    _ reason: SkipReason, count: UInt64, of index: Int, _ output: inout ApplyOutput
  ) {
    switch reason {
    case .overlap, .bufferFull: noteMissedRuns(count, .overlap, of: index, &output)
    case .missed: noteMissedRuns(count, .missed, of: index, &output)
    case .queueFull: noteMissedRuns(count, .queueFull, of: index, &output)
    case .requested, .disabled, .frozen, .paused, .excluded, .alreadyRan: break
    }
    let id = schedules[index].job
    guard let job = jobs.slot(of: id), notifyPolicy(of: job) != nil else { return }
    if reason == .frozen || reason == .requested || reason == .excluded {
      expectSuccessAnew(ofJob: id, &output)
    } else if !version.follows(settled: .jobHealth) {
      noteSkipUpToVersion9(reason, of: job, &output)
    }
  }

  package func host(ofSession session: RecordID) -> String {
    sessions.index(of: session).map { sessions[$0].hostLabel } ?? ""
  }

  func host(of attempt: AttemptRecord) -> String {
    [attempt.details.host, host(ofSession: attempt.session)].first { !$0.isEmpty } ?? attempt.worker
  }

  mutating func report(
    _ notification: JobNotice, _ job: Int32, _ execution: LiveExecution?,
    ending: [NotifyPolicy.Kind],
    _ output: inout ApplyOutput
  ) {
    guard let policy = notifyPolicy(of: job) else { return }
    var notification = notification
    let execution = execution.map(RunReference.init)
    address(&notification, from: job, execution)
    let recipients = recipients(of: job, policy) { kinds in
      guard kinds.contains(notification.kind) else { return kinds.includes(notification.kind) }
      // A recipient who subscribed to specific alerts is notified only when one of those ends.
      return ending.isEmpty || kinds == [.recovered] || ending.contains { kinds.contains($0) }
    }
    for recipient in recipients {
      notificationState.outboxes.add(notification, for: recipient, at: time, &output)
    }
    if notification.kind != .approvalWanted { addEvent(for: notification, execution) }
  }

  package func recipients(
    of job: Int32, _ policy: NotifyPolicy, wants: ([NotifyPolicy.Kind]) -> Bool
  )
    -> [String]
  {
    let module = jobs[version: jobs[job: job].current].definition.module
    return notificationState.recipients(of: policy, module: module, wants: wants)
  }

  /// Fills in the job, the execution and the time that a notification is about.
  package func address(
    _ notification: inout JobNotice, from job: Int32, _ execution: RunReference?
  ) {
    notification.job = jobs[job: job].name
    notification.jobId = jobs[job: job].id.text
    notification.module = jobs[version: jobs[job: job].current].definition.module
    (notification.time, notification.firstTime, notification.count) = (time, time, 1)
    notification.execution = execution?.id.text ?? ""
    notification.attempt = UInt32(execution?.attempt ?? 0)
    notification.lastSuccessTime = Rendering.time(jobs[job: job].counts.statistics.lastSuccess.time)
  }

  mutating func addEvent(for notification: JobNotice, _ execution: RunReference?) {
    var text = JSONText()
    text.member("job", notification.job)
    if let execution { text.member("execution", execution.id) }
    if !notification.reason.isEmpty { text.member("reason", notification.reason) }
    var event = NewEvent()
    event.name =
      switch notification.kind {
      case .failed: "job.failing"
      case .ranTooLong, .workerLost: "job.slow"
      case .didNotStart: "job.late"
      case .noSuccess: "job.stale"
      default: "job.recovered"
      }
    event.key = notification.job
    event.payload = text.closed()
    // The event carries the execution's chain, so that a listener for these events cannot trigger
    // itself forever.
    let origin = EventOrigin(
      cause: execution?.id ?? .none, root: execution?.root ?? .none,
      execution: execution?.id ?? .none, chain: execution?.chain ?? [],
      source: StateMachine.systemSource, scheduled: execution?.scheduled)
    notificationState.events.append((event, origin))
  }

  /// Publishes the entry's alert events, and sets the timers of the jobs that got new work.
  /// Notifications need no record ids, so an entry that has used up its ids loses only the events.
  mutating func finishNotifications(_ output: inout ApplyOutput) {
    var index = 0
    while index < notificationState.events.count, entry.room >= StateMachine.recordsPerEvent {
      let (event, origin) = notificationState.events[index]
      publish(event, origin, &output)
      index += 1
    }
    if !notificationState.events.isEmpty { notificationState.events = [] }
    for job in entry.touchedJobs where jobs[job: job].isTouched { watchStarts(of: job, &output) }
    removeStaleOverruns()
  }
}
