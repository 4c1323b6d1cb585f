internal import Certificates
internal import NIOCore
internal import NIOSSL

/// Finds out by a client's first bytes whether it speaks TLS, and puts the handlers for what it
/// speaks in its own place. Where only TLS is taken, it tells the others so.
final class TransportDetector: ChannelDuplexHandler, RemovableChannelHandler, WaitingClient {
  typealias InboundIn = ByteBuffer
  typealias InboundOut = ByteBuffer
  typealias OutboundIn = ByteBuffer
  typealias OutboundOut = ByteBuffer

  private enum State { case undecided, waiting, decided, refused }

  /// A record of the handshake begins with it (RFC 8446, section 5.1), and no HTTP method does.
  static let handshake: UInt8 = 0x16
  /// Most bytes of a client that waits for its handshake. A first message has some 2 KiB, and
  /// BoringSSL takes 16.
  static let maxWaitingBytes = 32 << 10
  /// How long a refused client has to read why, before its socket is reset.
  static let linger = TimeAmount.seconds(1)

  let isPreferred: Bool
  private let connection: ServerConnection
  private let credentials: TLSCredentials
  private let alsoPlaintext: Bool
  private var state = State.undecided
  private var context: ChannelHandlerContext?
  private var input = ByteBuffer()
  /// Written before the client's first byte; usually nothing.
  private var heldWrites: [(NIOAny, EventLoopPromise<Void>?)] = []

  init(
    _ connection: ServerConnection, host: String, _ credentials: TLSCredentials,
    alsoPlaintext: Bool
  ) {
    self.connection = connection
    self.credentials = credentials
    self.alsoPlaintext = alsoPlaintext
    isPreferred = connection.server.isPreferred?(host) ?? false
  }

  func handlerAdded(context: ChannelHandlerContext) { self.context = context }

  func handlerRemoved(context: ChannelHandlerContext) {
    self.context = nil
    if state != .decided { stop() }
    for (_, promise) in heldWrites { promise?.fail(ChannelError.ioOnClosedChannel) }
    heldWrites = []
  }

  // MARK: Reading

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    if state == .decided { return context.fireChannelRead(data) }
    if state == .refused { return }
    var bytes = unwrapInboundIn(data)
    if input.readableBytes == 0 { input = bytes } else { input.writeBuffer(&bytes) }
    if state == .undecided { decide(context) }
    if state == .waiting, input.readableBytes > TransportDetector.maxWaitingBytes {
      stop()
      connection.server.reportRefused(
        connection.peer, "the client sends more than a handshake begins with")
      context.close(promise: nil)
    }
  }

  private func decide(_ context: ChannelHandlerContext) {
    let first = input.readableBytesView.prefix(3)
    if first.first == TransportDetector.handshake {
      state = .waiting
      connection.server.handshakes.add(self)
    } else if alsoPlaintext {
      replace(by: [ChecksummedFrames(detectingFor: connection)], context)
    } else if first.count == 3 {
      refuse(PlaintextRefusal(toClientThatSent: Array(first)), context)
    }
  }

  var isWaiting: Bool { state == .waiting }

  /// The queue has reached this client.
  func begin() {
    guard state == .waiting, let context else { return }
    let contexts = credentials.contexts
    guard let server = contexts.server else {
      stop()
      connection.server.reportRefused(connection.peer, "this server has no certificate to show")
      return context.close(promise: nil)
    }
    let peer = TLSPeer(server: nil, authorities: contexts.set.authorities)
    let gate = TLSGate(peer, for: connection)
    guard let tls = try? gate.verification.serverHandler(server) else {
      stop()
      return context.close(promise: nil)
    }
    replace(by: [tls, gate], context)
  }

  /// Puts `handlers` between this one and the connection, passes on what was held, and leaves.
  private func replace(by handlers: [any ChannelHandler], _ context: ChannelHandlerContext) {
    let pipeline = context.pipeline.syncOperations
    do {
      try pipeline.addHandlers(
        handlers, position: ChannelPipeline.SynchronousOperations.Position.after(self))
    } catch {
      // The channel is closed.
      return stop()
    }
    state = .decided
    let writes = heldWrites
    heldWrites = []
    // From the end of the pipeline, so that they pass the handlers above.
    for (data, promise) in writes { pipeline.write(data, promise: promise) }
    if !writes.isEmpty { pipeline.flush() }
    let bytes = input
    input = ByteBuffer()
    context.fireChannelRead(wrapInboundOut(bytes))
    pipeline.removeHandler(context: context, promise: nil)
  }

  // MARK: Refusing

  private func refuse(_ refusal: PlaintextRefusal, _ context: ChannelHandlerContext) {
    stop()
    connection.server.reportRefused(connection.peer, refusal.reason)
    guard !refusal.answer.isEmpty else { return context.close(promise: nil) }
    context.writeAndFlush(wrapOutboundOut(ByteBuffer(bytes: refusal.answer)), promise: nil)
    context.close(mode: .output, promise: nil)
    // A socket that is closed with unread bytes is reset, and the answer could be lost.
    let channel = context.channel
    let end = channel.eventLoop.assumeIsolated().scheduleTask(in: TransportDetector.linger) {
      channel.close(promise: nil)
    }
    channel.closeFuture.assumeIsolated().whenComplete { _ in end.cancel() }
  }

  private func stop() {
    state = .refused
    input = ByteBuffer()
  }

  func channelInactive(context: ChannelHandlerContext) {
    if state != .decided { stop() }
    context.fireChannelInactive()
  }

  // MARK: Writing

  func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
    switch state {
    case .undecided, .waiting: heldWrites.append((data, promise))
    case .decided: context.write(data, promise: promise)
    case .refused: promise?.fail(ChannelError.ioOnClosedChannel)
    }
  }

  /// Before the client is known, nothing of this side can reach it, so there is no half to close.
  func close(context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) {
    let isKnown = state == .decided || state == .refused
    context.close(mode: isKnown ? mode : .all, promise: promise)
  }
}
