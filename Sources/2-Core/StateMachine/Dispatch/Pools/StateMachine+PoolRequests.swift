import Definitions
import Messages
import Units

extension FieldTable<Pool> {
  static let pool = FieldTable([
    DefinitionField(
      "description", \.description,
      check: { text, field throws(Refusal) in try Bounds.check(text: text, field) }),
    DefinitionField(
      "units", \.units,
      check: { units, field throws(Refusal) in try LimitCheck.count(units, field, min: 1) }),
    DefinitionField(
      "labels", \.labels,
      check: { labels, field throws(Refusal) in try Bounds.check(labels: labels, field) }),
  ])
}

/// Manages pools. Every claim must name a pool that is large enough for it, so that no execution
/// waits for a pool forever.
extension StateMachine {
  package func units(ofPool name: String) -> UInt32? {
    pools.index(named: name).map { pools[$0].definition.units }
  }

  func checkClaims(_ claims: [PoolClaim], _ field: String) throws(Refusal) {
    guard !claims.isEmpty else { return }
    try LimitCheck.claims(claims, field)
    for claim in claims {
      guard let units = units(ofPool: claim.pool) else {
        throw .unknownReference(field, kind: .pool, name: claim.pool)
      }
      guard claim.units <= units else {
        throw .pool(
          PoolRefusal(.claimTooLarge, claim.pool, units: units, claim: claim.units, field: field))
      }
    }
  }

  func checkClaims(of plan: ModulePlan) throws(Refusal) {
    for job in plan.items.map(\.definition) {
      try checkClaims(job.message.pools, "manifest: the pools of '\(job.name)'")
    }
  }

  mutating func createPool(
    _ request: CreatePoolRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let given = request.pool else { throw .required("pool") }
    if let refusal = Names.refuse(given.name, "pool.name") { throw refusal }
    let base = Pool(
      name: given.name, version: 1, createTime: time, updateTime: time, creator: command.principal)
    var pool = PoolState(try merge(given, into: base, mask: []))
    try pools.checkNew(pool.name, maxCount: PoolState.maxCount)
    if !request.validateOnly {
      pool.id = entry.nextID()
      pools.insert(pool, &output)
      poolChanged(pool.name)
    }
    return answer(output) { pool.message.encoded() }
  }

  mutating func updatePool(
    _ request: UpdatePoolRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let given = request.pool else { throw .required("pool") }
    let index = try pools.find(
      given.name, field: "pool.name",
      expecting: request.expectedVersion)
    var pool = pools[index]
    pool.definition = try merge(given, into: pool.definition, mask: request.updateMask)
    let units = pool.definition.units
    if units < pools[index].definition.units, let claim = maxClaim(onPool: pool.name),
      claim.units > units
    {
      throw .pool(
        PoolRefusal(
          .poolTooSmall, pool.name, units: units, claim: claim.units, job: claim.job,
          field: "pool.units"))
    }
    if pool.encoded() != pools[index].encoded(), !request.validateOnly {
      pool.definition.version += 1
      pool.definition.updateTime = time
      pools[index] = pool
      pools.write(index, &output)
      poolChanged(pool.name)
    }
    return answer(output) { pool.message.encoded() }
  }

  mutating func deletePool(
    _ request: DeletePoolRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let index = try pools.find(request.pool, field: "pool", expecting: request.expectedVersion)
    let name = pools[index].name
    if let claim = maxClaim(onPool: name) {
      throw .pool(PoolRefusal(.claimed, name, units: 0, claim: claim.units, job: claim.job))
    }
    if !request.validateOnly {
      for hold in holds where hold.scope == .pool && hold.name == name {
        _ = releaseHold(hold.id, &output)
      }
      pools.remove(at: index, &output)
      poolChanged(name)
    }
    return .success([])
  }

  /// Returns the scope for the audit event, with the pool's name even if the request gave its id.
  func scope(pool text: String, isNew: Bool = false) -> CommandScope {
    let known = isNew ? nil : pools.index(nameOrID: text)
    let name = known.map { pools[$0].name } ?? text.prefix(bytes: Names.maximum)
    var scope = CommandScope.cluster(name)
    if let team = access.teams.owner(of: name) {
      (scope.items[0].target.team, scope.items[0].isOpenToTeam) = (team, true)
    }
    return scope
  }

  private func merge(_ given: Pool, into base: Pool, mask: [String]) throws(Refusal) -> Pool {
    let table = FieldTable.pool
    let merged = try table.merge(
      base, given, mask.isEmpty ? table.fields.map(\.path) : mask, keys: ["name"], of: .pool,
      at: version)
    try table.check(merged, "pool", at: version)
    return merged
  }
}
