internal import Curl

/// An entry in the list of allowed hosts.
enum HostPattern {
  case any
  case host(String, port: String?)
  case subdomains(of: String, port: String?)

  init?(_ text: String) {
    if text == "*" {
      self = .any
      return
    }
    let isWildcard = text.hasPrefix("*.")
    let rest = text.dropFirst(isWildcard ? 2 : 0)
    guard rest.utf8.allSatisfy({ $0.isAlphanumeric(or: "-._[:]") }), !rest.hasPrefix("."),
      let url = try? ParsedURL("http://\(rest)", schemes: ["http"])
    else { return nil }
    if isWildcard, url.isIPv4 || url.host.hasPrefix("[") { return nil }
    let port = url.writtenPort
    self = isWildcard ? .subdomains(of: url.host, port: port) : .host(url.host, port: port)
  }

  func matches(_ url: ParsedURL) -> Bool {
    switch self {
    case .any: true
    case .host(let host, let port): url.host == host && (port ?? url.port) == url.port
    case .subdomains(let domain, let port):
      url.host.hasSuffix(".\(domain)") && (port ?? url.port) == url.port
    }
  }
}
