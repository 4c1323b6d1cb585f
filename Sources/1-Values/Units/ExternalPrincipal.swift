/// A user or a group of an OpenID Connect issuer, written `user:ISSUER/SUBJECT` or `group:ISSUER/GROUP`.
public struct ExternalPrincipal: Hashable, Sendable {
  public enum Kind: String, Sendable { case user, group }

  /// With an issuer's name of 32 bytes, the whole text still fits into a command's header.
  public static let maxNameBytes = 216

  public let kind: Kind
  public let issuer: String
  public let name: String

  public var text: String { "\(kind.rawValue):\(issuer)/\(name)" }

  /// Returns nil if the name is empty, too long, or has control characters. A user's name must be ASCII,
  /// as OpenID Connect requires, because strings with different Unicode forms can compare as equal.
  public init?(_ kind: Kind, issuer: String, name: String) {
    guard !issuer.isEmpty, (1...Self.maxNameBytes).contains(name.utf8.count),
      name.utf8.allSatisfy({ (0x20...0x7E).contains($0) || $0 > 0x7F && kind == .group })
    else { return nil }
    (self.kind, self.issuer, self.name) = (kind, issuer, name)
  }

  public init?(_ text: String) {
    let bytes = text.utf8
    guard let colon = bytes.firstIndex(of: UInt8(ascii: ":")),
      let slash = bytes[colon...].firstIndex(of: UInt8(ascii: "/")),
      let kind = Kind(rawValue: String(decoding: bytes[..<colon], as: UTF8.self))
    else { return nil }
    self.init(
      kind, issuer: String(decoding: bytes[colon..<slash].dropFirst(), as: UTF8.self),
      name: String(decoding: bytes[slash...].dropFirst(), as: UTF8.self))
  }
}
