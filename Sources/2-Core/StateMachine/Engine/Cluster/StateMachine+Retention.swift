import Units

extension StateMachine {
  /// The maximum number of records of one kind that a retention step examines.
  package static let maxScanned = 1_000

  /// Deletes the records that the leader found to be expired. Live executions and dead letters are
  /// kept.
  mutating func retain(_ command: RetainCommand, _ output: inout ApplyOutput) -> CommandOutcome {
    for item in command.executions.prefix(RetainCommand.maxExecutions) {
      deleteRecords(of: item, &output)
    }
    trim(command, maxEvents: StateMachine.eventsPerRetention, &output)
    return .success([])
  }

  /// Deletes the command's events, audit events and per-minute outcome counts.
  mutating func trim(_ command: RetainCommand, maxEvents: UInt64, _ output: inout ApplyOutput) {
    for id in command.audit.prefix(StateMachine.maxScanned) { output.delete(Keys.key(.audit, id)) }
    for key in command.outcomes.prefix(StateMachine.maxScanned)
    where key.first == Keys.Kind.outcomes.rawValue {
      output.delete(key)
    }
    // Once the ledger counts events, this command must not delete any, because it would not update
    // the totals of event types.
    guard eventLedger.position.revision == 0 else { return }
    if command.firstEvent > events.first && command.firstEvent <= events.next {
      let passed = events.trim(below: command.firstEvent, maximum: maxEvents)
      for range in passed {
        for offset in range { output.delete(Keys.key(.event, offset)) }
      }
      for key in command.eventKeys.prefix(2 * Int(maxEvents)) {
        guard
          key.first == Keys.Kind.eventIndex.rawValue && key.count == 9
            || key.first == Keys.Kind.correlation.rawValue && key.count == 17
        else { continue }
        output.delete(key)
      }
    }
  }

  /// The maximum number of events that one command deletes.
  static let eventsPerRetention: UInt64 = 10_000
  /// The maximum number of attempts and log chunks that are deleted with one execution.
  static let keysPerExecution = 10_000

  /// Deletes all stored records of an ended execution.
  mutating func deleteRecords(of item: RetainCommand.Item, _ output: inout ApplyOutput) {
    guard executions.slot(of: item.execution) == nil, deadLetters.job(of: item.execution) == nil
    else { return }
    let attempts = Keys.key(.attempt, item.execution)
    let logs = Keys.key(.log, item.execution)
    let byID = [Keys.Kind.correlation, .byState, .byLabel].map(\.rawValue)
    for key in item.keys.prefix(StateMachine.keysPerExecution)
    where key.starts(with: attempts) || key.starts(with: logs)
      || Keys.secondID(key) == item.execution && byID.contains(key[0])
    {
      output.delete(key)
    }
    guard item.isWhole else { return }
    if !logArchive.buckets.isEmpty { output.put(LogArchive.queueKey(item.execution), [1]) }
    if let key = item.keys.last, LedgerEntry.isKey(key) { ledger.note(.deleted(key: key), &output) }
    output.delete(Keys.key(.finished, item.execution))
    output.delete(Keys.key(.creation, item.job.rawValue, item.execution.rawValue))
    output.delete(Keys.key(.payload, item.execution))
    output.delete(Keys.key(.result, item.execution))
    output.delete(Keys.key(.requeued, item.execution))
    forgetFlow(item.execution, &output)
    ledger.note(.runRemoved(item.execution, job: item.job), &output)
  }
}
