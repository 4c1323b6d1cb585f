import Crypto
import Foundation
import SwiftASN1
import Units
import X509

@testable import Certificates

/// Certificates that `cert init` would not make, but others may have.
struct CustomCertificate {
  let parsed: ParsedCertificate
  let key: Certificate.PrivateKey

  /// - Parameters:
  ///   - issuer: who signs it; itself if nil.
  ///   - constraints: whether it may sign others; nil if it does not say.
  ///   - uses: its extended key usage; nil if it has none.
  ///   - keyUsage: nil if it has none.
  init(
    _ name: String, names: [GeneralName] = [], issuer: CustomCertificate? = nil,
    constraints: BasicConstraints? = nil, uses: [ExtendedKeyUsage.Usage]? = nil,
    keyUsage: KeyUsage? = nil, version: Certificate.Version = .v3,
    start: Instant = TestDirectory.now + -1, end: Instant = TestDirectory.now + 1,
    key: Certificate.PrivateKey = Certificate.PrivateKey(P256.Signing.PrivateKey())
  ) throws {
    var extensions = Certificate.Extensions()
    if let constraints {
      try extensions.append(Certificate.Extension(constraints, critical: true))
    }
    if let uses {
      try extensions.append(Certificate.Extension(ExtendedKeyUsage(uses), critical: false))
    }
    if let keyUsage { try extensions.append(Certificate.Extension(keyUsage, critical: true)) }
    if !names.isEmpty {
      try extensions.append(Certificate.Extension(SubjectAlternativeNames(names), critical: false))
    }
    let subject = try DistinguishedName { CommonName(name) }
    let signer = try issuer.map { try Certificate(derEncoded: $0.parsed.der).subject }
    let certificate = try Certificate(
      version: version, serialNumber: Certificate.SerialNumber(), publicKey: key.publicKey,
      notValidBefore: Date(timeIntervalSince1970: Double(start.seconds)),
      notValidAfter: Date(timeIntervalSince1970: Double(end.seconds)),
      issuer: signer ?? subject, subject: subject, extensions: extensions,
      issuerPrivateKey: issuer?.key ?? key)
    parsed = try ParsedCertificate(der: certificate.serializeAsPEM().derBytes)
    self.key = key
  }

  /// Writes a certificate with those behind it, its key, and whom it trusts.
  func write(
    _ chain: [CustomCertificate] = [], trusting authority: CustomCertificate, to path: String
  ) throws -> CertificateFiles {
    let files = CertificateFiles(directory: path)
    let writes = [
      FileWrite(path: files.authority, content: [authority.parsed].text),
      FileWrite(path: path + "/certificate.pem", content: ([parsed] + chain.map(\.parsed)).text),
      FileWrite(
        path: path + "/key.pem", content: Bytes(try key.serializeAsPEM().pemString.utf8)),
    ]
    for write in writes { try write.run() }
    return files
  }
}
