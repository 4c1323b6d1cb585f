import Messages
import Units

extension StateMachine {
  func listJobs(_ request: ListJobsRequest, _ visibility: Visibility) throws(Failure) -> QueryStep {
    let page = try Page(
      request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: [
        "name", "module", "queue", "handler", .init("enabled", .flag), .init("create_time", .time),
        "labels.",
      ])
    let shown = jobs.order.filter {
      !jobs[job: $0].isHidden
    }
    let selected = page.select(
      shown, key: { self.jobs[job: $0].id.rawValue },
      isShown: { visibility.shows(job: self.jobs[job: $0].id) }, { Rendering.job(self, $0) },
      { slot, field in
        let job = self.jobs[job: slot]
        let definition = self.jobs[version: job.current].definition
        switch field {
        case "name": return .text(job.name)
        case "module": return .text(definition.module)
        case "queue": return .text(definition.queue)
        case "handler": return .text(definition.handler)
        case "enabled": return .flag(definition.isEnabled)
        case "create_time": return .time(job.created)
        default: return label(field, Rendering.jobSource(self, slot).labels)
        }
      })
    return .answer(
      ListJobsResponse(
        jobs: selected.messages, nextPageToken: selected.token,
        counts: visibility.isLimited ? [] : [Count(name: "JOBS", count: UInt64(shown.count))],
        note: selected.note
      ).encoded())
  }
}
