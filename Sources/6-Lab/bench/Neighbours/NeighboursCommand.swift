import ArgumentParser
import Client
import GRPC
import Glibc
import Messages
import NIOCore
import NIOPosix
import Units

/// `bench neighbours`: measures how one client's workloads affect another client's latency.
struct NeighboursCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "neighbours",
    abstract: "Measure how one client's load affects another client's latency.",
    discussion: """
      A well-behaved client enqueues at a fixed rate, and its worker completes each execution. \
      Its latency is measured alone, then while another client runs each workload, and the two \
      p99 values are compared. In the report, `life` is a job from enqueue to completion.

      Workloads (select them with --habits):
      \(Workloads.all.map { "  \($0.name): \($0.about)" }.joined(separator: "\n"))

      Exit status: 0 on success; 1 if the leader changed, a call failed, a median exceeded \
      --limit, or (with --together) an enqueue took more than \(maxTogether.rounded(to: 0)) s.
      """)

  @Option(help: "Node addresses, comma-separated.") var endpoint = ""
  @Option(help: "Workloads to run, comma-separated (default: all).") var habits = ""
  @Option(help: "Seconds per measurement.") var seconds = 10
  @Option(help: "Executions per second that the well-behaved client enqueues.") var rate = 200
  @Option(help: "Size of the workloads; short is a tenth of full.") var extent = Extent.full
  @Option(
    help: """
      Maximum median latency, as a multiple of the median without a workload (default: 5, or no \
      limit with --together).
      """)
  var limit: Double?
  @Option(help: "Maximum number of leader changes during a workload.") var changes = 0
  @Flag(help: "Run all workloads at once instead of one after another.") var together = false
  @Flag(help: "Print the names of the workloads and exit.") var list = false
  @Option(name: .shortAndLong, help: "Output format.") var output = LoadCommand.Output.table
  @OptionGroup var clientFlags: ClientFlags

  /// The maximum enqueue latency in seconds with `--together`. All workloads together saturate a
  /// small machine, so the median only reflects the machine's size, whereas the slowest call
  /// reveals a stall.
  private static let maxTogether = 2.0

  func run() async throws {
    guard (1...86_400).contains(seconds), (1...10_000).contains(rate), limit ?? 1 >= 1, changes >= 0
    else {
      throw ValidationError(
        """
        --seconds must be between 1 and 86400, --rate between 1 and 10000, --limit at least 1, \
        and --changes at least 0
        """)
    }
    let chosen = try habits.split(separator: ",").map { name in
      guard let habit = Workloads.all.first(where: { $0.name == name }) else {
        throw ValidationError(
          """
          unknown workload '\(name)': use one of \
          \(Workloads.all.map(\.name).joined(separator: ", "))
          """)
      }
      return habit
    }
    let all = chosen.isEmpty ? Workloads.all : chosen
    if list { return print(all.map(\.name).joined(separator: "\n")) }
    guard !endpoint.isEmpty else {
      throw ValidationError("--endpoint is required: give the addresses of the cluster's nodes")
    }
    let run = NeighboursRun(
      addresses: try Target.list(endpoint, "--endpoint") { Address($0) },
      options: try clientFlags.options(), seconds: seconds, rate: rate, extent: extent)
    var report = NeighboursReport(rows: [])
    var faults: [String] = []
    for group in together ? [all] : all.map({ [$0] }) {
      let row = try await run.measure(group)
      report.rows.append(row)
      faults += row.faults(
        limit: together ? limit : limit ?? 5,
        maxSeconds: together ? NeighboursCommand.maxTogether : nil, changes: UInt64(changes)
      ).map { "during \(row.habit): \($0)" }
      BenchCommand.printError(
        """
        \(row.habit): enqueue p99 \(row.beside.enqueue.p99.rounded(to: 1)) ms \
        (\(row.enqueueRatio.rounded(to: 1))× baseline); enqueue to completion p99 \
        \(row.beside.life.p99.rounded(to: 1)) ms (\(row.lifecycleRatio.rounded(to: 1))× \
        baseline); \(row.leaderChanges) leader changes
        """)
    }
    print(output == .json ? report.json : report.table)
    for fault in faults { BenchCommand.printError(fault) }
    if !faults.isEmpty { throw ExitCode.failure }
  }
}

extension Extent: ExpressibleByArgument {}

/// Measures one cluster. The measured client and the client that runs the workloads have one thread
/// each.
struct NeighboursRun: Sendable {
  let addresses: [Address]
  let options: ClientOptions
  let seconds: Int
  let rate: Int
  let extent: Extent
  private let group = MultiThreadedEventLoopGroup(numberOfThreads: 2)

  init(
    addresses: [Address], options: ClientOptions, seconds: Int, rate: Int, extent: Extent
  ) {
    self.addresses = addresses
    self.options = options
    self.seconds = seconds
    self.rate = rate
    self.extent = extent
  }

  func connect() async throws -> WorkloadClient {
    try await client(Client.connect(to: addresses, options: options, on: group.next()))
  }

