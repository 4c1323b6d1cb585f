internal import HTTP2
internal import NIOCore
internal import Units

/// One call on the server: the request, its handler and the response.
///
/// | state | entered by | leaves by |
/// |---|---|---|
/// | reading headers | the client's HEADERS | `receivedHeaders`: answered at once, or served |
/// | reading the request | a unary route | END_STREAM: the handler runs |
/// | running | the handler was called | `respond`, `finish`; or cancelled |
/// | ended | any of these | the queue has been sent, or the stream is reset |
///
/// The call counts as running from the start of its handler until the handler has ended or released
/// it, whatever happens to the stream meanwhile (grpc/grpc-go#6703).
final class ServerStream: CallStream {
  let owner: ServerConnection
  var request = RequestHead()
  let start: Monotonic
  var onMessage: ((Bytes) -> Void)?
  private(set) var onHalfClose: (() -> Void)?
  var onCancel: ((Cancellation) -> Void)?
  var onWritable: (() -> Void)?
  var inputDelay: ((Int) -> TimeSpan?)?

  private var route: Router.Handler?
  private var hasHead = false
  private var headersSent = false
  private(set) var wasCompressed = false
  /// Whether the handler wants the next response compressed. If nil, the client's encoding and the
  /// message size decide.
  var compresses: Bool?
  private var trailersBlock = HeaderBlock()
  private var trailersFollow = true
  /// The request message of a unary call, kept until END_STREAM.
  private var message: Bytes?
  /// Whether the client has ended its side and `onHalfClose` has not been called yet.
  private var isHalfCloseDue = false
  private var isRunning = false

  init(owner: ServerConnection) {
    self.owner = owner
    self.start = owner.now
    super.init(turn: owner.server.turn)
  }

  deinit { release() }

  var path: String {
    request.route >= 0 ? owner.server.router.route(request.route).path : request.unknownPath
  }
  var metadata: Metadata { Metadata(request.metadata) }
  var peer: String { owner.peer }
  var connectionNumber: UInt64 { owner.number }

  override var maxMessage: Int { owner.maxMessage }
  override var highWatermark: Int { owner.highWatermark }
  override var endsWithTrailers: Bool { trailersFollow }

  // MARK: The request

  override func received(
    name: UnsafeBufferPointer<UInt8>, value: UnsafeBufferPointer<UInt8>
  ) {
    if !hasHead { unsafe request.received(name: name, value: value, server: owner.server) }
  }

  override func receivedHeaders(isFirst: Bool, isTooLarge: Bool) {
    if hasHead || isEnded { return }
    hasHead = true
    if let answer = request.plainResponse(isTooLarge: isTooLarge) {
      return sendPlainResponse(answer)
    }
    owner.server.count(request)
    if let status = request.refusal(isTooLarge: isTooLarge) {
      return finish(status, trailers: Metadata())
    }
    if let timeout = request.timeout {
      if timeout <= .zero {
        return finish(Status(.deadlineExceeded, "grpc-timeout was zero"), trailers: Metadata())
      }
      deadline = start + min(timeout, owner.server.options.maxDeadline)
      turn.watch(self, deadline)
    }
    let handler = owner.server.router.handler(request.route)
    route = handler
    if case .stream(let body) = handler {
      run()
      body(ServerCall(self))
    }
  }

  private func run() {
    isRunning = true
    owner.running += 1
    owner.server.callsRunning += 1
  }

  /// Stops counting the call as running, once the handler has ended or released it.
  private func release() {
    if !isRunning { return }
    isRunning = false
    owner.running -= 1
    owner.server.callsRunning -= 1
  }

  override func receivedMessage(_ bytes: Bytes, isCompressed: Bool) {
    var bytes = bytes
    wasCompressed = isCompressed
    if isCompressed {
      guard request.encoding == .gzip else {
        return refuse(
          Status(
            .internal, "received a compressed message, but grpc-encoding specifies no compression"))
      }
      do throws(Gzip.Failure) {
        bytes = try Gzip.decompress(bytes, limit: maxMessage)
      } catch {
        return refuse(error.status(limit: maxMessage))
      }
    }
    if case .unary = route {
      if message != nil {
        return refuse(
          Status(.internal, "received a second request message, but this method accepts only one"))
      }
      message = bytes
    } else {
      if let delay = inputDelay?(bytes.count) {
        pause(for: .throttle)
        turn.eventLoop.assumeIsolated().scheduleTask(in: .microseconds(delay.microseconds)) {
          [weak self] in self?.resume(after: .throttle)
        }
      }
      onMessage?(bytes)
    }
  }

  override func receivedLast() {
    guard case .unary(let body) = route else {
      isHalfCloseDue = true
      return reportHalfClose()
    }
    guard let request = message else {
      return refuse(Status(.internal, "the request ended without a message"))
    }
    message = nil
    run()
    body(request, ServerCall(self))
  }

  /// Sets the callback for a half-close. The client may have ended its side already, because a
  /// stream that waits for a leader has no handler yet.
  func setHalfCloseHandler(_ body: @escaping () -> Void) {
    onHalfClose = body
    // Deferred, because the handler may not have set its other callbacks yet.
    if isHalfCloseDue { turn.atEnd { [self] in reportHalfClose() } }
  }

  private func reportHalfClose() {
    guard isHalfCloseDue, let body = onHalfClose else { return }
    isHalfCloseDue = false
    onHalfClose = nil
    body()
  }

  // MARK: The response

  func respond(_ message: Bytes, trailers: Metadata) {
    if isEnded { return release() }
    if !headersSent { sendHeaders(nil) }
    put(message)
    end(.ok, trailers)
  }

