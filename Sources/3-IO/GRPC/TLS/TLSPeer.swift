internal import Certificates
internal import Glibc
internal import SystemClock
internal import Units

/// The peer of a TLS connection. Checks that its certificate has the expected identity, and
/// explains why a certificate was rejected.
///
/// BoringSSL checks a certificate's issuer, usage and validity period. Names are compared here.
struct TLSPeer: Sendable {
  /// The identity that a client expects of its server.
  struct Server: Sendable {
    let address: Address
    let expected: ExpectedPeer
  }

  /// Nil if the peer is a client, which may present any certificate or none.
  let server: Server?
  /// The CAs that this side trusts.
  let authorities: [ParsedCertificate]
  var nodeKeys = NodeKeys()

  /// The peer's description in messages.
  var name: String { server.map { "the server at \($0.address)" } ?? "the client" }

  /// Returns the reason why `certificate` is not acceptable for this peer, or nil if it is.
  func problem(with certificate: ParsedCertificate?, at now: Instant) -> CertificateProblem? {
    // A client may resume an earlier session, in which case BoringSSL checks no dates.
    if let certificate, now > certificate.end { return refusal(of: certificate, at: now) }
    guard let server else { return nil }
    guard let certificate else { return CertificateProblem("\(name) presented no certificate") }
    switch server.expected {
    case .host:
      if certificate.covers(host: server.address.host) { return nil }
      let hosts = certificate.hosts.prefix(8).map(TLSPeer.shown).joined(separator: ", ")
      return CertificateProblem(
        """
        \(name) presented the certificate of \(TLSPeer.shown(certificate.commonName)), which is \
        valid for \(hosts.isEmpty ? "no host" : hosts)
        """,
        hint: "connect to a host that the certificate lists, or renew it to include this host")
    case .node(let expected):
      guard let node = certificate.node else {
        return CertificateProblem(
          "\(name) presented a client certificate instead of a node certificate",
          hint: """
            create one with 'clusterctl cert init pki --node \
            \(expected ?? "NAME")=\(server.address.host)'
            """)
      }
      guard nodeKeys.admits(certificate) else {
        return CertificateProblem(
          "\(name) does not have the key that is enrolled for node '\(TLSPeer.shown(node))'",
          hint: "it was removed or replaced, so stop it")
      }
      guard let expected, expected != node else { return nil }
      return CertificateProblem(
        """
        \(name) presented the certificate of node '\(TLSPeer.shown(node))' instead of \
        '\(expected)'
        """,
        hint: "each node needs its own certificate, so copy pki/\(expected) to that node")
    }
  }

  /// Checks whether the issuing CA has expired, which BoringSSL does not check for a CA that is not
  /// self-signed.
  ///
  /// - Parameter top: the certificate in the peer's chain that a trusted CA issued. It is only
  ///   evaluated if one of the CAs has expired.
  func endedAuthority(
    above top: @autoclosure () -> ParsedCertificate?, at now: Instant
  ) -> CertificateProblem? {
    guard authorities.contains(where: { now >= $0.end }), let top = top() else { return nil }
    let issuers = authorities.filter { top.isIssued(by: $0) }
    return issuers.max { $0.end < $1.end }.flatMap { problem(withIssuer: $0, at: now) }
  }

  /// Checks the validity period of an intermediate or CA certificate in the peer's chain.
  private func problem(withIssuer issuer: ParsedCertificate, at now: Instant) -> CertificateProblem?
  {
    let subject = TLSPeer.shown(issuer.subject)
    let isOurs = authorities.contains(issuer)
    let title =
      isOurs
      ? "the CA certificate '\(subject)'" : "the intermediate certificate '\(subject)' of \(name)"
    if now < issuer.start {
      return CertificateProblem(
        "\(title) is not valid until \(TLSPeer.day(issuer.start))", hint: "check the system clock")
    }
    // BoringSSL treats a certificate as expired from the very second of its expiry time.
    guard now >= issuer.end else { return nil }
    return CertificateProblem(
      "\(title) expired on \(TLSPeer.day(issuer.end))",
      hint: isOurs
        ? """
        renew it with 'clusterctl cert renew pki ca', and use the new authority.pem on this \
        host
        """
        : "have its issuer renew it, and replace it in the certificate file on that host")
  }

  /// Explains why BoringSSL rejected `certificate`, because BoringSSL itself gives no reason.
  ///
  /// - Parameter culprit: the certificate in the chain at which verification failed.
  func refusal(
    of certificate: ParsedCertificate, failingAt culprit: ParsedCertificate? = nil, at now: Instant
  ) -> CertificateProblem {
    if let culprit, culprit != certificate, let problem = problem(withIssuer: culprit, at: now) {
      return problem
    }
    if now >= certificate.end {
      return CertificateProblem(
        "the certificate of \(name) expired on \(TLSPeer.day(certificate.end))",
        hint: "renew it with 'clusterctl cert renew pki \(TLSPeer.shown(certificate.commonName))'")
    }
    if now < certificate.start {
      // The message omits the time of day, because nodes retry several times a second and log it
      // whenever it changes.
      let today = TLSPeer.day(now)
      let clock = today == TLSPeer.day(certificate.start) ? "an earlier time that day" : today
      return CertificateProblem(
        """
        the certificate of \(name) is not valid until \(TLSPeer.day(certificate.start)), but \
        this host's clock shows \(clock)
        """,
        hint: "check the system clock")
    }
    if let problem = (culprit ?? certificate).signatureProblem("a certificate of \(name)") {
      return problem
    }
    guard authorities.contains(where: { certificate.isIssued(by: $0) }) else {
      return CertificateProblem(
        """
        \(name) presented a certificate issued by '\(TLSPeer.shown(certificate.issuer))', which \
        is not a trusted certificate authority (CA)
        """,
        hint: server == nil
          ? "use certificates from the same pki directory on both sides"
          : "specify the cluster's CA certificate with --tls-authority FILE")
    }
    if let problem = endedAuthority(above: certificate, at: now) { return problem }
    return CertificateProblem(
      server == nil
        ? "the client's certificate is not valid for client authentication"
        : certificate.node == nil
          ? "\(name) presented a client certificate instead of a node certificate"
          : "the certificate of \(name) is not valid for server authentication",
      hint: server.map {
        "create a node certificate with 'clusterctl cert init pki --node NAME=\($0.address.host)'"
      })
  }

  private static func day(_ time: Instant) -> Substring { time.description.prefix(10) }

  static func shown(_ text: String) -> String { ParsedCertificate.printable(text) }

  /// This host's clock, which BoringSSL also uses to check validity periods.
  static var now: Instant { Instant(seconds: WallClock.now.seconds) }
}
