/// A bearer token, which consists of `cl_`, 128 random bits and a checksum in lower-case Crockford
/// base32. The checksum distinguishes a mistyped token from a revoked one.
public struct AccessToken: Hashable, Sendable {
  public static let prefix = "cl_"
  public static let length = 36
  private static let checkLength = 7

  /// The reason why a text is not a valid token. It never contains any part of the text, which may
  /// be a nearly correct secret.
  public enum Malformed: Error, Hashable, Sendable, CustomStringConvertible {
    case prefix
    case length(Int)
    case checksum

    public var description: String {
      switch self {
      case .prefix: "the token does not begin with '\(AccessToken.prefix)': copy the whole token"
      case .length(let count):
        "the token has \(count) characters instead of \(AccessToken.length): copy it again"
      case .checksum: "the token is mistyped (its checksum does not match): copy it again"
      }
    }
  }

  public let secret: String

  /// Generates a new token.
  ///
  /// - Parameter generator: A cryptographically secure random number generator.
  public init(using generator: inout some RandomNumberGenerator) {
    let random = RecordID(generator.next()).text + RecordID(generator.next()).text
    secret = AccessToken.withChecksum(AccessToken.prefix + random.lowercased())
  }

  public init(checking text: String) throws(Malformed) {
    guard text.hasPrefix(AccessToken.prefix) else { throw .prefix }
    guard text.count == AccessToken.length else { throw .length(text.count) }
    guard text == AccessToken.withChecksum(String(text.dropLast(AccessToken.checkLength))) else {
      throw .checksum
    }
    secret = text
  }

  /// The hash that the cluster stores. A secret with 128 random bits needs neither a salt nor a
  /// slow hash.
  public var hash: ContentHash { ContentHash(of: Bytes(secret.utf8)) }

  private static func withChecksum(_ body: String) -> String {
    body + RecordID(UInt64(CRC32C(Bytes(body.utf8)).value)).text.suffix(checkLength).lowercased()
  }
}

/// Hides the secret when a token, or a value that contains one, is printed.
extension AccessToken: CustomStringConvertible, CustomReflectable {
  public var description: String { AccessToken.prefix + "…" }
  public var customMirror: Mirror { Mirror(self, children: []) }
}
