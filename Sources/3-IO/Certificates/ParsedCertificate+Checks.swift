import Crypto
import Units
import X509

/// The checks that a node or client applies to its own certificate before using it.
extension ParsedCertificate {
  func isValid(at now: Instant) -> Bool { start <= now && now <= end }

  /// - Parameter pki: the pki directory. If nil, it is derived from `file`.
  func checkDates(
    at now: Instant, of file: String, in pki: String? = nil
  ) throws(CertificateProblem) {
    if now > end {
      let pki = pki ?? CertificateDirectory.containing(file)
      throw CertificateProblem(
        "\(file) expired on \(end.day)",
        hint:
          "renew it with 'clusterctl cert renew \(pki) \(isAuthority ? "ca" : node ?? commonName)'")
    }
    if now < start {
      // The message changes at most once a day, so that callers that log every change stay quiet.
      let clock = now.day == start.day ? "an earlier time that day" : now.day
      throw CertificateProblem(
        "\(file) is not valid until \(start.day), but this host's clock shows \(clock)",
        hint: "check the system clock")
    }
  }

  /// Gives a different hint, because `clusterctl cert` cannot create or renew intermediate
  /// certificates.
  func checkDates(asIntermediateIn file: String, at now: Instant) throws(CertificateProblem) {
    let name = "'\(subject)' in \(file)"
    guard now > end else { return try checkDates(at: now, of: name) }
    throw CertificateProblem(
      "\(name) expired on \(end.day)", hint: "have its issuer renew it, and replace it in the file")
  }

  /// Checks that peers accept signatures made with this certificate's key. BoringSSL only accepts
  /// some key types from its peers. A CA may have a key of any readable type.
  func checkKey(of file: String) throws(CertificateProblem) {
    if let key = parsed?.publicKey {
      guard Curve25519.Signing.PublicKey(key) == nil, P521.Signing.PublicKey(key) == nil else {
        throw CertificateProblem(
          "\(file) has a key type that TLS peers do not accept", hint: "use P-256, P-384 or RSA")
      }
    }
    guard maySign else {
      throw CertificateProblem(
        "the key usage of \(file) does not allow signing",
        hint: "issue it with the key usage digitalSignature")
    }
  }

  /// Checks the extended key usage. Nodes act as both servers and clients.
  ///
  /// - Parameter name: the certificate's description in messages.
  func checkUses(isNode: Bool, _ name: String) throws(CertificateProblem) {
    guard isIssued(for: isNode ? [.serverAuth, .clientAuth] : [.clientAuth]) else {
      throw CertificateProblem(
        "\(name) is not valid for \(isNode ? "both server and " : "")client authentication",
        hint: "issue it with the extended key usage \(isNode ? "serverAuth and " : "")clientAuth")
    }
  }

  /// Whether the key usage allows signatures. Without that extension, every use is allowed.
  private var maySign: Bool {
    do {
      return try parsed?.extensions.keyUsage?.digitalSignature ?? true
    } catch {
      return false
    }
  }

  /// Whether the certificate lists all these uses, or has no extended key usage. BoringSSL does not
  /// accept `anyExtendedKeyUsage` in their place.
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
        "\(file) is \(isAuthority ? "a CA" : "a client") certificate, not a node certificate",
        hint: """
          create one with 'clusterctl cert init \(CertificateDirectory.containing(file)) --node \
          \(name)=HOST'
          """)
    }
    guard node == name else {
      throw CertificateProblem(
        "\(file) belongs to node '\(node)', but this node is '\(name)'",
        hint: """
          use the files from \(CertificateDirectory.containing(file))/\(name), or start with \
          --name \(node)
          """)
    }
  }
}

extension Instant {
  /// The date in UTC, such as `2026-03-01`.
  var day: String { String(description.prefix(10)) }
}
