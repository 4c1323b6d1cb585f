import Certificates
import GRPC
import Messages

/// The identity that a connection proves for its remote end, and whether that end may act as a
/// node.
struct PeerProof: Hashable, Sendable {
  var isEncrypted: Bool
  /// The node name in the certificate. Nil if there is no certificate or it is a client
  /// certificate.
  var node: String?
  var isLoopback: Bool

  /// Returns the reason why the remote end may not act as node `name`, or as any node if `name` is
  /// nil.
  ///
  /// Plaintext connections prove nothing and are never rejected here. A node with certificates
  /// accepts them only while its cluster migrates to TLS.
  func refusal(as name: String?) -> Failure? {
    guard isEncrypted else { return nil }
    guard let node else { return PeerProof.missingCertificate(of: name) }
    guard let name, name != node else { return nil }
    return Failure(
      .permissionDenied, .permissionDenied,
      """
      the certificate of \(node) is not valid for node \(name): start the node under the name \
      by which the cluster knows it, with a certificate for that name
      """)
  }

  /// Returns the reason why a node with certificates rejects this join request, or nil if it does
  /// not.
  func refusal(of request: Internal.JoinRequest) -> Failure? {
    // The leader rejects invalid names anyway, and they must not end up in a log or a response
    // here.
    let isName =
      (1...128).contains(request.name.utf8.count)
      && request.name.utf8.allSatisfy { (0x21...0x7E).contains($0) }
    let name = isName ? request.name : nil
    if isEncrypted { return refusal(as: name) }
    // These requests add no member. Members check that they still belong to the cluster, and
    // founding nodes check whether a cluster exists.
    guard request.node == 0, !request.onlyAsks, !isLoopback else { return nil }
    return PeerProof.missingCertificate(of: name)
  }

  private static func missingCertificate(of name: String?) -> Failure {
    let who = name.map { "\($0) did not present a node certificate for its name" }
    return Failure(
      .permissionDenied, .permissionDenied,
      """
      \(who ?? "the caller did not present a node certificate"): join it with 'clusterctl \
      member join-command \(name ?? "NAME")', or with an outside CA, start it with --tls-directory
      """)
  }
}

extension PeerProof {
  init(_ call: ServerCall) {
    self.init(
      isEncrypted: call.isEncrypted, node: call.certificate?.node, isLoopback: call.isLoopback)
  }
}
