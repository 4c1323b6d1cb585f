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
    commandName: "load",
    abstract: "Measure throughput and latency, optionally compared with etcd or NATS JetStream.",
    discussion: """
      Each client starts its next operation when the previous one has finished (closed loop). \
      Runs alternate between the systems, and each result is the median of the repeats. CPU \
      time is summed over all nodes.

      The workload `life` is a job from enqueue through lease to completion. On etcd, it is \
      three durable writes to one key: Put, Put and DeleteRange. On JetStream, it is a publish, \
      a pull and a confirmed acknowledgement. On those two systems, the workloads `enqueue` and \
      `publish` perform only the first of these steps.
      """)

  @Option(help: "Addresses of the Carillon nodes, comma-separated.")
  var endpoints: String
  @Option(help: "Process IDs of the Carillon nodes, comma-separated.")
  var pids: String
  @Option(help: "Addresses of an etcd cluster to compare with, comma-separated.")
  var etcdEndpoints: String?
  @Option(help: "Process IDs of the etcd nodes, comma-separated.")
  var etcdPids: String?
  @Option(help: "Addresses of the NATS servers j0, j1 and j2, to compare with JetStream.")
  var jetstreamEndpoints: String?
  @Option(help: "Process IDs of the NATS servers, comma-separated.")
  var jetstreamPids: String?
  @Flag(help: "Make JetStream delete acknowledged messages.")
  var workQueue = false
  @Flag(help: "Send an idempotency key (JetStream: a Nats-Msg-Id) with each enqueue and publish.")
  var keys = false
  @Option(
    help: """
      The gRPC client for Carillon: library is Carillon's own client, and lean sends prebuilt \
      frames without TLS.
      """)
  var client = ClientKind.library
  @Option(help: "Count the flushes of the disk that holds this directory and the nodes' data.")
  var disk: String?
  @Option(help: "Numbers of concurrent clients, comma-separated.")
  var clients = "1,16,64,256"
  @Option(
    help:
      "Workloads, comma-separated: enqueue, publish, or life (a job from enqueue to completion).")
  var work = "enqueue,life"
  @Option(help: "Seconds to measure in each run.")
  var seconds = 5.0
  @Option(help: "Seconds of load before each measurement.")
  var warmUp = 1.0
  @Option(help: "Number of runs per setting and system.")
  var repeats = 3
  @Option(help: "Payload size in bytes (at least 2).")
  var payload = 256
  @Option(name: .shortAndLong, help: "Output format.")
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
        """
        --payload must be between 2 and 1000000, --repeats between 1 and 100, --seconds greater \
        than 0, and --warm-up at least 0
        """)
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
      BenchCommand.printError("\(errors) operations failed, so these results are not valid")
      throw ExitCode(1)
    }
  }

  /// Performs one run and waits for the background work that it causes. The run is repeated if the
  /// other system was busy at the same time.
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
        """
        repeating the run on \(statistics.system), because the other system used \
        \(cores.rounded(to: 2)) cores meanwhile
        """)
      _ = try await waitForRest(other)
    }
    throw BenchFailure(
      "cannot measure \(setting.target.kind): the other system was busy during all four attempts")
  }

  private func targets() throws -> [Target] {
    let ours = try Target(.carillon, endpoints, pids, client: try clientFlags.options())
    if client == .lean {
      guard case .plaintext = ours.client.security, ours.client.token == nil,
        payload <= LeanCaller.maxPayload
      else {
        throw ValidationError(
          """
          --client lean does not support TLS, tokens, or payloads above \
          \(LeanCaller.maxPayload) bytes: use --client library
          """)
      }
    }
    guard etcdEndpoints == nil || (jetstreamEndpoints == nil && !keys) else {
      throw ValidationError(
        "--etcd-endpoints cannot be combined with --keys or --jetstream-endpoints")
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
