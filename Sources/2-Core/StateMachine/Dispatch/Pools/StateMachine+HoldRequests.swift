import Messages
import Units

extension StateMachine {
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

  mutating func endHold(
    _ request: ReleaseHoldRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard !request.hold.isEmpty else { throw .required("hold") }
    guard let hold = activeHold(request.hold), releaseHold(hold.id, &output) else {
      throw .notFound(.hold, name: request.hold)
    }
    let shown = view(of: hold, visibility(for: command.principal)) ?? HoldRecord(id: hold.id)
    return answer(output) { shown.encoded() }
  }

  /// Releasing a hold requires the role over the job, queue or pool that is held.
  func scope(hold id: String) -> CommandScope {
    var item = CommandScope.Item(kind: .hold, name: id, target: .cluster)
    guard let hold = activeHold(id) else { return CommandScope([item]) }
    switch hold.scope {
    case .pool: return scope(pool: hold.name)
    case .queue:
      // The caller may see the hold through one of its jobs, so "not found" would be misleading.
      (item.target, item.isLookedUp) = (AccessTarget(queue: hold.queue), false)
    default: item.target = target(ofJob: hold.job)
    }
    return CommandScope(
      [item], subject: hold.scope == .key ? "\(hold.job) key=\(hold.name)" : hold.name)
  }

  private func activeHold(_ id: String) -> ActiveHold? {
    holds.first { $0.id.utf8.elementsEqual(id.utf8) }
  }

  /// Describes a hold. A caller who can see only the queue or the pool is not told which job placed
  /// the hold.
  private func view(of hold: ActiveHold, _ visibility: Visibility) -> HoldRecord? {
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
