import ArgumentParser
import Simulator

/// `simulate times`. Its option names differ from those of `Simulate`, which would consume them.
struct TimesCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "times",
    abstract: "Disturb a schedule at random, and compare the states of its times with a model.")

  @Option(help: "The first seed.") var first: UInt32 = 0
  @Option(help: "The number of seeds.") var count: UInt32 = 100

  func run() throws {
    guard count > 0 else { throw ValidationError("--count must be at least 1") }
    var failures = 0
    for seed in UInt64(first)..<UInt64(first) + UInt64(count) {
      let report = TimeCheck.run(seed: seed)
      guard let violation = report.violation else { continue }
      if failures == 0 { for line in report.history { print(line) } }
      print("seed \(seed): \(violation)")
      failures += 1
    }
    print("\(failures) of \(count) seeds failed")
    if failures > 0 { throw ExitCode(1) }
  }
}
