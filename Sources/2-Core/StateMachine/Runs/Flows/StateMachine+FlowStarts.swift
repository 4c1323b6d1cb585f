import Messages
import Units

/// Decides when a flow begins, and pauses it while its job is disabled or frozen.
extension StateMachine {
  private static let maxBeginsPerEntry = 100

  mutating func beginIfAllowed(_ slot: Int32, _ source: Flow.Source, _ output: inout ApplyOutput) {
    let live = executions[slot]
    if live.blocks != .children || live.notBefore > time {
      flows.update(live.id, &output) { $0.stage = .waiting }
      if live.blocks == .children { flows.wake(live.id, at: live.notBefore, &output) }
    } else if source.kind == .items || source.isHostRun {
      // The enclosing run has had its turn. If the host is away, that run wakes this flow later.
      if !isHostAway(of: live.id) { beginFlow(live.id, &output) }
    } else if source.countsAsRun, isAddedBelowLimit(live.id) {
      flows.update(live.id, &output) { $0.stage = .waiting }
      guard waitReason(ofFlow: slot) ?? .jobLimit != .jobLimit else {
        return beginFlow(live.id, &output)
      }
      flows.wake(live.id, at: time + .seconds(5), &output)
    } else if source.kind != .children, flows.hasLine(source.job) || waitReason(ofFlow: slot) != nil
    {
      let line =
        version.follows(.flowsWaitByPriority)
        ? FlowLine(priority: live.priority, queue: queues[live.queue].name) : FlowLine()
      flows.update(live.id, &output) { ($0.stage, $0.line) = (.queued, line) }
    } else {
      beginFlow(live.id, &output)
    }
  }

  /// Returns whether the flow was added as a child somewhere inside a flow of steps that has a
  /// concurrency limit. Such a flow bypasses its own job's limit and queue, because the flows that
  /// fill the limit may be waiting for it. Steps alone cannot form such a cycle.
  private func isAddedBelowLimit(_ id: RecordID) -> Bool {
    var (parent, isAdded) = (flows[id]?.source.options.parent ?? .none, false)
    while let source = flows[parent]?.source {
      if source.countsAsRun, isAdded, let job = jobs.slot(of: source.job),
        jobs[version: jobs[job: job].current].definition.concurrency > 0
      {
        return true
      }
      (parent, isAdded) = (source.options.parent, isAdded || source.kind == .children)
    }
    return false
  }

  /// Returns why a parent of steps or hosts cannot begin. The parent occupies no worker, so limits
  /// on running executions do not apply to it. For a job with steps, the concurrency limit counts
  /// flows instead.
  func waitReason(ofFlow slot: Int32) -> Admission.WaitReason? {
    let job = executions[slot].job
    switch Admission.waitReason(of: slot, in: self) {
    case let reason? where reason.stopsFlows: return reason
    default:
      let limit = Int(jobs[version: jobs[job: job].current].definition.concurrency)
      return limit > 0 && flows.running[jobs[job: job].id] ?? 0 >= limit ? .jobLimit : nil
    }
  }

  /// Begins queued flows by priority and then by age, checking only the first flow of each line. A
  /// flow that begins becomes due, which guarantees another entry for the remaining ones.
  mutating func beginQueuedFlows(_ output: inout ApplyOutput) {
    guard Admission.waitReason(ofAllIn: self) == nil else { return }
    var left = StateMachine.maxBeginsPerEntry
    for job in flows.jobsWithLines {
      while left > 0, let id = flows.firstInLines(of: job).first(where: { mayBegin($0) }) {
        beginFlow(id, &output)
        left -= 1
      }
    }
  }

  private func mayBegin(_ id: RecordID) -> Bool {
    guard let slot = executions.slot(of: id) else { return false }
    return executions[slot].blocks == .children && waitReason(ofFlow: slot) == nil
  }

  mutating func beginFlow(_ id: RecordID, _ output: inout ApplyOutput) {
    flows.update(id, &output) { [time] in
      ($0.stage, $0.wake, $0.line) = (.running, min($0.wake, time), FlowLine())
      if $0.began == .epoch { $0.began = time }
    }
    guard let kind = flows[id]?.source.kind, let slot = executions.slot(of: id) else { return }
    fixRun(slot, &output)
    guard kind != .children else { return }
    // Such a parent never runs on a worker, so the beginning of its flow counts as its start.
    if executions[slot].startBy != .epoch { changeWaiting(slot, &output) { $0.startBy = .epoch } }
    guard flows[id]?.source.countsAsRun == true else { return }
    jobs[job: executions[slot].job].counts.lastStarted = time
    touch(executions[slot].job)
  }

  // MARK: Pausing

  /// Returns the parent, at this level or above, whose job is disabled or frozen. While there is
  /// one, the flow starts no further step or wave.
  func pausedParent(of id: RecordID) -> Int32? {
    guard version.follows(.pausesStopFlows) else { return nil }
    var id = id
    while let source = flows[id]?.source, let slot = executions.slot(of: id),
      flows[id]?.progress.stop == nil
    {
      if source.kind != .children, pausesFlows(executions[slot].job) { return slot }
      id = source.options.parent
    }
    return nil
  }

  private func pausesFlows(_ job: Int32) -> Bool {
    Admission.waitReason(ofJob: job, in: jobs)?.stopsFlows == true
  }

  /// Makes paused flows due once their jobs allow starts again.
  mutating func resumePausedFlows(_ output: inout ApplyOutput) {
    var left = StateMachine.flowWorkPerEntry
    for job in flows.paused.keys.sorted()
    where left > 0 && jobs.slot(of: job).map(pausesFlows) != true {
      for id in flows.paused[job]?.sorted().prefix(left) ?? [] {
        flows.update(id, &output) { [time] in ($0.pausedBy, $0.wake) = (.none, min($0.wake, time)) }
        left -= 1
      }
    }
  }
}

extension Admission.WaitReason {
  var stopsFlows: Bool {
    switch self {
    case .notBefore, .held, .frozen, .window, .queuePaused, .jobDisabled, .jobOutOfService: true
    default: false
    }
  }
}
