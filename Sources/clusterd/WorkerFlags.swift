import ArgumentParser
import Configuration

/// What jobs may do on this host: for a node's slots and for a worker by itself.
struct WorkerFlags: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "The PATH of handlers, with node, esbuild and python3 (default: the system's directories).",
      valueName: "directory:..."))
  var workerPath: String?

  @Option(
    help: ArgumentHelp(
      "Labels by which jobs choose this worker; 'host' is the host's name unless it is given.",
      valueName: "key=value,..."))
  var workerLabels: String?

  @Option(
    help: ArgumentHelp(
      "As whom jobs may run, or '*' for all (default: the worker's user). Needs root.",
      valueName: "name,..."))
  var workerUsers: String?

  @Option(
    help: ArgumentHelp(
      "Whether it runs jobs that are commands (default: true).", valueName: "true|false"))
  var workerCommands: String?

  @Option(
    help: ArgumentHelp(
      "With 'sandbox' every job runs in one; 'none' hides no files (default: host).",
      valueName: "none|host|sandbox"))
  var workerIsolation: String?

  @Option(
    help: ArgumentHelp(
      "Where the writable paths of sandboxes may lie (default: anywhere, but nowhere with "
        + "--worker-isolation sandbox).", valueName: "directory,..."))
  var workerWritable: String?

  @Option(
    help: ArgumentHelp("Further files and directories that jobs do not see.", valueName: "path,...")
  )
  var workerHide: String?

  @Option(
    help: ArgumentHelp(
      "Variables of this process that jobs get too: names such as PATH, and the groups 'proxy' and 'ca'.",
      valueName: "name,..."))
  var workerEnvironment: String?

  @Option(
    help: ArgumentHelp(
      "A text that differs after each boot (default: the kernel's).", valueName: "text"))
  var workerBootId: String?

  var values: [(AbsoluteConfigKey, String?)] {
    [
      ("worker.path", workerPath), ("worker.labels", workerLabels), ("worker.users", workerUsers),
      ("worker.commands", workerCommands), ("worker.isolation", workerIsolation),
      ("worker.writable", workerWritable), ("worker.environment", workerEnvironment),
      ("worker.bootId", workerBootId), ("worker.hide", workerHide),
    ]
  }
}
