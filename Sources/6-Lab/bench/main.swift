import ArgumentParser
import Glibc

/// Measures running clusters; `tools/bench` starts them.
struct BenchCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "bench",
    abstract: "Benchmark a running cluster. Use tools/bench to start a cluster and measure it.",
    subcommands: [
      LoadCommand.self, GapCommand.self, SteadyCommand.self, FillCommand.self, CoreCommand.self,
      ApplyCommand.self, DueCommand.self, TimesCommand.self, NeighboursCommand.self,
      IdleCommand.self,
      ListsCommand.self, EventsCommand.self, MaskingCommand.self, PlacementCommand.self,
      LimitsCommand.self, KeysCommand.self, OverloadCommand.self,
      WorkerCommand.self, HandlersCommand.self, PacedCommand.self, HostsCommand.self,
    ],
    defaultSubcommand: LoadCommand.self)

  /// Writes progress and errors to standard error, because standard output is only for the report.
  static func printError(_ line: String) { printAtOnce(line, to: STDERR_FILENO) }

  /// Writes a line without buffering, unlike `print`.
  static func printAtOnce(_ line: String, to descriptor: Int32 = STDOUT_FILENO) {
    let bytes = Array((line + "\n").utf8)
    // If the message cannot be written, there is no other place to report it.
    unsafe bytes.withUnsafeBytes { _ = unsafe write(descriptor, $0.baseAddress, $0.count) }
  }
}

/// In an async function, overload resolution chooses the async `main`.
func start() async { await BenchCommand.main() }
await start()
