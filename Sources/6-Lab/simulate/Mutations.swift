import ArgumentParser
import Glibc
import Simulator

/// `simulate mutations`: reintroduces a known bug, which the simulator must find. `tools/simulate
/// --mutations` runs each bug in its own process, because some of them make a process trap.
struct Mutations: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "mutations",
    abstract: "Reintroduce a known bug, and run seeds until one finds it.",
    discussion: """
      Prints a table row with the bug, its module, what it does, the number of seeds tried, the \
      seed that found it, and the violation. Each seed is printed to standard error before it \
      runs, so that the seed is known if the process crashes.

      Exit status: 0 if the bug was found, 1 if no seed found it, 64 for an invalid command \
      line.
      """)

  @Flag(help: "Print the names of all bugs.") var list = false
  @Flag(help: "Print the bug's module and description, and exit.") var describe = false
  @Option(help: "The name of the bug.") var bug: String?
  @Option(help: "The first seed to try.") var first: UInt64 = 0
  @Option(help: "The maximum number of seeds to try.") var most: UInt64 = 200

  func run() throws {
    if list {
      for bug in Bug.all { print(bug.name) }
      return
    }
    guard let name = bug else {
      throw ValidationError("--bug is required: use --list to see the names of all bugs")
    }
    guard let bug = Bug(named: name) else {
      throw ValidationError("unknown bug '\(name)': use --list to see the names of all bugs")
    }
    if describe { return print("\(bug.module.rawValue) | \(bug.effect)") }
    guard most > 0, first <= UInt64.max - most else {
      throw ValidationError(
        "--most must be at least 1, and --first plus --most must fit into 64 bits")
    }
    for seed in first..<(first + most) {
      let text = "seed \(seed)\n"
      unsafe _ = write(STDERR_FILENO, text, text.utf8.count)
      if let found = bug.findSeed(from: seed, through: seed) {
        row(bug, "\(seed - first + 1)", "\(seed)", found.violation)
        return
      }
    }
    row(bug, "more than \(most)", "", "")
    throw ExitCode(1)
  }

  private func row(_ bug: Bug, _ seeds: String, _ seed: String, _ how: String) {
    // The row holds only the start of a violation. Running that seed shows the full text.
    let line = how.split(separator: "\n").first.map { $0.replacing("|", with: "/") } ?? ""
    let how = line.count > 160 ? line.prefix(159) + "…" : line
    print(
      "| `\(bug.name)` | \(bug.module.rawValue) | \(bug.effect) | \(seeds) | \(seed) | \(how) |")
  }
}
