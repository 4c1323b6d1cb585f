import Messages
import Units

extension Rendering {
  static func fill(_ execution: inout Execution, _ flow: Flow) {
    let plan = flow.source.options.plan
    execution.children = UInt32(flow.members.count + plan.count)
    execution.childrenOpen = UInt32(
      flow.members.count { !$0.isOver } + plan.count { !$0.hasCompleted })
    if flow.source.kind != .children { execution.startTime = time(flow.progress.began) }
  }

  static func fill(_ execution: inout Execution, _ end: FlowEnd, _ ended: FinishedExecution) {
    execution.children = UInt32(clamping: end.members)
    if end.kind != .children, end.began != .epoch {
      (execution.startTime, execution.duration) = (end.began, ended.ended - end.began)
    }
    execution.error = error(of: end, reason: ended.reason)
  }

  static func error(of end: FlowEnd, reason: String) -> String {
    switch reason {
    case FlowReason.noHosts: return "too few hosts have a worker that matches and runs the job"
    case FlowReason.tooLarge:
      return
        "the flow exceeds flow_width, flow_depth, \(FlowSize.max.members) members in all, or the "
        + "memory for flows"
    case FlowReason.childFailed, FlowReason.stopped:
      let names = list(end.failed + end.away.map { "\($0) (away)" }, of: end.failures)
      return "\(end.failures) of \(end.members) \(end.kind) did not complete: \(names)"
        + (reason == FlowReason.stopped ? "; no further wave began" : "")
    default: return ""
    }
  }

  private static func list(_ names: [String], of count: Int) -> String {
    names.joined(separator: ", ") + (count > names.count ? " and \(count - names.count) more" : "")
  }

  private static func list(_ members: [FlowMember]) -> String {
    list(members.prefix(5).map(\.label), of: members.count)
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
    if !machine.hasBegunFlow(live.id), flow.source.kind != .children,
      let reason = machine.waitReason(ofFlow: slot)
    {
      guard reason == .jobLimit else { return nil }
      let job = machine.jobs[job: live.job].name
      return Waiting(
        reason: .jobLimit,
        detail: "job '\(job)' is at its limit of concurrent flows",
        on: [job])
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
      parts.append("wave \(flow.progress.wave) of \(last.wave) starts after a pause")
    } else if !open.isEmpty, flow.source.kind != .children {
      let wave = last.wave > 1 ? "wave \(flow.progress.wave) of \(last.wave) is waiting" : "waiting"
      parts.append("\(wave) for \(list(open))")
    }
    let away = flow.members.filter { !$0.isOver && $0.awaySince != .epoch }
    if !away.isEmpty { parts.append("hosts away: \(list(away))") }
    waiting.detail = parts.joined(separator: "; ")
    return waiting
  }
}
