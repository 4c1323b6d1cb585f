internal import CNghttp2
internal import Glibc
internal import NIOCore
public import Units

/// The ways in which a connection ends: without an error, after a violation by the peer, or because
/// the transport is lost.
extension Connection {
  /// The interval between the checks in `closeOnceSent`. A closing connection keeps reading and
  /// discarding input for at least two intervals, so that the peer gets our GOAWAY before its
  /// socket is reset.
  private static let linger = TimeAmount.milliseconds(500)

  /// Ends the connection after a violation by the peer, with a GOAWAY that has `code` and the text
  /// `name`. We write this frame ourselves, since the session writes nothing after a fatal error.
  public final func end(_ code: ErrorCode, _ name: String) { end(code, name, withGoAway: true) }

  final func end(_ code: ErrorCode, _ name: String, withGoAway: Bool) {
    if inSession {
      fault = fault ?? FrameBudget.Violation(name: name, code: code)
      return
    }
    guard phase == .open, let box, let context else { return }
    phase = .ending
    ending = .ended(code, name)
    willEnd(code, name)
    if withGoAway {
      let last = unsafe nghttp2_session_get_last_proc_stream_id(box.session.pointer)
      output.writeGoAway(last: last, code: code, debug: name)
    }
    if output.readableBytes > 0 { context.write(NIOAny(output), promise: nil) }
    closeStreams(ending)
    closeGracefully(context, timeout: Connection.linger * 2)
  }

  /// Ends the connection now, without an error: sends GOAWAY(NO_ERROR) and closes all streams.
  public final func close() {
    if inSession {
      // In a callback, this has to wait until the session has returned.
      context?.eventLoop.assumeIsolated().execute { self.close() }
      return
    }
    guard phase == .open, let context else { return }
    // Fails only with NGHTTP2_ERR_NOMEM.
    unsafe nghttp2_session_terminate_session(session, ErrorCode.noError.rawValue)
    flush()
    guard phase == .open else { return }
    phase = .ending
    closeStreams(ending)
    closeGracefully(context, timeout: .microseconds(limits.stallTimeout.microseconds))
  }

  /// Begins the graceful shutdown of a server's connection (see `Drain`).
  public final func beginDrain() {
    guard phase == .open, drain == .none else { return }
    drain = .noticed(now)
    // Both calls fail only if memory runs out. After a GOAWAY from the peer, libnghttp2 does not
    // send the shutdown notice, and the final GOAWAY is enough.
    unsafe nghttp2_submit_shutdown_notice(session)
    submitPing(Connection.drainPing)
    wantsFlush()
  }

  final func sendFinalGoAway() {
    guard case .noticed = drain else { return }
    drain = .final(now)
    // Fails only with NGHTTP2_ERR_NOMEM or for bad arguments.
    unsafe nghttp2_submit_goaway(
      session, UInt8(NGHTTP2_FLAG_NONE.rawValue), nghttp2_session_get_last_proc_stream_id(session),
      ErrorCode.noError.rawValue, nil, 0)
    wantsFlush()
  }

  /// When the final GOAWAY of a drain was sent. The grace period of open streams starts then.
  public final var finalGoAway: Monotonic? {
    if case .final(let time) = drain { time } else { nil }
  }

  final func submitPing(_ mark: UInt8) {
    let data: [UInt8] = [mark, 0, 0, 0, 0, 0, 0, 0]
    unsafe nghttp2_submit_ping(session, UInt8(NGHTTP2_FLAG_NONE.rawValue), data)
  }

  /// Checks all timeouts. Call it at least once a second, after updating `now`.
  public final func tick() {
    guard phase == .open else { return }
    if isServer, !isReady, now - lastProgress >= limits.prefaceTimeout {
      return end(.settingsTimeout, "preface")
    }
    if case .noticed(let since) = drain, now - since >= Drain.noticeTimeout { sendFinalGoAway() }
    if !isWritable, now - lastProgress >= limits.stallTimeout { return end(.cancel, "stalled") }
    switch keepalive.check(now: now, lastRead: lastRead, hasStreams: openStreams > 0) {
    case .none: break
    case .ping:
      submitPing(Connection.keepalivePing)
      wantsFlush()
    case .giveUp: drop()
    }
  }

