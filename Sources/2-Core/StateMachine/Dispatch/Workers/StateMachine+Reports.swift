import Definitions
import Messages
import Units

/// Applies the reports that workers send about their attempts.
extension StateMachine {
  /// Completes an attempt, publishes its events and creates its follow-ups, all atomically.
  /// - Returns: the result, or nil if the lease no longer exists.
  mutating func complete(
    _ report: CompletionReport, session: RecordID, _ output: inout ApplyOutput
  ) throws(Refusal) -> ReportResult? {
    guard let slot = lease(report.execution, report.token, session) else { return nil }
    if executions[slot].cancelling == .timeout, !usesLauncher(slot) {
      // An attempt that exceeded its timeout ends as TIMEOUT, even if the handler completed. With a
      // launcher, the report is late by the time that `stop` took, so the worker's verdict counts.
      endCancelled(
        slot, record(of: slot, .timeout, by: .complete, details: report.details), &output)
      return result(of: report.execution)
    }
    guard UInt64(report.result.count) <= settings.resultLimit else {
      let fault = AttemptFault.resultTooLarge(
        bytes: UInt64(report.result.count), maximum: settings.resultLimit)
      endAttempt(
        slot, record(of: slot, .failed, by: .complete, fault: fault, details: report.details),
        retryAfter: nil,
        isFinal: true, reason: "RESULT_TOO_LARGE", &output)
      return result(of: report.execution)
    }
    if let fault = logFault(of: slot) {
      endAttempt(
        slot, record(of: slot, .failed, by: .complete, fault: fault, details: report.details),
        retryAfter: nil, isFinal: false, reason: "OUT_OF_RETRIES", &output)
      return result(of: report.execution)
    }
    guard report.events.isEmpty, report.followUps.isEmpty, flows.isEmpty, sessions.rebooting.isEmpty
    else {
      return try completeWithSuccessors(report, at: slot, session: session, &output)
    }
    let attempt = record(
      of: slot, .completed, by: .complete, exitCode: report.exitCode, details: report.details)
    finish(
      slot, .completed, last: attempt, result: report.result, contentType: report.contentType,
      &output)
    return ReportResult(state: .completed)
  }

  /// Completes an attempt that may have events, follow-ups or children.
  @inline(never)
  private mutating func completeWithSuccessors(
    _ report: CompletionReport, at slot: Int32, session: RecordID, _ output: inout ApplyOutput
  ) throws(Refusal) -> ReportResult {
    let execution = executions[slot]
    try checkEmitted(report.events, by: execution, in: session)
    var created: [RecordID] = []
    let origin = EventOrigin(
      of: execution, source: defaultSource(jobs[job: execution.job].name, kind: "job"))
    if version.follows(settled: .rejectedReports) { entry.completing = slot }
    defer { entry.completing = nil }
    if !report.events.isEmpty || !report.followUps.isEmpty,
      let refusal = refuse(events: report.events, followUps: report.followUps, from: origin)
    {
      throw refusal.forReport
    }
    // Plan the follow-ups before `finish`, which removes a deleted job together with its last live
    // execution.
    let followUps = report.followUps.isEmpty ? [] : try plan(report.followUps, after: execution)
    entry.completing = nil
    let attempt = record(
      of: slot, .completed, by: .complete, exitCode: report.exitCode, details: report.details)
    let result = FailureResult(bytes: report.result, contentType: report.contentType)
    let waits =
      waitForChildren(slot, attempt, adding: followUps, &output)
      || awaitReboot(slot, after: attempt, result: result, &output)
    if !waits {
      finish(
        slot, .completed, last: attempt, result: report.result, contentType: report.contentType,
        &output)
    }
    let isGone = waits && executions.slot(of: execution.id) == nil
    for event in report.events { created.append(publish(event, origin, &output)) }
    for (new, followUp) in zip(followUps, report.followUps) {
      // A parent that was being cancelled gets no children.
      if isGone, new.options.flow?.parent == execution.id { continue }
      created.append(start(followUp: new, in: followUp.queue, &output))
    }
    return ReportResult(
      state: waits ? liveState(of: execution.id) ?? .cancelled : .completed, created: created)
  }

  /// The result of a worker's report.
  struct ReportResult {
    var state: ExecutionState
    /// When the next attempt may start, if there is one.
    var next: Instant?
    /// The ids of the events and executions that the report created.
    var created: [RecordID] = []
  }

  /// Returns the state of an execution after this entry has ended one of its attempts.
  private func result(of id: RecordID) -> ReportResult {
    guard let slot = executions.slot(of: id) else { return ReportResult(state: entry.lastState) }
    let execution = executions[slot]
    return ReportResult(
      state: execution.state(at: time),
      next: execution.phase == .waiting ? execution.notBefore : nil)
  }

