import Certificates
import GRPC
import Logging
import Messages
import NIOCore
import NIOPosix
import Raft
import StateMachine
import Units

/// The public keys by which the members know each other, and the private keys that they share.
extension Node {
  // MARK: Public keys

  /// A new member that is still catching up would know only the keys of members that may be gone.
  func updateNodeKeys() {
    guard options.tls?.ownHosts != nil, pipeline.directory.isKnown,
      access.revision > accessWork.nodeKeys.revision
    else { return }
    use(NodeKeys(access.nodeKeys, revision: access.revision))
  }

  /// A node that was down while the present leader was enrolled refuses that leader. So it asks the
  /// members that it does know, whose keys the handshake checks.
  func learnNodeKeys() {
    guard !accessWork.nodeKeys.hashes.isEmpty else { return }
    let request = Internal.JoinRequest(onlyAsks: true).encoded()
    let members = configuration.configuration.members.compactMap { Address($0.address) }
    for other in Set(members + options.join) where other != address {
      sendJoinRequest(to: other, request) { [weak self] reply in
        guard let self, end == nil, reply.status.isOK,
          let answer = try? Internal.JoinResponse(decoding: reply.message),
          ClusterID(high: answer.clusterHigh, low: answer.clusterLow) == cluster,
          answer.accessRevision > accessWork.nodeKeys.revision, !answer.nodeKeys.isEmpty
        else { return }
        var keys = NodeKeys(revision: answer.accessRevision)
        for entry in answer.nodeKeys { keys.hashes[entry.key] = ContentHash(text: entry.value) }
        use(keys)
      }
    }
  }

  func addNodeKeys(to answer: inout Internal.JoinResponse) {
    answer.nodeKeys = accessWork.nodeKeys.hashes.map { Label($0.key, $0.value.description) }
    answer.accessRevision = accessWork.nodeKeys.revision
  }

  private func use(_ keys: NodeKeys) {
    accessWork.nodeKeys = keys
    tls?.nodeKeys = keys
    let open = peers.inbound.values.map(\.call) + peers.inboundPulses.values
    for call in open {
      if let failure = refusal(ofKeyIn: call) { call.refuse(Status(failure)) }
    }
  }

  /// Rejects a caller that has a node's certificate, but not that node's key.
  func refusal(ofKeyIn call: ServerCall) -> Failure? {
    guard !accessWork.nodeKeys.hashes.isEmpty, let certificate = call.certificate,
      !accessWork.nodeKeys.admits(certificate)
    else { return nil }
    let name = ParsedCertificate.printable(certificate.node ?? "")
    return Failure(
      .permissionDenied, .permissionDenied,
      """
      this key is not enrolled for node '\(name)': if the node was removed or replaced, join it again \
      with 'clusterctl member join-command \(name)'
      """)
  }

  // MARK: Private keys

  /// Adds the keys that a new member needs before it votes. They are two small files.
  func addPrivateKeys(to response: inout Internal.JoinResponse, for call: ServerCall) {
    guard !options.isInsecure, call.isEncrypted, call.isFromNode,
      options.tls?.allowsPlaintext == false
    else { return }
    response.secretKeys = options.keyFile.flatMap { try? FileSystem.read($0) } ?? []
    response.authorityKey = (try? options.machineDirectory?.read(.authorityKey)) ?? []
  }

  /// Stores the keys that this node has received, and then calls `next`.
  func storePrivateKeys(of response: Internal.JoinResponse, then next: @escaping () -> Void) {
    guard let directory = options.machineDirectory else { return next() }
    // An operator's own key file is never written.
    let keys = options.keyFile == directory.path(of: .secretKeys) ? response.secretKeys : []
    let authority = options.tls?.ownHosts == nil ? [] : response.authorityKey
    pool.runIfActive(eventLoop: turn.eventLoop) {
      try directory.remove(.founding)
      if !keys.isEmpty { try directory.write(keys, to: .secretKeys) }
      if !authority.isEmpty { try directory.write(authority, to: .authorityKey) }
    }.assumeIsolated().whenComplete { [weak self] result in
      guard let self, end == nil else { return }
      if case .failure(let error) = result { return finish(NodeEnd(.io, "\(error)")) }
      accessWork.founderToken = nil
      rereadKeyFile(then: next)
    }
  }
}
