import Messages
import Units

/// Checks a job's health. The current problems are compared with what each recipient has already
/// been sent, so it does not matter what triggered a check or how often it runs.
extension StateMachine {
  /// The maximum interval between checks of a job with a flow, because a flow's members change
  /// without touching its job.
  private static let flowCheckInterval = TimeSpan.minutes(1)
  private static let maxCountedFailures = 255

  /// Makes the next entry check the job.
  mutating func checkSoon(_ job: Int32, _ output: inout ApplyOutput) {
    guard notifyPolicy(of: job) != nil else { return }
    checkSoon(sources: [jobs[job: job].id], &output)
  }

  /// Returns how soon a job with live executions could develop a problem that its last check did
  /// not foresee.
  func checkInterval(of job: Int32, _ policy: NotifyPolicy) -> TimeSpan {
    if !flows.isEmpty,
      flows.running[jobs[job: job].id] != nil || flows.hasLine(jobs[job: job].id)
        || executions.first(ofJob: job).map({ flows[executions[$0].id] != nil }) == true
    {
      return min(policy.startLimit, policy.longerThan ?? .hours(1), StateMachine.flowCheckInterval)
    }
    guard jobs[job: job].running > 0 else { return policy.startLimit }
    return min(policy.startLimit, policy.longerThan ?? StateMachine.minRunLimit)
  }

  /// Reports the problems that are due, and sets the job's timer.
  ///
  /// - Parameter ended: the execution that has just failed, if that is the reason for the check.
  mutating func checkHealth(
    of job: Int32, _ policy: NotifyPolicy, after ended: LiveExecution? = nil,
    _ output: inout ApplyOutput
  ) {
    let id = jobs[job: job].id
    var next = Instant.distantFuture
    if let limit = policy.successWithin, !version.follows(settled: .watchdog) {
      // A pause excuses a missing success only once. Otherwise a daily freeze would hide the
      // problem forever.
      var watch = notificationState.watches[id]
      let since = successExpectedSince(of: job, within: limit, at: time)
      if let since, since > jobs[job: job].counts.statistics.lastSuccess.time {
        watch.expectedSince = since
      }
      notificationState.watches.set(watch, of: id, &output)
      if since == nil { next = time + limit }
    }
    var reader = HealthReader(at: time)
    let all = problems(of: job, &reader)
    // An old failure of a job that is out of service is not announced, but the job's remaining runs
    // are still watched.
    let isOld = ended == nil && (!isInService(job) || isRetiredSinceFailure(job))
    let due = all.filter { $0.notifyTime <= time && !(isOld && $0.state == .failing) }
    var watch = notificationState.watches[id]
    if due.isEmpty, watch.alerts.contains(.failed), let run = revival(of: job, at: time) {
      var notification = JobNotice(kind: .recovered, host: watch.failure?.host ?? "")
      (watch.alerts, watch.lapsed) = ([], [])
      notificationState.watches.set(watch, of: id, &output)
      address(&notification, from: job, run)
      addEvent(for: notification, run)
      recover(job, with: notification, policy, &output)
    }
    noteProblems(due, among: all, of: job, after: ended, &output)
    for problem in all where problem.notifyTime > time { next = min(next, problem.notifyTime) }
    if jobs[job: job].live > 0 { next = min(next, time + checkInterval(of: job, policy)) }
    watch = notificationState.watches[id]
    watch.nextCheck = next
    notificationState.watches.set(watch, of: id, &output)
  }

  func notification(about problem: JobProblem, of job: Int32) -> JobNotice {
    var notification = JobNotice(
      kind: problem.kind, host: problem.host, reason: problem.detail, limit: problem.limit)
    notification.health = problem.message
    address(&notification, from: job, executions.slot(of: problem.execution).map { executions[$0] })
    notification.execution = problem.message.execution
    if problem.reason == .lastRunFailed {
      notificationState.watches[jobs[job: job].id].failure?.describe(in: &notification)
      if let flow = problem.flow { notification.health?.execution = flow.text }
    } else if problem.state == .stuck {
      (notification.reason, notification.limit) = ("WAITING", problem.notifyTime - problem.since)
    }
    return notification
  }

  // MARK: The end of a run

