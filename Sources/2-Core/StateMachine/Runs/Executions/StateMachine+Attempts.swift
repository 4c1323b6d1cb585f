public import Definitions
public import Units

/// Ends attempts, and decides what happens to their executions.
extension StateMachine {
  /// Sets the timer that fires if the worker does not end the attempt.
  mutating func setEndTimer(_ slot: Int32) {
    watchDuration(of: slot)
    deadlines.insert(executions[slot].end, executions[slot].id, slot)
    if deadlines.needsRebuild(live: executions.count) {
      StateMachine.trim(&deadlines, of: executions)
    }
  }

  private static func trim(_ deadlines: inout TimerHeap, of table: ExecutionTable) {
    deadlines.rebuild { table.isDue($0) }
  }

  /// Asks the worker to end a running execution. Further calls have no effect.
  mutating func requestEnd(_ slot: Int32, _ reason: CancelReason, _ output: inout ApplyOutput) {
    guard executions[slot].cancelling == nil else { return }
    executions[slot].cancelling = reason
    noteJobCancellation(of: jobs[job: executions[slot].job].id)
    let grace = killGrace(of: slot)
    // While an execution is running, `notBefore` holds the time at which the cluster ends it
    // without a report. That is the attempt's deadline, plus the kill grace period, plus the
    // session TTL.
    executions[slot].notBefore =
      max(executions[slot].deadline, time) + grace + settings.ttl
    if executions[slot].awaitsReboot { executions[slot].notBefore = time }
    setEndTimer(slot)
    tellWorker(toEnd: slot, reason, grace: grace, &output)
  }

  /// Sets the grace period that a client requested for a running execution. Once the worker has
  /// been given a grace period, it can only be shortened.
  mutating func setCancelGrace(_ grace: TimeSpan, of slot: Int32, _ output: inout ApplyOutput) {
    let reason = executions[slot].cancelling
    guard executions[slot].phase == .running, reason == nil || grace < killGrace(of: slot) else {
      return
    }
    var own = executions[slot].options.attempts ?? AttemptOptions()
    own.cancelGrace = grace
    executions[slot].options.attempts = own
    if let reason { tellWorker(toEnd: slot, reason, grace: grace, &output) }
  }

  private mutating func tellWorker(
    toEnd slot: Int32, _ reason: CancelReason, grace: TimeSpan, _ output: inout ApplyOutput
  ) {
    putLive(slot, &output)
    let execution = executions[slot]
    output.leaderEffects.append(
      .cancelRequested(
        session: execution.session, execution: execution.id, token: execution.token,
        reason: reason, grace: grace))
    output.leaderEffects.append(.changed(execution: execution.id))
  }

  /// Removes the lease from its session and from the counters. The execution must be running.
  mutating func releaseLease(_ execution: LiveExecution) {
    precondition(execution.phase == .running, "\(execution.id) holds no lease to release")
    leaveSession(execution)
    if !sessions.rebooting.isEmpty, sessions.rebooting.remove(execution.id) != nil {
      sessions.placementsChanged()
    }
    queues[execution.queue].running -= 1
    counts.running -= 1
    jobs[job: execution.job].running -= 1
    if !execution.options.isEmpty { countRunning(execution, -1) }
  }

  @inline(__always)
  mutating func leaveSession(_ execution: LiveExecution) {
    if let index = sessions.index(of: execution.session),
      let lease = sessions[index].leases.firstIndex(of: execution.id)
    {
      sessions[index].leases.remove(at: lease)
      if sessions[index].freedSlots > 0 { countFreedSlots(of: execution.session) }
    }
    sessions.suspects.remove(execution)
    if !sessions.orphans.isEmpty { sessions.orphans.remove(execution.id) }
  }

