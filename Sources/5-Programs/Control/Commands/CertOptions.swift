internal import ArgumentParser
internal import Certificates
internal import GRPC

/// The option that sets how long new certificates are valid.
struct ValidityOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "The number of days for which the certificates are valid (default: 365).", valueName: "n"))
  var days: Int?

  static let range = 1...3_650

  func checked() throws(Problem) -> Int? {
    if let days, !ValidityOptions.range.contains(days) {
      throw Problem(
        "--days \(days) is out of range", hint: "use a number from 1 to 3650", status: .usage)
    }
    return days
  }
}

/// Parses the values of `--node`.
enum NodeHosts {
  /// Parses values such as `n1=10.0.0.1,n1.example.org`.
  static func requests(
    _ texts: [String]
  ) throws(Problem) -> [CertificateDirectory.NodeRequest] {
    var requests: [CertificateDirectory.NodeRequest] = []
    for text in texts {
      let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      let name = String(parts[0])
      let list = parts.count > 1 ? parts[1] : ""
      let hosts = list.split(separator: ",").map(\.withoutOuterSpaces).filter { !$0.isEmpty }
      guard !name.isEmpty, !hosts.isEmpty else {
        throw Problem(
          "--node \(text) is missing the \(name.isEmpty ? "node name" : "hosts")",
          hint: """
            give the node's name and the hosts at which others reach it, such as --node \
            \(name.isEmpty ? "n1" : name)=10.0.0.1,n1.example.org
            """, status: .usage)
      }
      for host in hosts {
        // Only a host with a port parses as an address; a bare `[::1]` does not.
        guard let address = Address(host) else { continue }
        throw Problem(
          "--node \(text) includes a port, but a certificate is valid for all ports",
          hint: "omit the port: --node \(name)=\(address.host)", status: .usage)
      }
      requests.append(CertificateDirectory.NodeRequest(name: name, hosts: hosts))
    }
    return requests
  }

  /// Rejects a name that occurs more than once among the nodes and clients.
  static func checkOnce(_ names: [String]) throws(Problem) {
    var seen: Set<String> = []
    for name in names where !seen.insert(name).inserted {
      throw Problem(
        "the name \(name) is given more than once",
        hint:
          """
          each node and client needs a unique name; list all hosts of a node in one --node, \
          separated by commas
          """, status: .usage)
    }
  }
}

extension Substring {
  /// The text without leading and trailing spaces. Inner spaces are kept so that the host is
  /// rejected: removing them would turn it into a different host.
  var withoutOuterSpaces: String {
    let start = drop { $0 == " " }
    let end = start.lastIndex { $0 != " " }.map { start.index(after: $0) } ?? start.startIndex
    return String(start[..<end])
  }
}

extension String {
  /// Returns the path without trailing slashes, so that paths below it read well. Rejects an empty
  /// path, which usually comes from an unset variable and does not mean the working directory.
  func checkedPath() throws(Problem) -> String {
    guard !isEmpty else {
      throw Problem(
        "the directory name is empty",
        hint: "check whether a shell variable is unset; use '.' for the working directory",
        status: .usage)
    }
    try checkNamesDirectory()
    var path = self
    while path.count > 1 && path.hasSuffix("/") { path.removeLast() }
    return path
  }
}
