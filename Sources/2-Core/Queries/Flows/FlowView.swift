import Definitions
import Messages
import StateMachine
import Units

extension Rendering {
  static func fill(_ execution: inout Execution, _ flow: Flow) {
    let (plan, site) = (flow.source.options.plan, flow.progress.site)
    (execution.runHost, execution.lostHosts) = (site.host, site.lostHosts)
    execution.omittedHosts = flow.progress.omitted
    execution.children = UInt32(flow.members.count + plan.count)
    execution.childrenOpen = UInt32(
      flow.members.count { !$0.isOver } + plan.count { !$0.hasCompleted })
    if flow.source.kind != .children { execution.startTime = time(flow.progress.began) }
    if flow.progress.stop != nil {
      (execution.cancelling, execution.cancelReason) = (true, flow.progress.cancelNote)
    }
  }

  static func fill(_ execution: inout Execution, _ end: FlowEnd, _ ended: FinishedExecution) {
    execution.children = UInt32(clamping: end.members)
    (execution.runHost, execution.lostHosts) = (end.site.host, end.site.lostHosts)
    execution.omittedHosts = end.omitted
    if end.kind != .children, end.began != .epoch {
      (execution.startTime, execution.duration) = (end.began, ended.ended - end.began)
    }
    execution.error = error(of: end, reason: ended.reason)
    execution.failedPart = end.failedPart
    if let part = end.failedPart, part.error.isEmpty || part.execution.isEmpty {
      execution.failedPart?.error = explanation(of: part)
    }
  }

  /// Explains the failure of a part that has no error message of its own.
  static func explanation(of part: FailedPart) -> String {
    let names = part.error.split(separator: " ").map { "'\($0)'" }
    let (value, writers) = (names.first ?? "", names.dropFirst().joined(separator: " and "))
    return switch part.endReason {
    case FlowReason.outputMissing where value == "'forEach'":
      "its list comes from step \(writers), which is treated as done; run that step again"
    case FlowReason.outputMissing where !writers.isEmpty:
      "it needs the value \(value), which step \(writers) has not written; run that step, or if the "
        + "value is optional, give the variable a default as in ${name:-}"
    case FlowReason.outputMissing where !value.isEmpty:
      "the source of its input \(value) has no value; correct the path in the step's inputs"
    case FlowReason.outputAmbiguous where names.count > 2:
      "steps \(writers) write different values to the output \(value), and neither needs the other; "
        + "use two names, or choose one in the step's inputs, as in outputs.STEP.NAME"
    case FlowReason.outputAmbiguous:
      "step \(writers) returns no single value for the output \(value): its parallel steps write "
        + "different ones, or the value exceeds \(StepOutput.maxReturnedBytes >> 10) KiB"
    case FlowReason.outputRenamed:
      "its command uses \(value), but a name with capital letters reaches another job only with the "
        + "prefix CARILLON_INPUT_; write the name in lower case, or use that prefix"
    case FlowReason.noWorkspace:
      "its command uses $CARILLON_WORKSPACE, but the step leaves the run's host; remove its 'on' or "
        + "'spread', or copy the files in an earlier step"
    case FlowReason.stepNotPermitted where !value.isEmpty:
      "the sender of the event may not choose the parameter \(value) of job '\(part.job)'; declare "
        + "that parameter in the listener, or set it in the step's payload"
    case FlowReason.jobUnavailable: "job '\(part.job)' does not exist"
    case FlowReason.stepNotPermitted:
      """
      whoever defined the step or chose its values may not run job '\(part.job)': grant that person \
      the operator role for the job, or change the flow
      """
    case FlowReason.outputMissing:
      "its condition compares an output or a result that was not written, has several lines or is not a "
        + "number, or the result of a step with parts; correct the name or the value, or test an "
        + "optional one with 'outputs.STEP.NAME:*' or 'results.STEP.PATH:*'"
    case FlowReason.outputDenied:
      "an output of another job may not set a parameter of job '\(part.job)'; set the value "
        + "in the step's payload, or name the output in the step's inputs"
    case FlowReason.notAList: "the value that it fans out over is not a JSON list"
    case FlowReason.listTooLong:
      """
      the list that it fans out over exceeds flow_width, \(FanOutList.maxItemBytes >> 10) KiB for one \
      item, or the size limit of a flow
      """
    case FlowReason.hostAway: "the host stayed offline"
    case FlowReason.hostUnsuitable:
      "the host cannot run this job: check the job's placement, queue, user and module, or let a step "
        + "leave its run's host with 'on' or 'spread'. An SSH host runs only commands without a "
        + "launcher, sandbox, workspace or resource limits"
    case FlowReason.noHosts, FlowReason.tooLarge:
      error(of: FlowEnd(Flow(source: .init())), reason: part.endReason)
    case "REFUSED": "its approval was rejected"
    case "APPROVAL_EXPIRED": "nobody approved it in time"
    default: ""
    }
  }