  /// Returns a running execution to the queue, where it waits until `notBefore`.
  /// - Parameter hasStarted: false if the worker never started the attempt, so that `startBy` still
  ///   applies.
  mutating func returnToQueue(
    _ slot: Int32, notBefore: Instant, hasStarted: Bool = true, _ output: inout ApplyOutput
  ) {
    if hasStarted, version.follows(settled: .startDeadlineEndsAtStart) {
      executions[slot].startBy = .epoch
    }
    releaseLease(executions[slot])
    if executions[slot].lost == 0 { executions[slot].isSuspect = false }
    executions[slot].phase = .waiting
    executions[slot].token = .none
    executions[slot].session = .none
    executions[slot].addedHost = ""
    executions[slot].cancelling = nil
    executions[slot].cancelNote = nil
    executions[slot].rejection = nil
    executions[slot].stopFailure = nil
    executions[slot].launch = nil
    executions[slot].reboot = nil
    executions[slot].notBefore = max(notBefore, executions[slot].due)
    queues[executions[slot].queue].waiting += 1
    counts.waiting += 1
    if !flows.isEmpty { blockForChildren(slot, &output) }
    addWaiting(slot)
    if !flows.isEmpty { rebindRetry(slot, &output) }
    if !mutations.contains(.hidesReturns) { putLive(slot, &output) }
    output.leaderEffects.append(.changed(execution: executions[slot].id))
    if jobs[job: executions[slot].job].deletion == .deletedWithModule { sweep(slot) }
  }

  /// Returns the record for the attempt in `slot`, as if it ended now.
  func record(
    of slot: Int32, _ outcome: AttemptOutcome, by end: AttemptEnd = .cluster, error: String = "",
    exitCode: Int32 = 0, fault: AttemptFault? = nil, details: AttemptDetails = AttemptDetails()
  ) -> AttemptRecord {
    let execution = executions[slot]
    var attempt = AttemptRecord()
    attempt.number = execution.attempt
    attempt.token = execution.token
    attempt.session = execution.session
    if let index = sessions.index(of: execution.session) { attempt.worker = sessions[index].name }
    attempt.started = execution.granted
    attempt.ended = time
    attempt.outcome = outcome
    attempt.end = end
    attempt.fault = fault
    attempt.error = error
    attempt.exitCode = exitCode
    attempt.logged = execution.logged
    attempt.logDropped = execution.logDropped
    attempt.details = details
    attempt.details.handlerVersion = handlerVersion(of: slot)
    attempt.details.host = host(of: slot)
    return attempt
  }

  /// Ends an attempt whose end was requested. A timeout uses up an attempt and may be retried,
  /// unless a client has cancelled the execution since.
  mutating func endCancelled(
    _ slot: Int32, _ attempt: AttemptRecord, _ output: inout ApplyOutput
  ) {
    var attempt = attempt
    if executions[slot].cancelling == .timeout {
      attempt.outcome = .timeout
      if attempt.error.isEmpty && attempt.fault == nil { attempt.fault = .timeout }
      guard executions[slot].cancelNote == nil else {
        return finish(slot, .cancelled, after: attempt, &output)
      }
      if failIfRejected(slot, attempt, &output) { return }
      endAttempt(slot, attempt, retryAfter: nil, isFinal: false, reason: "OUT_OF_RETRIES", &output)
    } else {
      attempt.outcome = .cancelled
      finish(slot, .cancelled, after: attempt, &output)
    }
  }

  private mutating func finish(
    _ slot: Int32, _ state: ExecutionState, reason: String = "", after attempt: AttemptRecord,
    _ output: inout ApplyOutput
  ) {
    let result = attempt.result?.value
    finish(
      slot, state, reason: reason, last: attempt, result: result?.bytes ?? [],
      contentType: result?.contentType ?? "", &output)
  }

  /// Fails an interrupted attempt if its report was rejected, or its job does not allow a repeat.
  /// - Returns: Whether the attempt was ended.
  mutating func failIfNotRepeatable(
    _ slot: Int32, _ attempt: AttemptRecord, _ output: inout ApplyOutput
  ) -> Bool {
    if failIfRejected(slot, attempt, &output) { return true }
    guard rules(of: slot).failsOnLost, !mutations.contains(.repeatsLost) else { return false }
    finish(slot, .failed, reason: "ATTEMPT_LOST", after: attempt, &output)
    return true
  }

