import Definitions
import Messages
package import Units

/// Lets a run hold its concurrency key and its pools as a whole (decision 0067).
extension StateMachine {
  /// Returns a run followed by the runs from which it borrows.
  package func lenders(from run: RecordID) -> [RecordID] {
    guard run != .none, let next = flows[run]?.source.options.share.lender else { return [] }
    return [run] + lenders(from: next)
  }

  /// Returns the limits that a flow takes when it begins.
  package func limits(ofRun slot: Int32) -> HeldLimits {
    let live = executions[slot]
    guard let source = flows[live.id]?.source, source.options.runHoldsLimits,
      source.kind == .steps || source.kind == .hosts
    else { return HeldLimits() }
    var limits = HeldLimits(pools: poolClaims(of: slot))
    if !source.isHostRun, let key = live.options.limits?.concurrencyKey {
      limits.key = GateID(source.hasSteps ? .concurrencyKey : .runKey, of: 0, key: key).key
    }
    guard !limits.pools.isEmpty else { return limits }
    // Two runs could wait for each other if they took their steps' units later. A pool that no flow
    // claims is left to the steps, because attempts always return their units.
    var (open, seen) = ([fixedDefinition(of: slot).version], Set<Int32>())
    while let outer = open.popLast() {
      for step in jobs[version: outer].definition.steps where step.runsJob {
        guard let inner = version(ofPart: step.jobName, in: live.id), seen.insert(inner).inserted
        else { continue }
        open.append(inner)
        for claim in jobs[job: jobs[version: inner].job].limits?.pools ?? []
        where jobs.claimants(of: claim.pool).contains(where: { hasFlow(job: $0) }) {
          limits.pools.raise(to: claim)
        }
      }
    }
    return limits
  }

  /// Returns the gates that keep a flow from taking its limits. The gate of its key comes first.
  package func closedGates(ofRun slot: Int32, _ limits: HeldLimits) -> [Gate] {
    guard !mutations.contains(.interleavesRuns) else { return [] }
    let pools = limits.pools.map { poolGate($0, for: slot, gates.loans) }.filter {
      obstacle(at: $0) != nil
    }
    guard var key = fullGate(ofKey: limits.key, job: executions[slot].job) else { return pools }
    key.name = executions[slot].options.limits?.concurrencyKey ?? ""
    return [key] + pools
  }

  /// Returns the gate of a `HeldLimits.key` if no further run may take that key.
  func fullGate(ofKey key: UInt64, job: Int32) -> Gate? {
    let id = GateID(owner: jobs[job: job].id.rawValue, key: key)
    guard let limit = jobs[job: job].limits?.perKey, limit > 0, let count = gates.running[id],
      count >= limit, !mutations.contains(.interleavesRuns)
    else { return nil }
    return Gate(id: id, limit: limit, inUse: count)
  }

  /// Replaces the limits that a run holds.
  mutating func hold(_ limits: HeldLimits, for id: RecordID, _ output: inout ApplyOutput) {
    guard flows[id]?.progress.held != limits else { return }
    countHeld(by: id, -1)
    flows.update(id, &output) { $0.held = limits }
    countHeld(by: id, 1)
  }

  mutating func countHeld(by id: RecordID, _ change: Int) {
    guard let held = flows[id]?.progress.held, let job = flows[id]?.source.job else { return }
    if held.key != 0 {
      let gate = GateID(owner: job.rawValue, key: held.key)
      GateTable.add(change, to: &gates.running[gate])
      refresh(gate: gate)
    }
    countUnits(held.pools, of: id, from: id, change)
  }

  // MARK: Deadlocks

  /// A limit for which a part of a run waits. `claim` is set if the limit is a pool.
  private struct Wait: Hashable {
    var gate: GateID
    var limit: Int
    var claim: PoolClaim?
    var lender = RecordID.none
  }

