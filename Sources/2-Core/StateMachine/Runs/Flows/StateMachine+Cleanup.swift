import Definitions
import Messages
import Units

/// Keeps a run alive until its cleanup steps have ended, and protects those steps (decision 0068).
extension StateMachine {
  /// Postpones the end of a parent whose flow has yet to clean up, or corrects its final state. Every
  /// end passes through `finish`, which calls this method first.
  /// - Returns: true if `finish` has nothing left to do.
  mutating func interceptEnd(
    _ slot: Int32, _ state: ExecutionState, _ reason: String, last: AttemptRecord?,
    _ output: inout ApplyOutput
  ) -> Bool {
    let id = executions[slot].id
    guard let flow = flows[id] else { return false }
    // If the handler of a parent fails, that parent becomes a dead letter whatever its children do.
    let isRunning = executions[slot].phase == .running
    if isRunning, state != .cancelled { return false }
    var stop = flow.progress.stop ?? FlowStop(state: state, reason: reason, outcome: .cancelled)
    if state == .cancelled, mayRepeat(id, after: flow.progress.stop?.state ?? .failed) {
      flows.update(id, &output) { $0.retries = Flow.Progress.noRetries }
    }
    let repeats = mayRepeat(id, after: stop.state)
    let waitsForParts = flow.progress.stop != nil || stop.letsStepsFinish || repeats
    if owesCleanup(id) || waitsForParts && flow.members.contains(where: { $0.status == .open }) {
      if flow.progress.stop == nil {
        let above = flows[flow.source.options.parent]
        if state != .cancelled || flow.outcome == .failed || hasOuterFailure(flow) {
          stop.outcome = .failed
        }
        if state == .timeout || above?.progress.stop?.outcome == .timeout {
          stop.outcome = .timeout
        }
        // A cancellation during a rollback must not hide the failure from alerts and dead letters.
        if state == .cancelled, !stop.letsStepsFinish, isCleaningUpAfterFailure(id) {
          (stop.state, stop.reason) = (.failed, FlowReason.childFailed)
        }
      } else if stop.letsStepsFinish {
        stop.reason = reason
      }
      flows.update(id, &output) { [time] in ($0.stop, $0.wake) = (stop, min($0.wake, time)) }
      // The flow keeps the note until the parent ends.
      executions[slot].cancelNote = nil
      if isRunning {
        if let last { output.insert(Keys.attempt(id, last.number), last.encoded()) }
        returnToQueue(slot, notBefore: time, &output)
      }
      noteJobCancellation(of: flow.source.job)
      noteCleanup(ofJob: executions[slot].job)
      output.leaderEffects.append(.changed(execution: id))
      return true
    }
    if repeats, repeatFlow(slot, &output) { return true }
    if flow.progress.stop != nil { executions[slot].cancelNote = flow.progress.cancelNote }
    if flow.hasFailedCleanup, stop.state != .failed, stop.state != .timeout {
      (stop.state, stop.reason) = (.failed, FlowReason.cleanupFailed)
    }
    guard stop.state != state || stop.reason != reason else { return false }
    finish(slot, stop.state, reason: stop.reason, last: last, &output)
    return true
  }

  /// Returns whether an enclosing flow has failed. Another host counts only if its failure ends the run.
  private func hasOuterFailure(_ flow: Flow) -> Bool {
    guard flow.source.options.endsAsOneRun, let above = flows[flow.source.options.parent] else {
      return false
    }
    let isOnItsOwn = above.source.kind == .hosts && above.source.policy != .failParent
    return isOnItsOwn ? hasOuterFailure(above) : above.outcome == .failed
  }

  /// Returns whether an ordinary step has failed a flow and no ordinary step will continue, or the same
  /// holds for a nested flow whose failure will fail this one.
  private func isCleaningUpAfterFailure(_ id: RecordID) -> Bool {
    guard let flow = flows[id], owesCleanup(id) else { return false }
    if let stop = flow.progress.stop { return stop.state != .cancelled }
    // Under another policy, the handler of a parent would decide its outcome.
    let failsWithChild = flow.source.options.endsAsOneRun && flow.source.policy == .failParent
    guard flow.source.kind != .children || failsWithChild, flow.source.policy != .ignore else {
      return false
    }
    let work = flow.members.filter { !$0.rule.isCleanup }
    let isWorkOver = flow.source.policy == .failParent || work.allSatisfy(\.isOver)
    return work.contains {
      if $0.status != .open { return isWorkOver && $0.isFailure && $0.state != .cancelled }
      return !$0.rule.allowsFailure && isCleaningUpAfterFailure($0.execution)
    }
  }

