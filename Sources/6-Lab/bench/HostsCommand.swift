import ArgumentParser
internal import CLinux
import Client
import GRPC
import Logging
import Messages
import NIOCore
import NIOPosix
import Synchronization
import Units
import Worker

/// `bench hosts`: runs many real in-process workers on one event loop, for `tools/soak hosts`.
struct HostsCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "hosts",
    abstract: "Run many workers, each with its own host name and connections.",
    discussion: """
      The handler `hold` runs until it is stopped, and the handler `short` for --duration. Every \
      second, one line of JSON counts the attempts of each handler and the hosts that ran them.
      """)

  @Option(help: "Node addresses, comma-separated.") var endpoint: String
  @Option(help: "Number of hosts.") var hosts = 5_000
  @Option(help: "The number in the name of the first host.") var first = 1
  @Option(help: "Hosts to start per second.") var rate = 250
  @Option(help: "Slots of each host.") var slots: UInt32 = 1
  @Option(help: "Duration of a short attempt in milliseconds.") var duration: UInt32 = 0
  @Option(help: "Milliseconds before a node that is down is dialled again.") var redial: UInt16?
  @Option(help: "Duration of the run in seconds.") var seconds: UInt32 = 3_600
  @OptionGroup var clientFlags: ClientFlags

  private final class Counts: Sendable {
    /// The number of attempts on each host, by what happened to them.
    let attempts = Mutex<[String: [Int: Int]]>(["held": [:], "stopped": [:], "short": [:]])

    func add(_ name: String, on host: Int) {
      attempts.withLock { $0[name]?[host, default: 0] += 1 }
    }

    var json: String {
      let fields = attempts.withLock { $0 }.map { name, counts in
        """
        "\(name)":{"attempts":\(counts.values.reduce(0, +)),"hosts":\(counts.count),\
        "min":\(counts.values.min() ?? 0),"max":\(counts.values.max() ?? 0)}
        """
      }
      return "{\(fields.joined(separator: ","))}"
    }
  }

  func run() async throws {
    let addresses = try Target.list(endpoint, "--endpoint") { Address($0) }
    let maxHosts = max(1, (Int(clamping: carillon_raise_open_files()) - 64) / addresses.count)
    guard (1...maxHosts).contains(hosts), [first, rate].allSatisfy((1...1_000_000).contains) else {
      throw ValidationError(
        """
        --hosts must be between 1 and \(maxHosts) (see ulimit -Hn), and --first and --rate between \
        1 and 1000000
        """)
    }
    var options = try clientFlags.options()
    if let redial { options.minBackoff = .milliseconds(Int64(redial)) }
    let (loop, counts) = (MultiThreadedEventLoopGroup.singleton.any(), Counts())
    loop.execute { [options] in
      let turn = Turn(eventLoop: loop)
      for index in 0..<hosts {
        loop.assumeIsolated().scheduleTask(in: .microseconds(Int64(index * 1_000_000 / rate))) {
          let channel = ClusterChannel(
            turn: turn, addresses: addresses, options: options, seed: UInt64(first + index))
          start(first + index, channel, counts)
        }
      }
    }
    for _ in 0..<seconds {
      try await Task.sleep(for: .seconds(1))
      BenchCommand.printAtOnce(counts.json)
    }
  }

  private func start(_ number: Int, _ channel: ClusterChannel, _ counts: Counts) {
    let name = "host-\(number).example.org"
    let handlers: [String: InProcessAttempt.Handler] = [
      "hold": { _ in
        counts.add("held", on: number)
        defer { counts.add("stopped", on: number) }
        while true { try await Task.sleep(for: .seconds(86_400)) }
      },
      "short": { [duration] _ in
        if duration > 0 { try await Task.sleep(for: .milliseconds(duration)) }
        counts.add("short", on: number)
        return []
      },
    ]
    var logger = Logger(label: name) { StreamLogHandler.standardError(label: $0) }
    logger.logLevel = number % 250 == 1 ? .info : .error
    channel.followMembers()
    InProcessLoop(
      Hello(name: name, version: Release.version, capacity: slots, labels: [Label("host", name)]),
      handlers: handlers, channel: channel, logger: logger, executor: globalConcurrentExecutor
    ).start { BenchCommand.printError("the cluster rejected \(name): \($0?.message ?? "")") }
  }
}
