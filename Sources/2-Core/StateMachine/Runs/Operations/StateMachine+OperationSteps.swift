import Definitions
import Messages
import Units

/// Applies the steps of operations. Each execution is checked again, because it may have changed
/// since the leader found it.
extension StateMachine {
  /// How long an operation waits for capacity in a full queue before it tries again.
  private static let pauseForRoom = TimeSpan.seconds(1)

  mutating func stepOperation(
    _ step: OperationStepCommand, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard var operation = operations[step.operation], operation.state == .running,
      operation.version == step.version
    else { return .success([]) }
    let items =
      step.executions.count + step.requeues.count + step.dueTimes.count + step.events.count
    guard entry.room >= (items + 1) * StateMachine.margin else { throw .entryFull }
    operation.version += 1
    operation.updated = time
    let isClosed = operation.runs?.isClosed == true
    operation.error = isClosed ? nil : obstacle(at: operation)
    if operation.error != nil {
      end(&operation, .failed, &output)
    } else if let tally = step.tally {
      operation.tally = tally
    } else if !isClosed {
      let isWhole =
        switch operation.spec.kind {
        case .backfill: backfill(step, for: &operation, &output)
        case .requeue: requeue(step, for: &operation, &output)
        case .replay, .requeueEvents, .discardEvents: handleEvents(step, for: &operation, &output)
        case .cancel, .discard, .purge, .reprioritize: touch(step, for: &operation, &output)
        }
      if isWhole { operation.lastExecution = step.last }
      if isWhole, step.isFinal {
        operation.skipRest()
        operation.runs?.isClosed = true
        if operation.runs == nil { end(&operation, .succeeded, &output) }
      }
    }
    if let runs = operation.runs, runs.isClosed, runs.live == 0 {
      end(&operation, operation.failed == 0 ? .succeeded : .failed, &output)
    }
    put(operation, &output)
    return .success([])
  }

  /// Returns the reason why the operation can never continue, or nil if it can.
  private func obstacle(at operation: OperationRecord) -> Refusal? {
    do throws(Refusal) { try check(operation.spec) } catch { return error }
    let job = schedules.index(of: operation.spec.backfill.schedule).map { schedules[$0].job }
    let rights = access.rights(of: operation.creator)
    if access.isOn, let target = operation.spec.events?.target,
      !scope(of: target, named: "").items.allSatisfy({
        rights.has($0.role ?? .operator, over: $0.target)
      })
    {
      return .rightsLost(principal: operation.creator)
    }
    let isPermitted = job.map { mayChange(job: $0, operation) } ?? rights.has(.operator)
    return isPermitted ? nil : .rightsLost(principal: operation.creator)
  }

  private func mayChange(job: RecordID, _ operation: OperationRecord) -> Bool {
    !access.isOn
      || access.rights(of: operation.creator).has(.operator, over: jobs.directory.target(of: job))
  }

  // MARK: Executions

  private mutating func touch(
    _ step: OperationStepCommand, for operation: inout OperationRecord, _ output: inout ApplyOutput
  ) -> Bool {
    let isPurge =
      version.follows(settled: .operationsCoverWholeRuns) && operation.spec.kind == .purge
    var (begun, busy) = ([RecordID: Bool](), [RecordID: Bool]())
    for id in step.executions {
      let slot = executions.slot(of: id)
      if let slot,
        executions[slot].briefState & step.liveStates == 0
          || isPurge && isSparedByPurge(slot, known: &begun)
          || step.sparesStartedFlows
            && isSparedByCancellation(slot, of: step.liveStates, &begun, &busy)
          || operation.spec.kind == .cancel && !step.cancelsRuns
            && isCleanupPart(executions[slot].options.flow)
      {
        operation.skipped += 1
      } else if let slot, version.follows(settled: .operationsCoverWholeRuns), step.cancelsRuns,
        mayChange(job: jobs[job: executions[slot].job].id, operation)
      {
        let stopsRunning = step.liveStates & LiveBrief.running != 0
        let isCancelled = cancelRun(of: slot, stopsRunning: stopsRunning, operation.spec, &output)
        if isCancelled { operation.done += 1 } else { operation.skipped += 1 }
      } else if touch(id, for: &operation, &output) != nil {
        operation.skipped += 1
      }
    }
    return true
  }

  /// Cancels, discards or reprioritizes one execution. Returns a refusal if that is not possible.
  mutating func touch(
    _ id: RecordID, for operation: inout OperationRecord, _ output: inout ApplyOutput
  ) -> Refusal? {
    if operation.spec.kind == .discard {
      guard let job = deadLetters.job(of: id), mayChange(job: job, operation) else {
        return .notFound(.deadLetter, name: id.text)
      }
      dismiss(id, &output)
      operation.done += 1
      return nil
    }
    guard let slot = executions.slot(of: id) else { return notLive(id, id.text) }
    let job = jobs[job: executions[slot].job].id
    guard mayChange(job: job, operation) else { return notLive(id, id.text) }
    if operation.spec.kind == .reprioritize {
      setPriority(slot, operation.spec.priority, &output)
    } else {
      cancel(slot, because: operation.spec.reason, grace: operation.spec.grace, &output)
    }
    operation.done += 1
    return nil
  }

  private mutating func setPriority(_ slot: Int32, _ priority: UInt8, _ output: inout ApplyOutput) {
    let before = executions[slot]
    guard before.priority != priority else { return }
    executions[slot].priority = priority
    if before.isReady {
      removeReady(before)
      makeReady(executions[slot], at: slot)
    }
    if version.follows(settled: .flowsWaitByPriority), flows[before.id]?.progress.stage == .queued {
      flows.update(before.id, &output) { $0.line.priority = priority }
    }
    putLive(slot, &output)
    output.leaderEffects.append(.changed(execution: before.id))
  }

  /// - Returns: false if a full queue stopped the operation before the end of the step.
  private mutating func requeue(
    _ step: OperationStepCommand, for operation: inout OperationRecord, _ output: inout ApplyOutput
  ) -> Bool {
    for item in step.requeues {
      let id = item.source.execution
      var options = RequeueCommand.Options(
        isDryRun: false, keepsDefinition: operation.spec.keepsDefinition)
      options.definitions = step.definitions
      options.origins = [RequeueCommand.Options.Origin(jobVersion: item.jobVersion, before: .none)]
      if item.wasDeadLetter && deadLetters.job(of: id) == nil
        || !mayChange(job: item.source.job, operation) || item.source.options.isChild
        || !mayRepeatFlow(of: item.source, operation.creator) || isRepaired(item)
      {
        operation.skipped += 1
      } else {
        do throws(Refusal) {
          var command = RequeueCommand(sources: [item.source], options: options)
          command.sources[0].onlyHosts = step.hosts
          _ = try requeue(command, principal: operation.creator, &output)
          operation.done += 1
        } catch {
          if case .queueFull = error { return wait(&operation, because: error) }
          switch error {
          case .superseded, .timeTaken: operation.skipped += 1
          default: operation.fail(id, error)
          }
        }
      }
      operation.lastExecution = id
    }
    return true
  }

  /// Whether another run has completed the time of a dead letter. Only an upgrade leaves such letters.
  private func isRepaired(_ item: OperationStepCommand.Requeue) -> Bool {
    guard item.wasDeadLetter, let (index, due) = scheduledTime(of: item.source) else {
      return false
    }
    return schedules.times[schedules[index].id].entry(at: due)?.state == .done
  }

  func wait(_ operation: inout OperationRecord, because refusal: Refusal) -> Bool {
    operation.error = refusal
    operation.notBefore = time + StateMachine.pauseForRoom
    return false
  }
}
