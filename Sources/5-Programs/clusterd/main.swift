import ArgumentParser
import Glibc
import Sandbox
import Units

/// The daemon, which runs a cluster node, a standalone worker, or a single node for development.
struct Clusterd: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "clusterd",
    abstract: "Run a node or a worker of a Carillon cluster.",
    discussion: """
      Without a subcommand, clusterd runs a node; see 'clusterd serve --help' for its flags. \
      Flags override environment variables such as CARILLON_LISTEN, and both override the configuration \
      file.

      Examples:
        clusterd --name n1 --listen 127.0.0.1:7601 --data /var/lib/carillon --found
        clusterd --config /etc/carillon/clusterd.json --name n2 --join 10.0.0.1:7600
        clusterd dev
      """,
    version: Version.text,
    subcommands: [
      ServeCommand.self, WorkerCommand.self, DevCommand.self, CheckCommand.self,
      AccessResetCommand.self,
    ],
    defaultSubcommand: ServeCommand.self)
}

// The handler supervisor is another instance of this binary. Check for that before any thread
// starts.
if let status = SupervisorMain.run(CommandLine.arguments) { exit(status) }

// Keep libdispatch from writing to the log when a thread may not raise its priority.
unsafe setenv("LIBDISPATCH_LOG", "NO", 0)

if CommandLine.arguments.contains("--version"), let warning = Release.unoptimizedWarning {
  let line = warning + "\n"
  _ = unsafe write(STDERR_FILENO, line, line.utf8.count)
}

/// Calls `main` from an async function, so that its async overload is chosen.
func start() async { await Clusterd.main() }
await start()
