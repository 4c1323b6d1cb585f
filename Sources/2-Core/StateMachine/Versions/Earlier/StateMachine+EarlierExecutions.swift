import Messages
import Units

/// How machine versions 3 to 9 ended and requeued executions. This code is frozen.
extension StateMachine {
  mutating func addToHistoryUpToVersion9(
    _ before: LiveExecution, _ ended: inout FinishedExecution, _ output: inout ApplyOutput
  ) {
    guard version.follows(.executionIndex) else { return }
    ended.priority = before.priority
    ended.labelHashes = before.labelHashes
    searchIndex.insert(before.id, ended, &output)
    outcomes.add(ended.state, at: time, job: .none, &output)
    if !before.options.isOwnPart {
      jobs.addStatistics(before.id, ended, to: before.job, at: version, &output)
    }
  }

  mutating func requeueUpToVersion9(
    _ planned: [NewExecution], _ command: RequeueCommand, principal: String,
    _ output: inout ApplyOutput
  ) throws(Refusal) -> [RecordID] {
    if version.follows(.startLimits) { try checkLimits(of: planned) }
    try executions.placements.checkRoom(for: command.sources.compactMap(\.placement))
    if command.options?.isDryRun == true { return [] }
    return zip(planned, command.sources).map { planned, source in
      var new = planned.repeating(source, for: principal)
      if version.follows(.requeueKeepsCause) { new.inherited = source.cause }
      return createRequeued(new, &output)
    }
  }
}
