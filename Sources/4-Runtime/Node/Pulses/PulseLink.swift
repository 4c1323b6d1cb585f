import GRPC
import Messages
import NIOCore
import Units

/// The connection that carries pulses to one peer. It reconnects automatically. It logs no failures,
/// because `PeerLink` uses the same address, certificates and handshake, and reports them.
final class PulseLink {
  private let handshake: Handshake
  private let connection: ClientConnection
  private var stream: ClientCall?

  init(_ handshake: Handshake, at address: Address, options: ClientOptions, turn: Turn) {
    self.handshake = handshake
    var options = options
    // `PeerLink` notices sooner that a peer is back, which leads to a call of `connect`.
    options.maxBackoff = .seconds(2)
    connection = ClientConnection(turn: turn, address: address, options: options)
    connection.onEvent = { [weak self] event in
      guard case .connected = event else { return }
      // A stream may still be open on an earlier connection, which the peer is draining.
      self?.stream?.cancel()
      self?.openStream()
    }
  }

  func connect() {
    connection.connect()
    openStream()
  }

  func close() { connection.close() }

  /// Drops the pulse if earlier ones are still queued.
  func send(_ pulse: Bytes) {
    if let stream, stream.bufferedBytes == 0 { stream.send(pulse) }
  }

  private func openStream() {
    guard connection.state == .ready, stream?.isEnded ?? true else { return }
    stream = connection.stream(
      Methods.PeerService.sendPulses.path, metadata: handshake.metadata,
      handlers: ClientStreamHandlers(onEnd: { [weak self] _ in self?.reopenLater() }))
  }

  private func reopenLater() {
    connection.turn.eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(500)) { [weak self] in
      self?.openStream()
    }
  }
}
