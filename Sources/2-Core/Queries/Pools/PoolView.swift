import Definitions
import Messages
import StateMachine
import Units

/// Queries for pools. Every viewer sees all pools apart from those of other teams, because a pool may
/// be the reason why an execution is waiting.
extension StateMachine {
  func getPool(_ request: GetPoolRequest, _ visibility: Visibility) -> QueryStep {
    do {
      let pool = pools[try pools.find(request.pool, field: "pool")]
      guard shows(pool: pool.name, to: visibility) else {
        return .refused(.notFound(.pool, name: request.pool))
      }
      return .answer(view(of: pool, visibility).encoded())
    } catch {
      return .refused(error)
    }
  }

  func listPools(_ request: ListPoolsRequest, _ visibility: Visibility) throws(Failure) -> QueryStep
  {
    let page = try Page(
      of: "pools", request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: ["name", "creator", "labels."])
    func value(_ pool: PoolState, _ field: String) -> Filter.Value {
      switch field {
      case "name": .text(pool.name)
      case "creator": .text(pool.definition.creator)
      default: label(field, pool.definition.labels)
      }
    }
    let selected = page.select(
      pools.all.filter { shows(pool: $0.name, to: visibility) }, key: { $0.id.rawValue },
      { view(of: $0, visibility) }, value)
    return .answer(
      ListPoolsResponse(pools: selected.messages, nextPageToken: selected.token).encoded())
  }

  private func view(of state: PoolState, _ visibility: Visibility) -> Pool {
    var pool = state.message
    let usage = usage(ofPool: state.name)
    pool.unitsInUse = UInt32(clamping: usage.inUse)
    pool.unitsReserved = UInt32(clamping: usage.reserved)
    pool.waiting = UInt64(clamping: usage.waiting)
    pool.holders = usage.holders.filter { id in
      executions.slot(of: id).map { visibility.shows(job: jobs[job: executions[$0].job].id) }
        ?? false
    }.map(\.text)
    return pool
  }

  func listHolds(_ request: ListHoldsRequest, _ visibility: Visibility) throws(Failure) -> QueryStep
  {
    let page = try Page(
      of: "holds", request.pageSize, request.pageToken, request.filter, "",
      fields: ["scope", "name", "job", "queue"])
    // Pages are ordered by a hash of the id, which stays stable while other holds begin and end.
    let shown = holds.compactMap { view(of: $0, visibility) }
      .map { (key: Hash128(of: Bytes($0.id.utf8)).low | 1, hold: $0) }
      .sorted { $0.key < $1.key }
    func value(_ hold: HoldRecord, _ field: String) -> Filter.Value {
      switch field {
      case "scope": .text(hold.scope.protoName ?? "")
      case "name": .text(hold.name)
      case "job": .text(hold.job)
      default: .text(hold.queue)
      }
    }
    let selected = page.select(shown, key: { $0.key }, { $0.hold }, { value($0.hold, $1) })
    return .answer(
      ListHoldsResponse(holds: selected.messages, nextPageToken: selected.token).encoded())
  }

  /// Describes a hold. A caller who can see only the queue or the pool is not told which job placed
  /// the hold.
  func view(of hold: ActiveHold, _ visibility: Visibility) -> HoldRecord? {
    var record = HoldRecord(
      id: hold.id, scope: hold.scope, name: hold.name, startTime: hold.since, untilTime: hold.until)
    guard visibility.shows(job: jobs.slot(named: hold.job).map { jobs[job: $0].id } ?? .none) else {
      func stopsVisibleJob() -> Bool {
        jobs.order.contains {
          jobs[version: jobs[job: $0].current].definition.queue == hold.queue
            && visibility.shows(job: jobs[job: $0].id)
        }
      }
      let isShown =
        hold.scope == .pool
        ? shows(pool: hold.name, to: visibility)
        : hold.scope == .queue && (visibility.shows(queue: hold.queue) || stopsVisibleJob())
      return isShown ? record : nil
    }
    (record.execution, record.job, record.queue) = (hold.execution.text, hold.job, hold.queue)
    return record
  }
}
