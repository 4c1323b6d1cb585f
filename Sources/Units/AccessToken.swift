/// A bearer token: `cl_`, 128 random bits and a checksum, in lower-case Crockford base32. The
/// checksum tells a mistyped token from a revoked one.
public struct AccessToken: Hashable, Sendable {
  public static let prefix = "cl_"
  public static let length = 36
  private static let checkLength = 7

  /// What is wrong with a text. It never has a part of that text, which may be nearly a secret.
  public enum Malformed: Error, Hashable, Sendable, CustomStringConvertible {
    case prefix
    case length(Int)
    case checksum

    public var description: String {
      switch self {
      case .prefix: "the token does not begin with '\(AccessToken.prefix)': copy all of it"
      case .length(let count):
        "the token has \(count) characters, and tokens have \(AccessToken.length): copy it again"
      case .checksum: "the token is mistyped, since its checksum does not fit: copy it again"
      }
    }
  }

  public let secret: String

  /// - Parameter generator: has to be cryptographically secure.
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

  /// What the cluster stores. So many random bits need neither a salt nor a slow hash.
  public var hash: ContentHash { ContentHash(of: Bytes(secret.utf8)) }

  private static func withChecksum(_ body: String) -> String {
    body + RecordID(UInt64(CRC32C(Bytes(body.utf8)).value)).text.suffix(checkLength).lowercased()
  }
}

/// Keeps the secret out of whatever prints a token, or a value that has one.
extension AccessToken: CustomStringConvertible, CustomReflectable {
  public var description: String { AccessToken.prefix + "…" }
  public var customMirror: Mirror { Mirror(self, children: []) }
}
