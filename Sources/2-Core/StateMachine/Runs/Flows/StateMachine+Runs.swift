import Definitions
package import Units

/// Relates the parts of a flow to the run that they belong to.
extension StateMachine {
  /// Returns the run that a host, an item or a command step belongs to, which is an execution of the
  /// same job and may already have ended. Returns nil for any other execution.
  func run(ofPart live: borrowing LiveExecution) -> RecordID? {
    guard live.options.isOwnPart, var id = live.options.flow?.parent else { return nil }
    while let options = flows[id]?.source.options, options.isOwnPart { id = options.parent }
    return id
  }

  /// Returns whether a purge leaves the execution alone, because its flow has begun.
  /// - Parameter known: the answers for the top-level flows that were already examined.
  package func isSparedByPurge(_ slot: Int32, known: inout [RecordID: Bool]) -> Bool {
    guard !flows.isEmpty, !mutations.contains(.purgesBegunRuns) else { return false }
    let top = top(of: executions[slot].id)
    guard flows[top] != nil else { return false }
    let isSpared = known[top] ?? hasBegunWork(top)
    known[top] = isSpared
    return isSpared
  }

  /// Returns whether a cancellation of waiting work leaves the execution alone, because a part of its
  /// flow has started. Unless `states` includes BLOCKED, it may still remove single children, and single
  /// hosts or items while others run. `started` and `busy` cache the answers for flows.
  package func isSparedByCancellation(
    _ slot: Int32, of states: UInt8, _ started: inout [RecordID: Bool],
    _ busy: inout [RecordID: Bool]
  ) -> Bool {
    let top = top(of: executions[slot].id)
    guard flows[top] != nil else { return false }
    if started[top] == nil { started[top] = hasBegunWork(top, needsAttempt: true) }
    guard started[top] == true else { return false }
    let parent = executions[slot].options.flow?.parent ?? RecordID.none
    if states & LiveBrief.blocked != 0 || flows[parent]?.source.kind == .steps { return true }
    guard let run = run(ofPart: executions[slot]) else { return false }
    if busy[run] == nil { busy[run] = hasRunningPart(run) }
    return busy[run] == false
  }

  /// Returns whether an execution has started, or its flow has begun. A flow of children begins as
  /// soon as it is created, even in a paused queue, so it counts only once the parent or a child
  /// has started. With `needsAttempt`, that applies to every flow.
  func hasBegunWork(_ id: RecordID, needsAttempt: Bool = false) -> Bool {
    if let slot = executions.slot(of: id), executions[slot].attempt > 0 { return true }
    guard hasBegunFlow(id), let flow = flows[id] else { return false }
    return flow.source.kind != .children && !needsAttempt
      || flow.members.contains {
        $0.status == .open
          ? hasBegunWork($0.execution, needsAttempt: needsAttempt)
          : $0.status == .ended && !$0.isKept && $0.state != .cancelled
      }
  }

  /// Cancels an execution that a filter has selected. A host, an item or a command step stands for its
  /// whole run, which would otherwise continue with the next one.
  /// - Parameter stopsRunning: whether the filter selects running executions. If it does not, a run
  ///   with a running part is not cancelled.
  /// - Returns: false if the execution was left alone, because it cleans up after a cancelled run.
  mutating func cancelRun(
    of slot: Int32, stopsRunning: Bool, _ spec: OperationSpec, _ output: inout ApplyOutput
  ) -> Bool {
    var target = slot
    if let run = run(ofPart: executions[slot]) {
      if let parent = executions.slot(of: run), flows[run]?.progress.stop == nil {
        if stopsRunning || !hasRunningPart(run) { target = parent }
      } else if flow(cleanedUpBy: executions[slot].options.flow) != nil {
        return false
      }
    }
    if isCleanupPart(executions[target].options.flow) { return false }
    cancel(target, because: spec.reason, grace: spec.grace, &output)
    return true
  }

  /// Returns the execution itself, or if its flow is ending, a part that the flow still waits for.
  package func firstLiveSlot(under id: RecordID) -> Int32? {
    guard flows[id]?.progress.stop != nil || executions.slot(of: id) == nil else {
      return executions.slot(of: id)
    }
    return flows[id]?.members.first { $0.status == .open }.flatMap {
      firstLiveSlot(under: $0.execution)
    }
  }

  /// Returns the number of a job's live executions, without the parts that their runs stand for.
  func liveRuns(of job: Int32) -> Int {
    let live = jobs[job: job].live
    // The parts of a cancelled run may still be stopping.
    return max(min(live, 1), live - jobs[job: job].liveParts)
  }

  /// Divides `liveRuns` into those that wait and those that are in progress.
  package func runCounts(of job: Int32) -> (waiting: UInt64, running: UInt64) {
    let live = liveRuns(of: job)
    let running = min(live, runningRuns(of: job))
    return (UInt64(max(0, live - running)), UInt64(max(0, running)))
  }

  /// Returns how many of `liveRuns` are in progress. A flow of steps, hosts or items is in progress
  /// once it has begun.
  private func runningRuns(of job: Int32) -> Int {
    guard jobs[job: job].liveParts > 0 else {
      return jobs[job: job].running + (flows.running[jobs[job: job].id] ?? 0)
    }
    var (next, count, examined) = (executions.first(ofJob: job), 0, 0)
    while let slot = next, examined < FlowSize.max.members {
      (next, examined) = (executions.next(after: slot), examined + 1)
      guard !executions[slot].options.isOwnPart else { continue }
      let id = executions[slot].id
      if executions[slot].phase == .running
        || hasBegunFlow(id) && flows[id]?.source.kind != .children
      {
        count += 1
      }
    }
    return max(count, min(1, jobs[job: job].running))
  }

  private func hasRunningPart(_ id: RecordID) -> Bool {
    if let slot = executions.slot(of: id), executions[slot].phase == .running { return true }
    return flows[id]?.members.contains { $0.status == .open && hasRunningPart($0.execution) }
      ?? false
  }
}
