import ArgumentParser
import Client
import GRPC
import Messages
import NIOCore
import NIOPosix
import Units

/// `bench steady`: sends requests at a fixed rate (open loop), then checks the outcome of each.
struct SteadyCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "steady",
    abstract: "Enqueue at a fixed rate, then check for lost and duplicated executions.",
    discussion: """
      Creates a job that no worker runs, and deletes it at the end. Prints one JSON object, in \
      which `asked` counts the requests and `doubled` counts the executions that exist without \
      an acknowledgement, such as duplicates.

      Exit status: 0 if no request was lost, was duplicated or failed; 1 otherwise.
      """)

  static let queue = "steady-load"

  @Option(help: "Node addresses, comma-separated.") var endpoint: String
  @Option(help: "Requests per second.") var rate = 500
  @Option(help: "Duration of the run in seconds.") var seconds = 20
  @Option(help: "Payload size in bytes.") var payload = 256
  @OptionGroup var clientFlags: ClientFlags

  func run() async throws {
    guard (1...100_000).contains(rate), (1...86_400).contains(seconds),
      (0...65_536).contains(payload)
    else {
      throw ValidationError(
        """
        --rate must be between 1 and 100000, --seconds between 1 and 86400, and --payload \
        between 0 and 65536
        """)
    }
    let addresses = endpoint.split(separator: ",").compactMap { Address(String($0)) }
    guard !addresses.isEmpty else {
      throw ValidationError("--endpoint has no valid address: use host:port")
    }
    let loop = MultiThreadedEventLoopGroup.singleton.any()
    let options = try clientFlags.options()
    let client = try await Client.connect(to: addresses, options: options, on: loop)
    var random = SystemRandomNumberGenerator()
    let job = "steady-load-\(RecordID(random.next() >> 8).text.lowercased())"
    _ = try await client.unary(
      Methods.JobService.createJob.path,
      CreateJobRequest(job: Job(name: job, handler: "none", queue: SteadyCommand.queue)).encoded(),
      keyed())
    // Pause the queue, so that no worker spends time on these executions.
    _ = try await client.unary(
      Methods.QueueService.pauseQueue.path,
      PauseQueueRequest(queue: SteadyCommand.queue, note: "paused by bench steady").encoded(),
      keyed())
    let outcome = try await load(addresses, options, job, on: loop)
    let stored = try await list(job, client)
    _ = try? await client.unary(
      Methods.JobService.deleteJob.path,
      DeleteJobRequest(job: job, liveExecutions: .cancel).encoded(), keyed())
    await client.close()

    let acknowledged = Set(outcome.acknowledged)
    let lost = acknowledged.subtracting(stored).count
    // An execution without an acknowledgement comes from a request that took effect twice, or from
    // one that took effect although the client received an error.
    let doubled = stored.count - acknowledged.intersection(stored).count
    let gaps = outcome.gaps.map { "[\($0.duration.milliseconds),\($0.start.milliseconds)]" }
    print(
      "{\"asked\":\(outcome.asked),\"acknowledged\":\(outcome.acknowledged.count),"
        + "\"executions\":\(stored.count),\"lost\":\(lost),\"doubled\":\(doubled),"
        + "\"errors\":\(outcome.errors.count),\"slowest_ms\":\(outcome.slowest.milliseconds),"
        + "\"gap_ms\":\(outcome.maxGap.milliseconds),"
        + "\"gap_at_ms\":\(outcome.gapStart.milliseconds),"
        + "\"gaps\":[\(gaps.joined(separator: ","))]}")
    if let first = outcome.errors.first { BenchCommand.printError(first) }
    if lost > 0 || doubled > 0 || !outcome.errors.isEmpty { throw ExitCode.failure }
  }

  private func keyed() -> CallOptions {
    var options = CallOptions()
    options.useOneTimeKey()
    return options
  }

  private func load(
    _ addresses: [Address], _ options: ClientOptions, _ job: String, on loop: any EventLoop
  ) async throws -> SteadyLoad.Outcome {
    let (rate, seconds) = (rate, seconds)
    // A JSON string that fills the requested size.
    let body =
      Bytes("\"".utf8) + Bytes(repeating: 0x78, count: max(0, payload - 2)) + Bytes("\"".utf8)
    let done = loop.makePromise(of: SteadyLoad.Outcome.self)
    var random = SystemRandomNumberGenerator()
    let seed = random.next()
    loop.execute {
      let channel = ClusterChannel(
        turn: Turn(eventLoop: loop), addresses: addresses, options: options, seed: seed)
      SteadyLoad(
        channel: channel, job: job, payload: body, rate: rate, seconds: seconds
      ) { outcome in
        channel.close()
        done.succeed(outcome)
      }.run()
    }
    return try await done.futureResult.get()
  }

  private func list(_ job: String, _ client: Client) async throws -> Set<String> {
    var ids: Set<String> = []
    var request = ListExecutionsRequest(pageSize: 1_000, job: job)
    var options = CallOptions()
    options.isRead = true
    repeat {
      let answer = try await client.unary(
        Methods.ExecutionService.listExecutions.path, request.encoded(), options)
      let page = try ListExecutionsResponse(decoding: answer.message)
      for execution in page.executions { ids.insert(execution.id) }
      request.pageToken = page.nextPageToken
    } while !request.pageToken.isEmpty
    return ids
  }
}
