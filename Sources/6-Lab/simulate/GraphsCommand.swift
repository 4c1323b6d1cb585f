import ArgumentParser
import Simulator

/// `simulate graphs`. Its option names differ from those of `Simulate`, which would consume them.
struct GraphsCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "graphs",
    abstract: "Run random graphs of steps, and check their hosts, limits, cleanup and requeues.")

  @Option(help: "The first seed.") var first: UInt32 = 0
  @Option(help: "The number of seeds.") var count: UInt32 = 100
  @Flag(help: "Print the graph and the history of every seed.") var verbose = false

  func run() throws {
    guard count > 0 else { throw ValidationError("--count must be at least 1") }
    var failures = 0
    for seed in UInt64(first)..<UInt64(first) + UInt64(count) {
      let runs = GraphRuns(seed: seed)
      let violation = runs.run()
      if verbose || violation != nil && failures == 0 { for line in runs.history { print(line) } }
      guard let violation else { continue }
      print("seed \(seed): \(violation)")
      failures += 1
    }
    print("\(failures) of \(count) seeds failed")
    if failures > 0 { throw ExitCode(1) }
  }
}