  func measure(_ habits: [any Workload]) async throws -> NeighbourRow {
    let calls = try await Client.connect(to: addresses, options: options, on: group.next())
    let loop = group.next()
    do {
      try await client(calls).makeJob(
        MeasuredClient.job, queue: MeasuredClient.job, handler: LifecycleLoad.handler)
    } catch let error as CallError where error.status.code == .alreadyExists {}
    // Wait for the disks to finish the previous workload's writes, which would inflate the
    // baseline.
    if extent == .full { try await Task.sleep(for: .seconds(5)) }
    // A minute is enough to measure the baseline.
    let alone = try await latencies(try await leader(calls), on: loop, seconds: min(seconds, 60))
    let before = try await status(calls)
    let first = try await client(calls)
    for habit in habits { try await habit.prepare(first) }
    // Wait for the disks to finish the preparation's writes.
    try await Task.sleep(for: .seconds(extent == .full ? 5 : 1))
    let second = try await client(calls)
    // Each workload gets its own client, because 1,000 subscriptions use up all streams of a
    // connection.
    var actors = [second]
    for _ in habits.dropFirst() {
      let own = try await Client.connect(to: addresses, options: options, on: calls.eventLoop)
      actors.append(try await client(own))
    }
    if habits.count > 1 {
      BenchCommand.printError("preparation finished; starting \(habits.count) workloads")
    }
    let acting = Task { [actors] in
      try await withThrowingTaskGroup(of: Void.self) { group in
        for (habit, actor) in zip(habits, actors) {
          group.addTask { try await NeighboursRun.act(habit, actor) }
        }
        try await group.waitForAll()
      }
    }
    let beside = try await latencies(second.leader, on: loop, seconds: seconds)
    acting.cancel()
    var habitError: String?
    do { try await acting.value } catch is CancellationError {} catch { habitError = "\(error)" }
    for actor in actors.dropFirst() { await actor.calls.close() }
    for habit in habits { try await habit.cleanUp(second) }
    let after = try await waitUntilProcessed(
      calls, waiting: before.waiting, atMost: .seconds(habits.count > 1 ? 30 : 600))
    await calls.close()
    return NeighbourRow(
      habit: habits.count == 1 ? habits[0].name : "all \(habits.count) habits", alone: alone,
      beside: beside, leaderChanges: after.term - before.term, habitError: habitError)
  }

  /// Runs a workload. A failure is printed immediately, because the other workloads may continue
  /// for an hour.
  private static func act(_ habit: any Workload, _ client: WorkloadClient) async throws {
    let began = ContinuousClock.now
    do { try await habit.act(client) } catch {
      if error is CancellationError { throw error }
      let seconds = (.now - began).components.seconds
      let failure = BenchFailure("\(habit.name) failed after \(seconds) s: \(error)")
      BenchCommand.printError("\(failure)")
      throw failure
    }
  }

  private func client(_ calls: Client) async throws -> WorkloadClient {
    WorkloadClient(
      calls: calls, addresses: addresses, leader: try await leader(calls), options: options,
      extent: extent)
  }

  private func latencies(
    _ leader: Address, on loop: any EventLoop, seconds: Int
  ) async throws -> Latencies {
    var random = SystemRandomNumberGenerator()
    let seed = random.next()
    let done = loop.makePromise(of: Latencies.self)
    loop.execute {
      MeasuredClient(
        turn: Turn(eventLoop: loop), addresses: addresses, leader: leader, options: options,
        rate: rate, seconds: seconds, seed: seed
      ) { done.succeed($0) }.run()
    }
    return try await done.futureResult.get()
  }

  private func status(_ client: Client) async throws -> ClusterStatus {
    var options = CallOptions()
    options.isRead = true
    return try ClusterStatus(
      decoding: try await client.unary(
        Methods.ClusterService.getStatus.path, GetStatusRequest().encoded(), options
      ).message)
  }

  /// Waits until the cluster has processed the work that the workloads left behind, so that the
  /// next measurement starts undisturbed.
  private func waitUntilProcessed(_ client: Client, waiting: UInt64, atMost limit: Duration)
    async throws -> ClusterStatus
  {
    let end = ContinuousClock.now + limit
    var last = try await status(client)
    var minimum = last.waiting
    var secondsLeft = 60
    while last.waiting > waiting, secondsLeft > 0, .now < end {
      try await Task.sleep(for: .seconds(1))
      last = try await status(client)
      secondsLeft = last.waiting < minimum ? 60 : secondsLeft - 1
      minimum = min(minimum, last.waiting)
    }
    return last
  }

  private func leader(_ client: Client) async throws -> Address {
    let status = try await status(client)
    guard let member = status.members.first(where: { $0.name == status.leader }),
      let address = Address(member.address)
    else { throw BenchFailure("the cluster reports no leader") }
    return address
  }
}

extension ClusterStatus {
  /// The number of executions that wait for a worker.
  fileprivate var waiting: UInt64 { executions.first { $0.name == "WAITING" }?.count ?? 0 }
}
