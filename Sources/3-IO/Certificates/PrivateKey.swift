import Crypto
import SwiftASN1
import Units
import X509

/// A private key and its PEM text. Its description reveals neither.
struct PrivateKey: Sendable {
  let key: Certificate.PrivateKey
  /// The key in PEM format: PKCS #8, or the older formats that `openssl ecparam` and `openssl
  /// genrsa` write.
  let text: Bytes

  /// Generates a P-256 key.
  init() throws(CertificateProblem) {
    key = Certificate.PrivateKey(P256.Signing.PrivateKey())
    do {
      text = try Bytes((key.serializeAsPEM().pemString + "\n").utf8)
    } catch {
      throw CertificateProblem("cannot generate a private key")
    }
  }

  private init(_ part: PEMPart, of file: String) throws(CertificateProblem) {
    guard !part.isEncrypted else {
      throw CertificateProblem.convertible(
        "\(file) is encrypted, but password-protected keys are not supported",
        by: "openssl pkey -in \(file) -out key.pem")
    }
    do {
      key = try Certificate.PrivateKey(
        pemDocument: PEMDocument(type: part.label, derBytes: part.der))
    } catch {
      throw CertificateProblem(
        "\(file) contains a key that is damaged or of an unsupported type",
        hint: ParsedCertificate.supportedKeys)
    }
    text = part.text
  }

  /// Returns the keys in a file. There are two while a certificate is being renewed.
  static func all(inPEM text: Bytes, of file: String) throws(CertificateProblem) -> [PrivateKey] {
    var keys: [PrivateKey] = []
    for part in try PEMPart.all(in: text, of: file) where part.label.hasSuffix("PRIVATE KEY") {
      try keys.append(PrivateKey(part, of: file))
    }
    guard !keys.isEmpty else {
      throw CertificateProblem("\(file) contains no private key in PEM format")
    }
    return keys
  }

  func belongs(to certificate: ParsedCertificate) -> Bool {
    key.publicKey == certificate.parsed?.publicKey
  }
}

extension PrivateKey: CustomStringConvertible, CustomReflectable {
  var description: String { "a private key" }
  var customMirror: Mirror { Mirror(self, children: [:]) }
}