  /// Updates the job's health after an execution has ended. Call it after the execution has left
  /// the tables, and while its job still exists.
  mutating func updateHealth(
    after execution: LiveExecution, _ ended: FinishedExecution, _ output: inout ApplyOutput
  ) {
    let (job, policy) = (execution.job, notifyPolicy(of: execution.job))
    var watch = notificationState.watches[ended.job]
    // Most executions return early here.
    guard
      ended.state.isFailure || policy != nil || watch.failure != nil || !watch.misses.isEmpty
        || watch.failedPart != nil
    else { return }
    var failure = ended.state.isFailure ? failure(of: execution, ended, watch.failedPart) : nil
    if failure != nil, let flow = flows[execution.id] {
      if flow.hasFailedCleanup {
        failure?.reason = FlowReason.cleanupFailed
      } else if flow.source.options.reportsOwnState, failure?.reason == ExecutionState.expired.name
      {
        // A part that expired has failed its run, which did start.
        failure?.reason = ended.state.name
      }
    }
    // A job that is already failing by itself remains an incident of its own.
    let isOwnIncident = watch.failure != nil && watch.failure?.incident == nil
    failure?.incident = isOwnIncident ? nil : incident(of: execution)
    if watch.failedPart?.parent == execution.id { watch.failedPart = nil }
    if !execution.options.isOwnPart {
      if ended.state != .cancelled, !isInconclusive(execution, ended) {
        watch.failure = failure
        // The successes of one schedule must not keep another one below the threshold forever.
        let schedule = execution.schedule
        let isCounted = schedule != .none && policy?.afterFailures ?? 0 > 1
        if failure == nil {
          watch.failedSchedules.removeAll { $0 == schedule }
        } else if isCounted, jobs[job: job].schedules.count > 1 {
          watch.failedSchedules = watch.failedSchedules.suffix(Self.maxCountedFailures) + [schedule]
        }
      }
      if ended.state != .cancelled, ended.state != .expired {
        forgetMissedRuns(after: execution, in: &watch)
      }
    }
    notificationState.watches.set(watch, of: ended.job, &output)
    if let failure { noteFailedPart(execution, failure, &output) }
    guard let policy else { return }
    let notified = watch.notified
    if !execution.options.isOwnPart {
      if !watch.alerts.isEmpty || !watch.lapsed.isEmpty {
        endAlerts(after: execution, ended, policy, &output)
      }
      if ended.state.isFailure {
        checkHealth(of: job, policy, after: execution, &output)
        if let flow = ended.flow?.value { noteFailedMembers(of: flow, job: job, &output) }
      }
    }
    guard ended.last.logged > 0, !ended.last.details.hasNoOutput, ended.state != .cancelled else {
      return
    }
    if ended.state.isFailure {
      guard silenceEnd(job: ended.job, host: host(of: ended.last)) == nil else { return }
      // The output of a job that is known to fail is sent with the messages of its incident.
      // A relapse of a flapping job may end before the next of them, so its output cannot wait.
      let isAlerted = notificationState.watches[ended.job].alerts.contains(.failed)
      if isAlerted, !watch.alerts.contains(.failed) {
        let notification = outputNotification(of: execution, ended)
        changeFacts(of: ended.job, &output) { source, _ in source.add(.output, notification) }
      }
      let informed = isAlerted ? recipients(of: job, policy) { $0.includes(.failed) } : []
      return sendOutput(of: execution, ended, policy, except: informed, &output)
    }
    // The notification of a new failure already includes the log.
    let informed = notificationState.watches[ended.job].notified.filter {
      $0.kind == .failed && !notified.contains($0)
    }
    sendOutput(of: execution, ended, policy, except: informed.map(\.recipient), &output)
  }

  /// A run does not show that the job works again if it has skipped its work, or if it belongs to a
  /// backfill that still has failed runs.
  private func isInconclusive(_ execution: LiveExecution, _ ended: FinishedExecution) -> Bool {
    SkippedWork.isReported(by: ended) && version.follows(settled: .omittedWork)
      || execution.isOfBackfill && ended.state == .completed && leavesFailedRuns(execution)
  }

  /// Describes a failed run. A parent has no log or error of its own, so it uses those of its first
  /// member that failed.
  private func failure(
    of execution: LiveExecution, _ ended: FinishedExecution, _ part: PartFailure?
  )
    -> LastFailure
  {
    if let part, part.parent == execution.id, ended.state == .failed, ended.last.number == 0 {
      return part.failure
    }
    var failure = LastFailure(ended, attempt: execution.attempt, host: host(of: ended.last))
    if ended.last.outcome == .lost, failure.error.isEmpty {
      failure.error = ended.last.details.reason
    }
    failure.isExcused = ended.state == .expired && isStopped(execution.job, in: execution.queue)
    if failure.attempt == 0, let flow = ended.flow?.value, flow.kind == .hosts, flow.failed.isEmpty,
      let host = flow.away.first
    {
      failure.host = flow.away.first { silenceEnd(host: $0) == nil } ?? host
    }
    return failure
  }

