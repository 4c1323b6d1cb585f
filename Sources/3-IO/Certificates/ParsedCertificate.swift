import FoundationEssentials
import SwiftASN1
public import Units
import X509

/// A certificate (RFC 5280) with the fields that Carillon uses. Parsing a certificate does not
/// verify its issuer.
public struct ParsedCertificate: Hashable, Sendable {
  public let der: Bytes
  /// The subject, such as `CN=n1,O=Carillon node`.
  public let subject: String
  /// Empty if the subject has no common name.
  public let commonName: String
  /// The subject of the certificate that signed this one.
  public let issuer: String
  /// The start of the validity period.
  public let start: Instant
  /// The end of the validity period.
  public let end: Instant
  /// The host names and IP addresses that the certificate is valid for.
  public let hosts: [String]
  /// The node that the certificate belongs to, or nil for a client certificate.
  public let node: String?
  /// The SHA-256 of the public key's bytes, which stays the same when the certificate is renewed.
  public let keyHash: ContentHash
  /// Whether the cluster has issued the certificate to a worker, which it then knows by its key alone.
  public let isOfWorker: Bool

  static let supportedKeys = "the supported key types are P-256, P-384 and RSA"

  public init(der: Bytes) throws(CertificateProblem) {
    do {
      let certificate = try ParsedCertificate.fields(of: der)
      let names = try AlternativeNames(certificate.extensions.subjectAlternativeNames)
      self.der = der
      subject = certificate.subject.description
      commonName = ParsedCertificate.commonName(of: certificate.subject)
      issuer = certificate.issuer.description
      start = Instant(seconds: Int64(certificate.notValidBefore.timeIntervalSince1970))
      end = Instant(seconds: Int64(certificate.notValidAfter.timeIntervalSince1970))
      hosts = names.hosts
      node = names.node
      keyHash = certificate.publicKey.hash
      isOfWorker = subject.hasSuffix(",O=\(Holder.workerOrganization)")
    } catch {
      throw CertificateProblem(
        "the certificate is damaged or of an unsupported type",
        hint: ParsedCertificate.supportedKeys)
    }
  }

  /// Returns the certificates in a PEM file in order, skipping keys. Throws if there are none.
  public static func all(
    inPEM text: Bytes, of file: String
  ) throws(CertificateProblem) -> [ParsedCertificate] {
    let parts = try PEMPart.all(in: text, of: file)
    var all: [ParsedCertificate] = []
    for part in parts where part.label == "CERTIFICATE" {
      do throws(CertificateProblem) {
        try all.append(ParsedCertificate(der: part.der))
      } catch {
        throw CertificateProblem(
          "certificate \(all.count + 1) in \(file) is damaged or of an unsupported type",
          hint: error.hint)
      }
    }
    guard !all.isEmpty else { throw noCertificate(in: text, parts, of: file) }
    return all
  }

  /// Returns the error for a file without certificates. Its hint says what the file contains
  /// instead, if that is known.
  private static func noCertificate(in text: Bytes, _ parts: [PEMPart], of file: String)
    -> CertificateProblem
  {
    let sentence = "\(file) contains no certificate in PEM format"
    if let label = parts.first?.label {
      let hint =
        label.hasSuffix("PRIVATE KEY")
        ? "it contains a private key" : "it contains a \(label) block"
      return CertificateProblem(sentence, hint: hint)
    }
    // A certificate in DER form begins with these bytes.
    guard text.starts(with: [0x30, 0x82]) else { return CertificateProblem(sentence) }
    return .convertible(sentence, by: "openssl x509 -inform der -in \(file)")
  }

  /// The SHA-256 of `der`, which other tools print as the certificate's fingerprint.
  public var fingerprint: ContentHash { ContentHash(of: der) }

  /// Whether the certificate is valid for a server at `host`. IP addresses may use any notation.
  public func covers(host: String) -> Bool {
    guard let host = HostName(host) else { return false }
    return hosts.contains { HostName($0)?.covers(host) ?? false }
  }

