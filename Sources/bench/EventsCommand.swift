import ArgumentParser
import NIOPosix

/// `bench events`: what it costs to read history, to consume, and to be behind.
struct EventsCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "events", abstract: "Reads a history of events, and consumes it.",
    discussion: """
      Publishes events under a name of its own and leaves them there. Retention must keep all of them.
      CPU is that of all the nodes together. Prints one JSON object.
      """)

  @Option(help: "Addresses, comma-separated.") var endpoints: String
  @Option(help: "The process ids of the nodes, comma-separated.") var pids: String
  @Option(help: "The length of the history, and the consumer's lag.") var events = 1_000_000
  @Option(help: "How many of them are consumed, at most.") var consume = 200_000
  @Option(help: "Bytes of each payload.") var payload = 256
  @Option(help: "Events of a fetch and of an acknowledgement.") var batch = 16
  @Option(help: "Clients that fetch at once.") var members = 4
  @Option(help: "How long the life of executions is measured.") var seconds = 5.0
  @OptionGroup var clientFlags: ClientFlags

  func validate() throws {
    guard (1...100_000_000).contains(events), consume > 0, (32...4_096).contains(payload),
      (1...1_000).contains(batch), (1...4_096 / batch).contains(members),
      (0.1...3_600).contains(seconds)
    else {
      throw ValidationError(
        "--events is 1 to 100000000, --consume above 0, --payload 32 to 4096, --batch 1 to 1000, "
          + "--members times --batch 1 to 4096, --seconds 0.1 to 3600")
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
      guard let before, let after = cpu.seconds() else { throw BenchFailure("a node is gone") }
      report("\(name)_per_s", (Double(count) / duration).rounded(to: 0))
      report("\(name)_cpu_us", ((after - before) * 1e6 / Double(count)).rounded(to: 1))
    }
    func reportMemory(_ name: String) async throws {
      try await Task.sleep(for: .seconds(2))
      report(name, "\(try target.pids.map(IdleCommand.memory))")
    }

    try await measure("publish", events) { try await load.publish(events, bytes: payload) }
    // The store is still writing.
    try await Task.sleep(for: .seconds(2))
    try await measure("history", events) { try await load.readHistory("", expecting: events) }
    try await measure("filtered_history", events) {
      try await load.readHistory("payload.size < 1", expecting: (events + 99) / 100)
    }
    // The reads above share the processors with the compaction of what was just published.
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
