public import Certificates
public import Units

/// The call that a handler serves. A handle: copies refer to the same call, and only those are
/// equal.
///
/// Confined to the server's event loop. After the call has ended (answered, cancelled, connection
/// lost) every method is still safe to call and does nothing; a callback set then is neither kept
/// nor called.
///
/// A unary handler answers with `respond` or `fail`. A streaming handler uses `send` and `finish`,
/// and sets the callbacks that it needs with `onMessage`, `onHalfClose` and `onWritable`. Both may
/// set `onCancel`.
public struct ServerCall: Hashable {
  let stream: ServerStream

  init(_ stream: ServerStream) { self.stream = stream }

  // MARK: Request

  /// `/package.Service/Method`.
  public var path: String { stream.path }
  /// The client's custom metadata.
  public var metadata: Metadata { stream.metadata }
  /// The deadline of the call; `.distantFuture` if the client set no `grpc-timeout`. When it
  /// passes, the call ends with DEADLINE_EXCEEDED by itself and `onCancel` is called.
  public var deadline: Monotonic { stream.deadline }
  /// The client's address, as `host:port`.
  public var peer: String { stream.peer }
  /// The client's address without the port.
  public var host: String { stream.owner.host }
  public var isLoopback: Bool { stream.owner.isLoopback }
  /// The number of the connection that carries the call, unique within the server.
  public var connection: UInt64 { stream.connectionNumber }
  /// Whether the connection uses checksums. Nodes use them, and standard clients do not.
  public var usesChecksums: Bool { stream.owner.usesChecksums }
  /// Whether the connection uses TLS.
  public var isEncrypted: Bool { stream.owner.isEncrypted }
  /// The certificate that the client presented, if any.
  public var certificate: ParsedCertificate? { stream.owner.certificate }
  /// Whether the caller is another node, as indicated by its certificate or, on a plaintext
  /// connection, by its use of checksums.
  public var isFromNode: Bool { isEncrypted ? certificate?.node != nil : usesChecksums }
  /// When the request's headers were read.
  public var start: Monotonic { stream.start }
  /// Whether the call has finished, been cancelled or timed out. Nothing more can be sent then.
  public var isEnded: Bool { stream.isEnded }

  // MARK: Unary responses

  /// Sends `message`, then status OK with `trailers`.
  public func respond(_ message: Bytes, trailers: Metadata = Metadata()) {
    stream.respond(message, trailers: trailers)
  }

  /// Ends the call with `status`, which should not be OK, and no (further) message.
  public func fail(_ status: Status, trailers: Metadata = Metadata()) {
    stream.finish(status, trailers: trailers)
  }

  // MARK: Streams

  /// Sends the headers with `metadata` now. Otherwise they are sent without custom fields, before
  /// the first message. Does nothing after the headers were sent.
  public func sendMetadata(_ metadata: Metadata) { stream.sendMetadata(metadata) }

  /// Queues one message, which is sent at the end of the loop's turn if the client's window allows
  /// it. If the result is false, wait for `onWritable` before sending more. Further messages are
  /// still queued up to `ServerOptions.maxBufferedOutput`, above which the call fails with
  /// RESOURCE_EXHAUSTED.
  @discardableResult
  public func send(_ message: Bytes) -> Bool { stream.send(message) }

  /// Whether the last request message was compressed.
  package var wasCompressed: Bool { stream.wasCompressed }

  /// Sets whether the following messages are compressed, provided that the client accepts gzip. The
  /// first call to this method must come before anything is sent.
  package func setCompression(_ isOn: Bool) { stream.compresses = isOn }

  /// Ends the call after the queued messages.
  public func finish(_ status: Status = .ok, trailers: Metadata = Metadata()) {
    stream.finish(status, trailers: trailers)
  }

  /// Whether the output queue can accept more messages (see `ServerOptions.highWatermark`).
  public var isWritable: Bool { stream.isWritable }
  /// Bytes queued and not yet handed to the connection.
  public var bufferedBytes: Int { stream.bufferedBytes }

  /// `body` is called with every message of a streaming request, in order.
  public func onMessage(_ body: @escaping (Bytes) -> Void) {
    if !stream.isEnded { stream.onMessage = body }
  }
  /// `body` is called once, after the client's last message. If the client has ended its side
  /// already, `body` is called at the end of this turn.
  public func onHalfClose(_ body: @escaping () -> Void) {
    if !stream.isEnded { stream.setHalfCloseHandler(body) }
  }
  /// `body` is called once if the call ends other than by `respond`, `fail` or `finish`: the client
  /// cancelled, the deadline passed, or the connection was lost. Stop the work, then call `fail` or
  /// drop the call; until then it counts against the connection's limit of concurrent calls.
  public func onCancel(_ body: @escaping (Cancellation) -> Void) {
    if !stream.isEnded { stream.onCancel = body }
  }
  /// `body` is called each time `isWritable` turns from false to true.
  public func onWritable(_ body: @escaping () -> Void) {
    if !stream.isEnded { stream.onWritable = body }
  }

  /// Stops delivering messages. The client may still send until the stream's window is used up.
  public func pause() { stream.pause() }
  /// Resumes delivery, starting immediately with the messages that arrived during the pause.
  public func resume() { stream.resume() }
  /// Lets a trusted client send a whole `ServerOptions.connectionWindow` ahead, to fill a distant link.
  public func widenWindow() { stream.widenWindow() }

  // MARK: From outside the handler

  /// Ends the call with `status` and drops its queued output. The handler receives `onCancel`.
  public func refuse(_ status: Status) { stream.refuse(status) }

  /// Throttles a streaming request, independently of `pause`. `delay` receives the size of each
  /// message, and returns how long the next one has to wait, if at all.
  public func throttle(_ delay: @escaping (Int) -> TimeSpan?) {
    if !stream.isEnded { stream.inputDelay = delay }
  }

  public static func == (left: ServerCall, right: ServerCall) -> Bool {
    left.stream === right.stream
  }

  public func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(stream)) }
}

/// Why a call ended before its handler had ended it.
public enum Cancellation: Sendable, Hashable {
  /// The client reset the stream.
  case client
  /// The deadline passed; the client received DEADLINE_EXCEEDED.
  case deadline
  /// The connection broke or was closed.
  case connection
  /// Received bytes did not match their checksum, so this side ended the connection. The client
  /// itself is still alive.
  case altered
  /// The call violated the protocol or a limit; the client received the status.
  case refused(Status)
}
