import ArgumentParser
import Leader
import Messages
import Queries
import StateMachine
import Units

/// `bench limits`: measures how blocked executions affect other jobs, and how long it takes to
/// grant a job that targets many hosts.
struct LimitsCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "limits",
    abstract:
      "Measure the state machine's cost of blocked executions and of a target with many hosts.",
    discussion: """
      Measures an unlimited job while many executions of another job are blocked by a limit. \
      The column `ns/life` is the CPU time of one job from enqueue through matching and grant \
      to completion, with 16 jobs per log entry. `ratio` compares that with a state machine \
      that has no blocked executions; the two are measured alternately. `slowest` is the \
      slowest entry while the blocked executions were enqueued, in batches of 10,000.
      """)

  @Option(help: "Number of blocked executions, in units of 10,000.") var blocked = 100
  @Option(help: "Number of hosts in the target.") var hosts = 1_000

  private static let rounds = 2_000
  private static let size = 16

  func validate() throws {
    guard (1...500).contains(blocked) else {
      throw ValidationError("--blocked must be between 1 and 500")
    }
    guard (1...5_000).contains(hosts) else {
      throw ValidationError("--hosts must be between 1 and 5000")
    }
  }

  func run() throws {
    try measureTarget()
    let limits: KeyValuePairs<String, (inout Job) -> Void> = [
      "a pool": { $0.pools = [PoolClaim(pool: "one")] },
      "a rate limit": { $0.rate = RateLimit(permits: 1, period: .hours(24)) },
      "500 keys": { $0.concurrency = Concurrency(limitPerKey: 1, keyPointer: "/key") },
    ]
    print("ns/life  ratio  slowest ms  blocked by")
    for (name, limit) in limits {
      var (idle, busy) = (try machine(limit, batches: 0), try machine(limit, batches: blocked))
      var (alone, beside) = (0.0, 0.0)
      for _ in 0..<LimitsCommand.rounds {
        alone += try live(&idle.node)
        beside += try live(&busy.node)
      }
      let each = beside / Double(LimitsCommand.rounds * LimitsCommand.size)
      print(
        column(Int(each * 1e9), 7), column((beside / alone).rounded(to: 2), 6),
        column(Int(busy.slowest * 1e3), 11), " \(name)")
    }
  }

  private func machine(_ limit: (inout Job) -> Void, batches: Int) throws -> (
    node: AppliedMachine, slowest: Double
  ) {
    var node = try AppliedMachine()
    var job = Job(name: "limited", handler: "run", timeouts: Timeouts(attempt: .hours(1)))
    limit(&job)
    try node.apply([
      (.createPool, CreatePoolRequest(pool: Pool(name: "one", units: 1)).encoded()),
      (.createJob, CreateJobRequest(job: job).encoded()),
      (.createJob, CreateJobRequest(job: Job(name: "plain", handler: "run")).encoded()),
      open("first"),
    ])
    var writer = try EnqueueItemsCommand.Writer(requests: 10_000, size: 0)
    for number in 0..<10_000 {
      try writer.add(
        EnqueueRequest(job: job.name, payload: Bytes("{\"key\":\(number % 500)}".utf8)))
    }
    let items = writer.finished()
    let slowest = try (0..<batches).map { _ in try node.apply([(.enqueueItems, items)]).maximum }
      .max()
    _ = try grant(&node, to: node.machine.allSessions.map(\.id))
    try node.apply([open("second")])
    return (node, slowest ?? 0)
  }

  private func open(_ name: String) -> (CommandKind, Bytes) {
    let hello = Hello(name: name, capacity: 1_000, anyHandler: true)
    return (.openSession, OpenSessionRequest(hello: hello).encoded())
  }

  private func grant(_ node: inout AppliedMachine, to sessions: [RecordID]) throws -> Double {
    let begun = threadCPU()
    let pairs = node.machine.readyWork(
      for: sessions.map { FreeSession(session: $0, credits: 1_000) })
    let matching = threadCPU() - begun
    return try matching + node.apply([(.grant, GrantCommand(pairs: pairs).encoded())]).sum
  }

  /// Takes one round of jobs from enqueue to completion, and returns the CPU seconds used.
  private func live(_ node: inout AppliedMachine) throws -> Double {
    let session = node.machine.allSessions[1].id
    let enqueue = (CommandKind.enqueue, EnqueueRequest(job: "plain").encoded())
    var seconds = try node.apply(Array(repeating: enqueue, count: LimitsCommand.size)).sum
    seconds += try grant(&node, to: [session])
    let leases = node.machine.leases(of: session)
    guard leases.count == LimitsCommand.size else {
      throw BenchFailure(
        "\(leases.count) executions were granted, but expected \(LimitsCommand.size)")
    }
    let reports = leases.map { Complete(execution: $0.execution.text, token: $0.token.rawValue) }
    return try seconds
      + node.apply(
        reports.map {
          (.complete, CompleteExecutionRequest(session: session.text, complete: $0).encoded())
        }
      )
      .sum
  }

  private func measureTarget() throws {
    var node = try AppliedMachine()
    for number in 0..<hosts { try node.apply([open("h\(number)")]) }
    let job = Job(name: "patch", handler: "run", target: .init(mode: .all))
    try node.apply([(.createJob, CreateJobRequest(job: job).encoded())])
    let sessions = node.machine.allSessions.map(\.id)
    var seconds = try node.apply([(.enqueue, EnqueueRequest(job: job.name).encoded())]).sum
    var entries = 1
    while node.machine.counts.running < hosts {
      guard entries < 1_000 else {
        throw BenchFailure("the target was not fully granted after 1000 entries")
      }
      seconds += try grant(&node, to: sessions)
      entries += 1
    }
    print(
      "a target of \(hosts) hosts: granted in \(entries) entries and \(Int(seconds * 1e3)) ms of CPU"
    )
  }
}
