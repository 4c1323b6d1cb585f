import ArgumentParser
import Leader
import Messages
import Queries
import StateMachine
import Units

/// `bench placement`: measures what selectors add to the CPU time of a grant.
struct PlacementCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "placement",
    abstract:
      "Measure the state machine's CPU time per grant, with and without placement rules.",
    discussion: """
      Creates as many jobs as workers, and every worker requests work. Measures the time that \
      the leader spends on matching and on applying the grants. The column `ratio` compares \
      with jobs that have no placement rules.
      """)

  @Option(help: "Number of connected workers, with 20 per rack.") var workers = 1_000
  @Option(help: "Rounds of matching per output row.") var rounds = 200

  func validate() throws {
    guard (1...5_000).contains(workers) else {
      throw ValidationError("--workers must be between 1 and 5000")
    }
    guard (1...1_000).contains(rounds) else {
      throw ValidationError("--rounds must be between 1 and 1000")
    }
  }

  func run() throws {
    let cases: KeyValuePairs<String, (Int) -> Placement?> = [
      "none": { _ in nil }, "host = H": { Placement(required: "host = h\($0)") },
      "rack = R": { Placement(required: "rack = \($0 / 20)") },
      "rack != R": { Placement(required: "rack != \($0 / 20)") },
      "prefers rack = R": { Placement(preferred: "rack = \($0 / 20)") },
    ]
    print("grants/round  ns/grant  ratio  placement")
    for size in [1, 100] {
      let times = try cases.map { try measure(size, $0.value) }
      for (time, name) in zip(times, cases.map(\.key)) {
        print(
          column(size, 12), column(Int(time * 1e9), 9), column((time / times[0]).rounded(to: 2), 6),
          " \(name)")
      }
    }
  }

  /// Returns the mean CPU seconds per grant.
  private func measure(_ size: Int, _ placement: (Int) -> Placement?) throws -> Double {
    var node = try AppliedMachine()
    for number in 0..<workers {
      var hello = Hello(name: "h\(number)", capacity: 10_000, anyHandler: true)
      hello.labels = [Label("rack", "\(number / 20)")]
      let job = Job(name: "j\(number)", handler: "run", placement: placement(number))
      try node.apply([
        (.openSession, OpenSessionRequest(hello: hello).encoded()),
        (.createJob, CreateJobRequest(job: job).encoded()),
      ])
    }
    var (free, seconds, granted) = (FreeSessions(), 0.0, 0)
    for session in node.machine.allSessions { free[credits: session.id] = size }
    for round in 0..<rounds {
      let jobs = (0..<size).map { "j\((round * size + $0) % workers)" }
      try node.apply(jobs.map { (.enqueue, EnqueueRequest(job: $0).encoded()) })
      let begun = threadCPU()
      let pairs = node.machine.readyWork(for: &free, limit: size)
      seconds += threadCPU() - begun
      seconds += try node.apply([(.grant, GrantCommand(pairs: pairs).encoded())]).sum
      granted += pairs.count
    }
    return seconds / Double(granted)
  }
}
