import ArgumentParser
internal import CLinux
import NIOPosix

/// `bench paced`: the load of the long runs of `tools/soak`.
struct PacedCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "paced", abstract: "Lives at a fixed rate, with a line of JSON for each interval.",
    discussion: """
      The first line says that all workers are connected. Failed calls are counted. The end of a \
      worker's stream, as by a change of leader, ends the run with status 1.
      """)

  @Option(help: "Addresses, comma-separated.") var endpoints: String
  @Option(help: "The process ids of the nodes, comma-separated.") var pids: String
  @Option(help: "Lives a second.") var rate = 500
  @Option(help: "How many seconds.") var seconds = 10
  @Option(help: "Seconds for each line.") var interval = 60
  @Option(help: "Seconds without lives before that.") var idle = 0
  @Option(help: "Workers, each with a connection of its own.") var workers = 1
  @Option(help: "Bytes of each payload.") var payload = 256
  @Option(help: "Also publish an event for so many lives.") var lifecyclesPerEvent: Int?
  @Flag(help: "Give each call an idempotency key.") var keys = false
  @OptionGroup var clientFlags: ClientFlags

  func run() async throws {
    let maxWorkers = max(1, min(9_900, Int(clamping: carillon_raise_open_files()) - 64))
    guard [rate, seconds, interval, lifecyclesPerEvent ?? 1].allSatisfy((1...1_000_000).contains),
      (0...3_600).contains(idle), (2...8_192).contains(payload), (1...maxWorkers).contains(workers)
    else {
      throw ValidationError(
        "--rate, --seconds, --interval and --lives-per-event are 1 to 1000000, --idle 0 to 3600, "
          + "--payload 2 to 8192, --workers 1 to \(maxWorkers) (see ulimit -Hn)")
    }
    let target = try Target(.carillon, endpoints, pids, client: try clientFlags.options())
    let loop = MultiThreadedEventLoopGroup.singleton.any()
    let runner = Runner(on: loop, disk: nil)
    let leader = try await runner.leader(of: target)
    try await runner.createJobs(target, leader)
    try await PacedLoad(self, on: loop).run(at: leader, target.client)
  }
}
