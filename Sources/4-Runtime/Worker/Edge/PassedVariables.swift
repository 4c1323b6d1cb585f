public import Messages

/// Selects the variables of the worker's own environment that are passed on to its jobs.
public enum PassedVariables {
  private static let groups = [
    "proxy": ["http_proxy", "https_proxy", "ftp_proxy", "all_proxy", "no_proxy"].flatMap {
      [$0, $0.uppercased()]
    },
    "ca": [
      "SSL_CERT_FILE", "SSL_CERT_DIR", "CURL_CA_BUNDLE", "REQUESTS_CA_BUNDLE",
      "NODE_EXTRA_CA_CERTS",
      "GIT_SSL_CAINFO", "AWS_CA_BUNDLE", "PIP_CERT",
    ],
  ]

  /// Returns the values of the named variables and groups, omitting variables that are not set.
  public static func read(
    _ names: [String], from variable: (String) -> String?
  ) throws(WorkerOptions.Conflict) -> [Label] {
    var found: [Label] = []
    for name in names.flatMap({ groups[$0] ?? [$0] }) {
      guard name.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "_") }) else {
        // The value is hidden because it may contain a password.
        let shown = name.contains("=") ? "\(name.prefix { $0 != "=" })=…" : name
        throw WorkerOptions.Conflict(
          description:
            """
            invalid variable name '\(shown)': use a name such as PATH, or one of the groups \
            'proxy' and 'ca'
            """)
      }
      guard !name.hasPrefix("CARILLON_") else {
        throw WorkerOptions.Conflict(
          description: """
            cannot pass \(name) to jobs: variables that begin with CARILLON_ are reserved for \
            the worker
            """)
      }
      guard var value = variable(name) else { continue }
      if name == "PATH" {
        // Relative entries would refer to a different directory in each job.
        value = value.split(separator: ":").filter { $0.hasPrefix("/") }.joined(separator: ":")
      }
      found.append(Label(name, value))
    }
    return found
  }
}