  /// Ends an attempt without success.
  /// - Returns: the result, or nil if the lease no longer exists.
  mutating func fail(
    _ report: FailureReport, session: RecordID, _ output: inout ApplyOutput
  ) -> ReportResult? {
    guard let slot = lease(report.execution, report.token, session) else { return nil }
    var attempt = record(
      of: slot, report.outcome, by: .fail, error: report.error, exitCode: report.exitCode,
      details: report.details)
    attempt.result = report.result
    let isUnreachable =
      report.exitCode == LauncherName.unreachableStatus && report.details.reason == "NOT_STARTED"
      && version.follows(settled: .launcherTraits)
    // That status is the launcher's, so the job's final exit codes do not apply to it.
    if isUnreachable { attempt.exitCode = 0 }
    if !hosts.added.all.isEmpty, ["NOT_STARTED", "DISCONNECTED"].contains(report.details.reason) {
      doubtHost(of: slot, &output)
    }
    if executions[slot].cancelling != nil, !endedInTime(slot, as: report.outcome) {
      endCancelled(slot, attempt, &output)
      return result(of: report.execution)
    }
    if failIfRejected(slot, attempt, &output) { return result(of: report.execution) }
    if attempt.mayBeEndedByShutdown, awaitReboot(slot, after: attempt, &output) {
      return result(of: report.execution)
    }
    // Workers of release 0.4.0 omit `final` after a rejection, and for a result above their own limit.
    let isFinal =
      report.isFinal || executions[slot].rejection?.kind == .finalFailure
      || version.follows(settled: .rejectedReports) && report.details.reason == "RESULT_TOO_LARGE"
    switch report.outcome {
    case .interrupted: endInterrupted(slot, attempt, &output)
    case .failed where isUnreachable && !isFinal && mayWaitForHost(slot):
      let host = executions[slot].addedHost
      if hosts.added[host]?.status.awaySince == nil { requireTest(ofHost: host, &output) }
      attempt.outcome = .interrupted
      endInterrupted(slot, attempt, &output)
    case .snoozed where executions[slot].snoozes < 1_000:
      executions[slot].snoozes += 1
      executions[slot].isSuspect = false
      output.insert(Keys.attempt(report.execution, attempt.number), attempt.encoded())
      var pause = max(ReportRules.minSnooze, report.retryAfter ?? .zero)
      if !version.follows(settled: .minimumSnooze) {
        pause = max(.zero, report.retryAfter ?? pause)
      }
      returnToQueue(slot, notBefore: time + pause, &output)
    case .lost
    where executions[slot].launch != nil
      && ["DISCONNECTED", "OUTCOME_UNKNOWN"].contains(report.details.reason):
      endWithUnknownOutcome(slot, attempt, retryAfter: report.retryAfter, isFinal: isFinal, &output)
    case .lost
    where executions[slot].launch != nil && report.details.reason == LauncherName.interrupted
      && version.follows(settled: .outsideInterruptions):
      endInterruptedLaunch(slot, attempt, &output)
    case .lost where report.details.reason == LauncherName.stopConfirmed && hasCommandEnded(slot):
      endWithUnknownOutcome(slot, attempt, &output)
    case .lost,
      .memory where !version.follows(.commandsStartOnce):
      // A supervisor takes all attempts with it, but the worker reports them one by one.
      let isShared = report.outcome == .lost && report.details.reason == "SUPERVISOR"
      endLost(slot, attempt, waits: true, isShared: isShared, &output)
    case .none, .completed, .failed, .timeout, .cancelled, .snoozed, .memory:
      endAttempt(
        slot, attempt, retryAfter: report.retryAfter, isFinal: isFinal,
        reason: isFinal ? "NOT_TO_BE_RETRIED" : "OUT_OF_RETRIES", &output)
    }
    return result(of: report.execution)
  }

  /// Stores an attempt's progress.
  /// - Returns: whether the worker has been asked to end the attempt, or nil if the lease has
  ///   ended.
  mutating func reportProgress(
    _ lease: LeaseID, percent: UInt8, message: String, session: RecordID,
    _ output: inout ApplyOutput
  ) -> Bool? {
    guard let slot = self.lease(lease.execution, lease.token, session) else { return nil }
    if executions[slot].progress != percent || executions[slot].progressMessage != message {
      executions[slot].progress = percent
      executions[slot].progressMessage = message
      putLive(slot, &output)
      output.leaderEffects.append(.changed(execution: lease.execution))
    }
    return executions[slot].cancelling != nil
  }

  /// The maximum extension of a deadline in one call.
  static let maxExtension = TimeSpan.hours(24)

  /// Moves an attempt's deadline to `duration` after the entry's time, unless the deadline is
  /// already later.
  /// - Returns: the deadline, or nil if the lease has ended.
  mutating func extendLease(
    _ lease: LeaseID, by duration: TimeSpan, session: RecordID, _ output: inout ApplyOutput
  ) -> Instant? {
    guard let slot = self.lease(lease.execution, lease.token, session) else { return nil }
    let asked = time + min(max(duration, .zero), StateMachine.maxExtension)
    let wanted = min(asked, totalEnd(of: slot) ?? asked)
    if executions[slot].cancelling == nil && wanted > executions[slot].deadline {
      executions[slot].deadline = wanted
      setEndTimer(slot)
      putLive(slot, &output)
    }
    return executions[slot].deadline
  }
}