  /// Handles LOST. The execution returns to the queue, but fails after too many such
  /// outcomes in a row. If a worker reported the end, a random backoff separates the retry from
  /// those of other attempts that it brought down.
  ///
  /// - Parameter isShared: whether other attempts were lost at the same time. Any of them may be the
  ///   cause, so the execution may exceed its limit until they have become suspects too.
  mutating func endLost(
    _ slot: Int32, _ attempt: AttemptRecord, waits: Bool, isShared: Bool = false,
    _ output: inout ApplyOutput
  ) {
    if failIfNotRepeatable(slot, attempt, &output) { return }
    executions[slot].lost += 1
    let limit = rules(of: slot).policy.lostLimit
    let extra =
      version.follows(settled: .suspectExecutions) && isShared && limit > 1
      ? SuspectTable.losses : 0
    guard executions[slot].lost < limit + extra else {
      finish(slot, .failed, reason: "POISONED", after: attempt, &output)
      return
    }
    if version.follows(settled: .suspectExecutions), attempt.outcome == .lost,
      !mutations.contains(.retriesTogether)
    {
      executions[slot].isSuspect =
        executions[slot].lost >= min(SuspectTable.losses, limit - 1)
        && time - attempt.started < SuspectTable.probation
    }
    var wait = TimeSpan.zero
    if waits {
      var generator = entry.generator()
      wait = Backoff().delay(afterAttempt: Int(executions[slot].lost), &generator)
    }
    output.insert(Keys.attempt(executions[slot].id, attempt.number), attempt.encoded())
    if mutations.contains(.miscountsLost) { counts.waiting += 1 }
    returnToQueue(slot, notBefore: time + wait, &output)
  }

  /// Returns an execution that its worker handed back to the queue, usually without delay. Repeated
  /// returns wait longer each time, up to a minute, and the execution fails before its attempt
  /// number overflows.
  mutating func endInterrupted(
    _ slot: Int32, _ attempt: AttemptRecord, _ output: inout ApplyOutput
  ) {
    let hasStarted = attempt.details.reason != "NOT_STARTED"
    if hasStarted, failIfNotRepeatable(slot, attempt, &output) { return }
    guard attempt.number < StateMachine.maxAttempts else {
      finish(slot, .failed, reason: "POISONED", after: attempt, &output)
      return
    }
    let again = Int64(attempt.number) - StateMachine.handedBackAtOnce
    let wait = again > 0 ? min(TimeSpan.seconds(1 << min(again, 10)), .minutes(1)) : .zero
    output.insert(Keys.attempt(executions[slot].id, attempt.number), attempt.encoded())
    returnToQueue(slot, notBefore: time + wait, hasStarted: hasStarted, &output)
  }

  /// The maximum number of attempts of one execution, and the number that may be handed back
  /// without a delay.
  static let maxAttempts: UInt16 = 60_000
  static let handedBackAtOnce: Int64 = 10

  /// Handles FAILED, MEMORY and TIMEOUT. Schedules another attempt if one is left, and otherwise ends the
  /// execution.
  mutating func endAttempt(
    _ slot: Int32, _ attempt: AttemptRecord, retryAfter: TimeSpan?, isFinal: Bool,
    reason: String, _ output: inout ApplyOutput
  ) {
    executions[slot].used &+= 1
    executions[slot].lost = 0
    let rules = rules(of: slot)
    if attempt.outcome == .timeout, isOutOfTime(slot, at: time) {
      return finish(
        slot, .timeout, reason: StateMachine.totalTimeoutReason, after: attempt, &output)
    }
    if attempt.outcome == .failed, rules.policy.finalExitCodes.contains(attempt.exitCode) {
      return finish(slot, .failed, reason: "FINAL_EXIT_CODE", after: attempt, &output)
    }
    let used = Int(executions[slot].used)
    guard !isFinal, used < Int(rules.attempts),
      jobs[job: executions[slot].job].deletion.allowsRetries || outlastsDeletion(slot)
    else {
      finish(
        slot, attempt.outcome == .timeout ? .timeout : .failed,
        reason: reason, after: attempt, &output)
      return
    }
    var generator = entry.generator()
    let wait = retryAfter ?? rules.backoff.delay(afterAttempt: used, &generator)
    // Do not wait for a retry that could not start before the total timeout.
    if isOutOfTime(slot, at: time + wait) {
      return finish(
        slot, .timeout, reason: StateMachine.totalTimeoutReason, after: attempt, &output)
    }
    var attempt = attempt
    attempt.details.retryDelay = wait
    output.insert(Keys.attempt(executions[slot].id, attempt.number), attempt.encoded())
    let start = mutations.contains(.retriesAtOnce) ? time : time + max(wait, .zero)
    returnToQueue(slot, notBefore: start, &output)
  }

  /// Returns the state of a live execution, or nil if it has ended or never existed.
  public func liveState(of execution: RecordID) -> ExecutionState? {
    executions.slot(of: execution).map { executions[$0].state(at: time) }
  }
}