  /// Returns whether a cleanup step at any depth has yet to end, or to pass its failure up to this flow.
  func owesCleanup(_ id: RecordID) -> Bool {
    guard let flow = flows[id] else { return false }
    func isPlanned(_ part: FlowMember) -> Bool {
      !part.isOver && (part.rule.isCleanup || part.inner.contains(where: isPlanned))
    }
    return flow.members.contains { member in
      if member.rule.isCleanup { return !member.isOver }
      guard member.status == .open, let inner = flows[member.execution] else { return false }
      // A requeued sub-flow may still get its turn, and then cleans up the work that it has kept.
      let isWaiting = inner.source.options.endsAsOneRun && !inner.progress.hasMembers
      return inner.hasFailedCleanup || owesCleanup(member.execution)
        || isWaiting && inner.source.options.plan.contains(where: isPlanned)
    }
  }

  /// Returns the flow of the nearest cleanup step that an execution is, or is a part of.
  func flow(cleanedUpBy options: FlowOptions?) -> Flow? {
    guard let options, let index = options.memberIndex, let above = flows[options.parent] else {
      return nil
    }
    return above.members[index].rule.isCleanup ? above : flow(cleanedUpBy: above.source.options)
  }

  /// Returns when a flow reaches the `timeout` of the step that runs it.
  func stepDeadline(of id: RecordID, _ source: Flow.Source) -> Instant? {
    let options = source.options
    guard source.hasSteps, !options.step.isEmpty,
      let outer = options.itemNumber > 0
        ? flows[options.parent]?.source.options.parent : options.parent,
      let parent = parentExecution(of: outer), let progress = flows[id]?.progress
    else { return nil }
    let step = jobs[version: parent.version].definition.steps.first { $0.name == options.step }
    let began = source.kind == .steps ? max(progress.began, progress.waveStart) : progress.began
    return step?.timeout.flatMap { $0 > .zero ? began + $0 : nil }
  }

  // MARK: Deleted jobs

  /// Returns whether an execution outlasts the deletion of its job, because it cleans up or waits for
  /// cleanup steps.
  func outlastsDeletion(_ slot: Int32) -> Bool {
    guard !flows.isEmpty else { return false }
    return flows[executions[slot].id]?.progress.stop != nil
      || isCleanupPart(executions[slot].options.flow)
  }

  /// Makes this entry check whether only cleanup remains of a job, if that job is deleted.
  mutating func noteCleanup(ofJob job: Int32) {
    if !flows.isEmpty, blocksCleanup(job) { flows.deletedJobs.insert(jobs[job: job].id) }
  }

  /// Returns whether a job is deleted and starts no executions.
  @inline(__always)
  private func blocksCleanup(_ job: Int32) -> Bool {
    guard jobs[job: job].deletion == .orphaning else {
      return !jobs[job: job].deletion.allowsRetries
    }
    return version.follows(settled: .wholeRuns)
      && Admission.waitReason(ofJob: job, in: jobs) == .jobDisabled
  }

  /// Lets deleted jobs start executions again once only cleanup remains of them. Starts are allowed
  /// for a job as a whole, so the cleanup has to wait until the job's other executions have ended.
  mutating func admitCleanupOfDeletedJobs(_ output: inout ApplyOutput) {
    guard !flows.deletedJobs.isEmpty else { return }
    for id in flows.deletedJobs.sorted() {
      guard let job = jobs.slot(of: id), blocksCleanup(job) else { continue }
      var (next, count) = (executions.first(ofJob: job), 0)
      while let slot = next, outlastsDeletion(slot) {
        (next, count) = (executions.next(after: slot), count + 1)
      }
      guard next == nil, count > 0, count == jobs[job: job].live else { continue }
      let isWithModule = jobs[job: job].deletion.isWithModule
      jobs[job: job].deletion = isWithModule ? .cleaningUpWithModule : .cleaningUp
      put(job: job, &output)
      removeJobCancellation(of: id)
    }
    flows.deletedJobs = []
  }
}
