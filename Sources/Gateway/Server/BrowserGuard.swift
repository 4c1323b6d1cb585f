import GRPC
import HTTPTypes
import Messages
import Units

/// Keeps the pages of other sites from using the API through a visitor's browser, which reaches
/// loopback too.
struct BrowserGuard: Sendable {
  private let hosts: Set<String>
  private let certificate: ServerCertificate?

  private static let headers: [HTTPField] = [
    HTTPField(name: .xContentTypeOptions, value: "nosniff"),
    HTTPField(name: .crossOriginResourcePolicy, value: "same-origin"),
  ]
  /// Those that a page may set otherwise.
  private static let defaults: [HTTPField] = [
    HTTPField(name: .contentSecurityPolicy, value: "default-src 'none'; frame-ancestors 'none'"),
    HTTPField(name: .named("Referrer-Policy"), value: "no-referrer"),
    HTTPField(name: .cacheControl, value: "private, no-cache"),
  ]

  init(hosts: [String], certificate: ServerCertificate?) {
    self.hosts = Set((hosts + ["localhost", "127.0.0.1"]).map { $0.lowercased() })
    self.certificate = certificate
  }

  func check(_ head: HTTPRequest) throws(HTTPProblem) {
    let authority = head.authority ?? ""
    // DNS rebinding: a foreign name that resolves to this machine makes its site our origin. The port
    // is not compared, since it differs behind a port forward.
    let host = BrowserGuard.host(of: authority)
    guard
      hosts.contains(host) || Address(host: host, port: 0).isLoopback
        || certificate?.covers(host: host) == true
    else {
      throw BrowserGuard.refusal(
        "Host: '\(host.prefix(bytes: 100))' is not a name of this node; add it to consoleHosts")
    }
    guard !head.isRead else { return }
    if let site = head.headerFields[.fetchSite], site != "same-origin", site != "none" {
      throw BrowserGuard.refusal("Sec-Fetch-Site: pages of other sites may not change anything")
    }
    // Either scheme, since a proxy may end TLS in front of this port.
    if let origin = head.headerFields[.origin]?.lowercased(),
      !["http://", "https://"].contains(where: { origin == $0 + authority.lowercased() })
    {
      throw BrowserGuard.refusal(
        "Origin: pages of '\(origin.prefix(bytes: 100))' may not change anything")
    }
  }

  static func protect(_ fields: inout HTTPFields) {
    for field in headers { fields.append(field) }
    for field in defaults where !fields.contains(field.name) { fields.append(field) }
  }

  private static func host(of authority: String) -> String {
    (Address(authority) ?? Address(authority + ":0"))?.host.lowercased() ?? authority
  }

  private static func refusal(_ message: String) -> HTTPProblem {
    HTTPProblem(Failure(.permissionDenied, .permissionDenied, message))
  }
}
