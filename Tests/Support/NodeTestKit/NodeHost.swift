package import GRPC
package import Logging
import NIOCore
package import NIOPosix
import NetworkTestKit
package import Node
import Services
package import TestKit
import Units

/// Runs nodes with real disks and sockets in this process. Their data is in one temporary directory.
package final class NodeHost: Sendable {
  package let directory: TemporaryDirectory
  package let group: MultiThreadedEventLoopGroup
  private let services: @Sendable (Node, inout Router) -> Void
  private let adjust: @Sendable (inout NodeOptions) -> Void

  /// - Parameters:
  ///   - services: registers the methods for clients; the whole API if nil.
  ///   - adjust: changes the options of every node.
  package init(
    threads: Int = 4,
    services: (@Sendable (Node, inout Router) -> Void)? = nil,
    adjust: @escaping @Sendable (inout NodeOptions) -> Void = { _ in }
  ) throws {
    directory = try TemporaryDirectory()
    group = MultiThreadedEventLoopGroup(numberOfThreads: threads)
    self.services = services ?? NodeHost.registerAll
    self.adjust = adjust
  }

  @Sendable private static func registerAll(_ node: Node, _ router: inout Router) {
    Services.register(on: node, into: &router)
  }

  package func path(_ name: String) -> String { directory.path + "/" + name }

  /// The options of a node that has the directory `name` and takes a free port.
  package func options(
    _ name: String, founds: Bool = false, join: [Address] = []
  ) -> NodeOptions {
    var options = NodeOptions(
      name: name, listen: Address(host: "127.0.0.1", port: 0), dataDirectory: path(name))
    options.founds = founds
    options.join = join
    // It has no zone data, which a new cluster would otherwise read.
    options.zoneDirectory = directory.path
    options.server.drainGrace = .milliseconds(200)
    // A new node fills three segments with zeros, which at the default size takes longer than most tests.
    options.limits.logSegment = .mebibytes(9)
    adjust(&options)
    return options
  }

  package func start(
    _ options: NodeOptions, logger: Logger = .silent
  ) async throws(NodeEnd) -> RunningNode {
    try await RunningNode.start(options, on: group.next(), logger: logger, services: services)
  }

  /// Ends the event loops. The nodes must have been stopped.
  package func shutDown() async throws { try await group.shutdownGracefully() }
}

extension RunningNode {
  package func status() async throws -> NodeStatus {
    let promise = eventLoop.makePromise(of: NodeStatus.self)
    onLoop { promise.succeed($0.status()) }
    return try await promise.futureResult.get()
  }
}
