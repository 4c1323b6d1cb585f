public import Units

/// Limits and behavior of a client connection.
public struct ClientOptions: Sendable {
  /// The maximum size of a response message. A larger one ends the call with RESOURCE_EXHAUSTED.
  public var maxMessage = ByteCount.mebibytes(4)
  public var streamWindow = ByteCount.mebibytes(1)
  public var connectionWindow = ByteCount.mebibytes(16)
  /// `ClientCall.isWritable` turns false above this many queued bytes, and true again at a quarter.
  public var highWatermark = ByteCount.kibibytes(256)
  /// The maximum number of calls that wait for a connection. Further calls fail immediately with
  /// UNAVAILABLE.
  public var maxWaiting = 10_000
  /// An attempt to connect, including the handshake, fails after this time.
  public var connectTimeout = TimeSpan.seconds(5)
  /// Whether to reconnect after a loss. The back-off starts at `minBackoff` and grows by a factor
  /// of 1.6 with each failure, up to `maxBackoff`, ±20 %.
  public var reconnects = true
  public var minBackoff = TimeSpan.milliseconds(50)
  public var maxBackoff = TimeSpan.seconds(5)
  /// While calls are open, a ping is sent after this long without traffic. The connection ends if
  /// no response arrives within `keepaliveTimeout`. The interval doubles each time a server reports
  /// `too_many_pings`. Zero disables pings.
  public var keepalive = TimeSpan.seconds(20)
  public var keepaliveTimeout = TimeSpan.seconds(10)
  public var security = ClientSecurity.plaintext
  /// Sent with each call in the `authorization` header, but only to addresses for which
  /// `isConfidential` is true.
  public var token: AccessToken?
  /// Adds checksums to all plaintext traffic (`ChecksummedFrames`). Used between nodes.
  public var usesChecksums = false
  /// How long sent bytes may stay unacknowledged before TCP ends the connection (RFC 5482); zero
  /// selects the system's default. During a network partition TCP retransmits after ever longer
  /// pauses, and would keep those pauses after the partition has healed.
  public var tcpUserTimeout = TimeSpan.zero
  /// See `Limits.firstStream`.
  package var firstStream: Int32 = 1
  /// Sent as `user-agent`.
  public var userAgent = "grpc-swift-carillon/1"

  public init() {}

  /// Whether traffic to the address is safe from eavesdropping, because it is encrypted or stays on
  /// this host.
  public func isConfidential(_ address: Address) -> Bool {
    !security.allowsPlaintext || address.isLoopback
  }
}
