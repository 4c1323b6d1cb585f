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
  /// Set if the cluster has its own CA. The node then renews its certificate for these hosts, enrols
  /// machines, and checks the keys of its peers.
  public var ownHosts: [String]?

  public init(files: CertificateFiles) { self.files = files }
}
