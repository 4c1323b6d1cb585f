public import Certificates
public import Units

/// The public keys of a cluster's nodes. A removed node has seen the key of the cluster's own CA, so a
/// signature alone does not prove that a certificate belongs to a member.
public struct NodeKeys: Hashable, Sendable {
  /// `ParsedCertificate.keyHash` by the node's name. If it is empty, the CA alone decides.
  public var hashes: [String: ContentHash]
  /// Increases with each change.
  public var revision: UInt64

  public init(_ hashes: [String: ContentHash] = [:], revision: UInt64 = 0) {
    (self.hashes, self.revision) = (hashes, revision)
  }

  /// False if the certificate names a node, but does not have that node's key.
  public func admits(_ certificate: ParsedCertificate) -> Bool {
    guard let name = certificate.node, !hashes.isEmpty else { return true }
    return hashes[name] == certificate.keyHash
  }
}
