import Definitions
import Messages
import Units

extension StateMachine {
  /// Checks the pool claims of new executions, and the queue depth limit for each of their fairness
  /// keys.
  func checkLimits(of created: [NewExecution]) throws(Refusal) {
    var newSets: Set<[PoolClaim]> = []
    var added: [GateID: Int] = [:]
    for new in created where !new.options.isEmpty || jobs[job: new.job].limits != nil {
      if let claims = new.options.limits?.pools, !claims.isEmpty {
        try checkClaims(claims, "pools")
        if gates.claimSets[claims] == nil, newSets.insert(claims).inserted,
          gates.claimSets.count + newSets.count > GateTable.maxClaimSets
        {
          throw .gate(GateRefusal(.tooManyClaimSets, limit: UInt64(GateTable.maxClaimSets)))
        }
      }
      let queue = new.queue ?? jobs[version: jobs[job: new.job].current].queue
      let limit = queues[queue].depthPerKey
      var new = new
      if limit > 0 { addDefaults(to: &new) }
      guard limit > 0,
        let key = limitOptions(new.options.limits, job: new.job, payload: new.payload)?.fairnessKey
      else { continue }
      let gate = fairnessGate(key, in: queue)
      let known = (gates.waiting[gate] ?? 0) + (gates.uncreated[gate] ?? 0)
      let depth = (added[gate] ?? known) + 1
      added[gate] = depth
      guard depth <= limit || mayExceed(limit, waiting: known, new.job, queue) else {
        throw .gate(GateRefusal(.keyFull, name: key, queue: queues[queue].name, limit: limit))
      }
    }
  }

  /// Makes an item of a pending batch count in these checks before its execution exists.
  mutating func countUncreated(_ new: NewExecution, in queue: Int32, _ change: Int) {
    if let claims = new.options.limits?.pools, !claims.isEmpty {
      GateTable.add(change, to: &gates.claimSets[claims])
    }
    countUncreatedKey(new, in: queue, change)
  }

  /// Recounts the fairness keys of pending batches. An item gets its key from the pointer that its
  /// job has when the execution is created.
  mutating func recountUncreatedKeys() {
    gates.uncreated = [:]
    for var batch in batches {
      batch.forEachNext(batch.command.count, bytes: .max) { countUncreatedKey($0, in: $1.queue, 1) }
    }
  }

  private mutating func countUncreatedKey(_ new: NewExecution, in queue: Int32, _ change: Int) {
    guard new.options.limits != nil || jobs[job: new.job].limits?.fairnessPointer != nil,
      let key = limitOptions(new.options.limits, job: new.job, payload: new.payload)?.fairnessKey
    else { return }
    let gate = fairnessGate(key, in: queue)
    GateTable.add(change, to: &gates.uncreated[gate])
  }

  /// Returns the largest claim on a pool. `job` is empty if the claim is an execution's own.
  func maxClaim(onPool pool: String) -> (units: UInt32, job: String)? {
    var largest: (units: UInt32, job: String)?
    func consider(_ claims: [PoolClaim]?, _ job: String = "") {
      for claim in claims ?? [] where claim.pool == pool && claim.units > largest?.units ?? 0 {
        largest = (claim.units, job)
      }
    }
    for job in jobs.claimants(of: pool) {
      consider(jobs[job: job].limits?.pools, jobs[job: job].name)
    }
    // Iterating a dictionary is safe here, because the order does not affect the maximum.
    for claims in gates.claimSets.keys { consider(claims) }
    return largest
  }

  var gateLines: [String] {
    var lines = gates.running.all().map { "running \($0.key.text) \($0.value)" }
    lines += gates.waiting.all().map { "waiting \($0.key.text) \($0.value)" }
    lines += gates.uncreated.map { "uncreated \($0.key.text) \($0.value)" }
    lines += gates.pools.map { "in use \($0.key) \($0.value.inUse) \($0.value.holders.sorted())" }
    lines += gates.loans.memoryLines
    lines += gates.claimSets.map { "claims \($0.key) \($0.value)" }
    lines += gates.lanes.lists.all().map {
      "lanes \($0.key.text) \($0.value.lanes.count) \($0.value.obstacle?.rawValue ?? 0)"
    }
    lines += jobs.jobs.filter(\.isGated).map { "gated \($0.id)" }
    lines += queues.queues.filter(\.isGated).map { "gated \($0.name)" }
    return lines.sorted() + gates.buckets.memoryLines
  }
}
