import Definitions
import Messages
import StateMachine
import Units

extension StateMachine {
  /// The fields that the filter of a schedule list or a forecast may use.
  static let scheduleFields: [Filter.Field] = [
    "name", "job", .init("enabled", .flag), .init("paused", .flag), "zone", "host",
    .init("create_time", .time), .init("next_run_time", .time), "module", "expression", "queue",
    "labels.",
  ]

  func value(ofSchedule index: Int, _ field: String, _ onHosts: HostFilter) -> Filter.Value {
    switch field {
    case "name": .text(schedules[index].name)
    case "job": .text(jobs.slot(of: schedules[index].job).map { jobs[job: $0].name } ?? "")
    case "module": .text(jobs.directory.target(of: schedules[index].job).module)
    case "queue": .text(queue(ofSchedule: index).map { queues[$0].name } ?? "")
    case "enabled": .flag(schedules[index].isEnabled)
    case "paused": .flag(schedules[index].isPaused)
    case "expression": .text(schedules[index].expression)
    case "host": onHosts.value(demands(ofSchedule: index), in: self)
    case "zone": .text(schedules[index].zone)
    case "create_time": .time(schedules[index].created)
    case "next_run_time": schedules[index].nextRun.map { .time($0) } ?? .none
    default: label(field, (try? Schedule(decoding: schedules[index].resource[...]))?.labels ?? [])
    }
  }

  private func queue(ofSchedule index: Int) -> Int32? {
    ownQueue(ofSchedule: index)
      ?? jobs.slot(of: schedules[index].job).map { jobs[version: jobs[job: $0].current].queue }
  }

  func listSchedules(
    _ request: ListSchedulesRequest, _ visibility: Visibility
  ) throws(Failure) -> QueryStep {
    let page = try Page(
      of: "schedules", request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: StateMachine.scheduleFields, path: request.job)
    try HostFilter.check(page.filter)
    guard !request.job.isEmpty else {
      let indexes = schedules.schedules.indices
      return list(indexes, count: indexes.count - schedules.suspendedCount, page, visibility)
    }
    guard shows(job: request.job, to: visibility) else {
      return .refused(.notFound(.job, name: request.job))
    }
    do throws(Refusal) {
      let ids = jobs[job: try job(request.job, "job")].schedules
      // Every schedule that a job lists exists in the table.
      let indexes = ids.lazy.map { self.schedules.lowerBound($0) }
      return list(indexes, count: ids.count, page, visibility)
    } catch {
      return .refused(error)
    }
  }

  private func list<Indexes: RandomAccessCollection<Int>>(
    _ indexes: Indexes, count: Int, _ page: Page, _ visibility: Visibility
  ) -> QueryStep where Indexes.Index == Int {
    let onHosts = HostFilter(page.filter, in: self)
    let selected = page.select(
      indexes, key: { schedules[$0].id.rawValue },
      isShown: { !schedules[$0].isSuspended && visibility.shows(job: schedules[$0].job) },
      storedBytes: { schedules[$0].resource.count },
      { Rendering.schedule(self, $0) }, { value(ofSchedule: $0, $1, onHosts) })
    return .answer(
      ListSchedulesResponse(
        schedules: selected.messages, nextPageToken: selected.token,
        counts: visibility.isLimited ? [] : [Count(name: "SCHEDULES", count: UInt64(count))],
        note: selected.note
      ).encoded())
  }
}
