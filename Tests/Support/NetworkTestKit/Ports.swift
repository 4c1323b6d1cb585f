import Foundation
package import GRPC
import NIOCore
import NIOPosix
import Synchronization

/// Ports without a listener, below the range that the system gives to clients.
package enum Ports {
  /// Each test process of `tools/test` has its own range, because the port of a node that is down
  /// looks free.
  private static let first = 20_000 + (lane - 1) % 12 * size
  private static let lane =
    ProcessInfo.processInfo.environment["CARILLON_TEST_LANE"].flatMap { Int($0) } ?? 1
  private static let size = 1_000
  private static let next = Mutex<Int>(Int(ProcessInfo.processInfo.processIdentifier % 100) * 10)

  package static func free(_ count: Int) async throws -> [Address] {
    var found: [Address] = []
    while found.count < count {
      let port = next.withLock { offset in
        offset = (offset + 1) % size
        return first + offset
      }
      let bootstrap = ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
        .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
      guard let channel = try? await bootstrap.bind(host: "127.0.0.1", port: port).get() else {
        continue
      }
      try await channel.close()
      found.append(Address(host: "127.0.0.1", port: port))
    }
    return found
  }
}
