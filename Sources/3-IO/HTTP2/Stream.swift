public import NIOCore

/// One HTTP/2 stream of a `Connection`. The protocol above subclasses it, so that a call is one
/// object. Every `received…` and `closed` is called on the connection's event loop.
open class Stream {
  /// The stream's id, or 0 until the session knows the stream.
  public internal(set) final var id: Int32 = 0
  /// The stream's connection. Nil before the stream is opened and after `closed` is called.
  public internal(set) final var connection: Connection?
  /// The stream's index in `Connection.streams`.
  final var listIndex = -1
  /// Whether libnghttp2 returned the request without sending it.
  final var wasNeverSent = false
  /// Whether the request has been written to the socket's buffer (clients only).
  final var wasWritten = false
  /// Whether the peer has sent END_STREAM.
  public internal(set) final var isRemoteClosed = false
  /// Whether this side has sent END_STREAM.
  public internal(set) final var isLocalClosed = false
  /// Whether the next header block is the stream's first.
  final var awaitsHeaders = true

  public init() {}

  /// The data that `nextData` offers.
  public struct Portion {
    /// The number of bytes that `writeData` will be asked for, which must not exceed the limit.
    public var count: Int
    /// Whether this is the last data of the stream.
    public var isLast: Bool
    /// Whether trailers follow the last byte, in which case the DATA frame does not carry
    /// END_STREAM.
    public var hasTrailers: Bool

    public init(count: Int, isLast: Bool, hasTrailers: Bool) {
      self.count = count
      self.isLast = isLast
      self.hasTrailers = hasTrailers
    }
  }

  /// Called for each received header field. The buffers are valid only during the call.
  open func received(name: UnsafeBufferPointer<UInt8>, value: UnsafeBufferPointer<UInt8>) {}
  /// Called when a header block is complete, either the stream's first or its trailers. If
  /// `isTooLarge` is true, the fields beyond the limit were omitted.
  open func receivedHeaders(isFirst: Bool, isTooLarge: Bool) {}
  /// Called with the payload of a DATA frame, without padding. The buffer is valid only during the
  /// call. The bytes return to the connection's window immediately, but to the stream's window only
  /// through `Connection.consumeStream`.
  open func receivedData(_ chunk: UnsafeBufferPointer<UInt8>) {}
  /// Called when the peer sends END_STREAM, after the call for the headers or data that carried it.
  open func receivedEnd() {}
  /// Called last, when the stream has ended for any reason. `connection` is nil from then on.
  /// - Parameters:
  ///   - wasSent: False for a request that was certainly never sent.
  ///   - connectionEnd: The reason why the connection ended, or nil if only the stream ended.
  open func closed(_ code: ErrorCode, wasSent: Bool, connectionEnd: Connection.End?) {}

  /// Returns the data that can be sent now, at most `limit` bytes. If there is none yet, return nil
  /// and call `Connection.resume` later.
  open func nextData(limit: Int) -> Portion? { nil }
  /// Appends exactly the `count` bytes that `nextData` offered.
  open func writeData(_ count: Int, into buffer: inout ByteBuffer) {}
  /// Returns the trailers. Called after a last portion with `hasTrailers`.
  open func finalTrailers() -> HeaderBlock { HeaderBlock() }
}
