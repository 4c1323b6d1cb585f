public import GRPC
public import Messages
public import Units

/// What handlers of streams and of long polls use. See `ServerCall`, which does the work.
extension NodeCall {
  public var deadline: Monotonic { call.deadline }
  /// Whether the call is over: answered, cancelled or expired.
  public var isEnded: Bool { call.isEnded }
  /// Whether the output queue has room.
  public var isWritable: Bool { call.isWritable }

  /// Queues one message. Returns whether to send more now; after false, wait for `onWritable`.
  @discardableResult
  public func send(_ message: Bytes) -> Bool { call.send(message) }

  /// `body` is called with every message of the client, in order. If the principal may not make the
  /// call any more, or the message has too many fields, `refused` is called instead; it ends the call.
  public func onMessage(
    _ body: @escaping (Bytes) -> Void, refused: @escaping (Failure) -> Void
  ) {
    call.onMessage { message in
      method.pipeline?.recordSize(message.count, of: method)
      // One turn may bring thousands of messages.
      method.pipeline?.node.repeatHeartbeats()
      if let refusal = refusal ?? method.refusal(ofFieldsIn: message) {
        refused(refusal)
      } else {
        body(message)
      }
    }
  }

  /// `body` is called once, when the client has sent its last message.
  public func onHalfClose(_ body: @escaping () -> Void) { call.onHalfClose(body) }
  /// `body` is called once if the call ends other than by its handler. Stop the work, then call
  /// `release`.
  public func onCancel(_ body: @escaping (Cancellation) -> Void) {
    call.onCancel { [method] cancellation in
      // A connection that closes cancels up to a thousand calls in one turn.
      method.pipeline?.node.repeatHeartbeats()
      body(cancellation)
    }
  }
  /// `body` is called each time `isWritable` turns from false to true.
  public func onWritable(_ body: @escaping () -> Void) { call.onWritable(body) }

  /// Counts a report on a worker's stream against its quota of bytes. Throws RATE_LIMITED.
  public func countReport(bytes: Int, now: Monotonic) throws(Failure) {
    try requester.principal.quota?.countBytes(bytes, now: now)
  }

  /// Stops delivering messages.
  public func pause() { call.pause() }
  /// Continues to deliver messages, beginning at once with those that arrived during the pause.
  public func resume() { call.resume() }
}
