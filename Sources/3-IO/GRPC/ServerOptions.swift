public import Units

/// Limits of a server; the defaults are those of the public API.
public struct ServerOptions: Sendable {
  public var security = ServerSecurity.plaintext
  /// Whether a server with TLS also accepts plaintext from local clients, but not from nodes.
  public var acceptsLocalPlaintext = false
  /// The maximum number of running calls per connection, announced in the first SETTINGS. A call
  /// that the client has cancelled counts until its handler has stopped.
  public var maxConcurrentStreams = 1_000
  /// The maximum size of a request message. A larger one ends the call with RESOURCE_EXHAUSTED.
  public var maxMessage = ByteCount.mebibytes(4)
  /// The maximum total size of incomplete messages on one connection. A call that exceeds it ends
  /// with RESOURCE_EXHAUSTED.
  public var maxBufferedInput = ByteCount.mebibytes(64)
  /// The maximum number of bytes that one call may queue for a client that does not read.
  public var maxBufferedOutput = ByteCount.mebibytes(16)
  /// The maximum number of bytes that all calls of one connection may queue together.
  public var maxConnectionOutput = ByteCount.mebibytes(64)
  /// A connection ends (`zero_window`) if its client leaves more than `highWatermark` unread, and
  /// opens no window for any of it for this long.
  public var maxUnread = TimeSpan.minutes(2)
  /// `ServerCall.isWritable` turns false above this many queued bytes, and true again at a quarter.
  public var highWatermark = ByteCount.kibibytes(256)
  /// Flow-control windows of a stream and of the connection, for data from clients.
  public var streamWindow = ByteCount.mebibytes(1)
  public var connectionWindow = ByteCount.mebibytes(16)
  /// A longer `grpc-timeout` is reduced to this; calls without one have no deadline.
  public var maxDeadline = TimeSpan.hours(24 * 365)
  /// A ping is sent after this long without traffic. The connection ends if no response arrives
  /// within `keepaliveTimeout`.
  public var keepalive = TimeSpan.seconds(60)
  public var keepaliveTimeout = TimeSpan.seconds(20)
  /// The minimum interval between a client's pings, with and without open streams. Two early pings
  /// are tolerated, and the third ends the connection with GOAWAY.
  public var minPingInterval = TimeSpan.seconds(10)
  public var minIdlePingInterval = TimeSpan.minutes(5)
  /// A connection is drained after `maxIdle` without calls, and at the age of `maxAge`, each ±10%.
  /// Nil means never.
  public var maxIdle: TimeSpan?
  public var maxAge: TimeSpan?
  /// How long open calls may continue after the final GOAWAY of a drain.
  public var drainGrace = TimeSpan.seconds(30)
  /// The maximum number of open connections. Beyond it, the connection that has been idle the
  /// longest is closed. If none is idle, the new connection is rejected. Every worker keeps a
  /// call open on every node, so this must be well above the default limit of 10,000 workers.
  public var maxConnections = 30_000

  public init() {}
}
