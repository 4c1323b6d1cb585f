import Messages
import Units

/// Queues notifications and publishes their events. `Health` decides when an alert begins and ends.
extension StateMachine {
  /// Returns the job's notification policy, or nil if neither the job nor any channel requests
  /// notifications for it. This is called for every execution, so it must be fast.
  @inline(__always)
  func notifyPolicy(of job: Int32) -> NotifyPolicy? {
    let current = jobs[job: job].current
    if let policy = jobs[version: current].definition.policy.notify { return policy }
    guard noticeState.hasSubscriptions, !isOneOff(job: job) else { return nil }
    return noticeState.isSubscribed(to: jobs[version: current].definition.module)
      ? NotifyPolicy() : nil
  }

  /// Handles the end of an execution. Call it after the execution has left the tables, and while
  /// its job still exists.
  mutating func noteEnd(
    of execution: LiveExecution, _ ended: FinishedExecution, _ output: inout ApplyOutput
  ) {
    guard version.follows(.jobHealth) else {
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
    } else if !version.follows(.jobHealth) {
      noteSkipUpToVersion9(reason, of: job, &output)
    }
  }

  func host(ofSession session: RecordID) -> String {
    sessions.index(of: session).map { sessions[$0].hostLabel } ?? ""
  }

  func host(of attempt: AttemptRecord) -> String {
    [attempt.details.host, host(ofSession: attempt.session)].first { !$0.isEmpty } ?? attempt.worker
  }

  mutating func report(
    _ notice: JobNotice, _ job: Int32, _ execution: LiveExecution?, ending: [NotifyPolicy.Kind],
    _ output: inout ApplyOutput
  ) {
    guard let policy = notifyPolicy(of: job) else { return }
    var notice = notice
    address(&notice, from: job, execution)
    let recipients = recipients(of: job, policy) { kinds in
      guard kinds.contains(notice.kind) else { return kinds.includes(notice.kind) }
      // A recipient who subscribed to specific alerts is notified only when one of those ends.
      return ending.isEmpty || kinds == [.recovered] || ending.contains { kinds.contains($0) }
    }
    for recipient in recipients {
      noticeState.outboxes.add(notice, for: recipient, at: time, &output)
    }
    if notice.kind != .approvalWanted { addEvent(for: notice, execution) }
  }

  func recipients(of job: Int32, _ policy: NotifyPolicy, wants: ([NotifyPolicy.Kind]) -> Bool)
    -> [String]
  {
    let module = jobs[version: jobs[job: job].current].definition.module
    return noticeState.recipients(of: policy, module: module, wants: wants)
  }

  /// Fills in the job, the execution and the time that a notification is about.
  func address(_ notice: inout JobNotice, from job: Int32, _ execution: LiveExecution?) {
    notice.job = jobs[job: job].name
    notice.jobId = jobs[job: job].id.text
    notice.module = jobs[version: jobs[job: job].current].definition.module
    (notice.time, notice.firstTime, notice.count) = (time, time, 1)
    notice.execution = execution?.id.text ?? ""
    notice.attempt = UInt32(execution?.attempt ?? 0)
    notice.lastSuccessTime = Rendering.time(jobs[job: job].counts.statistics.lastSuccess.time)
  }

  mutating func addEvent(for notice: JobNotice, _ execution: LiveExecution?) {
    var text = JSONText()
    text.member("job", notice.job)
    if let execution { text.member("execution", execution.id) }
    if !notice.reason.isEmpty { text.member("reason", notice.reason) }
    var event = NewEvent()
    event.name =
      switch notice.kind {
      case .failed: "job.failing"
      case .ranTooLong, .workerLost: "job.slow"
      case .didNotStart: "job.late"
      case .noSuccess: "job.stale"
      default: "job.recovered"
      }
    event.key = notice.job
    event.payload = text.closed()
    // The event carries the execution's chain, so that a listener for these events cannot trigger
    // itself forever.
    let origin = EventOrigin(
      cause: execution?.id ?? .none, root: execution?.root ?? .none,
      execution: execution?.id ?? .none, chain: execution?.chain ?? [],
      source: StateMachine.systemSource)
    noticeState.events.append((event, origin))
  }

  /// Publishes the entry's alert events, and sets the timers of the jobs that got new work.
  /// Notifications need no record ids, so an entry that has used up its ids loses only the events.
  mutating func finishNotices(_ output: inout ApplyOutput) {
    var index = 0
    while index < noticeState.events.count, entry.room >= StateMachine.recordsPerEvent {
      let (event, origin) = noticeState.events[index]
      publish(event, origin, &output)
      index += 1
    }
    if !noticeState.events.isEmpty { noticeState.events = [] }
    for job in entry.touchedJobs where jobs[job: job].isTouched { watchStarts(of: job, &output) }
    removeStaleOverruns()
  }
}
