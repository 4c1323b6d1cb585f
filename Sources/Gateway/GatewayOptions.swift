public import GRPC
public import Units

/// Where a gateway listens, and which node it calls.
public struct GatewayOptions: Sendable {
  /// Port 0 takes a free one. An address beyond loopback needs `certificate`.
  public var listen: Address
  public var node: Address
  /// What the node's certificate is checked against, if it speaks TLS: authorities alone. With a
  /// certificate of its own the gateway would lend its rights to callers without a token.
  public var authorities: TLSCredentials?
  /// What the gateway shows to its clients; nil for plain text.
  public var certificate: ServerCertificate?
  /// Names that `Host` may have, beside those of loopback, `listen` and the certificate.
  public var hosts: [String] = []
  /// The REST API answers under it and at the root.
  public var base = BasePath.root
  public var limits = GatewayLimits()

  public init(listen: Address, node: Address) {
    self.listen = listen
    self.node = node
  }
}

public struct GatewayLimits: Sendable {
  /// A further connection gets 503 and is closed.
  public var connections = 4_000
  /// Event streams, uploads and downloads. A further one gets 503.
  public var streams = 2_000
  /// Bytes of a JSON body. It is above the node's limit for a request, since JSON is longer.
  public var body = 8 << 20
  /// Bytes of all JSON bodies that are being read or answered.
  public var allBodies = 256 << 20
  /// Bytes of the request line and the headers.
  public var head = 32 << 10
  /// A connection is closed if the head of a request takes this long, if it is idle that long, or if
  /// its client reads nothing for that long.
  public var idleTime = TimeSpan.seconds(30)
  public var bodyTime = TimeSpan.seconds(60)
  /// The longest silence on an event stream.
  public var heartbeat = TimeSpan.seconds(15)

  public init() {}
}

/// Why a gateway does not start.
public enum GatewayProblem: Error, Hashable, Sendable {
  /// With the reason, such as `the port is in use`.
  case cannotListen(String)
  case invalid(String)
}
