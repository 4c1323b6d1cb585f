import Definitions
package import Messages
package import Units

/// Opens and ends a job's alerts. A diagnosis is compared with the alerts that are already open, so it
/// does not matter what triggered a review or how often one runs.
extension StateMachine {
  /// The maximum interval between checks of a job with a flow, because a flow's members change
  /// without touching its job.
  private static let flowCheckInterval = TimeSpan.minutes(1)
  private static let maxCountedFailures = 255
  /// No run is overdue before it has run this long, unless its job sets `longer_than`.
  package static let minRunLimit = TimeSpan.minutes(5)

  package func isInService(_ job: Int32) -> Bool {
    jobs[job: job].deletion == .none && jobs[version: jobs[job: job].current].definition.isEnabled
  }

  package func ownNotifyPolicy(of job: Int32) -> NotifyPolicy? {
    jobs[version: jobs[job: job].current].definition.policy.notify
  }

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

  /// Brings a job's alerts in line with a diagnosis.
  mutating func settle(
    _ job: Int32, _ policy: NotifyPolicy, after end: RunEnd?, by judge: Judge,
    _ output: inout ApplyOutput
  ) {
    guard let end else { return checkHealth(of: job, policy, by: judge, &output) }
    let before = notificationState.watches[jobs[job: job].id]
    if before.hasAlerts { endAlerts(of: job, after: end, policy, by: judge, &output) }
    if end.state.isFailure {
      checkHealth(of: job, policy, after: end.run, by: judge, &output)
      if let names = end.failedParts { noteFailedParts(names, job: job, &output) }
    }
    sendOutput(after: end, of: job, policy, before: before, &output)
  }

  /// Reports the problems that are due, and sets the job's timer.
  ///
  /// - Parameter ended: the execution that has just failed, if that is the reason for the check.
  mutating func checkHealth(
    of job: Int32, _ policy: NotifyPolicy, after ended: RunReference? = nil, by judge: Judge,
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
    let diagnosis = judge(self, output)
    var watch = notificationState.watches[id]
    if watch.alerts.contains(.failed), let run = diagnosis.revival {
      var notification = JobNotice(kind: .recovered, host: watch.failure?.host ?? "")
      (watch.alerts, watch.lapsed) = ([], [])
      notificationState.watches.set(watch, of: id, &output)
      address(&notification, from: job, run)
      addEvent(for: notification, run)
      recover(job, with: notification, policy, by: judge, &output)
    }
    note(diagnosis, of: job, after: ended, &output)
    next = min(next, diagnosis.nextProblem)
    if jobs[job: job].live > 0 { next = min(next, time + checkInterval(of: job, policy)) }
    watch = notificationState.watches[id]
    watch.nextCheck = next
    notificationState.watches.set(watch, of: id, &output)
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
    let hasOutput =
      ended.last.logged > 0 && !ended.last.details.hasNoOutput && ended.state != .cancelled
    let needsReview =
      !execution.options.isOwnPart
      && (ended.state.isFailure || watch.hasAlerts || !watch.reviews.isEmpty)
    guard needsReview || hasOutput else { return }
    let end = end(of: execution, ended, watch, hasOutput: hasOutput)
    if needsReview { return review(job, policy, after: end, &output) }
    sendOutput(after: end, of: job, policy, before: watch, &output)
  }

  private func end(
    of execution: LiveExecution, _ ended: FinishedExecution, _ watch: JobWatch, hasOutput: Bool
  ) -> RunEnd {
    let wasStopped = ended.state == .cancelled && watch.misses.allSatisfy { $0.cause != .replaced }
    let duration = ended.last.started == .epoch ? .zero : time - ended.last.started
    var end = RunEnd(
      run: RunReference(execution), state: ended.state,
      isInconclusive: isInconclusive(execution, ended), duration: wasStopped ? nil : duration,
      isLate: execution.options.attempts?.isLate == true, host: host(of: ended.last),
      hasOutput: hasOutput)
    guard ended.state.isFailure else { return end }
    if hasOutput { end.failure = LastFailure(ended, attempt: execution.attempt, host: end.host) }
    if let flow = ended.flow?.value, flow.kind == .hosts || flow.kind == .steps {
      // The names are limited, so the count stands for the others.
      let others = flow.failures > flow.failed.count ? ["\(flow.failures) parts"] : []
      end.failedParts = flow.failed + others
    }
    return end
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
    address(&notification, from: executions[top].job, RunReference(step))
    for recipient in recipients(
      of: executions[top].job, policy, wants: { $0.includes(.approvalWanted) })
    where informed?.contains(recipient) != true {
      notificationState.outboxes.add(notification, for: recipient, at: time, &output)
    }
  }

