import FoundationEssentials
import SwiftASN1
import Units
import X509

/// A cluster's certificate authority (CA), which signs the certificates of nodes and clients.
struct Authority: Sendable {
  let certificate: ParsedCertificate
  /// Nil if the key is stored elsewhere, which is advisable while it is not needed.
  let key: PrivateKey?

  /// The validity period of a CA, and the maximum for any other certificate.
  static let maxDays = 3_650
  /// Certificates begin in the past, because the clock of another host may be behind.
  private static let backdating = TimeSpan.hours(1)
  private static let usualDays = 365

  /// Creates a CA with this key.
  init(key: PrivateKey, days: Int = Authority.maxDays, at now: Instant) throws(CertificateProblem) {
    // The name includes a hash of the key, so that two CAs can be told apart in messages.
    let number = key.key.publicKey.hash.description
    do {
      let name = try DistinguishedName {
        OrganizationName("Carillon")
        CommonName("Carillon authority \(number.prefix(8))")
      }
      certificate = try Authority.signOwn(name, key, days: days, at: now)
    } catch {
      throw CertificateProblem("cannot create the certificate authority (CA): \(error)")
    }
    self.key = key
  }

  /// Wraps an existing CA certificate.
  init(_ certificate: ParsedCertificate, key: PrivateKey?) {
    self.certificate = certificate
    self.key = key
  }

  /// Returns the same CA with a later expiry. It keeps its name and key, so the certificates that
  /// it has signed remain valid.
  func renewed(at now: Instant) throws(CertificateProblem) -> Authority {
    let key = try signingKey()
    guard certificate.issuer == certificate.subject else {
      throw CertificateProblem(
        "cannot renew the CA certificate because it was issued by '\(certificate.issuer)'",
        hint: "have that issuer renew it")
    }
    do {
      let name = try Certificate(derEncoded: certificate.der).subject
      return try Authority(Authority.signOwn(name, key, at: now), key: key)
    } catch {
      throw CertificateProblem("cannot renew the CA certificate: \(error)")
    }
  }

  /// Returns the certificate of a CA with another key, and the same CA as this one signs it. The name
  /// stays, because only then does the second certificate not count toward a path's length (RFC 5280,
  /// section 6.1.4).
  func successor(with next: PrivateKey, days: Int, at now: Instant) throws(CertificateProblem)
    -> (own: ParsedCertificate, link: ParsedCertificate)
  {
    let key = try signingKey()
    do {
      let old = try ParsedCertificate.fields(of: certificate.der)
      let oldKey =
        try old.extensions.subjectKeyIdentifier ?? SubjectKeyIdentifier(hash: old.publicKey)
      // Both begin with this CA, so that a node whose clock is ahead cuts no machine off.
      let start = min(now, certificate.start + Authority.backdating)
      let days = days + Int((now - start).microseconds / 86_400_000_000)
      let own = try Authority.signOwn(old.subject, next, days: days, at: start)
      var extensions = try ParsedCertificate.fields(of: own.der).extensions
      try extensions.append(
        Certificate.Extension(
          AuthorityKeyIdentifier(keyIdentifier: oldKey.keyIdentifier), critical: false))
      let link = try Authority.sign(
        old.subject, next.key.publicKey, extensions, issuer: old.subject, with: key.key,
        from: own.start,
        to: own.end)
      return (own, link)
    } catch {
      throw CertificateProblem("cannot create the certificate authority (CA): \(error)")
    }
  }

  private static func signOwn(
    _ name: DistinguishedName, _ key: PrivateKey, days: Int = Authority.maxDays, at now: Instant
  ) throws -> ParsedCertificate {
    let extensions = try Certificate.Extensions {
      Critical(BasicConstraints.isCertificateAuthority(maxPathLength: 0))
      Critical(KeyUsage(keyCertSign: true, cRLSign: true))
      SubjectKeyIdentifier(hash: key.key.publicKey)
    }
    return try sign(
      name, key.key.publicKey, extensions, issuer: name, with: key.key,
      from: now - backdating, to: now + .hours(24 * Int64(days)))
  }