  /// Also asks the recipients of a flow to approve one of its steps, because the flow cannot
  /// continue without the approval.
  mutating func notifyFlow(ofApproval step: LiveExecution, _ output: inout ApplyOutput) {
    guard let parent = step.options.flow?.parent,
      let top = flows[parent].flatMap({ executions.slot(of: $0.source.top) }),
      let policy = notifyPolicy(of: executions[top].job)
    else { return }
    let informed = notifyPolicy(of: step.job).map {
      recipients(of: step.job, $0) { $0.includes(.approvalWanted) }
    }
    var notification = JobNotice(kind: .approvalWanted)
    address(&notification, from: executions[top].job, step)
    for recipient in recipients(
      of: executions[top].job, policy, wants: { $0.includes(.approvalWanted) })
    where informed?.contains(recipient) != true {
      notificationState.outboxes.add(notification, for: recipient, at: time, &output)
    }
  }

  /// Ends the alerts whose problems are gone. A recovery is announced only after a completed run.
  /// But however the run ended, a problem that is gone is announced again if it returns.
  private mutating func endAlerts(
    after execution: LiveExecution, _ ended: FinishedExecution, _ policy: NotifyPolicy,
    _ output: inout ApplyOutput
  ) {
    var (watch, reader) = (notificationState.watches[ended.job], HealthReader(at: time))
    var lasting = problems(of: execution.job, &reader).filter { $0.notifyTime <= time }.map(\.kind)
    // If every run of a job is too slow, that is one problem, not one per run.
    let duration = ended.last.started == .epoch ? .zero : time - ended.last.started
    let wasSlow = runLimit(of: execution.job).map { duration >= $0 } ?? false
    let wasStopped = ended.state == .cancelled && watch.misses.allSatisfy { $0.cause != .replaced }
    if !wasStopped, wasSlow || execution.options.attempts?.isLate == true {
      lasting.append(.ranTooLong)
    }
    for kind in watch.alerts where !lasting.contains(kind) { watch.lapse(kind) }
    let over = ended.state == .completed && !isInconclusive(execution, ended) ? watch.lapsed : []
    if !over.isEmpty { (watch.lapsed, watch.nextCheck) = ([], time) }
    if watch.alerts.isEmpty { watch.lastNotified = .epoch }
    notificationState.watches.set(watch, of: ended.job, &output)
    guard !over.isEmpty else {
      if version.follows(settled: .incidents),
        ended.state == .cancelled || isInconclusive(execution, ended)
      {
        checkSoon(execution.job, &output)
      }
      return
    }

    var notification = JobNotice(kind: .recovered, host: host(of: ended.last))
    address(&notification, from: execution.job, execution)
    if watch.alerts.isEmpty { addEvent(for: notification, execution) }
    recover(execution.job, with: notification, policy, &output)
  }

  private mutating func sendOutput(
    of execution: LiveExecution, _ ended: FinishedExecution, _ policy: NotifyPolicy,
    except informed: [String], _ output: inout ApplyOutput
  ) {
    let wanted = recipients(of: execution.job, policy) { $0.includes(.output) }
    for recipient in wanted where !informed.contains(recipient) {
      let notification = outputNotification(of: execution, ended)
      notificationState.outboxes.add(notification, for: recipient, at: time, &output)
    }
  }

  private func outputNotification(of execution: LiveExecution, _ ended: FinishedExecution)
    -> JobNotice
  {
    var notification = JobNotice(kind: .output, host: host(of: ended.last))
    address(&notification, from: execution.job, execution)
    if ended.state.isFailure {
      LastFailure(ended, attempt: execution.attempt, host: notification.host).describe(
        in: &notification)
    }
    return notification
  }
}

extension [NotifyPolicy.Kind] {
  /// The kinds without OUTPUT. OUTPUT is an addition to the other kinds, so listing it does not
  /// restrict them.
  var alerts: [NotifyPolicy.Kind] { filter { $0 != .output } }

  /// Returns whether a recipient with this `on` list receives notifications of the given kind.
  func includes(_ kind: NotifyPolicy.Kind) -> Bool {
    contains(kind) || kind != .output && alerts.isEmpty
  }
}
