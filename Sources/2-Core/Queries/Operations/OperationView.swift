import Definitions
public import Messages
public import StateMachine
import Units

extension OperationSpec.Kind {
  static let names = allCases.filter { $0 == .replay || !$0.isAboutEvents }.map(\.name)
}

extension Rendering {
  /// Describes what an operation would do. `Services` adds the human-readable text.
  public static func dryRun(_ spec: OperationSpec, _ tally: Tally) -> Operation {
    let kind: Operation.Kind =
      switch spec.kind {
      case .cancel: .cancel
      case .discard, .discardEvents: .discard
      case .requeue, .requeueEvents: .requeue
      case .purge: .purge
      case .reprioritize: .reprioritize
      case .backfill: .backfill
      case .replay: .replay
      }
    var message = Operation(kind: kind, state: .dryRun, total: tally.count)
    message.counting = !tally.isComplete
    message.subject = spec.subject
    message.priority = UInt32(spec.priority)
    if spec.kind == .backfill {
      message.range = TimeRange(startTime: spec.backfill.start, endTime: spec.backfill.end)
    } else if let events = spec.events, spec.kind == .replay {
      message.selection = Selection(filter: events.filterText)
      if events.start != .epoch {
        message.range = TimeRange(
          startTime: events.start, endTime: events.end == .epoch ? nil : events.end)
      }
    } else if let events = spec.events {
      message.selection = Selection(filter: spec.filter, ids: events.offsets.map { "\($0)" })
    } else {
      message.selection = Selection(filter: spec.filter, ids: spec.ids.map(\.text))
    }
    return message
  }

  static func operation(_ record: OperationRecord) -> Operation {
    var message = dryRun(record.spec, record.tally)
    message.id = record.id.text
    message.state =
      switch record.state {
      case .running: .running
      case .succeeded: .succeeded
      case .failed: .failed
      case .cancelled: .cancelled
      }
    // More executions may have started to match since they were counted.
    message.total = max(record.tally.count, record.reached)
    message.done = record.done
    message.failed = record.failed
    message.skipped = record.skipped
    message.version = record.version
    message.createTime = record.created
    message.updateTime = record.updated
    message.creator = record.creator
    message.cancelledBy = record.cancelledBy
    message.error = record.error.map { itemError($0, field: "") }
    message.itemErrors = record.itemErrors.map { itemError($0.refusal, field: $0.execution.text) }
    if let runs = record.runs { fill(&message, record, runs) }
    if record.state != .running {
      message.endTime = record.updated
    } else if record.handled > 0 {
      let each = (record.updated - record.created).microseconds / Int64(clamping: record.handled)
      message.estimate =
        max(.microseconds(each), record.spec.spacing)
        * Int64(clamping: message.total - record.handled)
    }
    return message
  }

  private static func fill(
    _ message: inout Operation, _ record: OperationRecord, _ runs: BackfillRuns
  ) {
    message.liveRuns = runs.live
    message.failedRuns = runs.failed.sorted { $0.due < $1.due }.map {
      Operation.FailedRun(
        dueTime: $0.due, execution: $0.execution.text, state: $0.state.name,
        completedAs: text($0.completedAs))
    }
    if record.state == .failed, record.error == nil {
      message.error = ItemError(code: UInt32(StatusCode.aborted.rawValue), reason: "RUNS_FAILED")
    }
    (message.again, message.owedOnly) = (
      record.spec.backfill.repeats, record.spec.backfill.isOwedOnly
    )
    // A range cannot select the scheduled times that are excluded.
    let backfill = record.spec.backfill
    guard record.state != .running, record.reached < record.tally.count, !backfill.runsExcluded
    else { return }
    // Scheduled times are at least a second apart, and forms accept only whole seconds.
    let next = record.reached == 0 ? backfill.start : Instant(seconds: record.lastDue.seconds + 1)
    if next < backfill.end {
      message.remainingRange = TimeRange(startTime: next, endTime: backfill.end)
    }
  }

  private static func itemError(_ refusal: Refusal, field: String) -> ItemError {
    ItemError(
      code: UInt32(refusal.failure().code.rawValue), reason: refusal.reason.rawValue, field: field)
  }
}

extension StateMachine {
  /// A filter may name any job, so a caller who cannot see all jobs sees only their own operations.
  private func shows(_ operation: OperationRecord, to principal: String?, _ visibility: Visibility)
    -> Bool
  {
    !visibility.isLimited || operation.creator == principal
  }

  func getOperation(_ request: GetOperationRequest, _ principal: String?) throws(Failure)
    -> QueryStep
  {
    guard let operation = operations[try queriedID(request.operation, "operation", "operation")],
      shows(operation, to: principal, visibility(for: principal))
    else { throw .notFound("operation", request.operation) }
    return .answer(Rendering.operation(operation).encoded())
  }

  func listOperations(_ request: ListOperationsRequest, _ principal: String?) throws(Failure)
    -> QueryStep
  {
    let page = try Page(
      request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: [
        .init("kind", .oneOf(OperationSpec.Kind.names)),
        .init("state", .oneOf(OperationRecord.State.allCases.map(\.name))), "creator", "subject",
        .init("create_time", .time),
      ], path: "operations")
    let visibility = visibility(for: principal)
    let selected = page.select(
      operations.all, key: { $0.id.rawValue }, isShown: { shows($0, to: principal, visibility) },
      { Rendering.operation($0) },
      { operation, field in
        switch field {
        case "kind": .text(operation.spec.kind.name)
        case "state": .text(operation.state.name)
        case "creator": .text(operation.creator)
        case "subject": .text(operation.spec.subject)
        default: .time(operation.created)
        }
      })
    let running = Count(name: "RUNNING", count: UInt64(operations.running.count))
    return .answer(
      ListOperationsResponse(
        operations: selected.messages, nextPageToken: selected.token,
        counts: visibility.isLimited ? [] : [running], note: selected.note
      ).encoded())
  }
}

extension OperationSpec {
  /// Throws if the filter cannot be parsed.
  public func checkFilter() throws(Failure) { _ = try selection(.all) }

  /// Returns the filter for the executions that the operation acts on.
  package func selection(_ visibility: Visibility) throws(Failure) -> ExecutionFilter {
    var selection = ExecutionFilter(
      try Filter(parsing: filter, fields: ExecutionField.all), visibility)
    switch kind {
    case .cancel:
      selection.keepStates { !$0.isTerminal }
      // A flow in progress is BLOCKED, but is not among the waiting work that this filter means.
      selection.sparesStartedFlows =
        !selection.states.contains(.running) && !selection.namesParts
        && selection.alternatives(.approval).isEmpty
    case .purge, .reprioritize:
      selection.queue = subject
      selection.sparesBegunFlows = kind == .purge
      selection.keepStates { $0 == .pending || $0 == .delayed || $0 == .blocked }
    case .discard: selection.onlyDeadLetters = true
    case .requeue:
      selection.keepStates { $0.isTerminal && !(failedOnly && $0 == .cancelled) }
      (selection.requiresFailure, selection.onlyRequeueable) = (failedOnly, true)
      // Repeating the request with the same filter must not run the same work again.
      selection.excludesRequeued = true
      selection.fleetHosts = selection.alternatives(.host).joined().map(\.text)
    case .backfill, .replay, .requeueEvents, .discardEvents: selection.keepStates { _ in false }
    }
    return selection
  }
}
