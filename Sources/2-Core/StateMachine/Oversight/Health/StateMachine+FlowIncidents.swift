import Messages
package import Units

/// The run of another job's flow in which a job failed.
package struct FlowIncident: Hashable, Sendable {
  package var job: RecordID
  package var run: RecordID
  /// Whether the flow allows the failure.
  package var isAllowed: Bool
}

/// Makes a failed part and its failed flow one incident, which is reported on the flow's job.
extension StateMachine {
  /// Returns the flows that contain an execution, innermost first, each with its member that leads to
  /// the execution.
  private func enclosingFlows(of execution: LiveExecution) -> [(id: RecordID, member: FlowMember)] {
    var (found, options) = ([(id: RecordID, member: FlowMember)](), execution.options.flow)
    while let id = options?.parent, let index = options?.memberIndex, let flow = flows[id],
      index < flow.members.count
    {
      found.append((id, flow.members[index]))
      options = flow.source.options
    }
    return found
  }

  func incident(of execution: LiveExecution) -> FlowIncident? {
    let enclosing = enclosingFlows(of: execution)
    guard let run = enclosing.last?.id, let job = flows[run]?.source.job,
      job != jobs[job: execution.job].id
    else { return nil }
    return FlowIncident(
      job: job, run: run, isAllowed: enclosing.contains { $0.member.rule.allowsFailure })
  }

  /// Records a failed attempt as the cause for the runs that contain it, unless they already have one.
  mutating func noteFailedPart(
    _ execution: LiveExecution, _ failure: LastFailure, _ output: inout ApplyOutput
  ) {
    guard failure.attempt > 0 else { return }
    var failure = failure
    if failure.part == .none {
      (failure.part, failure.partJob) = (execution.id, jobs[job: execution.job].id)
    }
    for (id, member) in enclosingFlows(of: execution) {
      guard !member.rule.allowsFailure, let slot = executions.slot(of: id) else { return }
      if member.kind == .steps { failure.step = member.name }
      let job = jobs[job: executions[slot].job].id
      var watch = notificationState.watches[job]
      // A job remembers one cause, which the hosts of a run must not take from each other. A silenced
      // host gives way, so that it does not hide the failures on other hosts.
      let isSilenced = silenceEnd(host: watch.failedPart?.failure.host ?? "") != nil
      if !executions[slot].options.isOwnPart, watch.failedPart?.parent != id || isSilenced {
        watch.failedPart = PartFailure(parent: id, failure: failure)
        notificationState.watches.set(watch, of: job, &output)
      }
      if member.kind == .children, flows[id]?.source.policy == .ignore { return }
    }
  }
}