  private func signingKey() throws(CertificateProblem) -> PrivateKey {
    guard let key else {
      throw CertificateProblem(
        """
        cannot sign certificates because the private key of the certificate authority (CA) is \
        missing
        """,
        hint: "copy the CA's key.pem back into the 'ca' directory, and run this command again")
    }
    return key
  }

  static func check(days: Int?) throws(CertificateProblem) {
    guard let days, !(1...maxDays).contains(days) else { return }
    throw CertificateProblem(
      "a certificate cannot be valid for \(days) days", hint: "use 1 to \(maxDays) days")
  }

  /// Issues a certificate that expires after `days`, or together with the CA if that is earlier.
  ///
  /// - Parameter pki: the pki directory, which appears in messages about the CA certificate.
  func issue(
    for holder: Holder, key: PrivateKey, days: Int?, in pki: String, at now: Instant
  ) throws(CertificateProblem) -> ParsedCertificate {
    try certificate.checkDates(at: now, of: "the CA certificate", in: pki)
    let end = now + .hours(24 * Int64(days ?? Authority.usualDays))
    return try issue(for: holder, key: key.key.publicKey, from: now - Authority.backdating, to: end)
  }

  func issue(for holder: Holder, key: Certificate.PublicKey, from start: Instant, to end: Instant)
    throws(CertificateProblem) -> ParsedCertificate
  {
    let authorityKey = try signingKey()
    var names: [GeneralName] = []
    for host in holder.hosts {
      switch host {
      case .name(let name): names.append(.dnsName(name))
      case .address(let bytes):
        names.append(.ipAddress(ASN1OctetString(contentBytes: bytes[...])))
      }
    }
    var uses: [ExtendedKeyUsage.Usage] = [.clientAuth]
    if holder.isNode {
      names.append(.uniformResourceIdentifier(NodeMark.uri(of: holder.name)))
      uses = [.serverAuth, .clientAuth]
    }
    do {
      let subject = try DistinguishedName {
        OrganizationName(holder.organization)
        CommonName(holder.name)
      }
      let issuer = try ParsedCertificate.fields(of: certificate.der)
      let issuerKey =
        try issuer.extensions.subjectKeyIdentifier
        ?? SubjectKeyIdentifier(hash: issuer.publicKey)
      let usage = try ExtendedKeyUsage(uses)
      let extensions = try Certificate.Extensions {
        Critical(BasicConstraints.notCertificateAuthority)
        Critical(KeyUsage(digitalSignature: true))
        usage
        SubjectKeyIdentifier(hash: key)
        AuthorityKeyIdentifier(keyIdentifier: issuerKey.keyIdentifier)
        if !names.isEmpty { SubjectAlternativeNames(names) }
      }
      return try Authority.sign(
        subject, key, extensions, issuer: issuer.subject, with: authorityKey.key, from: start,
        to: min(end, certificate.end))
    } catch {
      throw CertificateProblem("cannot create a certificate for '\(holder.name)': \(error)")
    }
  }

  private static func sign(
    _ subject: DistinguishedName, _ key: Certificate.PublicKey,
    _ extensions: Certificate.Extensions, issuer: DistinguishedName,
    with issuerKey: Certificate.PrivateKey, from start: Instant, to end: Instant
  ) throws -> ParsedCertificate {
    // RFC 5280 allows 20 bytes, and a leading zero where the first bit is set.
    var number = Bytes()
    number.append(bigEndian: UInt64.random(in: 1...UInt64.max))
    number.append(bigEndian: UInt64.random(in: 0...UInt64.max))
    let certificate = try Certificate(
      version: .v3, serialNumber: Certificate.SerialNumber(bytes: number), publicKey: key,
      notValidBefore: date(start), notValidAfter: date(end), issuer: issuer,
      subject: subject, extensions: extensions, issuerPrivateKey: issuerKey)
    return try ParsedCertificate(der: certificate.serializeAsPEM().derBytes)
  }

  private static func date(_ instant: Instant) -> Date {
    Date(timeIntervalSince1970: Double(instant.seconds))
  }
}
