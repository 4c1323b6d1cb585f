import Definitions
package import Messages
package import Units

/// Decides when a flow begins, and pauses it while its job is disabled or frozen.
extension StateMachine {
  private static let maxBeginsPerEntry = 100

  mutating func beginIfAllowed(_ slot: Int32, _ source: Flow.Source, _ output: inout ApplyOutput) {
    let live = executions[slot]
    if live.blocks != .children || live.notBefore > time {
      flows.update(live.id, &output) { $0.stage = .waiting }
      if live.blocks == .children { flows.wake(live.id, at: live.notBefore, &output) }
    } else if limits(ofRun: slot) != HeldLimits() {
      queueFlow(slot, &output)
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
      queueFlow(slot, &output)
    } else {
      beginFlow(live.id, &output)
    }
  }

  /// Puts a flow into its line. A flow that must wait for its key or its host steps aside, so that it
  /// holds back no other flow.
  mutating func queueFlow(_ slot: Int32, _ output: inout ApplyOutput) {
    let live = executions[slot]
    if isHostAway(of: live.id) {
      return flows.update(live.id, &output) { ($0.stage, $0.line) = (.waiting, FlowLine()) }
    }
    var line = FlowLine(priority: live.priority, queue: queues[live.queue].name)
    if let options = live.options.flow {
      var record = RecordWriter()
      record.numbers([options.share.lender.rawValue, jobs[version: live.version].number])
      record.claims(live.options.limits?.pools ?? [])
      for flag in [options.share.ignoresWindows, options.parent == .none, options.host.isEmpty] {
        record.flag(flag)
      }
      line.variant = Hash128(of: record.bytes).low | 1
      line.key = fullGate(ofKey: limits(ofRun: slot).key, job: live.job)?.id.key ?? 0
    }
    flows.update(live.id, &output) { ($0.stage, $0.line) = (.queued, line) }
  }

