import GRPC
import Logging
import NIOCore
import NIOPosix
import NetworkTestKit
import Node
import NodeTestKit
import Replica
import Synchronization
import TestKit
import Testing
import Units

/// A node that applies a long backlog returns to its event loop after each part of it, so that the
/// loop can poll its sockets. Otherwise heartbeats and votes would wait until everything is
/// applied.
struct YieldTests {
  /// The most tasks that a loop ran between two polls of its sockets.
  private final class MostTasks: NIOEventLoopMetricsDelegate {
    let maximum = Mutex(0)

    func processedTick(info: NIOEventLoopTickInfo) {
      maximum.withLock { $0 = max($0, info.numberOfTasks) }
    }
  }

  @Test(.tags(.latency, .timingSensitive))
  func loopPollsItsSocketsBetweenPartsOfALongBacklog() async throws {
    let host = try NodeHost(threads: 2, services: ClusterTests.serve)
    var options = host.options("n1", founds: true)
    // The first run writes nothing to the store, so the second one must apply everything again.
    options.replica.overlayAge = .seconds(1_000)
    options.replica.flushAge = .seconds(1_000)
    let first = try await host.start(options)
    let client = TestClient(host.group.next())
    try await eventually("a member") { try await client.write(first.address).code == .ok }
    for _ in 0..<200 { #expect(try await client.write(first.address).code == .ok) }
    let last = try await client.status(first).appliedIndex
    await first.stop()

    let maxTasks = MostTasks()
    let watched = MultiThreadedEventLoopGroup(numberOfThreads: 1, metricsDelegate: maxTasks)
    options.replica.applyCommands = 1
    let second = try await RunningNode.start(
      options, on: watched.next(), logger: .silent, services: ClusterTests.serve)
    try await eventually("all applied") { try await client.status(second).appliedIndex >= last }
    await second.stop()
    let maximum = maxTasks.maximum.withLock { $0 }
    #expect(maximum < 100, "the loop ran \(maximum) tasks before it looked at its sockets")
    try await watched.shutdownGracefully()
    try await host.shutDown()
  }
}
