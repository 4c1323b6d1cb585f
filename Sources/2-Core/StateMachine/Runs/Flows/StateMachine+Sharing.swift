import Definitions
import Messages
package import Units

/// Passes a run's pool units, its payload and its exemption from queue windows on to its parts.
extension StateMachine {
  func shareRun(with new: NewExecution, _ options: inout FlowOptions) {
    guard let flow = flows[options.parent] else { return }
    let above = flow.source.options
    options.share.lender = flow.progress.held.pools.isEmpty ? above.share.lender : options.parent
    let queue = new.queue ?? jobs[version: new.version ?? jobs[job: new.job].current].queue
    let scope = windowScope(of: options, in: queue)
    options.share.outlastsDrain =
      executions.slot(of: options.parent).map { executions[$0].share.outlastsDrain } ?? false
    options.share.ignoresWindows =
      isCleanupPart(options)
      || scope.flatMap { flows[$0.run]?.progress.startedIn.contains($0.key) } == true
    // A step that runs another job keeps a copy, because it may be retained for longer than the run.
    if options.isOwnPart, new.inlinePayload == nil, new.payload == flow.source.payload {
      options.payloadOwner = above.payloadOwner == .none ? options.parent : above.payloadOwner
      options.payloadBytes = new.payload.count
    }
  }

  /// Identifies the parts that ignore windows once one of them has started: all steps for one host of a
  /// target, or else the steps of a run that have the same queue and the same `on`.
  private func windowScope(of options: FlowOptions, in queue: Int32) -> (
    run: RecordID, key: UInt64
  )? {
    var (options, run, selector) = (options, RecordID.none, "")
    while let source = flows[options.parent]?.source, source.kind != .hosts {
      if source.isHostRun { return (options.parent, 0) }
      if source.kind == .steps, let parent = parentExecution(of: options.parent) {
        let steps = jobs[version: parent.version].definition.steps
        if selector.isEmpty { selector = steps.first { $0.name == options.step }?.on ?? "" }
        run = parent.id
      }
      options = source.options
    }
    return run == .none
      ? nil : (run, Hash128(of: Bytes("\(queues[queue].name) \(selector)".utf8)).low)
  }

  /// Lets the rest of a run ignore windows when its first part starts. The caller stores that part.
  mutating func exemptFromWindows(after slot: Int32, _ output: inout ApplyOutput) {
    guard let options = executions[slot].options.flow, !options.share.ignoresWindows,
      let scope = windowScope(of: options, in: executions[slot].queue)
    else { return }
    // A retry of this part joins another group.
    jobs.invalidateReady(executions[slot], at: slot)
    executions[slot].options.flow?.share.ignoresWindows = true
    flows.update(scope.run, &output) { $0.startedIn.append(scope.key) }
    var open = [scope.run]
    while let id = open.popLast() {
      open += (flows[id]?.members ?? []).filter { $0.status == .open || $0.status == .held }.map(
        \.execution)
      guard let part = executions.slot(of: id), executions[part].phase == .waiting,
        let options = executions[part].options.flow,
        let own = windowScope(of: options, in: executions[part].queue), own == scope
      else { continue }
      changeWaiting(part, &output) { $0.options.flow?.share.ignoresWindows = true }
    }
  }
}

extension ExecutionOptions {
  /// The execution whose payload record also holds the payload of this part, if there is one.
  @inline(__always)
  package var payloadOwner: RecordID? {
    isEmpty ? nil : flow.flatMap { $0.payloadOwner == .none ? nil : $0.payloadOwner }
  }
}