  /// Whether `authority` is a CA and signed this certificate. Validity periods are not checked.
  public func isIssued(by authority: ParsedCertificate) -> Bool {
    guard issuer == authority.subject, authority.isAuthority, let key = authority.parsed?.publicKey
    else { return false }
    guard let certificate = try? Certificate(derEncoded: der) else {
      return (try? ForeignSignature(der: der))?.isMade(by: key) ?? false
    }
    return key.isValidSignature(certificate.signature, for: certificate)
  }

  /// Returns an error if the certificate's signature cannot be verified because of its algorithm,
  /// and otherwise nil.
  ///
  /// - Parameter name: the certificate's description in the message.
  public func signatureProblem(_ name: String) -> CertificateProblem? {
    guard (try? Certificate(derEncoded: der)) == nil,
      let algorithm = (try? ForeignSignature(der: der))?.unsupportedName
    else { return nil }
    return CertificateProblem(
      "\(name) is signed with \(algorithm)", hint: ForeignSignature.supported)
  }

  /// Truncates text from a certificate and replaces its control characters, so that it is safe for
  /// terminals and logs.
  public static func printable(_ text: String) -> String {
    let scalars = text.prefix(bytes: 100).unicodeScalars.map { scalar in
      scalar.properties.generalCategory == .control ? "\u{FFFD}" : scalar
    }
    return String(String.UnicodeScalarView(scalars))
  }

  /// Whether this is a CA certificate. Version 1 certificates cannot say so, and count as CAs if
  /// they are self-signed.
  public var isAuthority: Bool {
    guard let certificate = parsed else { return false }
    // TLS rejects chains through a certificate whose key usage forbids signing certificates.
    if let usage = try? certificate.extensions.keyUsage, !usage.keyCertSign { return false }
    if case .isCertificateAuthority? = try? certificate.extensions.basicConstraints { return true }
    return certificate.version == .v1 && certificate.subject == certificate.issuer
  }

  /// The library's representation, which is not stored because it takes several times the memory.
  /// Never nil, because `der` was parsed before.
  var parsed: Certificate? { try? ParsedCertificate.fields(of: der) }

  static func fields(of der: Bytes) throws -> Certificate {
    do {
      return try Certificate(derEncoded: der)
    } catch let error as CertificateError where error.code == .unsupportedSignatureAlgorithm {
      return try ForeignSignature(der: der).fields
    }
  }

  private static func commonName(of subject: DistinguishedName) -> String {
    // The most specific name comes last.
    for attribute in subject.reversed().joined()
    where attribute.type == ASN1ObjectIdentifier.RDNAttributeType.commonName {
      return String(attribute.value) ?? ""
    }
    return ""
  }
}

/// The subject alternative names that Carillon uses.
private struct AlternativeNames {
  var hosts: [String] = []
  var node: String?

  init(_ names: SubjectAlternativeNames?) {
    var nodes: [String] = []
    for name in names ?? SubjectAlternativeNames() {
      switch name {
      case .dnsName(let name): hosts.append(name)
      case .ipAddress(let address):
        // 4 or 16 bytes (RFC 5280, section 4.2.1.6).
        guard address.bytes.count == 4 || address.bytes.count == 16 else { continue }
        hosts.append(HostName(address: Bytes(address.bytes)).description)
      case .uniformResourceIdentifier(let uri):
        if let node = NodeMark.name(in: uri) { nodes.append(node) }
      case .otherName, .rfc822Name, .x400Address, .directoryName, .ediPartyName, .registeredID:
        continue
      }
    }
    // A certificate that names several nodes counts as none of them.
    node = nodes.count == 1 ? nodes[0] : nil
  }
}

extension Certificate.PublicKey {
  var hash: ContentHash { ContentHash(of: Bytes(subjectPublicKeyInfoBytes)) }
}
