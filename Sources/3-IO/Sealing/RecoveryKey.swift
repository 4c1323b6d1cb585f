import Crypto
import FoundationEssentials
public import Units

/// The key that opens the private keys in a backup. The cluster has only its public half, so the nodes
/// can seal their keys but cannot reveal the recovery key.
public struct RecoveryKey: Sendable {
  private let secret: ContentHash

  private static let prefix = "clr_"
  private static let suite = HPKE.Ciphersuite.Curve25519_SHA256_ChachaPoly
  private static let purpose = Data("carillon backup keys".utf8)
  private static let size = 32

  public init() { secret = ContentHash(of: (0..<Self.size).map { _ in .random(in: 0...255) }) }

  /// Finds the key in a text as users save or paste it.
  public init(saved text: String) throws(KeyProblem) {
    let words = text.split { !$0.isASCII || !$0.isLetter && !$0.isNumber && $0 != "_" }
    guard let word = words.first(where: { $0.hasPrefix(Self.prefix) }),
      let secret = ContentHash(text: word.dropFirst(Self.prefix.count).lowercased())
    else {
      throw KeyProblem("invalid recovery key: expected '\(Self.prefix)' and 64 hexadecimal digits")
    }
    self.secret = secret
  }

  public var text: String { "\(Self.prefix)\(secret)" }

  /// The value of the setting `backups.recovery_public_key`.
  public var publicKey: String {
    key.flatMap { ContentHash(bytes: Bytes($0.publicKey.rawRepresentation)[...]) }?.description
      ?? ""
  }

  private var key: Curve25519.KeyAgreement.PrivateKey? {
    try? .init(rawRepresentation: secret.bytes)
  }

  /// Encrypts with HPKE (RFC 9180). The result is the public key, the encapsulated key and the
  /// ciphertext.
  public static func seal(_ content: Bytes, for publicKey: String) throws(KeyProblem) -> Bytes {
    let recipient = ContentHash(text: publicKey)?.bytes ?? []
    do {
      var sender = try HPKE.Sender(
        recipientKey: Curve25519.KeyAgreement.PublicKey(rawRepresentation: recipient),
        ciphersuite: suite,
        info: purpose)
      return try recipient + Bytes(sender.encapsulatedKey) + Bytes(sender.seal(content))
    } catch { throw KeyProblem("backups.recovery_public_key is not a valid X25519 key") }
  }

  /// The public half of the key that opens `sealed`, or nil if it is empty.
  public static func publicKey(of sealed: Bytes) -> String? {
    ContentHash(bytes: sealed.prefix(size))?.description
  }

  public func open(_ sealed: Bytes) throws(KeyProblem) -> Bytes {
    guard let key, Self.publicKey(of: sealed) == publicKey else {
      throw KeyProblem(
        "this is not the recovery key that the cluster had at the time of the backup")
    }
    do {
      var recipient = try HPKE.Recipient(
        privateKey: key, ciphersuite: Self.suite, info: Self.purpose,
        encapsulatedKey: Data(sealed.dropFirst(Self.size).prefix(Self.size)))
      return try Bytes(recipient.open(Bytes(sealed.dropFirst(2 * Self.size))))
    } catch { throw KeyProblem("the keys in the backup have been altered") }
  }
}

extension RecoveryKey: CustomReflectable {
  public var customMirror: Mirror { Mirror(self, children: [:]) }
}
