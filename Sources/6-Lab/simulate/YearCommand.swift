import ArgumentParser
import Simulator
import Units

extension YearOptions.Fault: ExpressibleByArgument {}
extension YearOptions.Safeguard: ExpressibleByArgument {}

/// `simulate year`. Its option names differ from those of `Simulate`, which would consume them.
struct YearCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "year",
    abstract: "Leave a cluster unattended for a year, and check the alerts that it sends.")

  @Option(help: "The first seed.") var first: UInt32 = 0
  @Option(help: "The number of seeds.") var count: UInt16 = 1
  @Option(help: "The number of simulated days.") var days: UInt16 = 365
  @Option(help: "The maximum number of minutes between the leader's rounds.") var step: Int64 = 30
  @Option(help: "Inject only this kind of fault. Repeatable.") var fault: [YearOptions.Fault] = []
  @Option(help: "Remove a safeguard. Repeatable.") var remove: [YearOptions.Safeguard] = []
  @Flag(help: "Print every fault, run and message.") var verbose = false

  func run() throws {
    guard count > 0, days > 0, (1...30).contains(step) else {
      throw ValidationError("--count and --days must be at least 1, and --step between 1 and 30")
    }
    var options = YearOptions()
    (options.days, options.step) = (Int64(days), .minutes(step))
    (options.faults, options.without) = (fault, remove)
    var hasFailed = false
    for seed in UInt64(first)..<UInt64(first) + UInt64(count) {
      let year = Year(seed: seed, options: options)
      if verbose { year.trace = { print($0) } }
      let violations = year.run()
      for line in [year.summary] + violations { print("seed \(seed): \(line)") }
      hasFailed = hasFailed || !violations.isEmpty
    }
    if hasFailed { throw ExitCode(1) }
  }
}
