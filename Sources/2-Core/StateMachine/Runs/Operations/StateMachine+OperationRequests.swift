package import Definitions
import Messages
import Units

/// Starts, cancels and ends operations.
extension StateMachine {
  mutating func startOperation(
    _ start: StartOperationCommand, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    // Permissions were checked for the kind of the command, so the spec must have the same kind.
    guard start.spec.kind.command == command.kind else { throw .unreadable("") }
    try check(start.spec)
    if start.spec.kind == .backfill { try checkOverlap(of: start.spec.backfill) }
    if start.spec.ids.isEmpty { try checkRoom(forOperationOf: command.principal) }
    var operation = OperationRecord(entry.nextID(), start, creator: command.principal, at: time)
    if start.spec.kind == .backfill, version.follows(settled: .backfillsReportRuns) {
      operation.runs = BackfillRuns()
    }
    if start.spec.kind == .discardEvents, let id = start.spec.events?.target.id,
      let index = consumers.resources.index(of: id), consumers[index].progress.expiredLetters > 0
    {
      consumers.change(index) { ($0.progress.expiredLetters, $0.progress.lastExpiry) = (0, .epoch) }
    }
    announceOperation("operation.started", operation, by: command.principal, &output)
    if !operation.spec.ids.isEmpty {
      operation.tally = Tally(complete: UInt64(operation.spec.ids.count))
      for id in operation.spec.ids {
        let hasRoom = entry.room >= 2 * StateMachine.margin
        if let refusal = hasRoom ? touch(id, for: &operation, &output) : .entryFull {
          operation.fail(id, refusal)
        }
      }
    }
    if operation.tally.isComplete, operation.handled == operation.tally.count {
      end(&operation, .succeeded, &output)
    }
    put(operation, &output)
    return answer(.operation(operation), &output)
  }

  private func checkRoom(forOperationOf principal: String) throws(Refusal) {
    guard operations.running.count < OperationTable.maxRunning else {
      throw .quota(.operation, count: operations.running.count)
    }
    if access.rights(of: principal).hasEverywhere(.operator) { return }
    let own = operations.running.count { operations[$0]?.creator == principal }
    guard own < OperationTable.maxRunningOfOne else { throw .quota(.operation, count: own) }
  }

  /// Validates an operation's arguments and the resources that it names. Dry runs use this check
  /// too.
  package func check(_ spec: OperationSpec) throws(Refusal) {
    try Bounds.check(text: spec.reason, "reason")
    _ = try Bounds.check(span: spec.grace, "grace", AttemptCheck.maxGrace)
    if let selection = spec.events { try check(selection, named: spec.subject) }
    guard spec.ids.count <= OperationSpec.maxIDs else {
      throw .tooMany("selection.ids", count: spec.ids.count, maximum: OperationSpec.maxIDs)
    }
    if spec.kind == .purge || spec.kind == .reprioritize, queues.slot(named: spec.subject) == nil {
      throw spec.subject.isEmpty ? .required("queue") : .notFound(.queue, name: spec.subject)
    }
    if spec.kind == .reprioritize, !(1...9).contains(spec.priority) {
      throw .outOfRange("priority", value: Int64(spec.priority), minimum: 1, maximum: 9)
    }
    guard spec.kind == .backfill else { return }
    guard let index = schedules.index(of: spec.backfill.schedule), !schedules[index].isSuspended
    else {
      throw .notFound(.schedule, name: spec.subject)
    }
    try checkNotWatched(job: schedules[index].job)
  }

  mutating func cancelOperation(
    _ request: CancelOperationRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard var operation = operations[try id(request.operation, "operation")] else {
      throw .notFound(.operation, name: request.operation)
    }
    if operation.state == .running {
      operation.cancelledBy = command.principal
      operation.error = nil
      end(&operation, .cancelled, &output)
      operation.version += 1
      put(operation, &output)
    }
    guard operation.state == .cancelled else { throw .operationEnded(operation.id) }
    return answer(.operation(operation), &output)
  }

  mutating func end(
    _ operation: inout OperationRecord, _ state: OperationRecord.State, _ output: inout ApplyOutput
  ) {
    operation.state = state
    operation.updated = time
    if state == .succeeded { operation.skipRest() }
    output.leaderEffects.append(.operationEnded(operation.id))
    announceOperation("operation.ended", operation, by: operation.cancelledBy, &output)
  }

  mutating func put(_ operation: OperationRecord, _ output: inout ApplyOutput) {
    operations.put(operation)
    output.put(Keys.key(.operation, operation.id), operation.encoded())
    if let old = operations.trim() { output.delete(Keys.key(.operation, old)) }
  }

  private mutating func announceOperation(
    _ event: String, _ operation: OperationRecord, by principal: String, _ output: inout ApplyOutput
  ) {
    var text = JSONText()
    text.member("operation", operation.id)
    text.member("kind", operation.spec.kind.name)
    text.member("state", operation.state.name)
    text.member("done", operation.done)
    text.member("failed", operation.failed)
    if !operation.spec.reason.isEmpty { text.member("reason", operation.spec.reason) }
    if !principal.isEmpty { text.member("principal", principal) }
    announce(event, key: operation.id.text, text, principal: principal, &output)
  }
}
