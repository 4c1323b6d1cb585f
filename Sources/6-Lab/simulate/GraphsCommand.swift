import ArgumentParser
import Simulator

/// `simulate graphs`. Its option names differ from those of `Simulate`, which would consume them.
struct GraphsCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "graphs",
    abstract:
      "Run random graphs of steps, and compare them with a model, their rewrites and their migration."
  )

  @Option(help: "The first seed.") var first: UInt32 = 0
  @Option(help: "The number of seeds.") var count: UInt32 = 100
  @Option(help: "Run only this check: model, rewrites or release.") var check: String?
  @Flag(help: "Print the graph, the history and the cases of every seed.") var verbose = false

  func run() throws {
    guard count > 0 else { throw ValidationError("--count must be at least 1") }
    let checks = GraphCheck.allCases.filter { check ?? $0.rawValue == $0.rawValue }
    guard !checks.isEmpty else {
      throw ValidationError("--check must be model, rewrites or release")
    }
    var failures: Set<UInt64> = []
    for seed in UInt64(first)..<UInt64(first) + UInt64(count) {
      for check in checks {
        let report = check.run(seed: seed)
        if verbose || report.violation != nil && failures.isEmpty {
          for line in report.history { print(line) }
        }
        if verbose {
          print("cases of seed \(seed): \(report.cases.sorted().joined(separator: ", "))")
        }
        guard let violation = report.violation else { continue }
        print("seed \(seed), \(check): \(violation)")
        failures.insert(seed)
      }
    }
    print("\(failures.count) of \(count) seeds failed")
    if !failures.isEmpty { throw ExitCode(1) }
  }
}
