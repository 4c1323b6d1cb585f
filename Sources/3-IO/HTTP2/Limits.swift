public import Units

/// The limits that an HTTP/2 connection announces and enforces.
public struct Limits: Sendable {
  /// SETTINGS_MAX_CONCURRENT_STREAMS of a server.
  public var maxConcurrentStreams: UInt32 = 1_000
  /// SETTINGS_INITIAL_WINDOW_SIZE, and (below) the window of the whole connection. Both are in
  /// bytes and must be below 2^31.
  public var streamWindow: Int32 = 1 << 20
  public var connectionWindow: Int32 = 16 << 20
  /// The limits for the size of a decoded header list (RFC 9113, section 6.5.2). Above the soft
  /// limit, the stream gets an error and the block is still decoded to its end. Above the hard
  /// limit, the connection ends.
  public var softHeaderList = 16 << 10
  public var hardHeaderList = 256 << 10
  /// A client has this long to send its preface and SETTINGS.
  public var prefaceTimeout = TimeSpan.seconds(10)
  /// The silence after which a ping is sent, or zero to disable pings. The connection is closed if
  /// no response arrives within `pingTimeout`.
  public var keepalive = TimeSpan.zero
  public var pingTimeout = TimeSpan.seconds(20)
  /// Whether pings are sent while no stream is open.
  public var pingsWhenIdle = true
  /// The minimum interval between a client's pings, with and (below) without open streams. Only
  /// servers enforce it.
  public var minPingInterval = TimeSpan.seconds(10)
  public var minIdlePingInterval = TimeSpan.minutes(5)
  /// The connection is closed if the peer accepts none of the pending output for this long.
  public var stallTimeout = TimeSpan.minutes(2)
  /// The id of a client's first stream, which must be odd. Only tests that exhaust the ids set it
  /// above 1.
  package var firstStream: Int32 = 1

  public init() {}
}
