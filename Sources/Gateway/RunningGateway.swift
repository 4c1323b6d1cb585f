import APISchema
import Certificates
import Client
public import GRPC
import Glibc
import HummingbirdCore
public import Logging
import NIOCore
import NIOPosix
public import Units

/// The HTTP server of a node, on an event loop of its own so that it never delays the node's.
public final class RunningGateway: Sendable {
  /// With the actual port.
  public let address: Address
  private let group: MultiThreadedEventLoopGroup
  private let upstream: Upstream
  private let connections: Connections
  private let server: HummingbirdCore.Server<Connections>
  private let running: Task<Void, Never>

  /// The gateway's connections to its node.
  private struct Upstream {
    let calls: NodeConnections
    let streaming: NodeConnections
    let streams: OpenStreams

    init(_ options: GatewayOptions, on loop: any EventLoop) async throws {
      // No token, no certificate and no checksums, which in plain text are the sign of a node.
      var client = ClientOptions()
      client.maxMessage = .mebibytes(16)
      if let authorities = options.authorities {
        client.security = .tls(authorities, expects: .node(nil), orPlaintext: false)
      }
      // A node runs 1,000 calls of a connection at once.
      calls = try await NodeConnections(
        to: options.node, client, calls: options.limits.connections, each: 500, on: loop)
      // Stalled streams must use up neither the window of their connection nor the 64 MiB that the
      // node queues for it.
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

  /// Returns when it listens.
  public static func start(_ options: GatewayOptions, logger: Logger) async throws(GatewayProblem)
    -> RunningGateway
  {
    try await start(options, pages: nil, logger: logger)
  }

  package static func start(
    _ options: GatewayOptions, pages: (any Pages)?, logger: Logger
  ) async throws(GatewayProblem) -> RunningGateway {
    guard options.listen.isLoopback || options.certificate != nil else {
      throw .invalid("\(options.listen) is not a loopback address, and there is no certificate")
    }
    guard options.authorities?.current.own == nil else {
      throw .invalid("the gateway must not call its node with a certificate")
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
        node: NodeAccess(calls: upstream.calls, streams: upstream.streams, limits: options.limits)),
      pages: pages)
    let connections = Connections(responder, options, on: loop)
    var quiet = logger
    quiet.logLevel = .error
    let port = loop.makePromise(of: Int.self)
    let server = HummingbirdCore.Server(
      childChannelSetup: connections,
      configuration: ServerConfiguration(
        address: .hostname(options.listen.host, port: options.listen.port), backlog: 1_024,
        availableConnectionsDelegate: .maximum(
          options.limits.connections + Connections.spare, logger: quiet)),
      onServerRunning: { port.succeed($0.localAddress?.port ?? options.listen.port) },
      eventLoopGroup: group, logger: quiet)
    running = Task {
      do { try await server.run() } catch { port.fail(error) }
    }
    do {
      address = Address(host: options.listen.host, port: try await port.futureResult.get())
    } catch {
      await upstream.close()
      throw error
    }
    self.group = group
    self.upstream = upstream
    self.connections = connections
    self.server = server
  }

  /// Stops listening, ends the streams so that their clients go on elsewhere, and gives the other
  /// requests `grace` to be answered.
  public func stop(within grace: TimeSpan) async {
    upstream.streams.endAll()
    let deadline = Task { [upstream, connections] in
      try await Task.sleep(for: .microseconds(grace.microseconds))
      // The calls that are left are answered with 503 before their connections close.
      await upstream.close()
      try await Task.sleep(for: .milliseconds(200))
      connections.closeAll()
    }
    try? await server.shutdownGracefully()
    await running.value
    deadline.cancel()
    _ = await deadline.result
    await upstream.close()
    try? await group.shutdownGracefully()
  }

  private static func why(_ error: any Error) -> String {
    switch (error as? IOError)?.errnoCode {
    case EADDRINUSE?: "the port is in use"
    case EACCES?: "the port needs privileges"
    case EADDRNOTAVAIL?: "the address is not of this machine"
    default: error is SocketAddressError ? "the host is unknown" : "\(error)"
    }
  }
}
