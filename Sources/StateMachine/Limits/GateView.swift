import Messages
import Units

struct PoolUsage {
  var inUse = 0
  var reserved = 0
  /// Ready executions with a claim on it.
  var waiting = 0
  /// The oldest hundred.
  var holders: [RecordID] = []
}

extension Gate.Closure {
  func reason(at kind: GateID.Kind?) -> Waiting.Reason {
    switch self {
    case .full: kind == .pool ? .pool : .keyLimit
    case .rate: .rate
    case .held: .held
    }
  }
}

/// What users see of gates.
extension StateMachine {
  /// Nil if no gate keeps a ready execution back.
  func waitingAtGate(_ slot: Int32) -> Waiting? {
    let all = allGates(of: slot)
    guard let (gate, closure) = firstClosed(of: all) else {
      return all.lazy.filter { $0.id.kind == .pool }.compactMap { waitingBehindLarger(slot, $0) }
        .first
    }
    let job = "the job '\(jobs[job: executions[slot].job].name)'"
    let queue = "the queue '\(queues[executions[slot].queue].name)'"
    let subject =
      switch gate.id.kind {
      case .job: job
      case .queue: queue
      case .pool: "the pool '\(gate.name)'"
      case .fairnessKey: "the key '\(gate.name)' of \(queue)"
      case .concurrencyKey, .rateKey, nil: "the key '\(gate.name)' of \(job)"
      }
    var waiting = Waiting(reason: closure.reason(at: gate.id.kind), on: [gate.name])
    waiting.subject =
      switch gate.id.kind {
      case .job, .concurrencyKey, .rateKey, nil: .job
      case .queue, .fairnessKey: .queue
      case .pool: .sharedPool
      }
    let bucket = gates.buckets[gate.id] ?? Bucket()
    switch closure {
    case .held:
      waiting.untilTime = bucket.heldUntil
      waiting.detail = "a handler has put \(subject) on hold until \(bucket.heldUntil)"
    case .rate:
      waiting.untilTime = bucket.nextPermit
      waiting.detail = "the rate of \(subject) allows the next start at \(bucket.nextPermit)"
    case .full where gate.id.kind == .pool:
      waiting.detail =
        "\(subject) has \(max(0, gate.limit - gate.inUse)) of \(gate.limit) units free, "
        + "and this needs \(gate.units)"
    case .full: waiting.detail = "\(subject) has \(gate.inUse) running, as many as may at a time"
    }
    return waiting
  }

  private func waitingBehindLarger(_ slot: Int32, _ gate: Gate) -> Waiting? {
    let priority = executions[slot].priority
    let reserved = reservedUnits(of: gate.name, priority: priority)
    guard closure(of: gate, planned: reserved) != nil else { return nil }
    return Waiting(
      reason: .pool,
      detail: "the free units of the pool '\(gate.name)' are kept for a larger claim",
      on: [gate.name], subject: .sharedPool)
  }

  func usage(ofPool pool: String) -> PoolUsage {
    let use = gates.pools[pool] ?? GateTable.PoolUse()
    let free = max(0, Int(units(ofPool: pool) ?? 0) - use.inUse)
    return PoolUsage(
      inUse: use.inUse, reserved: free == 0 ? 0 : min(free, reservedUnits(of: pool, priority: 9)),
      waiting: heads(claiming: pool).reduce(0) { $0 + $1.count },
      holders: Array(use.holders.sorted().prefix(100)))
  }

  /// The largest claim of at least this priority that only pools keep back.
  private func reservedUnits(of pool: String, priority: UInt8) -> Int {
    var (largest, work) = (0, 0)
    for head in heads(claiming: pool)
    where head.units > largest && executions[head.slot].priority <= priority {
      guard let (gate, closure) = firstClosed(of: allGates(of: head.slot)), gate.id.kind == .pool,
        closure == .full, Admission.waitReason(of: head.slot, in: self) == nil,
        Admission.hasWorker(for: head.slot, in: self, work: &work)
      else { continue }
      largest = head.units
    }
    return largest
  }

  /// The first ready execution of each group with a claim on the pool.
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
