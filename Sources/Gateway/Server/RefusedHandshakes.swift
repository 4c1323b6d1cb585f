import GRPC
import Logging
import NIOCore
import NIOSSL
import Synchronization

/// Logs clients that offer only versions of TLS below the minimum. A proxy of that kind answers 502
/// and says little. At most one line a minute is written, since strangers could fill the log.
final class RefusedHandshakes: Sendable {
  /// Stands above the handler of TLS, and passes every error on.
  final class Handler: ChannelInboundHandler {
    typealias InboundIn = NIOAny

    private let log: RefusedHandshakes
    /// A closed socket has no address.
    private var peer: SocketAddress?

    init(_ log: RefusedHandshakes) { self.log = log }

    func handlerAdded(context: ChannelHandlerContext) { peer = context.remoteAddress }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
      // BoringSSL's reasons reach users of NIOSSL as text only.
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
    let why = "it offers no TLS \(minimum.rawValue) or newer: switch that on in the client\(remedy)"
    logger.warning(
      "the console refused a handshake",
      metadata: ["from": "\(peer)", "why": "\(why)", "count": "\(count)"])
  }
}
