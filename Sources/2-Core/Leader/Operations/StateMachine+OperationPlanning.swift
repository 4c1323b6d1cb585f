import Messages
public import Queries
public import StateMachine
public import Units

/// Plans the next step of an operation.
extension StateMachine {
  /// A step ends when its payloads and labels reach this size.
  private static let bytesPerStep = 256 << 10
  /// The approximate maximum number of ready-queue items that one step may move to insert others.
  private static let maxDisplaced = 2_000_000

  /// Returns the operation's next task, or nil while it has to wait.
  public func nextWork(of operation: OperationRecord, now: Instant) -> OperationWork? {
    // A restored cluster must not repeat work that was done after its backup until an operator has
    // released it.
    guard heldSince == nil else { return nil }
    // An empty step ends a backfill whose last run has ended.
    if let runs = operation.runs, runs.isClosed {
      return runs.live == 0 ? .dueTimes(nil, maximum: 0) : nil
    }
    guard operation.notBefore <= now else { return nil }
    if operation.spec.kind == .backfill { return backfillWork(operation.spec.backfill) }
    if let selection = operation.spec.events { return eventWork(of: operation, selection) }
    // A large batch reserves its ids before its executions exist.
    if let batch = batches.first, batch.first < operation.tally.end { return nil }
    do throws(Failure) {
      let visibility = visibility(for: operation.creator, as: .operator)
      let selection = try operation.spec.selection(visibility)
      if operation.tally.isComplete { return .query(nextStep(of: operation, selection)) }
      return .query(
        count(selection, after: operation.tally) { tally in
          var step = OperationStepCommand(for: operation)
          step.tally = tally
          return .answer(step.encoded())
        })
    } catch {
      return .query(.failure(error))
    }
  }

  private func backfillWork(_ backfill: OperationSpec.Backfill) -> OperationWork? {
    guard let index = schedules.index(of: backfill.schedule), !schedules[index].isSuspended else {
      return .dueTimes(nil, maximum: 0)
    }
    guard knowsTimes(of: backfill.schedule) else { return nil }
    var maximum = min(
      StateMachine.maxPerStep,
      1 + StateMachine.bytesPerStep / max(1, schedules[index].payload.count))
    maximum = min(maximum, StateMachine.maxPerStep(spacedBy: backfill.spacing))
    if backfill.overlap != .skip { maximum = min(maximum, room(for: backfill, index)) }
    return maximum == 0 ? nil : .dueTimes(schedules[index], maximum: maximum)
  }

  /// Completes a backfill's step with the failed run that it continues. The step ends with that run,
  /// whose records may be large.
  package func addingFailedRun(
    to planned: OperationStepCommand, of backfill: OperationSpec.Backfill
  )
    -> QueryStep
  {
    guard
      let position = planned.dueTimes.firstIndex(where: { failedRun(at: $0, for: backfill) != nil }
      ),
      let run = failedRun(at: planned.dueTimes[position], for: backfill)
    else { return .answer(planned.encoded()) }
    var step = planned
    if position < step.dueTimes.count - 1 {
      step.dueTimes.removeSubrange((position + 1)...)
      (step.last, step.isFinal) = (.none, false)
    }
    step.executions = [run]
    return begin(Query(.requeueSource, GetExecutionRequest(execution: run.text).encoded())).then {
      [step] end in
      var step = step
      // If retention has deleted the run, the time starts from the beginning.
      if case .answer(let bytes) = end, let found = RequeueCandidate(bytes[...]) {
        step.requeues = [
          .init(source: found.source, jobVersion: found.jobVersion, wasDeadLetter: false)
        ]
      }
      return .answer(step.encoded())
    }
  }

  // MARK: Steps

