import Certificates
import GRPC
import Logging
import Messages
import Units

/// Certificates: this node's own, and those that other nodes show.
extension Node {
  /// What this node shows and trusts; nil in plain text.
  var tls: TLSCredentials? { certificates?.credentials }

  /// How this node connects to the node `name`, or to any node if that is nil.
  func security(toward name: String?) -> ClientSecurity {
    guard let tls, let settings = options.tls else { return .plaintext }
    return .tls(tls, expects: .node(name), orPlaintext: settings.allowsPlaintext)
  }

  /// What the server of this node accepts.
  var serverSecurity: ServerSecurity {
    guard let tls, let settings = options.tls else { return .plaintext }
    return .tls(tls, alsoPlaintext: settings.allowsPlaintext)
  }

  /// Why a call between nodes is refused; nil if a node makes it.
  ///
  /// - Parameter name: as whom it speaks; nil if that is not known here.
  func refusal(ofPeer call: ServerCall, as name: String?) -> Failure? {
    PeerProof(call).refusal(as: name)
  }

  /// Logs that somebody could not prove who they are. At most one line a minute, since strangers
  /// could fill the log.
  func logRefused(_ peer: String, _ why: String) {
    guard turn.now >= logged.refusedAt + .minutes(1) || logged.refusedAt == .zero else { return }
    logged.refusedAt = turn.now
    logger.warning("caller refused", metadata: ["from": "\(peer)", "why": "\(why)"])
  }

  // MARK: Status

  var certificateEnd: Instant? { tls?.current.own?.end }

  var certificatesInUse: [CertificateInUse] {
    ((tls?.current.path ?? []) + consoleCertificates).sorted { $0.end < $1.end }
  }

  /// Why nobody can open a new connection to this node. The console's certificate does not count: a
  /// balancer would take the API from the workers too.
  var invalidCertificate: String? {
    let now = Clock.now
    return tls?.current.path.first { $0.urgency(at: now) == .invalid }?
      .sentence(of: options.name, at: now)
  }

  var transport: NodeStatus.Transport {
    guard tls != nil, let settings = options.tls else { return .plaintext }
    return settings.allowsPlaintext ? .mixed : .tls
  }

  /// Why this node cannot connect to a peer; nil if it can, or if certificates have nothing to do
  /// with it.
  func connectFailure(of link: PeerLink) -> String? {
    guard let failure = link.connectFailure else { return nil }
    switch failure {
    case .unreachable(let why) where tls != nil: return why
    case _ where tls != nil: return failure.description
    case .endOfFile, .reset:
      return "it ends each connection at once, as a node does that speaks TLS only: give this node "
        + "certificates too (--tls-directory), and that one --allow-plaintext until all have them"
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
