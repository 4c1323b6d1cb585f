import GRPC
import Glibc
import NIOCore
import Raft
import Replica
import TestKit
import Testing
import Units

@testable import Node

/// An event loop that is busy for longer than the timeouts of others.
struct LongTurnTests {
  @Test func leaderKeepsItsFollowersDuringALongTurn() async throws {
    let cluster = try await NodeCluster.start(3) {
      $0.replica.raft.electionTimeout = .milliseconds(1_500)
    }
    let index = try await cluster.leader()
    #expect(try await cluster.write(index).code == .ok)
    let before = try #require(try await cluster.status(index))
    for busy in [index, (index + 1) % 3] {
      await withCheckedContinuation { done in
        cluster.nodes[busy]?.onLoop { node in
          node.turn.atEnd {
            let last = Clock.monotonic + .seconds(5)
            while Clock.monotonic < last { node.repeatHeartbeats() }
            done.resume()
          }
        }
      }
      #expect(try await cluster.write(index).code == .ok)
    }
    let after = try #require(try await cluster.status(index))
    #expect(after.term == before.term && after.isReady)
    let cause = await cluster.onLoop(index) { $0.turnStatistics.causes }
    #expect((cause?.values.map(\.longest).max() ?? .zero) >= .seconds(5))
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  /// As when a virtual machine with all nodes is paused, or their common disk blocks their page faults.
  @Test func leaderStaysIfAllLoopsAreBlockedBetweenTurns() async throws {
    let cluster = try await NodeCluster.start(3) {
      $0.replica.raft.electionTimeout = .milliseconds(1_500)
    }
    let index = try await cluster.leader()
    #expect(try await cluster.write(index).code == .ok)
    let before = try #require(try await cluster.status(index))
    let end = Clock.monotonic + .seconds(4)
    for node in cluster.nodes {
      node?.eventLoop.execute { while Clock.monotonic < end { usleep(10_000) } }
    }
    #expect(try await cluster.write(index).code == .ok)
    let after = try #require(try await cluster.status(index))
    #expect(after.term == before.term && after.isReady)
    #expect(cluster.log.lines(of: index).contains { $0.contains("event loop blocked") })
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  @Test func blockThatIsSeenTwiceCountsOnce() {
    var statistics = TurnStatistics(threshold: .milliseconds(10))
    func uncounted(_ duration: Int64, until end: Int64) -> TimeSpan {
      statistics.uncounted(.milliseconds(duration), until: .zero + .milliseconds(end))
    }
    #expect(uncounted(400, until: 1_000) == .milliseconds(400))
    #expect(uncounted(380, until: 1_002) == .milliseconds(2))
    #expect(uncounted(100, until: 900) == .zero)
    #expect(uncounted(100, until: 2_000) == .milliseconds(100))
  }

  /// Without a spare stack, an overflow in a parser ends the process without a crash report.
  @Test func otherThreadsHaveASpareStack() async throws {
    let cluster = try await NodeCluster.start(1)
    let size: Int = await withCheckedContinuation { done in
      cluster.nodes[0]?.onLoop { node in
        node.runInBackground { () -> Int in
          var stack = unsafe stack_t()
          unsafe sigaltstack(nil, &stack)
          return unsafe stack.ss_size
        } then: {
          done.resume(returning: $0)
        }
      }
    }
    #expect(size == 128 << 10)
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  @Test func otherThreadsTakeABoundedNumberOfBytes() async throws {
    let cluster = try await NodeCluster.start(1)
    let taken = await withCheckedContinuation { done in
      cluster.nodes[0]?.onLoop { node in
        // The first task ends in a later turn, and its bytes count until then.
        let first = node.runOffLoop(bytes: 64 << 20) {
        } then: { _ in
        }
        let second = node.runOffLoop(bytes: 1) {
        } then: { _ in
        }
        done.resume(returning: [first, second])
      }
    }
    #expect(taken == [true, false])
    try await cluster.eventually("there is room again") {
      await cluster.onLoop(0) { $0.bytesOffLoop } == 0
    }
    await cluster.stopAll()
    try await cluster.shutDown()
  }
}
