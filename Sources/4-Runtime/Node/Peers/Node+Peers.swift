import GRPC
import Journal
import Logging
import Messages
import NIOCore
import NIOPosix
import Raft
import Replica
import StateMachine
import Storage
import Units

/// The streams between nodes: one to each member, and one from each.
extension Node {
  func membersChanged(_ placed: PlacedConfiguration, _ records: [MemberRecord]) {
    if placed != configuration {
      saveMembership(placed)
      logMembers(placed, records)
    }
    let oldMove = ownMove
    membership.configuration = placed
    membership.records = records
    pipeline.cachedTrailers = nil
    if let move = ownMove, move != oldMove {
      logger.warning("\(move.problem)", metadata: ["hint": "\(move.remedy)"])
    } else if oldMove != nil, addressIndex > .zero {
      logger.notice("the cluster has recorded this node's address, \(address)")
      // A member that lacks this configuration learns the address from the new handshake.
      for link in peers.links { link.renewStream() }
    }
    for member in placed.configuration.members where member.id != id { updateLink(to: member.id) }
    for link in peers.links { removeIfUnknown(link.peer) }
    notifyListeners()
  }

  /// Closes the link to a node that is not in the known configuration, unless that node has a
  /// stream to this one. While a new member catches up, its configuration may predate its leader,
  /// but it has to respond to that leader to receive more entries.
  private func removeIfUnknown(_ peer: NodeID) {
    guard configuration.configuration.member(peer) == nil, peers.inbound[peer] == nil else {
      return
    }
    peers.claims[peer] = nil
    peers.remove(peer)
  }

  /// Stores the members next to the identity. If nothing else can be read later, recovery uses them
  /// to tell whether other nodes have the data, and which nodes to contact. On a full disk, the
  /// older file is kept.
  private func saveMembership(_ placed: PlacedConfiguration) {
    guard let dataDirectory, id.rawValue != 0, !placed.configuration.voters.isEmpty else { return }
    let saved = SavedMembership(
      cluster: cluster, node: id, incarnation: incarnation, index: placed.index,
      configuration: placed.configuration.encoded())
    pool.runIfActive(eventLoop: turn.eventLoop) { try dataDirectory.saveMembership(saved) }
      .assumeIsolated().whenFailure { [weak self] error in
        guard let self, let error = error as? StorageError else { return }
        guard error.isShortage else { return stopOnDiskError(error) }
        logger.warning("cannot save the list of members to disk", metadata: ["why": "\(error)"])
      }
  }

  /// Logs the new membership.
  private func logMembers(_ placed: PlacedConfiguration, _ records: [MemberRecord]) {
    func names(_ members: [Member]) -> String {
      members.map { member in
        records.first { $0.node == member.id }?.name ?? member.id.description
      }.joined(separator: " ")
    }
    var metadata: Logger.Metadata = [
      "entry": "\(placed.index)", "voters": "\(names(placed.configuration.voters))",
    ]
    if placed.configuration.isJoint {
      metadata["joint with"] = "\(names(placed.configuration.outgoing))"
    }
    if !placed.configuration.learners.isEmpty {
      metadata["learners"] = "\(names(placed.configuration.learners.map(\.member)))"
    }
    logger.info("current cluster members", metadata: metadata)
  }

  func handshake(to peer: NodeID) -> Handshake {
    Handshake(
      cluster: cluster, from: id, incarnation: incarnation, to: peer, address: address.description,
      addressIndex: addressIndex, versions: options.versions)
  }

  func connect(_ peer: NodeID, _ address: Address) {
    let link = PeerLink(
      peer, at: address, turn: turn, limit: options.limits.peerBytes,
      security: security(toward: recordedName(of: peer)),
      electionTimeout: options.electionTimeout, versions: options.versions,
      handshake: { [unowned self] in handshake(to: peer).metadata })
    link.onLost = { [weak self] link in self?.connectionLost(link.peer) }
    link.onDropped = { [weak self] link in self?.step(.peerUnreachable(link.peer)) }
    link.onAltered = { [weak self] link in
      self?.logger.warning(
        "closed a connection to a peer because of a checksum mismatch",
        metadata: ["peer": "\(self?.name(of: link.peer) ?? "")"])
    }
    link.onTooOld = { [weak self] link, objection in
      guard let self, link.lastRefusal != objection else { return }
      link.lastRefusal = objection
      let peer = name(of: link.peer)
      logger.warning(
        "not sending to a peer because its release is too old",
        metadata: ["peer": "\(peer)", "why": "\(peer) \(objection)"])
    }
    link.onState = { [weak self] link, refusal in
      guard let self else { return }
      if let refusal {
        // The peer rejects a new stream every few milliseconds, so each reason is logged only once.
        if link.lastRefusal != refusal.message {
          link.lastRefusal = refusal.message
          logger.log(
            level: Failure(refusal).passesByItself ? .info : .warning,
            "a peer rejected this node's stream",
            metadata: ["peer": "\(name(of: link.peer))", "why": "\(refusal.message)"])
        }
      } else {
        logger.debug(
          "peer connection changed",
          metadata: ["peer": "\(name(of: link.peer))", "connected": "\(link.isConnected)"])
        // Digests that were sent while the peer was disconnected are lost. Without them, it would
        // have to wait for the next comparison.
        if link.isConnected {
          for claim in replicaBox?.read({ $0.ownClaims }) ?? [] { send(claim, to: link) }
          updatePulseLink(beside: link)
        }
        logConnectFailure(of: link)
        renewIfOutdated(link)
      }
      if link.peer == leaderID {
        pipeline.routeWaiting()
        notifyListeners()
      }
    }
    peers.add(link)
  }

