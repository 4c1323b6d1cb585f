import Glibc
import NIOCore
import NIOHTTP1
import NIOPosix
public import Units

/// Serves `/metrics`, `/livez` and `/readyz` over plain HTTP/1.1. It has its own thread, so that
/// formatting does not load the monitored event loop, and a blocked loop results in a 503 instead
/// of no response.
public final class MetricsServer: Sendable {
  /// Formats the values of an earlier reading. It runs on the server's thread.
  public typealias Printer = @Sendable (inout MetricsText) -> Void

  /// Returns whether the token with this hash is valid. It runs on the server's thread.
  public typealias TokenTest = @Sendable (ContentHash) -> Bool

  /// The monitored process. Its functions must return immediately and call their callback once,
  /// from any thread.
  public struct Source: Sendable {
    /// Reports the reason why the process is not ready, or nil if it is ready.
    public var probe: @Sendable (_ answer: @escaping @Sendable (String?) -> Void) -> Void
    public var read: @Sendable (_ answer: @escaping @Sendable (@escaping Printer) -> Void) -> Void
    /// Reports which bearer tokens may read the metrics, besides the server's own.
    public var tokens:
      @Sendable (_ answer: @escaping @Sendable (@escaping TokenTest) -> Void) -> Void = {
        $0 { _ in false }
      }

    public init(
      probe: @escaping @Sendable (@escaping @Sendable (String?) -> Void) -> Void,
      read: @escaping @Sendable (@escaping @Sendable (@escaping Printer) -> Void) -> Void
    ) {
      self.probe = probe
      self.read = read
    }
  }

  public struct Limits: Sendable {
    /// The maximum number of connections. Another one closes the oldest connection that has sent no
    /// request, or else the oldest overall.
    public var connections = 64
    public var headerBytes = 8 << 10
    /// The time limit for a connection's request and response.
    public var connectionTime = TimeSpan.seconds(10)
    /// How long a request waits for the source before it gets 503.
    public var sourceTime = TimeSpan.seconds(3)
    /// The minimum time between two readings of the source, and between two probes.
    public var pause = TimeSpan.milliseconds(100)

    public init() {}
  }

  public struct CannotListen: Error {
    public let why: String
  }

  /// The port that the server listens on. If port 0 was requested, this is the actual port.
  public let port: Int
  private let group: MultiThreadedEventLoopGroup
  private let shared: NIOLoopBound<MetricsConnection.Shared>

  private init(
    port: Int, _ group: MultiThreadedEventLoopGroup,
    _ shared: NIOLoopBound<MetricsConnection.Shared>
  ) {
    self.port = port
    self.group = group
    self.shared = shared
  }

  /// - Parameter tokens: the hashes of the bearer tokens for `/metrics`. If there are any, every client
  ///   needs a token.
  /// - Parameter isOpen: returns whether a client at this IP address needs no token if `tokens` is empty.
  public static func start(
    host: String, port: Int, source: Source, limits: Limits = Limits(), tokens: [ContentHash] = [],
    isOpen: @escaping @Sendable (String) -> Bool = { _ in true }
  ) async throws(CannotListen) -> MetricsServer {
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    let loop = group.next()
    do {
      let shared = try await loop.submit {
        NIOLoopBound(
          MetricsConnection.Shared(source, limits, tokens: tokens, isOpen: isOpen, on: loop),
          eventLoop: loop)
      }.get()
      let listener = try await ServerBootstrap(group: group)
        .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
        .childChannelOption(.allowRemoteHalfClosure, value: true)
        .childChannelInitializer { channel in
          loop.makeCompletedFuture { try MetricsServer.accept(channel, shared.value) }
        }
        .bind(host: host, port: port).get()
      return MetricsServer(port: listener.localAddress?.port ?? port, group, shared)
    } catch {
      try? await group.shutdownGracefully()
      throw CannotListen(why: describe(error))
    }
  }

  /// Closes the listener and all connections.
  public func stop() async {
    let shared = shared
    _ = try? await shared.eventLoop.submit { shared.value.close() }.get()
    try? await group.shutdownGracefully()
  }

  private static func accept(_ channel: any Channel, _ shared: MetricsConnection.Shared) throws {
    var limits = NIOHTTPDecoderLimitConfiguration()
    limits.maxHeaderFieldSize = shared.limits.headerBytes
    limits.maxHeaderListSize = shared.limits.headerBytes
    let pipeline = channel.pipeline.syncOperations
    try pipeline.addHandler(HTTPResponseEncoder())
    try pipeline.addHandler(ByteToMessageHandler(HTTPRequestDecoder(limitConfiguration: limits)))
    try pipeline.addHandler(MetricsConnection(channel, shared))
  }

  private static func describe(_ error: any Error) -> String {
    if error is SocketAddressError.UnknownHost { return "the host name cannot be resolved" }
    guard let error = error as? IOError else { return "\(error)" }
    return switch error.errnoCode {
    case EADDRINUSE: "the port is already in use"
    case EACCES: "the port requires additional privileges"
    case EADDRNOTAVAIL: "the address does not belong to this host"
    default: error.description
    }
  }
}
