import ArgumentParser
import Client
import GRPC
import Glibc
import Messages
import NIOCore
import NIOPosix
import Units

/// `bench fill`: fills a cluster with a given number of waiting executions.
struct FillCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "fill", abstract: "Fill a cluster with executions that never run.",
    discussion: """
      Creates a job in a paused queue and enqueues the executions in batches. Nothing is \
      deleted afterwards. Payloads are JSON strings of random letters, which compress by a \
      quarter. Prints one JSON object.
      """)

  static let queue = "fill"
  static let batch = 500
  /// Characters that JSON does not escape.
  static let letters = Array(
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".utf8)

  @Option(help: "Node addresses, comma-separated.") var endpoint: String
  @Option(help: "Number of executions.") var executions = 100_000
  @Option(help: "Payload size in bytes (at least 2).") var payload = 256
  @Option(help: "Number of concurrent batches.") var clients = 8
  @Option(help: "Enqueue executions of this existing job instead, which may run.") var job: String?
  @OptionGroup var clientFlags: ClientFlags

  func run() async throws {
    guard (1...100_000_000).contains(executions), (2...8_192).contains(payload),
      (1...256).contains(clients)
    else {
      throw ValidationError(
        """
        --executions must be between 1 and 100000000, --payload between 2 and 8192, and \
        --clients between 1 and 256
        """)
    }
    let addresses = endpoint.split(separator: ",").compactMap { Address(String($0)) }
    guard !addresses.isEmpty else {
      throw ValidationError("--endpoint has no valid address: use host:port")
    }
    let client = try await Client.connect(
      to: addresses, options: try clientFlags.options(),
      on: MultiThreadedEventLoopGroup.singleton.any())
    var random = SystemRandomNumberGenerator()
    let job = self.job ?? "fill-\(RecordID(random.next() >> 8).text.lowercased())"
    if self.job == nil {
      _ = try await client.unary(
        Methods.JobService.createJob.path,
        CreateJobRequest(job: Job(name: job, handler: "none", queue: FillCommand.queue)).encoded(),
        keyed())
      _ = try await client.unary(
        Methods.QueueService.pauseQueue.path,
        PauseQueueRequest(queue: FillCommand.queue, note: "paused by bench fill").encoded(),
        keyed())
    }
    let began = ContinuousClock.now
    try await withThrowingTaskGroup(of: Void.self) { group in
      var left = executions
      var open = 0
      var seed = random.next()
      while left > 0 || open > 0 {
        while left > 0, open < clients {
          let count = min(left, FillCommand.batch)
          left -= count
          open += 1
          seed &+= 1
          let body = request(job, count, seed: seed)
          group.addTask { try await send(body, count, client) }
        }
        try await group.next()
        open -= 1
      }
    }
    let duration = (ContinuousClock.now - began) / .seconds(1)
    await client.close()
    print(
      "{\"job\":\"\(job)\",\"executions\":\(executions),\"payload\":\(payload),"
        + "\"seconds\":\((duration * 1000).rounded() / 1000)}")
  }

  /// Enqueues one batch. While the cluster is overloaded, it retries with the same idempotency key.
  private func send(_ body: Bytes, _ count: Int, _ client: Client) async throws {
    let options = keyed()
    for attempt in 0... {
      do {
        let answer = try await client.unary(
          Methods.ExecutionService.enqueueBatch.path, body, options)
        let made = try EnqueueBatchResponse(decoding: answer.message).responses.count
        guard made == count else {
          throw BenchFailure("only \(made) of \(count) executions were enqueued")
        }
        return
      } catch let error {
        guard attempt < 100, error is CallError else { throw error }
        try await Task.sleep(for: .milliseconds(100))
      }
    }
  }

  private func request(_ job: String, _ count: Int, seed: UInt64) -> Bytes {
    var random = SeededGenerator(seed: seed)
    var batch = EnqueueBatchRequest()
    for _ in 0..<count {
      batch.requests.append(EnqueueRequest(job: job, payload: Self.payload(payload, &random)))
    }
    return batch.encoded()
  }

  static func payload(_ size: Int, _ random: inout SeededGenerator) -> Bytes {
    var body = Bytes()
    body.reserveCapacity(size)
    body.append(UInt8(ascii: "\""))
    while body.count < size - 1 {
      var bits = random.next()
      for _ in 0..<10 where body.count < size - 1 {
        body.append(letters[Int(bits & 63)])
        bits >>= 6
      }
    }
    body.append(UInt8(ascii: "\""))
    return body
  }

  private func keyed() -> CallOptions {
    var options = CallOptions()
    options.useOneTimeKey()
    options.timeout = .seconds(30)
    return options
  }
}
