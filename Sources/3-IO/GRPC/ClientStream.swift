internal import HTTP2
internal import Units

/// One call of a client.
final class ClientStream: CallStream {
  enum Kind {
    case unary((Reply) -> Void)
    case stream(ClientStreamHandlers)
    /// The owner has been notified of the end.
    case ended
  }

  /// Nil after the call has ended. Until then the call keeps its connection alive.
  private(set) var client: ClientConnection?
  private var kind: Kind
  var headers: HeaderBlock
  var isProbe = false
  let waitsForReady: Bool
  /// Index in the client's list of open calls.
  var callIndex = -1
  let isUnary: Bool

  private var head = ResponseHead()
  private var hasHead = false
  private var metadata = Metadata()
  private var message: Bytes?
  private let limit: Int
  private let watermark: Int

  init(
    client: ClientConnection, headers: HeaderBlock, deadline: Monotonic, waitsForReady: Bool,
    kind: Kind
  ) {
    self.client = client
    self.headers = headers
    self.waitsForReady = waitsForReady
    self.kind = kind
    if case .unary = kind { isUnary = true } else { isUnary = false }
    limit = Int(client.options.maxMessage.rawValue)
    watermark = Int(client.options.highWatermark.rawValue)
    super.init(turn: client.turn)
    self.deadline = deadline
  }

  override var maxMessage: Int { limit }
  override var highWatermark: Int { watermark }

  // MARK: The request

  func send(_ message: Bytes) -> Bool {
    if isEnded || isFinishing { return false }
    enqueue(message, .plain)
    return sendQueued()
  }

  func send(parts: [Bytes]) -> Bool {
    if isEnded || isFinishing { return false }
    enqueue(parts: parts)
    return sendQueued()
  }

  private func sendQueued() -> Bool {
    if let connection {
      connection.resume(self)
      connection.wantsFlush()
    }
    return isWritable
  }

  func halfClose() {
    if isEnded || isFinishing { return }
    isFinishing = true
    if let connection {
      connection.resume(self)
      connection.wantsFlush()
    }
  }

  func cancel() {
    abort(Status(.cancelled, "cancelled by the caller"), reset: .cancel)
  }

  override func deadlinePassed() {
    abort(Status(.deadlineExceeded, "the call timed out"), reset: .cancel)
  }

  override func refuse(_ status: Status) { abort(status, reset: .cancel) }

  /// Ends the call from this side.
  func abort(_ status: Status, reset: ErrorCode, wasNotProcessed: Bool = false) {
    if isEnded { return }
    let neverSent = connection == nil
    connection?.reset(self, reset)
    wantsFlush()
    end(status, isFromServer: false, wasNotProcessed: wasNotProcessed || neverSent)
  }

  /// Ends a call that was not sent and that no other connection would accept either.
  func refusePermanently(_ status: Status) {
    if !isEnded {
      end(status, isFromServer: false, wasNotProcessed: false, wasRefusedHere: true)
    }
  }

  // MARK: The response

  override func received(
    name: UnsafeBufferPointer<UInt8>, value: UnsafeBufferPointer<UInt8>
  ) {
    if !isEnded { unsafe head.received(name: name, value: value) }
  }

  override func receivedHeaders(isFirst: Bool, isTooLarge: Bool) {
    if isEnded { return }
    if isTooLarge {
      return abort(
        Status(.resourceExhausted, "the server's response headers exceed the limit of 16 KiB"),
        reset: .cancel)
    }
    if !hasHead, (100..<200).contains(head.httpStatus) {
      head = ResponseHead()
      return
    }
    // END_STREAM on the first HEADERS marks a trailers-only response, not the presence of
    // grpc-status (connectrpc/connect-swift#268). If both blocks arrived, `head` holds the trailers
    // here.
    if isRemoteClosed { return }
    hasHead = true
    if let status = head.problem {
      return abort(status, reset: .cancel)
    }
    metadata = Metadata(head.metadata)
    let encoding = head.encoding
    head = ResponseHead()
    head.encoding = encoding
    if case .stream(let handlers) = kind { handlers.onMetadata?(metadata) }
  }

  override func receivedMessage(_ bytes: Bytes, isCompressed: Bool) {
    var bytes = bytes
    if isCompressed {
      guard head.encoding == .gzip else {
        return refuse(
          Status(.internal, "received a compressed message, but grpc-encoding is not gzip"))
      }
      do throws(Gzip.Failure) {
        bytes = try Gzip.decompress(bytes, limit: limit)
      } catch {
        return refuse(error.status(limit: limit))
      }
    }
    switch kind {
    case .unary:
      if message != nil {
        return refuse(Status(.internal, "the server sent a second message on a unary call"))
      }
      message = bytes
    case .stream(let handlers): handlers.onMessage?(bytes)
    case .ended: break
    }
  }

  override func receivedLast() {
    if !hasHead, let status = head.problem {
      return endWithStatus(head.status ?? status)
    }
    guard let status = head.status else {
      return endWithStatus(Status(.internal, "the server ended the stream without grpc-status"))
    }
    if status.isOK, isUnary, message == nil {
      return endWithStatus(Status(.internal, "the server returned OK without a response message"))
    }
    endWithStatus(status)
  }

  private func endWithStatus(_ status: Status) {
    // The server answered before our END_STREAM, so it does not need the rest of the request.
    if !isLocalClosed {
      connection?.reset(self, isFinishing ? .cancel : .noError)
      wantsFlush()
    }
    end(status, isFromServer: true, wasNotProcessed: false)
  }

  override func closed(_ code: ErrorCode, wasSent: Bool, connectionEnd: Connection.End?) {
    if isEnded { return }
    // The whole response has arrived, including the status in its trailers, so the loss of the
    // connection does not matter. A paused owner receives the rest after it resumes.
    if isEndPending { return }
    if connectionEnd != nil {
      let text = client?.lossText ?? "the connection was lost"
      return end(Status(.unavailable, text), isFromServer: false, wasNotProcessed: !wasSent)
    }
    // The request was never sent, was refused, or is above the last id of a GOAWAY, which
    // libnghttp2 also reports as REFUSED_STREAM.
    let wasNotProcessed = !wasSent || code == .refusedStream
    var status = Status.reset(code)
    if code == .cancel, deadline <= turn.now {
      status = Status(.deadlineExceeded, "the call timed out on the server")
    }
    end(status, isFromServer: !wasNotProcessed, wasNotProcessed: wasNotProcessed)
  }

  private func end(
    _ status: Status, isFromServer: Bool, wasNotProcessed: Bool, wasRefusedHere: Bool = false
  ) {
    isEnded = true
    turn.unwatch(self)
    client?.remove(self)
    client = nil
    dropOutput()
    dropInput()
    let reply = Reply(
      status: status, message: status.isOK ? message ?? [] : [], metadata: metadata,
      trailers: Metadata(head.metadata), wasNotProcessed: wasNotProcessed,
      wasRefusedHere: wasRefusedHere, isFromServer: isFromServer)
    message = nil
    let kind = kind
    self.kind = .ended
    switch kind {
    case .unary(let completion): completion(reply)
    case .stream(let handlers): handlers.onEnd(reply)
    case .ended: break
    }
  }

  override func noteWritable() { (connection as? ClientTransport)?.writable.append(self) }
  override func becameWritable() {
    if case .stream(let handlers) = kind { handlers.onWritable?() }
  }
}
