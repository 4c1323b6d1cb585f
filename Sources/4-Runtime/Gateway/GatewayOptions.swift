public import GRPC
public import Units

/// Configures where a gateway listens and which node it calls.
public struct GatewayOptions: Sendable {
  /// The address to listen on. Port 0 selects a free port. A non-loopback address requires
  /// `certificate`.
  public var listen: Address
  public var node: Address
  /// The certificate authorities that verify the node's certificate, if the node uses TLS. They
  /// must not include a client certificate, because callers without a token would then get its
  /// permissions.
  public var authorities: TLSCredentials?
  /// The certificate that the gateway presents to clients, or nil for plaintext.
  public var certificate: ServerCertificate?
  /// The names that `Host` may contain, in addition to the loopback names and those in `listen` and
  /// the certificate.
  public var hosts: [String] = []
  /// The path prefix. The REST API is served both under it and at the root.
  public var base = BasePath.root
  public var limits = GatewayLimits()
  /// Called for each request that the gateway itself rejects because of overload.
  public var onOverloadRejection: @Sendable () -> Void = {}

  public init(listen: Address, node: Address) {
    self.listen = listen
    self.node = node
  }
}

public struct GatewayLimits: Sendable {
  /// The maximum number of connections. An additional connection gets a 503 and is closed.
  public var connections = 4_000
  /// The maximum number of event streams, uploads and downloads. An additional one gets a 503.
  public var streams = 2_000
  /// The number of concurrent requests with new work that are accepted even during an overload.
  public var minNewWork = 256
  /// The maximum size of a JSON body, in bytes. It exceeds the node's request limit because JSON is
  /// larger than protobuf.
  public var body = 8 << 20
  /// The maximum total size of the JSON bodies that are being read or processed, in bytes.
  public var allBodies = 256 << 20
  /// The maximum size of the request line and headers, in bytes.
  public var head = 32 << 10
  /// A connection is closed if it is idle for this long, if a request's head takes this long to
  /// arrive, or if the client reads nothing for this long.
  public var idleTime = TimeSpan.seconds(30)
  public var bodyTime = TimeSpan.seconds(60)
  /// The maximum idle time on an event stream before a heartbeat is sent.
  public var heartbeat = TimeSpan.seconds(15)

  public init() {}
}

/// The reason why a gateway failed to start.
public enum GatewayProblem: Error, Hashable, Sendable {
  /// The address cannot be bound. The associated value is the reason, such as `the port is in use`.
  case cannotListen(String)
  case invalid(String)
}
