import ArgumentParser
import FaultLab
import GRPC
import NIOPosix

/// `bench load`: measures throughput and latency with closed-loop clients.
struct LoadCommand: AsyncParsableCommand {
  enum Output: String, ExpressibleByArgument, CaseIterable {
    case table
    case json
  }

  enum ClientKind: String, ExpressibleByArgument, CaseIterable {
    case library
    case lean
  }

  static let configuration = CommandConfiguration(
    commandName: "load", abstract: "Closed-loop load, ours and the peer's in turns.",
    discussion: """
      Each figure is the median of the repeats, which take turns between the systems. CPU is that of
      all the nodes together. The life of an execution is enqueue, lease, complete; etcd's is three
      durable writes to one key: Put, Put, DeleteRange. JetStream's is a publish, a pull, and a
      confirmed acknowledgement. Their enqueue and publish are the first of these steps.
      """)

  @Option(help: "Carillon's addresses, comma-separated.")
  var endpoints: String
  @Option(help: "The process ids of its nodes, comma-separated.")
  var pids: String
  @Option(help: "etcd's addresses, comma-separated; none: no peer.")
  var etcdEndpoints: String?
  @Option(help: "The process ids of etcd's nodes.")
  var etcdPids: String?
  @Option(help: "The addresses of the NATS servers j0, j1 and j2, as the peer instead of etcd.")
  var jetstreamEndpoints: String?
  @Option(help: "Their process ids.")
  var jetstreamPids: String?
  @Flag(help: "JetStream deletes acknowledged messages.")
  var workQueue = false
  @Flag(help: "Give each enqueue and publish an idempotency key, or a Nats-Msg-Id.")
  var keys = false
  @Option(help: "Carillon's gRPC client: the product's, or prepared frames in plain text.")
  var client = ClientKind.library
  @Option(help: "A directory on the disk of all nodes, whose flushes are counted.")
  var disk: String?
  @Option(help: "Clients at once, comma-separated.")
  var clients = "1,16,64,256"
  @Option(help: "What they do, comma-separated: enqueue, publish, life.")
  var work = "enqueue,life"
  @Option(help: "How long each run is measured.")
  var seconds = 5.0
  @Option(help: "Seconds of load before that.")
  var warmUp = 1.0
  @Option(help: "Runs of each setting and system.")
  var repeats = 3
  @Option(help: "Bytes of each payload, 2 at least.")
  var payload = 256
  @Option(name: .shortAndLong, help: "table or json.")
  var output = Output.table
  @OptionGroup var clientFlags: ClientFlags

  func run() async throws {
    var targets = try targets()
    let works = try Target.list(work, "--work") { Work(rawValue: $0) }
    let counts = try Target.list(clients, "--clients") {
      Int($0).flatMap { (1...4_096).contains($0) ? $0 : nil }
    }
    guard (2...1_000_000).contains(payload), (1...100).contains(repeats), seconds > 0, warmUp >= 0
    else {
      throw ValidationError(
        "--payload is 2 to 1000000, --repeats 1 to 100, --seconds above 0, --warm-up 0 or more")
    }
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    let runner = Runner(on: group.next(), disk: disk)
    for index in targets.indices { try await targets[index].measureRest() }
    var all: [[Statistics]] = []
    for work in works {
      for clients in counts {
        var repeated = [[Statistics]](repeating: [], count: targets.count)
        for number in 1...repeats {
          for (index, target) in targets.enumerated() {
            let setting = Setting(
              target: target, work: work, clients: clients, payload: payload, hasKeys: keys,
              isLean: client == .lean && target.kind == .carillon, usesWorkQueue: workQueue)
            let statistics = try await measure(
              setting, beside: targets.first { $0.kind != target.kind }, runner)
            repeated[index].append(statistics)
            LoadCommand.printProgress(statistics, number, of: repeats)
          }
        }
        all += repeated
      }
    }
    let report = Report(all)
    print(output == .json ? report.json : report.table)
    let errors = report.runs.map(\.errors).reduce(0, +)
    if errors > 0 {
      BenchCommand.printError("\(errors) operations failed: these figures are no measurement")
      throw ExitCode(1)
    }
  }

  /// Makes a run and waits for its background work. It is made again if the other system did not rest.
  private func measure(
    _ setting: Setting, beside other: Target?, _ runner: Runner
  ) async throws -> Statistics {
    func waitForRest(_ target: Target) async throws -> Double {
      let wait = try await target.rest.wait(
        afterLoadOf: warmUp + seconds, ProcessCPU(pids: target.pids).coresInNextSecond)
      if !wait.hasRested {
        BenchCommand.printError("\(target.kind) is still busy \(wait.seconds) s after the load")
      }
      return wait.cpuSeconds
    }
    let others = ProcessCPU(pids: other?.pids ?? [])
    for _ in 0..<4 {
      let (before, start) = (try others.requireSeconds(), ContinuousClock.now)
      var statistics = try await runner.run(setting, warmUp: warmUp, seconds: seconds)
      let cores =
        try (others.requireSeconds() - before) / max(1, start.duration(to: .now) / .seconds(1))
      let later = try await waitForRest(setting.target)
      statistics.laterMicrosecondsPerOperation = later * 1e6 / Double(statistics.allOperations)
      guard let other, statistics.errors == 0, cores > other.rest.maxCores else {
        return statistics
      }
      BenchCommand.printError(
        "\(statistics.system) runs again: the other system used \(cores.rounded(to: 2)) cores")
      _ = try await waitForRest(other)
    }
    throw BenchFailure("the other system was busy during four runs of \(setting.target.kind)")
  }

  private func targets() throws -> [Target] {
    let ours = try Target(.carillon, endpoints, pids, client: try clientFlags.options())
    if client == .lean {
      guard case .plaintext = ours.client.security, ours.client.token == nil,
        payload <= LeanCaller.maxPayload
      else {
        throw ValidationError(
          "--client lean takes no TLS, no token, and payloads up to \(LeanCaller.maxPayload) bytes")
      }
    }
    guard etcdEndpoints == nil || (jetstreamEndpoints == nil && !keys) else {
      throw ValidationError("etcd goes with neither --keys nor another peer")
    }
    if let jetstreamEndpoints {
      return [ours, try Target(.jetstream, jetstreamEndpoints, jetstreamPids ?? "")]
    }
    guard let etcdEndpoints else { return [ours] }
    return [ours, try Target(.etcd, etcdEndpoints, etcdPids ?? "")]
  }

  private static func printProgress(_ statistics: Statistics, _ number: Int, of repeats: Int) {
    var line =
      "\(statistics.system) \(statistics.work) clients=\(statistics.clients) \(number)/\(repeats): "
      + "\(statistics.operationsPerSecond.rounded(to: 0)) ops/s, "
      + "p50 \(statistics.p50Microseconds.rounded(to: 0)) µs, "
      + "p99 \(statistics.p99Microseconds.rounded(to: 0)) µs, "
      + "\(statistics.cpuMicrosecondsPerOperation.rounded(to: 1)) µs CPU/op"
    if let flushes = statistics.flushesPerOperation {
      line += ", \(flushes.rounded(to: 3)) flushes/op"
    }
    if let error = statistics.firstError {
      line += "; \(statistics.errors) errors, first: \(error)"
    }
    BenchCommand.printError(line)
  }
}
