import FoundationEssentials
import SwiftASN1
import Units
import X509

/// The authority of one cluster. It signs the certificates of nodes and clients.
struct Authority: Sendable {
  let certificate: ParsedCertificate
  /// Nil where somebody keeps it elsewhere, as is wise between two uses.
  let key: PrivateKey?

  /// How long an authority is valid, and a certificate at most.
  private static let maxDays = 3_650
  private static let usualDays = 365

  /// Makes an authority for this key.
  init(key: PrivateKey, at now: Instant) throws(CertificateProblem) {
    // Two authorities with one name would be mistaken for each other in messages.
    let number = ContentHash(of: Bytes(key.key.publicKey.subjectPublicKeyInfoBytes)).description
    do {
      let name = try DistinguishedName {
        OrganizationName("Carillon")
        CommonName("Carillon authority \(number.prefix(8))")
      }
      certificate = try Authority.signOwn(name, key, at: now)
    } catch {
      throw CertificateProblem("no authority can be made: \(error)")
    }
    self.key = key
  }

  /// An authority that is there already.
  init(_ certificate: ParsedCertificate, key: PrivateKey?) {
    self.certificate = certificate
    self.key = key
  }

  /// The same authority with a later end. It keeps its name and key, and so vouches for the
  /// certificates that it signed before.
  func renewed(at now: Instant) throws(CertificateProblem) -> Authority {
    let key = try signingKey()
    guard certificate.issuer == certificate.subject else {
      throw CertificateProblem(
        "the authority's certificate was issued by '\(certificate.issuer)'", hint: "renew it there")
    }
    do {
      let name = try Certificate(derEncoded: certificate.der).subject
      return try Authority(Authority.signOwn(name, key, at: now), key: key)
    } catch {
      throw CertificateProblem("the authority cannot be renewed: \(error)")
    }
  }

  private static func signOwn(
    _ name: DistinguishedName, _ key: PrivateKey, at now: Instant
  ) throws -> ParsedCertificate {
    let extensions = try Certificate.Extensions {
      Critical(BasicConstraints.isCertificateAuthority(maxPathLength: 0))
      Critical(KeyUsage(keyCertSign: true, cRLSign: true))
      SubjectKeyIdentifier(hash: key.key.publicKey)
    }
    return try sign(
      name, key.key.publicKey, extensions, issuer: name, with: key.key,
      from: now, to: now + .hours(24 * Int64(maxDays)))
  }

  private func signingKey() throws(CertificateProblem) -> PrivateKey {
    guard let key else {
      throw CertificateProblem(
        "the authority's key is missing, and certificates are made with it",
        hint: "put key.pem back into the directory ca for as long as this takes")
    }
    return key
  }

  static func check(days: Int?) throws(CertificateProblem) {
    guard let days, !(1...maxDays).contains(days) else { return }
    throw CertificateProblem(
      "a certificate cannot be valid for \(days) days", hint: "1 to \(maxDays) are possible")
  }

  /// Makes a certificate that ends after `days`, but not after the authority's own.
  ///
  /// - Parameter pki: the directory of all certificates, for what is said about the authority's.
  func issue(
    for holder: Holder, key: PrivateKey, days: Int?, in pki: String, at now: Instant
  ) throws(CertificateProblem) -> ParsedCertificate {
    try certificate.checkDates(at: now, of: "the authority's certificate", in: pki)
    let authorityKey = try signingKey()
    let end = now + .hours(24 * Int64(days ?? Authority.usualDays))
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
        OrganizationName(holder.isNode ? "Carillon node" : "Carillon client")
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
        SubjectKeyIdentifier(hash: key.key.publicKey)
        AuthorityKeyIdentifier(keyIdentifier: issuerKey.keyIdentifier)
        if !names.isEmpty { SubjectAlternativeNames(names) }
      }
      return try Authority.sign(
        subject, key.key.publicKey, extensions, issuer: issuer.subject, with: authorityKey.key,
        from: now, to: min(end, certificate.end))
    } catch {
      throw CertificateProblem("no certificate can be made for '\(holder.name)': \(error)")
    }
  }

  private static func sign(
    _ subject: DistinguishedName, _ key: Certificate.PublicKey,
    _ extensions: Certificate.Extensions, issuer: DistinguishedName,
    with issuerKey: Certificate.PrivateKey, from now: Instant, to end: Instant
  ) throws -> ParsedCertificate {
    // RFC 5280 allows 20 bytes, and a leading zero where the first bit is set.
    var number = Bytes()
    number.append(bigEndian: UInt64.random(in: 1...UInt64.max))
    number.append(bigEndian: UInt64.random(in: 0...UInt64.max))
    let certificate = try Certificate(
      version: .v3, serialNumber: Certificate.SerialNumber(bytes: number), publicKey: key,
      // The clock of another machine may be behind.
      notValidBefore: date(now - TimeSpan.hours(1)), notValidAfter: date(end), issuer: issuer,
      subject: subject, extensions: extensions, issuerPrivateKey: issuerKey)
    return try ParsedCertificate(der: certificate.serializeAsPEM().derBytes)
  }

  private static func date(_ instant: Instant) -> Date {
    Date(timeIntervalSince1970: Double(instant.seconds))
  }
}
