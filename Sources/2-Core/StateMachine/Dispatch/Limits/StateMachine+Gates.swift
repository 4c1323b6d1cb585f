import Messages
import Units

/// Takes units from gates and returns them, and hides executions that wait at a closed gate from
/// dispatch.
extension StateMachine {
  // MARK: Waiting

  @inline(__always)
  mutating func makeReady(_ live: LiveExecution, at slot: Int32) {
    executions[slot].isReady = true
    let item = ReadyQueue.Item(
      due: live.due, id: live.id, slot: slot, priority: live.priority, hasKeys: live.hasKeys,
      isSuspect: live.isSuspect)
    jobs.makeReady(live.version, in: live.queue, to: .init(live), item, priority: live.priority)
    if item.hasKeys { enterLanes(live, item) }
  }

  private mutating func enterLanes(_ live: LiveExecution, _ item: ReadyQueue.Item) {
    guard let group = jobs.group(of: live) else { return }
    var path: [(GateID, LaneTree.WaitingList)] = []
    for gate in keyGates(of: live) {
      let owner = gate.id.kind == .fairnessKey ? live.queue : live.job
      path.append((gate.id, LaneTree.WaitingList(owner: owner, obstacle: obstacle(at: gate))))
    }
    let step = shareStep(of: live)
    gates.lanes.insert(item, in: group, path: path, step: step)
    listChangedRoots()
  }

  @inline(__always)
  mutating func removeReady(_ before: LiveExecution) {
    if before.hasKeys {
      gates.lanes.remove(before.id)
      listChangedRoots()
    }
    jobs.removeReady(
      before.version, in: before.queue, to: .init(before), priority: before.priority, executions)
  }

  mutating func countWaiting(_ live: LiveExecution, _ change: Int) {
    guard let limits = live.options.limits else { return }
    if let key = limits.fairnessKey {
      let gate = fairnessGate(key, in: live.queue)
      GateTable.add(change, to: &gates.waiting[gate])
    }
    guard !limits.pools.isEmpty else { return }
    GateTable.add(change, to: &gates.claimSets[limits.pools])
    jobs.countClaims(limits.pools, of: live.job, change)
  }

  // MARK: Running

  mutating func chargeShare(of live: LiveExecution) {
    guard live.hasKeys else { return }
    let step = shareStep(of: live)
    gates.lanes.charge(live.id, step: step)
  }

  /// Takes permits, units and keys for an execution that has just started.
  mutating func passGates(_ slot: Int32, _ output: inout ApplyOutput) {
    for gate in allGates(of: slot) {
      guard let rate = gate.rate, !mutations.contains(.keepsPermits) else { continue }
      let owner = gate.id.kind == .queue ? gate.name : ""
      gates.buckets.change(gate.id, owner: owner, at: time, &output) { [time] in
        $0.take(rate, at: time)
      }
      refresh(gate: gate.id)
    }
    var limits = executions[slot].options.limits ?? LimitOptions()
    let claims = poolClaims(of: slot)
    if claims != limits.taken {
      limits.taken = claims
      executions[slot].options.limits = limits
    }
    countRunning(executions[slot], 1)
    if executions[slot].options.hasRunShare { exemptFromWindows(after: slot, &output) }
  }

  mutating func countRunning(_ live: LiveExecution, _ change: Int) {
    guard let limits = live.options.limits, !mutations.contains(.takesNoUnits) else { return }
    for gate in keyGates(of: live) where gate.id.kind != .rateKey && gate.id.kind != .runKey {
      GateTable.add(change, to: &gates.running[gate.id])
      refresh(gate: gate.id)
    }
    if !limits.pools.isEmpty { GateTable.add(change, to: &gates.claimSets[limits.pools]) }
    guard !limits.taken.isEmpty else { return }
    // Flows are loaded after executions, so `finishLoadingLimits` counts the borrowed units.
    let lender = live.share.lender
    if lender == .none || !flows.isEmpty {
      countUnits(limits.taken, of: live.id, from: lender, change)
    }
  }

  /// - Parameter lender: the run from which `id` borrows, or `id` itself if it is a run.
  mutating func countUnits(
    _ claims: [PoolClaim], of id: RecordID, from lender: RecordID, _ change: Int
  ) {
    let runs = lender == .none ? [] : lenders(from: lender)
    for claim in claims {
      let (wasFull, units) = (isFull(pool: claim.pool), change * Int(claim.units))
      var use = gates.pools.removeValue(forKey: claim.pool) ?? GateTable.PoolUse()
      use.inUse += gates.loans.take(units, of: claim.pool, in: runs, isHeld: lender == id)
      if lender == id { use.heldByRuns += units }
      if change > 0 { use.holders.insert(id) } else { use.holders.remove(id) }
      if use.inUse > 0 { gates.pools[claim.pool] = use }
      if isFull(pool: claim.pool) != wasFull { poolChanged(claim.pool) }
    }
  }

