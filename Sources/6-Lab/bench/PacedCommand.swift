import ArgumentParser
internal import CLinux
import NIOPosix

/// `bench paced`: generates the load for the long runs of `tools/soak`.
struct PacedCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "paced",
    abstract: "Run jobs at a fixed rate and print one line of JSON per interval.",
    discussion: """
      The first line is printed when all workers are connected. In the other lines, `lives` \
      counts the jobs that went from enqueue to completion, and `errors` counts the failed \
      calls. If a worker's stream ends, for example because the leader changes, the run exits \
      with status 1.

      Latencies count from the time at which a job should have been enqueued. `generator_*` is the part \
      before the accepted call was sent, and `cluster_*` is the rest. `rejected` counts the calls that \
      an overloaded cluster rejected, which are repeated.
      """)

  @Option(help: "Node addresses, comma-separated.") var endpoints: String
  @Option(help: "Process IDs of the nodes, comma-separated.") var pids: String
  @Option(help: "Jobs per second.") var rate = 500
  @Option(help: "Duration of the run in seconds.") var seconds = 10
  @Option(help: "Seconds per output line.") var interval = 60
  @Option(help: "Seconds to stay idle before the load starts.") var idle = 0
  @Option(help: "Number of workers, each with its own connection.") var workers = 1
  @Option(help: "Payload size in bytes.") var payload = 256
  @Option(name: .customLong("lives-per-event"), help: "Also publish one event per this many jobs.")
  var lifecyclesPerEvent: Int?
  @Flag(help: "Send an idempotency key with each call.") var keys = false
  @OptionGroup var clientFlags: ClientFlags

  func run() async throws {
    let maxWorkers = max(1, min(9_900, Int(clamping: carillon_raise_open_files()) - 64))
    guard [rate, seconds, interval, lifecyclesPerEvent ?? 1].allSatisfy((1...1_000_000).contains),
      (0...3_600).contains(idle), (2...8_192).contains(payload), (1...maxWorkers).contains(workers)
    else {
      throw ValidationError(
        """
        --rate, --seconds, --interval and --lives-per-event must be between 1 and 1000000, \
        --idle between 0 and 3600, --payload between 2 and 8192, and --workers between 1 and \
        \(maxWorkers) (see ulimit -Hn)
        """)
    }
    let target = try Target(.carillon, endpoints, pids, client: try clientFlags.options())
    let loop = MultiThreadedEventLoopGroup.singleton.any()
    let runner = Runner(on: loop, disk: nil)
    let leader = try await runner.leader(of: target)
    try await runner.createJobs(target, leader)
    try await PacedLoad(self, on: loop).run(at: leader, target.client)
  }
}
