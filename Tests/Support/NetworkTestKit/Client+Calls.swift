package import Client
package import Messages

extension Client {
  package func read<Request: WireMessage, Response: WireMessage>(
    _ method: Messages.Method, _ request: Request, as type: Response.Type = Response.self
  ) async throws -> Response {
    var options = CallOptions()
    options.isRead = true
    return try Response(decoding: try await unary(method.path, request.encoded(), options).message)
  }

  /// - Parameters:
  ///   - key: the idempotency key; a new one if nil.
  ///   - attempts: the default ones are all over within 0.2 s, and a cluster that was just founded
  ///     may not answer for so long.
  package func write<Request: WireMessage, Response: WireMessage>(
    _ method: Messages.Method, _ request: Request, key: String? = nil,
    attempts: Int = CallRetryPolicy().attempts, as type: Response.Type = Response.self
  ) async throws -> Response {
    var options = CallOptions()
    options.idempotencyKey = key ?? Client.newIdempotencyKey()
    options.retry.attempts = attempts
    return try Response(decoding: try await unary(method.path, request.encoded(), options).message)
  }

  /// Creates a job whose handler no worker has.
  @discardableResult
  package func makeJob(
    _ name: String, queue: String = "", attempts: Int = CallRetryPolicy().attempts
  ) async throws -> Job {
    try await write(
      Methods.JobService.createJob,
      CreateJobRequest(job: Job(name: name, handler: "test/none", queue: queue)),
      attempts: attempts)
  }
}
