import Messages
import Units

extension StateMachine {
  func listJobs(_ request: ListJobsRequest, _ visibility: Visibility) throws(Failure) -> QueryStep {
    let page = try Page(
      of: listName("jobs"), request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: [
        "name", "module", "queue", "handler", .init("enabled", .flag), .init("create_time", .time),
        "owner", "command", "user", "labels.",
      ], path: request.module)
    let module =
      modules.place(nameOrID: request.module).map { modules.modules[$0].name } ?? request.module
    // By a module's name: its id, if the filter has that.
    var spellings: [String: String] = [:]
    for term in page.filter.terms where term.field == "module" {
      guard let place = modules.place(nameOrID: term.text) else { continue }
      spellings[modules.modules[place].name] = term.text
    }
    func isShown(_ slot: Int32) -> Bool {
      !jobs[job: slot].isHidden && visibility.shows(job: jobs[job: slot].id)
        && (module.isEmpty || jobs[version: jobs[job: slot].current].definition.module == module)
    }
    let selected = page.select(
      jobs.order, key: { self.jobs[job: $0].id.rawValue },
      isShown: isShown,
      storedBytes: { self.jobs[version: self.jobs[job: $0].current].definition.resource.count },
      { Rendering.job(self, $0) },
      { slot, field in
        let current = self.jobs[job: slot].current
        switch field {
        case "name": return .text(self.jobs[job: slot].name)
        case "module":
          let name = self.jobs[version: current].definition.module
          return .text(spellings[name] ?? name)
        case "queue": return .text(self.jobs[version: current].definition.queue)
        case "owner": return .text(self.jobs[job: slot].owner)
        case "handler": return .text(self.jobs[version: current].definition.handler)
        case "command": return .text(self.jobs[version: current].definition.message.command)
        case "user": return .text(self.jobs[version: current].definition.message.user)
        case "enabled": return .flag(self.jobs[version: current].definition.isEnabled)
        case "create_time": return .time(self.jobs[job: slot].created)
        default: return label(field, Rendering.jobSource(self, slot).labels)
        }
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
