import Client
public import Messages
import Units

extension CarillonClient {
  /// Creates the job unless one has its name, and returns the one that is stored.
  @discardableResult
  public func ensure(_ job: Job) async throws -> Job {
    do {
      return try await call(Methods.JobService.createJob, CreateJobRequest(job: job))
    } catch let error as CarillonError where error.code == .alreadyExists {
      return try await call(Methods.JobService.getJob, GetJobRequest(job: job.name))
    }
  }

  /// Returns the id of the execution.
  ///
  /// - Parameter configure: sets further fields, as in `{ $0.delay = .minutes(5) }`.
  @discardableResult
  public func enqueue(
    _ job: String, _ payload: (any Encodable & Sendable)? = nil, idempotencyKey: String? = nil,
    configure: @Sendable (inout EnqueueRequest) -> Void = { _ in }
  ) async throws -> String {
    var request = EnqueueRequest(job: job, payload: try JSONCoding.encode(payload, as: "payload"))
    configure(&request)
    let response: EnqueueResponse = try await call(
      Methods.ExecutionService.enqueue, request, idempotencyKey: idempotencyKey)
    return response.execution
  }

  public func execution(_ id: String) async throws -> Execution {
    try await call(Methods.ExecutionService.getExecution, GetExecutionRequest(execution: id))
  }

  /// Returns the execution when it has ended, however that was and however long it takes.
  @discardableResult
  public func wait(for id: String) async throws -> Execution {
    var options = callOptions
    (options.isRead, options.timeout, options.retry.hedge) = (true, min(timeout, .seconds(5)), nil)
    while true {
      let found: Execution
      do {
        found = try await send(
          Methods.ExecutionService.awaitExecution, AwaitExecutionRequest(execution: id), options)
      } catch let error as CarillonError
        where [.deadlineExceeded, .unavailable].contains(error.code)
      {
        // Unlike a wait, this call leaves a silent node, and fails if the cluster stays away.
        found = try await execution(id)
      }
      if found.endTime != nil { return found }
    }
  }

  @discardableResult
  public func cancel(_ id: String, reason: String = "") async throws -> Execution {
    try await call(
      Methods.ExecutionService.cancelExecution,
      CancelExecutionRequest(execution: id, reason: reason))
  }

  /// The executions that match, newest first and without payloads. Pages are fetched as they are read.
  public func executions(job: String = "", filter: String = "") -> Pages<Execution> {
    Pages { [self] in
      var token: String? = ""
      return {
        guard let next = token else { return nil }
        let page: ListExecutionsResponse = try await self.call(
          Methods.ExecutionService.listExecutions,
          ListExecutionsRequest(pageToken: next, filter: filter, job: job))
        token = page.nextPageToken.isEmpty ? nil : page.nextPageToken
        return page.executions
      }
    }
  }
}