  /// Gives up on the peer, and closes the socket without waiting for the remaining output to
  /// arrive.
  public final func drop() {
    guard let context else { return }
    if phase == .open { ending = .silent }
    phase = .ending
    closeStreams(ending)
    context.close(promise: nil)
    // Report the loss now, because TLS waits for the peer's response before the channel closes.
    lost(ending)
  }

  /// Called after a flush. Closes the connection if neither side has anything left to send.
  final func closeIfDone() {
    guard phase == .open, let box, let context, output.readableBytes == 0 else { return }
    if case .noticed = drain { return }
    guard !box.session.wantsRead, !box.session.wantsWrite else { return }
    phase = .ending
    if case .ended(let code, let text) = ending { willEnd(code, text) }
    closeStreams(ending)
    closeGracefully(context, timeout: .microseconds(limits.stallTimeout.microseconds))
  }

  /// Writes the remaining output and closes our half of the socket. Then reads until the peer has
  /// received everything, or for `timeout`, and closes the socket.
  ///
  /// The remaining output may be a large response on a slow link. A socket that is closed before
  /// the peer has received everything answers the peer's next frame with a reset, which discards
  /// the rest.
  private func closeGracefully(_ context: ChannelHandlerContext, timeout: TimeAmount) {
    let channel = context.channel
    context.flush()
    context.close(mode: .output, promise: nil)
    Connection.closeOnceSent(channel, until: .now() + timeout, wasSent: false)
  }

  /// - Parameter wasSent: Whether the previous check found nothing left to send. One such check is
  ///   not enough, because the kernel may also have nothing to send between two of our writes.
  private static func closeOnceSent(_ channel: any Channel, until end: NIODeadline, wasSent: Bool) {
    let check = channel.eventLoop.assumeIsolated().scheduleTask(in: linger) {
      let isSent = !isSending(channel)
      if isSent && wasSent || NIODeadline.now() >= end { return channel.close(promise: nil) }
      closeOnceSent(channel, until: end, wasSent: isSent)
    }
    channel.closeFuture.assumeIsolated().whenComplete { _ in check.cancel() }
  }

  /// Whether the peer's TCP stack has not yet acknowledged all bytes.
  private static func isSending(_ channel: any Channel) -> Bool {
    let unsent = try? channel.pipeline.syncOperations.withUnsafeTransportIfAvailable(
      of: NIOBSDSocket.Handle.self
    ) { socket in
      var count: CInt = 0
      return unsafe ioctl(socket, UInt(TIOCOUTQ), &count) == 0 ? count : 0
    }
    return unsent ?? 0 > 0
  }

  /// Handles the peer closing its half. An open connection must be closed here, because the channel
  /// closes by itself only if our half is closed too, and the socket would otherwise leak. After
  /// `closeGracefully`, our half is already closed or about to be.
  final func inputClosed() {
    let channel = phase == .open ? context?.channel : nil
    lost(.endOfFile)
    channel?.close(promise: nil)
  }

  /// Handles the loss of the transport.
  final func lost(_ end: End) {
    guard phase != .closed else { return }
    let cause = phase == .ending || ending == .silent ? ending : end
    phase = .closed
    closeStreams(cause)
    context = nil
    closed(cause)
  }

  /// - Parameter end: The reason why the connection ended.
  private func closeStreams(_ end: End) {
    let open = streams
    for stream in open {
      remove(stream)
      stream.connection = nil
      stream.closed(.cancel, wasSent: isServer || stream.wasWritten, connectionEnd: end)
    }
    unsentStreams = []
    receiving = nil
  }
}

extension ByteBuffer {
  /// Writes a complete GOAWAY frame (RFC 9113, section 6.8).
  fileprivate mutating func writeGoAway(last: Int32, code: ErrorCode, debug: String) {
    let length = UInt32(8 + debug.utf8.count)
    writeInteger(length << 8 | UInt32(FrameHeader.Kind.goAway))
    writeInteger(UInt8(0))
    writeInteger(UInt32(0))
    writeInteger(last)
    writeInteger(code.rawValue)
    writeString(debug)
  }
}
