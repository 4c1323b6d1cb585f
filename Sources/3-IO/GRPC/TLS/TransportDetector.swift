internal import Certificates
internal import NIOCore
internal import NIOSSL

/// Detects from a client's first bytes whether it uses TLS, and replaces itself with the matching
/// handlers. If only TLS is accepted, it tells plaintext clients so.
final class TransportDetector: ChannelDuplexHandler, RemovableChannelHandler, WaitingClient {
  typealias InboundIn = ByteBuffer
  typealias InboundOut = ByteBuffer
  typealias OutboundIn = ByteBuffer
  typealias OutboundOut = ByteBuffer

  private enum State { case undecided, waiting, decided, refused }

  /// The first byte of a TLS handshake record (RFC 8446, section 5.1). No HTTP method begins with
  /// it.
  static let handshake: UInt8 = 0x16
  /// The maximum number of bytes buffered for a client that waits for its handshake. A first
  /// message has about 2 KiB, and BoringSSL accepts 16 KiB.
  static let maxWaitingBytes = 32 << 10
  /// How long a rejected client has to read the reason before its socket is reset.
  static let linger = TimeAmount.seconds(1)

  let isPreferred: Bool
  private let connection: ServerConnection
  private let credentials: TLSCredentials
  private let alsoPlaintext: Bool
  private var state = State.undecided
  private var context: ChannelHandlerContext?
  private var input = ByteBuffer()
  /// The writes made before the client's first byte. Usually empty.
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
        connection.peer, "the client sent too much data before the TLS handshake")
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
    } else if first.elementsEqual("PRI".utf8), connection.isLoopback,
      connection.server.options.acceptsLocalPlaintext
    {
      replace(by: [], context)
    } else if first.count == 3 {
      refuse(PlaintextRefusal(toClientThatSent: Array(first)), context)
    }
  }

  var isWaiting: Bool { state == .waiting }

  /// Called when it is this client's turn in the handshake queue.
  func begin() {
    guard state == .waiting, let context else { return }
    let contexts = credentials.contexts
    guard let server = contexts.server else {
      stop()
      connection.server.reportRefused(connection.peer, "this server has no certificate to present")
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

  /// Inserts `handlers` between this handler and the connection, passes on the buffered data, and
  /// removes this handler.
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
    // The writes start at the end of the pipeline, so that they pass through the new handlers.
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
    // Closing a socket with unread bytes resets it, which could lose the response.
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

  /// Until the client's protocol is known, no data from this side can reach it, so a half-close
  /// closes the whole connection.
  func close(context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) {
    let isKnown = state == .decided || state == .refused
    context.close(mode: isKnown ? mode : .all, promise: promise)
  }
}
