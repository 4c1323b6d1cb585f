import HummingbirdCore
import Logging
import NIOCore
import NIOHTTP1

/// Listens on a port, and serves its connections on one event loop.
struct HTTPServer<Setup: ServerChildChannel> {
  /// The port that was actually bound.
  let port: Int
  private let server: HummingbirdCore.Server<Setup>
  private let running: Task<Void, Never>

  /// Returns once the server is listening.
  /// - Parameter maxConnections: while this many connections are open, the server accepts no others.
  init(
    _ setup: Setup, host: String, port: Int, maxConnections: Int? = nil, on loop: any EventLoop,
    logger: Logger
  ) async throws {
    var quiet = logger
    quiet.logLevel = .error
    let bound = loop.makePromise(of: Int.self)
    let server = HummingbirdCore.Server(
      childChannelSetup: setup,
      configuration: ServerConfiguration(
        address: .hostname(host, port: port), backlog: 1_024,
        availableConnectionsDelegate: maxConnections.map { .maximum($0, logger: quiet) }),
      onServerRunning: { bound.succeed($0.localAddress?.port ?? port) },
      eventLoopGroup: loop, logger: quiet)
    running = Task(executorPreference: LoopExecutor(loop)) {
      do { try await server.run() } catch { bound.fail(error) }
    }
    self.server = server
    self.port = try await bound.futureResult.get()
  }

  /// Stops listening, and returns once all connections are closed.
  func stop() async {
    try? await server.shutdownGracefully()
    await running.value
  }
}

extension Channel {
  /// Adds a handler that sees each request before Hummingbird does.
  func addAfterRequestDecoder(_ handler: any ChannelHandler) throws {
    let pipeline = pipeline.syncOperations
    let decoder = try pipeline.handler(type: ByteToMessageHandler<HTTPRequestDecoder>.self)
    try pipeline.addHandler(handler, position: .after(decoder))
  }
}
