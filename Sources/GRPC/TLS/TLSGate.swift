internal import Certificates
internal import HTTP2
internal import NIOCore
internal import NIOSSL
internal import NIOTLS

/// What `TLSGate` reports to its connection.
protocol SecuredConnection: AnyObject {
  /// The peer has proved who it is, or is a client without a certificate. Called before the first
  /// byte passes.
  func secured(by certificate: ParsedCertificate?)
  /// TLS failed. The connection ends.
  func notSecured(_ failure: TLSFailure)
}

/// Stands between TLS and HTTP/2 at both ends of a connection. It lets nothing pass before the
/// peer's certificate is known and right, and gives errors of TLS the meaning that they would have
/// in plain text.
final class TLSGate: ChannelDuplexHandler {
  typealias InboundIn = ByteBuffer
  typealias InboundOut = ByteBuffer
  typealias OutboundIn = ByteBuffer
  typealias OutboundOut = ByteBuffer

  private enum State { case handshaking, open, failed }

  /// NIOSSL keeps a buffer of the size of its largest flush as long as the connection lives. Larger
  /// writes are flushed in parts of this size, with room for the records' overhead up to 64 KiB.
  static let flushSize = 64_000

  /// Makes the handler of TLS that belongs below this one.
  let verification = TLSVerification()
  private let peer: TLSPeer
  private let connection: any SecuredConnection
  private var state = State.handshaking
  /// Written during the handshake: a client's first frames, or a GOAWAY.
  private var heldWrites: [(NIOAny, EventLoopPromise<Void>?)] = []

  init(_ peer: TLSPeer, for connection: any SecuredConnection) {
    self.peer = peer
    self.connection = connection
  }

  // MARK: The handshake

  func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
    if state == .handshaking, let event = event as? TLSUserEvent,
      case .handshakeCompleted = event
    {
      checkPeer(context)
    }
    context.fireUserInboundEventTriggered(event)
  }

  private func checkPeer(_ context: ChannelHandlerContext) {
    let certificate: ParsedCertificate?
    do {
      certificate = try TLSGate.certificate(context)
    } catch {
      return fail(context, TLSFailure(error, from: peer.name))
    }
    let now = TLSPeer.now
    if let problem = peer.problem(with: certificate, at: now)
      ?? peer.endedAuthority(above: TLSGate.parsed(verification.top) ?? certificate, at: now)
    {
      return fail(context, TLSFailure(.untrusted, problem))
    }
    verification.forget()
    state = .open
    connection.secured(by: certificate)
    let writes = heldWrites
    heldWrites = []
    for (data, promise) in writes { write(context: context, data: data, promise: promise) }
    if !writes.isEmpty { context.flush() }
  }

  /// The certificate that the peer has shown, even if BoringSSL has refused it.
  private static func certificate(_ context: ChannelHandlerContext) throws -> ParsedCertificate? {
    guard let shown = try context.pipeline.syncOperations.nioSSL_peerCertificate() else {
      return nil
    }
    return try ParsedCertificate(der: shown.toDERBytes())
  }

  private static func parsed(_ certificate: NIOSSLCertificate?) -> ParsedCertificate? {
    certificate.flatMap { try? ParsedCertificate(der: $0.toDERBytes()) }
  }

  private func fail(_ context: ChannelHandlerContext, _ failure: TLSFailure) {
    state = .failed
    connection.notSecured(failure)
    context.fireErrorCaught(failure)
  }

  // MARK: Errors

  func errorCaught(context: ChannelHandlerContext, error: any Error) {
    switch error as? NIOSSLError {
    case .uncleanShutdown?:
      // The peer is gone without a word, as after `kill -9`. The end of file follows, and means the
      // same as in plain text.
      return
    case .shutdownFailed?:
      // This side closes the connection already.
      return
    default: break
    }
    if let failure = error as? TLSFailure {
      if state == .handshaking { fail(context, failure) }
    } else if error is NIOSSLError || error is NIOSSLExtraError || error is BoringSSLError {
      // A failed handshake ends in a second error.
      if state != .failed { explain(error, context) }
    } else {
      context.fireErrorCaught(error)
    }
  }

  /// Finds out what an error of TLS means here, and ends the connection with that.
  private func explain(_ error: any Error, _ context: ChannelHandlerContext) {
    let failure = TLSFailure(error, from: peer.name)
    if failure.cause == .altered, state == .open {
      state = .failed
      return context.fireErrorCaught(AlteredBytes())
    }
    guard failure.cause == .untrusted, let certificate = try? TLSGate.certificate(context) else {
      return fail(context, failure)
    }
    let problem = peer.refusal(
      of: certificate, failingAt: TLSGate.parsed(verification.refused), at: TLSPeer.now)
    fail(context, TLSFailure(.untrusted, problem))
  }

  // MARK: Data

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    if state == .open { context.fireChannelRead(data) }
  }

  func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
    switch state {
    case .handshaking: return heldWrites.append((data, promise))
    case .failed:
      promise?.fail(ChannelError.ioOnClosedChannel)
      return
    case .open: break
    }
    var bytes = unwrapOutboundIn(data)
    guard bytes.readableBytes > TLSGate.flushSize else {
      return context.write(data, promise: promise)
    }
    while bytes.readableBytes > TLSGate.flushSize,
      let part = bytes.readSlice(length: TLSGate.flushSize)
    {
      context.writeAndFlush(wrapOutboundOut(part), promise: nil)
    }
    context.write(wrapOutboundOut(bytes), promise: promise)
  }

  /// During the handshake nothing of this side can reach the peer, so there is no half to close.
  func close(context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) {
    context.close(mode: state == .open ? mode : .all, promise: promise)
  }

  func handlerRemoved(context: ChannelHandlerContext) {
    for (_, promise) in heldWrites { promise?.fail(ChannelError.ioOnClosedChannel) }
    heldWrites = []
  }
}
