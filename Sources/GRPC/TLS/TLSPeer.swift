internal import Certificates
internal import Glibc
internal import SystemClock
internal import Units

/// The peer of a TLS connection: whose certificate it has to show, and what is wrong with another.
///
/// BoringSSL has checked who issued a certificate, for what use, and until when. Names are compared
/// here.
struct TLSPeer: Sendable {
  /// What a client expects of its server.
  struct Server: Sendable {
    let address: Address
    let expected: ExpectedPeer
  }

  /// Nil for a client, which may show any certificate, or none.
  let server: Server?
  /// Whom this side trusts.
  let authorities: [ParsedCertificate]

  /// As it is called in sentences.
  var name: String { server.map { "the server at \($0.address)" } ?? "the client" }

  /// Why the peer may not go on with `certificate`; nil if it may.
  func problem(with certificate: ParsedCertificate?, at now: Instant) -> CertificateProblem? {
    // A client may resume an earlier session, and then BoringSSL looks at no date.
    if let certificate, now > certificate.end { return refusal(of: certificate, at: now) }
    guard let server else { return nil }
    guard let certificate else { return CertificateProblem("\(name) has no certificate") }
    switch server.expected {
    case .host:
      if certificate.covers(host: server.address.host) { return nil }
      let hosts = certificate.hosts.prefix(8).map(TLSPeer.shown).joined(separator: ", ")
      return CertificateProblem(
        "\(name) is \(TLSPeer.shown(certificate.commonName)), and its certificate is for "
          + (hosts.isEmpty ? "no host" : hosts),
        hint: "connect to one of these, or renew it with this host")
    case .node(let expected):
      guard let node = certificate.node else {
        return CertificateProblem(
          "\(name) has a client's certificate, and a node needs a node's",
          hint: "clusterctl cert init pki --node \(expected ?? "NAME")=\(server.address.host)")
      }
      guard let expected, expected != node else { return nil }
      return CertificateProblem(
        "\(name) is the node '\(TLSPeer.shown(node))', and '\(expected)' is expected there",
        hint: "each node needs its own certificate: copy pki/\(expected) there")
    }
  }

  /// BoringSSL looks at no date of an authority that has not signed itself, so this does.
  ///
  /// - Parameter top: the certificate of the peer's path that an authority has issued. It is only
  ///   read if one of them has ended.
  func endedAuthority(
    above top: @autoclosure () -> ParsedCertificate?, at now: Instant
  ) -> CertificateProblem? {
    guard authorities.contains(where: { now >= $0.end }), let top = top() else { return nil }
    let issuers = authorities.filter { top.isIssued(by: $0) }
    return issuers.max { $0.end < $1.end }.flatMap { problem(withIssuer: $0, at: now) }
  }

  /// What is wrong with the dates of a certificate above the peer's own.
  private func problem(withIssuer issuer: ParsedCertificate, at now: Instant) -> CertificateProblem?
  {
    let subject = TLSPeer.shown(issuer.subject)
    let isOurs = authorities.contains(issuer)
    let title =
      isOurs ? "the authority '\(subject)'" : "the intermediate certificate '\(subject)' of \(name)"
    if now < issuer.start {
      return CertificateProblem(
        "\(title) is valid from \(TLSPeer.day(issuer.start)) on", hint: "set the clock")
    }
    // For BoringSSL a certificate has ended in the second that its end names.
    guard now >= issuer.end else { return nil }
    return CertificateProblem(
      "\(title) ended on \(TLSPeer.day(issuer.end))",
      hint: isOurs
        ? "renew it (clusterctl cert renew pki ca), and use the new authority.pem here"
        : "have its issuer renew it, and replace it in the certificate's file there")
  }

  /// Says why BoringSSL has refused `certificate`, which it does not tell.
  ///
  /// - Parameter culprit: the certificate of the path at which BoringSSL stopped.
  func refusal(
    of certificate: ParsedCertificate, failingAt culprit: ParsedCertificate? = nil, at now: Instant
  ) -> CertificateProblem {
    if let culprit, culprit != certificate, let problem = problem(withIssuer: culprit, at: now) {
      return problem
    }
    if now >= certificate.end {
      return CertificateProblem(
        "the certificate of \(name) ended on \(TLSPeer.day(certificate.end))",
        hint: "clusterctl cert renew pki \(TLSPeer.shown(certificate.commonName))")
    }
    if now < certificate.start {
      // Nodes log this sentence each time it changes, and try again several times a second.
      let today = TLSPeer.day(now)
      let clock = today == TLSPeer.day(certificate.start) ? "an earlier hour" : today
      return CertificateProblem(
        "the certificate of \(name) is valid from \(TLSPeer.day(certificate.start)) on, and this "
          + "machine's clock says \(clock)",
        hint: "set the clock")
    }
    if let problem = (culprit ?? certificate).signatureProblem("a certificate of \(name)") {
      return problem
    }
    guard authorities.contains(where: { certificate.isIssued(by: $0) }) else {
      return CertificateProblem(
        "\(name) has a certificate of '\(TLSPeer.shown(certificate.issuer))', which is not "
          + "trusted here",
        hint: server == nil
          ? "take both from the same pki directory"
          : "--tls-authority FILE names the right authority")
    }
    if let problem = endedAuthority(above: certificate, at: now) { return problem }
    return CertificateProblem(
      server == nil
        ? "the client has a certificate that is not for clients"
        : certificate.node == nil
          ? "\(name) has a client's certificate, and a node needs a node's"
          : "\(name) has a certificate that is not for servers",
      hint: server.map { "clusterctl cert init pki --node NAME=\($0.address.host)" })
  }

  private static func day(_ time: Instant) -> Substring { time.description.prefix(10) }

  static func shown(_ text: String) -> String { ParsedCertificate.printable(text) }

  /// This machine's clock, by which BoringSSL checks dates too.
  static var now: Instant { Instant(seconds: WallClock.now.seconds) }
}
