import Crypto
public import Units

/// One line of a key file. Its id, its cipher key and its key for fingerprints are derived separately,
/// so that none tells about another.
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

  /// AES-256-GCM with a random nonce. The name is authenticated, so the result opens under no other.
  public func seal(_ value: Bytes, named name: String) -> SealedValue {
    let box = try? AES.GCM.seal(value, using: cipherKey, authenticating: Bytes(name.utf8))
    guard let combined = box?.combined else {
      preconditionFailure("AES-GCM fails only for keys and nonces of a wrong size")
    }
    return SealedValue(key: id, box: Bytes(combined))
  }

  func open(_ sealed: SealedValue, named name: String) -> Bytes? {
    try? Bytes(
      AES.GCM.open(
        AES.GCM.SealedBox(combined: sealed.box), using: cipherKey, authenticating: Bytes(name.utf8))
    )
  }

  /// A hash that may be stored: without the key, nobody can try guesses of the bytes against it.
  public func fingerprint(of bytes: Bytes) -> Hash128 {
    Hash128(of: Bytes(HMAC<Crypto.SHA256>.authenticationCode(for: bytes, using: fingerprintKey)))
  }
}
