import ArgumentParser

/// The flags of a node. A flag overrides its environment variable, which overrides the
/// configuration file.
struct NodeFlags: ParsableArguments {
  @Option(help: ArgumentHelp("The configuration file (JSON).", valueName: "file"))
  var config: String?

  @Option(help: ArgumentHelp("The node's name.", valueName: "name"))
  var name: String?

  @Option(help: ArgumentHelp("Where to listen; port 0 takes a free one.", valueName: "host:port"))
  var listen: String?

  @Option(
    help: ArgumentHelp(
      "The address that other nodes and clients connect to (default: --listen).",
      valueName: "host:port"))
  var advertise: String?

  @Option(help: ArgumentHelp("The data directory.", valueName: "directory"))
  var data: String?

  @Option(
    help: ArgumentHelp("The keys that seal secrets; the same on every node.", valueName: "file"))
  var keyFile: String?

  @Option(
    help: ArgumentHelp(
      "Members that an empty node asks to join the cluster, separated by commas.",
      valueName: "host:port,...")
  )
  var join: String?

  @Option(
    help: ArgumentHelp("How many executions this node runs at once; 0: none.", valueName: "n"))
  var workers: Int?

  @Option(
    help: ArgumentHelp(
      "The queues that they come from, separated by commas (default: all).",
      valueName: "name,..."))
  var workerQueues: String?

  @OptionGroup var worker: WorkerFlags

  @Flag(help: "Found a new cluster if the data directory is empty.")
  var found = false

  @Flag(
    help: """
      If this node was removed, or stopped taking part: set its data aside, and join again as a \
      new member.
      """)
  var rejoin = false

  @Option(
    help: ArgumentHelp(
      "The directory of this node's certificate.pem, key.pem and authority.pem, for TLS.",
      valueName: "directory"))
  var tlsDirectory: String?

  @Option(
    help: ArgumentHelp("The node's certificate, instead of the directory's.", valueName: "file"))
  var tlsCertificate: String?

  @Option(help: ArgumentHelp("The key of that certificate.", valueName: "file"))
  var tlsKey: String?

  @Option(
    help: ArgumentHelp(
      "The authority that issued the certificates of nodes and clients.", valueName: "file"))
  var tlsAuthority: String?

  @Option(
    help: ArgumentHelp("The lowest accepted version of TLS: 1.3 or 1.2.", valueName: "version"))
  var tlsMinimum: String?

  @Flag(
    help: """
      With certificates: accept plain text too, while a cluster moves to TLS. Without: allow plain \
      text on an address that is not a loopback one.
      """)
  var allowPlaintext = false

  // The default strategy drops the value of `--console=ADDRESS` if another option follows.
  @Option(
    defaultAsFlag: "true", parsing: .next,
    help: ArgumentHelp(
      "Serve the REST API: at this address, or without one on loopback at the node's port + 80.",
      valueName: "host:port"))
  var console: String?

  @Option(
    help: ArgumentHelp("The certificate for HTTPS, instead of the node's.", valueName: "file"))
  var consoleCertificate: String?

  @Option(help: ArgumentHelp("The key of that certificate.", valueName: "file"))
  var consoleKey: String?

  @Option(
    help: ArgumentHelp(
      "The lowest version of TLS for HTTPS, instead of --tls-minimum: 1.3 or 1.2.",
      valueName: "version"))
  var consoleTlsMinimum: String?

  @Option(
    help: ArgumentHelp(
      "Further names by which HTTP clients reach this node, separated by commas.",
      valueName: "name,..."))
  var consoleHosts: String?

  @Option(
    help: ArgumentHelp(
      "Serve the console and the REST API under this path, such as /carillon.", valueName: "path"))
  var consolePath: String?

  @OptionGroup var log: LogFlags
  @OptionGroup var metrics: MetricsFlags
  @OptionGroup var traces: TraceFlags
}
