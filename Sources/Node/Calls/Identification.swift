import Certificates
import GRPC
import StateMachine
import Units

/// The step "who asks": what a call shows to say who makes it. `AccessDirectory` knows whom that
/// proves.
///
/// A node forwards the proof and not its own verdict, so the leader, whose state is the newest,
/// decides on every write.
enum CallerProof: Hashable {
  case nothing
  /// The value of `authorization`. It counts before a certificate.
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
      self = certificate.node.map { .node($0) } ?? .certificate(certificate.subject)
    } else {
      self = call.isFromNode && call.isLoopback ? .node("local") : .nothing
    }
  }

  /// What the access table would know it by.
  var credential: Credential? {
    switch self {
    case .token(let text) where text.prefix(7).lowercased() == "bearer ":
      .token(ContentHash(of: Bytes(text.dropFirst(7).utf8)))
    case .certificate(let subject): .certificate(subject)
    case .token, .node, .nothing: nil
    }
  }
}

extension ServerCall {
  /// Only a node is believed. A client could otherwise name any certificate, and make calls that no
  /// quota counts.
  var isForwarded: Bool { isFromNode && metadata[Trailers.forwarded] != nil }
}

extension CallPipeline {
  /// The metadata for a call to another node that `requester` causes: marked with this node's id, and
  /// with what the client has shown.
  func forwarded(_ metadata: Metadata, for requester: Requester) -> Metadata {
    var metadata = metadata
    // The client may have sent these fields, too.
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
