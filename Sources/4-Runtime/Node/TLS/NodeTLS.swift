public import Certificates
public import GRPC

/// A node's TLS settings: its own certificate and the CAs that it trusts.
public struct NodeTLS: Hashable, Sendable {
  /// The node's certificate, its private key and the CA certificate. The certificate must contain
  /// the node's name. Changed files are reloaded while the node runs.
  public var files: CertificateFiles
  public var minimum = TLSMinimum.v13
  /// Also accepts plaintext, and falls back to it for peers without certificates. Intended for use
  /// while a cluster migrates to TLS.
  public var allowsPlaintext = false
  /// Set if the node starts with the cluster's own CA, and renews its certificate for these hosts.
  public var ownHosts: [String]?

  /// Whether another program renews the node's certificate, so that `doctor` need not ask for the CA's
  /// key.
  public var isRenewedElsewhere = false

  public init(files: CertificateFiles) { self.files = files }
}
