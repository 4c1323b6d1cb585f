import Definitions
import Messages
public import StateMachine
import Units

extension DeferredOutcome {
  /// The reads that `resolve` needs. They check the overlay first.
  public var reads: [StoreRead] {
    switch self {
    case .repeated(let record, _): [.get(Keys.key(.answer, record))]
    case .possibleRepeat(let possible): possible.lookup.reads
    case .ended(let execution, _, _):
      [
        .get(Keys.key(.finished, execution)),
        .scan(
          Keys.starting(with: Keys.key(.attempt, execution)), reversed: true, limit: 100,
          bytes: 1 << 20),
      ]
    }
  }

  /// Determines the outcome from the results of `reads`.
  ///
  /// A repeated command gets its original response. A worker's report on a lease that has ended
  /// gets the attempt's result if that same report ended the attempt with that token. If anything
  /// else ended the attempt (the end of the session, a timeout, another report or another token),
  /// no part of the report was applied, and it is refused with FAILED_PRECONDITION.
  ///
  /// A possible repeat whose key was not found stays deferred. See `StateMachine.nextProposal`.
  public func resolve(_ found: QueryRun.Found) -> CommandOutcome {
    switch self {
    case .repeated(let record, let index):
      guard let stored = found.first?.first,
        let outcome = StoredAnswer.decode(stored.value, index: index)
      else {
        return .failure(StoredAnswer.missing(record))
      }
      return outcome
    case .possibleRepeat(let possible): return possible.lookup.outcome(found) ?? .deferred(self)
    case .ended(let execution, let token, let kind):
      return resolve(execution, token, kind, found)
    }
  }

  private func resolve(
    _ execution: RecordID, _ token: RecordID, _ kind: CommandKind, _ found: QueryRun.Found
  ) -> CommandOutcome {
    let finished = (found.first?.first).flatMap { FinishedExecution($0.value) }
    if let finished, finished.last.token == token {
      return resolve(execution, finished.last, kind, finished.state)
    }
    for record in found.dropFirst().first ?? [] {
      guard let attempt = AttemptRecord(record.value), attempt.token == token else { continue }
      return resolve(execution, attempt, kind, .delayed)
    }
    if let finished {
      return refuse(
        execution, .tokenStale,
        """
        this token does not hold a lease: the execution ended as \(finished.state.name) under \
        another token
        """)
    }
    return refuse(
      execution, .tokenStale,
      "this token does not hold a lease on the execution: a newer token has replaced it")
  }

  /// - Parameter state: The execution's state after `attempt` ended.
  private func resolve(
    _ execution: RecordID, _ attempt: AttemptRecord, _ kind: CommandKind, _ state: ExecutionState
  ) -> CommandOutcome {
    if attempt.wasEnded(by: kind) { return Rendering.answerToRepeat(of: kind, state) }
    let outcome = attempt.outcome.name
    let cause: String =
      switch attempt.end {
      case .complete: "the attempt was already reported as complete (outcome \(outcome))"
      case .fail: "the attempt was already reported as failed (outcome \(outcome))"
      case .unknown, .cluster:
        switch attempt.outcome {
        case .lost: "the lease ended because its session was lost"
        case .interrupted: "the lease was returned when its session was closed"
        default: "the cluster has already ended the attempt (outcome \(outcome))"
        }
      }
    let rest =
      state.isTerminal
      ? "the execution is \(state.name)" : "the execution continues with another attempt"
    return refuse(execution, .leaseLost, "this report was ignored: \(cause), and \(rest)")
  }

  private func refuse(
    _ execution: RecordID, _ reason: Reason, _ message: String
  ) -> CommandOutcome {
    .failure(
      Failure(
        .failedPrecondition, reason, message,
        metadata: [Failure.Entry("execution", execution.text)]))
  }
}

extension AttemptRecord {
  /// Whether a report of this kind ended the attempt, or should get the same response as if it had.
  /// For example, a progress report on an ended attempt is answered with a request to end the
  /// attempt.
  ///
  /// If the cause of the end was not recorded, only an outcome that no other kind of report
  /// produces counts. Refusing a repeat costs the worker nothing, whereas accepting a report
  /// without applying it would lose the worker's work.
  func wasEnded(by kind: CommandKind) -> Bool {
    switch (kind, end) {
    case (.complete, .complete), (.fail, .fail): true
    case (.complete, .unknown): outcome == .completed
    case (.fail, .unknown): outcome == .failed || outcome == .memory || outcome == .snoozed
    case (.complete, _), (.fail, _): false
    default: outcome != .lost
    }
  }
}
