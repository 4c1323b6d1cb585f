import Certificates
import GRPC
import Logging
import Messages
import Raft
import StateMachine
import Units

/// The public keys by which the members know each other.
extension Node {
  /// A new member that is still catching up would know only the keys of members that may be gone.
  func updateNodeKeys() {
    guard hasOwnAuthority, pipeline.directory.isKnown,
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
    guard !accessWork.nodeKeys.hashes.isEmpty, let certificate = call.certificate else {
      return nil
    }
    guard certificate.node != nil else { return refusal(ofClient: certificate) }
    guard !accessWork.nodeKeys.admits(certificate) else { return nil }
    let name = ParsedCertificate.printable(certificate.node ?? "")
    return Failure(
      .permissionDenied, .permissionDenied,
      """
      this key is not enrolled for node '\(name)': if the node was removed or replaced, join it again \
      with 'clusterctl member join-command \(name)'
      """)
  }

  /// A client's certificate proves its subject only by its signature, which a replaced CA could forge.
  private func refusal(ofClient certificate: ParsedCertificate) -> Failure? {
    guard !certificate.isOfWorker, let authority = certificates?.authority,
      authority.trusted.count > 1
    else { return nil }
    let pair = [certificate, authority.certificate]
    if accessWork.sharing.checkedClients.contains(pair) { return nil }
    guard certificate.isIssued(by: authority.certificate) else {
      return .unauthenticated(
        "the CA that issued this client certificate has been replaced: use a token")
    }
    if accessWork.sharing.checkedClients.count < 1_000 {
      accessWork.sharing.checkedClients.insert(pair)
    }
    return nil
  }
}
