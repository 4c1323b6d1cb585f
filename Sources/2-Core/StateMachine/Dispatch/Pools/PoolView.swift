import Messages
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
}
