import Messages
import StateMachine
import Units

struct PoolUsage {
  var inUse = 0
  var reserved = 0
  /// The number of ready executions that claim the pool, plus the queued runs of such jobs.
  var waiting = 0
  /// The oldest 100 executions that hold units of the pool.
  var holders: [RecordID] = []
}

extension Gate.Obstacle {
  func reason(at kind: GateID.Kind?) -> Waiting.Reason {
    switch self {
    case .full: kind == .pool ? .pool : .keyLimit
    case .rate: .rate
    case .held: .held
    }
  }
}

/// Describes gates to users: wait reasons and pool usage.
extension StateMachine {
  /// Returns the wait reason of a ready execution that a gate holds back, or nil if no gate does.
  func waitingAtGate(_ slot: Int32) -> Waiting? {
    let all = allGates(of: slot)
    guard let (gate, obstacle) = firstClosed(of: all) else {
      return all.lazy.filter { $0.id.kind == .pool }.compactMap { waitingBehindLarger(slot, $0) }
        .first
    }
    return waiting(slot, at: gate, obstacle)
  }

  /// Returns the wait reason of a queued flow that its key or a pool holds back.
  func waitingAtGate(ofRun slot: Int32) -> Waiting? {
    let wanted = limits(ofRun: slot)
    guard let gate = closedGates(ofRun: slot, wanted).first else {
      return (yieldedClaim(of: slot, wanted) ?? wanted.pools.first).map {
        waiting(forReserved: $0.pool)
      }
    }
    return waiting(slot, at: gate, obstacle(at: gate) ?? .full)
  }

  private func waiting(_ slot: Int32, at gate: Gate, _ obstacle: Gate.Obstacle) -> Waiting {
    let job = "job '\(jobs[job: executions[slot].job].name)'"
    let queue = "queue '\(queues[executions[slot].queue].name)'"
    let subject =
      switch gate.id.kind {
      case .job: job
      case .queue: queue
      case .pool: "pool '\(gate.name)'"
      case .fairnessKey: "key '\(gate.name)' of \(queue)"
      case .concurrencyKey, .runKey, .rateKey, nil: "key '\(gate.name)' of \(job)"
      }
    var waiting = Waiting(reason: obstacle.reason(at: gate.id.kind), on: [gate.name])
    waiting.subject =
      switch gate.id.kind {
      case .job, .concurrencyKey, .runKey, .rateKey, nil: .job
      case .queue, .fairnessKey: .queue
      case .pool: .sharedPool
      }
    let bucket = gates.buckets[gate.id] ?? Bucket()
    switch obstacle {
    case .held:
      waiting.untilTime = bucket.heldUntil
      waiting.detail = "a handler has put \(subject) on hold until \(bucket.heldUntil)"
    case .rate:
      waiting.untilTime = bucket.nextPermit
      waiting.detail =
        "\(subject) is at its rate limit; the next start is allowed at \(bucket.nextPermit)"
    case .full where gate.id.kind == .pool:
      waiting.detail =
        """
        \(subject) has too few free units (\(max(0, gate.limit - gate.inUse)) of \(gate.limit) \
        free, \(gate.units) needed)
        """
    case .full: waiting.detail = "\(subject) is at its concurrency limit (\(gate.inUse) running)"
    }
    return waiting
  }

  private func waitingBehindLarger(_ slot: Int32, _ gate: Gate) -> Waiting? {
    let priority = executions[slot].priority
    let reserved = reservedUnits(of: gate.name, priority: priority)
    return obstacle(at: gate, planned: reserved) != nil || isReservedForRun(gate, before: slot)
      ? waiting(forReserved: gate.name) : nil
  }

  private func waiting(forReserved pool: String) -> Waiting {
    Waiting(
      reason: .pool,
      detail:
        "the free units of pool '\(pool)' are reserved for an execution that needs more units",
      on: [pool], subject: .sharedPool)
  }

  func usage(ofPool pool: String) -> PoolUsage {
    let use = gates.pools[pool] ?? GateTable.PoolUse()
    let free = max(0, Int(units(ofPool: pool) ?? 0) - use.inUse)
    let runs = jobs.claimants(of: pool).reduce(0) { count, job in
      let isClaimed = jobs[job: job].limits?.pools.contains { $0.pool == pool } == true
      return isClaimed ? count + flows.queuedCount(of: jobs[job: job].id) : count
    }
    return PoolUsage(
      inUse: use.inUse, reserved: free == 0 ? 0 : min(free, reservedUnits(of: pool, priority: 9)),
      waiting: heads(claiming: pool).reduce(runs) { $0 + $1.count },
      holders: Array(use.holders.sorted().prefix(100)))
  }

  /// Returns the largest claim, at this priority or a higher one, that is held back only by pools.
  private func reservedUnits(of pool: String, priority: UInt8) -> Int {
    var (largest, work) = (0, 0)
    for head in heads(claiming: pool)
    where head.units > largest && executions[head.slot].priority <= priority {
      guard let (gate, obstacle) = firstClosed(of: allGates(of: head.slot)), gate.id.kind == .pool,
        obstacle == .full, mayReserve(gate), Admission.waitReason(of: head.slot, in: self) == nil,
        Admission.hasWorker(for: head.slot, in: self, work: &work)
      else { continue }
      largest = head.units
    }
    return largest
  }

  /// Returns the first ready execution of each group that claims the pool.
  private func heads(claiming pool: String) -> [(slot: Int32, units: Int, count: Int)] {
    let versions = jobs.claimants(of: pool).flatMap { jobs[job: $0].versions }
    return versions.flatMap { jobs[version: $0].allGroups }.compactMap { group in
      guard let slot = jobs.ready[group: group].items.first?.slot,
        let claim = poolClaims(of: slot).first(where: { $0.pool == pool })
      else { return nil }
      return (slot, Int(claim.units), jobs.ready[group: group].items.count)
    }
  }
}
