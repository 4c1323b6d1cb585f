import Client
public import Messages
import Units

extension CarillonClient {
  /// Creates the job unless one with the same name exists, and returns the stored job. An existing
  /// job is not updated.
  @discardableResult
  public func ensure(_ job: Job) async throws -> Job {
    do {
      return try await call(Methods.JobService.createJob, CreateJobRequest(job: job))
    } catch let error as CarillonError where error.code == .alreadyExists {
      return try await call(Methods.JobService.getJob, GetJobRequest(job: job.name))
    }
  }

  /// Enqueues an execution of a job, and returns the execution's ID.
  ///
  /// - Parameters:
  ///   - job: the job's name.
  ///   - payload: a value that is encoded as JSON.
  ///   - idempotencyKey: a key that makes it safe to repeat the call, even from another process.
  ///   - configure: sets other fields, as in `{ $0.delay = .minutes(5) }`.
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

  /// Returns the execution with this ID.
  public func execution(_ id: String) async throws -> Execution {
    try await call(Methods.ExecutionService.getExecution, GetExecutionRequest(execution: id))
  }

  /// Waits without a time limit until the execution has ended, and returns it whatever its outcome.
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
        // Unlike a wait, this call moves on from an unresponsive node, and fails if the cluster
        // stays unreachable.
        found = try await execution(id)
      }
      if found.endTime != nil { return found }
    }
  }

  /// Cancels an execution, and returns it.
  @discardableResult
  public func cancel(_ id: String, reason: String = "") async throws -> Execution {
    try await call(
      Methods.ExecutionService.cancelExecution,
      CancelExecutionRequest(execution: id, reason: reason))
  }

  /// Lists the matching executions, newest first and without payloads. Pages are fetched as you
  /// iterate.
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