  /// Breaks a cycle of waits that the flow is part of: a run gives up idle pool units, and a flow that
  /// was added as a child exceeds its job's limits. The check repeats, because any edit or new child can
  /// close a cycle.
  mutating func resolveDeadlock(of id: RecordID, _ output: inout ApplyOutput) {
    guard var held = flows[id]?.progress.held else { return }
    if held.pools.isEmpty {
      guard flows[id]?.progress.stage == .queued, isAddedBelowLimit(id, countsKeys: true),
        let slot = executions.slot(of: id)
      else { return }
      if waitReason(ofFlow: slot) ?? .jobLimit == .jobLimit,
        !closedGates(ofRun: slot, limits(ofRun: slot)).contains(where: { $0.id.kind == .pool }),
        endlessWaits(from: id, includesPools: false).keys.contains(where: {
          $0 != id && top(of: $0) == top(of: id)
        })
      {
        beginFlow(id, &output)
      }
    } else if held.pools.contains(where: { gates.loans.idleUnits(of: $0.pool, in: [id]) > 0 }) {
      let wanted = endlessWaits(from: id, includesPools: true).values.joined().compactMap(
        \.claim?.pool)
      held.pools.removeAll { wanted.contains($0.pool) }
      hold(held, for: id, &output)
    }
    flows.wake(id, at: time + .seconds(10), &output)
  }

  /// Returns the waits that remain after every run that can end has ended, by run. The result is empty if
  /// the flow `id` can end, and does not depend on the order in which the sets are visited.
  private func endlessWaits(from id: RecordID, includesPools: Bool) -> [RecordID: Set<Wait>] {
    var (stuck, holders, open) = ([RecordID: Set<Wait>](), [GateID: [RecordID]](), [id])
    while let run = open.popLast() {
      guard stuck[run] == nil else { continue }
      let found = Set(waits(under: run).filter { includesPools || $0.claim == nil })
      stuck[run] = found
      for wait in found where holders[wait.gate] == nil {
        let all =
          wait.claim.map { gates.pools[$0.pool]?.holders } ?? flows.begun[RecordID(wait.gate.owner)]
        let runs: [RecordID] = (all ?? []).filter {
          wait.claim != nil || wait.gate.kind == .job
            || flows[$0]?.progress.held.key == wait.gate.key
        }
        holders[wait.gate] = runs
        open += runs
      }
    }
    func isEndless(_ wait: Wait) -> Bool {
      let runs = (holders[wait.gate] ?? []).filter { stuck[$0] != nil }
      guard let claim = wait.claim else { return runs.count >= wait.limit }
      var (loans, inUse) = (PoolLoans(), 0)
      for run in runs {
        let units = flows[run]?.progress.held.pools.first { $0.pool == claim.pool }?.units ?? 0
        inUse += loans.take(Int(units), of: claim.pool, in: lenders(from: run), isHeld: true)
      }
      let extra = loans.take(Int(claim.units), of: claim.pool, in: lenders(from: wait.lender))
      return extra > 0 && inUse + extra > wait.limit
    }
    while stuck[id] != nil {
      let left = stuck.mapValues { $0.filter(isEndless) }.filter { !$0.value.isEmpty }
      if left == stuck { return stuck }
      stuck = left
    }
    return [:]
  }

  private func waits(under id: RecordID) -> [Wait] {
    var found = (flows[id]?.members ?? []).flatMap {
      $0.status == .open ? waits(under: $0.execution) : []
    }
    let isQueued = flows[id]?.progress.stage == .queued
    guard let slot = executions.slot(of: id), executions[slot].phase == .waiting,
      isQueued || executions[slot].isReady
    else { return found }
    let (job, lender) = (executions[slot].job, executions[slot].share.lender)
    let wanted = isQueued ? limits(ofRun: slot) : HeldLimits(pools: poolClaims(of: slot))
    for gate in closedGates(ofRun: slot, wanted) {
      let claim = wanted.pools.first { gate.id.kind == .pool && $0.pool == gate.name }
      found.append(Wait(gate: gate.id, limit: gate.limit, claim: claim, lender: lender))
    }
    if isQueued, waitReasonByRules(ofFlow: slot) == .jobLimit {
      let limit = jobs[version: jobs[job: job].current].definition.concurrency
      found.append(Wait(gate: jobGate(job).id, limit: Int(limit)))
    }
    return found
  }
}
