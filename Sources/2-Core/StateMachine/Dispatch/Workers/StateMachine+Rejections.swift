import Definitions
public import Messages
public import Units

/// Keeps a handler from running again because its report was rejected (decision 0077).
extension StateMachine {
  /// Returns the command that records a report's rejection, or nil if there is nothing new to record.
  /// - Parameter report: a `Complete` or a `Fail`, which need not be decodable.
  public func command(recording failure: Failure, of report: WireView, _ header: CommandHeader)
    -> Command?
  {
    let (token, isFinal) = (RecordID(report.number(2)), report.number(8) != 0)
    let rejection = ReportRejection(
      kind: header.kind == .complete ? .completion : isFinal ? .finalFailure : .failure,
      reason: failure.reason.rawValue, message: failure.message.prefix(bytes: 2_000).withoutNUL)
    // A failure that only has to wait may be a hand-back, which must not use up a retry.
    guard failure.code != .unavailable, rejection.kind != .failure || failure.retryAfter == nil,
      header.session != .none,
      !access.isOn || standing(of: header.principal, in: header.session) != .foreign,
      let id = RecordID(text: report.text(1)), let slot = lease(id, token, header.session),
      isNew(rejection, at: slot)
    else { return nil }
    let body = RejectionCommand(lease: LeaseID(execution: id, token: token), rejection: rejection)
    return Command(CommandHeader(.recordRejection, session: header.session), body: body.encoded())
  }

  private func isNew(_ rejection: ReportRejection, at slot: Int32) -> Bool {
    guard let known = executions[slot].rejection else { return true }
    guard known.kind == rejection.kind else { return known.kind.rawValue < rejection.kind.rawValue }
    return known.reason != rejection.reason || executions[slot].cancelling != nil
  }

  mutating func recordRejection(_ command: RejectionCommand, _ output: inout ApplyOutput)
    -> CommandOutcome
  {
    let (id, rejection) = (command.lease, command.rejection)
    guard let slot = lease(id.execution, id.token, .none), isNew(rejection, at: slot) else {
      return .success([])
    }
    if rejection.kind == .completion, executions[slot].rejection?.kind != .completion {
      _ = extendLease(id, by: ReportRejection.maxWait, session: .none, &output)
    }
    let after = executions[slot].rejection?.after ?? max(.zero, time - executions[slot].granted)
    executions[slot].rejection = rejection
    executions[slot].rejection?.after = after
    checkSoon(executions[slot].job, &output)
    putLive(slot, &output)
    output.leaderEffects.append(.changed(execution: id.execution))
    if rejection.kind == .completion, executions[slot].cancelling != nil {
      takeBack(slot, &output)
    }
    return .success([])
  }

  /// Fails an attempt that ends after its completion was rejected, or that the cluster ends after its
  /// failure was rejected. Returns false for any other attempt.
  mutating func failIfRejected(_ slot: Int32, _ attempt: AttemptRecord, _ output: inout ApplyOutput)
    -> Bool
  {
    guard let rejection = executions[slot].rejection,
      rejection.kind == .completion || attempt.end == .cluster
    else { return false }
    var attempt = attempt
    attempt.outcome = .failed
    // A worker that names the same reason may know more, such as the line of the handler's output.
    if attempt.details.reason != rejection.reason || attempt.error.isEmpty {
      (attempt.error, attempt.fault) = (rejection.message, nil)
      attempt.details.reason = rejection.reason
    }
    endAttempt(
      slot, attempt, retryAfter: nil, isFinal: rejection.kind != .failure,
      reason: ReportRejection.endReason, &output)
    return true
  }
}
