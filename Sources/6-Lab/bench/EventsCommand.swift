import ArgumentParser
import NIOPosix

/// `bench events`: measures the cost of reading the event history, of consuming events, and of a
/// lagging consumer.
struct EventsCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "events", abstract: "Measure the cost of reading and consuming events.",
    discussion: """
      Publishes events under a unique name and does not delete them. The cluster's retention \
      settings must keep all of these events. CPU time is summed over all nodes. Prints one \
      JSON object.
      """)

  @Option(help: "Node addresses, comma-separated.") var endpoints: String
  @Option(help: "Process IDs of the nodes, comma-separated.") var pids: String
  @Option(help: "Number of events to publish, which is also the consumer's initial lag.")
  var events = 1_000_000
  @Option(help: "Maximum number of events to consume.") var consume = 200_000
  @Option(help: "Payload size in bytes.") var payload = 256
  @Option(help: "Number of events per fetch and per acknowledgement.") var batch = 16
  @Option(help: "Number of clients that fetch concurrently.") var members = 4
  @Option(help: "Seconds to measure jobs from enqueue to completion, for comparison.") var seconds =
    5.0
  @OptionGroup var clientFlags: ClientFlags

  func validate() throws {
    guard (1...100_000_000).contains(events), consume > 0, (32...4_096).contains(payload),
      (1...1_000).contains(batch), (1...4_096 / batch).contains(members),
      (0.1...3_600).contains(seconds)
    else {
      throw ValidationError(
        """
        --events must be between 1 and 100000000, --consume at least 1, --payload between 32 \
        and 4096, --batch between 1 and 1000, --members times --batch between 1 and 4096, and \
        --seconds between 0.1 and 3600
        """)
    }
  }

  func run() async throws {
    let target = try Target(.carillon, endpoints, pids, client: try clientFlags.options())
    let loop = MultiThreadedEventLoopGroup.singleton.any()
    let runner = Runner(on: loop, disk: nil)
    let load = EventLoad(at: try await runner.leader(of: target), target.client, on: loop)
    var fields = ["\"events\":\(events)", "\"payload_bytes\":\(payload)"]
    func report(_ name: String, _ value: String) {
      BenchCommand.printError("\(name): \(value)")
      fields.append("\"\(name)\":\(value)")
    }
    func measure(_ name: String, _ count: Int, _ body: () async throws -> Void) async throws {
      let cpu = ProcessCPU(pids: target.pids)
      let (before, start) = (cpu.seconds(), ContinuousClock.now)
      try await body()
      let duration = (ContinuousClock.now - start) / .seconds(1)
      guard let before, let after = cpu.seconds() else {
        throw BenchFailure("a node's process is not running: check --pids")
      }
      report("\(name)_per_s", (Double(count) / duration).rounded(to: 0))
      report("\(name)_cpu_us", ((after - before) * 1e6 / Double(count)).rounded(to: 1))
    }
    func reportMemory(_ name: String) async throws {
      try await Task.sleep(for: .seconds(2))
      report(name, "\(try target.pids.map(IdleCommand.memory))")
    }

    try await measure("publish", events) { try await load.publish(events, bytes: payload) }
    // Wait for the store to finish writing.
    try await Task.sleep(for: .seconds(2))
    try await measure("history", events) { try await load.readHistory("", expecting: events) }
    try await measure("filtered_history", events) {
      try await load.readHistory("payload.size < 1", expecting: (events + 99) / 100)
    }
    // The reads above competed for CPU with the compaction of the new events, so measure again
    // afterwards.
    try await Task.sleep(for: .milliseconds(min(events / 50, 60_000)))
    try await measure("settled_history", events) {
      try await load.readHistory("", expecting: events)
    }
    try await reportMemory("memory_kib")
    try await load.createConsumer(lag: events, maxInFlight: members * batch)
    try await reportMemory("memory_behind_kib")
    let count = min(consume, events)
    try await measure("consume", count) {
      try await load.consume(count, batch: batch, members: members)
    }
    try await load.finish(acknowledged: count)
    let setting = Setting(target: target, work: .life, clients: members * batch, payload: payload)
    let life = try await runner.run(setting, warmUp: 1, seconds: seconds)
    if let error = life.firstError { throw BenchFailure("an execution failed: \(error)") }
    report("life_cpu_us", life.cpuMicrosecondsPerOperation.rounded(to: 1))
    print("{\(fields.joined(separator: ","))}")
  }
}
