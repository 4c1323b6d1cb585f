import Messages
import Units

extension DeferredOutcome {
  /// The reads that `resolve` needs. They check the overlay first.
  public var reads: [StoreRead] {
    switch self {
    case .repeated(let record, _): [.get(Keys.key(.answer, record))]
    case .ended(let execution, _, _):
      [
        .get(Keys.key(.finished, execution)),
        .scan(
          Keys.starting(with: Keys.key(.attempt, execution)), reversed: true, limit: 100,
          bytes: 1 << 20),
      ]
    }
  }

  /// Finds the outcome from the results of `reads`.
  ///
  /// A repeated command gets its first answer again. A worker's report on a lease that has ended is
  /// answered with the result of the attempt, if that very report ended the attempt of that token.
  /// If anything else ended it (the session's end, a timeout, another report, another token),
  /// nothing of the report was applied, and it is refused with FAILED_PRECONDITION.
  public func resolve(_ found: QueryRun.Found) -> CommandOutcome {
    switch self {
    case .repeated(let record, let index):
      guard let stored = found.first?.first,
        let outcome = StoredAnswer.decode(stored.value, index: index)
      else {
        return .failure(
          Failure(.dataLoss, .internalError, "the first answer, under \(record), is not there"))
      }
      return outcome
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
        "this token holds no lease: the execution is \(finished.state.name) by another one")
    }
    return refuse(
      execution, .tokenStale, "this token holds no lease on the execution: another came after it")
  }

  /// - Parameter state: the execution's state after `attempt` ended.
  private func resolve(
    _ execution: RecordID, _ attempt: AttemptRecord, _ kind: CommandKind, _ state: ExecutionState
  ) -> CommandOutcome {
    if attempt.wasEnded(by: kind) { return Rendering.answerToRepeat(of: kind, state) }
    let outcome = attempt.outcome.name
    let cause: String =
      switch attempt.end {
      case .complete: "the attempt was completed before, and is \(outcome)"
      case .fail: "the attempt was failed before, and is \(outcome)"
      case .unknown, .cluster:
        switch attempt.outcome {
        case .lost: "the lease was lost when its session was"
        case .interrupted: "the lease was handed back when its session was closed"
        default: "the attempt was ended before, without its worker, and is \(outcome)"
        }
      }
    let rest =
      state.isTerminal ? "the execution is \(state.name)" : "the execution goes on elsewhere"
    return refuse(execution, .leaseLost, "\(cause); \(rest), and nothing of this was taken")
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
  /// Whether a report of this kind ended the attempt, or gets the same answer as if it had:
  /// progress on an attempt that is over is answered with the request to end it. If the cause of
  /// the end was not recorded, only an outcome that no other kind of report produces counts. A
  /// refused repeat costs the worker nothing, but a report that is answered without being applied
  /// loses its work.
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
