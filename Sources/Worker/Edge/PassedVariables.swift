public import Messages
import Units

/// The variables of the worker's own environment that its jobs get too.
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

  /// The named variables and groups, without those that are not set.
  public static func read(
    _ names: [String], from variable: (String) -> String?
  ) throws(WorkerOptions.Conflict) -> [Label] {
    var found: [Label] = []
    for name in names.flatMap({ groups[$0] ?? [$0] }) {
      guard name.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "_") }) else {
        // A value may have a password.
        let shown = name.contains("=") ? "\(name.prefix { $0 != "=" })=…" : name
        throw WorkerOptions.Conflict(
          description:
            "'\(shown)' is no name of a variable: write names such as "
            + "PATH, or the groups proxy and ca")
      }
      guard !name.hasPrefix("CARILLON_") else {
        throw WorkerOptions.Conflict(
          description: "\(name) is the worker's own, and is never passed on")
      }
      guard var value = variable(name) else { continue }
      if name == "PATH" {
        // Relative parts would mean something else in each job's directory.
        value = value.split(separator: ":").filter { $0.hasPrefix("/") }.joined(separator: ":")
      }
      found.append(Label(name, value))
    }
    return found
  }
}
