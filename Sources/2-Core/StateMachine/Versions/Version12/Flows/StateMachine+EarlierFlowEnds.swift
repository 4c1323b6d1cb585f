import Definitions
import Messages
import Units

/// How a run from before machine version 11 and its parts end. This code is frozen.
extension StateMachine {
  mutating func concludeUpToVersion10(
    _ slot: Int32, _ source: Flow.Source, _ output: inout ApplyOutput
  ) {
    guard executions[slot].phase == .waiting else { return }
    if source.kind == .children {
      flows.update(executions[slot].id, &output) { $0.stage = .released }
      unblock(slot, from: .children, &output)
    } else if flows[executions[slot].id].map(hasFailedUpToVersion10) == true {
      finish(slot, .failed, reason: FlowReason.childFailed, &output)
    } else {
      finish(slot, .completed, &output)
    }
  }

  private func hasFailedUpToVersion10(_ flow: Flow) -> Bool {
    guard flow.members.contains(where: \.isFailure) else { return false }
    return flow.source.policy != .ignore || flow.members.contains(where: \.isRejected)
      || version.follows(settled: .fleetRunsNeedOneSuccess) && flow.source.kind == .hosts
        && !flow.members.contains(where: \.hasCompleted)
  }

  mutating func windDownUpToVersion10(
    _ id: RecordID, _ budget: inout Int, _ output: inout ApplyOutput
  ) -> Bool {
    let cleanup =
      flows[id].map { remainingCleanupUpToVersion10(of: $0, after: $0.progress.parentState) } ?? []
    let open = memberIndexes(in: id) {
      ($0.status == .open || $0.status == .held) && !cleanup.contains($0.rule.when)
    }
    cancel(members: open, of: id, &budget, &output)
    if version.follows(settled: .endedRunsCleanUp), !open.isEmpty, let source = flows[id]?.source,
      source.kind == .hosts
    {
      watchHostsUpToVersion10(of: id, source.options.target ?? Target(), &budget, &output)
    }
    if cleanup.isEmpty { return open.isEmpty }
    let ready = readyMembersUpToVersion10(of: id, remaining: cleanup, &output)
    startUpToVersion10(ready, of: id, &budget, &output)
    return flows[id]?.members.allSatisfy(\.isOver) ?? true
  }

  /// No cleanup step runs once the job has been deleted with its module.
  private func remainingCleanupUpToVersion10(of flow: Flow, after state: ExecutionState)
    -> [FlowStep.When]
  {
    guard flow.source.kind == .steps, flow.members.hasCleanup,
      let job = jobs.slot(of: flow.source.job), !jobs[job: job].deletion.isWithModule
    else { return [] }
    if state == .blocked { return [.failure, .always] }
    guard flow.members.contains(where: { $0.execution != .none && !$0.isKept }) else { return [] }
    return hasTimedOut(flow, state) ? [.failure, .always] : [.always]
  }

  mutating func keepEndedParentUpToVersion10(
    _ live: LiveExecution, _ state: ExecutionState, _ output: inout ApplyOutput
  ) -> Bool {
    guard version.follows(settled: .endedRunsCleanUp), let flow = flows[live.id] else {
      return false
    }
    let hasCleanup = !remainingCleanupUpToVersion10(of: flow, after: state).isEmpty
    return keep(endedParent: live, of: flow, hasCleanup: hasCleanup, &output)
  }

  mutating func leaveFlowsUpToVersion10(
    _ live: LiveExecution, _ ended: inout FinishedExecution, result: Bytes,
    _ output: inout ApplyOutput
  ) {
    let namesFailedPart = version.follows(settled: .failedPartIsNamed)
    let error = ended.state == .completed ? "" : Rendering.error(of: ended.last)
    if let flow = flows[live.id] {
      var end = FlowEnd(flow)
      if namesFailedPart { end.failedPart = flow.failedPart(endingWith: ended.reason) }
      endParent(live.id, &ended, with: end, &output)
    }
    guard let options = live.options.flow, let index = options.memberIndex,
      let source = flows[options.parent]?.source
    else { return }
    let copy = copyResult(result, exitCode: 0, of: ended, in: options.parent, source, &output)
    let isRejected = lacksApproval(live)
    flows.update(member: index, of: options.parent, &output) {
      $0.end(as: ended, result: copy)
      guard namesFailedPart else { return }
      $0.isRejected = isRejected
      $0.error = error.prefix(bytes: 200)
    }
    if source.kind == .steps {
      if ended.state == .completed {
        takeListsUpToVersion10(from: result, ofStep: options.step, in: options.parent, &output)
      }
      // A run that is fixed after the upgrade can have steps with conditions.
      takeMatches(from: result, ofStep: index, in: options.parent, &output)
    }
    flows.wake(options.parent, at: time, &output)
  }

  mutating func closeFlowUpToVersion10(_ id: RecordID, _ output: inout ApplyOutput) {
    guard let flow = flows[id] else { return }
    let members = flow.closedMembers
    let lacksApproval =
      members.contains(where: \.isRejected)
      || version.follows(settled: .approvalsOfParts) && hasUnreachedApproval(flow, members)
    removeFlow(flow, id, &output)
    if !flow.progress.isDeleted {
      output.put(Keys.key(.flowArchive, id), FlowArchive.encode(members))
    }
    let options = flow.source.options
    if let index = options.memberIndex {
      flows.update(member: index, of: options.parent, &output) {
        $0.status = .ended
        $0.inner = members
        if $0.state != .completed, lacksApproval { $0.isRejected = true }
      }
      flows.wake(options.parent, at: time, &output)
    } else if flow.progress.isDeleted
      || flow.progress.parentState == .completed && !members.contains(where: \.isFailure)
    {
      flows.results.release(by: id, &output)
    }
  }
}
