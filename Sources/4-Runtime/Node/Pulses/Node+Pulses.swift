import GRPC
import Messages
import Raft
import Replica
import Units

/// The event loop's part in pulses: it tells the pulse thread what to send, and receives the pulses of
/// other nodes.
extension Node {
  /// Called when a peer has accepted this node's Raft stream.
  func updatePulseLink(beside link: PeerLink) {
    let (handshake, address, options) = (handshake(to: link.peer), link.address, link.options)
    peers.pulses.run { $0.connect(handshake, at: address, options: options) }
  }

  func updatePulseRole() {
    let role = leaderID.map { PulseSender.Role(term: term, leader: $0, isLeader: $0 == id) }
    peers.pulses.run { $0.role = role }
  }

  /// Rejections are not logged, because the same peer's Raft stream is rejected for the same reason.
  func acceptPulses(_ call: ServerCall) {
    let handshake: Handshake
    switch checkHandshake(call) {
    case .failure(let failure): return call.fail(Status(failure))
    case .success(let checked): handshake = checked
    }
    let peer = handshake.from
    // A new stream would delay the server's drain.
    guard !isStopping else { return call.fail(Status(Failure.shuttingDown)) }
    // Of two processes with the same identity, only the one whose messages count may send pulses.
    guard peers.inbound[peer]?.address == handshake.address else {
      let text =
        "node \(peer) at \(handshake.address) must open a Replicate stream before it sends pulses"
      return call.fail(Status(Failure(.failedPrecondition, .memberUnknown, text)))
    }
    peers.inboundPulses.updateValue(call, forKey: peer)?.finish()
    call.sendMetadata(Metadata())
    call.onMessage { [unowned self] in receivePulse($0, from: handshake, call) }
    call.onHalfClose { [unowned self] in endPulses(call, of: peer, .ok) }
    call.onCancel { [unowned self] why in
      let isNewest = peers.inboundPulses[peer] == call
      endPulses(call, of: peer, Status(.cancelled))
      if isNewest, why == .connection, peers.inbound[peer] == nil { connectionLost(peer) }
    }
  }

  private func endPulses(_ call: ServerCall, of peer: NodeID, _ status: Status) {
    if peers.inboundPulses[peer] == call { peers.inboundPulses[peer] = nil }
    call.finish(status)
  }

  private func receivePulse(_ bytes: Bytes, from handshake: Handshake, _ call: ServerCall) {
    guard bytes.count <= Node.maxPulseBytes,
      let message = try? Internal.PulseMessage(decoding: bytes)
    else {
      let text = "received a malformed pulse from node \(handshake.from)"
      return endPulses(
        call, of: handshake.from, Status(Failure(.invalidArgument, .messageMalformed, text)))
    }
    guard end == nil else { return }
    detectStall()
    let pulse = Pulse(
      from: handshake.from, incarnation: handshake.incarnation, term: Term(message.term),
      isLeader: message.isLeader, busy: .milliseconds(Int64(message.busyMilliseconds)))
    // A pulse has no effects, so an idle node is spared the work of `endOfTurn`.
    replicaBox?.step(.pulse(pulse), now: turn.now, clock: Clock.now, into: &effects.collected)
  }

  private static let maxPulseBytes = 1_024
}
