import GRPC
import Logging
import NIOCore
import NIOSSL
import Synchronization

/// Logs clients that offer only TLS versions below the minimum, because such a proxy returns a 502
/// with little explanation. It writes at most one line a minute, so that unauthenticated clients
/// cannot fill the log.
final class RefusedHandshakes: Sendable {
  /// Observes the errors of the TLS handler before it, and forwards all of them.
  final class Handler: ChannelInboundHandler {
    typealias InboundIn = NIOAny

    private let log: RefusedHandshakes
    /// The peer's address, which is saved early because a closed socket has none.
    private var peer: SocketAddress?

    init(_ log: RefusedHandshakes) { self.log = log }

    func handlerAdded(context: ChannelHandlerContext) { peer = context.remoteAddress }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
      // NIOSSL exposes BoringSSL's reasons only as text.
      if case .handshakeFailed? = error as? NIOSSLError, "\(error)".contains("UNSUPPORTED_PROTOCOL")
      {
        log.note(from: peer?.ipAddress ?? "unknown", at: context.eventLoop.now)
      }
      context.fireErrorCaught(error)
    }
  }

  private let minimum: TLSMinimum
  private let logger: Logger
  private let state = Mutex<(next: NIODeadline, unlogged: Int)>((.distantPast, 0))

  init(minimum: TLSMinimum, logger: Logger) {
    self.minimum = minimum
    self.logger = logger
  }

  func note(from peer: String, at now: NIODeadline) {
    let count = state.withLock { state -> Int? in
      state.unlogged += 1
      guard now >= state.next else { return nil }
      defer { state = (now + .minutes(1), 0) }
      return state.unlogged
    }
    guard let count else { return }
    let remedy = minimum == .v13 ? ", or start the node with --console-tls-minimum 1.2" : ""
    let why = """
      the client does not offer TLS \(minimum.rawValue) or newer: enable it in the \
      client\(remedy)
      """
    logger.warning(
      "the console rejected a TLS handshake",
      metadata: ["from": "\(peer)", "why": "\(why)", "count": "\(count)"])
  }
}
