package import Messages
package import Units

/// The state of all gates. Only `buckets` is stored. The rest is derived from the live executions.
package struct GateTable: Sendable {
  package struct PoolUse: Sendable {
    package var inUse = 0
    /// The sum of the units that runs hold.
    var heldByRuns = 0
    package var holders: Set<RecordID> = []

    package init() {}
  }

  /// The maximum number of distinct claim sets. Each set forms a group that every round of dispatch
  /// visits.
  static let maxClaimSets = 1_000

  package var buckets = BucketTable()
  package var lanes = LaneTree()
  /// The number of running executions for each concurrency key and fairness key.
  var running = PartitionedDictionary<GateID, Int>()
  /// The number of waiting executions for each fairness key.
  var waiting = PartitionedDictionary<GateID, Int>()
  /// The number of executions that pending batches have yet to create, for each fairness key.
  var uncreated: [GateID: Int] = [:]
  package var pools: [String: PoolUse] = [:]
  package var loans = PoolLoans()
  /// The first queued run that waits for attempts to return units of each pool. Only dispatch obeys it.
  var reservations: [GateID: (priority: UInt8, id: RecordID)] = [:]
  /// The first queued flow that waits for each full pool. It is derived together with `reservations`.
  var awaited: [String: (priority: UInt8, id: RecordID)] = [:]
  /// The number of live or not yet created executions that request each set of claims.
  var claimSets: [[PoolClaim]: Int] = [:]

  static func add(_ change: Int, to count: inout Int?) {
    let sum = (count ?? 0) + change
    count = sum == 0 ? nil : sum
  }
}

/// Determines which gates an execution must pass, and whether they are open. The results depend
/// only on stored state, so apply can base decisions on them.
extension StateMachine {
  /// Returns whether any gate applies to the execution. For most executions none does, and they
  /// skip all other gate checks.
  @inline(__always)
  package func hasGates(_ slot: Int32) -> Bool {
    let queue = executions[slot].queue
    return hasGatesBesideQueue(slot) || queues[queue].isGated || queues[queue].rate != nil
  }

  @inline(__always)
  package func hasGatesBesideQueue(_ slot: Int32) -> Bool {
    let job = Int(executions[slot].job)
    return !executions[slot].options.isEmpty || jobs.jobs[job].limits != nil
      || jobs.jobs[job].isGated
  }

  package func allGates(of slot: Int32, loans: PoolLoans? = nil) -> [Gate] {
    let job = executions[slot].job
    var all = [queueGate(executions[slot].queue), jobGate(job)]
    // Executions created before the rate's key pointer was set have no key. They share one gate,
    // because otherwise they would all start at once.
    if jobs[job: job].limits?.ratePerKey != nil, executions[slot].options.limits?.rateKey == nil {
      all.append(keyGate(GateID(.rateKey, of: jobs[job: job].id.rawValue, key: ""), owner: job))
    }
    let live = executions[slot]
    all += keyGates(of: live)
    for claim in poolClaims(of: slot) {
      all.append(poolGate(claim, for: slot, loans ?? gates.loans))
    }
    return all
  }

  package func queueGate(_ queue: Int32) -> Gate {
    let name = queues[queue].name
    return Gate(id: GateID(.queue, named: name), name: name, rate: Rate(queues[queue].rate))
  }

  package func jobGate(_ job: Int32) -> Gate {
    Gate(
      id: GateID(.job, of: jobs[job: job].id.rawValue), name: jobs[job: job].name,
      rate: jobs[job: job].limits?.rate)
  }

  func poolGate(_ claim: PoolClaim) -> Gate {
    Gate(
      id: GateID(.pool, named: claim.pool), name: claim.pool,
      limit: Int(units(ofPool: claim.pool) ?? 0), inUse: gates.pools[claim.pool]?.inUse ?? 0,
      units: Int(claim.units))
  }

  /// Returns the gate for the units of a claim that the execution cannot borrow.
  func poolGate(_ claim: PoolClaim, for slot: Int32, _ loans: PoolLoans) -> Gate {
    var gate = poolGate(claim)
    let lender = executions[slot].share.lender
    if lender != .none {
      gate.units -= min(gate.units, loans.idleUnits(of: claim.pool, in: lenders(from: lender)))
    }
    return gate
  }

