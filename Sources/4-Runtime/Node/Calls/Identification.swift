import Certificates
import GRPC
import StateMachine
import Units

/// The identification step: the credentials that a caller presents. `AccessDirectory` maps them to
/// a principal.
///
/// A node forwards the credentials rather than its own conclusion, so that every write is
/// authorized by the leader, which has the latest state.
enum CallerProof: Hashable {
  case nothing
  /// The value of the `authorization` header. It takes precedence over a certificate.
  case token(String)
  /// The subject of a client's certificate.
  case certificate(String)
  /// A node's own worker.
  case node(String)

  init(_ call: ServerCall, isForwarded: Bool) {
    let metadata = call.metadata
    if !metadata.isEmpty, let text = metadata[Trailers.authorization] {
      self = .token(text)
    } else if isForwarded {
      // The connection is the other node's, and proves nothing about the client.
      if let name = metadata[Trailers.callerNode] {
        self = .node(name)
      } else if let subject = metadata.binaryValues(Trailers.callerSubject).first {
        self = .certificate(String(decoding: subject, as: UTF8.self))
      } else {
        self = .nothing
      }
    } else if call.isEncrypted, let certificate = call.certificate {
      self = certificate.node.map { .node($0) } ?? .certificate(certificate.provedSubject)
    } else {
      self = call.isFromNode && call.isLoopback ? .node("local") : .nothing
    }
  }

  /// The key under which the access table stores this proof.
  var credential: Credential? {
    switch self {
    case .token(let text) where text.prefix(7).lowercased() == "bearer ":
      .token(ContentHash(of: Bytes(text.dropFirst(7).utf8)))
    case .certificate(let subject): .certificate(subject)
    case .token, .node, .nothing: nil
    }
  }
}

extension ParsedCertificate {
  fileprivate var provedSubject: String {
    isOfWorker ? Credential.subject(ofKey: keyHash) : subject
  }
}

extension ServerCall {
  /// Whether another node forwarded this call. The header is only trusted from nodes, because a
  /// client could otherwise claim any certificate and bypass its quota.
  var isForwarded: Bool { isFromNode && metadata[Trailers.forwarded] != nil }
}

extension CallPipeline {
  /// The metadata for a call that this node makes to another node on its own behalf.
  var ownMetadata: Metadata {
    var metadata = Metadata()
    metadata.add(Trailers.callerNode, node.options.name)
    metadata.add(Trailers.forwarded, String(node.id.rawValue))
    return metadata
  }

  /// Returns the metadata for a call to another node on behalf of `requester`. It carries this
  /// node's ID and the client's credentials.
  func forwarded(_ metadata: Metadata, for requester: Requester) -> Metadata {
    var metadata = metadata
    // The client may have sent these fields itself, so they are removed first.
    if !metadata.isEmpty, Trailers.aboutCaller.contains(where: { metadata[$0] != nil }) {
      metadata = metadata.removing(Trailers.aboutCaller)
    }
    switch requester.proof {
    case .token(let text): metadata.add(Trailers.authorization, text, isVolatile: true)
    case .node(let name): metadata.add(Trailers.callerNode, name)
    case .certificate(let subject) where subject.utf8.count <= Credential.maxSubject:
      metadata.add(Trailers.callerSubject, binary: Bytes(subject.utf8))
    case .certificate, .nothing: break
    }
    requester.callTrace?.pass(on: &metadata)
    metadata.add(Trailers.origin, requester.origin)
    metadata.add(Trailers.forwarded, String(node.id.rawValue))
    return metadata
  }
}
