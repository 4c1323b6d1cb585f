internal import ArgumentParser
internal import Certificates
internal import GRPC

/// How long certificates are valid.
struct ValidityOptions: ParsableArguments {
  @Option(help: ArgumentHelp("How many days they are valid (default: 365).", valueName: "n"))
  var days: Int?

  static let range = 1...3_650

  func checked() throws(Problem) -> Int? {
    if let days, !ValidityOptions.range.contains(days) {
      throw Problem("--days \(days) is out of range", hint: "from 1 to 3,650", status: .usage)
    }
    return days
  }
}

/// Reads the values of `--node`.
enum NodeHosts {
  /// Reads `n1=10.0.0.1,n1.example.org`.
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
          "--node \(text) names no \(name.isEmpty ? "node" : "host")",
          hint: "give the names and addresses at which others reach the node: --node "
            + "\(name.isEmpty ? "n1" : name)=10.0.0.1,n1.example.org", status: .usage)
      }
      for host in hosts {
        // `[::1]` alone is no address with a port.
        guard let address = Address(host) else { continue }
        throw Problem(
          "--node \(text) names a port, and a certificate is for every port",
          hint: "--node \(name)=\(address.host)", status: .usage)
      }
      requests.append(CertificateDirectory.NodeRequest(name: name, hosts: hosts))
    }
    return requests
  }

  /// Refuses a name that occurs twice, among nodes and clients together.
  static func checkOnce(_ names: [String]) throws(Problem) {
    var seen: Set<String> = []
    for name in names where !seen.insert(name).inserted {
      throw Problem(
        "\(name) is named twice",
        hint:
          "each node and client has a name of its own; write all hosts of a node in one --node, "
          + "separated by commas", status: .usage)
    }
  }
}

extension Substring {
  /// Spaces within a host stay, so that it is refused: without them it would be another one.
  var withoutOuterSpaces: String {
    let start = drop { $0 == " " }
    let end = start.lastIndex { $0 != " " }.map { start.index(after: $0) } ?? start.startIndex
    return String(start[..<end])
  }
}

extension String {
  /// The name of a directory or file, with `pki/` as `pki`, so that paths below it read well. An
  /// empty one comes from an unset variable, and does not mean the working directory.
  func checkedPath() throws(Problem) -> String {
    guard !isEmpty else {
      throw Problem(
        "the directory's name is empty", hint: "is a variable unset? '.' is the working directory",
        status: .usage)
    }
    try checkNamesDirectory()
    var path = self
    while path.count > 1 && path.hasSuffix("/") { path.removeLast() }
    return path
  }
}
