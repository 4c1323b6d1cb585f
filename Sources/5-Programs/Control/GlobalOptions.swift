package import ArgumentParser
internal import Units

/// The format in which results are printed.
package enum OutputFormat: String, ExpressibleByArgument, CaseIterable, Sendable {
  case table
  case wide
  case json
  case yaml
  case name
}

/// The options of every command that talks to the cluster.
package struct GlobalOptions: ParsableArguments {
  @Option(
    name: [.customShort("o"), .customLong("output")],
    help: ArgumentHelp(
      "The output format: table, wide, json, yaml or name. Default: table.", valueName: "format"))
  package var output: OutputFormat?

  @Option(
    help: ArgumentHelp(
      """
      How long to wait for each response from the cluster (default: 10s). For a command that \
      waits, the total time to wait.
      """,
      valueName: "duration"))
  package var timeout: String?

  @Option(
    name: .customLong("endpoint"),
    help: ArgumentHelp(
      "The addresses of the cluster's nodes, separated by commas.",
      discussion: "Overrides CARILLON_ENDPOINTS and the context file (see 'clusterctl --help').",
      valueName: "host:port,…"))
  package var endpoint: [String] = []

  @Option(
    help: ArgumentHelp(
      "A file that contains your access token.",
      discussion: "Overrides CARILLON_TOKEN, which overrides 'clusterctl login'.", valueName: "file"
    ),
    completion: .file())
  package var tokenFile: String?

  @Option(
    help: ArgumentHelp(
      "The CA certificate of a cluster that uses TLS.",
      discussion:
        "Overrides CARILLON_TLS_AUTHORITY and the context file (see 'clusterctl --help').",
      valueName: "file"),
    completion: .file())
  package var tlsAuthority: String?

  @Option(
    help: ArgumentHelp(
      "Your client certificate. Overrides CARILLON_TLS_CERTIFICATE.", valueName: "file"),
    completion: .file())
  package var tlsCertificate: String?

  @Option(
    help: ArgumentHelp(
      "The private key of your client certificate. Overrides CARILLON_TLS_KEY.", valueName: "file"),
    completion: .file())
  package var tlsKey: String?

  /// The spellings of the options above. Each takes a value, and may also appear before the
  /// command.
  package static let names = [
    "--endpoint", "-o", "--output", "--timeout", "--tls-authority", "--tls-certificate",
    "--tls-key", "--token-file",
  ]

  package init() {}

  /// The timeout as text, or its default.
  var timeoutText: String { timeout ?? "10s" }

  /// Returns the timeout for one call.
  func callTimeout() throws(Problem) -> TimeSpan {
    guard let timeout = DurationText.parse(timeoutText), timeout > .zero else {
      throw Problem(
        "--timeout: invalid duration '\(timeoutText)'",
        hint: "use a number above 0 and a unit (ms, s, m or h), such as 10s",
        status: .usage)
    }
    return timeout
  }

  package var outputFormat: OutputFormat { output ?? .table }
}
