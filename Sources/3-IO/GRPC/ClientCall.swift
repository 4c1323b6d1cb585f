internal import HTTP2
public import Units

/// The result of a call.
public struct Reply: Sendable {
  public var status: Status
  /// The response message. Empty unless `status` is OK.
  public var message: Bytes
  /// The server's headers and trailers, custom fields only.
  public var metadata: Metadata
  public var trailers: Metadata
  /// Whether the server is known not to have started the call, because it was never sent, was
  /// refused (REFUSED_STREAM) or is above the last stream ID of a GOAWAY. It is safe to send it
  /// again to any server.
  public var wasNotProcessed: Bool
  /// Whether this side did not send the call because its headers exceed the server's limit.
  /// Retrying cannot help.
  public var wasRefusedHere: Bool
  /// Whether `status` came from the server. False if the client created it, for example after a
  /// lost connection.
  public var isFromServer: Bool
}

/// Callbacks of a streaming call, called on the event loop.
public struct ClientStreamHandlers {
  /// Called when the server's headers arrive. Not called for a trailers-only response.
  public var onMetadata: ((Metadata) -> Void)?
  public var onMessage: ((Bytes) -> Void)?
  /// Called once, after all other callbacks. The reply's `message` is empty.
  public var onEnd: (Reply) -> Void
  /// Called each time `ClientCall.isWritable` turns from false to true.
  public var onWritable: (() -> Void)?

  public init(
    onMetadata: ((Metadata) -> Void)? = nil, onMessage: ((Bytes) -> Void)? = nil,
    onWritable: (() -> Void)? = nil, onEnd: @escaping (Reply) -> Void
  ) {
    self.onMetadata = onMetadata
    self.onMessage = onMessage
    self.onEnd = onEnd
    self.onWritable = onWritable
  }
}

/// A reference to a call made by this client. Like `ServerCall`, it is confined to the event loop
/// and is safe to use after the call has ended.
public struct ClientCall: Hashable {
  let stream: ClientStream

  init(_ stream: ClientStream) { self.stream = stream }

  /// Whether the call is over.
  public var isEnded: Bool { stream.isEnded }

  /// Queues one message. If the result is false, wait for `onWritable` before sending more. Does
  /// nothing after `halfClose` or once the call has ended.
  @discardableResult
  public func send(_ message: Bytes) -> Bool { stream.send(message) }

  /// Queues one message that consists of `parts`, without copying them into one array.
  @discardableResult
  public func send(parts: [Bytes]) -> Bool { stream.send(parts: parts) }

  /// Ends this side of the stream after the queued messages.
  public func halfClose() { stream.halfClose() }

  /// Ends the call with CANCELLED and sends RST_STREAM(CANCEL) to the server. The completion is
  /// called before this method returns.
  public func cancel() { stream.cancel() }

  /// Whether the output queue can accept more messages (see `ClientOptions.highWatermark`).
  public var isWritable: Bool { stream.isWritable }
  /// Bytes queued and not yet handed to the connection.
  public var bufferedBytes: Int { stream.bufferedBytes }

  /// Returns the byte counters of the call's TCP connection, and whether output is waiting there.
  public func measureTraffic() -> (acknowledged: UInt64, received: UInt64, isSending: Bool)? {
    stream.connection?.measureTraffic()
  }

  /// Stops delivering messages. The server may still send until the stream's window is used up.
  public func pause() { stream.pause() }
  /// Resumes delivery, starting immediately with the messages that arrived during the pause.
  public func resume() { stream.resume() }

  public static func == (left: ClientCall, right: ClientCall) -> Bool {
    left.stream === right.stream
  }

  public func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(stream)) }
}
