import Certificates
import GRPC
import Messages

/// What a connection proves about its other end, and whether that may speak as a node.
struct PeerProof: Hashable, Sendable {
  var isEncrypted: Bool
  /// The node that the certificate names; nil for a client's certificate, and for none.
  var node: String?
  var isLoopback: Bool

  /// Why the other end may not speak as the node `name`, or as any node if that is nil.
  ///
  /// Nobody is refused in plain text, which proves nothing: a node with certificates accepts it only
  /// while its cluster moves to TLS.
  func refusal(as name: String?) -> Failure? {
    guard isEncrypted else { return nil }
    guard let node else { return PeerProof.missingCertificate(of: name) }
    guard let name, name != node else { return nil }
    return Failure(
      .permissionDenied, .permissionDenied,
      "the certificate of \(node) does not prove \(name): start the node under the name by which its "
        + "cluster knows it, with a certificate of that name")
  }

  /// Why a node that has certificates does not accept this request to join from the other end.
  func refusal(of request: Internal.JoinRequest) -> Failure? {
    // The leader refuses any other name, which must not get into a log or an answer here.
    let isName =
      (1...128).contains(request.name.utf8.count)
      && request.name.utf8.allSatisfy { (0x21...0x7E).contains($0) }
    let name = isName ? request.name : nil
    if isEncrypted { return refusal(as: name) }
    // Members ask whether they still are members, and founders whether there is a cluster already.
    guard request.node == 0, !request.onlyAsks, !isLoopback else { return nil }
    return PeerProof.missingCertificate(of: name)
  }

  private static func missingCertificate(of name: String?) -> Failure {
    let who = name.map { "\($0) has no certificate that names it" }
    return Failure(
      .permissionDenied, .permissionDenied,
      "\(who ?? "the caller has no node's certificate"): 'clusterctl cert init pki --node "
        + "\(name ?? "NAME")=HOST', and start it with --tls-directory")
  }
}

extension PeerProof {
  init(_ call: ServerCall) {
    self.init(
      isEncrypted: call.isEncrypted, node: call.certificate?.node, isLoopback: call.isLoopback)
  }
}
