import ArgumentParser

/// The flags of a node. A flag overrides its environment variable, which overrides the
/// configuration file.
struct NodeFlags: ParsableArguments {
  @Option(help: ArgumentHelp("The configuration file (JSON).", valueName: "file"))
  var config: String?

  @Option(help: ArgumentHelp("The name of the node (default: n1).", valueName: "name"))
  var name: String?

  @Option(
    help: ArgumentHelp(
      "The address to listen on (default: 127.0.0.1:7600). Port 0 selects a free port.",
      valueName: "host:port"))
  var listen: String?

  @Option(
    help: ArgumentHelp(
      "The address that other nodes and clients connect to (default: --listen).",
      valueName: "host:port"))
  var advertise: String?

  @Option(
    help: ArgumentHelp("The directory in which the node stores its data.", valueName: "directory"))
  var data: String?

  @Option(
    help: ArgumentHelp(
      "Your own file with the keys that encrypt secrets. It must be the same on every node.",
      valueName: "file"))
  var keyFile: String?

  @Option(
    help: ArgumentHelp(
      """
      The comma-separated addresses of existing members. A node with an empty data directory \
      joins their cluster.
      """,
      valueName: "host:port,...")
  )
  var join: String?

  @Option(
    help: ArgumentHelp(
      "The number of executions that this node runs at once (default: 0, which runs none).",
      valueName: "n"))
  var workers: Int?

  @Option(
    help: ArgumentHelp(
      "The comma-separated queues from which this node runs executions (default: all).",
      valueName: "name,..."))
  var workerQueues: String?

  @OptionGroup(title: "Job environment options") var worker: WorkerFlags

  @Option(
    help: ArgumentHelp(
      "How long the leader may be silent before it is replaced: 200ms to 5s (default: 300ms).",
      valueName: "duration"))
  var electionTimeout: String?

  @Flag(help: "Create a new cluster if the data directory is empty, and log in as its admin.")
  var found = false

  @Flag(
    help: """
      Found or join a cluster without certificates or access control. Anybody who can connect to it can \
      run commands.
      """)
  var insecure = false

  @Flag(
    help:
      "Join with the ticket and the CA certificate on standard input, as join-command prints them.")
  var ticketStdin = false

  @Flag(help: "Exit once the ticket of --ticket-stdin has been redeemed.")
  var enrolOnly = false

  @Option(
    help: ArgumentHelp(
      "Enable TLS with the certificate.pem, key.pem and authority.pem in this directory.",
      valueName: "directory"))
  var tlsDirectory: String?

  @Option(
    help: ArgumentHelp(
      "The node's certificate. Overrides the one in --tls-directory.", valueName: "file"))
  var tlsCertificate: String?

  @Option(help: ArgumentHelp("The private key of the node's certificate.", valueName: "file"))
  var tlsKey: String?

  @Option(
    help: ArgumentHelp(
      "The CA certificate with which nodes and clients are verified.", valueName: "file"))
  var tlsAuthority: String?

  @Option(
    help: ArgumentHelp("The minimum TLS version: 1.3 or 1.2 (default: 1.3).", valueName: "version"))
  var tlsMinimum: String?

  @Flag(
    help: """
      Allow unencrypted connections. With certificates, use this while you migrate a cluster to \
      TLS. Without certificates, it is required to listen on a non-loopback address.
      """)
  var allowPlaintext = false

  // The default strategy drops the value of `--console=ADDRESS` if another option follows.
  @Option(
    defaultAsFlag: "true", parsing: .next,
    help: ArgumentHelp(
      """
      Serve the web console and the REST API at this address. Without a value, use the loopback \
      address and the node's port + 80.
      """,
      valueName: "host:port"))
  var console: String?

  @Option(
    help: ArgumentHelp(
      "The certificate for the console's HTTPS (default: the node's certificate).",
      valueName: "file"))
  var consoleCertificate: String?

  @Option(help: ArgumentHelp("The private key of the console's certificate.", valueName: "file"))
  var consoleKey: String?

  @Option(
    help: ArgumentHelp(
      "The minimum TLS version for the console: 1.3 or 1.2 (default: --tls-minimum).",
      valueName: "version"))
  var consoleTlsMinimum: String?

  @Option(
    help: ArgumentHelp(
      "Additional comma-separated host names at which HTTP clients reach this node.",
      valueName: "name,..."))
  var consoleHosts: String?

  @Option(
    help: ArgumentHelp(
      "Serve the console and the REST API under this path, such as /carillon.", valueName: "path"))
  var consolePath: String?

  @OptionGroup(title: "Monitoring options") var log: LogFlags
  @OptionGroup(title: "Monitoring options") var metrics: MetricsFlags
  @OptionGroup(title: "Monitoring options") var traces: TraceFlags
}
