import ArgumentParser
import Checkers
import Glibc
import Simulator
import Units

/// Runs seeds of the simulator: `tools/simulate`.
@main
struct Simulate: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "tools/simulate",
    abstract: "Simulate whole clusters under faults, deterministically from a seed.",
    discussion: """
      Each seed determines its own nodes, faults and calls. When a seed fails, the simulator \
      shrinks the run, then prints its last events and a command that replays it in full.
      """,
    subcommands: [
      CoreScript.self, Mutations.self, YearCommand.self, GraphsCommand.self, TimesCommand.self,
    ])

  @Option(help: "Run this seed only.") var seed: UInt64?
  @Option(help: "Run the seeds from A through B, written as A..B.") var seeds: String?
  @Option(help: "Run for this many minutes, starting at the first of --seeds (default: 0).")
  var minutes: Double?
  @Flag(help: "Print every event of the last seed that was run.") var replay = false
  @Flag(help: "Print only the seed and trace digest of each run.") var digests = false
  @Option(help: "The initial number of nodes (1 to 9).") var nodes: Int?
  @Option(help: "The simulated time with faults, in milliseconds.") var milliseconds: Int64?
  @Option(help: "Kinds of faults to exclude, comma-separated.") var without: String?
  @Option(help: "Kinds of faults to include in every run, comma-separated.") var with: String?
  @Option(help: "The client load, in thousandths of the load that the seed draws.") var load: Int?
  @Flag(help: "Run flows with every seed, instead of with every sixteenth.") var flows = false
  @Flag(
    inversion: .prefixedNo,
    help: """
      Heal only a majority of the nodes, and require progress. By default, every tenth seed does \
      this, unless another option changes or records the runs.
      """)
  var liveness: Bool?
  @Flag(help: "Print one line for each seed that fails, and continue.") var keepGoing = false
  @Option(help: "Write the clients' history of the last seed to this file, as JSON lines.")
  var history: String?
  @Option(help: "Write the Raft state changes of the last seed to this file, as JSON lines.")
  var trace: String?

  @Option(help: ArgumentHelp(visibility: .hidden)) var progress: String?

  func validate() throws {
    if let nodes, !(1...9).contains(nodes) {
      throw ValidationError("--nodes must be between 1 and 9")
    }
    if seed != nil, seeds != nil || minutes != nil {
      throw ValidationError("--seed cannot be combined with --seeds or --minutes")
    }
    if let minutes, !(minutes > 0) { throw ValidationError("--minutes must be greater than 0") }
    if let milliseconds, !(1...3_600_000).contains(milliseconds) {
      throw ValidationError("--milliseconds must be between 1 and 3600000")
    }
    if let load, !(0...1_000).contains(load) {
      throw ValidationError("--load must be between 0 and 1000")
    }
    if liveness == true, flows || load != nil || history != nil {
      throw ValidationError(
        "--liveness has its own clients, so it cannot be combined with --flows, --load or --history"
      )
    }
    for kind in try Simulate.kinds(with).kinds {
      if liveness != true, kind.needsLiveness {
        throw ValidationError("the fault '\(kind.name)' never ends: add --liveness")
      }
      if liveness == true, !FaultKinds.liveness.contains(kind) {
        throw ValidationError(
          "--liveness does not support the fault '\(kind.name)': use one of \(FaultKinds.liveness.names)"
        )
      }
    }
    _ = try range()
  }

  func run() throws {
    var options = try options()
    let range = try range()
    // If this process traps, this file shows the seed and, with --replay, what had happened.
    let progress = try progress.map { (path: $0, file: try HistoryFile.begin($0)) }
    if replay, let progress {
      options.echo = { line in
        try? HistoryFile.write(Bytes("\(line)\n".utf8), to: progress.file, progress.path)
      }
    }
    let watch = ContinuousClock()
    let began = watch.now
    var summary = Summary()
    var hasFailed = false
    for seed in range {
      options.checksLiveness = liveness ?? (hasDefaultRuns && SimulatorOptions.isLivenessSeed(seed))
      if let progress {
        try HistoryFile.begin("seed \(seed)", in: progress.file, progress.path)
      }
      let simulation = Simulation(seed: seed, options: options)
      let states = StateTrace()
      if trace != nil { simulation.observer = states.record }
      let outcome = simulation.run()
      let isLast =
        outcome.violation != nil && !keepGoing || seed == range.upperBound
        || minutes.map { watch.now - began >= .seconds($0 * 60) } ?? false
      if let history, isLast {
        try HistoryFile.write(simulation.recording.jsonLines, to: history)
      }
      if let trace, isLast { try HistoryFile.write(states.jsonLines, to: trace) }
      if digests { print(seed, String(outcome.trace, radix: 16)) }
      if outcome.violation == nil {
        summary.add(outcome)
      } else {
        printFailure(outcome, options)
        guard keepGoing else { throw ExitCode(1) }
        hasFailed = true
      }
      guard isLast else { continue }
      if replay { for line in outcome.history { print(line) } }
      break
    }
    if !digests { print(summary.text(processor: .nanoseconds(Simulate.processorTime))) }
    if hasFailed { throw ExitCode(1) }
  }

  private var hasDefaultRuns: Bool {
    [with, without, history, trace].allSatisfy { $0 == nil } && !flows
      && nodes == nil && milliseconds == nil && load == nil
  }

  private func printFailure(_ outcome: Outcome, _ options: SimulatorOptions) {
    print("seed \(outcome.seed): \(outcome.violation ?? "")")
    if keepGoing { return }
    if replay {
      for line in outcome.history { print(line) }
      return
    }
    var shrinker = Shrinker(outcome, options)
    shrinker.run()
    print("smallest of \(shrinker.runs) runs: \(shrinker.outcome.violation ?? "")")
    var smallest = shrinker.options
    smallest.keepsHistory = true
    let history = Simulation(seed: outcome.seed, options: smallest).run().history
    if history.count > Simulate.lastLines {
      print(
        "the last \(Simulate.lastLines) of \(history.count) events, with times in microseconds:")
    }
    for line in history.suffix(Simulate.lastLines) { print(line) }
    print("to replay it in full: \(shrinker.options.command(seed: outcome.seed))")
  }

  /// How many lines of a failing seed's history are printed without --replay.
  private static let lastLines = 60

  private func options() throws -> SimulatorOptions {
    var options = SimulatorOptions()
    options.nodes = nodes
    options.duration = milliseconds.map { .milliseconds($0) }
    options.without = try Simulate.kinds(without)
    options.with = try Simulate.kinds(with)
    options.load = load ?? 1_000
    options.hasFlows = flows
    options.keepsHistory = replay
    return options
  }

  private static func kinds(_ list: String?) throws -> FaultKinds {
    var kinds: FaultKinds = []
    for name in (list ?? "").split(separator: ",") {
      guard let kind = FaultKind(name: String(name)) else {
        throw ValidationError(
          "unknown kind of fault '\(name)': use one of \(FaultKinds.all.names)")
      }
      kinds.insert(kind)
    }
    return kinds
  }

  /// The CPU time of this process in nanoseconds. Other work on the machine does not count.
  private static var processorTime: UInt64 { UInt64(clock()) * 1_000 }

  private func range() throws -> ClosedRange<UInt64> {
    if let seed { return seed...seed }
    guard let seeds else { return 0...(minutes == nil ? 99 : UInt64.max - 1) }
    let parts = seeds.split(separator: "..", omittingEmptySubsequences: false).map { UInt64($0) }
    if parts.count == 1, minutes != nil, let first = parts[0] { return first...UInt64.max - 1 }
    guard parts.count == 2, let first = parts[0], let last = parts[1], first <= last,
      last < UInt64.max
    else {
      throw ValidationError(
        "invalid value '\(seeds)' for --seeds: use A..B, with A no greater than B")
    }
    return first...last
  }
}
