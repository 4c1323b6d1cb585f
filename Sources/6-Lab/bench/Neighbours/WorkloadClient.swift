import Client
import GRPC
import Messages
import NIOCore
import Units

/// The client that runs a workload, with operations that several workloads share.
struct WorkloadClient: Sendable {
  let calls: Client
  let addresses: [Address]
  let leader: Address
  /// The connection options of `calls`, for opening further connections.
  let options: ClientOptions
  let extent: Extent

  /// The maximum number of concurrent calls in `each`.
  private static let window = 64

  /// Creates another connection, confined to the event loop of `turn`.
  func connection(to address: Address, _ turn: Turn) -> ClientConnection {
    ClientConnection(turn: turn, address: address, options: options)
  }

  @discardableResult
  func write(_ method: Messages.Method, _ request: Bytes) async throws -> Bytes {
    var options = CallOptions()
    options.useOneTimeKey()
    options.timeout = .seconds(120)
    return try await calls.unary(method.path, request, options).message
  }

  func read(_ method: Messages.Method, _ request: Bytes) async throws -> Bytes {
    var options = CallOptions()
    options.isRead = true
    options.timeout = .seconds(120)
    return try await calls.unary(method.path, request, options).message
  }

  /// Creates a job. By default no worker serves its queue.
  func makeJob(_ name: String, queue: String = "nobody", handler: String = "none") async throws {
    try await write(
      Methods.JobService.createJob,
      CreateJobRequest(job: Job(name: name, handler: handler, queue: queue)).encoded())
  }

  /// Deletes a job and everything that belongs to it, live executions included.
  func deleteJob(_ name: String) async throws {
    try await write(
      Methods.JobService.deleteJob, DeleteJobRequest(job: name, liveExecutions: .cancel).encoded())
  }

  /// An encoded request that enqueues `count` executions of one job.
  func batch(_ job: String, _ count: Int, labels: Int = 0) -> Bytes {
    var request = EnqueueRequest(job: job, payload: Bytes("{}".utf8))
    request.labels = (0..<labels).map { Label("l\($0)", "a") }
    return EnqueueBatchRequest(requests: Array(repeating: request, count: count)).encoded()
  }

  /// Calls `body` for each element of `range`, up to `window` at a time.
  func each(
    _ range: Range<Int>, _ body: @escaping @Sendable (Int) async throws -> Void
  ) async throws {
    try await withThrowingTaskGroup(of: Void.self) { group in
      var open = 0
      for number in range {
        if open == WorkloadClient.window {
          try await group.next()
          open -= 1
        }
        group.addTask { try await body(number) }
        open += 1
      }
      try await group.waitForAll()
    }
  }

  /// Repeats `body` until the task is cancelled, with a pause after each call.
  func again(every pause: Duration, _ body: () async throws -> Void) async throws {
    while !Task.isCancelled {
      try await body()
      try? await Task.sleep(for: pause)
    }
  }
}
