internal import Certificates
internal import HTTP2
internal import NIOCore
internal import NIOSSL
internal import NIOTLS

/// The events that `TLSGate` reports to its connection.
protocol SecuredConnection: AnyObject {
  /// Called before the first byte passes, when the peer has been authenticated or is a client
  /// without a certificate.
  func secured(by certificate: ParsedCertificate?)
  /// Called when TLS has failed. The connection then ends.
  func notSecured(_ failure: TLSFailure)
}

/// Sits between TLS and HTTP/2 at both ends of a connection. It lets no data pass until the peer's
/// certificate has been checked, and translates TLS errors into the events that a plaintext
/// connection would produce.
final class TLSGate: ChannelDuplexHandler {
  typealias InboundIn = ByteBuffer
  typealias InboundOut = ByteBuffer
  typealias OutboundIn = ByteBuffer
  typealias OutboundOut = ByteBuffer

  private enum State { case handshaking, open, failed }

  /// NIOSSL keeps a buffer the size of its largest flush for the lifetime of the connection. Larger
  /// writes are therefore flushed in parts of this size, which stay within 64 KiB including the
  /// record overhead.
  static let flushSize = 64_000

  /// Creates the TLS handler that goes below this one.
  let verification = TLSVerification()
  private let peer: TLSPeer
  private let connection: any SecuredConnection
  private var state = State.handshaking
  /// The writes made during the handshake, such as a client's first frames or a GOAWAY.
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

  /// Returns the certificate that the peer presented, even if BoringSSL rejected it.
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
      // The peer disappeared without a TLS shutdown, as after `kill -9`. An end of file follows,
      // and means the same as on a plaintext connection.
      return
    case .shutdownFailed?:
      // This side is already closing the connection.
      return
    default: break
    }
    if let failure = error as? TLSFailure {
      if state == .handshaking { fail(context, failure) }
    } else if error is NIOSSLError || error is NIOSSLExtraError || error is BoringSSLError {
      // A failed handshake is followed by a second error, which is ignored.
      if state != .failed { explain(error, context) }
    } else {
      context.fireErrorCaught(error)
    }
  }

  /// Determines the cause of a TLS error, and ends the connection with it.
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

  /// During the handshake, no data from this side can reach the peer, so a half-close closes the
  /// whole connection.
  func close(context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) {
    context.close(mode: state == .open ? mode : .all, promise: promise)
  }

  func handlerRemoved(context: ChannelHandlerContext) {
    for (_, promise) in heldWrites { promise?.fail(ChannelError.ioOnClosedChannel) }
    heldWrites = []
  }
}
