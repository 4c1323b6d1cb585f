import ArgumentParser
import Glibc
import Sandbox
import Units

/// The daemon: a node of a cluster, a worker by itself, or a single node to develop against.
struct Clusterd: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "clusterd",
    abstract: "A node of a Carillon cluster.",
    discussion: """
      Examples:
        clusterd --name n1 --listen 127.0.0.1:7601 --data /var/lib/carillon --found
        clusterd --config /etc/carillon/clusterd.json --name n2 --join 10.0.0.1:7600
        clusterd dev

      Flags override environment variables (CARILLON_LISTEN and so on), which override the
      configuration file.
      """,
    version: Version.text,
    subcommands: [
      ServeCommand.self, WorkerCommand.self, DevCommand.self, CheckCommand.self,
      AccessResetCommand.self,
    ],
    defaultSubcommand: ServeCommand.self)
}

// The supervisor of handlers is this binary, started again. This must come before any thread
// starts.
if let status = SupervisorMain.run(CommandLine.arguments) { exit(status) }

// Where a thread may not raise its priority, libdispatch says so in the middle of the log.
unsafe setenv("LIBDISPATCH_LOG", "NO", 0)

if CommandLine.arguments.contains("--version"), let warning = Release.unoptimizedWarning {
  let line = warning + "\n"
  _ = unsafe write(STDERR_FILENO, line, line.utf8.count)
}

/// Inside an async function this call means the async `main`.
func start() async { await Clusterd.main() }
await start()