  static func error(of end: FlowEnd, reason: String) -> String {
    switch reason {
    case FlowReason.noHosts: return "too few hosts have a worker that matches and runs the job"
    case FlowReason.tooLarge:
      return
        "the flow exceeds flow_width, flow_depth, \(FlowSize.max.members) members in all, or the "
        + "memory for flows"
    case FlowReason.childFailed, FlowReason.stopped, FlowReason.cleanupFailed:
      let names = list(end.failed + end.away.map { "\($0) (away)" }, of: end.failures)
      // A step without an execution has no other place for its error.
      let cause = end.failedPart.flatMap { $0.execution.isEmpty ? "; \(stopped($0))" : nil }
      // The count omits the members that were skipped or cancelled because of a failure.
      let verb = end.failedPart?.state == .cancelled ? "failed or got cancelled" : "failed"
      return "\(end.failures) of \(end.members) \(end.kind) \(verb): \(names)"
        + (reason == FlowReason.stopped ? "; no further wave began" : "") + (cause ?? "")
    default: return end.failedPart.map(stopped) ?? ""
    }
  }

  private static func stopped(_ part: FailedPart) -> String {
    "step '\(part.path)' cannot run, because \(explanation(of: part))"
  }

  private static func list(_ names: [String], of count: Int) -> String {
    names.joined(separator: ", ") + (count > names.count ? " and \(count - names.count) more" : "")
  }

  private static func list(_ members: [FlowMember]) -> String {
    list(members.prefix(5).map(\.label), of: members.count)
  }

  /// Returns whether a flow is paused itself, or has only open members that the same job holds back.
  private static func isStalled(_ flow: Flow, by job: Int32, _ machine: StateMachine) -> Bool {
    if flow.progress.pausedBy != .none { return true }
    let open = flow.members.lazy.filter { $0.status == .open }
    return !open.isEmpty
      && open.allSatisfy { member in
        guard let slot = machine.executions.slot(of: member.execution) else { return false }
        if let inner = machine.flows[member.execution], machine.hasBegunFlow(member.execution) {
          return isStalled(inner, by: job, machine)
        }
        return machine.executions[slot].job == job && machine.executions[slot].phase == .waiting
      }
  }

  private static func waiting(pausedBy job: Int32, _ machine: StateMachine) -> Waiting {
    let name = machine.jobs[job: job].name
    func paused(_ reason: Waiting.Reason, _ cause: String, _ on: String, _ subject: Waiting.Subject)
      -> Waiting
    {
      Waiting(
        reason: reason, detail: "the run is paused while \(cause)", on: [on], subject: subject)
    }
    if machine.jobs[job: job].deletion == .moduleDisabled {
      let module = machine.moduleName(of: job)
      return paused(.jobDisabled, "module '\(module)' is disabled", module, .module)
    }
    return Admission.waitReason(ofJob: job, in: machine.jobs) == .frozen
      ? paused(.frozen, "job '\(name)' is frozen", name, .unspecified)
      : paused(.jobDisabled, "job '\(name)' is disabled", name, .job)
  }

  /// Returns why an execution in a flow is waiting, or nil if it is a parent that waits for a
  /// reason unrelated to flows.
  static func waitingInFlow(_ machine: StateMachine, _ slot: Int32) -> Waiting? {
    let live = machine.executions[slot]
    guard !live.blocks.contains(.needs), let flow = machine.flows[live.id] else {
      let parent = text(live.options.flow?.parent ?? .none)
      return Waiting(
        reason: .parents, detail: "parent execution \(parent) has not started yet", on: [parent]
      )
    }
    if live.notBefore > machine.time { return waiting(until: live.notBefore) }
    if let paused = machine.pausedParent(of: live.id),
      isStalled(flow, by: machine.executions[paused].job, machine)
    {
      return waiting(pausedBy: machine.executions[paused].job, machine)
    }
    if flow.source.isHostRun, machine.isHostAway(of: live.id) {
      let host = flow.source.options.targetHost
      let why =
        machine.hosts.maintenance[host] == nil
        ? "has no worker that can run the steps" : "is in maintenance"
      return Waiting(reason: .noWorker, detail: "host '\(host)' \(why)")
    }
    if !machine.hasBegunFlow(live.id), flow.source.kind != .children,
      let reason = machine.waitReasonByRules(ofFlow: slot)
    {
      guard reason == .jobLimit else { return nil }
      let job = machine.jobs[job: live.job].name
      return Waiting(
        reason: .jobLimit,
        detail: "job '\(job)' is at its limit of concurrent flows",
        on: [job])
    }
    if flow.progress.stage == .queued, let waiting = machine.waitingAtGate(ofRun: slot) {
      return waiting
    }
    let open = flow.members.filter { $0.status == .open }
    var waiting = Waiting(reason: .children, on: open.prefix(10).map(\.execution.text))
    guard let last = flow.members.last else {
      waiting.detail = "the \(flow.source.kind) of this execution are about to start"
      return waiting
    }
    var parts = [
      "\(flow.members.count(where: \.isOver)) of \(flow.members.count) \(flow.source.kind) ended"
    ]
    if flow.progress.waveStart > machine.time {
      waiting.untilTime = flow.progress.waveStart
      let next =
        flow.source.kind == .steps
        ? "retry \(flow.progress.retries)" : "wave \(flow.progress.wave) of \(last.wave)"
      parts.append("\(next) starts after a pause")
    } else if !open.isEmpty, flow.source.kind != .children {
      let wave = last.wave > 1 ? "wave \(flow.progress.wave) of \(last.wave) is waiting" : "waiting"
      parts.append("\(wave) for \(list(open))")
    }
    let away = flow.members.filter { !$0.isOver && $0.awaySince != .epoch }
    if !away.isEmpty {
      parts.append(flow.source.kind == .hosts ? "hosts away: \(list(away))" : "the host is away")
    }
    waiting.detail = parts.joined(separator: "; ")
    return waiting
  }
}
