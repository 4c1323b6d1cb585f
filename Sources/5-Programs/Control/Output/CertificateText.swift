internal import Certificates
internal import Messages
internal import Units

/// Formats certificates as tables and as JSON.
enum CertificateText {
  /// The maximum widths of a name, and of an issuer or a list of hosts. A longer value would widen
  /// every line.
  private static let nameWidth = 40
  private static let listWidth = 80

  /// - Parameter wide: whether to show every value in full.
  static func table(_ found: [FoundCertificate], now: Instant, wide: Bool) -> Table {
    func cut(_ text: String, to width: Int) -> String {
      wide ? text : Table.cut(text, to: width)
    }
    var table = Table(
      [
        .init("FROM"), .init("NAME"), .init("HOSTS"), .init("ISSUER"), .init("ENDS"),
        .init("LEFT", .right), .init("FINGERPRINT"),
      ], width: wide ? nil : Terminal.width)
    for one in found {
      let certificate = one.certificate
      let fingerprint = certificate.fingerprint.description
      // A directory is named after its node or client, so the same limit applies.
      let place = one.place.split(separator: "/", omittingEmptySubsequences: false)
        .map { cut(String($0), to: nameWidth) }
      let name = certificate.node.map { "node \($0)" } ?? certificate.commonName
      let hosts = certificate.hosts.isEmpty ? "–" : certificate.hosts.joined(separator: ", ")
      table.add([
        place.joined(separator: "/"), cut(name, to: nameWidth), cut(hosts, to: listWidth),
        cut(certificate.issuer, to: listWidth), date(certificate.end), left(certificate, now),
        wide ? fingerprint : "\(fingerprint.prefix(16))…",
      ])
    }
    return table
  }

  static func json(_ found: FoundCertificate) -> JSON {
    typealias Member = JSON.Member
    let certificate = found.certificate
    return .object([
      Member("path", .string(found.place)), Member("subject", .string(certificate.subject)),
      Member("node", certificate.node.map { JSON.string($0) } ?? .null),
      Member("hosts", .array(certificate.hosts.map { .string($0) })),
      Member("issuer", .string(certificate.issuer)),
      Member("startTime", .string("\(certificate.start)")),
      Member("endTime", .string("\(certificate.end)")),
      Member("fingerprint", .string("\(certificate.fingerprint)")),
    ])
  }

  /// Returns the remaining validity of the certificate, in whole days.
  static func left(_ certificate: ParsedCertificate, _ now: Instant) -> String {
    if certificate.end <= now { return "expired" }
    if certificate.start > now { return "from \(date(certificate.start))" }
    let days = (certificate.end - now).microseconds / TimeSpan.hours(24).microseconds
    return days == 1 ? "1 day" : "\(days) days"
  }

  /// Returns the date in UTC.
  static func date(_ time: Instant) -> String { String(time.description.prefix(10)) }

  // MARK: What `cert init` and `cert renew` made

  static func json(_ made: CertificateDirectory.Made) -> JSON {
    .object([
      JSON.Member("path", .string(made.path)), JSON.Member("endTime", .string("\(made.end)")),
    ])
  }

  /// Returns the paths that belong to nodes. This reads the certificates, because a directory name
  /// may be escaped: `dc1/n1` has the directory `dc1%2Fn1`.
  static func nodes(among made: [CertificateDirectory.Made]) -> [String] {
    made.map(\.path).filter { path in
      let found = try? FoundCertificate.read(path + "/certificate.pem")
      return found?.first?.certificate.node != nil
    }
  }

  /// - Parameter nodes: the paths that belong to nodes. The others belong to clients.
  static func created(
    _ made: [CertificateDirectory.Made], in directory: String, nodes: [String]
  ) -> [String] {
    guard !made.isEmpty else {
      return ["\(directory) already has all these certificates, so nothing was created"]
    }
    let authority = "\(directory)/ca"
    let clients = made.map(\.path).filter { $0 != authority && !nodes.contains($0) }
    var lines: [String] = []
    if let root = made.first(where: { $0.path == authority }) {
      lines.append(
        """
        created \(authority): a private certificate authority (CA), valid until \
        \(date(root.end)). Do not copy its key.pem to the nodes
        """)
    }
    if !nodes.isEmpty {
      lines.append(
        """
        created \(nodes.joined(separator: ", ")): copy each directory to its node, and start \
        the node with --tls-directory
        """)
    }
    let rest = "only need \(directory)/authority.pem"
    lines.append(
      clients.isEmpty
        ? "clients \(rest)"
        : "created \(clients.joined(separator: ", ")); clients without a certificate \(rest)")
    return lines
  }

  static func renewed(_ made: [CertificateDirectory.Made]) -> [String] {
    guard !made.isEmpty else {
      return ["no certificate expires within 30 days; to renew one anyway, give its name"]
    }
    var lines: [String] = []
    // Clients must be given the new CA certificate, so that they trust it.
    if let root = made.first(where: { $0.path.hasSuffix("/ca") }) {
      lines.append(
        "renewed \(root.path), valid until \(date(root.end)): give clients the new authority.pem")
    }
    let others = made.filter { !$0.path.hasSuffix("/ca") }
    if let end = others.map(\.end).min() {
      lines.append(
        """
        renewed \(others.map(\.path).joined(separator: ", ")), valid until \(date(end)): copy \
        each directory to its node or client. A running node loads it within seconds
        """)
    }
    return lines
  }
}