  private func nextStep(of operation: OperationRecord, _ selection: ExecutionFilter) -> QueryStep {
    let ids = operation.tally.ids(after: operation.lastExecution)
    let plan = plan(selection, among: ids, isDescending: false, maximum: StateMachine.maxPerStep)
    var empty = OperationStepCommand(for: operation)
    empty.hosts = selection.fleetHosts
    guard operation.spec.kind != .requeue else {
      return plan.begin(
        ExecutionSearch.Goal(
          maximum: StateMachine.maxPerStep, parts: [.state, .creation, .deadLetter]
        ) { [empty, keeps = operation.spec.keepsDefinition] in
          StateMachine.requeueStep(empty, $0).then { end in
            guard keeps, case .answer(let step) = end else { return end }
            return StateMachine.addKeptDefinitions(toStep: step)
          }
        })
    }
    let maximum =
      operation.spec.kind == .reprioritize
      ? movable(plan.live, to: operation.spec.priority) : StateMachine.maxPerStep
    let cancelsRuns = operation.spec.kind == .cancel && !selection.namesParts
    return plan.begin(
      ExecutionSearch.Goal(maximum: maximum) { [empty] result in
        var step = empty
        step.executions = result.matches.map(\.id)
        (step.liveStates, step.cancelsRuns) = (selection.liveStates, cancelsRuns)
        step.sparesStartedFlows = selection.sparesStartedFlows
        (step.last, step.isFinal) = (result.next, result.next == .none)
        return .answer(step.encoded())
      })
  }

  /// Returns how many executions one step may reprioritize. An execution that is inserted into the
  /// middle of a long ready queue moves thousands of others.
  private func movable(_ candidates: [Candidate], to priority: UInt8) -> Int {
    let maximum = candidates.prefix(StateMachine.maxPerStep).compactMap {
      executions.slot(of: $0.id)
    }
    .map { jobs.displaced(by: executions[$0], priority: priority) }.max()
    return max(1, min(StateMachine.maxPerStep, StateMachine.maxDisplaced / max(1, maximum ?? 0)))
  }

  private static func requeueStep(
    _ empty: OperationStepCommand, _ result: ExecutionSearch.Result
  ) -> QueryStep {
    var step = empty
    (step.last, step.isFinal) = (result.next, result.next == .none)
    var bytes = 0
    var large: [Int] = []
    for match in result.matches {
      guard let creation = match.creation else { continue }
      guard bytes < bytesPerStep else {
        (step.last, step.isFinal) = (step.requeues[step.requeues.count - 1].source.execution, false)
        break
      }
      if creation.payload == nil, creation.options.payloadOwner == nil {
        large.append(step.requeues.count)
      }
      // A payload with its own record may be megabytes in size, so a step has at most two of them.
      bytes += creation.payload?.count ?? bytesPerStep / 2
      bytes += creation.labels.reduce(0) { $0 + $1.key.utf8.count + $1.value.utf8.count }
      step.requeues.append(
        OperationStepCommand.Requeue(
          source: RequeueSource(match.id, creation, separate: nil), jobVersion: creation.version,
          wasDeadLetter: match.isDeadLetter))
    }
    if large.isEmpty { return addingArchives(to: step) }
    return .read(
      large.map { .get(Keys.key(.payload, step.requeues[$0].source.execution)) },
      QueryRun { [step, large] found in
        var step = step
        for (index, records) in zip(large, found).reversed() {
          // If the payload is missing, the execution has been deleted in the meantime.
          guard let payload = records.first?.value else {
            step.requeues.remove(at: index)
            continue
          }
          step.requeues[index].source.payload = payload
        }
        return addingArchives(to: step)
      })
  }

  /// Reads the flow archives of the requeued parents, and omits the superseded executions. The step is
  /// cut short where the archives get too large.
  private static func addingArchives(to step: OperationStepCommand) -> QueryStep {
    let reads = step.requeues.map { StoreRead.get(Keys.key(.flowArchive, $0.source.execution)) }
    let coalesced = step.requeues.map(\.source).filter { $0.coalescingKey != nil }
    return .read((reads + coalesced.compactMap(\.successorRead))[...], perRound: 250) { found in
      var (step, bytes) = (step, 0)
      for (index, records) in found.prefix(reads.count).enumerated() {
        guard let archive = records.first?.value else { continue }
        bytes += archive.count
        if index > 0, bytes > bytesPerStep {
          step.requeues.removeSubrange(index...)
          (step.last, step.isFinal) = (step.requeues[index - 1].source.execution, false)
          break
        }
        step.requeues[index].source.archive = archive
      }
      for (source, newer) in zip(coalesced, found.dropFirst(reads.count)) where !newer.isEmpty {
        step.requeues.removeAll { $0.source.execution == source.execution }
      }
      return .answer(step.encoded())
    }
  }
}
