import Raft
import Testing
import Units

@testable import Replica
@testable import Simulator

/// A cluster with a follower that was down while the others wrote.
private struct Lagging {
  let cluster: FaultFreeCluster
  let leader: Int
  let follower: Int

  init(_ adjust: @escaping @Sendable (inout FaultMix) -> Void = { _ in }) throws {
    cluster = FaultFreeCluster {
      ($0.delay, $0.sync) = (200...400, 200...400)
      $0.limits.raft.inflightMessages = 256
      $0.limits.raft.appendEntries = 4
      adjust(&$0)
    }
    leader = try cluster.leader
    follower = (leader + 1) % 3
    killFollower()
    write(seconds: 2)
  }

  var simulation: Simulation { cluster.simulation }

  func replica(_ index: Int) throws -> Replica { try #require(simulation.nodes[index].replica) }

  func killFollower() {
    simulation.kill(follower)
    simulation.nodes[follower].downUntil = .distantFuture
  }

  /// Writes 20 entries per second, of more than 100 bytes each.
  func write(seconds: Int) {
    for _ in 0..<seconds * 20 {
      if let leader = simulation.leader {
        cluster.enqueueWithoutWaiting(leader, "\"\(String(repeating: "x", count: 100))\"")
      }
      cluster.wait(.milliseconds(50))
    }
  }

  /// Starts the follower, and returns the index of the snapshot that is then being sent to it.
  func beginSnapshot(lasting duration: TimeSpan) throws -> LogIndex {
    simulation.snapshotDelay = duration
    simulation.boot(follower)
    cluster.wait(.milliseconds(500))
    return try #require(replica(leader).snapshots.checkpoint).meta.position.index
  }

  func expectCaughtUp() throws {
    cluster.wait(.seconds(1))
    let leading = try replica(cluster.leader)
    #expect(try replica(follower).raft.appliedIndex == leading.raft.appliedIndex)
    #expect(leading.catchingUp.isEmpty)
    #expect(simulation.violation == nil)
  }
}

@Suite struct CatchUpTests {
  @Test func oneSnapshotIsEnoughAlthoughItsTransferAndInstallationOutlastTheTail() throws {
    let test = try Lagging()
    let index = try test.beginSnapshot(lasting: .seconds(2))
    test.simulation.nodes[test.follower].stateFree = test.simulation.now + .milliseconds(3_500)
    test.write(seconds: 3)
    #expect(try test.replica(test.follower).raft.isInstalling)
    #expect(try test.replica(test.leader).raft.base.index <= index)
    test.write(seconds: 2)
    try test.expectCaughtUp()
    #expect(try test.replica(test.leader).snapshots.lastID == 1)
    #expect(try test.replica(test.leader).raft.base.index > index)
  }

  @Test func longTransferMakesTheEntriesLargerAndIsNotRestarted() throws {
    let test = try Lagging { ($0.limits.retainedEntries, $0.limits.batchCommands) = (2, 64) }
    let index = try test.beginSnapshot(lasting: .seconds(3))
    for _ in 0..<400 {
      test.cluster.enqueueWithoutWaiting(test.leader)
      test.cluster.wait(.milliseconds(5))
    }
    test.cluster.wait(.milliseconds(150))
    let leader = try test.replica(test.leader)
    #expect(leader.proposals.calls == 0)
    #expect(leader.raft.base.index <= index)
    #expect((30...100).contains(leader.raft.last.index.distance(from: index)))
    test.write(seconds: 1)
    try test.expectCaughtUp()
    #expect(try test.replica(test.leader).snapshots.lastID == 1)
    #expect(try test.replica(test.leader).entryPause == .zero)
  }

  enum Limit: CaseIterable { case space, silence }

  @Test(arguments: Limit.allCases) func stalledReceiverKeepsTheLogUpToALimit(_ limit: Limit) throws
  {
    let test = try Lagging()
    let index = try test.beginSnapshot(lasting: .hours(1))
    if limit == .silence { test.killFollower() }
    test.write(seconds: 2)
    #expect(try test.replica(test.leader).raft.base.index <= index)
    if limit == .space { test.simulation.step(test.leader, .spareSpace(ByteCount(4_000))) }
    test.write(seconds: 3)
    #expect(try test.replica(test.leader).raft.base.index > index)
    #expect(try test.replica(test.leader).catchingUp.isEmpty)
    #expect(test.simulation.violation == nil)
  }

  @Test(arguments: [false, true]) func interruptedTransferIsRepeated(byNewLeader: Bool) throws {
    let test = try Lagging()
    _ = try test.beginSnapshot(lasting: .hours(1))
    let (simulation, third) = (test.simulation, (test.leader + 2) % 3)
    simulation.snapshotDelay = .seconds(1)
    simulation.step(
      test.leader,
      byNewLeader
        ? .transferLeadership(to: simulation.nodes[third].id)
        : .snapshotSent(to: simulation.nodes[test.follower].id, nil))
    test.write(seconds: 3)
    try test.expectCaughtUp()
    #expect(simulation.leader == (byNewLeader ? third : test.leader))
    #expect(simulation.report.statistics.snapshots == 1)
  }

  /// Every read takes longer than the heartbeat interval, so heartbeats overtake every append.
  @Test func appendsThatWaitForTheLogAreNotSentAgain() throws {
    let test = try Lagging {
      ($0.limits.tailEntries, $0.limits.windowBytes) = (1_000, .zero)
      $0.limits.logReadBytes = 1 << 20
    }
    let before = try test.replica(test.leader)
    test.simulation.nodes[test.leader].diskDelays[.slowLogRead] = 120...120
    test.simulation.boot(test.follower)
    test.cluster.wait(.seconds(3))
    try test.expectCaughtUp()
    let reads = try test.replica(test.leader).log.lastRead - before.log.lastRead
    #expect(reads >= 10 && reads <= before.raft.last.index.rawValue / 4 + 3)
  }

  @Test func followerThatAppliesSlowlyKeepsFewPayloadsInMemory() throws {
    let test = try Lagging {
      ($0.limits.tailEntries, $0.limits.overlayChanges, $0.limits.backlogBytes) = (1_000, 2, 1_000)
    }
    test.simulation.boot(test.follower)
    test.cluster.wait(.seconds(1))
    test.simulation.nodes[test.follower].stateFree = test.simulation.now + .milliseconds(2_200)
    test.write(seconds: 2)
    let slow = try test.replica(test.follower)
    #expect(slow.raft.commitIndex > slow.raft.appliedIndex.advanced(by: 20))
    #expect(slow.log.window.bytes < 1_500)
    try test.expectCaughtUp()
  }

  @Test func remainingTimeFollowsTheDeclineSinceThePeak() {
    func time(_ seconds: Int64) -> Monotonic { Monotonic.zero + .seconds(seconds) }
    var countdown = Countdown()
    countdown.record(left: 500, at: time(10))
    countdown.record(left: 1_000, at: time(20))
    #expect(countdown.remaining(at: time(25)) == nil)
    countdown.record(left: 800, at: time(30))
    #expect(countdown.remaining(at: time(30)) == .seconds(40))
    #expect(countdown.remaining(at: time(40)) == .seconds(80))
    countdown.record(left: 0, at: time(50))
    #expect(countdown.remaining(at: time(50)) == nil)
  }
}
