public import Units

/// The limits that an HTTP/2 connection announces and enforces.
public struct Limits: Sendable {
  /// SETTINGS_MAX_CONCURRENT_STREAMS of a server.
  public var maxConcurrentStreams: UInt32 = 1_000
  /// SETTINGS_INITIAL_WINDOW_SIZE, and the window of the whole connection; bytes, under 2^31.
  public var streamWindow: Int32 = 1 << 20
  public var connectionWindow: Int32 = 16 << 20
  /// The size of a decoded header list (RFC 9113, section 6.5.2). Above `soft` the stream gets an
  /// error and the block is decoded to its end; above `hard` the connection ends.
  public var softHeaderList = 16 << 10
  public var hardHeaderList = 256 << 10
  /// A client has this long to send its preface and SETTINGS.
  public var prefaceTimeout = TimeSpan.seconds(10)
  /// A ping is sent after this much silence; zero: never. Without an answer within `pingTimeout`
  /// the connection is closed.
  public var keepalive = TimeSpan.zero
  public var pingTimeout = TimeSpan.seconds(20)
  /// Whether pings are sent while no stream is open.
  public var pingsWhenIdle = true
  /// Shortest interval between a client's pings, with and without open streams (servers only).
  public var minPingInterval = TimeSpan.seconds(10)
  public var minIdlePingInterval = TimeSpan.minutes(5)
  /// The connection is closed if the peer accepts none of the pending output for this long.
  public var stallTimeout = TimeSpan.minutes(2)
  /// The id of a client's first stream, odd. Only tests of a connection's last ids set it to more
  /// than 1.
  package var firstStream: Int32 = 1

  public init() {}
}
