import Certificates
import GRPC
import Logging
import Messages
import Units

/// TLS: this node's own certificates, and those that other nodes present.
extension Node {
  /// This node's certificate and trusted CAs, or nil without TLS.
  var tls: TLSCredentials? { certificates?.credentials }

  /// Whether the cluster has its own CA, so that it enrols machines and knows them by their keys.
  public var hasOwnAuthority: Bool { certificates?.ownHosts != nil }

  /// How this node connects to the node `name`, or to any node if that is nil.
  func security(toward name: String?) -> ClientSecurity {
    guard let tls, let settings = options.tls else { return .plaintext }
    return .tls(tls, expects: .node(name), orPlaintext: settings.allowsPlaintext)
  }

  /// The kinds of connections that this node's server accepts.
  var serverSecurity: ServerSecurity {
    guard let tls, let settings = options.tls else { return .plaintext }
    return .tls(tls, alsoPlaintext: settings.allowsPlaintext)
  }

  /// Returns the reason why a call between nodes is rejected, or nil if the caller is a node.
  ///
  /// - Parameter name: the node that the caller claims to be, or nil if its name is not known here.
  func refusal(ofPeer call: ServerCall, as name: String?) -> Failure? {
    PeerProof(call).refusal(as: name)
  }

  /// Logs a failed authentication. Writes at most one line a minute, because unauthenticated
  /// clients could otherwise fill the log.
  func logRefused(_ peer: String, _ why: String) {
    guard turn.now >= logged.refusedAt + .minutes(1) || logged.refusedAt == .zero else { return }
    logged.refusedAt = turn.now
    logger.warning(
      "rejected a caller that failed to authenticate",
      metadata: ["from": "\(peer)", "why": "\(why)"])
  }

  // MARK: Status

  var certificateEnd: Instant? { tls?.current.own?.end }

  var certificatesInUse: [CertificateInUse] {
    ((tls?.current.path ?? []) + consoleCertificates).sorted { $0.end < $1.end }
  }

  /// The certificate problem that prevents all new connections to this node, if any. The console's
  /// certificate is ignored, because a load balancer would then also cut workers off from the API.
  var invalidCertificate: String? {
    let now = Clock.now
    return tls?.current.path.first { $0.urgency(at: now) == .invalid }?
      .sentence(of: options.name, at: now)
  }

  var transport: NodeStatus.Transport {
    guard tls != nil, let settings = options.tls else { return .plaintext }
    return settings.allowsPlaintext ? .mixed : .tls
  }

  /// Returns the reason why this node cannot connect to a peer. Returns nil if it can, or if the
  /// failure is unrelated to TLS.
  func connectFailure(of link: PeerLink) -> String? {
    guard let failure = link.connectFailure else { return nil }
    switch failure {
    case .unreachable(let why) where tls != nil: return why
    case _ where tls != nil: return failure.description
    case .endOfFile, .reset:
      return """
        the peer closes every connection immediately, which suggests that it only accepts TLS: \
        give this node certificates too (--tls-directory), and run the peer with \
        --allow-plaintext until all nodes have certificates
        """
    case .unreachable, .altered, .goAway, .silent, .protocolError, .local: return nil
    }
  }

  /// Logs each reason once while there is no connection.
  func logConnectFailure(of link: PeerLink) {
    guard let why = connectFailure(of: link) else {
      if link.isReachable { link.loggedFailure = nil }
      return
    }
    guard link.loggedFailure != why else { return }
    link.loggedFailure = why
    logger.warning(
      "cannot connect to a peer", metadata: ["peer": "\(name(of: link.peer))", "why": "\(why)"])
  }
}
