import GRPC
import Glibc
import NIOCore
import Raft
import Replica
import Synchronization
import TestKit
import Testing
import Units

@testable import Node

/// Pulses between real nodes. `PulseTests` checks the consensus rules in simulated time.
struct PulseThreadTests {
  /// A loop's share of a core in thousandths, and the second in which it counts as hung.
  private static let loops: [(Int64, Int64)] = [(0, 3), (2, 3), (1_000, 3), (250, 12), (40, 30)]

  @Test(arguments: loops) func starvedLoopGetsMoreTimeThanOneThatHangs(
    _ share: Int64, _ second: Int64
  ) {
    var watch = LoopWatch()
    let start = Monotonic.zero + .hours(1)
    let hungAt = stride(from: Int64(0), to: 60_000, by: 50).first {
      !watch.isAlive(
        progressAt: start, cpuTime: .minutes(1) + .microseconds($0 * share),
        now: start + .milliseconds($0))
    }
    #expect(hungAt == second * 1_000)
    let later = start + .minutes(2)
    let hasRecovered = watch.isAlive(progressAt: later, cpuTime: .minutes(2), now: later)
    #expect(hasRecovered)
  }

  /// The milliseconds for which a loop is blocked and then runs, and whether it is given up within 4 s.
  private static let limps: [(Int64, Int64, Bool)] = [
    (2_000, 100, true), (600, 50, true), (2_000, 2_000, false), (200, 50, false),
  ]

  @Test(arguments: limps)
  func blocksAddUpAcrossTurns(_ block: Int64, _ run: Int64, _ isGivenUp: Bool) {
    var watch = LoopWatch()
    var (progressAt, cpuTime) = (Monotonic.zero, TimeSpan.zero)
    let hungAt = stride(from: Int64(0), to: 20_000, by: 50).first { time in
      let (now, runs) = (
        Monotonic.zero + .hours(1) + .milliseconds(time), time % (block + run) < run
      )
      if runs { (progressAt, cpuTime) = (now, cpuTime + .milliseconds(5)) }
      defer { #expect(time == 0 || (watch.work > .zero) == runs) }
      return !watch.isAlive(progressAt: progressAt, cpuTime: cpuTime, now: now)
    }
    #expect(hungAt.map { $0 < 4_000 } == (isGivenUp ? true : nil))
  }

  @Test func leaderOutlastsLongTurnsButIsReplacedIfItHangs() async throws {
    let cluster = try await NodeCluster.start(3) { $0.electionTimeout = .seconds(1) }
    try await cluster.waitForPulseStreams([2, 2, 2])
    let leader = try await cluster.leader()
    let followers = [(leader + 1) % 3, (leader + 2) % 3]
    let term = await cluster.onLoop(leader) { $0.term }
    for blocked in [[leader], followers] {
      let end = Clock.monotonic + .milliseconds(2_300)
      for index in blocked {
        cluster.nodes[index]?.eventLoop.execute { while Clock.monotonic < end {} }
      }
      for index in blocked { _ = await cluster.onLoop(index) { $0.term } }
      #expect(try await cluster.write(leader).code == .ok)
    }
    #expect(await cluster.onLoop(leader) { $0.term } == term)

    let gate = Gate()
    cluster.nodes[leader]?.eventLoop.execute {
      while !gate.isOpen.load(ordering: .relaxed) { usleep(100_000) }
    }
    do {
      defer { gate.isOpen.store(true, ordering: .relaxed) }
      try await cluster.eventually("an election") {
        await cluster.onLoop(followers[0]) { $0.term } != term
      }
    }
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  private final class Gate: Sendable { let isOpen = Atomic(false) }

  @Test func leaderIsSuspectedOnlyIfItsPulsesBreakToo() async throws {
    let cluster = try await NodeCluster.start(2) { $0.electionTimeout = .seconds(5) }
    try await cluster.waitForPulseStreams([1, 1])
    let leader = await cluster.onLoop(1) { node -> NodeID? in
      node.connectionLost(NodeID(1))
      return node.replicaBox?.status.leader
    }
    #expect(leader == NodeID(1))
    await cluster.stop(0)
    try await cluster.eventually("the follower suspects the leader") {
      cluster.log.lines(of: 1).contains { $0.contains("the connection to the leader was lost") }
    }
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  @Test func streamsFollowRestartsAddressesAndMembership() async throws {
    let cluster = try await NodeCluster.start(3)
    try await cluster.waitForPulseStreams([2, 2, 2])
    await cluster.stop(2)
    try await cluster.start(2)
    try await cluster.waitForPulseStreams([2, 2, 2])

    await cluster.nodes[2]?.drain()
    cluster.nodes[2] = nil
    try await cluster.waitForPulseStreams([1, 1])
    // A node changes its address by replacing the member that has its name.
    cluster.wipe(2)
    cluster.options[2].listen = Address(host: cluster.options[2].listen.host, port: 0)
    try await cluster.start(2)
    try await cluster.waitForPulseStreams([2, 2, 2])

    try await cluster.eventually("n2 is removed") {
      try await cluster.makeLeader(0)
      return try await cluster.remove(1, at: 0) == nil
    }
    try await cluster.waitForPulseStreams([1, 0, 1])
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  @Test func waitsForALeaderOutlastALongElectionTimeout() {
    var options = NodeOptions(
      name: "n1", listen: Address(host: "127.0.0.1", port: 0), dataDirectory: "")
    options.electionTimeout = .milliseconds(300)
    #expect(options.replica == ReplicaLimits() && options.limits == NodeLimits())
    options.electionTimeout = .seconds(5)
    let election = options.replica.raft.electionTimeout + options.replica.raft.electionJitter
    #expect(election == .seconds(10))
    #expect(
      min(options.replica.readTimeout, options.replica.replaceAfter, options.limits.leaderWait)
        > election)
  }
}

extension NodeCluster {
  /// Waits until each of the first nodes receives this many streams of pulses.
  func waitForPulseStreams(_ counts: [Int]) async throws {
    for (index, count) in counts.enumerated() {
      try await eventually("n\(index + 1) has \(count) streams of pulses") {
        await onLoop(index) { $0.peers.inboundPulses.count } == count
      }
    }
  }
}