  /// Ends the alerts whose problems are gone. A recovery is announced only after a completed run.
  /// But however the run ended, a problem that is gone is announced again if it returns.
  private mutating func endAlerts(
    of job: Int32, after end: RunEnd, _ policy: NotifyPolicy, by judge: Judge,
    _ output: inout ApplyOutput
  ) {
    let (id, diagnosis) = (jobs[job: job].id, judge(self, output))
    var (watch, lasting) = (notificationState.watches[id], diagnosis.lasting)
    // If every run of a job is too slow, that is one problem, not one per run.
    if let duration = end.duration, end.isLate || diagnosis.runLimit.map({ duration >= $0 }) == true
    {
      lasting.append(.ranTooLong)
    }
    for kind in watch.alerts where !lasting.contains(kind) { watch.lapse(kind) }
    let over = end.showsSuccess ? watch.lapsed : []
    if !over.isEmpty { (watch.lapsed, watch.nextCheck) = ([], time) }
    if watch.alerts.isEmpty { watch.lastNotified = .epoch }
    notificationState.watches.set(watch, of: id, &output)
    guard !over.isEmpty else {
      if version.follows(settled: .incidents), end.state == .cancelled || end.isInconclusive {
        checkSoon(job, &output)
      }
      return
    }

    var notification = JobNotice(kind: .recovered, host: end.host)
    address(&notification, from: job, end.run)
    if watch.alerts.isEmpty { addEvent(for: notification, end.run) }
    recover(job, with: notification, policy, by: judge, &output)
  }

  /// - Parameter before: the job's watch before the run's end was judged.
  mutating func sendOutput(
    after end: RunEnd, of job: Int32, _ policy: NotifyPolicy, before: JobWatch,
    _ output: inout ApplyOutput
  ) {
    guard end.hasOutput else { return }
    let id = jobs[job: job].id
    var informed: [String] = []
    if !end.state.isFailure {
      // The notification of a new failure already includes the log.
      informed = notificationState.watches[id].notified
        .filter { $0.kind == .failed && !before.notified.contains($0) }.map(\.recipient)
    } else if silenceEnd(job: id, host: end.host) != nil {
      return
    } else if notificationState.watches[id].alerts.contains(.failed) {
      // The output of a job that is known to fail is sent with the messages of its incident.
      // A relapse of a flapping job may end before the next of them, so its output cannot wait.
      informed = recipients(of: job, policy) { $0.includes(.failed) }
      if !before.alerts.contains(.failed) {
        let notification = outputNotification(after: end, of: job)
        changeFacts(of: id, &output) { source, _ in source.add(.output, notification) }
      }
    }
    let wanted = recipients(of: job, policy) { $0.includes(.output) }
    for recipient in wanted where !informed.contains(recipient) {
      let notification = outputNotification(after: end, of: job)
      notificationState.outboxes.add(notification, for: recipient, at: time, &output)
    }
  }

  private func outputNotification(after end: RunEnd, of job: Int32) -> JobNotice {
    var notification = JobNotice(kind: .output, host: end.host)
    address(&notification, from: job, end.run)
    end.failure?.describe(in: &notification)
    return notification
  }
}

extension [NotifyPolicy.Kind] {
  /// The kinds without OUTPUT. OUTPUT is an addition to the other kinds, so listing it does not
  /// restrict them.
  package var alerts: [NotifyPolicy.Kind] { filter { $0 != .output } }

  /// Returns whether a recipient with this `on` list receives notifications of the given kind.
  package func includes(_ kind: NotifyPolicy.Kind) -> Bool {
    contains(kind) || kind != .output && alerts.isEmpty
  }
}