  /// Whether a link accepts any node's certificate, because it was created before the peer's record
  /// was known, and can safely be recreated.
  func isOutdated(_ link: PeerLink) -> Bool {
    tls != nil && link.isUnused && link.expectedName != recordedName(of: link.peer)
  }

  private func renewIfOutdated(_ link: PeerLink) {
    guard isOutdated(link) else { return }
    // Deferred, because the link is still handling an event.
    turn.atEnd { [weak self] in
      guard let self, end == nil, peers.link(link.peer) === link, isOutdated(link) else { return }
      connect(link.peer, link.address)
    }
  }

  func send(_ message: Message, _ payloads: [Bytes]) {
    guard let link = peers.link(message.to) else { return }
    link.send(message, payloads)
  }

  func sendDigest(_ index: LogIndex, _ digest: Hash128, _ kind: DigestClaim.Kind) {
    let claim = DigestClaim(node: id, index: index, kind: kind, digest: digest)
    for link in peers.links { send(claim, to: link) }
  }

  private func send(_ claim: DigestClaim, to link: PeerLink) {
    link.send(
      PeerMessage.encode(
        digest: claim.digest, at: claim.index, claim.kind, from: id, incarnation: incarnation,
        to: link.peer))
  }

  func requestEntries(_ positions: [LogPosition], of peer: NodeID) {
    peers.link(peer)?.send(
      PeerMessage.encode(wanted: positions, from: id, incarnation: incarnation, to: peer))
  }

  func sendEntries(_ entries: [LoggedEntry], to peer: NodeID) {
    peers.link(peer)?.send(
      PeerMessage.encode(found: entries, from: id, incarnation: incarnation, to: peer))
  }

  /// Registers the methods for other nodes. Call it before the services are registered on the same
  /// router.
  func servePeers(into router: inout Router) {
    typealias Method = Methods.PeerService
    serve(into: &router, Method.replicate, .local) { [unowned self] in acceptPeer($0.call) }
    serve(into: &router, Method.sendSnapshot, .local) { [unowned self] in acceptSnapshot($0.call) }
    serve(into: &router, Method.sendPulses, .local) { [unowned self] in acceptPulses($0.call) }
    serveJoins(into: &router)
    serveProposals(into: &router)
    serveKeys(into: &router)
  }

  /// Checks which node opened a stream. A failure says why the stream is rejected.
  func checkHandshake(_ call: ServerCall) -> Result<Handshake, Failure> {
    let given = Handshake(call.metadata)
    let name = given.flatMap { recordedName(of: $0.from) }
    if let refusal = refusal(ofPeer: call, as: name) { return .failure(refusal) }
    guard hasJoined else { return .failure(.notJoined) }
    if let versions = PeerVersions(call.metadata),
      let rejection = versions.rejection(own: options.versions, inForce: machineVersion)
    {
      return .failure(Failure(.failedPrecondition, .versionMismatch, rejection))
    }
    guard let handshake = given else {
      return .failure(
        Failure(
          .invalidArgument, .fieldInvalid,
          """
          the stream's handshake is missing or invalid (expected carillon-peer-version \
          \(Handshake.version))
          """))
    }
    let known = configuration.configuration.member(handshake.from)?.incarnation
    let rejection = handshake.rejection(cluster: cluster, id: id, known: known)
    if let rejection {
      return .failure(Failure(.failedPrecondition, .memberUnknown, rejection))
    }
    return .success(handshake)
  }

