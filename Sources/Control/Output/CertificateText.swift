internal import Certificates
internal import Messages
internal import Units

/// Certificates as people and programs read them.
enum CertificateText {
  /// Most characters of a name, and of a list of hosts or an issuer. A longer one would widen every
  /// line.
  private static let nameWidth = 40
  private static let listWidth = 80

  /// - Parameter wide: shows every text whole.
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
      // The node's or client's name is also that of its directory.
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

  /// How long the certificate is still valid, in whole days.
  static func left(_ certificate: ParsedCertificate, _ now: Instant) -> String {
    if certificate.end <= now { return "ended" }
    if certificate.start > now { return "from \(date(certificate.start))" }
    let days = (certificate.end - now).microseconds / TimeSpan.hours(24).microseconds
    return days == 1 ? "1 day" : "\(days) days"
  }

  /// The day in UTC.
  static func date(_ time: Instant) -> String { String(time.description.prefix(10)) }

  // MARK: What `cert init` and `cert renew` made

  static func json(_ made: CertificateDirectory.Made) -> JSON {
    .object([
      JSON.Member("path", .string(made.path)), JSON.Member("endTime", .string("\(made.end)")),
    ])
  }

  /// The paths that are for nodes. Their certificates tell, since `dc1/n1` has the directory
  /// `dc1%2Fn1`.
  static func nodes(among made: [CertificateDirectory.Made]) -> [String] {
    made.map(\.path).filter { path in
      let found = try? FoundCertificate.read(path + "/certificate.pem")
      return found?.first?.certificate.node != nil
    }
  }

  /// - Parameter nodes: those of the paths that are for nodes. The others are for clients.
  static func created(
    _ made: [CertificateDirectory.Made], in directory: String, nodes: [String]
  ) -> [String] {
    guard !made.isEmpty else { return ["\(directory) has all of that: nothing was made"] }
    let authority = "\(directory)/ca"
    let clients = made.map(\.path).filter { $0 != authority && !nodes.contains($0) }
    var lines: [String] = []
    if let root = made.first(where: { $0.path == authority }) {
      lines.append(
        "made \(authority): a private authority, valid until \(date(root.end)). "
          + "Keep its key.pem away from the nodes")
    }
    if !nodes.isEmpty {
      lines.append(
        "made \(nodes.joined(separator: ", ")): copy each to its node, and start that with "
          + "--tls-directory")
    }
    let rest = "need \(directory)/authority.pem only"
    lines.append(
      clients.isEmpty
        ? "clients \(rest)"
        : "made \(clients.joined(separator: ", ")); clients without a certificate \(rest)")
    return lines
  }

  static func renewed(_ made: [CertificateDirectory.Made]) -> [String] {
    guard !made.isEmpty else {
      return ["nothing ends within 30 days; to renew a certificate anyway, name it"]
    }
    var lines: [String] = []
    // With a new certificate of the authority, everybody else has to trust that too.
    if let root = made.first(where: { $0.path.hasSuffix("/ca") }) {
      lines.append(
        "renewed \(root.path), valid until \(date(root.end)): give clients the new authority.pem")
    }
    let others = made.filter { !$0.path.hasSuffix("/ca") }
    if let end = others.map(\.end).min() {
      lines.append(
        "renewed \(others.map(\.path).joined(separator: ", ")), valid until \(date(end)): copy each "
          + "to its place. A running node takes it within seconds")
    }
    return lines
  }
}
