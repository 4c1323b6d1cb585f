import Definitions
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
    let isStranded = isSilent(session: before.session) || before.stopFailure != nil
    guard request.force || isStranded || before.awaitsReboot else {
      let worker = before.reboot?.attempt?.worker ?? session(before.session)?.name ?? ""
      throw .host(HostRefusal(.workerInContact, worker))
    }
    guard entry.room >= 2 * StateMachine.margin else { throw .entryFull }

    let (shown, isLaunched) = (view(ofExecution: id, &output), usesLauncher(slot))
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
    let facts = Receipt.Abandonment(
      execution: id, before: shown, attempt: attempt, state: entry.lastState,
      cancelReason: cancelReason, isLaunched: isLaunched, principal: command.principal)
    let outcome = answer(.abandoned(facts), &output)
    endIfSilentAndIdle(before.session, &output)
    return outcome
  }
}
