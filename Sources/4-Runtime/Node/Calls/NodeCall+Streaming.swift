public import GRPC
public import Messages
public import Units

/// The operations for handlers of streams and long polls. They delegate to `ServerCall`.
extension NodeCall {
  public var deadline: Monotonic { call.deadline }
  /// Whether the call has finished, been cancelled or timed out.
  public var isEnded: Bool { call.isEnded }
  /// Whether the output queue can accept more messages.
  public var isWritable: Bool { call.isWritable }

  /// Queues one message. If the result is false, wait for `onWritable` before sending more.
  @discardableResult
  public func send(_ message: Bytes) -> Bool { call.send(filtering(message)?() ?? message) }

  /// Calls `body` with each message from the client, in order. If the principal is no longer
  /// authorized or the message has too many fields, calls `refused` instead, which must end the
  /// call.
  public func onMessage(
    _ body: @escaping (Bytes) -> Void, refused: @escaping (Failure) -> Void
  ) {
    call.onMessage { [self] message in
      let pipeline = method.pipeline
      pipeline?.recordSize(message.count, of: method)
      // A single turn may receive thousands of messages.
      pipeline?.node.repeatHeartbeats()
      if let refusal = pipeline?.refusal(of: self) ?? method.refusal(ofFieldsIn: message) {
        refused(refusal)
      } else {
        body(message)
      }
    }
  }

  /// `body` is called once, when the client has sent its last message.
  public func onHalfClose(_ body: @escaping () -> Void) { call.onHalfClose(body) }
  /// Calls `body` once if the call is ended by anything but its handler. The handler must then stop
  /// its work and call `release`.
  public func onCancel(_ body: @escaping (Cancellation) -> Void) {
    call.onCancel { [method] cancellation in
      // Closing one connection can cancel up to a thousand calls in one turn.
      method.pipeline?.node.repeatHeartbeats()
      body(cancellation)
    }
  }
  /// `body` is called each time `isWritable` turns from false to true.
  public func onWritable(_ body: @escaping () -> Void) { call.onWritable(body) }

  /// Counts a report on a worker's stream against the worker's byte quota. Throws RATE_LIMITED.
  public func countReport(bytes: Int, now: Monotonic) throws(Failure) {
    try requester.principal.quota?.countBytes(bytes, now: now)
  }

  /// Stops delivering messages.
  public func pause() { call.pause() }
  /// Resumes delivery, starting immediately with the messages that arrived during the pause.
  public func resume() { call.resume() }
}