  func finish(_ status: Status, trailers: Metadata) {
    if isEnded { return release() }
    end(status, trailers)
  }

  func sendMetadata(_ metadata: Metadata) {
    if isEnded || headersSent { return }
    sendHeaders(metadata)
    wantsFlush()
  }

  func send(_ message: Bytes) -> Bool {
    if isEnded { return false }
    if bufferedBytes + message.count > Int(owner.server.options.maxBufferedOutput.rawValue)
      || owner.bufferedOutput + message.count
        > Int(owner.server.options.maxConnectionOutput.rawValue)
    {
      refuse(
        Status(
          .resourceExhausted,
          "the client is not reading its responses (\(bufferedBytes) bytes are queued)"))
      return false
    }
    if !headersSent { sendHeaders(nil) }
    put(message)
    connection?.resume(self)
    wantsFlush()
    return isWritable
  }

  private var announcesGzip: Bool {
    compresses == nil ? request.announcesGzip : request.acceptsGzip
  }

  private func put(_ message: Bytes) {
    if announcesGzip, compresses ?? (message.count >= Gzip.minimumSize) {
      enqueue(Gzip.compress(message), .compressed)
    } else {
      enqueue(message, .plain)
    }
  }

  private func sendHeaders(_ metadata: Metadata?) {
    headersSent = true
    var block = announcesGzip ? ResponseHeaders.gzipHeaders : ResponseHeaders.okHeaders
    if let metadata { block.append(metadata.block) }
    connection?.submitResponse(self, block, hasBody: true)
  }

  /// Ends the call for its handler. Queued messages and the trailers are still sent.
  private func end(_ status: Status, _ trailers: Metadata) {
    isEnded = true
    let common = owner.server.commonTrailers?()
    if headersSent {
      trailersBlock = owner.server.trailerCache.trailers(status, trailers, common)
      isFinishing = true
      connection?.resume(self)
    } else if let block = owner.server.rejectionCache.response(status, trailers, common) {
      headersSent = true
      owner.rejections += 1
      connection?.submitResponse(self, block, hasBody: false)
    } else {
      // Trailers-only: one HEADERS with END_STREAM.
      headersSent = true
      var block = ResponseHeaders.okHeaders
      if request.hasUnknownEncoding { block.append(ResponseHeaders.acceptEncoding) }
      block.append(ResponseHeaders.trailers(status, trailers, common))
      connection?.submitResponse(self, block, hasBody: false)
    }
    wantsFlush()
    releaseCallbacks()
    release()
  }

  override func finalTrailers() -> HeaderBlock { trailersBlock }

  /// Sends a plain HTTP response to a request that is not gRPC.
  private func sendPlainResponse(_ answer: PlainHTTPResponse) {
    isEnded = true
    headersSent = true
    trailersFollow = false
    owner.server.plainResponses += 1
    let hasBody = !request.isHead
    if hasBody {
      enqueue(Array(answer.text.utf8), .none)
      isFinishing = true
    }
    connection?.submitResponse(self, answer.headers, hasBody: hasBody)
    wantsFlush()
  }

  // MARK: Cancellation and errors

  /// Ends a call that violated the protocol or a limit: the client receives `status`, and the
  /// handler receives `onCancel`.
  override func refuse(_ status: Status) {
    if isEnded { return }
    let notify = onCancel
    stop(status)
    notify?(.refused(status))
  }

  override func deadlinePassed() {
    if isEnded {
      // The response is still queued, but the client has stopped waiting for it.
      connection?.reset(self, .cancel)
      wantsFlush()
      return
    }
    let notify = onCancel
    stop(Status(.deadlineExceeded, "the call timed out on the server"))
    notify?(.deadline)
  }

  /// Ends the stream now and drops queued messages. If part of a message was already sent, no
  /// status can follow it, so the stream is reset. The handler still counts as running.
  private func stop(_ status: Status) {
    isEnded = true
    if isInsideMessage {
      dropOutput()
      connection?.reset(self, .cancel)
    } else {
      dropOutput()
      let common = owner.server.commonTrailers?()
      if headersSent {
        trailersBlock = ResponseHeaders.trailers(status, Metadata(), common)
        isFinishing = true
        connection?.resume(self)
      } else {
        headersSent = true
        var block = ResponseHeaders.okHeaders
        block.append(ResponseHeaders.trailers(status, Metadata(), common))
        connection?.submitResponse(self, block, hasBody: false)
      }
    }
    wantsFlush()
    turn.unwatch(self)
    releaseCallbacks()
  }

  override func closed(_ code: ErrorCode, wasSent: Bool, connectionEnd: Connection.End?) {
    turn.unwatch(self)
    let notify = isEnded ? nil : onCancel
    isEnded = true
    dropOutput()
    dropInput()
    releaseCallbacks()
    route = nil
    let cancellation: Cancellation =
      switch connectionEnd {
      case nil: .client
      case .altered?: .altered
      case .some: .connection
      }
    notify?(cancellation)
  }

  /// Releases the handler's callbacks, since their closures retain the call.
  private func releaseCallbacks() {
    onMessage = nil
    onHalfClose = nil
    onCancel = nil
    onWritable = nil
    inputDelay = nil
    message = nil
    dropInput()
  }

  override func noteWritable() { owner.writable.append(self) }
  override func becameWritable() { onWritable?() }
  override func accountOutput(_ count: Int) { owner.accountOutput(count) }
  override func accountInput(_ count: Int) {
    owner.bufferedInput += count
    if owner.bufferedInput > Int(owner.server.options.maxBufferedInput.rawValue), count > 0 {
      refuse(
        Status(.resourceExhausted, "too much data in incomplete messages on this connection"))
    }
  }
}
