public import Certificates
public import GRPC

/// How a node proves who it is, and whom it trusts.
public struct NodeTLS: Hashable, Sendable {
  /// The node's certificate, its key and the authority. The certificate has to name the node. Files
  /// that change are read again while the node runs.
  public var files: CertificateFiles
  public var minimum = TLSMinimum.v13
  /// Accepts plain text too, and falls back to it toward nodes without certificates: for as long as
  /// a cluster moves to TLS.
  public var allowsPlaintext = false

  public init(files: CertificateFiles) { self.files = files }
}