  private func acceptPeer(_ call: ServerCall) {
    let handshake: Handshake
    switch checkHandshake(call) {
    case .failure(let failure):
      if failure.code == .permissionDenied {
        logRefused(call.peer, failure.message)
      } else if logged.streamRefusal != failure.message {
        logged.streamRefusal = failure.message
        logger.log(
          level: failure.passesByItself ? .info : .warning, "rejected a stream from another node",
          metadata: ["from": "\(call.peer)", "why": "\(failure.message)"])
      }
      return call.fail(Status(failure))
    case .success(let checked): handshake = checked
    }
    let peer = handshake.from
    // Of two processes with the same identity, the one that this node sends to has priority.
    if let existing = peers.alive(peer, at: turn.now), existing.address != handshake.address,
      peers.link(peer)?.address != Address(handshake.address)
    {
      return refuse(call, handshake, existing)
    }
    // The newest stream replaces an older one, which a broken connection left behind.
    let inbound = Peers.Inbound(call: call, address: handshake.address, lastMessageAt: turn.now)
    peers.inbound.updateValue(inbound, forKey: peer)?.call.finish()
    step(.peerVersion(peer, handshake.versions.machineVersion))
    var headers = Metadata()
    headers.add(Handshake.pulsesHeader, "1")
    headers.add(PeerVersions.machineHeader, String(options.machineVersion))
    call.sendMetadata(headers)
    call.widenWindow()
    let isMember = configuration.configuration.member(peer) != nil
    if isMember { peers.hosts[peer] = Address(call.peer)?.host }
    peers.claims[peer] = Address(handshake.address).map { ($0, handshake.addressIndex) }
    updateLink(to: peer)
    peers.link(peer)?.reconnect()
    call.onMessage { [unowned self] bytes in receive(bytes, from: handshake, call) }
    call.onHalfClose { [unowned self] in
      if peers.inbound[peer]?.call == call {
        peers.inbound[peer] = nil
        removeIfUnknown(peer)
      }
      call.finish()
    }
    call.onCancel { [unowned self] why in
      let isNewest = peers.inbound[peer]?.call == call
      if isNewest {
        peers.inbound[peer] = nil
        removeIfUnknown(peer)
      }
      call.fail(Status(.cancelled))
      // A clean end resets only the stream; a broken connection may mean that the peer died. After
      // a checksum error the peer is alive, so its leadership is not suspected.
      if isNewest && why == .connection { connectionLost(peer) }
    }
  }

  /// Rejects a second process with the same identity at another address, which means that a data
  /// directory was copied. Only one process is accepted. Otherwise, one process might be
  /// asked for entries that the other acknowledged.
  private func refuse(_ call: ServerCall, _ handshake: Handshake, _ existing: Peers.Inbound) {
    let failure = Failure(
      .failedPrecondition, .memberUnknown,
      """
      node \(handshake.from) is already running at \(existing.address), but also connected from \
      \(handshake.address): either its address has just changed, or its data directory was \
      copied; if so, stop one of the two nodes and give it an empty directory
      """)
    if logged.streamRefusal != failure.message {
      logged.streamRefusal = failure.message
      logger.error(
        "two nodes have the same identity",
        metadata: [
          "member": "\(name(of: handshake.from))", "one": "\(existing.address)",
          "other": "\(handshake.address)",
        ])
    }
    call.fail(Status(failure))
  }

  private func receive(_ bytes: Bytes, from handshake: Handshake, _ call: ServerCall) {
    detectStall()
    peers.inbound[handshake.from]?.lastMessageAt = turn.now
    guard let message = PeerMessage(checksummed: bytes) else {
      logger.error(
        "received a malformed message from a peer",
        metadata: ["from": "\(name(of: handshake.from))"])
      if peers.inbound[handshake.from]?.call == call {
        peers.inbound[handshake.from] = nil
        removeIfUnknown(handshake.from)
      }
      return call.fail(
        Status(
          Failure(
            .invalidArgument, .messageMalformed,
            "received a malformed message from node \(handshake.from)")))
    }
    switch message {
    case .raft(let message, let payloads):
      guard message.from == handshake.from, message.incarnation == handshake.incarnation,
        message.to == id
      else { return }
      step(.message(message, payloads: payloads))
    case .digest(let claim):
      let (index, digest) = (claim.index, claim.digest)
      switch claim.kind {
      case .applied: step(.peerDigest(from: handshake.from, index: index, digest: digest))
      case .contents: step(.peerContents(from: handshake.from, index: index, digest: digest))
      }
    case .entriesWanted(_, let positions):
      step(.entriesWanted(from: handshake.from, positions))
    case .entriesFound(_, let entries):
      step(.entriesFound(from: handshake.from, entries))
    }
  }
}
