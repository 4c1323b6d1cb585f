import Crypto
public import Units

/// One line of a key file. The ID, the cipher key and the fingerprint key are derived separately,
/// so that none reveals anything about another.
public struct SecretKey: Sendable {
  static let size = 32

  public let id: KeyID
  private let cipherKey: SymmetricKey
  private let fingerprintKey: SymmetricKey

  init(_ bytes: Bytes) {
    func derive(_ purpose: String) -> Bytes {
      Bytes(
        HMAC<Crypto.SHA256>.authenticationCode(
          for: Bytes("carillon \(purpose)".utf8), using: SymmetricKey(data: bytes)))
    }
    id = KeyID(firstBytesOf: derive("key id"))
    cipherKey = SymmetricKey(data: derive("secret"))
    fingerprintKey = SymmetricKey(data: derive("fingerprint"))
  }

  /// Encrypts a value with AES-256-GCM and a random nonce. The name is authenticated, so the result
  /// cannot be decrypted under any other name.
  public func seal(_ value: Bytes, named name: String) -> SealedValue {
    let box = try? AES.GCM.seal(value, using: cipherKey, authenticating: Bytes(name.utf8))
    guard let combined = box?.combined else {
      preconditionFailure("AES-GCM fails only if the key or nonce has the wrong size")
    }
    return SealedValue(key: id, box: Bytes(combined))
  }

  func open(_ sealed: SealedValue, named name: String) -> Bytes? {
    try? Bytes(
      AES.GCM.open(
        AES.GCM.SealedBox(combined: sealed.box), using: cipherKey, authenticating: Bytes(name.utf8))
    )
  }

  /// Returns a keyed hash that is safe to store, because guesses cannot be tested against it
  /// without the key.
  public func fingerprint(of bytes: Bytes) -> Hash128 {
    Hash128(of: Bytes(HMAC<Crypto.SHA256>.authenticationCode(for: bytes, using: fingerprintKey)))
  }
}