  /// A pool from which runs hold units is never full, because their parts can borrow those units.
  private func isFull(pool: String) -> Bool {
    obstacle(at: poolGate(PoolClaim(pool: pool, units: 1))) != nil
      && (flows.isEmpty || gates.pools[pool]?.heldByRuns ?? 0 == 0)
  }

  // MARK: Opening and closing

  mutating func advanceGates(_ output: inout ApplyOutput) {
    guard !gates.buckets.isEmpty else { return }
    while let gate = gates.buckets.takeOpened(at: time) { refresh(gate: gate) }
    gates.buckets.removeEnded(at: time, limit: 10 * StateMachine.endsPerEntry, &output)
  }

  mutating func refresh(gate: GateID) {
    switch gate.kind {
    case .job: if let job = jobs.slot(of: RecordID(gate.owner)) { refreshGate(ofJob: job) }
    case .queue:
      if let queue = queues.slot(named: gates.buckets[gate]?.owner ?? "") {
        refreshGate(ofQueue: queue)
      }
    case .pool: poolChanged(gates.buckets[gate]?.owner ?? "")
    case .concurrencyKey, .runKey, .rateKey, .fairnessKey, nil:
      if !flows.isEmpty { flows.reopenLines(of: RecordID(gate.owner), key: gate.key) }
      guard let owner = gates.lanes.lists[gate]?.owner else { return }
      let obstacle = obstacle(at: keyGate(gate, owner: owner))
      gates.lanes.set(obstacle, at: gate)
      listChangedRoots()
    }
  }

  /// Updates the job's `isGated`. A job stays visible to dispatch while at least one of its pools
  /// is not full, so that it can reserve units of that pool.
  private mutating func refreshGate(ofJob job: Int32) {
    guard jobs[job: job].current >= 0 else { return }
    let claims = jobs[job: job].limits?.pools ?? []
    let gate = jobGate(job)
    var isGated = !claims.isEmpty
    for claim in claims where !isFull(pool: claim.pool) { isGated = false }
    if obstacle(at: gate) != nil { isGated = true }
    if isGated != jobs[job: job].isGated { jobs[job: job].isGated = isGated }
  }

  private mutating func refreshGate(ofQueue queue: Int32) {
    let isGated = obstacle(at: queueGate(queue)) != nil
    queues[queue].isGated = isGated
  }

  private mutating func listChangedRoots() {
    for root in gates.lanes.changedRoots {
      jobs.setOpen(root.isOpen, priority: root.priority, in: root.group)
    }
    gates.lanes.changedRoots.removeAll(keepingCapacity: true)
  }

  // MARK: Changed limits

  mutating func poolChanged(_ name: String) {
    for job in jobs.claimants(of: name) { refreshGate(ofJob: job) }
  }

  mutating func queueLimitsChanged(_ queue: Int32) {
    refreshGate(ofQueue: queue)
    refreshKeys(of: [queueGate(queue).id.owner])
  }

  mutating func applyChangedLimits() {
    guard !jobs.changedLimits.isEmpty else { return }
    let changed = jobs.changedLimits
    jobs.changedLimits = []
    for change in changed { refreshGate(ofJob: change.job) }
    for change in changed where change.ofKeys { flows.reopenLines(of: jobs[job: change.job].id) }
    recountUncreatedKeys()
    let owners = Set(changed.filter(\.ofKeys).map { jobs[job: $0.job].id.rawValue })
    if !owners.isEmpty { refreshKeys(of: owners) }
  }

  /// O(keys with ready executions).
  private mutating func refreshKeys(of owners: Set<UInt64>) {
    for gate in gates.lanes.lists.keys(where: { owners.contains($0.owner) }).sorted() {
      refresh(gate: gate)
    }
  }

  mutating func finishLoadingLimits() {
    jobs.changedLimits = []
    for (id, flow) in flows.all {
      countHeld(by: id, 1)
      for slot in flow.members.compactMap({ executions.slot(of: $0.execution) }) {
        let part = executions[slot]
        guard part.phase == .running, part.share.lender != .none else { continue }
        countUnits(part.options.limits?.taken ?? [], of: part.id, from: part.share.lender, 1)
      }
    }
    _ = nextQueuedFlow(of: flows.jobsWithLines)
    for job in jobs.order { refreshGate(ofJob: job) }
    for queue in queues.queues.indices { refreshGate(ofQueue: Int32(queue)) }
  }
}
