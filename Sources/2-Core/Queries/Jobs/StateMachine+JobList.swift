import Definitions
import Messages
import StateMachine
import Units

extension StateMachine {
  static let jobFields: [Filter.Field] = [
    .init("name", .name), "module", "queue", "handler", .init("enabled", .flag),
    .init("create_time", .time),
    "owner", "command", "user", "event", "host", .init("failing", .flag),
    .init("last_state", .oneOf(ExecutionState.allCases.filter(\.isTerminal).map(\.name))),
    "team", .init("changed_by_upgrade", .flag), .init("watched", .flag),
    "labels.",
  ]

  func value(ofJob slot: Int32, _ field: String, _ onHosts: HostFilter) -> Filter.Value {
    let current = jobs[job: slot].current
    switch field {
    case "name": return .text(jobs[job: slot].name)
    case "module": return .text(jobs[version: current].definition.module)
    case "queue": return .text(jobs[version: current].definition.queue)
    case "host": return onHosts.value(demands(ofJob: slot), in: self)
    case "owner": return .text(jobs[job: slot].owner)
    case "handler": return .text(jobs[version: current].definition.handler)
    case "command": return .text(jobs[version: current].definition.message.command)
    case "user": return .text(jobs[version: current].definition.message.user)
    case "event": return .text(jobs[version: current].definition.listenerPattern ?? "")
    case "team": return .text(access.teams.owner(of: module(ofJob: slot)) ?? "")
    case "changed_by_upgrade": return .flag(!jobs[job: slot].migration.isDisjoint(with: .changes))
    case "watched": return .flag(jobs[version: current].definition.policy.isWatched)
    case "enabled": return .flag(jobs[version: current].definition.isEnabled)
    case "create_time": return .time(jobs[job: slot].created)
    case "failing": return .flag(jobs[job: slot].counts.statistics.failingSince != nil)
    case "last_state":
      return .text(ExecutionState(rawValue: jobs[job: slot].counts.lastState)?.name ?? "")
    default: return label(field, Rendering.jobSource(self, slot).labels)
    }
  }

  func listJobs(
    _ request: ListJobsRequest, _ visibility: Visibility, runner: RunnerView? = nil, now: Instant
  ) throws(Failure) -> QueryStep {
    let page = try Page(
      of: "jobs", request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: StateMachine.jobFields,
      path: request.module + (request.enabled.map { " \($0)" } ?? ""))
    try HostFilter.check(page.filter)
    let onHosts = HostFilter(page.filter, in: self)
    let module =
      modules.index(nameOrID: request.module).map { modules.modules[$0].name } ?? request.module
    // Maps a module's name to the spelling that the filter uses, which may be the module's id.
    var spellings: [String: String] = [:]
    for term in page.filter.terms where term.field == "module" {
      guard let index = modules.index(nameOrID: term.text) else { continue }
      spellings[modules.modules[index].name] = term.text
    }
    func isShown(_ slot: Int32) -> Bool { isListed(slot, in: module, visibility) }
    func mayOnlyRun(_ slot: Int32) -> Bool { runner?.mayOnlyRun(jobs[job: slot].id) == true }
    var reader = HealthReader(at: now)
    let selected = page.select(
      jobs.order, key: { self.jobs[job: $0].id.rawValue },
      isShown: { slot in
        isShown(slot)
          && (request.enabled == nil
            || request.enabled
              == self.jobs[version: self.jobs[job: slot].current].definition.isEnabled)
      },
      storedBytes: { self.jobs[version: self.jobs[job: $0].current].definition.resource.count },
      { mayOnlyRun($0) ? jobForRunners($0) : reader.job($0, in: self, visibility) },
      { slot, field in
        if mayOnlyRun(slot), !RunnerView.filterFields.contains(field) { return .none }
        guard field == "module" else { return value(ofJob: slot, field, onHosts) }
        let name = jobs[version: jobs[job: slot].current].definition.module
        return .text(spellings[name] ?? name)
      })
    let total = module.isEmpty ? jobs.count - jobs.hiddenCount : jobs.order.count(where: isShown)
    let count = Count(name: "JOBS", count: UInt64(total))
    return .answer(
      ListJobsResponse(
        jobs: selected.messages, nextPageToken: selected.token,
        counts: visibility.isLimited ? [] : [count],
        note: selected.note
      ).encoded())
  }
}