  /// Returns whether a claim fits once attempts have ended. A claim that waits for a run must reserve
  /// nothing, because that run may need the reserved units in order to end.
  package func mayReserve(_ gate: Gate) -> Bool {
    gate.units + (gates.pools[gate.name]?.heldByRuns ?? 0) <= gate.limit
  }

  @inline(__always)
  package func isReservedForRun(_ gate: Gate, before slot: Int32) -> Bool {
    guard !gates.reservations.isEmpty, gate.units > 0, let run = gates.reservations[gate.id] else {
      return false
    }
    return run < (executions[slot].priority, executions[slot].id)
  }

  /// Returns the gates for the execution's keys, in the order of the levels of `LaneTree`.
  package func keyGates(of live: LiveExecution) -> [Gate] {
    guard let limits = live.options.limits else { return [] }
    let job = jobs[job: live.job].id.rawValue
    var found: [Gate] = []
    if let key = limits.fairnessKey {
      found.append(keyGate(fairnessGate(key, in: live.queue), owner: live.queue, name: key))
    }
    if let key = limits.rateKey {
      found.append(keyGate(GateID(.rateKey, of: job, key: key), owner: live.job, name: key))
    }
    if let key = limits.concurrencyKey {
      let isHeldByRun = live.options.flow.map { $0.isCommandStep && $0.runHoldsLimits } == true
      let kind: GateID.Kind = isHeldByRun ? .runKey : .concurrencyKey
      found.append(keyGate(GateID(kind, of: job, key: key), owner: live.job, name: key))
    }
    return found
  }

  func fairnessGate(_ key: String, in queue: Int32) -> GateID {
    GateID(.fairnessKey, named: queues[queue].name, key: key)
  }

  /// - Parameter owner: the slot of the queue or job that the key belongs to.
  package func keyGate(_ id: GateID, owner: Int32, name: String = "") -> Gate {
    if id.kind == .runKey { return Gate(id: id, name: name) }
    if id.kind == .rateKey {
      return Gate(id: id, name: name, rate: jobs[job: owner].limits?.ratePerKey)
    }
    let limit =
      id.kind == .fairnessKey
      ? Int(queues[owner].concurrencyPerKey) : jobs[job: owner].limits?.perKey ?? 0
    return Gate(id: id, name: name, limit: limit == 0 ? .max : limit, inUse: gates.running[id] ?? 0)
  }

  /// Returns the claims of the execution and of its job. If both claim the same pool, the larger
  /// claim counts.
  package func poolClaims(of slot: Int32) -> [PoolClaim] {
    var claims = jobs[job: executions[slot].job].limits?.pools ?? []
    for own in executions[slot].options.limits?.pools ?? [] { claims.raise(to: own) }
    return claims
  }

  /// Returns why the gate is closed, or nil if one more execution may pass after others have taken
  /// `planned` units.
  package func obstacle(at gate: Gate, planned: Int = 0) -> Gate.Obstacle? {
    let bucket = gates.buckets[gate.id] ?? Bucket()
    if bucket.heldUntil > time { return .held }
    if gate.inUse + planned + gate.units > gate.limit, gate.units > 0 { return .full }
    if let rate = gate.rate, bucket.permits(of: rate, at: time) <= planned { return .rate }
    return nil
  }

  package func firstClosed(of gates: [Gate]) -> (gate: Gate, obstacle: Gate.Obstacle)? {
    for gate in gates { if let obstacle = obstacle(at: gate) { return (gate, obstacle) } }
    return nil
  }

  /// Returns the virtual time that one start adds to the execution's fair share.
  package func shareStep(of live: LiveExecution) -> UInt64 {
    let own = live.options.limits ?? LimitOptions()
    let named = queues[live.queue].weights.first { $0.key == own.fairnessKey }?.weight
    let weight = named ?? (own.weight > 0 ? own.weight : jobs[job: live.job].limits?.weight ?? 0)
    // This number is divisible by all small weights.
    return 720_720 / UInt64(max(1, weight))
  }
}
