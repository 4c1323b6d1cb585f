import Crypto
import SwiftASN1
import Units
import X509

/// A private key with its text. Its description shows neither.
struct PrivateKey: Sendable {
  let key: Certificate.PrivateKey
  /// In PEM form: PKCS #8, or the older forms that `openssl ecparam` and `openssl genrsa` write.
  let text: Bytes

  /// Draws a P-256 key.
  init() throws(CertificateProblem) {
    key = Certificate.PrivateKey(P256.Signing.PrivateKey())
    do {
      text = try Bytes((key.serializeAsPEM().pemString + "\n").utf8)
    } catch {
      throw CertificateProblem("the system draws no usable key")
    }
  }

  private init(_ part: PEMPart, of file: String) throws(CertificateProblem) {
    guard !part.isEncrypted else {
      throw CertificateProblem.convertible(
        "\(file) is encrypted, and nobody is there to type its password",
        by: "openssl pkey -in \(file) -out key.pem")
    }
    do {
      key = try Certificate.PrivateKey(
        pemDocument: PEMDocument(type: part.label, derBytes: part.der))
    } catch {
      throw CertificateProblem(
        "\(file) holds a key that cannot be read", hint: ParsedCertificate.supportedKeys)
    }
    text = part.text
  }

  /// The keys in a file, of which there are two while a certificate is renewed.
  static func all(inPEM text: Bytes, of file: String) throws(CertificateProblem) -> [PrivateKey] {
    var keys: [PrivateKey] = []
    for part in try PEMPart.all(in: text, of: file) where part.label.hasSuffix("PRIVATE KEY") {
      try keys.append(PrivateKey(part, of: file))
    }
    guard !keys.isEmpty else {
      throw CertificateProblem("\(file) holds no private key in PEM form")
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
