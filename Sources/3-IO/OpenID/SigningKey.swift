import Crypto
import CryptoExtras
import FoundationEssentials
import Messages
import Units

/// A provider's public key (RFC 7517).
struct SigningKey: Sendable {
  private enum Material: Sendable {
    case rsa(_RSA.Signing.PublicKey)
    case p256(P256.Signing.PublicKey)
  }

  private let id: String?
  private let material: Material

  /// Returns nil for a key that is not meant for RS256 or ES256 signatures, or that is too weak.
  init?(_ key: JSON) {
    func number(_ name: String) -> Bytes {
      key[name]?.text.flatMap { Base64.decode(Bytes($0.utf8)[...], allowsURLDigits: true) } ?? []
    }
    guard key["use"]?.text ?? "sig" == "sig" else { return nil }
    id = key["kid"]?.text
    switch (key["kty"]?.text, key["alg"]?.text) {
    case ("RSA", "RS256"), ("RSA", nil):
      let (n, e) = (number("n"), number("e"))
      guard (256...1_025).contains(n.count), !e.isEmpty,
        let rsa = try? _RSA.Signing.PublicKey(n: n, e: e)
      else { return nil }
      material = .rsa(rsa)
    case ("EC", "ES256"), ("EC", nil):
      guard key["crv"]?.text == "P-256",
        let point = try? P256.Signing.PublicKey(rawRepresentation: number("x") + number("y"))
      else { return nil }
      material = .p256(point)
    default: return nil
    }
  }

  func hasSigned(_ token: SignedToken) -> Bool {
    guard token.keyID == nil || id == nil || token.keyID == id, !token.signature.isEmpty else {
      return false
    }
    let digest = SHA256.hash(data: token.signedBytes)
    switch (material, token.algorithm) {
    case (.rsa(let key), .rs256):
      // RS256 is defined with this padding.
      return key.isValidSignature(
        _RSA.Signing.RSASignature(rawRepresentation: token.signature), for: digest,
        padding: .insecurePKCS1v1_5)
    case (.p256(let key), .es256):
      let signature = try? P256.Signing.ECDSASignature(rawRepresentation: token.signature)
      return signature.map { key.isValidSignature($0, for: digest) } ?? false
    default: return false
    }
  }
}
