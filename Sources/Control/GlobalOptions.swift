internal import ArgumentParser
internal import Units

/// How results are written.
enum OutputFormat: String, ExpressibleByArgument, CaseIterable, Sendable {
  case table
  case wide
  case json
  case yaml
  case name
}

/// Options of every command that talks to the cluster.
struct GlobalOptions: ParsableArguments {
  @Option(
    name: .customLong("endpoint"),
    help: ArgumentHelp(
      "Addresses of nodes, separated by commas.",
      discussion: "Overrides CARILLON_ENDPOINTS, which overrides the context file.",
      valueName: "host:port,…"))
  var endpoint: [String] = []

  @Option(
    name: [.customShort("o"), .customLong("output")],
    help: "table, wide, json, yaml or name (default: table).")
  var output: OutputFormat?

  @Option(
    help: ArgumentHelp(
      "The longest time for a call (default: 10s), or in all for a command that waits.",
      valueName: "span"))
  var timeout: String?

  @Option(
    help: ArgumentHelp(
      "The certificate of the nodes' authority, for a cluster with TLS.",
      discussion: "Overrides CARILLON_TLS_AUTHORITY, which overrides the context file.",
      valueName: "file"),
    completion: .file())
  var tlsAuthority: String?

  @Option(
    help: ArgumentHelp(
      "Your own certificate, if you have one (CARILLON_TLS_CERTIFICATE).", valueName: "file"),
    completion: .file())
  var tlsCertificate: String?

  @Option(
    help: ArgumentHelp("The key of that certificate (CARILLON_TLS_KEY).", valueName: "file"),
    completion: .file())
  var tlsKey: String?

  @Option(
    help: ArgumentHelp(
      "A file with your token, for a cluster with access control.",
      discussion: "Overrides CARILLON_TOKEN, which overrides 'clusterctl login'.", valueName: "file"
    ),
    completion: .file())
  var tokenFile: String?

  /// The options above as they are typed. Each takes a value, and may also stand before the command.
  static let names = [
    "--endpoint", "-o", "--output", "--timeout", "--tls-authority", "--tls-certificate",
    "--tls-key", "--token-file",
  ]

  /// The timeout as text, or its default.
  var timeoutText: String { timeout ?? "10s" }

  /// The longest time for one call.
  func callTimeout() throws(Problem) -> TimeSpan {
    guard let timeout = DurationText.parse(timeoutText), timeout > .zero else {
      throw Problem(
        "'\(timeoutText)' is no time span", hint: "write a number and ms, s, m or h: 10s",
        status: .usage)
    }
    return timeout
  }

  var outputFormat: OutputFormat { output ?? .table }
}
