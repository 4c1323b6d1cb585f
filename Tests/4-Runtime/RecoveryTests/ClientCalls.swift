import Client
import Messages
import NetworkTestKit
import Testing
import Units

/// The calls of these tests.
extension Client {
  func enqueue(_ job: String, _ payload: String = "{}", key: String? = nil) async throws -> String {
    var request = EnqueueRequest(job: job)
    request.payload = Bytes(payload.utf8)
    let made: EnqueueResponse = try await write(
      Methods.ExecutionService.enqueue, request, key: key)
    return made.execution
  }

  func execution(_ id: String) async throws -> Execution {
    try await read(Methods.ExecutionService.getExecution, GetExecutionRequest(execution: id))
  }

  func executions() async throws -> [Execution] {
    let page: ListExecutionsResponse = try await read(
      Methods.ExecutionService.listExecutions, ListExecutionsRequest(pageSize: 1_000))
    return page.executions.sorted { $0.id < $1.id }
  }

  /// All jobs and schedules, encoded for comparison.
  func definitions() async throws -> [Bytes] {
    let jobs: ListJobsResponse = try await read(
      Methods.JobService.listJobs, ListJobsRequest(pageSize: 1_000))
    let schedules: ListSchedulesResponse = try await read(
      Methods.ScheduleService.listSchedules, ListSchedulesRequest(pageSize: 1_000))
    return jobs.jobs.map { $0.encoded() } + schedules.schedules.map { $0.encoded() }
  }

  /// Takes one lease by the plain calls of a worker.
  func lease(_ session: String) async throws -> Lease {
    let leased: LeaseExecutionsResponse = try await write(
      Methods.WorkerService.leaseExecutions,
      LeaseExecutionsRequest(session: session, count: 1, wait: .seconds(5)))
    return try #require(leased.leases.first)
  }

  func session() async throws -> String {
    var hello = Hello(name: "w", version: "1")
    hello.anyHandler = true
    hello.capacity = 4
    let opened: OpenSessionResponse = try await write(
      Methods.WorkerService.openSession, OpenSessionRequest(hello: hello))
    return try #require(opened.welcome).session
  }

  func complete(_ lease: Lease, _ session: String) async throws {
    let complete = Complete(
      execution: lease.execution, token: lease.token, result: Bytes("{\"n\":1}".utf8))
    let _: Empty = try await write(
      Methods.WorkerService.completeExecution,
      CompleteExecutionRequest(session: session, complete: complete))
  }

  /// Sets how long a session lasts if nobody keeps it alive.
  func setSessionTTL(_ ttl: TimeSpan) async throws {
    var settings = Settings()
    settings.sessionTtl = ttl
    settings.killGrace = .milliseconds(1)
    let _: Settings = try await write(
      Methods.SettingsService.updateSettings,
      UpdateSettingsRequest(settings: settings, updateMask: ["session_ttl", "kill_grace"]))
  }

  /// All events, oldest first, system events included.
  func events() async throws -> [Event] {
    let page: ListEventsResponse = try await read(
      Methods.EventService.listEvents, ListEventsRequest(pageSize: 1_000, filter: "system = true"))
    return page.events.sorted { $0.offset < $1.offset }
  }
}
