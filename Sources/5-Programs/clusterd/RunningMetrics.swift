import GRPC
import Logging
import Node
import Telemetry

/// A node's listener for metrics and probes.
struct RunningMetrics {
  private let server: MetricsServer

  /// Returns nil if metrics are disabled. Stops the node before throwing.
  static func start(
    _ settings: MetricsSettings?, of node: RunningNode, logger: Logger
  ) async throws -> RunningMetrics? {
    guard let settings else { return nil }
    do {
      var address = try settings.address(beside: node.address)
      let server = try await listen(at: address, node.metricsSource(settings.registry), settings)
      address.port = server.port
      logger.notice("serving metrics", metadata: ["url": "http://\(address)/metrics"])
      return RunningMetrics(server: server)
    } catch {
      await node.stop()
      throw error
    }
  }

  func stop() async { await server.stop() }

  private static func listen(
    at address: Address, _ source: MetricsServer.Source, _ settings: MetricsSettings
  ) async throws(NodeEnd) -> MetricsServer {
    do {
      return try await MetricsServer.start(
        host: address.host, port: address.port, source: source, tokens: settings.tokens)
    } catch {
      throw NodeEnd(
        .unavailable,
        """
        cannot serve metrics on \(address): \(error.why); choose another address with --metrics \
        HOST:PORT or the 'metrics' setting
        """)
    }
  }
}