  /// Returns whether the flow was added as a child somewhere inside a flow of steps that has a
  /// concurrency limit. Such a flow bypasses its own job's limit and queue, because the flows that
  /// fill the limit may be waiting for it. Steps alone cannot form such a cycle.
  /// - Parameter countsKeys: whether a concurrency key that a flow holds counts as such a limit.
  func isAddedBelowLimit(_ id: RecordID, countsKeys: Bool = false) -> Bool {
    var (parent, isAdded) = (flows[id]?.source.options.parent ?? .none, false)
    while let source = flows[parent]?.source {
      if countsKeys, isAdded, flows[parent]?.progress.held.key != 0 { return true }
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
    if let reason = Admission.waitReason(of: slot, in: self), reason.stopsFlows { return reason }
    // The steps of a host are a part of a run that has already been counted.
    if executions[slot].options.flow?.host.isEmpty == false { return nil }
    return isAtFlowLimit(executions[slot].job) ? .jobLimit : nil
  }

  /// Returns whether a job has as many begun flows of steps as its concurrency limit allows.
  func isAtFlowLimit(_ job: Int32) -> Bool {
    let limit = Int(jobs[version: jobs[job: job].current].definition.concurrency)
    return limit > 0 && flows.running[jobs[job: job].id] ?? 0 >= limit
  }

  /// Begins queued flows by priority and then by age, checking only the first flow of each line. A
  /// flow that begins becomes due, which guarantees another entry for the remaining ones.
  mutating func beginQueuedFlows(_ output: inout ApplyOutput) {
    if !gates.reservations.isEmpty { gates.reservations = [:] }
    guard Admission.waitReason(ofAllIn: self) == nil else { return }
    for change in jobs.changedLimits where change.ofKeys {
      flows.reopenLines(of: jobs[job: change.job].id)
    }
    var left = StateMachine.maxBeginsPerEntry
    // Jobs that share a pool must be ordered together.
    let waiting = flows.jobsWithLines
    for group in version.follows(settled: .wholeRuns) ? [waiting] : waiting.map({ [$0] }) {
      while left > 0, let (slot, stepsAside) = nextQueuedFlow(of: group) {
        let id = executions[slot].id
        if stepsAside { queueFlowByRules(slot, &output) } else { beginFlow(id, &output) }
        left -= 1
        if left == 0 { flows.wake(id, at: time, &output) }
      }
    }
  }

  /// Returns the first queued flow that can begin or must step aside, and updates the reservations.
  mutating func nextQueuedFlow(of jobIDs: [RecordID]) -> (slot: Int32, stepsAside: Bool)? {
    var heads: [(priority: UInt8, id: RecordID)] = []
    for id in jobIDs {
      for key in flows.openKeys[id] ?? [] {
        if key != 0, let job = jobs.slot(of: id), fullGate(ofKey: key, job: job) != nil {
          flows.openKeys[id]?.remove(key)
        } else {
          heads += flows.firstInLines(of: id, key: key)
        }
      }
    }
    (gates.reservations, gates.awaited) = ([:], [:])
    for head in heads.sorted(by: { $0 < $1 }) where mayBegin(head.id) {
      guard let slot = executions.slot(of: head.id) else { continue }
      let wanted = limits(ofRun: slot)
      let closed = closedGates(ofRun: slot, wanted)
      if closed.contains(where: { $0.id.kind != .pool }) || isHostAway(of: head.id) {
        return (slot, true)
      }
      if closed.isEmpty {
        // A nested flow yields to nobody, because those ahead of it may be waiting for its run.
        if executions[slot].options.isChild || yieldedClaim(of: slot, wanted) == nil {
          return (slot, false)
        }
      } else if closed.allSatisfy({ obstacle(at: $0) == .full }) {
        gates.awaited.merge(closed.map { ($0.name, head) }) { first, _ in first }
        guard closed.allSatisfy({ mayReserve($0) }) else { continue }
        gates.reservations.merge(closed.map { ($0.id, head) }) { first, _ in first }
      }
    }
    return nil
  }

  /// Returns the first claim of a queued flow whose free units are left to work that is ahead of it.
  package func yieldedClaim(of slot: Int32, _ wanted: HeldLimits) -> PoolClaim? {
    let id = executions[slot].id
    let rank = (flows[id]?.progress.line.priority ?? 0, id)
    return wanted.pools.first {
      gates.awaited[$0.pool] ?? rank < rank || isNeeded($0, before: slot)
    }
  }

  /// Returns whether an execution that is ahead of a flow needs the units that the flow would take. Flows
  /// begin before the leader can grant anything, so they would otherwise always win.
  private func isNeeded(_ claim: PoolClaim, before slot: Int32) -> Bool {
    let (pool, rank) = (poolGate(claim), (executions[slot].priority, executions[slot].id))
    return jobs.claimants(of: claim.pool).flatMap { firstInLines(of: $0) }.contains { other in
      guard (executions[other].priority, executions[other].id) < rank else { return false }
      let closed = allGates(of: other).filter {
        obstacle(at: $0, planned: $0.id == pool.id ? pool.units : 0) != nil
      }
      return closed.map(\.id) == [pool.id] && Admission.waitReason(of: other, in: self) == nil
        && !Admission.workers(for: other, in: self).free.isEmpty
    }
  }

  private func mayBegin(_ id: RecordID) -> Bool {
    guard let slot = executions.slot(of: id) else { return false }
    return executions[slot].blocks == .children && waitReasonByRules(ofFlow: slot) == nil
  }

  mutating func beginFlow(_ id: RecordID, _ output: inout ApplyOutput) {
    flows.update(id, &output) { [time] in
      ($0.stage, $0.wake, $0.line) = (.running, min($0.wake, time), FlowLine())
      if $0.began == .epoch { $0.began = time }
    }
    guard let kind = flows[id]?.source.kind, let slot = executions.slot(of: id) else { return }
    fixRun(slot, &output)
    guard kind != .children else { return }
    hold(limits(ofRun: slot), for: id, &output)
    // Such a parent never runs on a worker, so the beginning of its flow counts as its start.
    if executions[slot].startBy != .epoch { changeWaiting(slot, &output) { $0.startBy = .epoch } }
    guard flows[id]?.source.countsAsRun == true else { return }
    jobs[job: executions[slot].job].counts.lastStarted = time
    touch(executions[slot].job)
  }

  // MARK: Pausing

  /// Returns the parent, at this level or above, whose job is disabled or frozen. While there is
  /// one, the flow starts no further step or wave.
  package func pausedParent(of id: RecordID) -> Int32? {
    guard version.follows(settled: .pausesStopFlows) else { return nil }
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
  package var stopsFlows: Bool {
    switch self {
    case .notBefore, .held, .frozen, .window, .queuePaused, .jobDisabled, .jobOutOfService: true
    default: false
    }
  }
}
