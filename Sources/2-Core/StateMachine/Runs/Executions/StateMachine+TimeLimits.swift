import Definitions
import Messages
package import Units

/// The time limits on an execution from creation to end. Each execution has one such timer, whether
/// it is waiting, blocked or running.
extension StateMachine {
  static let totalTimeoutReason = "TOTAL_TIMEOUT"

  /// Sets the deadlines of a new execution. They are counted from its earliest start time, so that
  /// a missed run that is caught up days later still gets its full time.
  func setTimeLimits(of live: inout LiveExecution, _ new: inout NewExecution) {
    let given = new.options.attempts
    var own = AttemptOptions()
    (own.retry, own.timeouts) = (given?.retry, given?.timeouts)
    // A part of a run of the same job has no deadlines of its own, because its parent has them for
    // all parts.
    if !new.options.isOwnPart {
      let policy = AttemptRules(jobs[version: live.version].definition, own).policy
      if policy.total > .zero { own.endBy = live.notBefore + policy.total }
      if policy.finishWithin > .zero { own.finishBy = live.notBefore + policy.finishWithin }
      if let asked = given?.finishBy, asked != .epoch, new.requeuedFrom == .none {
        own.finishBy = asked
      }
      if let duration = own.timeouts?.startWithin, new.startBy == .epoch {
        live.startBy = duration > .zero ? live.due + duration : .epoch
      }
    }
    if own != given ?? AttemptOptions() {
      new.options.attempts = own == AttemptOptions() ? nil : own
    }
  }

  /// Returns how long an attempt that starts in this entry may run.
  func attemptTimeout(of slot: Int32, version: Int32) -> TimeSpan {
    let own = executions[slot].options.attempts
    let timeout = AttemptRules(jobs[version: version].definition, own).timeout
    return totalEnd(of: slot).map { min(timeout, $0 - time) } ?? timeout
  }

  /// Returns how long an attempt may continue after its worker has failed to stop a timed-out handler.
  package func maxOverrun(of slot: Int32) -> TimeSpan {
    let used = executions[slot].version
    guard version.follows(settled: .overruns), !jobs[version: used].definition.handler.isEmpty,
      !jobs[version: used].definition.policy.usesLauncher
    else { return .zero }
    return executions[slot].options.attempts?.timeouts?.maxOverrun
      ?? jobs[version: used].definition.policy.attempts?.value.maxOverrun
      ?? AttemptPolicy.defaultOverrun
  }

  /// Withdraws the timeout, because a retry would run beside the handler. The attempt is an ordinary one
  /// again, so its report, a cancellation and the loss of its worker all have their usual effects.
  mutating func beginOverrun(_ slot: Int32) {
    let (live, limit) = (executions[slot], maxOverrun(of: slot))
    let isKept = [.none, .omitted, .orphaning, .moduleDisabled].contains(
      jobs[job: live.job].deletion)
    let isTimeout = live.cancelling == .timeout && live.cancelNote == nil && isKept
    guard limit > .zero, live.cancelling == nil || isTimeout else { return }
    executions[slot].cancelling = nil
    executions[slot].deadline = time + limit
    setEndTimer(slot)
  }

  func totalEnd(of slot: Int32) -> Instant? {
    executions[slot].options.attempts.flatMap { Rendering.time($0.endBy) }
  }

  func isOutOfTime(_ slot: Int32, at when: Instant) -> Bool {
    !executions[slot].options.isEmpty && totalEnd(of: slot).map { $0 <= when } == true
  }

  mutating func setLimitTimer(_ slot: Int32) {
    guard let when = executions[slot].options.attempts?.nextLimit else { return }
    timeLimits.insert(when, executions[slot].id, slot)
    guard timeLimits.needsRebuild(live: executions.count) else { return }
    var timers = timeLimits
    timers.rebuild { isPending(limit: $0) }
    timeLimits = timers
  }

  func isPending(limit item: TimerHeap.Item) -> Bool {
    executions.slot(of: item.id) == item.slot
      && executions[item.slot].options.attempts?.nextLimit == item.when
  }

  mutating func removeStaleLimitTimers() {
    while let item = timeLimits.first, !isPending(limit: item) { timeLimits.removeFirst() }
  }

  mutating func enforceTimeLimits(_ output: inout ApplyOutput) {
    for _ in 0..<StateMachine.endsPerEntry {
      // Stale timers must not count toward the limit, because a restarted node does not have them.
      removeStaleLimitTimers()
      guard let item = timeLimits.first, item.when <= time, entry.room > 1_024 else { return }
      timeLimits.removeFirst()
      let slot = item.slot
      executions[slot].options.attempts?.handled = item.when
      putLive(slot, &output)
      setLimitTimer(slot)
      if totalEnd(of: slot) != item.when {
        reportLate(executions[slot], &output)
      } else if executions[slot].phase == .running {
        let isOverrunning = executions[slot].stopFailure != nil && maxOverrun(of: slot) > .zero
        if !isOverrunning { requestEnd(slot, .timeout, &output) }
      } else {
        finish(slot, .timeout, reason: StateMachine.totalTimeoutReason, &output)
      }
    }
  }

  private mutating func reportLate(
    _ execution: LiveExecution, _ output: inout ApplyOutput
  ) {
    if version.follows(settled: .jobHealth) {
      checkSoon(execution.job, &output)
    } else {
      raiseUpToVersion9(
        JobNotice(kind: .ranTooLong, reason: "LATE"), execution.job, execution, &output)
    }
    announce(
      execution, job: jobs[job: execution.job].name, execution.state(at: time),
      as: "execution.late", &output)
  }
}
