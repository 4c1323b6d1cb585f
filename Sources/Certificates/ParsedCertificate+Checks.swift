import Crypto
import Units
import X509

/// The reasons for which a node or a client does not use a certificate of its own.
extension ParsedCertificate {
  func isValid(at now: Instant) -> Bool { start <= now && now <= end }

  /// - Parameter pki: the directory of all certificates; found by `file` if nil.
  func checkDates(
    at now: Instant, of file: String, in pki: String? = nil
  ) throws(CertificateProblem) {
    if now > end {
      let pki = pki ?? CertificateDirectory.containing(file)
      throw CertificateProblem(
        "\(file) ended on \(end.day)",
        hint: "clusterctl cert renew \(pki) \(isAuthority ? "ca" : node ?? commonName)")
    }
    if now < start {
      // The sentence changes once a day at most: whoever reports each change writes little.
      let clock = now.day == start.day ? "an earlier hour" : now.day
      throw CertificateProblem(
        "\(file) is valid from \(start.day) on, and this machine's clock says \(clock)",
        hint: "set the clock")
    }
  }

  /// `clusterctl cert` makes no intermediate certificates, so it cannot renew one.
  func checkDates(asIntermediateIn file: String, at now: Instant) throws(CertificateProblem) {
    let name = "'\(subject)' in \(file)"
    guard now > end else { return try checkDates(at: now, of: name) }
    throw CertificateProblem(
      "\(name) ended on \(end.day)", hint: "have its issuer renew it, and replace it in the file")
  }

  /// Checks that others take signatures by its key. BoringSSL asks its peers for some kinds only. An
  /// authority may have a key of any kind that can be read.
  func checkKey(of file: String) throws(CertificateProblem) {
    if let key = parsed?.publicKey {
      guard Curve25519.Signing.PublicKey(key) == nil, P521.Signing.PublicKey(key) == nil else {
        throw CertificateProblem(
          "\(file) has a key that other ends of TLS refuse", hint: "use P-256, P-384 or RSA")
      }
    }
    guard maySign else {
      throw CertificateProblem(
        "\(file) has a key that may not sign", hint: "issue it with the key usage digitalSignature")
    }
  }

  /// Checks the uses for which it was issued. Nodes are both servers and clients.
  ///
  /// - Parameter name: what sentences call this certificate.
  func checkUses(isNode: Bool, _ name: String) throws(CertificateProblem) {
    guard isIssued(for: isNode ? [.serverAuth, .clientAuth] : [.clientAuth]) else {
      throw CertificateProblem(
        "\(name) is not for \(isNode ? "both servers and " : "")clients",
        hint: "issue it for \(isNode ? "serverAuth and " : "")clientAuth")
    }
  }

  /// Whether its key usage allows signatures. Without that extension everything is allowed.
  private var maySign: Bool {
    do {
      return try parsed?.extensions.keyUsage?.digitalSignature ?? true
    } catch {
      return false
    }
  }

  /// Whether it names these uses, or none at all. BoringSSL does not take `anyExtendedKeyUsage` for
  /// them.
  private func isIssued(for uses: [ExtendedKeyUsage.Usage]) -> Bool {
    do {
      guard let named = try parsed?.extensions.extendedKeyUsage else { return true }
      return uses.allSatisfy { named.contains($0) }
    } catch {
      return false
    }
  }

  func checkBelongs(to name: String, _ file: String) throws(CertificateProblem) {
    guard let node else {
      throw CertificateProblem(
        "\(file) is \(isAuthority ? "an authority's" : "a client's") certificate, "
          + "and a node needs a node's",
        hint: "clusterctl cert init \(CertificateDirectory.containing(file)) --node \(name)=HOST")
    }
    guard node == name else {
      throw CertificateProblem(
        "\(file) names the node '\(node)', and this node is '\(name)'",
        hint: "copy \(CertificateDirectory.containing(file))/\(name), or start with --name \(node)")
    }
  }
}

extension Instant {
  /// `2026-03-01`, in UTC.
  var day: String { String(description.prefix(10)) }
}
