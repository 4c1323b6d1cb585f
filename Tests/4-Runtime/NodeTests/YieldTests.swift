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
  /// Counts how often a loop polls its sockets, for the test and for the node.
  private final class Polls: NIOEventLoopMetricsDelegate {
    let counter = PollCounter()
    let count = Mutex(0)

    func processedTick(info: NIOEventLoopTickInfo) {
      counter.processedTick(info: info)
      count.withLock { $0 += 1 }
    }
  }

  @Test func loopPollsItsSocketsBetweenPartsOfALongBacklog() async throws {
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

    let polls = Polls()
    let watched = MultiThreadedEventLoopGroup(numberOfThreads: 1, metricsDelegate: polls)
    options.replica.applyCommands = 1
    let second = try await RunningNode.start(
      options, on: watched.next(), polls: polls.counter, logger: .silent,
      services: ClusterTests.serve)
    try await eventually("all applied") { try await client.status(second).appliedIndex >= last }
    let count = polls.count.withLock { $0 }
    #expect(count >= 100, "the loop polled \(count) times while it applied 200 parts")
    await second.stop()
    try await watched.shutdownGracefully()
    try await host.shutDown()
  }
}
