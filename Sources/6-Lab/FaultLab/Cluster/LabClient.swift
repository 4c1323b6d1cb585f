internal import Client
internal import GRPC
internal import Messages
internal import NIOCore
internal import Units

/// Makes the harness's own calls for set-up, status and clean-up. These calls are not part of the
/// load.
struct LabClient: Sendable {
  let client: Client

  static func connect(
    to addresses: [Address], options: ClientOptions, on eventLoop: any EventLoop
  ) async throws -> LabClient {
    LabClient(client: try await Client.connect(to: addresses, options: options, on: eventLoop))
  }

  func read<Request: WireMessage, Response: WireMessage>(
    _ method: Messages.Method, _ request: Request, within limit: TimeSpan = .seconds(10),
    as type: Response.Type = Response.self
  ) async throws -> Response {
    var options = CallOptions()
    options.isRead = true
    options.timeout = limit
    // Always try the first address first, because some clients are meant for one node only.
    options.followsLeader = false
    return try Response(
      decoding: try await client.unary(method.path, request.encoded(), options).message)
  }

  func write<Request: WireMessage, Response: WireMessage>(
    _ method: Messages.Method, _ request: Request, as type: Response.Type = Response.self
  ) async throws -> Response {
    var options = CallOptions()
    options.idempotencyKey = Client.newIdempotencyKey()
    return try Response(
      decoding: try await client.unary(method.path, request.encoded(), options).message)
  }

  /// Like `write`, but also returns the index of the log entry that decided the write.
  func writeWithIndex<Request: WireMessage, Response: WireMessage>(
    _ method: Messages.Method, _ request: Request, as type: Response.Type = Response.self
  ) async throws -> (Response, LogIndex) {
    var options = CallOptions()
    options.idempotencyKey = Client.newIdempotencyKey()
    let answer = try await client.unary(method.path, request.encoded(), options)
    return (try Response(decoding: answer.message), Caller.index(answer.trailers))
  }

  func status(local: Bool = false, within limit: TimeSpan = .seconds(2)) async throws
    -> ClusterStatus
  {
    try await read(
      Methods.ClusterService.getStatus, GetStatusRequest(local: local), within: limit)
  }

  /// Returns every execution of the job in its current state.
  func executions(of job: String) async throws -> [Execution] {
    var request = ListExecutionsRequest(pageSize: 1_000, job: job)
    request.includePayloads = true
    var found: [Execution] = []
    repeat {
      let page: ListExecutionsResponse = try await read(
        Methods.ExecutionService.listExecutions, request, within: .seconds(30))
      found += page.executions
      request.pageToken = page.nextPageToken
    } while !request.pageToken.isEmpty
    return found
  }

  /// Reads the executions again with all their attempts, which a list omits.
  func withAttempts(_ executions: [Execution]) async throws -> [Execution] {
    try await withThrowingTaskGroup(of: Execution.self) { group in
      var found: [Execution] = []
      found.reserveCapacity(executions.count)
      for (index, execution) in executions.enumerated() {
        if index >= 64, let next = try await group.next() { found.append(next) }
        let id = execution.id
        group.addTask {
          try await self.read(
            Methods.ExecutionService.getExecution, GetExecutionRequest(execution: id))
        }
      }
      for try await execution in group { found.append(execution) }
      return found.sorted { $0.id < $1.id }
    }
  }

  /// Counts the job's executions that have not ended, in a single query. Separate queries for each
  /// state could miss an execution that changes its state in between.
  func live(_ job: String) async throws -> Int {
    let found: Job = try await read(Methods.JobService.getJob, GetJobRequest(job: job))
    return found.counts.filter { ["WAITING", "RUNNING"].contains($0.name) }
      .reduce(0) { $0 + Int(clamping: $1.count) }
  }

  func lastOffset() async throws -> UInt64 {
    let page: ListEventsResponse = try await read(
      Methods.EventService.listEvents, ListEventsRequest(pageSize: 1))
    return page.lastOffset
  }
}
