import Messages
import Units

/// `/search`: takes an id, a part of a name, words of an error, or a filter.
enum SearchPage {
  static func render(_ visit: Visit) async throws -> Page {
    let text = visit.input["q"].trimmed.prefix(bytes: 1_000)
    var table = Table("found", [.init("Kind", .plain), .init("Found", .wide)])
    func add(_ kind: String, _ name: String, _ link: Link, _ more: HTML = "") {
      table.add(link.text, [.muted(.text(kind)), "\(HTML.link(name, link)) \(more)"])
    }
    if let id = RecordID(text: text)?.text {
      if let one: Execution = try await visit.readIfServed(
        Methods.ExecutionService.getExecution, GetExecutionRequest(execution: id, omitPayload: true)
      ) {
        add("Execution", "\(one.job) \(id)", .execution(id), one.badge)
      }
      if let one: Event = try await visit.readIfServed(
        Methods.EventService.getEvent, GetEventRequest(event: id))
      {
        add("Event", "\(one.name) \(id)", .event(id))
      }
      if let one: Operation = try await visit.readIfServed(
        Methods.OperationService.getOperation, GetOperationRequest(operation: id))
      {
        add("Operation", one.description, .operation(id))
      }
    }
    if !text.isEmpty {
      let named = FilterText.term("name", text.lowercased(), ":")
      let jobs: ListJobsResponse = try await visit.read(
        Methods.JobService.listJobs, ListJobsRequest(pageSize: 20, filter: named))
      for job in jobs.jobs {
        add("Job", job.name, .job(job.name), .muted(.excerpt(job.description)))
      }
      let schedules: ListSchedulesResponse = try await visit.read(
        Methods.ScheduleService.listSchedules, ListSchedulesRequest(pageSize: 10, filter: named))
      for one in schedules.schedules { add("Schedule", one.path, one.link) }
      let queues: ListQueuesResponse = try await visit.read(
        Methods.QueueService.listQueues, ListQueuesRequest(pageSize: 10, filter: named))
      for queue in queues.queues { add("Queue", queue.name, .queue(queue.name)) }
      let modules: ListModulesResponse = try await visit.read(
        Methods.ModuleService.listModules, ListModulesRequest(pageSize: 10, filter: named))
      for module in modules.modules { add("Module", module.name, .module(module.name)) }
      let consumers: ListConsumersResponse? = try await visit.readIfServed(
        Methods.ConsumerService.listConsumers, ListConsumersRequest(pageSize: 10, filter: named))
      for one in consumers?.consumers ?? [] { add("Consumer", one.name, one.link) }
      let types: ListEventTypesResponse? = try await visit.readIfServed(
        Methods.EventService.listEventTypes, ListEventTypesRequest(pageSize: 10, filter: named))
      for one in types?.eventTypes ?? [] { add("Event type", one.name, one.link) }
      let filter = FilterText.search(text, in: "error")
      add("Executions", filter, .executions(where: filter))
    }
    return Page(
      "Search", refresh: 0,
      [
        .heading("Search", about: .excerpt(text)),
        table.html(ifEmpty: "Type an id, a part of a name, words of an error, or a filter."),
      ])
  }
}
