import Messages
import Units

/// The state of all gates. Only `buckets` is stored; the rest follows from the live executions.
struct GateTable: Sendable {
  struct PoolUse: Sendable {
    var inUse = 0
    var holders: Set<RecordID> = []
  }

  /// Each set of claims is a group that every round of matching visits.
  static let maxClaimSets = 1_000

  var buckets = BucketTable()
  var lanes = LaneTree()
  /// By concurrency or fairness key.
  var running = PartitionedDictionary<GateID, Int>()
  /// By fairness key.
  var waiting = PartitionedDictionary<GateID, Int>()
  /// By fairness key: what pending batches will still create.
  var uncreated: [GateID: Int] = [:]
  var pools: [String: PoolUse] = [:]
  /// How many live or uncreated executions have each set of claims of their own.
  var claimSets: [[PoolClaim]: Int] = [:]

  static func add(_ change: Int, to count: inout Int?) {
    let sum = (count ?? 0) + change
    count = sum == 0 ? nil : sum
  }
}

/// Which gates an execution has to pass, and whether they are open. These depend on stored state alone,
/// so apply decides by them.
extension StateMachine {
  /// False for most executions, which then skip all the rest.
  @inline(__always)
  func hasGates(_ slot: Int32) -> Bool {
    let queue = executions[slot].queue
    return hasGatesBesideQueue(slot) || queues[queue].isGated || queues[queue].rate != nil
  }

  @inline(__always)
  func hasGatesBesideQueue(_ slot: Int32) -> Bool {
    let job = Int(executions[slot].job)
    return !executions[slot].options.isEmpty || jobs.jobs[job].limits != nil
      || jobs.jobs[job].isGated
  }

  func allGates(of slot: Int32) -> [Gate] {
    let job = executions[slot].job
    var all = [queueGate(executions[slot].queue), jobGate(job)]
    // What is older than the rate's pointer has no key, and would otherwise start all at once.
    if jobs[job: job].limits?.ratePerKey != nil, executions[slot].options.limits?.rateKey == nil {
      all.append(keyGate(GateID(.rateKey, of: jobs[job: job].id.rawValue, key: ""), owner: job))
    }
    let live = executions[slot]
    all += keyGates(of: live)
    for claim in poolClaims(of: slot) { all.append(poolGate(claim)) }
    return all
  }

  func queueGate(_ queue: Int32) -> Gate {
    let name = queues[queue].name
    return Gate(id: GateID(.queue, named: name), name: name, rate: Rate(queues[queue].rate))
  }

  func jobGate(_ job: Int32) -> Gate {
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

  /// In the order of the levels of `LaneTree`.
  func keyGates(of live: LiveExecution) -> [Gate] {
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
      found.append(keyGate(GateID(.concurrencyKey, of: job, key: key), owner: live.job, name: key))
    }
    return found
  }

  func fairnessGate(_ key: String, in queue: Int32) -> GateID {
    GateID(.fairnessKey, named: queues[queue].name, key: key)
  }

  /// - Parameter owner: the slot of its queue or job.
  func keyGate(_ id: GateID, owner: Int32, name: String = "") -> Gate {
    if id.kind == .rateKey {
      return Gate(id: id, name: name, rate: jobs[job: owner].limits?.ratePerKey)
    }
    let limit =
      id.kind == .fairnessKey
      ? Int(queues[owner].concurrencyPerKey) : jobs[job: owner].limits?.perKey ?? 0
    return Gate(id: id, name: name, limit: limit == 0 ? .max : limit, inUse: gates.running[id] ?? 0)
  }

  /// Its job's and its own. Of two claims on one pool the larger counts.
  func poolClaims(of slot: Int32) -> [PoolClaim] {
    var claims = jobs[job: executions[slot].job].limits?.pools ?? []
    for own in executions[slot].options.limits?.pools ?? [] {
      if let index = claims.firstIndex(where: { $0.pool == own.pool }) {
        claims[index].units = max(claims[index].units, own.units)
      } else {
        claims.append(own)
      }
    }
    return claims
  }

  /// Nil if one more may pass, after `planned` units of others.
  func closure(of gate: Gate, planned: Int = 0) -> Gate.Closure? {
    let bucket = gates.buckets[gate.id] ?? Bucket()
    if bucket.heldUntil > time { return .held }
    if gate.inUse + planned + gate.units > gate.limit { return .full }
    if let rate = gate.rate, bucket.permits(of: rate, at: time) <= planned { return .rate }
    return nil
  }

  func firstClosed(of gates: [Gate]) -> (gate: Gate, closure: Gate.Closure)? {
    for gate in gates { if let closure = closure(of: gate) { return (gate, closure) } }
    return nil
  }

  /// The virtual time that one start costs the execution's fair share.
  func shareStep(of live: LiveExecution) -> UInt64 {
    let own = live.options.limits ?? LimitOptions()
    let named = queues[live.queue].weights.first { $0.key == own.fairnessKey }?.weight
    let weight = named ?? (own.weight > 0 ? own.weight : jobs[job: live.job].limits?.weight ?? 0)
    // All small weights divide this number.
    return 720_720 / UInt64(max(1, weight))
  }
}
