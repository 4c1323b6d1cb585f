import ArgumentParser

/// The flags that control what jobs may do on this host, shared by nodes and standalone workers.
struct WorkerFlags: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      """
      The PATH for handlers. Function handlers need node, esbuild or python3 on it (default: \
      the system's directories).
      """,
      valueName: "directory:..."))
  var workerPath: String?

  @Option(
    help: ArgumentHelp(
      "Labels by which jobs can select this worker. The label 'host' defaults to the host name.",
      valueName: "key=value,..."))
  var workerLabels: String?

  @Option(
    help: ArgumentHelp(
      """
      The users that jobs may run as, or '*' for any user. Requires root (default: the worker's \
      own user).
      """,
      valueName: "name,..."))
  var workerUsers: String?

  @Option(
    help: ArgumentHelp(
      "Whether to run jobs that are shell commands (default: true).", valueName: "true|false"))
  var workerCommands: String?

  @Option(
    help: ArgumentHelp(
      """
      The isolation mode. 'host' hides the worker's private files from jobs, 'sandbox' runs \
      every job in a sandbox, and 'none' hides nothing (default: host).
      """,
      valueName: "none|host|sandbox"))
  var workerIsolation: String?

  @Option(
    help: ArgumentHelp(
      """
      The directories under which sandboxed jobs may request writable paths (default: any \
      directory, or none with --worker-isolation sandbox).
      """, valueName: "directory,..."))
  var workerWritable: String?

  @Option(
    help: ArgumentHelp("Additional files and directories to hide from jobs.", valueName: "path,...")
  )
  var workerHide: String?

  @Option(
    help: ArgumentHelp(
      """
      Environment variables of this process to pass on to jobs. Give names such as PATH, or the \
      groups 'proxy' and 'ca'.
      """,
      valueName: "name,..."))
  var workerEnvironment: String?

  @Option(
    help: ArgumentHelp(
      "An identifier that changes each time the host boots (default: the kernel's boot ID).",
      valueName: "text"))
  var workerBootId: String?

  @Option(
    help: ArgumentHelp(
      """
      The directories that contain launchers, or 'none' (default: /etc/carillon/launchers, and \
      the launchers that are installed with Carillon).
      """, valueName: "directory,..."))
  var workerLaunchers: String?

  @Option(
    help: ArgumentHelp(
      """
      Launchers that run without a user namespace, as rootless podman requires. The worker's \
      private files are not hidden from them.
      """, valueName: "launcher,..."))
  var workerUnconfined: String?

  var values: [(String, String?)] {
    [
      ("worker.path", workerPath), ("worker.labels", workerLabels), ("worker.users", workerUsers),
      ("worker.commands", workerCommands), ("worker.isolation", workerIsolation),
      ("worker.writable", workerWritable), ("worker.environment", workerEnvironment),
      ("worker.bootId", workerBootId), ("worker.hide", workerHide),
      ("worker.launchers", workerLaunchers), ("worker.unconfined", workerUnconfined),
    ]
  }
}
