import GRPC
import Gateway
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
      let isInsecure = await withCheckedContinuation { result in
        node.onLoop { result.resume(returning: $0.options.isInsecure) }
      }
      let server = try await listen(
        at: address, node.metricsSource(settings.registry), settings, isInsecure: isInsecure)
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
    at address: Address, _ source: MetricsSource, _ settings: MetricsSettings,
    isInsecure: Bool
  ) async throws(NodeEnd) -> MetricsServer {
    do {
      return try await MetricsServer.start(
        host: address.host, port: address.port, source: source, tokens: settings.tokens,
        isOpen: { isInsecure || Address(host: $0, port: 0).isLoopback })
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
