import GRPC
import HTTPTypes
import Messages
import Units

/// Prevents pages of other sites from using the API through a visitor's browser, which can also
/// reach loopback addresses.
struct BrowserGuard: Sendable {
  private let hosts: Set<String>
  private let certificate: ServerCertificate?

  private static let headers: [HTTPField] = [
    HTTPField(name: .xContentTypeOptions, value: "nosniff"),
    HTTPField(name: .crossOriginResourcePolicy, value: "same-origin"),
  ]
  /// The headers that a page may override.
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
    // Prevent DNS rebinding, in which another site's name resolves to this machine and so shares
    // its origin. The port is not compared, because port forwarding changes it.
    let host = BrowserGuard.host(of: authority)
    guard
      hosts.contains(host) || Address(host: host, port: 0).isLoopback
        || certificate?.covers(host: host) == true
    else {
      throw BrowserGuard.refusal(
        """
        Host: '\(host.prefix(bytes: 100))' is not a name of this node; to allow it, add it to \
        the setting consoleHosts
        """)
    }
    guard !head.isRead else { return }
    if let site = head.headerFields[.fetchSite], site != "same-origin", site != "none" {
      throw BrowserGuard.refusal(
        "Sec-Fetch-Site: cross-site requests are not allowed to make changes")
    }
    // Accept either scheme, because a proxy may terminate TLS in front of this port.
    if let origin = head.headerFields[.origin]?.lowercased(),
      !["http://", "https://"].contains(where: { origin == $0 + authority.lowercased() })
    {
      throw BrowserGuard.refusal(
        "Origin: requests from '\(origin.prefix(bytes: 100))' are not allowed to make changes")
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
