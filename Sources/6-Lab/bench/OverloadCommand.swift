import ArgumentParser
import GRPC
import NIOPosix

/// `bench overload`: measures what remains of the top rate when more work is offered.
struct OverloadCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "overload",
    abstract: "Measure the top rate, then offer a multiple of it without waiting for responses.",
    discussion: """
      The top rate is the better of two closed-loop runs, with 256 and 1024 clients. The overload then \
      begins abruptly. Rates exclude its first two seconds, but the longest waits include them. Rejected \
      calls are not repeated.
      """)

  @Option(help: "Node addresses, comma-separated.") var endpoints: String
  @Option(help: "Process IDs of the nodes, comma-separated.") var pids: String
  @Option(help: "Workloads, comma-separated: enqueue, publish or life.") var work = "life"
  @Option(help: "The offered rate, as a multiple of the top rate.") var factor = 2.0
  @Option(help: "Measured seconds of each run.") var seconds = 5.0
  @Option(help: "Payload size in bytes.") var payload = 256
  @Flag(help: "Send an idempotency key with each call.") var keys = false
  @Flag(help: "Send all calls and the workers' reports through a follower.") var follower = false
  @Option(name: .shortAndLong, help: "Output format.") var output = LoadCommand.Output.table

  func run() async throws {
    guard (0.1...10).contains(factor), (0.1...600).contains(seconds), (2...4_096).contains(payload)
    else {
      throw ValidationError(
        """
        --factor must be between 0.1 and 10, --seconds between 0.1 and 600, and --payload between 2 and \
        4096
        """)
    }
    let target = try Target(.carillon, endpoints, pids)
    let loop = MultiThreadedEventLoopGroup.singleton.any()
    let runner = Runner(on: loop, disk: nil)
    for work in try Target.list(work, "--work", Work.init(rawValue:)) {
      var setting = Setting(
        target: target, work: work, clients: 0, payload: payload, hasKeys: keys, isLean: true)
      let leader = try await runner.leader(of: target)
      guard let address = follower ? target.endpoints.first(where: { $0 != leader }) : leader else {
        throw BenchFailure("--follower requires a follower's address in --endpoints")
      }
      var top = 0.0
      for clients in [256, 1_024] {
        setting.clients = clients
        let run = try await runner.run(setting, through: address, warmUp: 0.5, seconds: seconds)
        if let error = run.firstError { throw BenchFailure(error) }
        top = max(top, run.operationsPerSecond)
      }
      let load = OpenLoad(setting, rate: max(1, Int(top * factor)), on: loop)
      report(work, top: top, try await load.run(at: address, seconds: seconds))
      // The nodes keep limiting new work for three seconds, which would fail the next workload.
      try await Task.sleep(for: .seconds(3))
    }
  }

  private func report(_ work: Work, top: Double, _ result: OpenLoad.Result) {
    let figures: [(name: String, value: String)] = [
      ("top_per_s", "\(Int(top))"), ("offered_per_s", "\(Int(result.offered))"),
      ("accepted_per_s", "\(Int(result.accepted))"), ("rejected_per_s", "\(Int(result.rejected))"),
      ("finished_per_s", "\(Int(result.finished))"),
      ("share_of_top", "\((result.finished / top).rounded(to: 2))"),
      ("accepted_p50_ms", "\(result.medianWait)"), ("accepted_max_ms", "\(result.maxWait)"),
      ("report_max_ms", "\(result.maxReportWait)"),
      ("generator_max_ms", "\(result.maxGeneratorWait)"),
    ]
    if output == .table {
      print("\(work.rawValue):" + figures.map { "\n  \($0.name): \($0.value)" }.joined())
    } else {
      let fields = figures.map { ",\"\($0.name)\":\($0.value)" }.joined()
      print("{\"work\":\"\(work.rawValue)\"\(fields)}")
    }
  }
}
