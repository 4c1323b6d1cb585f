import Certificates
public import GRPC
import Glibc
public import Logging
import MessageSchema
import NIOCore
import NIOPosix
public import Units

/// A node's HTTP server. It has its own event loop, so that it never delays the node's.
public final class RunningGateway: Sendable {
  /// The address that the server listens on, with the port that was actually bound.
  public let address: Address
  private let group: MultiThreadedEventLoopGroup
  private let upstream: Upstream
  private let connections: Connections
  private let server: HTTPServer<Connections>

  /// The gateway's connections to its node.
  private struct Upstream {
    let calls: NodeConnections
    let streaming: NodeConnections
    let streams: OpenStreams

    init(_ options: GatewayOptions, on loop: any EventLoop) async throws {
      // The gateway must have no permissions of its own. So it sends no token, no certificate, and
      // none of the checksums that identify a node on a plaintext connection.
      var client = ClientOptions()
      client.maxMessage = .mebibytes(16)
      if let authorities = options.authorities {
        client.security = .tls(authorities, expects: .node(nil), orPlaintext: false)
      }
      // A node runs at most 1,000 concurrent calls for each connection.
      calls = try await NodeConnections(
        to: options.node, client, calls: options.limits.connections, each: 500, on: loop)
      // Stalled streams must not exhaust their connection's flow control window, or the 64 MiB that
      // the node queues for the connection.
      client.streamWindow = .kibibytes(128)
      streaming = try await NodeConnections(
        to: options.node, client, calls: options.limits.streams, each: 100, on: loop)
      streams = OpenStreams(over: streaming, maximum: options.limits.streams)
    }

    func close() async {
      await calls.close()
      await streaming.close()
    }
  }

  /// Starts a gateway, and returns once it is listening.
  public static func start(_ options: GatewayOptions, logger: Logger) async throws(GatewayProblem)
    -> RunningGateway
  {
    try await start(options, pages: nil, logger: logger)
  }

  package static func start(
    _ options: GatewayOptions, pages: (any Pages)?, logger: Logger
  ) async throws(GatewayProblem) -> RunningGateway {
    guard options.listen.isLoopback || options.certificate != nil else {
      throw .invalid(
        """
        cannot listen on \(options.listen) without a certificate, because it is not a loopback \
        address
        """)
    }
    guard options.authorities?.current.own == nil else {
      throw .invalid("the gateway must not use a client certificate to call its node")
    }
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    do {
      return try await RunningGateway(options, pages: pages, group: group, logger: logger)
    } catch {
      try? await group.shutdownGracefully()
      throw .cannotListen(why(error))
    }
  }

  private init(
    _ options: GatewayOptions, pages: (any Pages)?, group: MultiThreadedEventLoopGroup,
    logger: Logger
  ) async throws {
    let loop = group.next()
    let upstream = try await Upstream(options, on: loop)
    let responder = Responder(
      browsers: BrowserGuard(
        hosts: options.hosts + [options.listen.host], certificate: options.certificate),
      api: RESTAPI(
        routes: try RouteTable(in: .api), base: options.base,
        node: NodeAccess(calls: upstream.calls, streams: upstream.streams, options: options),
        newWork: NewWorkGate(options)),
      pages: pages)
    let connections = Connections(responder, options, on: loop)
    do {
      server = try await HTTPServer(
        connections, host: options.listen.host, port: options.listen.port,
        maxConnections: options.limits.connections + Connections.spare, on: loop, logger: logger)
    } catch {
      await upstream.close()
      throw error
    }
    self.group = group
    self.upstream = upstream
    self.connections = connections
    address = Address(host: options.listen.host, port: server.port)
  }

  /// Stops listening, ends all streams so that their clients reconnect to another node, and waits
  /// up to `grace` for the other requests to finish.
  public func stop(within grace: TimeSpan) async {
    upstream.streams.endAll()
    let deadline = Task { [upstream, connections] in
      try await Task.sleep(for: .microseconds(grace.microseconds))
      // The remaining calls get a 503 before their connections close.
      await upstream.close()
      try await Task.sleep(for: .milliseconds(200))
      connections.closeAll()
    }
    await server.stop()
    deadline.cancel()
    _ = await deadline.result
    await upstream.close()
    try? await group.shutdownGracefully()
  }

  private static func why(_ error: any Error) -> String {
    switch (error as? IOError)?.errnoCode {
    case EADDRINUSE?: "the port is in use"
    case EACCES?: "binding to this port requires privileges"
    case EADDRNOTAVAIL?: "the address does not belong to this machine"
    default: error is SocketAddressError ? "the host name cannot be resolved" : "\(error)"
    }
  }
}
