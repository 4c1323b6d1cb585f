import Messages
import Units

extension StateMachine {
  /// Ends a running attempt immediately, as the loss of its session would do later. The attempt's
  /// token no longer holds a lease, so any later report from its worker is refused.
  mutating func abandonExecution(
    _ request: AbandonExecutionRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    try Bounds.check(text: request.reason, "reason")
    let id = try id(request.execution, "execution")
    guard let slot = executions.slot(of: id) else { throw notLive(id, request.execution) }
    let before = executions[slot]
    if before.isWatched { throw .jobWatched(jobs[job: before.job].name) }
    guard before.phase == .running else { throw .host(HostRefusal(.notRunning, id.text)) }
    guard request.attempt == 0 || request.attempt == UInt32(before.attempt) else {
      throw .host(HostRefusal(.otherAttempt, id.text, number: UInt64(before.attempt)))
    }
    var answered = Rendering.live(self, id)
    let isStranded = isSilent(session: before.session) || before.stopFailure != nil
    guard request.force || isStranded || before.awaitsReboot else {
      throw .host(HostRefusal(.workerInContact, answered.worker))
    }
    guard entry.room >= 2 * StateMachine.margin else { throw .entryFull }

    let isLaunched = usesLauncher(slot)
    if request.cancel { cancel(slot, because: request.reason, &output) }
    let fault = AttemptFault.abandoned(by: command.principal, reason: request.reason)
    let attempt = record(
      of: slot, .lost, fault: fault, details: AttemptDetails(nil, reason: "ABANDONED"))
    let cancelReason = executions[slot].cancelNote ?? ""
    output.leaderEffects.append(
      .leaseEnded(session: before.session, execution: id, token: before.token))
    if executions[slot].cancelling != nil {
      endCancelled(slot, attempt, &output)
    } else {
      endLost(slot, attempt, waits: false, &output)
    }
    if executions.slot(of: id) != nil {
      answered = Rendering.live(self, id)
    } else {
      answered.state = Rendering.state(entry.lastState)
      (answered.endTime, answered.error) = (time, Rendering.error(of: attempt))
      (answered.cancelling, answered.cancelReason) = (false, cancelReason)
      (answered.attempts, answered.workerLostTime, answered.stopError) = ([], nil, "")
    }
    endIfSilentAndIdle(before.session, &output)
    answered.warnings.append(
      isLaunched
        ? """
        the command of attempt \(attempt.number) may still be running where its launcher started \
        it: check there, and stop it by hand
        """
        : """
        the process of attempt \(attempt.number) may still be running on worker \
        '\(attempt.worker)'. The worker will kill it after reconnecting to the cluster, and its \
        result will be ignored
        """)
    return answer(output) { visibility(for: command.principal).view(of: answered).encoded() }
  }
}

extension Rendering {
  /// Returns the warning for a cancellation that cannot reach the worker.
  static func warnings(aboutCancelling execution: Execution) -> [String] {
    guard execution.workerLostTime != nil else { return [] }
    return [
      """
      worker '\(execution.worker)' is not responding, so the execution stays RUNNING until the \
      worker returns or its lease ends. To end the execution now, run 'clusterctl execution \
      abandon \(execution.id)'
      """
    ]
  }
}
