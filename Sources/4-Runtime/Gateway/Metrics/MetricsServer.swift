import Glibc
import HummingbirdCore
import Logging
import NIOCore
import NIOPosix
public import Telemetry
public import Units

/// Serves `/metrics`, `/livez` and `/readyz` over plain HTTP/1.1. It has its own thread, so that
/// formatting does not load the monitored event loop, and a blocked loop results in a 503 instead
/// of no response.
public struct MetricsServer: Sendable {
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

  private struct Setup: ServerChildChannel {
    let http: HTTP1Channel
    let limits: Limits
    /// The open connections, or nil once the server has stopped.
    let open: NIOLoopBoundBox<[OnlyRequest]?>

    func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<HTTP1Channel.Value> {
      http.setup(channel: channel, logger: logger).flatMapThrowing { value in
        try channel.addAfterRequestDecoder(OnlyRequest(channel, limits, among: open))
        return value
      }
    }

    func handle(value: HTTP1Channel.Value, logger: Logger) async {
      await http.handle(value: value, logger: logger)
    }
  }

  /// The port that the server listens on. If port 0 was requested, this is the actual port.
  public var port: Int { server.port }
  private let server: HTTPServer<Setup>
  private let group: MultiThreadedEventLoopGroup
  private let responder: MetricsResponder
  private let open: NIOLoopBoundBox<[OnlyRequest]?>

  /// - Parameter tokens: the hashes of the bearer tokens for `/metrics`. If there are any, every client
  ///   needs a token.
  /// - Parameter isOpen: returns whether a client at this IP address needs no token if `tokens` is empty.
  public static func start(
    host: String, port: Int, source: MetricsSource, limits: Limits = Limits(),
    tokens: [ContentHash] = [],
    isOpen: @escaping @Sendable (String) -> Bool = { _ in true }
  ) async throws(CannotListen) -> MetricsServer {
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    let loop = group.next()
    let responder = MetricsResponder(source, limits, tokens: tokens, isOpen: isOpen, on: loop)
    let size = limits.headerBytes
    let http = HTTP1Channel(
      responder: { (request, writer: consuming ResponseWriter, channel) in
        try await responder.respond(to: request, writer, on: channel)
      },
      configuration: .init(
        httpDecoderConfiguration: .init(maxHeaderFieldSize: size, maxHeaderListSize: size)))
    let setup = Setup(http: http, limits: limits, open: .makeBoxSendingValue([], eventLoop: loop))
    let silent = Logger(label: "metrics") { _ in SwiftLogNoOpLogHandler() }
    do {
      // A detached task does not see the process's graceful shutdown, so probes work during a drain.
      let server = try await Task.detached {
        try await HTTPServer(setup, host: host, port: port, on: loop, logger: silent)
      }.value
      return MetricsServer(server: server, group: group, responder: responder, open: setup.open)
    } catch {
      try? await group.shutdownGracefully()
      throw CannotListen(why: describe(error))
    }
  }

  /// Closes the listener and all connections.
  public func stop() async {
    responder.close()
    open.eventLoop.execute { [open] in
      for connection in open.value.take() ?? [] { connection.channel.close(promise: nil) }
    }
    await server.stop()
    try? await group.shutdownGracefully()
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
